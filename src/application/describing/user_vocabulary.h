/* SPDX-License-Identifier: Apache-2.0 */
/* The option `vocabulary`: the names that a user prefers for groups. */
#ifndef ICA_APPLICATION_DESCRIBING_USER_VOCABULARY_H
#define ICA_APPLICATION_DESCRIBING_USER_VOCABULARY_H

#include "application/runs/run_scores.h"
#include "domain/description/words/phrases.h"
#include "ports/derived_store.h"

/* The embeddings of a collection's vocabularies, one list per grouping. */
struct ica_stored_vocabularies {
    struct ica_derived_store *store;
    const char *collection; /* its id */
    bool was_missing;       /* a run went without its names */
};

/* Fill the all-zero `out` with the names, sorted and without repeats. It is to be cleared whatever
 * is returned. Fails with ICA_EINVALID or ICA_ENOMEM. */
enum ica_status ica_user_vocabulary_read(const struct ica_grouping_options *options,
                                         struct ica_phrases *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Fails in the same ways, and if there are names but SigLIP is not installed. Runs no network. */
enum ica_status ica_user_vocabulary_check(const struct ica_engine *engine,
                                          const struct ica_grouping_options *options,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Embed the names of a grouping into the store, unless they are there. Only updates may call this:
 * it can take many minutes. Also fails like ica_phrases_embed() and the store. */
enum ica_status ica_user_vocabulary_store(const struct ica_engine *engine,
                                          const struct ica_grouping_options *options,
                                          struct ica_stored_vocabularies stored, int64_t grouping,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Read `names`, and set `scores->rows.preferred`, which borrows them. `stored` may be NULL. The
 * list stays empty without SigLIP, so that a collection still opens, and in a server if `stored`
 * lacks it, so that no read waits for the model. Fails in the same ways. */
enum ica_status ica_user_vocabulary_embed(const struct ica_grouping_options *options,
                                          struct ica_stored_vocabularies *stored,
                                          struct ica_phrases *names, struct ica_run_scores *scores,
                                          struct ica_error *err) ICA_MUST_CHECK;

#endif
