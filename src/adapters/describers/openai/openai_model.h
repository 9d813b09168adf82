/* SPDX-License-Identifier: Apache-2.0 */
/* Adapter of the vision model port: a server that speaks OpenAI's protocol (POST
 * /v1/chat/completions). The pictures leave this program, as JPEG files in the request. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_OPENAI_MODEL_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_OPENAI_MODEL_H

#include <stddef.h>
#include <stdint.h>

#include "ports/clock.h"
#include "ports/codec.h"
#include "ports/vision_model.h"

#define ICA_MAX_OPENAI_PARALLEL 32

/* Texts are copied; encoder and clock are borrowed, and have to outlive the model. */
struct ica_openai_config {
    const char *url;                   /* "http://localhost:8080/v1" */
    const char *model;                 /* "" leaves it to the server */
    const char *key;                   /* "" for none; at most 8 KiB without control characters */
    const struct ica_encoder *encoder; /* makes JPEG files */
    struct ica_clock *clock;
    size_t n_parallel;      /* requests under way at once, 1 to ICA_MAX_OPENAI_PARALLEL */
    uint32_t timeout_ms;    /* per request */
    size_t n_retries;       /* per question */
    uint32_t first_wait_ms; /* before the first retry; later ones wait longer */
    size_t budget;          /* most requests per run, retries included */
};

/* Nothing is sent. Fails with ICA_EINVALID (invalid URL) or ICA_ENOMEM. */
enum ica_status ica_openai_model_open(struct ica_vision_model **out,
                                      const struct ica_openai_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
