/* SPDX-License-Identifier: Apache-2.0 */
/* What one run gives. */
#include "domain/result.h"

#include <stdlib.h>

#include "domain/events/albums.h"

size_t ica_result_group_number(const struct ica_result *result, size_t c)
{
    return result->group_ids && result->group_ids[c] >= 0 ? (size_t)result->group_ids[c] : c;
}

struct ica_capture *ica_result_captures(const struct ica_result *result, struct ica_scratch *memory)
{
    struct ica_capture *captures = ica_scratch_array(memory, result->n_images, sizeof *captures);
    const char **paths = ica_scratch_array(memory, result->n_images, sizeof *paths);
    for (size_t i = 0; i < result->n_images && paths; i++) {
        captures[i] = ica_capture_of(&result->images[i].info);
        paths[i] = result->images[i].id;
    }
    return !paths || ica_albums_find(captures, paths, result->n_images, memory, NULL) ? NULL
                                                                                      : captures;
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
    free(result->image_descriptions);
    free(result->group_ids);
    free(result->descriptions);
    free(result->node_descriptions);
    ica_clustering_clear(&result->clustering);
    *result = (struct ica_result){0};
}
