/* SPDX-License-Identifier: Apache-2.0 */
/* Jobs of another server: it does them itself, so none can be taken. */
#include <stdio.h>
#include <stdlib.h>

#include "adapters/network/remote_collections/remote_collections.h"
#include "adapters/network/remote_collections/remote_store.h"

#define MAX_ADDRESS 96

struct remote_jobs {
    struct ica_job_store base;
    struct ica_api_client *client;
};

static struct ica_api_client *client_of(struct ica_job_store *self)
{
    return ((struct remote_jobs *)self)->client;
}

static void read_job(const json_t *json, struct ica_job *out)
{
    int state = ICA_JOB_UNSET;
    *out = (struct ica_job){0};
    (void)snprintf(out->id, sizeof out->id, "%s", ica_remote_text(json, "id"));
    (void)snprintf(out->collection, sizeof out->collection, "%s",
                   ica_remote_text(json, "collection"));
    (void)snprintf(out->stage, sizeof out->stage, "%s", ica_remote_text(json, "stage"));
    (void)snprintf(out->message, sizeof out->message, "%s", ica_remote_text(json, "message"));
    (void)ica_choice_find(ica_job_states, ica_remote_text(json, "state"), &state);
    out->state = (enum ica_job_state)state;
    out->done = (size_t)json_integer_value(json_object_get(json, "done"));
    out->total = (size_t)json_integer_value(json_object_get(json, "total"));
}

static enum ica_status add(struct ica_job_store *self, const char *collection, bool forgets_missing,
                           size_t max_waiting, struct ica_job *out, struct ica_error *err)
{
    char path[MAX_ADDRESS];
    json_t *answer = NULL;
    json_t *body = json_pack("{s:b}", "forget_missing", (int)forgets_missing);
    (void)max_waiting; /* the server has its own limit */
    (void)snprintf(path, sizeof path, "/v1/collections/%s/update", collection);
    const struct ica_api_request request = {.method = "POST", .path = path, .body = body};
    enum ica_status status = ica_api_client_ask(client_of(self), &request, &answer, err);
    read_job(answer, out);
    json_decref(body);
    json_decref(answer);
    return status;
}

static enum ica_status take(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                            const char *collection, struct ica_job *out, struct ica_error *err)
{
    (void)self;
    (void)owner;
    (void)lease_ms;
    (void)collection;
    (void)err;
    *out = (struct ica_job){0};
    return ICA_OK;
}

static enum ica_status report(struct ica_job_store *self, const char *owner, unsigned lease_ms,
                              const struct ica_job *job, bool *lost, struct ica_error *err)
{
    (void)self;
    (void)owner;
    (void)lease_ms;
    (void)job;
    (void)err;
    *lost = true;
    return ICA_OK;
}

static enum ica_status release(struct ica_job_store *self, const char *owner, struct ica_error *err)
{
    (void)self;
    (void)owner;
    (void)err;
    return ICA_OK;
}

static enum ica_status cancel(struct ica_job_store *self, const char *id, struct ica_error *err)
{
    char path[MAX_ADDRESS];
    (void)snprintf(path, sizeof path, "/v1/jobs/%s", id);
    const struct ica_api_request request = {.method = "DELETE", .path = path};
    return ica_api_client_ask(client_of(self), &request, NULL, err);
}

static enum ica_status list(struct ica_job_store *self, const char *collection, const char *id,
                            ica_visit_job *visit, void *context, struct ica_error *err)
{
    char path[MAX_ADDRESS];
    json_t *answer = NULL;
    struct ica_job job;
    (void)snprintf(path, sizeof path, "/v1/jobs%s%s",
                   id           ? "/"
                   : collection ? "?collection="
                                : "",
                   id           ? id
                   : collection ? collection
                                : "");
    const struct ica_api_request request = {.method = "GET", .path = path};
    enum ica_status status = ica_api_client_ask(client_of(self), &request, &answer, err);
    if (!status && id) {
        read_job(answer, &job);
        status = visit(context, &job, err);
    }
    const json_t *jobs = json_object_get(answer, "jobs");
    for (size_t i = 0; i < json_array_size(jobs) && !status; i++) {
        read_job(json_array_get(jobs, i), &job);
        status = visit(context, &job, err);
    }
    json_decref(answer);
    return status;
}

static void destroy(struct ica_job_store *self)
{
    free(self);
}

static const struct ica_job_store_ops ops = {
    .add = add,
    .take = take,
    .report = report,
    .release = release,
    .cancel = cancel,
    .list = list,
    .destroy = destroy,
};

enum ica_status ica_remote_job_store_open(struct ica_job_store **out, struct ica_api_client *client,
                                          struct ica_error *err)
{
    struct remote_jobs *jobs = calloc(1, sizeof *jobs);
    *out = jobs ? &jobs->base : NULL;
    if (!jobs) {
        return ica_error_nomem(err, "the jobs");
    }
    jobs->base.ops = &ops;
    jobs->client = client;
    return ICA_OK;
}
