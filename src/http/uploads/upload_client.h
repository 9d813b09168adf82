/* SPDX-License-Identifier: Apache-2.0 */
/* What a route tells an upload about its form and about the client that sent it. */
#ifndef ICA_HTTP_UPLOADS_UPLOAD_CLIENT_H
#define ICA_HTTP_UPLOADS_UPLOAD_CLIENT_H

#include "base/buffer.h"
#include "base/error.h"

/* How an endpoint treats its form. */
struct ica_http_form {
    /* accept option fields and give the full answer; else ignore all parts but files */
    bool has_options;
    bool has_events;  /* reply with progress events, and so read ahead of the workers, within bounds
                       */
    bool has_vectors; /* reply with embeddings instead of groups */
};

/* Callbacks about the client that waits for the answer. */
struct ica_http_client {
    bool (*is_there)(void *context); /* whether it is still connected; called from any thread */
    /* Called for each image received; an error ends the upload. May be NULL. */
    enum ica_status (*count_image)(void *context, struct ica_error *err);
    void *context;
};

/* Gets the preview that a form has asked for: JSON like the answer's, borrowed for the call. */
struct ica_http_preview_sink {
    enum ica_status (*take)(void *context, const struct ica_buffer *json, struct ica_error *err);
    void *context;
};

#endif
