/* SPDX-License-Identifier: Apache-2.0 */
/* Readers for the parts of the zero-shot vocabulary, which vocabulary_tables.c puts together. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_VOCABULARY_PARTS_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_VOCABULARY_PARTS_H

#include "domain/description/words/name_tree.h"
#include "domain/description/words/vocabulary.h"
#include "domain/search/search_tables.h"
#include "ports/vector_cache.h"

/* ---- theme_tables.c ---- */

/* themes.tsv, conditions.tsv, scenes.tsv and aspects.tsv, each of which describes its columns. */

#define ICA_MAX_SCENES 512

/* Complete a tree that has the vocabulary's names, linked and translated, and room for the scenes.
 * ICA_EMODEL (the message names the file and the line), ICA_ENOMEM. */
enum ica_status ica_theme_tables_read(struct ica_name_tree *tree, const char *data_dir,
                                      struct ica_vector_cache *embeddings,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ---- name_tables.c ---- */

/* Reads the name tree (the hierarchy of labels and themes) from the concept tables of all languages
 * and the theme tables. */

/* Fill the all-zero `*tree`. It borrows `vocabulary`, which must come from the same tables.
 * `embeddings` supplies the scenes' text embeddings. Fails like ica_concept_tables_read(), leaving
 * the tree all zero. */
enum ica_status ica_name_tables_read(struct ica_name_tree *tree,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_vector_cache *embeddings,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- term_tables.c ---- */

/* The tables of text search: its phrases, from the tables of names, modifiers and
 * words.LANGUAGE.tsv, and imagenet.weights.tsv. */

/* Fill the all-zero `tables` for the vocabulary that was read from the same `data_dir`. They stay
 * all zero on failure: ICA_EMODEL (a table is missing or wrong), ICA_ENOMEM. */
enum ica_status ica_term_tables_read(struct ica_search_tables *tables,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
