/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the taxonomy (the concepts above a classifier's classes) from TSV files. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_CONCEPT_TABLES_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_CONCEPT_TABLES_H

#include "base/error.h"
#include "domain/description/concepts/concept_graph.h"
#include "domain/description/words/phrases.h"
#include "domain/description/words/vocabulary.h"
#include "domain/search/term_index.h"

/* ---- Tables (concept_tables.c) ---- */

#define ICA_IMAGENET_TABLE  "imagenet-concepts.tsv"
#define ICA_EVERYDAY_TABLE  "everyday-classes.tsv"
#define ICA_NAMES_TABLE     "everyday-names.tsv"
#define ICA_MODIFIERS_TABLE "modifiers.tsv"

/* The columns of ICA_NAMES_TABLE, documented in that file. */
enum ica_name_column {
    ICA_NAME_ID,
    ICA_NAME_LEVEL,
    ICA_NAME_SINGULAR,
    ICA_NAME_PLURAL,
    ICA_NAME_MEMBERS,
    ICA_NAME_BROADER,
    ICA_NAME_SYNONYMS,
    ICA_NAME_PROMPT,
};

/* Read the tables in `data_dir` and build the all-zero `*taxonomy`:
 *
 *     imagenet-concepts.tsv, everyday-classes.tsv  the classes and what they are kinds of
 *     everyday-names.tsv                           usable concepts and their names
 *
 * ICA_EMODEL (a file that is missing, too large or wrong; the text names the file and, where it
 * can, the line), ICA_ENOMEM. */
enum ica_status ica_concept_tables_read(struct ica_taxonomy *taxonomy, const char *data_dir,

                                        struct ica_error *err) ICA_MUST_CHECK;

/* The arguments are borrowed for the call. */
typedef enum ica_status ica_visit_concepts(void *context, const struct ica_concept_graph *graph,
                                           const struct ica_name_row rows[], size_t n,
                                           struct ica_error *err);

/* Call `visit` with the tables' concept graph. Fails like ica_concept_tables_read() or `visit`. */
enum ica_status ica_concept_tables_visit(const char *data_dir, bool has_phrases,
                                         ica_visit_concepts *visit, void *context,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Add the taxonomy's links to `index`. Fails like ica_concept_tables_read(). */
enum ica_status ica_concept_tables_link(struct ica_term_index *index, const char *data_dir,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* ---- The names of the classes in the concept tables (class_names.c) ---- */

/* Append the usual English name of each class to `phrases`, in the order of their indices, from the
 * tables in `data_dir`. ICA_EMODEL (a table is missing or wrong), ICA_ENOMEM. */
enum ica_status ica_class_names_read(const char *data_dir, struct ica_phrases *phrases,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
