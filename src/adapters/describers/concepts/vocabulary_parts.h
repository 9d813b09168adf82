/* SPDX-License-Identifier: Apache-2.0 */
/* Readers for the parts of the zero-shot vocabulary, which vocabulary_tables.c puts together. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_VOCABULARY_PARTS_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_VOCABULARY_PARTS_H

#include "base/scratch.h"
#include "domain/description/words/name_tree.h"
#include "domain/description/words/vocabulary.h"
#include "domain/search/search_tables.h"
#include "ports/vector_cache.h"

/* ---- Prompts (prompts.c) ---- */

#define ICA_MAX_NAME_PROMPT 160

/* "A photo of" and the phrase, or the singular if that is empty. */
void ica_prompt_write(const char *singular, const char *phrase, char out[ICA_MAX_NAME_PROMPT]);

/* Fill `rows` with the unit embeddings of the prompts that are not empty. ICA_EMODEL (one is
 * missing), ICA_ENOMEM (also if `rows` is NULL). */
enum ica_status ica_prompts_look_up(const struct ica_vocabulary *vocabulary,
                                    struct ica_vector_cache *embeddings,
                                    const char *const prompts[], size_t n, float rows[],
                                    struct ica_error *err) ICA_MUST_CHECK;

/* ---- Specific names (specific_names.c) ---- */

/* Make `*out` the everyday tree followed by the specific and deep names, with the facets. It
 * borrows from that tree and from `memory`. After a failure both are all zero: ICA_EMODEL,
 * ICA_ENOMEM. */
enum ica_status ica_specific_names_read(const struct ica_name_tree *everyday, const char *data_dir,
                                        struct ica_vector_cache *embeddings,
                                        struct ica_scratch *memory, struct ica_name_tree *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* ---- Facets (facet_table.c) ---- */

/* Add the facets to a tree, in `memory`. ICA_EMODEL, ICA_ENOMEM. */
enum ica_status ica_facets_read(struct ica_name_tree *tree, const char *data_dir,
                                struct ica_vector_cache *embeddings, struct ica_scratch *memory,
                                struct ica_error *err) ICA_MUST_CHECK;

/* ---- Themes, conditions, scenes and aspects (theme_tables.c) --------------------------------- */

#define ICA_MAX_SCENES 512

/* Read three fields: latitude, longitude, and radius in km. False if one is invalid. */
bool ica_place_condition_parse(char *const fields[], struct ica_condition *out);

/* Complete a tree that has the vocabulary's names, linked and translated, and room for the scenes.
 * ICA_EMODEL (the message names the file and the line), ICA_ENOMEM. */
enum ica_status ica_theme_tables_read(struct ica_name_tree *tree, const char *data_dir,
                                      struct ica_vector_cache *embeddings,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ---- The name tree: the hierarchy of labels and themes (name_tables.c) ----------------------- */

/* Fill the all-zero `*tree`. It borrows `vocabulary`, which must come from the same tables.
 * `embeddings` supplies the scenes' text embeddings. Fails like ica_concept_tables_read(), leaving
 * the tree all zero. */
enum ica_status ica_name_tables_read(struct ica_name_tree *tree,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_vector_cache *embeddings,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ---- Phrases and weights for text search (term_tables.c) ------------------------------------- */

/* Fill the all-zero `tables` for the vocabulary that was read from the same `data_dir`. They stay
 * all zero on failure: ICA_EMODEL (a table is missing or wrong), ICA_ENOMEM. */
enum ica_status ica_term_tables_read(struct ica_search_tables *tables,
                                     const struct ica_vocabulary *vocabulary, const char *data_dir,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* The port's `read_aspect_prompts` (theme_tables.c). */
enum ica_status ica_aspect_prompts_read(const char *data_dir, struct ica_scratch *memory,
                                        const char *prompts[], size_t n,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
