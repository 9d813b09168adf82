/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the query parameters that filter a collection's images, for the image list and search. */
#include "http/collections/image_parameters.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/duplicate_list.h"
#include "base/memory.h"
#include "base/text.h"
#include "http/replies/failure.h"
#include "http/request/parameters.h"
#include "http/request/request.h"

#define MAX_SIZE     1e15 /* bytes */
#define INTO(member) .offset = offsetof(struct ica_http_image_parameters, member)

/* clang-format off */
static const struct ica_option options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping),
     .fallback = "0", .max = 1000000},
    {.name = "group", .type = ICA_OPTION_TEXT, INTO(group)},
    {.name = "theme", .type = ICA_OPTION_TEXT, INTO(filter.theme)},
    {.name = "tag", .type = ICA_OPTION_TEXT, INTO(filter.tag)},
    {.name = "name", .type = ICA_OPTION_TEXT, INTO(filter.name)},
    {.name = "folder", .type = ICA_OPTION_TEXT, INTO(filter.folder)},
    {.name = "taken_from", .type = ICA_OPTION_TEXT, INTO(filter.taken_from)},
    {.name = "taken_to", .type = ICA_OPTION_TEXT, INTO(filter.taken_to)},
    {.name = "camera", .type = ICA_OPTION_TEXT, INTO(filter.camera)},
    {.name = "colour", .type = ICA_OPTION_TEXT, INTO(filter.colour)},
    {.name = "place", .type = ICA_OPTION_TEXT, INTO(filter.place)},
    {.name = "near", .type = ICA_OPTION_TEXT, INTO(near)},
    {.name = "flag", .type = ICA_OPTION_TEXT, INTO(flag)},
    {.name = "min_size", .type = ICA_OPTION_NUMBER, INTO(filter.min_size_bytes),
     .fallback = "0", .max = MAX_SIZE},
    {.name = "max_size", .type = ICA_OPTION_NUMBER, INTO(max_size),
     .fallback = "1000000000000000", .max = MAX_SIZE},
    {.name = "problem", .type = ICA_OPTION_CHOICE, INTO(has_problem),
     .fallback = "false", .choices = ica_http_truths},
    {.name = "copies", .type = ICA_OPTION_CHOICE, INTO(has_copies),
     .fallback = "false", .choices = ica_http_truths},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(with_hidden),
     .fallback = "false", .choices = ica_http_truths},
    {.name = "facets", .type = ICA_OPTION_CHOICE, INTO(has_facets),
     .fallback = "false", .choices = ica_http_truths},
    {.name = "language", .type = ICA_OPTION_CHOICE, INTO(language),
     .fallback = "en", .choices = ica_languages},
};
/* clang-format on */

#define N_OPTIONS ICA_ARRAY_LEN(options)

/* Any other text names a group that does not exist. */
static int64_t read_group(const char *text)
{
    uint64_t id;
    if (strcmp(text, "none") == 0) {
        return ICA_NO_CLUSTER;
    }
    return ica_text_parse_uint(text, 0, INT64_MAX, &id) ? (int64_t)id : INT64_MIN;
}

/* "41.38,2.17" */
static bool read_place(const char *text, double place[2])
{
    char latitude[32];
    const char *comma = strchr(text, ',');
    if (!comma || (size_t)(comma - text) >= sizeof latitude) {
        return false;
    }
    (void)snprintf(latitude, sizeof latitude, "%.*s", (int)(comma - text), text);
    return ica_text_parse_double(latitude, -90, 90, &place[0]) &&
           ica_text_parse_double(comma + 1, -180, 180, &place[1]);
}

bool ica_http_image_parameters_read(struct ica_http_request *request,
                                    const struct ica_option table[], size_t n,
                                    struct ica_http_image_parameters *wanted)
{
    struct ica_image_filter *filter = &wanted->filter;
    struct ica_option all[ICA_MAX_HTTP_PARAMETERS];
    assert(n + N_OPTIONS <= ICA_MAX_HTTP_PARAMETERS);
    memcpy(all, table, n * sizeof *table);
    memcpy(all + n, options, sizeof options);
    if (!ica_http_parameters_read(request, all, n + N_OPTIONS, wanted)) {
        return false;
    }
    if (wanted->near && !read_place(wanted->near, wanted->place)) {
        ica_http_refuse_field(
            request, "near",
            "\"near\" must be a latitude and a longitude in degrees, such as 41.38,2.17.");
        return false;
    }
    if (wanted->flag && !ica_quality_read_flags(wanted->flag, &filter->flags)) {
        ica_http_refuse_field(request, "flag", "\"flag\" must be " ICA_FLAGS_SYNTAX ".");
        return false;
    }
    wanted->group_id = wanted->group ? read_group(wanted->group) : 0;
    filter->group = wanted->group ? &wanted->group_id : NULL;
    filter->near = wanted->near ? wanted->place : NULL;
    filter->max_size_bytes = wanted->max_size < (uint64_t)MAX_SIZE ? &wanted->max_size : NULL;
    filter->has_problem = wanted->has_problem;
    filter->is_visible = !wanted->with_hidden;
    return true;
}

static bool is_listed(const struct ica_image_filter *filter, int64_t image)
{
    size_t i = 0;
    while (i < filter->n_numbers && filter->numbers[i] != image) {
        i++;
    }
    return i < filter->n_numbers;
}

bool ica_http_image_parameters_find_copies(struct ica_http_request *request,
                                           struct ica_http_image_parameters *wanted)
{
    static const int64_t none[1];
    const char *id = ica_http_path_part(&request->parts, "id");
    if (!wanted->has_copies || !ica_http_knows_collection(request, id)) {
        return !wanted->has_copies;
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_image_filter *filter = &wanted->filter;
    struct ica_duplicate_list list;
    struct ica_error error = {0};
    enum ica_status status =
        ica_duplicate_list_get(&list, request->service->config.collections, id, &monitor, &error);
    for (size_t i = 0; !status && i < list.n; i++) {
        if (!filter->numbers || is_listed(filter, list.copies[i].image)) {
            status = ica_number_list_add(&wanted->copies, list.copies[i].image, &error);
        }
    }
    free(list.copies);
    filter->numbers = wanted->copies.items ? wanted->copies.items : none;
    filter->n_numbers = wanted->copies.n;
    if (status) {
        ica_http_refuse_failure(request, &error);
    }
    return !status;
}
