/* SPDX-License-Identifier: Apache-2.0 */
/* The event streams of collections and jobs. */
#include <stdio.h>
#include <string.h>

#include "http/access/caller.h"
#include "http/collections/collection_request.h"
#include "http/events/event_feed.h"
#include "http/events/event_relay.h"
#include "http/routes/handlers.h"

static bool is_job_topic(const char *topic)
{
    return strncmp(topic, "jobs/", strlen("jobs/")) == 0;
}

/* The collection that a topic is about. False if that is gone, or cannot be read now. */
static bool find_topic_collection(const struct ica_http_config *config, const char *topic,
                                  struct ica_collection *out)
{
    const char *slash = strchr(topic, '/');
    bool is_job = is_job_topic(topic);
    struct ica_job job;
    if (!slash || !config->collections ||
        (is_job && ica_jobs_find(config->jobs, slash + 1, &job, NULL))) {
        return false;
    }
    return !ica_collection_read(ica_collections_config(config->collections)->store,
                                is_job ? job.collection : slash + 1, out, NULL);
}

static bool may_subscribe(void *context, struct ica_http_caller *caller, const char *topic)
{
    const struct ica_http_service *service = context;
    struct ica_collection collection;
    return ica_http_caller_renew(service, caller) &&
           (caller->rights == ICA_RIGHTS_ADMIN ||
            !find_topic_collection(&service->config, topic, &collection) ||
            ica_http_caller_role(service, caller, &collection) >=
                (is_job_topic(topic) ? ICA_ROLE_READ : ICA_ROLE_VIEW));
}

void ica_http_review_streams(struct ica_http_service *service)
{
    ica_http_feed_review(service->feed, may_subscribe, service);
}

/* ---- GET /v1/jobs/{job}/events, GET /v1/collections/{id}/events ------------------------------ */

/* The client may name an event that another server has sent and this one has not yet read. */
static enum MHD_Result reply_events(struct ica_http_request *request, const char *kind,
                                    const char *id)
{
    char topic[ICA_MAX_FEED_TOPIC];
    (void)snprintf(topic, sizeof topic, "%s/%s", kind, id);
    ica_http_relay_sync(request->service->shared->relay);
    ica_http_release_backend(request);
    return ica_http_feed_reply(request->service->feed, request, topic);
}

enum MHD_Result ica_http_job_events_reply(struct ica_http_request *request)
{
    struct ica_job job;
    return ica_http_find_job(request, &job) ? reply_events(request, "jobs", job.id)
                                            : ica_http_reply_problem(request);
}

enum MHD_Result ica_http_collection_events_reply(struct ica_http_request *request)
{
    struct ica_collection collection;
    return ica_http_find_collection(request, &collection)
               ? reply_events(request, "collections", collection.id)
               : ica_http_reply_problem(request);
}
