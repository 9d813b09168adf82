/* SPDX-License-Identifier: Apache-2.0 */
/* The steps by which index_update.c brings a folder's index up to date. */
#ifndef ICA_APPLICATION_SEARCH_INDEX_STEPS_H
#define ICA_APPLICATION_SEARCH_INDEX_STEPS_H

#include <stddef.h>
#include <stdint.h>

#include "application/folders/outside_facts.h"
#include "application/ingest/batch_embedder.h"
#include "application/search/index_update.h"
#include "base/text.h"
#include "ports/image_folder.h"
#include "ports/image_index.h"

/* ---- Changed files (index_changes.c) ----
 * What differs between the files of a folder and those of a generation of its index. */

/* What is out of date about a file that has not changed, and has a vector. */
struct ica_index_staleness {
    int old_reading;    /* the older preprocessing that gave its vector; else 0 */
    bool has_old_times; /* it was touched */
    bool has_old_facts; /* its sidecars have changed */
    bool lacks_hash;    /* indexed before format 5, so it may have changed after all */
};

static inline bool ica_index_is_stale(struct ica_index_staleness stale)
{
    return stale.old_reading || stale.has_old_times || stale.has_old_facts || stale.lacks_hash;
}

/* Starts all zero. */
struct ica_index_changes {
    bool *is_kept; /* owned; per file of the folder: unchanged since it was indexed */
    struct ica_index_staleness *stale; /* owned; per file */
    int64_t *expected; /* owned; per file: the content hash that it must have, if it was touched */
    struct ica_fact_files sidecars;
    size_t n_kept;
    struct ica_text_list gone; /* indexed paths that the folder no longer has */
    size_t n_there;            /* files of the index that the folder still has, changed ones too */
};

/* Fill the all-zero `out` for `files`, the listing of the update's folder. Files that are too deep,
 * excluded or below an unreadable folder do not count as gone. To be cleared even on failure. Fails
 * with ICA_ENOMEM, or an error of the index. */
enum ica_status ica_index_changes_find(struct ica_index_changes *out,
                                       const struct ica_index_update *update, int64_t generation,
                                       const struct ica_folder_files *files,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Hash the touched files, which count as changed unless they have the expected content. Fails with
 * ICA_ECANCELLED. */
enum ica_status ica_index_changes_verify(struct ica_index_changes *changes,
                                         const struct ica_index_update *update,
                                         struct ica_folder_files *files,
                                         struct ica_error *err) ICA_MUST_CHECK;

void ica_index_changes_clear(struct ica_index_changes *changes);

/* ---- Entries of older releases (index_reading.c) ----
 * Decides whether index entries written by an older release are still valid. A "reading" is a
 * version of the decoding and preprocessing. */

/* The current preprocessing version. Increase it when a release changes the embeddings of some
 * files, and make ica_old_vector_holds() identify the unaffected ones. 1: centre crop. 2:
 * multi-crop for elongated images; white artwork on a dark background; fixes for GIF, BMP, TIFF and
 * raw photos. 3: a narrow range of 16-bit samples is stretched. 4: a preview that may be older than
 * an edit is ignored. */
#define ICA_INDEX_READING 4

/* The version stored for unreadable files and non-images. It changes with the program's version,
 * libheif's, the formats and the helpers, since any of these may make a file readable. */
int ica_reading_of_failures(void);

/* Read the date, position and notes of a file whose vector stays, into the all-zero `out`, which
 * the caller clears. False if the file cannot be decoded. */
bool ica_index_read_facts(const struct ica_index_update *update, const char *path,
                          struct ica_decoded *out);

/* Whether the current preprocessing would reproduce the embedding that an older `reading` gave the
 * file at `path`. */
bool ica_old_vector_holds(const struct ica_index_update *update, const char *path, int reading);

/* Compare the file's new `vector` with the one that the generation has for it. Fails like the
 * index. */
enum ica_status ica_old_vector_judge(const struct ica_index_update *update, int64_t generation,
                                     const char *path, const float vector[],
                                     enum ica_index_verdict *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- Chunks (index_chunk.c) ----
 * Indexes a chunk of a folder's files: embedded together, written in one transaction. */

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
