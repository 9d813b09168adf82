/* SPDX-License-Identifier: Apache-2.0 */
/* A server's backend: the engine of one model, and what works with it (library, collections, jobs,
 * model change). To change the model, the server gets a new backend while it goes on serving; the
 * old one is closed when its last request ends. For the thread that waits for signals. */
#ifndef ICA_PROGRAM_BACKEND_H
#define ICA_PROGRAM_BACKEND_H

#include "program/program.h"

struct ica_backend {
    struct program parts; /* excludes what outlives a model: server, keys, shared state */
    struct ica_engine engine;
    struct ica_settings settings;
    char model[ICA_MAX_MODEL_NAME]; /* storage for `settings.model` after a switch */
    unsigned number;                /* see ica_http_server_switch() */
    struct ica_backend *previous;   /* replaced, but requests may still use it */
};

/* Open the first backend as `program->backend`. `settings` are borrowed. */
enum ica_status ica_backend_open_first(struct program *program, const struct ica_settings *settings,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* The parts that the HTTP server uses. */
struct ica_http_backend ica_backend_for_http(const struct ica_backend *backend);

/* Switch to the model that the model change has made ready, if there is one. If that model fails,
 * the previous one is opened again; only a failure of that is returned. */
enum ica_status ica_backend_follow_model_change(struct program *program,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* Open a backend with the same model if another process has installed SigLIP. */
enum ica_status ica_backend_follow_siglip(struct program *program,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Close the replaced backends that no request uses any more. */
void ica_backend_close_unused(struct program *program);

/* Close `backend`, which may be NULL, and those before it. No request may use them. */
void ica_backend_close(struct ica_backend *backend);

#endif
