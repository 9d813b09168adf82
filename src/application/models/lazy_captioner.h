/* SPDX-License-Identifier: Apache-2.0 */
/* A captioner in the model cache: loaded by the first call that needs it, counted against the
 * memory limit, and unloaded when idle or when another model needs the room. */
#ifndef ICA_APPLICATION_MODELS_LAZY_CAPTIONER_H
#define ICA_APPLICATION_MODELS_LAZY_CAPTIONER_H

#include "application/models/residents.h"
#include "ports/captioner.h"

/* Check the model with `open`, but load nothing. `residents` and what `config` points to must
 * outlive the captioner. Fails as `open` does; captioning can also fail with ICA_ETOOLARGE (the
 * model alone exceeds the memory limit). */
enum ica_status ica_lazy_captioner_open(struct ica_captioner **out, struct ica_residents *residents,
                                        ica_open_captioner *open,
                                        const struct ica_captioner_config *config,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
