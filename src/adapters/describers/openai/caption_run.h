/* SPDX-License-Identifier: Apache-2.0 */
/* One call of the describer: captions all clusters with concurrent requests. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_CAPTION_RUN_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_CAPTION_RUN_H

#include "adapters/describers/openai/openai_describer.h"

#define ICA_MAX_HOST 80

/* Here, `config.url` is the full URL of the endpoint. */
struct ica_caption_settings {
    struct ica_openai_config config;
    char host[ICA_MAX_HOST]; /* the server's name in messages */
};

/* Describe as many clusters as possible; the others get a note with the reason. Fails with
 * ICA_ECANCELLED or ICA_ENOMEM. */
enum ica_status ica_caption_run(const struct ica_caption_settings *settings,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_group_caption *out,
                                struct ica_error *err) ICA_MUST_CHECK;

#endif
