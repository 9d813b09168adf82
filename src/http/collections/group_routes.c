/* SPDX-License-Identifier: Apache-2.0 */
/* The groups of a collection, and its near-duplicates. */
#include <stdio.h>
#include <stdlib.h>

#include "application/collections/collection_result.h"
#include "application/collections/copy_check.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/best_copy.h"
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

/* ---- GET /v1/collections/{id}/duplicates ----------------------------------------------------- */

/* The numbers of the copies that stay unless a user decides otherwise. */
static json_t *list_suggested(const struct ica_collection_result *made, size_t s)
{
    const struct ica_duplicate_set *set = &made->result.clustering.near_duplicates.sets[s];
    struct ica_copy_fate *fates = ica_array_new(set->n_members, sizeof *fates);
    if (!fates) {
        return NULL;
    }
    json_t *numbers = json_array();
    ica_copy_fates(&made->result, s, false, fates);
    for (size_t m = 0; m < set->n_members; m++) {
        if (fates[m].verdict != ICA_COPY_SPARE) {
            numbers =
                ica_http_json_append(numbers, json_integer(made->images[set->members[m]]->number));
        }
    }
    free(fates);
    return numbers;
}

static json_t *set_json(const struct ica_collection_result *made, size_t s)
{
    const struct ica_duplicate_set *set = &made->result.clustering.near_duplicates.sets[s];
    struct ica_best_copy best = ica_best_copy(&made->result, s);
    json_t *images = json_array();
    json_t *because = json_array();
    json_t *kept = json_array();
    json_t *changed = json_array();
    for (size_t m = 0; m < set->n_members; m++) {
        int64_t number = made->images[set->members[m]]->number;
        enum ica_copy_verdict verdict = made->fates[set->members[m]].verdict;
        images = ica_http_json_append(images, json_integer(number));
        if (made->is_decided[s] && verdict != ICA_COPY_SPARE) {
            kept = ica_http_json_append(kept, json_integer(number));
        }
        if (verdict == ICA_COPY_CHANGED) {
            changed = ica_http_json_append(changed, json_integer(number));
        }
    }
    for (size_t i = 0; i < ICA_N_MERITS; i++) {
        if (best.because[i]) {
            because = ica_http_json_append(because, json_string(ica_merit_names[i]));
        }
    }
    return json_pack("{s:o, s:I, s:o, s:o, s:o, s:o}", "images", images, "best",
                     (json_int_t)made->images[best.row]->number, "because", because, "kept", kept,
                     "suggested", list_suggested(made, s), "changed", changed);
}

enum MHD_Result ica_http_duplicates_reply(struct ica_http_request *request)
{
    struct ica_collection_result made = {0};
    struct ica_error error = {0};
    struct ica_snapshot *snapshot = ica_http_find_snapshot(request);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    if (ica_http_is_known(request, (uint64_t)snapshot->collection.revision) &&
        ica_snapshot_matches_folder(ica_collections_config(request->service->config.collections),
                                    snapshot)) {
        ica_snapshot_release(snapshot);
        return ica_http_reply_unchanged(request);
    }
    const struct ica_result_wish wish = {.finds_duplicates = true};
    enum ica_status status = ica_collection_result_make(&made, request->service->config.collections,
                                                        snapshot, &wish, &error);
    json_t *sets = json_array();
    for (size_t s = 0; s < made.result.clustering.near_duplicates.n_sets && !status; s++) {
        sets = ica_http_json_append(sets, set_json(&made, s));
    }
    ica_collection_result_clear(&made);
    ica_snapshot_release(snapshot);
    if (status && status != ICA_ENOTFOUND) {
        json_decref(sets);
        return ica_http_reply_collection_failure(request, &error);
    }
    return ica_http_reply_value(request, json_pack("{s:o}", "sets", sets));
}
