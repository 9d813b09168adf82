/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: find the indexed images nearest to a text or an image.
 *
 * A streaming top-k scan, so memory depends on the limit, not on the size of the index. Scores
 * are cosines in double precision, summed in a fixed order, and so equal on every machine. */
#ifndef ICA_APPLICATION_SEARCH_IMAGE_SEARCH_H
#define ICA_APPLICATION_SEARCH_IMAGE_SEARCH_H

#include <stddef.h>

#include "application/runs/cluster_images.h"
#include "base/path_pattern.h"
#include "domain/search/search_filters.h"
#include "ports/embedder.h"
#include "ports/image_index.h"

#define ICA_MAX_SEARCH_HITS 10000

/* A query embedding and the model that computed it. */
struct ica_search_query {
    struct ica_model model;
    float *vector; /* owned; unit vector of model.dim floats */
};

struct ica_search_options {
    size_t limit;     /* 1 to ICA_MAX_SEARCH_HITS */
    double threshold; /* minimum score; -1: none, or the default cut-off of a text search */
    bool recursive;   /* include subfolders */
    const struct ica_path_patterns *excluded; /* paths to skip; may be NULL */
};

struct ica_search_hit {
    size_t folder; /* the caller's number for the folder */
    char *path;    /* owned; relative to the folder */
    double score;  /* cosine, -1 to 1; or as ica_text_query_score() */
    enum ica_match match;
};

/* Starts all zero. */
struct ica_search_hits {
    struct ica_search_hit *items; /* owned */
    size_t n_items;
    size_t capacity;
    size_t n_searched; /* images that were compared */
};

/* Fill the all-zero `out`, to be cleared by the caller, with the embedding of `words`. Fails with
 * ICA_EINVALID (no words), ICA_EMODEL, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_search_query_words(struct ica_search_query *out, struct ica_text_embedder *text,
                                       const char *words, struct ica_error *err) ICA_MUST_CHECK;

/* Build a query from an image, whose content moves out of `*file`; `name` is for messages. Fails
 * like the decoder if it cannot be read. */
enum ica_status ica_search_query_image(struct ica_search_query *out,
                                       const struct ica_engine *engine, const char *name,
                                       struct ica_buffer *file,
                                       struct ica_error *err) ICA_MUST_CHECK;

void ica_search_query_clear(struct ica_search_query *query);

/* Merge the nearest images of `folder` into `hits`, tagged with `number`, keeping only the best of
 * all folders so far. Fails with ICA_ENOTFOUND (the folder is not indexed with a model of that
 * name), ICA_EINVALID (it is indexed with another version: vectors of different models are never
 * compared), ICA_ECORRUPT, ICA_ENOMEM, or an error of the index. */
enum ica_status ica_search_folder(const struct ica_search_query *query,
                                  const struct ica_search_options *options,
                                  struct ica_image_index *index, const char *folder, size_t number,
                                  struct ica_search_hits *hits,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Whether the options let a search of `folder` see the file at `path`. */
bool ica_search_options_admit(const struct ica_search_options *options, const char *folder,
                              const char *path);

/* The cosine of a unit vector and a file's. ICA_ECORRUPT if the file's is damaged. */
enum ica_status ica_search_cosine(const float *vector, size_t dim,
                                  const struct ica_index_file *file, double *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Put the best first; equal scores by folder, then by the bytes of the path. Nothing can be added
 * afterwards. */
void ica_search_hits_sort(struct ica_search_hits *hits);

void ica_search_hits_clear(struct ica_search_hits *hits);

#endif
