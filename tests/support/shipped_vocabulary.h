/* SPDX-License-Identifier: Apache-2.0 */
/* The vocabulary of data/concepts, as a group fixture of cmocka. */
#ifndef ICA_TESTS_SUPPORT_SHIPPED_VOCABULARY_H
#define ICA_TESTS_SUPPORT_SHIPPED_VOCABULARY_H

#include "adapters/describers/concepts/vocabulary_tables.h"
#include "adapters/stores/vector_files/precomputed_vectors.h"

static struct ica_vector_cache *shipped_embeddings;
static struct ica_vocabulary_source *shipped_vocabulary;
static const struct ica_name_tree *tree; /* without the specific names */

static inline int open_shipped_vocabulary(void **state)
{
    (void)state;
    return ica_precomputed_vectors_open(&shipped_embeddings, ICA_DATA_DIR "/concepts", NULL) ||
           ica_vocabulary_tables_open(&shipped_vocabulary, ICA_DATA_DIR "/concepts",
                                      shipped_embeddings, NULL) ||
           ica_vocabulary_get_name_tree(shipped_vocabulary, &tree, NULL);
}

static inline int close_shipped_vocabulary(void **state)
{
    (void)state;
    ica_vocabulary_source_destroy(shipped_vocabulary);
    ica_vector_cache_destroy(shipped_embeddings);
    return 0;
}

#endif
