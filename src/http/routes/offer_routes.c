/* SPDX-License-Identifier: Apache-2.0 */
/* Models that the running server can install or switch to ("offers"): their entries in GET
 * /v1/models, and /v1/models/{name}/use and /install. */
#include <string.h>

#include "application/models/model_change.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/routes/handlers.h"

static json_t *describe(const struct ica_catalogue_entry *entry)
{
    const struct ica_model *model = &entry->model;
    const struct ica_model_package *package = &entry->package;
    bool is_captioner = ica_model_is_captioner(model);
    return json_pack("{s:s, s:s, s:s, s:s, s:I, s:b, s:b, s:b, s:b}", "name", model->name, "title",
                     package->title, "use", package->use, "licence", model->licence, "bytes",
                     (json_int_t)ica_model_package_bytes(package), "installed",
                     (int)entry->installed, "reads_words",
                     (int)(!is_captioner && *package->tokenizer), "writes_captions",
                     (int)is_captioner, "recommended", *package->choice != 0);
}

/* Whether the server already uses this model. */
static bool is_in_use(const struct ica_http_service *service,
                      const struct ica_catalogue_entry *entry)
{
    return ica_model_is_captioner(&entry->model)
               ? entry->installed
               : strcmp(service->engine.embedder->model.name, entry->model.name) == 0;
}

static json_t *list_offers(const struct ica_http_service *service)
{
    const struct ica_model_catalogue *catalogue =
        ica_model_change_catalogue(service->config.model_change);
    json_t *offers = json_array();
    for (size_t i = 0; i < catalogue->n_entries; i++) {
        const struct ica_catalogue_entry *entry = &catalogue->entries[i];
        if (!is_in_use(service, entry) && ica_model_change_offers(entry)) {
            ica_json_add(&offers, describe(entry));
        }
    }
    return offers;
}

static json_t *describe_change(struct ica_model_change *change)
{
    static const char *const stages[] = {
        [ICA_MODEL_CHANGE_COMING] = "coming",
        [ICA_MODEL_CHANGE_READY] = "ready",
        [ICA_MODEL_CHANGE_FAILED] = "failed",
    };
    struct ica_model_change_state state;
    ica_model_change_read(change, &state);
    return state.stage == ICA_MODEL_CHANGE_NONE
               ? json_null()
               : json_pack("{s:s, s:s, s:I, s:I, s:s?}", "name", state.name, "state",
                           stages[state.stage], "done", (json_int_t)state.done_bytes, "total",
                           (json_int_t)state.total_bytes, "message",
                           *state.failure.text ? state.failure.text : NULL);
}

bool ica_http_add_offers(const struct ica_http_request *request, json_t *models)
{
    struct ica_model_change *change = request->service->config.model_change;
    return !change || request->caller.rights < ICA_RIGHTS_ADMIN ||
           (json_object_set_new(models, "offered", list_offers(request->service)) == 0 &&
            json_object_set_new(models, "change", describe_change(change)) == 0);
}

/* Whether the server can change its models; if not, refuses the request. */
static bool has_offers(struct ica_http_request *request)
{
    if (!request->service->config.model_change) {
        ica_http_refuse(request, MHD_HTTP_NOT_FOUND, 0,
                        "The server has no model store, so its models cannot be changed.");
    }
    return request->service->config.model_change;
}

static enum MHD_Result begin_change(struct ica_http_request *request, bool only_installs)
{
    struct ica_error error = {0};
    if (!has_offers(request)) {
        return ica_http_reply_problem(request);
    }
    struct ica_model_change *change = request->service->config.model_change;
    const char *name = ica_http_path_part(&request->parts, "name");
    const struct ica_catalogue_entry *entry =
        ica_catalogue_find(ica_model_change_catalogue(change), name);
    if (entry && is_in_use(request->service, entry)) {
        return ica_http_reply_refusal(request, MHD_HTTP_CONFLICT,
                                      "The server already uses this model.");
    }
    if (entry && entry->installed && only_installs) {
        return ica_http_reply_refusal(request, MHD_HTTP_CONFLICT,
                                      "This model is already installed.");
    }
    return ica_model_change_begin(change, name, only_installs, &error)
               ? ica_http_reply_failure(request, &error)
               : ica_http_reply_made(request, MHD_HTTP_ACCEPTED, "/v1/models",
                                     describe_change(change));
}

enum MHD_Result ica_http_model_use_reply(struct ica_http_request *request)
{
    return begin_change(request, false);
}

enum MHD_Result ica_http_model_install_reply(struct ica_http_request *request)
{
    return begin_change(request, true);
}

enum MHD_Result ica_http_model_leave_reply(struct ica_http_request *request)
{
    if (!has_offers(request)) {
        return ica_http_reply_problem(request);
    }
    ica_model_change_cancel(request->service->config.model_change);
    return ica_http_reply_empty(request, MHD_HTTP_NO_CONTENT);
}
