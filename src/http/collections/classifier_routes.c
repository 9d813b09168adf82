/* SPDX-License-Identifier: Apache-2.0 */
/* The classifier of a collection's groups: GET /v1/collections/{id}/classifier gives it as a file,
 * and POST /v1/collections/{id}/classify applies it to uploads. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "application/collections/shown_images.h"
#include "exports/classifier_file.h"
#include "http/collections/collection_request.h"
#include "http/replies/failure.h"
#include "http/request/parameters.h"
#include "http/routes/handlers.h"
#include "http/uploads/upload.h"

struct lookup {
    struct ica_http_request *request;
    struct ica_collection collection;
    uint64_t grouping;
    struct ica_learnt_classes classes;
    struct ica_derived_result stored;
    void *text; /* owned; the file */
    size_t size;
};

/* The stored file lasts until the next revision, or until SigLIP has embedded the last image. */
static enum ica_status identify(struct lookup *self, struct ica_error *err)
{
    const struct ica_http_service *service = self->request->service;
    struct ica_embedding_queue *queue = ica_http_stores(self->request)->store->queue;
    struct ica_queue_progress siglip = {0};
    enum ica_effort effort = service->config.grouping.effort;
    enum ica_status status =
        ica_learnt_classes_settle(&self->classes, &service->engine, &effort, err);
    if (!status && self->classes.n_models > 1) {
        status = queue->ops->progress(queue, ica_second_embedder_model(service->engine.siglip),
                                      self->collection.id, &siglip, err);
    }
    const int64_t inputs[] = {self->collection.revision, (int64_t)self->classes.n_models,
                              siglip.done == siglip.total};
    char name[32];
    (void)snprintf(name, sizeof name, "classifier/%u", (unsigned)self->grouping);
    self->stored = ica_derived_result_of(service->config.collections, self->collection.id, name);
    ica_sha256_add(&self->stored.inputs, inputs, sizeof inputs);
    return status;
}

static enum ica_status learn(struct lookup *self, const struct ica_monitor *monitor,
                             struct ica_error *err)
{
    const struct ica_snapshot *snapshot = ica_http_find_snapshot(self->request);
    if (!snapshot) {
        return ICA_OK; /* the request is refused already */
    }
    const struct ica_result_options options = {
        .grouping = ica_snapshot_find_classes(snapshot, (int64_t)self->grouping),
        .monitor = monitor};
    if (options.grouping == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping not found in this collection.");
    }
    struct ica_writer no_warnings = {.status = ICA_ECANCELLED}; /* a failed writer drops all text */
    enum ica_status status =
        ica_shown_images_learn(&self->classes, self->request->service->config.collections, snapshot,
                               &options, &no_warnings, err);
    self->text = status ? NULL : ica_classifier_file_text(&self->classes);
    if (!self->text) {
        return status ? status : ica_error_nomem(err, "the classifier");
    }
    self->size = strlen(self->text);
    ica_derived_result_save(&self->stored, 1, self->text, self->size);
    return ICA_OK;
}

static bool goes_on(void *monitor)
{
    return ica_monitor_step(monitor, "", 0, 0);
}

/* Learning takes as much memory as grouping, so it waits in the same line. Another request may
 * store the file meanwhile. */
static enum ica_status learn_in_turn(struct lookup *self, struct ica_error *err)
{
    struct ica_http_semaphore *semaphore = &self->request->service->shared->semaphore;
    struct ica_monitor monitor = ica_http_client_monitor(self->request);
    if (!ica_http_semaphore_acquire(semaphore, goes_on, &monitor)) {
        return ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
    }
    enum ica_status status =
        ica_derived_result_load(&self->stored, 1, &self->text, &self->size, err);
    status = status || self->text ? status : learn(self, &monitor, err);
    ica_http_semaphore_release(semaphore);
    return status;
}

/* Put the file into the all-zero `out`. False if the request is refused. */
static bool find_file(struct ica_http_request *request, struct ica_buffer *out)
{
    struct lookup self = {.request = request};
    struct ica_error error = {0};
    if (!ica_http_parameters_read(request, &ica_http_grouping_option, 1, &self.grouping) ||
        !ica_http_find_collection(request, &self.collection)) {
        return false;
    }
    ica_buffer_init(out, ICA_MAX_CLASSIFIER_BYTES);
    if (identify(&self, &error) ||
        ica_derived_result_load(&self.stored, 1, &self.text, &self.size, &error) ||
        (!self.text && learn_in_turn(&self, &error)) ||
        (self.text && ica_buffer_append(out, self.text, self.size, &error))) {
        ica_http_refuse_failure(request, &error);
    }
    free(self.text);
    ica_scratch_clear(&self.classes.memory);
    return !request->problem.status;
}

enum MHD_Result ica_http_classifier_reply(struct ica_http_request *request)
{
    struct ica_buffer file = {0};
    return find_file(request, &file) ? ica_http_reply_json(request, &file)
                                     : ica_http_reply_problem(request);
}

enum MHD_Result ica_http_classify_reply(struct ica_http_request *request)
{
    struct ica_buffer file = {0};
    struct ica_learnt_classes classes = {0};
    struct ica_error error = {0};
    if (find_file(request, &file) &&
        (ica_classifier_file_parse(&classes, ica_buffer_text(&file), file.size, &error) ||
         ica_http_upload_set_classes(request->upload, &classes, &error))) {
        ica_http_refuse_failure(request, &error);
    }
    ica_buffer_clear(&file);
    enum MHD_Result result =
        request->problem.status ? ica_http_reply_problem(request) : ica_http_cluster_reply(request);
    ica_scratch_clear(&classes.memory);
    return result;
}
