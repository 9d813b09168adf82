/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/collections/{id}/duplicates: sets of near-duplicates, with the copy to keep and its
 * "merits" (why it is better). GET /shots: the files that are one shot. */
#include <stdlib.h>

#include "application/collections/derived/duplicate_list.h"
#include "application/collections/derived/duplicate_sets.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/request.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"
#include "support/json/domain_json.h"

static void add_if(json_t **numbers, bool condition, int64_t number)
{
    if (condition) {
        ica_json_add(numbers, json_integer(number));
    }
}

static json_t *set_json(const struct ica_listed_copy copies[], size_t n)
{
    const struct ica_listed_copy *best = copies;
    json_t *images = json_array();
    json_t *kept = json_array();
    json_t *suggested = json_array();
    json_t *changed = json_array();
    for (const struct ica_listed_copy *copy = copies; copy < copies + n; copy++) {
        best = copy->is_best ? copy : best;
        ica_json_add(&images, json_integer(copy->image));
        add_if(&kept, copy->is_kept, copy->image);
        add_if(&suggested, copy->is_suggested, copy->image);
        add_if(&changed, copy->is_changed, copy->image);
    }
    return json_pack("{s:o, s:I, s:o, s:o, s:o, s:o}", "images", images, "best",
                     (json_int_t)best->image, "because", ica_json_merits(best->because), "kept",
                     kept, "suggested", suggested, "changed", changed);
}

static json_t *list_json(const struct ica_duplicate_list *list)
{
    json_t *sets = json_array();
    size_t first = 0;
    for (size_t i = 1; i <= list->n; i++) {
        if (i == list->n || list->copies[i].begins_set) {
            ica_json_add(&sets, set_json(list->copies + first, i - first));
            first = i;
        }
    }
    return json_pack("{s:o}", "sets", sets);
}

/* The ETag is the collection's revision, which does not cover what happens to files. */
static bool is_untouched(const struct ica_duplicate_list *list)
{
    size_t i = 0;
    while (i < list->n && list->copies[i].is_untouched) {
        i++;
    }
    return list->copies && i == list->n;
}

enum MHD_Result ica_http_duplicates_reply(struct ica_http_request *request)
{
    const char *id = ica_http_path_part(&request->parts, "id");
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_duplicate_list list;
    struct ica_error error = {0};
    if (!ica_http_knows_collection(request, id)) {
        return ica_http_reply_problem(request);
    }
    enum MHD_Result answer;
    if (ica_duplicate_list_get(&list, request->service->config.collections, id, &monitor, &error)) {
        answer = ica_http_reply_collection_failure(request, &error);
    } else if (ica_http_is_known(request, (uint64_t)list.revision) && is_untouched(&list)) {
        answer = ica_http_reply_unchanged(request);
    } else {
        answer = ica_http_reply_value(request, list_json(&list));
    }
    free(list.copies);
    return answer;
}

enum MHD_Result ica_http_shots_reply(struct ica_http_request *request)
{
    const struct ica_snapshot *snapshot = ica_http_find_snapshot(request);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    const struct ica_shot_file *shots = NULL;
    struct ica_scratch memory = {0};
    struct ica_error error = {0};
    json_t *list = json_array();
    json_t *twins = json_array();
    enum ica_status status = ica_collection_shots_find(request->service->config.collections,
                                                       snapshot, &monitor, &memory, &shots, &error);
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        add_if(&twins, shots[i].is_hidden_twin, snapshot->images->numbers[i]);
        if (shots[i].first == i && shots[i].next != SIZE_MAX) {
            json_t *images = json_array();
            for (size_t k = i; k != SIZE_MAX; k = shots[k].next) {
                ica_json_add(&images, json_integer(snapshot->images->numbers[k]));
            }
            ica_json_add(&list, images);
        }
    }
    ica_scratch_clear(&memory);
    return ica_http_reply_outcome(
        request, json_pack("{s:o, s:o}", "shots", list, "hidden_twins", twins), status, &error);
}
