/* SPDX-License-Identifier: Apache-2.0 */
/* A clustering run over a collection's stored embeddings; no image is decoded again. */
#ifndef ICA_APPLICATION_COLLECTIONS_COLLECTION_RUN_H
#define ICA_APPLICATION_COLLECTIONS_COLLECTION_RUN_H

#include "application/collections/collection_images.h"
#include "application/collections/collections.h"
#include "application/describing/user_vocabulary.h"
#include "base/large_array.h"

struct ica_collection_run {
    struct ica_run *run;
    struct ica_stored_vocabularies vocabularies;
    const struct ica_snapshot *snapshot;
    struct ica_original_files files;            /* for describers that need pixels */
    const struct ica_collection_image **images; /* owned array, per row of the result */
    size_t n;
    size_t capacity;
    const struct ica_collections_config *config;
    struct ica_colour_shares *colours; /* owned, per row */
    size_t colours_capacity;
    struct ica_large_array stored; /* holds the embeddings in `siglip` */
    float **siglip;                /* per row, its stored SigLIP embedding or NULL; owned array */
    size_t n_siglip;               /* rows with a SigLIP embedding */
};

/* Open a run and put all images of the snapshot into it, or only the `n` that `which` names,
 * ascending. Both are borrowed. To be closed whatever is returned. ICA_ENOMEM, what the store fails
 * with, and ICA_ENOTFOUND if it `needs_files` and their folder is missing. */
enum ica_status ica_collection_run_open(struct ica_collection_run *run,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot, const int64_t which[],
                                        size_t n, bool needs_files,
                                        const struct ica_monitor *monitor,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* The same, for a run that shows images to a captioning server: with the images that are not
 * hidden, or `most` of them that are evenly spread. */
enum ica_status ica_collection_run_open_visible(struct ica_collection_run *run,
                                                struct ica_collections *collections,
                                                const struct ica_snapshot *snapshot, size_t most,
                                                const struct ica_monitor *monitor,
                                                struct ica_error *err) ICA_MUST_CHECK;

/* Give the run the SigLIP embeddings that the store has of its images, and store those that it
 * computes. Fails in the same ways. */
enum ica_status ica_collection_run_add_siglip(struct ica_collection_run *run,
                                              struct ica_collections *collections,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Make every file of the run unreadable, so that no model embeds it. */
void ica_collection_run_forbid_files(struct ica_collection_run *run);

/* Change the run and its `options` so that it reads no image: the quick describer stands in for one
 * that needs pixels, with the stored SigLIP embeddings unless the run is large. Fails in the same
 * ways. */
enum ica_status ica_collection_run_use_stored(struct ica_collection_run *run,
                                              struct ica_collections *collections,
                                              struct ica_grouping_options *options,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero struct. */
void ica_collection_run_close(struct ica_collection_run *run);

#endif
