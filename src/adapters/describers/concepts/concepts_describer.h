/* SPDX-License-Identifier: Apache-2.0 */
/* Adapter of the describer port: everyday concepts from a request's zero-shot scores or a
 * classifier's probabilities, and colours. Works offline and without a model of its own. */
#ifndef ICA_ADAPTERS_DESCRIBERS_CONCEPTS_CONCEPTS_DESCRIBER_H
#define ICA_ADAPTERS_DESCRIBERS_CONCEPTS_CONCEPTS_DESCRIBER_H

#include "ports/describer.h"
#include "ports/vocabulary.h"

/* Open a thread-safe describer with the tables in `data_dir`. It borrows `vocabulary`. Fails with
 * ICA_EMODEL (a table is missing or invalid) or ICA_ENOMEM. */
enum ica_status ica_concepts_describer_open(struct ica_describer **out, const char *data_dir,
                                            struct ica_vocabulary_source *vocabulary,
                                            struct ica_error *err) ICA_MUST_CHECK;

#endif
