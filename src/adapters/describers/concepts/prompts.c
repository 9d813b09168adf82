/* SPDX-License-Identifier: Apache-2.0 */
/* The vocabulary's prompts and their precomputed embeddings. tools/training/vocabulary.py builds
 * the same prompts. */
#include "adapters/describers/concepts/vocabulary_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/dot.h"

void ica_prompt_write(const char *singular, const char *phrase, char out[ICA_MAX_NAME_PROMPT])
{
    const char *article = strspn(singular, "aeiouAEIOU") ? "an " : "a ";
    (void)snprintf(out, ICA_MAX_NAME_PROMPT, "a photo of %s%s", *phrase ? "" : article,
                   *phrase ? phrase : singular);
}

enum ica_status ica_prompts_look_up(const struct ica_vocabulary *vocabulary,
                                    struct ica_vector_cache *embeddings,
                                    const char *const prompts[], size_t n, float rows[],
                                    struct ica_error *err)
{
    size_t dim = vocabulary->dim;
    bool *found = rows ? ica_array_new(n, sizeof *found) : NULL;
    if (!found) {
        return ica_error_nomem(err, "the text embeddings");
    }
    const struct ica_text_rows request = {vocabulary->weights_sha256, n, dim, prompts, rows, found};
    (void)ica_vector_cache_find_precomputed(embeddings, &request);
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        if (*prompts[i] && !(found[i] && ica_unit_length(rows + i * dim, dim, rows + i * dim))) {
            status = ica_error_set(
                err, ICA_EMODEL,
                "The text embeddings (text-vectors-*.i8) are missing or lack \"%s\".", prompts[i]);
        }
    }
    free(found);
    return status;
}
