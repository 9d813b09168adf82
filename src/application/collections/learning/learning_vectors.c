/* SPDX-License-Identifier: Apache-2.0 */
/* The axes span an even sample of the images (Nyström's method), so a small collection loses
 * nothing. Turning them into principal axes takes longer, and learns no better. */
#include "application/collections/learning/learning_vectors.h"

#include <stdlib.h>

#include "application/collections/derived/derived_result.h"
#include "base/memory.h"
#include "domain/agreement/classifier.h"
#include "domain/clustering/block_loop.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/principal_axes.h"

#define MAX_AXES   512
#define BLOCK      64
#define NEARLY_ALL 0.95

struct projection {
    struct ica_learning_vectors *out;
    struct ica_vector_table *own;
    struct ica_vector_table *siglip; /* NULL if it is not used */
    float *siglip_sum;               /* stands in for a missing embedding */
    size_t dim;                      /* before the projection */
    float **axes;
};

static void join(const struct projection *self, size_t row, float out[])
{
    const struct ica_vector_table *own = self->own;
    const float *siglip =
        self->siglip ? ica_vector_table_find(self->siglip, own->images[row]) : NULL;
    ica_classifier_join(own->rows + row * own->dim, own->dim, siglip ? siglip : self->siglip_sum,
                        self->dim - own->dim, out);
}

/* False when out of memory. */
static bool find_axes(struct projection *self, struct ica_scratch *scratch)
{
    size_t n = self->out->dim;
    struct ica_cosine_distance sample;
    self->siglip_sum = ica_scratch_array(scratch, self->dim, sizeof *self->siglip_sum);
    self->axes = ica_scratch_matrix(scratch, n, self->dim);
    if (scratch->failed) {
        return false;
    }
    for (size_t row = 0; self->siglip && row < self->siglip->n; row++) {
        for (size_t k = 0; k < self->siglip->dim; k++) {
            self->siglip_sum[k] += self->siglip->rows[row * self->siglip->dim + k];
        }
    }
    for (size_t i = 0; i < n; i++) {
        join(self, i * self->own->n / n, self->axes[i]);
    }
    if (ica_cosine_distance_init(&sample, self->axes[0], n, self->dim, NULL, NULL)) {
        return false;
    }
    const struct ica_axes_search search = {.rows = &sample, .n_sample = n, .n_axes = n};
    const double *axes = ica_principal_axes(&search, NULL, scratch);
    for (size_t i = 0; axes && i < n * self->dim; i++) {
        self->axes[0][i] = (float)axes[i];
    }
    ica_cosine_distance_clear(&sample);
    return axes != NULL;
}

static void project_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct projection *self = context;
    size_t dim = self->out->dim;
    float **joined = ica_scratch_matrix(scratch, n, self->dim);
    double *products = ica_scratch_array(scratch, n, dim * sizeof *products);
    if (scratch->failed) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        join(self, first + i, joined[i]);
    }
    ica_dot_block_fast((const float *const *)joined, n, (const float *const *)self->axes, dim,
                       self->dim, products);
    for (size_t i = 0; i < n * dim; i++) {
        self->out->rows[self->own->images[first + i / dim] * dim + i % dim] = (float)products[i];
    }
}

static enum ica_status project(struct ica_learning_vectors *out,
                               struct ica_collections *collections,
                               const struct ica_snapshot *snapshot,
                               const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct projection self = {.out = out};
    struct ica_scratch scratch = {0};
    enum ica_status status = ica_collections_vectors(collections, snapshot, &self.own, err);
    if (!status && out->n_siglip > 0) {
        status = ica_vector_table_load(&self.siglip, config->store, snapshot,
                                       ica_second_embedder_model(config->engine->siglip), err);
    }
    if (!status && self.own->n > 0) {
        const struct ica_work work = {&config->engine->executor->parallel, monitor};
        const struct ica_block_loop loop = {self.own->n, BLOCK, project_block, &self,
                                            .total_steps = self.own->n};
        self.dim = self.own->dim + (self.siglip ? self.siglip->dim : 0);
        status = find_axes(&self, &scratch) ? ica_block_loop_run(&loop, work, err)
                                            : ica_error_nomem(err, "the embeddings");
    }
    ica_vector_table_release(self.own);
    ica_vector_table_release(self.siglip);
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_learning_vectors_count_siglip(struct ica_collections *collections,
                                                  const char *id, size_t *n, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_embedding_queue *queue = config->store->queue;
    struct ica_queue_progress progress = {0};
    enum ica_status status =
        config->engine->siglip
            ? queue->ops->progress(queue, ica_second_embedder_model(config->engine->siglip), id,
                                   &progress, err)
            : ICA_OK;
    size_t n_embedded = progress.done - progress.failed;
    *n = (double)n_embedded >= NEARLY_ALL * (double)progress.total ? n_embedded : 0;
    return status;
}

enum ica_status ica_learning_vectors_load(struct ica_learning_vectors *out,
                                          struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    size_t n = snapshot->images->n;
    /* Clang 19 and 22 compile `n < 2 ? 2 : ica_size_min(n, MAX_AXES)` without its lower bound. */
    *out = (struct ica_learning_vectors){.dim = ica_size_max(2, ica_size_min(n, MAX_AXES))};
    enum ica_status status = ica_learning_vectors_count_siglip(collections, snapshot->collection.id,
                                                               &out->n_siglip, err);
    struct ica_derived_result stored =
        ica_derived_result_of_images(collections, snapshot, "learning-vectors");
    ica_sha256_add(&stored.inputs, &out->n_siglip, sizeof out->n_siglip);
    size_t row_bytes = out->dim * sizeof *out->rows;
    void *rows = NULL;
    size_t n_rows = 0;
    status = status ? status : ica_derived_result_load(&stored, row_bytes, &rows, &n_rows, err);
    out->rows = rows;
    if (status || (rows && n_rows == n)) {
        return status;
    }
    free(rows);
    out->rows = ica_array_new(n, row_bytes);
    status = out->rows ? project(out, collections, snapshot, monitor, err)
                       : ica_error_nomem(err, "the embeddings");
    if (!status) {
        ica_derived_result_save(&stored, row_bytes, out->rows, n);
    }
    return status;
}
