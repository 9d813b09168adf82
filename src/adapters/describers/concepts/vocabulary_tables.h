/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the zero-shot vocabulary from these files:
 *
 *     everyday-names.tsv, modifiers.tsv   the entries and their prompts
 *     vocabulary-biases.tsv               the text encoder, and each entry's bias
 *     projection.weights.tsv              the projection (weight_table.h)
 *     people.weights.tsv                  the classifier of photos of people (weight_table.h)
 *
 * The embeddings of the prompts are the precomputed ones of a vector cache. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_VOCABULARY_TABLES_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_VOCABULARY_TABLES_H

#include "ports/vector_cache.h"
#include "ports/vocabulary.h"

/* Reads nothing yet. `data_dir` is copied, `embeddings` borrowed. ICA_ENOMEM. */
enum ica_status ica_vocabulary_tables_open(struct ica_vocabulary_source **out, const char *data_dir,
                                           struct ica_vector_cache *embeddings,
                                           struct ica_error *err) ICA_MUST_CHECK;

#endif
