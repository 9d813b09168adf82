/* SPDX-License-Identifier: Apache-2.0 */
/* What one run gives. */
#include "domain/result.h"

#include <stdlib.h>

size_t ica_result_group_number(const struct ica_result *result, size_t c)
{
    return result->group_ids && result->group_ids[c] >= 0 ? (size_t)result->group_ids[c] : c;
}

void ica_result_clear(struct ica_result *result)
{
    for (size_t i = 0; i < result->n_images; i++) {
        free(result->images[i].id);
        free(result->images[i].path_bytes);
        free(result->images[i].notes);
        free(result->images[i].copy.companions);
        ica_buffer_clear(&result->images[i].thumbnail);
    }
    for (size_t i = 0; i < result->n_errors; i++) {
        free(result->errors[i].id);
        free(result->errors[i].path_bytes);
    }
    for (size_t i = 0; i < result->n_skipped; i++) {
        free(result->skipped[i].id);
        free(result->skipped[i].path_bytes);
    }
    free(result->skipped);
    free(result->images);
    free(result->errors);
    free(result->tags);
    free(result->group_ids);
    free(result->descriptions);
    free(result->node_descriptions);
    ica_clustering_clear(&result->clustering);
    *result = (struct ica_result){0};
}
