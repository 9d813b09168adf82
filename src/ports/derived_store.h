/* SPDX-License-Identifier: Apache-2.0 */
/* Port: store of derived results, such as duplicate sets and outlier scores. A result can always be
 * computed again, so the store keeps only the newest ones of each collection. Thread-safe; several
 * processes may use one store. */
#ifndef ICA_PORTS_DERIVED_STORE_H
#define ICA_PORTS_DERIVED_STORE_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

#define ICA_MAX_DERIVED_RESULTS 32 /* per collection */

struct ica_derived_key {
    const char *collection; /* its id */
    const char *name;       /* for get(), "" matches any */
    const char *inputs;     /* identifies what it was computed from */
};

struct ica_derived_store;

/* Both fail like the collection store. */
struct ica_derived_store_ops {
    /* Append the result to `out`; if there is none, or it had other inputs, `out` is not touched,
     * while an empty result still allocates it. */
    enum ica_status (*get)(struct ica_derived_store *self, const struct ica_derived_key *key,
                           struct ica_buffer *out, struct ica_error *err);

    /* Replace the result of that name. Does not change the collection's revision, and does nothing
     * if there is no such collection. */
    enum ica_status (*put)(struct ica_derived_store *self, const struct ica_derived_key *key,
                           const void *bytes, size_t size, struct ica_error *err);
};

/* Owned by its collection store. */
struct ica_derived_store {
    const struct ica_derived_store_ops *ops;
};

#endif
