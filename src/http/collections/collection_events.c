/* SPDX-License-Identifier: Apache-2.0 */
/* Events that are lost cost a client a question, so failures are passed over. */
#include "http/collections/collection_events.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/collections/collection_routes.h"
#include "http/events/event_feed.h"
#include "http/server/server_paths.h"

static void tell(struct ica_http_service *service, const char *kind, const char *id,
                 const char *name, json_t *data)
{
    char topic[ICA_MAX_FEED_TOPIC];
    char *text = data ? json_dumps(data, JSON_COMPACT) : NULL;
    (void)snprintf(topic, sizeof topic, "%s/%s", kind, id);
    if (text) {
        (void)!ica_http_feed_tell(service->feed, topic, name, text, NULL);
    }
    free(text);
    json_decref(data);
}

void ica_http_tell_change(struct ica_http_service *service, const char *id, int64_t revision)
{
    tell(service, "collections", id, "changed",
         json_pack("{s:I}", "revision", (json_int_t)revision));
}

static void tell_job(void *context, const struct ica_job *job)
{
    struct ica_http_service *service = context;
    bool is_over = job->state != ICA_JOB_WAITING && job->state != ICA_JOB_RUNNING;
    struct ica_collection collection;
    char shown[ICA_MAX_ERROR_TEXT];
    if (is_over && ica_http_hide_paths(service, ICA_HTTP_HIDE_STORE, job->message, shown)) {
        ica_log(ICA_LOG_ERROR, "http", "job %s: %s", job->id, job->message);
    }
    tell(service, "jobs", job->id, is_over ? "end" : "progress", ica_http_job_json(service, job));
    if (is_over && !ica_collection_read(ica_collections_config(service->config.collections)->store,
                                        job->collection, &collection, NULL)) {
        ica_http_tell_change(service, job->collection, collection.revision);
    }
}

void ica_http_jobs_listen(struct ica_http_service *service)
{
    if (service->config.jobs) {
        ica_jobs_listen(service->config.jobs, tell_job, service);
    }
}

void ica_http_jobs_leave(struct ica_http_service *service)
{
    if (service->config.jobs) {
        ica_jobs_listen(service->config.jobs, NULL, NULL);
    }
}

/* The collection that a topic is about. False if that is gone, or cannot be read now. */
static bool find_subject(const struct ica_http_config *config, const char *topic,
                         struct ica_collection *out)
{
    const char *slash = strchr(topic, '/');
    bool is_job = strncmp(topic, "jobs/", strlen("jobs/")) == 0;
    struct ica_job job;
    if (!slash || !config->collections ||
        (is_job && ica_jobs_find(config->jobs, slash + 1, &job, NULL))) {
        return false;
    }
    return !ica_collection_read(ica_collections_config(config->collections)->store,
                                is_job ? job.collection : slash + 1, out, NULL);
}

static bool may_listen(void *context, struct ica_http_caller *caller, const char *topic)
{
    const struct ica_http_service *service = context;
    struct ica_collection collection;
    return ica_http_caller_renew(service, caller) &&
           (caller->rights == ICA_RIGHTS_ADMIN ||
            !find_subject(&service->config, topic, &collection) ||
            ica_http_caller_role(service, caller, &collection) != ICA_ROLE_NONE);
}

void ica_http_review_streams(struct ica_http_service *service)
{
    ica_http_feed_review(service->feed, may_listen, service);
}

/* ---- GET /v1/jobs/{job}/events, GET /v1/collections/{id}/events ------------------------------ */

enum MHD_Result ica_http_job_events_reply(struct ica_http_request *request)
{
    char topic[ICA_MAX_FEED_TOPIC];
    struct ica_job job;
    if (!ica_http_find_job(request, &job)) {
        return ica_http_reply_problem(request);
    }
    (void)snprintf(topic, sizeof topic, "jobs/%s", job.id);
    return ica_http_feed_reply(request->service->feed, request, topic);
}

enum MHD_Result ica_http_collection_events_reply(struct ica_http_request *request)
{
    char topic[ICA_MAX_FEED_TOPIC];
    struct ica_snapshot *snapshot = ica_http_find_snapshot(request);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    (void)snprintf(topic, sizeof topic, "collections/%s", snapshot->collection.id);
    ica_snapshot_release(snapshot);
    return ica_http_feed_reply(request->service->feed, request, topic);
}
