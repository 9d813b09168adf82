/* SPDX-License-Identifier: Apache-2.0 */
/* themes.tsv, conditions.tsv, scenes.tsv and aspects.tsv, each of which describes its columns. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_THEME_TABLES_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_THEME_TABLES_H

#include "domain/description/words/name_tree.h"
#include "ports/vector_cache.h"

#define ICA_MAX_SCENES 512

/* Complete a tree that has the vocabulary's names, linked and translated, and room for the scenes.
 * ICA_EMODEL (the message names the file and the line), ICA_ENOMEM. */
enum ica_status ica_theme_tables_read(struct ica_name_tree *tree, const char *data_dir,
                                      struct ica_vector_cache *embeddings,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
