/* SPDX-License-Identifier: Apache-2.0 */
/* Opens and replaces the server's backend: one model's engine and everything that depends on it.
 * After a model change, the old backend is closed when its last request ends. */
#include "program/backend.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "application/collections/library.h"
#include "base/log.h"

/* Wake the thread that waits for signals. */
static void wake(void *context)
{
    (void)context;
    (void)kill(getpid(), SIGUSR1);
}

/* Models can be installed and switched only if there is a model store. */
static enum ica_status open_model_change(struct program *parts, const struct ica_settings *settings,
                                         struct ica_error *err)
{
    struct ica_models models;
    if (!parts->store) {
        return ICA_OK;
    }
    enum ica_status status = ica_program_open_models(&parts->base, settings, true, &models, err);
    const struct ica_model_change_config config = {
        .catalogue = models.catalogue, .tools = models.tools, .tell_ready = wake};
    return status ? status : ica_model_change_open(&parts->model_change, &config, err);
}

static enum ica_status open_parts(struct ica_backend *backend, bool has_collections,
                                  struct ica_error *err)
{
    struct program *parts = &backend->parts;
    const struct ica_settings *settings = &backend->settings;
    struct ica_engine *engine = &backend->engine;
    struct ica_describer_choice describer;
    enum ica_status status = ica_program_open_engine(&parts->base, settings, engine, err);
    if (!status) { /* before jobs begin to embed with a model that cannot be served */
        status = ica_engine_find_describer(engine, &engine->embedder->model,
                                           settings->grouping.describer, &describer, err);
    }
    if (!status && has_collections) {
        status = ica_program_open_jobs(parts, settings, engine, err);
    }
    if (!status && *settings->library) {
        status = ica_library_open(&parts->library, parts->collections, parts->jobs,
                                  settings->library, err);
        status = status ? ica_error_prefix(err, status, "--library: ") : ICA_OK;
    }
    return status ? status : open_model_change(parts, settings, err);
}

/* NULL when memory is short. */
static struct ica_backend *new_backend(const struct program *program,
                                       const struct ica_settings *settings)
{
    struct ica_backend *backend = calloc(1, sizeof *backend);
    if (backend) {
        backend->parts.base = program->base;
        backend->settings = *settings;
    }
    return backend;
}

enum ica_status ica_backend_open_first(struct program *program, const struct ica_settings *settings,
                                       struct ica_error *err)
{
    program->backend = new_backend(program, settings);
    return program->backend ? open_parts(program->backend, true, err)
                            : ica_error_nomem(err, "the server");
}

struct ica_http_backend ica_backend_for_http(const struct ica_backend *backend)
{
    const struct program *parts = &backend->parts;
    return (struct ica_http_backend){
        .library = parts->library,
        .collections = parts->jobs ? parts->collections : NULL,
        .jobs = parts->jobs,
        .model_change = parts->model_change,
    };
}

void ica_backend_close(struct ica_backend *backend)
{
    while (backend) {
        struct ica_backend *previous = backend->previous;
        backend->parts.base.close(&backend->parts.base);
        free(backend);
        backend = previous;
    }
}

void ica_backend_close_unused(struct program *program)
{
    struct ica_backend **link = &program->backend->previous;
    while (*link) {
        struct ica_backend *backend = *link;
        if (ica_http_server_is_using(program->server, backend->number)) {
            link = &backend->previous;
            continue;
        }
        *link = backend->previous;
        backend->previous = NULL;
        ica_backend_close(backend);
        ica_log(ICA_LOG_INFO, "serve", "the previous model is unloaded");
    }
}

/* ---- Changing the model ---- */

/* Open a backend with `model`, and let new requests use it. */
static enum ica_status switch_to(struct program *program, const char *model, struct ica_error *err)
{
    struct ica_backend *next = new_backend(program, &program->backend->settings);
    if (!next) {
        return ica_error_nomem(err, "the server");
    }
    (void)snprintf(next->model, sizeof next->model, "%s", model);
    next->settings.model = next->model;
    enum ica_status status = open_parts(next, program->events != NULL, err);
    if (!status) {
        const struct ica_http_backend parts = ica_backend_for_http(next);
        status = ica_http_server_switch(program->server, &parts, &next->engine, &next->number, err);
    }
    if (status) {
        ica_backend_close(next);
        return status;
    }
    if (ica_program_missing_siglip(&program->backend->parts) &&
        !ica_program_missing_siglip(&next->parts)) {
        ica_jobs_request_routine(next->parts.jobs, NULL); /* for better names */
    }
    next->previous = program->backend;
    program->backend = next;
    return ICA_OK;
}

/* Make the model the default for later starts. */
static void save_default(const struct program *parts, const char *name)
{
    struct ica_error error = {0};
    if (parts->store->ops->save_default(parts->store, name, &error)) {
        ica_log(ICA_LOG_WARNING, "serve", "%s is only used until the server stops: %s", name,
                error.text);
    }
}

enum ica_status ica_backend_follow_model_change(struct program *program, struct ica_error *err)
{
    const struct ica_backend *old = program->backend;
    struct ica_model_change_state change = {0};
    struct ica_error failure = {0};
    if (old->parts.model_change) {
        ica_model_change_read(old->parts.model_change, &change);
    }
    if (change.stage != ICA_MODEL_CHANGE_READY) {
        return ICA_OK;
    }
    bool keeps_model =
        change.only_installs ||
        ica_model_is_captioner(&ica_catalogue_find(old->parts.catalogue, change.name)->model);
    /* Background work passes to the new backend at once; an interrupted job is requeued. */
    ica_jobs_halt(old->parts.jobs);
    if (switch_to(program, keeps_model ? old->settings.model : change.name, &failure)) {
        ica_log(ICA_LOG_ERROR, "serve", "could not switch to %s: %s", change.name, failure.text);
        return switch_to(program, old->settings.model, err);
    }
    if (!keeps_model) {
        save_default(&program->backend->parts, change.name);
    }
    return ICA_OK;
}

enum ica_status ica_backend_follow_siglip(struct program *program, struct ica_error *err)
{
    const struct ica_backend *old = program->backend;
    struct ica_model_change_state change = {0};
    if (!ica_program_siglip_has_arrived(&old->parts)) {
        return ICA_OK;
    }
    if (old->parts.model_change) {
        ica_model_change_read(old->parts.model_change, &change);
    }
    if (change.stage == ICA_MODEL_CHANGE_COMING || change.stage == ICA_MODEL_CHANGE_READY) {
        return ICA_OK; /* the model change opens a new backend anyway */
    }
    ica_log(ICA_LOG_INFO, "serve", "SigLIP has been installed, and is used from now on");
    ica_jobs_halt(old->parts.jobs);
    return switch_to(program, old->engine.embedder->model.name, err);
}
