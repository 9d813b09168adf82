/* SPDX-License-Identifier: Apache-2.0 */
/* Repeats in float32 a run whose outputs are not finite. */
#include "application/models/finite_network.h"

#include <math.h>

#include "base/log.h"

enum ica_status ica_finite_network_open(struct ica_finite_network *self,
                                        struct ica_inference *engine,
                                        const struct ica_network_config *config,
                                        struct ica_error *err)
{
    *self = (struct ica_finite_network){.engine = engine, .config = *config};
    (void)pthread_mutex_init(&self->mutex, NULL);
    return ica_inference_open(engine, config, &self->preferred, err);
}

static bool are_finite(const struct ica_tensor tensors[], size_t n)
{
    for (const struct ica_tensor *tensor = tensors; tensor < tensors + n; tensor++) {
        const float *values = tensor->data;
        size_t n_values = 1;
        for (size_t axis = 0; axis < tensor->rank; axis++) {
            n_values *= tensor->shape[axis];
        }
        for (size_t i = 0; i < n_values; i++) {
            if (!isfinite(values[i])) {
                return false;
            }
        }
    }
    return true;
}

static enum ica_status load_float32(struct ica_finite_network *self, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&self->mutex);
    if (!self->float32) {
        struct ica_network_config config = self->config;
        config.precision = ICA_PRECISION_F32;
        ica_log(ICA_LOG_INFO, "models", "%s returned NaN or infinity: retrying in float32",
                config.graph_path);
        status = ica_inference_open(self->engine, &config, &self->float32, err);
    }
    (void)pthread_mutex_unlock(&self->mutex);
    return status;
}

enum ica_status ica_finite_network_run(struct ica_finite_network *self, size_t n_inputs,
                                       const struct ica_tensor inputs[], size_t n_outputs,
                                       const struct ica_tensor outputs[], struct ica_error *err)
{
    enum ica_status status =
        ica_network_run(self->preferred, n_inputs, inputs, n_outputs, outputs, err);
    if (status || are_finite(outputs, n_outputs)) {
        return status;
    }
    if (self->config.precision != ICA_PRECISION_F32) {
        status = load_float32(self, err);
        if (!status) {
            status = ica_network_run(self->float32, n_inputs, inputs, n_outputs, outputs, err);
        }
    }
    return status || are_finite(outputs, n_outputs)
               ? status
               : ica_error_set(err, ICA_EMODEL, "The model returned NaN or infinity.");
}

void ica_finite_network_close(struct ica_finite_network *self)
{
    if (self->engine) {
        ica_network_destroy(self->float32);
        ica_network_destroy(self->preferred);
        (void)pthread_mutex_destroy(&self->mutex);
    }
}
