/* SPDX-License-Identifier: Apache-2.0 */
/* One call at a time has the whole model, with all its threads: two at once would take turns on the
 * same processors with twice the memory. The next one in waits, and looks at its monitor now and
 * then. */
#include "adapters/describers/captioning/network_captioner.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/describers/captioning/captioning_model.h"
#include "base/deadline.h"
#include "base/log.h"

#define POLL_MS 100

struct network_captioner {
    struct ica_captioner base;
    struct ica_captioner_ops ops; /* with the architecture's name */
    const struct ica_captioning_ops *architecture;
    struct ica_captioner_config config;
    /* Who has the model */
    pthread_mutex_t mutex;
    pthread_cond_t available;
    bool busy;                          /* guarded by mutex */
    struct ica_captioning_model *model; /* of whoever has it; NULL before it is needed */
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

static void close_model(struct network_captioner *captioner)
{
    if (captioner->model) {
        captioner->architecture->close(captioner->model);
    }
    free(captioner->model);
    captioner->model = NULL;
}

/* Read the model if no call before did. After a failure the next call tries again. */
static enum ica_status prepare(struct network_captioner *captioner, struct ica_error *err)
{
    if (captioner->model) {
        return ICA_OK;
    }
    ica_log(ICA_LOG_INFO, captioner->ops.name, "reading %s", captioner->config.folder);
    captioner->model = calloc(1, captioner->architecture->size);
    if (!captioner->model) {
        return ica_error_nomem(err, "the captioning model");
    }
    *captioner->model =
        (struct ica_captioning_model){&captioner->config, captioner->config.model->caption};
    enum ica_status status = captioner->architecture->open(captioner->model, err);
    if (status) {
        close_model(captioner);
    }
    return status;
}

static enum ica_status write_captions(struct network_captioner *captioner, size_t n,
                                      const struct ica_pixels pictures[], size_t n_beams,
                                      const struct ica_monitor *monitor, struct ica_caption out[],
                                      struct ica_error *err)
{
    const struct ica_caption_decoder *shape = &captioner->model->shape;
    const struct ica_generation_options options = {
        .n_beams = n_beams,
        .max_length = shape->max_length,
        .begin = shape->begin,
        .has_first = shape->has_first,
        .first = shape->first,
        .end = shape->end,
        .no_repeat = shape->no_repeat,
    };
    struct ica_captioning_model *model = captioner->model;
    struct ica_token_row rows[ICA_MAX_CAPTIONER_PICTURES];
    struct ica_token_model *words = NULL;
    enum ica_status status =
        captioner->architecture->look(model, n, pictures, n_beams, monitor, &words, err);
    if (!status) {
        status = ica_generate(words, &options, n, rows, err);
    }
    captioner->architecture->forget(model);
    for (size_t i = 0; i < n && !status; i++) {
        out[i].tokens = rows[i];
        status = captioner->architecture->read(model, &rows[i], out[i].text, err);
    }
    return status;
}

static enum ica_status caption(struct ica_captioner *self, size_t n,
                               const struct ica_pixels pictures[], size_t n_beams,
                               const struct ica_monitor *monitor, struct ica_caption out[],
                               struct ica_error *err)
{
    struct network_captioner *captioner = (struct network_captioner *)self;
    enum ica_status status = acquire(captioner, n, monitor, err);
    if (status) {
        return status;
    }
    status = prepare(captioner, err);
    if (!status) {
        status = write_captions(captioner, n, pictures, n_beams, monitor, out, err);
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
    close_model(captioner);
    (void)pthread_cond_destroy(&captioner->available);
    (void)pthread_mutex_destroy(&captioner->mutex);
    free(captioner);
}

static const struct ica_captioning_ops *find_architecture(const struct ica_model *model)
{
    static const struct ica_captioning_ops *const all[] = {&ica_blip_model, &ica_florence_model,
                                                           &ica_smolvlm_model};
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (strcmp(all[i]->architecture, model->caption.architecture) == 0 &&
            all[i]->takes_floats == model->input.is_float) {
            return all[i];
        }
    }
    return NULL;
}

enum ica_status ica_network_captioner_open(struct ica_captioner **out,
                                           const struct ica_captioner_config *config,
                                           struct ica_error *err)
{
    const struct ica_model *model = config->model;
    const struct ica_captioning_ops *architecture = find_architecture(model);
    *out = NULL;
    if (config->n_threads == 0 || config->max_pictures == 0 ||
        config->max_pictures > ICA_MAX_CAPTIONER_PICTURES) {
        return ica_error_set(err, ICA_EINVALID, "A captioning model takes 1 to %d images.",
                             ICA_MAX_CAPTIONER_PICTURES);
    }
    if (!architecture) {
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
    captioner->architecture = architecture;
    captioner->ops = (struct ica_captioner_ops){
        .name = architecture->architecture,
        .caption = caption,
        .destroy = destroy,
    };
    captioner->base = (struct ica_captioner){
        .ops = &captioner->ops,
        .crop = model->crop,
        .max_pictures = config->max_pictures,
    };
    captioner->config = *config;
    (void)pthread_mutex_init(&captioner->mutex, NULL);
    (void)ica_condition_init(&captioner->available);
    *out = &captioner->base;
    return ICA_OK;
}
