/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the name tree (the hierarchy of labels and themes) from the concept tables of all languages
 * and the theme tables. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_NAME_TABLES_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_NAME_TABLES_H

#include "domain/description/words/name_tree.h"
#include "ports/vector_cache.h"

/* Fill the all-zero `*tree`. It borrows `vocabulary`, which must come from the same tables.
 * `embeddings` supplies the scenes' text embeddings. Fails like ica_concept_tables_read(), leaving
 * the tree all zero. */
enum ica_status ica_name_tables_read(struct ica_name_tree *tree,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_vector_cache *embeddings,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
