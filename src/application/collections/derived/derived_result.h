/* SPDX-License-Identifier: Apache-2.0 */
/* A result that is stored with a hash of its inputs, and reused while they are the same. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_DERIVED_RESULT_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_DERIVED_RESULT_H

#include "application/collections/collections.h"
#include "base/sha256.h"

struct ica_derived_result {
    struct ica_derived_store *store; /* NULL: nothing is loaded or saved */
    const char *collection;          /* borrowed id */
    char name[160];
    struct ica_sha256 inputs; /* callers may add to it */
};

/* A handle for the result `name`, with the engine's model as its first input. */
struct ica_derived_result ica_derived_result_of(struct ica_collections *collections, const char *id,
                                                const char *name);

/* A handle whose inputs also include the snapshot's images, and which of them are hidden. */
struct ica_derived_result ica_derived_result_of_images(struct ica_collections *collections,
                                                       const struct ica_snapshot *snapshot,
                                                       const char *name);

/* A handle whose inputs include those, and the groups of one grouping. */
struct ica_derived_result ica_derived_result_of_groups(struct ica_collections *collections,
                                                       const struct ica_snapshot *snapshot,
                                                       size_t grouping, const char *name);

/* Load it as an array of `*n` items, to be freed. `*items` is NULL if none is stored for these
 * inputs. Fails like the store. */
enum ica_status ica_derived_result_load(const struct ica_derived_result *result, size_t item_size,
                                        void **items, size_t *n,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* A store that is read only, busy or full only costs time, so failures are ignored. */
void ica_derived_result_save(const struct ica_derived_result *result, size_t item_size,
                             const void *items, size_t n);

#endif
