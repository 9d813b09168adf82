/* SPDX-License-Identifier: Apache-2.0 */
/* A library is a folder that a server keeps indexed. A dedicated thread updates the index at
 * startup, periodically and on request, while searches continue.
 *
 * Searches use the embeddings of the engine's model. Until these are complete, they use another
 * model that the folder is indexed with, and its text encoder. Between updates, the thread
 * prepares text search (library_text.h). */
#ifndef ICA_APPLICATION_SEARCH_LIBRARY_H
#define ICA_APPLICATION_SEARCH_LIBRARY_H

#include <stdbool.h>
#include <stddef.h>

#include "application/folders/outside_facts.h"
#include "application/runs/cluster_images.h"
#include "application/search/folder_search.h"
#include "ports/image_folder.h"
#include "ports/image_index.h"

/* All borrowed until the library is closed. */
struct ica_library_config {
    struct ica_image_index *index;
    struct ica_image_folder *folder;
    const struct ica_engine *engine; /* copied */
    struct ica_fact_readers readers;
    unsigned interval_s;       /* between folder scans; > 0 */
    bool embeds_in_background; /* also embed with SigLIP, if it is installed */
};

struct ica_library_status {
    const char *folder;     /* as configured */
    bool is_ready;          /* searches can be answered, using `model` */
    struct ica_model model; /* only name, version, weights and dim are set */
    size_t n_images;
    size_t n_failed; /* unreadable files */
    bool is_updating;
    size_t done; /* progress through the changed files; 0 of 0: not known yet */
    size_t total;
    bool has_next; /* an index for the engine's model, `next`, is being built */
    struct ica_model next;
    const struct ica_model *refiner; /* re-ranks text searches; NULL: none */
    size_t n_refined;                /* images that the refiner has embedded so far */
    size_t n_missing;                /* missing files, kept in case a disk is unmounted */
    char error[ICA_MAX_ERROR_TEXT];  /* why the last update failed or was incomplete, or "" */
};

/* Set either `words` or `like`; the other is NULL. */
struct ica_library_query {
    const char *words;
    const char *like;           /* path of an image of the library, relative to its folder */
    enum ica_language language; /* used if the text's language is ambiguous */
    enum ica_search_reach reach;
};

/* Starts all zero. */
struct ica_library_answer {
    struct ica_search_hits hits; /* the best first */
    struct ica_model model;      /* the model whose embeddings were searched */
    struct ica_text_results text;
};

void ica_library_answer_clear(struct ica_library_answer *answer);

struct ica_library;

/* Begin to keep the folder indexed. ICA_ENOMEM. */
enum ica_status ica_library_open(struct ica_library **out, const struct ica_library_config *config,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Scan the folder as soon as possible. With `forgets_missing`, drop missing files even if nearly
 * all are missing. Thread-safe. */
void ica_library_request_update(struct ica_library *library, bool forgets_missing);

/* Thread-safe. Fails like the index. */
enum ica_status ica_library_status(struct ica_library *library, struct ica_library_status *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `answer`, to be cleared by the caller. Thread-safe. Fails with ICA_EBUSY
 * (nothing is complete yet), ICA_EINVALID (no words, or no model supports text search),
 * ICA_ENOTFOUND (there is no such image), ICA_EMODEL, or an error of the search. */
enum ica_status ica_library_search(struct ica_library *library,
                                   const struct ica_library_query *query,
                                   const struct ica_search_options *options,
                                   struct ica_library_answer *answer,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* End the background work for good; all other calls still work. Accepts NULL. */
void ica_library_halt(struct ica_library *library);

/* Cancel what is being done and release everything. `library` may be NULL. */
void ica_library_close(struct ica_library *library);

#endif
