/* SPDX-License-Identifier: Apache-2.0 */
/* /v1/collections/{id}/clean-up/moves: moves the set-aside photos to a folder of the server or to
 * its desktop's bin, and back. */
#include "http/collections/move_routes.h"

#include <string.h>

#include "exports/moves/desktop_bin.h"
#include "exports/moves/photo_moves.h"
#include "http/collections/collection_request.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

#define MAX_LISTED_FAILURES 100

static const struct ica_option folder_option = {.name = "folder", .type = ICA_OPTION_TEXT};

static json_t *count_json(const struct ica_collection *collection, const char *folder)
{
    return folder ? json_integer((json_int_t)ica_photos_count_moved(collection, folder))
                  : json_null();
}

enum MHD_Result ica_http_moved_reply(struct ica_http_request *request)
{
    const char *folder = NULL;
    struct ica_collection collection;
    if (!ica_http_parameters_read(request, &folder_option, 1, &folder) ||
        !ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    struct ica_desktop_bin bin;
    bool has_bin = ica_desktop_bin_find(&bin, &collection);
    return ica_http_reply_value(
        request, json_pack("{s:o, s:o}", "in_folder", count_json(&collection, folder), "in_bin",
                           count_json(&collection, has_bin ? bin.folder : NULL)));
}

struct order {
    char folder[PATH_MAX]; /* "" for the bin */
    bool is_back;
};

static bool read_order(struct ica_http_request *request, struct order *out)
{
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "place");
    (void)ica_http_member_flag(&members, "back", &out->is_back);
    if (ica_http_member_text(&members, "place", out->folder, sizeof out->folder)) {
        if (strcmp(out->folder, "bin") == 0) {
            out->folder[0] = 0;
        } else if (out->folder[0] != '/') {
            ica_http_member_refuse(&members, "place", "\"bin\" or an absolute path");
        }
    }
    return ica_http_members_end(&members);
}

static void list_failure(void *failures, const char *path, const struct ica_error *failure)
{
    if (json_array_size(failures) < MAX_LISTED_FAILURES) {
        (void)json_array_append_new(failures, json_pack("{s:o, s:o}", "path", ica_json_text(path),
                                                        "reason", ica_json_text(failure->text)));
    }
}

static enum ica_status move(struct ica_photo_moves *moves, const struct order *order,
                            struct ica_desktop_bin *bin, struct ica_error *err)
{
    const struct ica_collection *collection = &moves->snapshot->collection;
    bool uses_bin = !*order->folder;
    if (uses_bin && !ica_desktop_bin_find(bin, collection)) {
        return ica_error_set(err, ICA_ENOTFOUND, "The server has no bin. Choose a folder.");
    }
    moves->folder = uses_bin ? bin->folder : order->folder;
    enum ica_status status =
        uses_bin && !order->is_back ? ica_desktop_bin_prepare(bin, collection, err) : ICA_OK;
    if (!status) {
        status =
            order->is_back ? ica_photos_move_back(moves, err) : ica_photos_move_aside(moves, err);
    }
    if (uses_bin) {
        ica_desktop_bin_tidy(bin);
    }
    return status;
}

/* Queue an update if files have moved, and make the outcome, which takes the list of failures. */
static json_t *finish(struct ica_http_request *request, const char *id,
                      const struct ica_photo_moves *moves)
{
    /* The files have moved even if this fails; the next scan of the folder then notices. */
    struct ica_job job;
    struct ica_error ignored = {0};
    bool updates = moves->n_photos > 0 && !ica_jobs_request(request->service->config.jobs, id,
                                                            ICA_UPDATE_USUAL, &job, &ignored);
    return json_pack("{s:I, s:I, s:o, s:s?}", "photos", (json_int_t)moves->n_photos, "failed",
                     (json_int_t)moves->n_failed, "failures", moves->context, "job",
                     updates ? job.id : NULL);
}

enum MHD_Result ica_http_move_reply(struct ica_http_request *request)
{
    struct order order = {0};
    const struct ica_snapshot *snapshot =
        read_order(request, &order) ? ica_http_find_snapshot(request) : NULL;
    if (!snapshot || !ica_http_may_change_collection(request, &snapshot->collection, true)) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    struct ica_photo_moves moves = {
        .collections = request->service->config.collections,
        .snapshot = snapshot,
        .monitor = &monitor,
        .report = list_failure,
        .context = json_array(),
    };
    struct ica_desktop_bin bin;
    struct ica_error error = {0};
    enum ica_status status = move(&moves, &order, &bin, &error);
    json_t *outcome = finish(request, snapshot->collection.id, &moves);
    if (!status) {
        return ica_http_reply_value(request, outcome);
    }
    json_decref(outcome);
    return status == ICA_ENOMEM || status == ICA_ECANCELLED
               ? ica_http_reply_failure(request, &error)
               : ica_http_reply_refusal(request, MHD_HTTP_CONFLICT, error.text);
}

/* Without a monitor, since an undo that has begun is finished even if its client has gone. */
enum ica_status ica_http_return_files(struct ica_http_request *request,
                                      const struct ica_collection *collection,
                                      const struct ica_number_list *aside_before, json_t **out,
                                      struct ica_error *err)
{
    struct ica_photo_moves moves = {.collections = request->service->config.collections,
                                    .report = list_failure,
                                    .context = json_array()};
    enum ica_status status = ica_photos_return(&moves, collection, aside_before,
                                               request->caller.rights == ICA_RIGHTS_ADMIN, err);
    *out = finish(request, collection->id, &moves);
    if (status || moves.n_photos + moves.n_failed == 0) {
        json_decref(*out);
        *out = NULL;
    }
    return status;
}
