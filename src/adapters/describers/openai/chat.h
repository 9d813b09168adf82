/* SPDX-License-Identifier: Apache-2.0 */
/* The questions of one run, as concurrent requests with retries. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_CHAT_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_CHAT_H

#include "adapters/describers/openai/openai_model.h"

#define ICA_MAX_HOST 80

/* Here, `config.url` is the full URL of the endpoint. */
struct ica_chat_settings {
    struct ica_openai_config config;
    char host[ICA_MAX_HOST]; /* the server's name in messages */
};

/* `settings` and `n_requests` are borrowed. ICA_ENOMEM. */
enum ica_status ica_openai_chat_open(struct ica_vision_chat **out,
                                     const struct ica_chat_settings *settings, size_t *n_requests,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
