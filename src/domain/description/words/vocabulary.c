/* SPDX-License-Identifier: Apache-2.0 */
/* Lookups in the vocabulary: the words that images are compared with, as SigLIP text embeddings. */
#include "domain/description/words/vocabulary.h"

#include <stdlib.h>
#include <string.h>

bool ica_vocabulary_fits(const struct ica_vocabulary *vocabulary, const struct ica_model *model)
{
    return model->dim == vocabulary->dim &&
           strcmp(model->weights_sha256, vocabulary->weights_sha256) == 0;
}

void ica_vocabulary_clear(struct ica_vocabulary *vocabulary)
{
    free(vocabulary->entries);
    free(vocabulary->embeddings);
    ica_weight_rows_clear(&vocabulary->projection);
    ica_weight_rows_clear(&vocabulary->people);
    *vocabulary = (struct ica_vocabulary){0};
}
