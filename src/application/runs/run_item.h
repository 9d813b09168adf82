/* SPDX-License-Identifier: Apache-2.0 */
/* One file in a run: first its bytes, then its features or an error. */
#ifndef ICA_APPLICATION_RUNS_RUN_ITEM_H
#define ICA_APPLICATION_RUNS_RUN_ITEM_H

#include <stdatomic.h>

#include "application/runs/kept_pictures.h"
#include "application/runs/miniature_file.h"
#include "application/runs/run.h"

#define ICA_SMALL_RUN 1000 /* images; larger runs spill rarely used data to disk */

/* Loads SigLIP's text encoder while a run still embeds its images. Starts all zero. */
struct ica_text_preload {
    atomic_bool is_wanted;  /* the run's names may need the encoder */
    atomic_size_t n_images; /* counts uncached images while the encoder is wanted */
};

/* A worker calls this before SigLIP computes an image. One of these calls loads the text encoder,
 * if it is wanted, while the other workers go on. */
void ica_text_preload_step(struct ica_text_preload *self, const struct ica_engine *engine);

/* What all items of a run share with the workers. */
struct ica_run_context {
    struct ica_engine engine;
    struct ica_run_options options;
    struct ica_miniature_file miniatures; /* spill file of a large run */
    atomic_int thumbnails;    /* enum ica_thumbnails; it may be less than the options say */
    atomic_bool cancelled;    /* items that have not begun are skipped */
    atomic_size_t n_decoded;  /* items whose file is not needed any more */
    atomic_size_t n_done;     /* items that were processed or rejected */
    atomic_size_t n_bytes;    /* memory used by all items */
    atomic_bool feeds_siglip; /* SigLIP embeds each file that is decoded */
    atomic_size_t n_siglip;   /* items that SigLIP embedded */
    struct ica_text_preload text_preload;
    struct ica_kept_pictures *pictures; /* owned; may be NULL */
};

/* Made by the run's thread; between queueing and the end of its task it belongs to one worker. */
struct ica_run_item {
    struct ica_run_context *context;
    struct ica_task task;       /* decode and embed */
    struct ica_media_file file; /* empty once decoded */
    size_t n_bytes;             /* this item's share of the context's `n_bytes` */
    bool keeps_picture;
    /* Result */
    struct ica_result_image image;
    struct ica_colour_shares colours;
    struct ica_feature_key key;  /* for caching its facts; "" = do not */
    struct ica_file_stamp stamp; /* of its file before that was read */
    uint32_t miniature_pixels;   /* size of the tiny copy for near-duplicate detection; 0 = none */
    struct ica_miniature miniature;            /* empty unless wanted */
    struct ica_miniature_file *miniature_file; /* spill file; borrowed; NULL = keep in memory */
    float *features; /* owned: embedding, then class probabilities; NULL when unreadable */
    float *siglip;   /* owned: SigLIP's embedding, or NULL */
    struct ica_error error;
    atomic_bool is_done; /* it belongs to the run's thread again */
};

/* Whether thumbnails are wanted, of all images or some. */
bool ica_wants_thumbnails(const struct ica_run_context *context);

/* Create an item that takes ownership of `id` and the content of `file`. If out of memory, returns
 * NULL and takes nothing. */
struct ica_run_item *ica_run_item_new(struct ica_run_context *context, char *id,
                                      struct ica_media_file *file);

/* Put what is known of a processed item into `*out`, borrowed; false if it could not be read. */
bool ica_run_item_features(const struct ica_run_item *item, struct ica_image_features *out);

/* Free the item with everything that was not taken out of it. */
void ica_run_item_free(struct ica_run_item *item);

#endif
