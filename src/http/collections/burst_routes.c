/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/collections/{id}/bursts: series of photos ("shots") taken in quick succession, and which
 * of them to keep. */
#include <stdlib.h>

#include "application/collections/derived/burst_list.h"
#include "application/collections/derived/copy_check.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

static void add_if(json_t **numbers, bool condition, int64_t number)
{
    if (condition) {
        ica_json_add(numbers, json_integer(number));
    }
}

static json_t *shots_json(const struct ica_burst_file *file, const struct ica_burst_file *end)
{
    json_t *shots = json_array();
    while (file < end) {
        json_t *shot = json_array();
        do {
            ica_json_add(&shot, json_integer(file++->image));
        } while (file < end && !file->begins_shot);
        ica_json_add(&shots, shot);
    }
    return shots;
}

static bool is_changed(const struct ica_collections_config *config,
                       const struct ica_snapshot *snapshot, int64_t number)
{
    size_t image = ica_snapshot_find_image(snapshot, number);
    return image == SIZE_MAX ||
           !ica_copy_is_intact(config, &snapshot->collection, &snapshot->images->items[image]);
}

static json_t *burst_json(const struct ica_collections_config *config,
                          const struct ica_snapshot *snapshot, const struct ica_bursts *bursts,
                          size_t first)
{
    const struct ica_burst_file *best = &bursts->files[first];
    const struct ica_burst_file *end = bursts->files + ica_burst_end(bursts, first);
    bool is_decided = ica_burst_is_decided(snapshot, bursts, first);
    json_t *images = json_array();
    json_t *suggested = json_array();
    json_t *kept = json_array();
    json_t *changed = json_array();
    for (const struct ica_burst_file *file = best; file < end; file++) {
        best = file->is_best && file->begins_shot ? file : best;
        ica_json_add(&images, json_integer(file->image));
        add_if(&suggested, file->is_suggested, file->image);
        add_if(&kept, is_decided && !ica_snapshot_mark(snapshot, file->image).is_aside,
               file->image);
        add_if(&changed, is_changed(config, snapshot, file->image), file->image);
    }
    return json_pack("{s:o, s:o, s:I, s:o, s:o, s:o, s:o}", "images", images, "shots",
                     shots_json(&bursts->files[first], end), "best", (json_int_t)best->image,
                     "because", ica_json_bit_names(ica_shot_merits, best->because), "suggested",
                     suggested, "kept", kept, "changed", changed);
}

static json_t *list_json(const struct ica_collections_config *config,
                         const struct ica_snapshot *snapshot, const struct ica_bursts *bursts)
{
    json_t *list = json_array();
    for (size_t first = 0; first < bursts->n; first = ica_burst_end(bursts, first)) {
        ica_json_add(&list, burst_json(config, snapshot, bursts, first));
    }
    return json_pack("{s:o}", "bursts", list);
}

enum MHD_Result ica_http_bursts_reply(struct ica_http_request *request)
{
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_collections *collections = request->service->config.collections;
    struct ica_collection collection;
    struct ica_bursts bursts = {0};
    struct ica_error error = {0};
    if (!ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    enum ica_status status =
        ica_collections_snapshot(collections, collection.id, &request->snapshot, &error);
    status = status ? status
                    : ica_burst_list_get(&bursts, collections, request->snapshot, &monitor, &error);
    json_t *answer =
        status ? NULL : list_json(ica_http_stores(request), request->snapshot, &bursts);
    free(bursts.files);
    return ica_http_reply_outcome(request, answer, status, &error);
}
