/* SPDX-License-Identifier: Apache-2.0 */
/* The groups of a collection. */
#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/collection_routes.h"
#include "http/replies/json_reply.h"
#include "http/request/pages.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"

static const char no_grouping[] = "The collection has no such grouping.";
static const char no_group[] = "The grouping has no such group.";

/* ---- GET /v1/collections/{id}/groups --------------------------------------------------------- */

struct groups_parameters {
    struct ica_http_page page;
    uint64_t grouping;
    uint64_t members; /* of each group */
    int hidden;
};

#define INTO(member) .offset = offsetof(struct groups_parameters, member)

/* clang-format off */
static const struct ica_option groups_options[] = {
    ICA_HTTP_PAGE_OPTIONS(struct groups_parameters, page, "100", 1000),
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping),
     .fallback = "0", .min = 0, .max = 1000000},
    {.name = "members", .type = ICA_OPTION_NUMBER, INTO(members),
     .fallback = "12", .min = 0, .max = ICA_MAX_COLLECTION_IMAGES},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(hidden),
     .fallback = "false", .choices = ica_http_truths},
};
/* clang-format on */

#define N_ROWS(table) (sizeof(table) / sizeof *(table))

/* Numbers of images that were looked at and are in no group. */
static json_t *list_ungrouped(const struct ica_snapshot *snapshot, size_t grouping, size_t limit)
{
    json_t *numbers = json_array();
    for (size_t i = 0; i < snapshot->images->n && json_array_size(numbers) < limit; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        if (snapshot->groups[grouping].groups[i] == ICA_NO_CLUSTER && image->is_embedded &&
            !image->is_gone && !image->problem) {
            numbers = ica_http_json_append(numbers, json_integer(snapshot->images->numbers[i]));
        }
    }
    return numbers;
}

/* The groups of one page. A position is the number of the first group in the list. */
static json_t *list_groups(const struct ica_snapshot *snapshot, size_t grouping,
                           const struct groups_parameters *parameters, const char *list,
                           size_t first)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    json_t *items = json_array();
    size_t n = 0;
    size_t i = first;
    for (; i < groups->n_groups && n < parameters->page.limit; i++) {
        if (parameters->hidden || !groups->items[i].is_hidden) {
            items = ica_http_json_append(items,
                                         ica_http_group_json(snapshot, grouping, &groups->items[i],
                                                             (size_t)parameters->members));
            n++;
        }
    }
    char next[32];
    (void)snprintf(next, sizeof next, "%zu", i);
    return ica_http_page_end(
        json_pack("{s:I, s:o, s:o}", "total", (json_int_t)groups->n_groups, "groups", items,
                  "ungrouped",
                  list_ungrouped(snapshot, grouping, first == 0 ? (size_t)parameters->members : 0)),
        list, i < groups->n_groups ? next : NULL);
}

enum MHD_Result ica_http_groups_reply(struct ica_http_request *request)
{
    struct groups_parameters parameters = {0};
    char position[ICA_MAX_HTTP_POSITION];
    char list[64];
    uint64_t first = 0;
    if (!ica_http_parameters_read(request, groups_options, N_ROWS(groups_options), &parameters)) {
        return ica_http_reply_problem(request);
    }
    (void)snprintf(list, sizeof list, "%s/groups/%llu", ica_http_path_part(&request->parts, "id"),
                   (unsigned long long)parameters.grouping);
    struct ica_snapshot *snapshot = ica_http_page_begin(request, &parameters.page, list, position)
                                        ? ica_http_find_snapshot(request)
                                        : NULL;
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    size_t grouping = ica_snapshot_find_grouping(snapshot, (int64_t)parameters.grouping);
    if (grouping == SIZE_MAX ||
        ica_http_is_known(request, (uint64_t)snapshot->collection.revision)) {
        ica_snapshot_release(snapshot);
        return grouping == SIZE_MAX ? ica_http_reply_missing(request, no_grouping)
                                    : ica_http_reply_unchanged(request);
    }
    (void)ica_text_parse_uint(position, 0, SIZE_MAX, &first);
    json_t *answer = list_groups(snapshot, grouping, &parameters, list, (size_t)first);
    ica_snapshot_release(snapshot);
    return ica_http_reply_value(request, answer);
}

/* ---- GET /v1/collections/{id}/groups/{group} ------------------------------------------------- */

static const struct ica_option grouping_option = {
    .name = "grouping", .type = ICA_OPTION_NUMBER, .fallback = "0", .min = 0, .max = 1000000};

enum MHD_Result ica_http_group_reply(struct ica_http_request *request)
{
    uint64_t wanted = 0;
    struct ica_snapshot *snapshot = ica_http_parameter_read(request, &grouping_option, &wanted)
                                        ? ica_http_find_snapshot(request)
                                        : NULL;
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    size_t grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted);
    const struct ica_decided_group *group =
        grouping == SIZE_MAX ? NULL
                             : ica_decided_groups_find(&snapshot->groups[grouping],
                                                       ica_http_part_number(request, "group"));
    json_t *json = group ? ica_http_group_json(snapshot, grouping, group, SIZE_MAX) : NULL;
    bool is_known = group && ica_http_is_known(request, (uint64_t)snapshot->collection.revision);
    ica_snapshot_release(snapshot);
    if (!group || is_known) {
        json_decref(json);
        return is_known
                   ? ica_http_reply_unchanged(request)
                   : ica_http_reply_missing(request, grouping == SIZE_MAX ? no_grouping : no_group);
    }
    return ica_http_reply_value(request, json);
}
