/* SPDX-License-Identifier: Apache-2.0 */
/* A network that never returns NaN or infinity. Reduced precision can overflow, so such a run is
 * repeated in float32. Later runs keep their precision, so that results do not depend on order. */
#ifndef ICA_APPLICATION_MODELS_FINITE_NETWORK_H
#define ICA_APPLICATION_MODELS_FINITE_NETWORK_H

#include <pthread.h>

#include "ports/inference.h"

struct ica_finite_network {
    struct ica_inference *engine;
    struct ica_network_config config;
    struct ica_network *preferred;
    struct ica_network *float32; /* NULL until it is needed; guarded by `mutex` */
    pthread_mutex_t mutex;
};

/* Borrows `engine` and what `config` points to, unless that asks for float32. Fails like
 * ica_inference_open(). */
enum ica_status ica_finite_network_open(struct ica_finite_network *self,
                                        struct ica_inference *engine,
                                        const struct ica_network_config *config,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_network_run(), for outputs of floats. ICA_EMODEL if float32 does not help.
 * Thread-safe. */
enum ica_status ica_finite_network_run(struct ica_finite_network *self, size_t n_inputs,
                                       const struct ica_tensor inputs[], size_t n_outputs,
                                       const struct ica_tensor outputs[],
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Also accepts a network that is zeroed or failed to open. */
void ica_finite_network_close(struct ica_finite_network *self);

#endif
