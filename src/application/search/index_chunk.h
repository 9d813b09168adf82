/* SPDX-License-Identifier: Apache-2.0 */
/* Indexes a chunk of a folder's files: embedded together, written in one transaction. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_CHUNK_H
#define ICA_APPLICATION_SEARCH_INDEX_CHUNK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "application/ingest/batch_embedder.h"
#include "application/search/index_changes.h"
#include "application/search/index_update.h"

struct ica_chunk_file {
    const struct ica_folder_file *file;
    struct ica_photo_files beside;
    struct ica_index_staleness stale; /* all zero: it is to be embedded */
};

/* Embed the `n` files (at most ICA_BATCH_FILES) and write them to the generation. `done` of
 * the `total` files of the update were embedded before, for its monitor. Adds to `summary`.
 * `*model_failure` gets the reason if the model failed on a file. Fails like the update. */
enum ica_status ica_index_chunk_run(const struct ica_index_update *update, int64_t generation,
                                    const struct ica_chunk_file files[], size_t n, size_t done,
                                    size_t total, struct ica_index_summary *summary,
                                    struct ica_error *model_failure,
                                    struct ica_error *err) ICA_MUST_CHECK;

#endif
