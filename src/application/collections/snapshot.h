/* SPDX-License-Identifier: Apache-2.0 */
/* A collection and its embeddings in memory. */
#ifndef ICA_APPLICATION_COLLECTIONS_SNAPSHOT_H
#define ICA_APPLICATION_COLLECTIONS_SNAPSHOT_H

#include <stddef.h>

#include "domain/collection/collection.h"
#include "domain/collection/decided_groups.h"
#include "domain/collection/decision.h"
#include "domain/collection/user_albums.h"
#include "domain/model.h"
#include "domain/vectors/vector_matrix.h"
#include "ports/collection_store.h"

/* ---- The snapshot ----
 * A whole collection at one revision, in memory: for jobs, exports and the command line. Requests
 * use queries instead (ports/collection_queries.h). Never changes. */

struct ica_snapshot_images {
    size_t n;
    size_t capacity;
    struct ica_collection_image *items; /* owned with their texts; ascending by number */
    int64_t *numbers;                   /* owned; the image number of each item */
    bool has_all;
};

struct ica_snapshot_groupings {
    size_t n;
    size_t capacity;
    struct ica_grouping *items; /* owned with their contents; sorted by id */
};

struct ica_snapshot {
    struct ica_collection collection;
    struct ica_snapshot_images *images;
    struct ica_snapshot_groupings *groupings;
    struct ica_decisions *decisions;
    struct ica_user_albums albums;
    struct ica_cull_mark *marks; /* owned; per image */
    struct ica_decided_groups
        *groups; /* owned with their texts, and without `holds`; per grouping */
};

/* Read only a collection's metadata. Fails with ICA_ENOTFOUND, or an error of the store. */
enum ica_status ica_collection_read(struct ica_collection_store *store, const char *id,
                                    struct ica_collection *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The images of a collection that users see, or with `all` also missing files and non-images.
 * `is_embedded` refers to `model` (NULL: any). `*out` is to be released whatever is returned. Fails
 * like the store. */
enum ica_status ica_snapshot_images_load(struct ica_snapshot_images **out,
                                         struct ica_collection_store *store, const char *id,
                                         const struct ica_model *model, bool all,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_snapshot_images_release(struct ica_snapshot_images *images);

/* Load all that the reader has, and close it. `*out` is to be released. Fails like the reader. */
enum ica_status ica_snapshot_load(struct ica_snapshot **out, struct ica_collection_reader *reader,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* A snapshot of only the `n` images `which`, without groupings, decisions and marks: enough for a
 * collection run. `*out` is to be released whatever is returned. Fails like the queries. */
enum ica_status ica_snapshot_load_images(struct ica_snapshot **out,
                                         struct ica_collection_queries *queries,
                                         const int64_t which[], size_t n,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_snapshot_release(struct ica_snapshot *snapshot);

/* The index of the grouping `id`, or of the first one for 0. SIZE_MAX if there is none. */
size_t ica_snapshot_find_grouping(const struct ica_snapshot *snapshot, int64_t id);

/* The index of an image, or SIZE_MAX. */
size_t ica_snapshot_find_image(const struct ica_snapshot *snapshot, int64_t number);

/* What was decided about an image while cleaning up; nothing if there is no such image. */
struct ica_cull_mark ica_snapshot_mark(const struct ica_snapshot *snapshot, int64_t number);

/* The user's name for a group, else its generated name, else "". */
const char *ica_snapshot_group_name(const struct ica_decided_group *group);

/* ---- Embeddings: a view of the vector store's matrix ---- */

struct ica_vector_table {
    size_t dim;
    size_t n;
    size_t *images;    /* owned, n, ascending: index of each row's image in the snapshot */
    const float *rows; /* n x dim unit vectors; points into `matrix` */
    struct ica_vector_matrix *matrix;
};

/* The embeddings by `model`; to be released. ICA_ENOMEM, and what the store fails with. */
enum ica_status ica_vector_table_load(struct ica_vector_table **out,
                                      struct ica_collection_store *store,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_model *model,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The row of an image of the snapshot, or NULL. */
const float *ica_vector_table_find(const struct ica_vector_table *table, size_t image);

/* Accepts NULL. */
void ica_vector_table_release(struct ica_vector_table *table);

#endif
