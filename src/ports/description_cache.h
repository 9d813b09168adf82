/* SPDX-License-Identifier: Apache-2.0 */
/* Port: cache of descriptions that are slow to generate. Thread-safe. */
#ifndef ICA_PORTS_DESCRIPTION_CACHE_H
#define ICA_PORTS_DESCRIPTION_CACHE_H

#include "base/sha256.h"
#include "domain/description/description.h"
#include "ports/cache_counts.h"

/* A hash of a description's inputs. */
struct ica_description_key {
    char text[ICA_SHA256_TEXT_SIZE];
};

struct ica_description_cache;

struct ica_description_cache_ops {
    /* Copy the entry for `key` to `out`; false on a miss. */
    bool (*find)(struct ica_description_cache *self, const struct ica_description_key *key,
                 struct ica_group_caption *out);

    /* Store `description` under `key`. May evict other entries. */
    void (*keep)(struct ica_description_cache *self, const struct ica_description_key *key,
                 const struct ica_group_caption *description);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_description_cache *self);
};

struct ica_description_cache {
    const struct ica_description_cache_ops *ops;
    struct ica_cache_counts counts;
};

static inline bool ica_description_cache_find(struct ica_description_cache *self,
                                              const struct ica_description_key *key,
                                              struct ica_group_caption *out)
{
    return ica_cache_count(&self->counts, self->ops->find(self, key, out));
}

static inline void ica_description_cache_keep(struct ica_description_cache *self,
                                              const struct ica_description_key *key,
                                              const struct ica_group_caption *description)
{
    self->ops->keep(self, key, description);
}

static inline void ica_description_cache_destroy(struct ica_description_cache *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
