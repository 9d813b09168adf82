/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for the background jobs of collections. */
#include "application/jobs/jobs.h"
#include "http/access/caller.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/routes/handlers.h"

static const struct ica_option collection_option = {.name = "collection", .type = ICA_OPTION_TEXT};

static json_t *job_json(const struct ica_http_request *request, struct ica_job job, bool is_viewer)
{
    if (is_viewer) {
        *job.message = 0; /* it may name a hidden file */
    }
    return ica_http_job_json(request->service, &job);
}

/* Jobs of the collections that the caller may see. */
struct listing {
    const struct ica_http_request *request;
    json_t *known; /* the caller's role, by collection id */
    json_t *jobs;
};

static enum ica_status add_visible_collection(void *context,
                                              const struct ica_collection *collection,
                                              struct ica_error *err)
{
    const struct listing *listing = context;
    enum ica_role role =
        ica_http_caller_role(listing->request->service, &listing->request->caller, collection);
    return !role || json_object_set_new(listing->known, collection->id, json_integer(role)) == 0
               ? ICA_OK
               : ica_error_nomem(err, "the answer");
}

static enum ica_status append(void *context, const struct ica_job *job, struct ica_error *err)
{
    struct listing *listing = context;
    json_int_t role = json_integer_value(json_object_get(listing->known, job->collection));
    if (role) {
        ica_json_add(&listing->jobs, job_json(listing->request, *job, role == ICA_ROLE_VIEW));
    }
    return listing->jobs ? ICA_OK : ica_error_nomem(err, "the answer");
}

enum MHD_Result ica_http_jobs_reply(struct ica_http_request *request)
{
    const char *collection = NULL;
    struct ica_error error = {0};
    if (!ica_http_parameter_read(request, &collection_option, &collection) ||
        !ica_http_has_collections(request)) {
        return ica_http_reply_problem(request);
    }
    const struct ica_http_config *config = &request->service->config;
    struct ica_collection_store *store = ica_collections_config(config->collections)->store;
    struct listing listing = {.request = request, .known = json_object(), .jobs = json_array()};
    enum ica_status status =
        store->ops->list(store, collection, add_visible_collection, &listing, &error);
    if (!status) {
        status = ica_jobs_list(config->jobs, collection, append, &listing, &error);
    }
    json_decref(listing.known);
    return ica_http_reply_outcome(request, json_pack("{s:o}", "jobs", listing.jobs), status,
                                  &error);
}

enum MHD_Result ica_http_job_reply(struct ica_http_request *request)
{
    struct ica_job job;
    return ica_http_find_job(request, &job)
               ? ica_http_reply_value(request, job_json(request, job, request->is_viewer))
               : ica_http_reply_problem(request);
}

enum MHD_Result ica_http_job_cancel_reply(struct ica_http_request *request)
{
    struct ica_job job;
    struct ica_error error = {0};
    if (!ica_http_find_job(request, &job)) {
        return ica_http_reply_problem(request);
    }
    return ica_jobs_cancel(request->service->config.jobs, job.id, &error)
               ? ica_http_reply_collection_failure(request, &error)
               : ica_http_reply_empty(request, MHD_HTTP_NO_CONTENT);
}
