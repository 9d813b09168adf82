/* SPDX-License-Identifier: Apache-2.0 */
/* Port: vocabulary source. Reads the vocabulary when it is first needed. Thread-safe. */
#ifndef ICA_PORTS_VOCABULARY_H
#define ICA_PORTS_VOCABULARY_H

#include "base/error.h"
#include "base/scratch.h"
#include "domain/description/words/name_tree.h"
#include "domain/search/search_tables.h"

struct ica_vocabulary_source;

struct ica_vocabulary_source_ops {
    /* `*out` lives as long as the source. After a failure the next call tries again. ICA_EMODEL (a
     * table is missing or damaged; the message names it), ICA_ENOMEM. */
    enum ica_status (*get)(struct ica_vocabulary_source *self, const struct ica_vocabulary **out,
                           struct ica_error *err);

    /* Like `get`, for the text search tables, which refer to the vocabulary's entries. */
    enum ica_status (*get_search_tables)(struct ica_vocabulary_source *self,
                                         const struct ica_search_tables **out,
                                         struct ica_error *err);

    /* Like `get`, for the hierarchy of possible group names. Specific and deep names are most of
     * it, and only SigLIP can tell them apart. They come last, so other indices stay the same. */
    enum ica_status (*get_name_tree)(struct ica_vocabulary_source *self, bool is_specific,
                                     const struct ica_name_tree **out, struct ica_error *err);

    /* Set the `n` texts of a tree's `value_embeddings`, for other models to embed. They live in
     * `memory`. Fails like `get`. */
    enum ica_status (*read_aspect_prompts)(struct ica_vocabulary_source *self,
                                           struct ica_scratch *memory, const char *prompts[],
                                           size_t n, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_vocabulary_source *self);
};

struct ica_vocabulary_source {
    const struct ica_vocabulary_source_ops *ops;
};

static inline enum ica_status ica_vocabulary_get(struct ica_vocabulary_source *self,
                                                 const struct ica_vocabulary **out,
                                                 struct ica_error *err)
{
    return self->ops->get(self, out, err);
}

static inline enum ica_status ica_vocabulary_get_search_tables(struct ica_vocabulary_source *self,
                                                               const struct ica_search_tables **out,
                                                               struct ica_error *err)
{
    return self->ops->get_search_tables(self, out, err);
}

static inline enum ica_status ica_vocabulary_get_name_tree(struct ica_vocabulary_source *self,
                                                           const struct ica_name_tree **out,
                                                           struct ica_error *err)
{
    return self->ops->get_name_tree(self, false, out, err);
}

static inline void ica_vocabulary_source_destroy(struct ica_vocabulary_source *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
