/* SPDX-License-Identifier: Apache-2.0 */
/* One call at a time has the whole model, with all its threads: two at once would take turns on the
 * same processors with twice the memory. The next one in waits, and looks at its monitor now and
 * then. */
#include "adapters/describers/captioning/network_captioner.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/describers/captioning/smolvlm_model.h"
#include "base/deadline.h"
#include "base/log.h"

#define POLL_MS 100

struct network_captioner {
    struct ica_captioner base;
    struct ica_captioner_config config;
    /* Who has the model */
    pthread_mutex_t mutex;
    pthread_cond_t available;
    bool busy;                 /* guarded by mutex */
    struct ica_smolvlm *model; /* of whoever has it; NULL before it is needed */
};

static enum ica_status acquire(struct network_captioner *captioner, size_t n,
                               const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&captioner->mutex);
    while (captioner->busy && !status) {
        const struct timespec until = ica_deadline_after(POLL_MS);
        (void)pthread_cond_timedwait(&captioner->available, &captioner->mutex, &until);
        status = captioner->busy ? ica_captioning_report(monitor, 0, n, err) : ICA_OK;
    }
    captioner->busy |= !status;
    (void)pthread_mutex_unlock(&captioner->mutex);
    return status;
}

static void release(struct network_captioner *captioner)
{
    (void)pthread_mutex_lock(&captioner->mutex);
    captioner->busy = false;
    (void)pthread_cond_signal(&captioner->available);
    (void)pthread_mutex_unlock(&captioner->mutex);
}

static enum ica_status caption(struct ica_captioner *self, size_t n,
                               const struct ica_pixels pictures[],
                               const struct ica_monitor *monitor, struct ica_caption out[],
                               struct ica_error *err)
{
    struct network_captioner *captioner = (struct network_captioner *)self;
    enum ica_status status = acquire(captioner, n, monitor, err);
    if (status) {
        return status;
    }
    if (!captioner->model) { /* after a failure the next call tries again */
        ica_log(ICA_LOG_INFO, ICA_CAPTIONER_ARCHITECTURE, "reading %s", captioner->config.folder);
        status = ica_smolvlm_open(&captioner->model, &captioner->config, err);
    }
    if (!status) {
        status = ica_smolvlm_caption(captioner->model, n, pictures, monitor, out, err);
    }
    release(captioner);
    /* The engine does not know which of the program's models it computes. */
    return status == ICA_EMODEL
               ? ica_error_prefix(err, status, "%s: ", captioner->config.model->name)
               : status;
}

static void destroy(struct ica_captioner *self)
{
    struct network_captioner *captioner = (struct network_captioner *)self;
    ica_smolvlm_close(captioner->model);
    (void)pthread_cond_destroy(&captioner->available);
    (void)pthread_mutex_destroy(&captioner->mutex);
    free(captioner);
}

enum ica_status ica_network_captioner_open(struct ica_captioner **out,
                                           const struct ica_captioner_config *config,
                                           struct ica_error *err)
{
    static const struct ica_captioner_ops ops = {.caption = caption, .destroy = destroy};
    const struct ica_model *model = config->model;
    *out = NULL;
    if (config->n_threads == 0 || config->max_pictures == 0 ||
        config->max_pictures > ICA_MAX_CAPTIONER_PICTURES) {
        return ica_error_set(err, ICA_EINVALID, "A captioning model takes 1 to %d images.",
                             ICA_MAX_CAPTIONER_PICTURES);
    }
    if (strcmp(model->caption.architecture, ICA_CAPTIONER_ARCHITECTURE) != 0 ||
        !model->input.is_float) {
        return ica_error_set(err, ICA_EINVALID,
                             "%s is not a supported captioning model: its architecture is \"%s\" "
                             "with \"input_type\" %s.",
                             model->name, model->caption.architecture,
                             model->input.is_float ? "f32" : "u8");
    }
    struct network_captioner *captioner = calloc(1, sizeof *captioner);
    if (!captioner) {
        return ica_error_nomem(err, "the captioning model");
    }
    captioner->base = (struct ica_captioner){
        .ops = &ops,
        .crop = model->crop,
        .max_pictures = config->max_pictures,
    };
    captioner->config = *config;
    (void)pthread_mutex_init(&captioner->mutex, NULL);
    (void)ica_condition_init(&captioner->available);
    *out = &captioner->base;
    return ICA_OK;
}
