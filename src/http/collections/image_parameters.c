/* SPDX-License-Identifier: Apache-2.0 */
/* Parses the query parameters that filter a collection's images, for the image list and search. */
#include "http/collections/image_parameters.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/analysis/collection_people.h"
#include "application/collections/date_cache.h"
#include "application/collections/derived/duplicate_list.h"
#include "application/collections/lookups.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/events/period.h"
#include "http/replies/failure.h"
#include "http/request/parameters.h"
#include "http/request/request.h"

#define MAX_SIZE     1e15 /* bytes */
#define INTO(member) .offset = offsetof(struct ica_http_image_parameters, member)

/* clang-format off */
static const struct ica_option options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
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
    {.name = "min_size", .type = ICA_OPTION_NUMBER, INTO(filter.min_size_bytes), .max = MAX_SIZE},
    {.name = "max_size", .type = ICA_OPTION_NUMBER, INTO(max_size),
     .fallback = "1000000000000000", .max = MAX_SIZE},
    {.name = "problem", .type = ICA_OPTION_CHOICE, INTO(has_problem), .choices = ica_http_truths},
    {.name = "copies", .type = ICA_OPTION_CHOICE, INTO(has_copies), .choices = ica_http_truths},
    {.name = "favourite", .type = ICA_OPTION_CHOICE, INTO(is_favourite), .choices = ica_http_truths},
    {.name = "media", .type = ICA_OPTION_CHOICE, INTO(filter.media),
     .fallback = "any", .choices = ica_media_names},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(with_hidden), .choices = ica_http_truths},
    {.name = "person", .type = ICA_OPTION_NUMBER, INTO(person), .max = 1e15},
    {.name = "album", .type = ICA_OPTION_NUMBER, INTO(album), .max = 1e15},
    {.name = "facets", .type = ICA_OPTION_CHOICE, INTO(has_facets), .choices = ica_http_truths},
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

/* Keep only the images of `list`, which is taken over. */
static void narrow(struct ica_http_image_parameters *wanted, struct ica_number_list list)
{
    static const int64_t none[1];
    struct ica_image_filter *filter = &wanted->filter;
    size_t n = 0;
    for (size_t i = 0; i < list.n; i++) {
        if (!filter->numbers ||
            ica_number_find(filter->numbers, filter->n_numbers, list.items[i]) != SIZE_MAX) {
            list.items[n++] = list.items[i];
        }
    }
    free(wanted->narrowed.items);
    wanted->narrowed = list;
    filter->numbers = list.items ? list.items : none;
    filter->n_numbers = ica_numbers_sort_unique(list.items, n);
}

static enum ica_status narrow_to_copies(struct ica_http_request *request,
                                        struct ica_http_image_parameters *wanted, const char *id,
                                        struct ica_error *err)
{
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_duplicate_list list;
    struct ica_number_list images = {0};
    enum ica_status status =
        ica_duplicate_list_get(&list, request->service->config.collections, id, &monitor, err);
    for (size_t i = 0; !status && i < list.n; i++) {
        status = ica_number_list_add(&images, list.copies[i].image, err);
    }
    free(list.copies);
    narrow(wanted, images);
    return status;
}

static enum ica_status narrow_to_person(struct ica_collection_queries *queries,
                                        struct ica_http_image_parameters *wanted,
                                        struct ica_error *err)
{
    struct ica_people people = {0};
    struct ica_number_list images = {0};
    enum ica_status status = ica_collection_people_load(queries, false, &people, err);
    const struct ica_person *person = ica_people_find(&people, (int64_t)wanted->person);
    for (size_t m = 0; person && m < person->n_faces && !status; m++) {
        status = ica_number_list_add(
            &images, ica_annotation_image(people.faces.items[person->faces[m]].id), err);
    }
    ica_people_clear(&people);
    narrow(wanted, images);
    return status;
}

/* The filter itself leaves out the hidden images, unless they are asked for. */
static enum ica_status narrow_to_album(struct ica_collection_queries *queries,
                                       struct ica_http_image_parameters *wanted,
                                       struct ica_error *err)
{
    struct ica_user_albums albums = {0};
    struct ica_number_list images = {0};
    enum ica_status status = ica_lookup_albums(queries, &albums, err);
    const struct ica_user_album *album = ica_user_albums_find(&albums, (int64_t)wanted->album);
    if (!status && !album) {
        status =
            ica_error_set(err, ICA_ENOTFOUND, "Album %lld not found.", (long long)wanted->album);
    }
    for (size_t i = 0; album && i < album->n && !status; i++) {
        status = ica_number_list_add(&images, album->images[i], err);
    }
    ica_user_albums_clear(&albums);
    narrow(wanted, images);
    wanted->filter.is_embedded = true;
    return status;
}

static enum ica_status narrow_by_decisions(struct ica_http_request *request,
                                           struct ica_http_image_parameters *wanted,
                                           struct ica_error *err)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    enum ica_status status = ICA_OK;
    if (queries && wanted->is_favourite) {
        struct ica_number_list images = {0};
        status = ica_lookup_marked(queries, ICA_MARKED_FAVOURITE, &images, err);
        narrow(wanted, images);
    }
    if (queries && wanted->album && !status) {
        status = narrow_to_album(queries, wanted, err);
    }
    ica_collection_queries_close(queries);
    return status;
}

/* The store knows only the photos' own dates, which is enough if none was inferred. */
static enum ica_status narrow_to_period(void *context, const struct ica_photo_dates *dates,
                                        struct ica_error *err)
{
    struct ica_http_image_parameters *wanted = context;
    if (dates->n_inferred == 0) {
        return ICA_OK;
    }
    const char *from = wanted->filter.taken_from ? wanted->filter.taken_from : "";
    const char *to = wanted->filter.taken_to ? wanted->filter.taken_to : "";
    struct ica_number_list images = {0};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < dates->n && !status; i++) {
        char date[ICA_TAKEN_AT_SIZE];
        ica_clock_write(dates->captures[i].clock_s, true, date);
        if (dates->captures[i].has_date && strcmp(date, from) >= 0 &&
            strncmp(date, to, strlen(to)) <= 0) {
            status = ica_number_list_add(&images, dates->ids[i], err);
        }
    }
    wanted->filter.taken_from = wanted->filter.taken_to = NULL;
    narrow(wanted, images);
    return status;
}

bool ica_http_image_parameters_narrow(struct ica_http_request *request,
                                      struct ica_http_image_parameters *wanted)
{
    const char *id = ica_http_path_part(&request->parts, "id");
    struct ica_error error = {0};
    struct ica_collection_queries *queries = wanted->person ? ica_http_open_people(request) : NULL;
    enum ica_status status = queries ? narrow_to_person(queries, wanted, &error) : ICA_OK;
    ica_collection_queries_close(queries);
    if (!status && (wanted->is_favourite || wanted->album) && !request->problem.status) {
        status = narrow_by_decisions(request, wanted, &error);
    }
    if (!status && (wanted->filter.taken_from || wanted->filter.taken_to) &&
        !request->problem.status) {
        queries = ica_http_open_queries(request);
        status = queries ? ica_date_cache_use(
                               ica_collections_date_cache(request->service->config.collections),
                               &queries->reader, narrow_to_period, wanted, &error)
                         : ICA_OK;
        ica_collection_queries_close(queries);
    }
    if (!status && wanted->has_copies && ica_http_knows_collection(request, id)) {
        status = narrow_to_copies(request, wanted, id, &error);
    }
    if (status) {
        ica_http_refuse_failure(request, &error);
    }
    return !request->problem.status;
}
