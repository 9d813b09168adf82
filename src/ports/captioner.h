/* SPDX-License-Identifier: Apache-2.0 */
/* Port: captioner. Generates a one-sentence caption for an image. Thread-safe: calls are
 * serialised. */
#ifndef ICA_PORTS_CAPTIONER_H
#define ICA_PORTS_CAPTIONER_H

#include <stddef.h>
#include <string.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/caption/generation.h"
#include "domain/image/pixels.h"
#include "domain/image/resize.h"
#include "domain/model_package.h"
#include "ports/inference.h"
#include "ports/tokenizer.h"

#define ICA_CAPTIONER_ARCHITECTURE "smolvlm" /* in manifests */

/* The model and its inference settings. Pointers are borrowed for the captioner's lifetime. */
struct ica_captioner_config {
    struct ica_inference *engine;
    const struct ica_model *model; /* ica_model_is_captioner() */
    const struct ica_model_package *package;
    const char *folder; /* holds the model's files */
    ica_open_tokenizer *open_tokenizer;
    const char *cache_dir; /* cache of compiled graphs; NULL = none */
    const char *device;    /* as in struct ica_network_config */
    size_t n_threads;      /* > 0 */
    size_t max_pictures;   /* batch size limit, > 0 */
    enum ica_precision precision;
};

/* The int8 version of the package's `graph`; NULL if there is none or it is not to be used. */
static inline const char *ica_captioner_int8_graph(const struct ica_captioner_config *config,
                                                   const char *graph)
{
    const struct ica_model_package *package = config->package;
    const char *name = strcmp(graph, package->graph) == 0        ? package->int8_graph
                       : strcmp(graph, package->text_graph) == 0 ? package->int8_text_graph
                                                                 : "";
    return *name && ica_precision_prefers_int8(config->precision, config->device) ? name : NULL;
}

struct ica_captioner;

/* Opens a captioner without reading its files, which the first caption does. ICA_EINVALID (an
 * unknown architecture), ICA_ENOMEM. */
typedef enum ica_status ica_open_captioner(struct ica_captioner **out,
                                           const struct ica_captioner_config *config,
                                           struct ica_error *err);

struct ica_captioner_ops {
    /* Fill `out` with one caption for each of the `n` pictures, RGB of the model's size and at most
     * max_pictures of them (the wrapper below has checked that, ICA_EINVALID).
     * `monitor` receives the stage "describing" after each picture, with
     * `n` as the total, and while the call waits or generates tokens. All or nothing. Fails with
     * ICA_ECANCELLED, ICA_EMODEL (the model cannot be used or is damaged), ICA_ENOTFOUND (its files
     * are gone), ICA_EINVALID (invalid vocabulary), ICA_ENOMEM. */
    enum ica_status (*caption)(struct ica_captioner *self, size_t n,
                               const struct ica_pixels pictures[],
                               const struct ica_monitor *monitor, struct ica_caption out[],
                               struct ica_error *err);

    /* Releases everything, `self` included; no call may be in progress. */
    void (*destroy)(struct ica_captioner *self);
};

/* Constant after open. */
struct ica_captioner {
    const struct ica_captioner_ops *ops;
    struct ica_crop crop; /* resize rule; a picture is crop.size x crop.size */
    size_t max_pictures;  /* batch size limit; full batches are fastest */
};

static inline enum ica_status ica_captioner_caption(struct ica_captioner *self, size_t n,
                                                    const struct ica_pixels pictures[],
                                                    const struct ica_monitor *monitor,
                                                    struct ica_caption out[], struct ica_error *err)
{
    if (n == 0 || n > self->max_pictures) {
        return ica_error_set(err, ICA_EINVALID, "The captioning model takes 1 to %zu images.",
                             self->max_pictures);
    }
    for (size_t i = 0; i < n; i++) {
        if (pictures[i].width != self->crop.size || pictures[i].height != self->crop.size ||
            pictures[i].layout != ICA_PIXELS_RGB) {
            return ica_error_set(err, ICA_EINVALID,
                                 "The captioning model takes RGB images of %u x %u.",
                                 self->crop.size, self->crop.size);
        }
    }
    return self->ops->caption(self, n, pictures, monitor, out, err);
}

static inline void ica_captioner_destroy(struct ica_captioner *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
