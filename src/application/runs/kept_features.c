/* SPDX-License-Identifier: Apache-2.0 */
#include "application/runs/kept_features.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"

/* The run owns the embeddings that it computed, also those that it then did not use, and borrows
 * those of a store. */
static enum ica_status keep_siglip(struct ica_kept_features *self,
                                   const struct ica_run_scores *scores, struct ica_error *err)
{
    for (size_t row = 0; row < scores->features->n && !scores->is_siglip_model; row++) {
        float **own = &scores->computed[row];
        if (!scores->siglip[row]) {
            free(*own);
            *own = NULL;
            continue;
        }
        if (self->siglip.dim == 0) {
            self->siglip = *ica_second_embedder_model(scores->engine->siglip);
        }
        *own = *own ? *own : ica_array_new(self->siglip.dim, sizeof **own);
        if (!*own) {
            return ica_error_nomem(err, "the embeddings");
        }
        memmove(*own, scores->siglip[row], self->siglip.dim * sizeof **own);
    }
    return ICA_OK;
}

enum ica_status ica_kept_features_take(struct ica_kept_features *self,
                                       struct ica_run_vectors *vectors,
                                       struct ica_embedded_images *images, struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    enum ica_status status = keep_siglip(self, scores, err);
    if (status) {
        return status;
    }
    self->model = scores->engine->embedder->model;
    self->own = images->features;
    self->own_rows = vectors->array;
    self->joined_rows = scores->joined_rows;
    for (size_t row = 0; row < self->own.view.n && self->own.miniatures; row++) {
        ica_miniature_clear(&self->own.miniatures[row]); /* they may lie in a file of the run */
    }
    self->own.view.miniatures = self->own.miniatures = NULL;
    self->own.view.duplicate_sets = NULL;
    self->grouped = scores->joined.n > 0 ? scores->joined : self->own.view;
    self->grouped.for_duplicates = NULL;
    images->features = (struct ica_run_features){0};
    vectors->array = scores->joined_rows = (struct ica_large_array){0};
    return ICA_OK;
}

static enum ica_status add_image(const struct ica_kept_features *self,
                                 const struct ica_result_image *image, size_t row,
                                 struct ica_run *run, struct ica_error *err)
{
    const struct ica_features *own = &self->own.view;
    struct ica_image_features features = {
        .info = image->info,
        .notes = image->notes ? ica_text_copy(image->notes) : NULL,
        .file_bytes = image->file_bytes,
        .sharpness = image->sharpness,
        .quality = image->quality,
        .colours = self->own.colours[row],
        .n_numbers = own->dim + own->n_classes,
        .numbers = ica_array_new(own->dim + own->n_classes, sizeof(float))};
    if (!features.numbers || (image->notes && !features.notes)) {
        free(features.numbers);
        free(features.notes);
        return ica_error_nomem(err, "the embeddings");
    }
    memcpy(features.sha256, image->sha256, sizeof features.sha256);
    memcpy(features.numbers, own->embeddings + row * own->dim, own->dim * sizeof(float));
    if (own->probabilities) {
        memcpy(features.numbers + own->dim, own->probabilities + row * own->n_classes,
               own->n_classes * sizeof(float));
    }
    return ica_run_add_known(run, image->id, strlen(image->id), &features, err);
}

static enum ica_status add_error(const struct ica_result_error *error, struct ica_run *run,
                                 struct ica_error *err)
{
    struct ica_error reason = {0};
    (void)ica_error_set(&reason, error->status, "%s", error->reason);
    return ica_run_reject(run, error->id, strlen(error->id), &reason, err);
}

enum ica_status ica_kept_features_replay(const struct ica_kept_features *self,
                                         const struct ica_result *result, struct ica_run *run,
                                         struct ica_scratch *memory, struct ica_error *err)
{
    size_t n_files = result->n_images + result->n_errors;
    const float **siglip = ica_scratch_array(memory, n_files, sizeof *siglip);
    if (!siglip) {
        return ica_error_nomem(err, "the embeddings");
    }
    enum ica_status status = ica_run_reserve(run, result->n_images, err);
    for (size_t file = 0, row = 0; file < n_files && !status; file++) {
        if (row < result->n_images && result->images[row].source == file) {
            siglip[file] = self->own.siglip[row];
            status = add_image(self, &result->images[row], row, run, err);
            row++;
        } else {
            status = add_error(&result->errors[file - row], run, err);
        }
    }
    ica_run_set_siglip_store(run, (struct ica_siglip_store){.known = siglip});
    return status;
}

void ica_kept_features_clear(struct ica_kept_features *self)
{
    ica_run_features_clear(&self->own);
    ica_large_array_clear(&self->own_rows);
    ica_large_array_clear(&self->joined_rows);
    *self = (struct ica_kept_features){0};
}
