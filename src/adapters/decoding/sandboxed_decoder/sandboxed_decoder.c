/* SPDX-License-Identifier: Apache-2.0 */
/* A pool of decoding processes. Each caller takes the most recently used idle worker, and restarts
 * it if it has died. */
#include "adapters/decoding/sandboxed_decoder/sandboxed_decoder.h"

#include <pthread.h>

#include "adapters/decoding/sandboxed_decoder/decode_worker.h"
#include "base/memory.h"

struct sandboxed_decoder {
    struct ica_decoder base;
    struct ica_sandbox_config config;
    struct ica_decode_worker *workers;
    struct ica_decode_worker **free; /* stack of idle workers */
    size_t n_free;
    pthread_mutex_t lock;
    pthread_cond_t one_is_free;
};

static struct ica_decode_worker *take_worker(struct sandboxed_decoder *decoder)
{
    (void)pthread_mutex_lock(&decoder->lock);
    while (decoder->n_free == 0) {
        (void)pthread_cond_wait(&decoder->one_is_free, &decoder->lock);
    }
    struct ica_decode_worker *worker = decoder->free[--decoder->n_free];
    (void)pthread_mutex_unlock(&decoder->lock);
    return worker;
}

static void give_back(struct sandboxed_decoder *decoder, struct ica_decode_worker *worker)
{
    (void)pthread_mutex_lock(&decoder->lock);
    decoder->free[decoder->n_free++] = worker;
    (void)pthread_cond_signal(&decoder->one_is_free);
    (void)pthread_mutex_unlock(&decoder->lock);
}

/* Restart a worker that has died. */
static enum ica_status replace(struct sandboxed_decoder *decoder, struct ica_decode_worker *worker,
                               struct ica_error *err)
{
    bool is_sandboxed; /* ignored: it is sandboxed like the other workers */
    enum ica_status status = ica_decode_worker_start(worker, &decoder->config, err);
    return status ? status : ica_decode_worker_greet(worker, &is_sandboxed, err);
}

static enum ica_status decode(struct ica_decoder *self, const struct ica_decode_request *request,
                              struct ica_decoded *out, struct ica_error *err)
{
    struct sandboxed_decoder *decoder = (struct sandboxed_decoder *)self;
    if (request->size_bytes > decoder->config.max_file_bytes) {
        return ica_error_set(err, ICA_ETOOLARGE, "The file is larger than %zu bytes.",
                             decoder->config.max_file_bytes);
    }
    struct ica_decode_worker *worker = take_worker(decoder);
    enum ica_status status =
        ica_decode_worker_is_alive(worker) ? ICA_OK : replace(decoder, worker, err);
    if (!status) {
        status = ica_decode_worker_decode(worker, &decoder->config, request, out, err);
    }
    give_back(decoder, worker);
    return status;
}

static void destroy(struct ica_decoder *self)
{
    struct sandboxed_decoder *decoder = (struct sandboxed_decoder *)self;
    for (size_t i = 0; decoder->workers && i < decoder->config.n_workers; i++) {
        ica_decode_worker_stop(&decoder->workers[i]);
    }
    (void)pthread_cond_destroy(&decoder->one_is_free);
    (void)pthread_mutex_destroy(&decoder->lock);
    free(decoder->workers);
    free(decoder->free);
    free(decoder);
}

static const struct ica_decoder_ops ops = {.decode = decode, .destroy = destroy};

/* The workers start up in parallel. */
static enum ica_status start_workers(struct sandboxed_decoder *decoder, bool *is_sandboxed,
                                     struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < decoder->config.n_workers && !status; i++) {
        status = ica_decode_worker_start(&decoder->workers[i], &decoder->config, err);
        decoder->free[decoder->n_free++] = &decoder->workers[i];
    }
    for (size_t i = 0; i < decoder->config.n_workers && !status; i++) {
        status = ica_decode_worker_greet(&decoder->workers[i], is_sandboxed, err);
    }
    return status;
}

enum ica_status ica_sandboxed_decoder_open(struct ica_decoder **out, bool *is_sandboxed,
                                           const struct ica_sandbox_config *config,
                                           struct ica_error *err)
{
    struct sandboxed_decoder *decoder = ica_array_new(1, sizeof *decoder);
    if (!decoder) {
        return ica_error_nomem(err, "the decoder");
    }
    decoder->base.ops = &ops;
    decoder->config = *config;
    (void)pthread_mutex_init(&decoder->lock, NULL);
    (void)pthread_cond_init(&decoder->one_is_free, NULL);
    decoder->workers = ica_array_new(config->n_workers, sizeof *decoder->workers);
    decoder->free = ica_array_new(config->n_workers, sizeof(struct ica_decode_worker *));
    enum ica_status status = decoder->workers && decoder->free
                                 ? start_workers(decoder, is_sandboxed, err)
                                 : ica_error_nomem(err, "the decoder");
    if (status) {
        destroy(&decoder->base);
        return status;
    }
    *out = &decoder->base;
    return ICA_OK;
}
