/* SPDX-License-Identifier: Apache-2.0 */
/* The analysers, whose models are looked up, downloaded and loaded only when they are needed. */
#include <pthread.h>
#include <stdlib.h>

#include "adapters/analysers/tesseract/tesseract_analyser.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "application/analysers/face_finder.h"
#include "application/collections/analysis/analysis.h"
#include "application/collections/analysis/collection_people.h"
#include "application/collections/naming/brand_names.h"
#include "application/models/pull_model.h"
#include "program/program.h"

/* Faces come first, because a user has asked for them. Text is on by default, and slow. */
static const struct ica_analysis_plan face_plan = {
    .goes_first = true, .has_clusters = true, .close = ica_collection_people_update};
static const struct ica_analysis_plan text_plan = {
    .is_default = true,
    .modes = (const struct ica_choice[]){ICA_TEXT_MODES, {0}},
    .close = ica_brand_names_add,
    .withdraw = ica_brand_names_remove};

struct face_analyser {
    struct ica_analyser base;
    const struct program *program;
    struct ica_settings settings;
    size_t n_threads;
    pthread_mutex_t loading; /* guards `finder` until it is loaded */
    pthread_mutex_t pulling; /* separate, so that only those who want a download wait for one */
    struct ica_face_finder finder;
};

/* The program's catalogue dates from its start, and its store and downloader belong to one thread.
 * So each attempt opens its own in `parts`, which must be closed. */
static enum ica_status open_parts(const struct face_analyser *self, bool downloads,
                                  struct program *parts, struct ica_models *models,
                                  struct ica_error *err)
{
    *parts = (struct program){.inference = self->program->inference};
    return ica_program_open_models(&parts->base, &self->settings, downloads, models, err);
}

static void close_parts(struct program *parts)
{
    ica_downloader_destroy(parts->downloader);
    ica_manifest_catalogue_close(parts->catalogue);
    ica_model_store_destroy(parts->store);
}

static enum ica_status load_entry(struct face_analyser *self,
                                  const struct ica_catalogue_entry *entry, struct ica_error *err)
{
    if (entry && entry->problem) {
        return ica_error_set(err, ICA_EMODEL, "%s", entry->problem);
    }
    if (!entry || !entry->installed) {
        return ica_error_set(
            err, ICA_EUNAVAILABLE,
            "The face models are not installed: run `image-cluster-ai models pull " ICA_FACES "`.");
    }
    if (!entry->package.face_detector[0]) {
        return ica_error_set(err, ICA_EMODEL,
                             "The installed model \"" ICA_FACES
                             "\" has no face detector: remove it, and add it under another name.");
    }
    const struct ica_network_config config = {
        .cache_dir = self->program->cache_dir[0] ? self->program->cache_dir : NULL,
        .device = self->settings.device,
        .n_streams = self->n_threads,
        .n_threads = self->n_threads,
    };
    return ica_face_finder_init(&self->finder, self->program->inference, entry, config, err);
}

static enum ica_status load(struct face_analyser *self, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&self->loading);
    if (!self->finder.embedder) {
        struct program parts;
        struct ica_models models;
        status = open_parts(self, false, &parts, &models, err);
        status = status ? status
                        : load_entry(self, ica_catalogue_find(models.catalogue, ICA_FACES), err);
        close_parts(&parts);
    }
    (void)pthread_mutex_unlock(&self->loading);
    return status;
}

static enum ica_status pull(struct face_analyser *self, const struct ica_monitor *monitor,
                            struct ica_error *err)
{
    struct program parts;
    struct ica_models models;
    (void)pthread_mutex_lock(&self->pulling);
    enum ica_status status = open_parts(self, true, &parts, &models, err);
    const struct ica_pull_request request = {
        .entry = status ? NULL : ica_catalogue_find(models.catalogue, ICA_FACES),
        .max_bytes = ICA_MAX_MODEL_FILE_BYTES,
        .monitor = monitor,
    };
    if (request.entry && !request.entry->installed && parts.store) {
        status = ica_pull_model(&models.tools, &request, err);
    }
    close_parts(&parts);
    (void)pthread_mutex_unlock(&self->pulling);
    return !status || status == ICA_ECANCELLED || status == ICA_ENOMEM
               ? status
               : ica_error_prefix(err, ICA_EUNAVAILABLE,
                                  "The face models could not be installed: run `image-cluster-ai "
                                  "models pull " ICA_FACES "`. ");
}

static enum ica_status prepare(struct ica_analyser *base, bool downloads,
                               const struct ica_monitor *monitor, struct ica_error *err)
{
    struct face_analyser *self = (struct face_analyser *)base;
    if (downloads && load(self, NULL) == ICA_EUNAVAILABLE) {
        enum ica_status status = pull(self, monitor, err);
        if (status) {
            return status;
        }
    }
    return load(self, err);
}

static enum ica_status analyse(struct ica_analyser *base, const struct ica_analyser_input *input,
                               ica_visit_annotation *visit, void *context, struct ica_error *err)
{
    return ica_face_finder_run(&((struct face_analyser *)base)->finder, input, visit, context, err);
}

static void destroy(struct ica_analyser *base)
{
    struct face_analyser *self = (struct face_analyser *)base;
    ica_face_finder_clear(&self->finder);
    (void)pthread_mutex_destroy(&self->pulling);
    (void)pthread_mutex_destroy(&self->loading);
    free(self);
}

enum ica_status ica_program_open_analysers(struct program *program,
                                           const struct ica_settings *settings, size_t n_threads,
                                           struct ica_error *err)
{
    struct face_analyser *self = malloc(sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "the face analyser");
    }
    *self = (struct face_analyser){
        .base = {.name = ICA_FACES,
                 .version = "1",
                 .side = ICA_FACE_IMAGE_SIDE,
                 .plan = &face_plan,
                 .prepare = prepare,
                 .analyse = analyse,
                 .destroy = destroy},
        .program = program,
        .settings = *settings,
        .n_threads = n_threads,
    };
    (void)pthread_mutex_init(&self->loading, NULL);
    (void)pthread_mutex_init(&self->pulling, NULL);
    program->analysers[0] = &self->base;
    return ica_tesseract_analyser_open(&program->analysers[1], &text_plan, err);
}
