/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds a batch of files for a sink: the search index or a collection. Files of a folder are
 * looked up in the feature cache, and added to it, so each is embedded once per model. */
#ifndef ICA_APPLICATION_INGEST_BATCH_EMBEDDER_H
#define ICA_APPLICATION_INGEST_BATCH_EMBEDDER_H

#include "application/runs/cluster_images.h"
#include "domain/image/format.h"
#include "ports/blob_store.h"
#include "ports/image_folder.h"

/* Maximum batch size. A killed process loses one batch: a few seconds of work. */
#define ICA_BATCH_FILES 128

/* All borrowed. */
struct ica_batch_item {
    /* NULL for an upload, which has `name` and `sha256` instead */
    const struct ica_folder_file *file;
    const char *name;
    const char *sha256;
    void *tag; /* for the sink's use */
};

enum ica_batch_outcome {
    ICA_BATCH_EMBEDDED,
    ICA_BATCH_NO_IMAGE,   /* neither its name nor its content is an image's */
    ICA_BATCH_UNREADABLE, /* its bytes could not be read */
    ICA_BATCH_FAILED,     /* decoding or embedding failed */
};

/* Whether a failure is not the image's fault, so that the other images would fail too. */
static inline bool ica_batch_failure_is_fatal(enum ica_status status)
{
    return status == ICA_ECANCELLED || status == ICA_EMODEL || status == ICA_ENOMEM;
}

/* Borrowed for the call. */
struct ica_batch_result {
    const struct ica_batch_item *item;
    enum ica_batch_outcome outcome;
    const struct ica_image_features *features; /* if embedded */
    const struct ica_buffer *preview;          /* if embedded; empty unless asked for */
    const float *siglip;                       /* SigLIP's embedding, or NULL */
    const struct ica_error *failure;           /* if unreadable or failed */
    const struct ica_format *format;           /* if not an image; NULL: unknown */
};

/* All borrowed. */
struct ica_batch {
    const struct ica_engine *engine;
    struct ica_image_folder *folder; /* source of the items with a `file` */
    struct ica_blob_store *blobs;    /* source of uploads */
    size_t max_upload_bytes;
    uint32_t preview_side; /* 0: neither previews nor miniatures are wanted */
    bool reads_videos;     /* else videos count as other files */
    bool is_background;    /* yield to all other runs */
    bool feeds_siglip;     /* as in struct ica_run_options */

    const struct ica_monitor *monitor; /* may be NULL */
    size_t done;                       /* progress of the whole update before this batch */
    size_t total;

    /* Called once per item, in no fixed order. A failure ends the batch. */
    enum ica_status (*sink)(void *context, const struct ica_batch_result *result,
                            struct ica_error *err);
    void *context;

    struct ica_batch_item items[ICA_BATCH_FILES];
    size_t n_items;
};

/* A bad file affects no other. Fails with ICA_EMODEL (the model does not load), ICA_ECANCELLED,
 * ICA_EBUSY, ICA_ENOMEM, or what the sink returns. */
enum ica_status ica_batch_embed(const struct ica_batch *batch,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Whether the decoder does not recognise the file that starts with `head` (ICA_CODEC_SNIFF_BYTES
 * are enough). If so, `why`, which may be NULL, gets the error. */
bool ica_is_no_image(const struct ica_engine *engine, const uint8_t *head, size_t size,
                     struct ica_error *why);

/* Whether a file without an image suffix has no image content either. `*format` is then what it is
 * instead, or NULL; `format` may be NULL. */
bool ica_file_is_no_image(const struct ica_engine *engine, struct ica_image_folder *folder,
                          const struct ica_folder_file *file, const struct ica_format **format);

#endif
