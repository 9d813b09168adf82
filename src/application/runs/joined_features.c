/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the features that images are grouped by: SigLIP's embedding in its learnt metric, the
 * hashed scores of names, and the default model's embedding. The last is the longest part and not
 * the weightiest, so a large set keeps only its principal components. */
#include "application/runs/run_scores.h"

#include "domain/clustering/canonical_order.h"
#include "domain/description/zero_shot/estimator.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/principal_axes.h"
#include "domain/vectors/row_packs.h"

/* What counts beside SigLIP's embedding. The default model sees textures that SigLIP misses, and
 * the names' scores tell a kind from its colour or setting. Chosen with bench/scoreboard.py. */
#define DEFAULT_MODEL_WEIGHT 0.63F
#define NAMES_WEIGHT         0.52F

#define LARGE_SET   10000
#define N_AXES      128
#define AXES_SAMPLE 2048
#define AXES_ROUNDS 2

struct joining {
    const struct ica_run_scores *scores;
    const struct ica_weight_rows *metric;
    size_t own_dim; /* the length of the default model's part */
    float **axes;   /* NULL if that part is the whole embedding */
};

/* NULL when out of memory. */
static float **find_axes(struct ica_run_scores *self)
{
    const struct ica_features *own = self->features;
    struct ica_cosine_distance sample = {0};
    size_t *order = ica_scratch_array(&self->scratch, own->n, sizeof *order);
    float **out = ica_scratch_matrix(&self->scratch, N_AXES, own->dim);
    if (self->scratch.failed || ica_canonical_order(own, order, NULL) ||
        ica_cosine_distance_init(&sample, own->embeddings, own->n, own->dim, order, NULL)) {
        return NULL;
    }
    const struct ica_axes_search search = {.rows = &sample,
                                           .n_points = own->n,
                                           .n_sample = AXES_SAMPLE,
                                           .n_axes = N_AXES,
                                           .n_rounds = AXES_ROUNDS};
    const double *axes = ica_principal_axes(&search, self->work.parallel, &self->scratch);
    for (size_t i = 0; axes && i < search.n_axes * own->dim; i++) {
        out[0][i] = (float)axes[i];
    }
    ica_cosine_distance_clear(&sample);
    return axes ? out : NULL;
}

static void join_block(void *context, size_t first, size_t n, const float estimates[],
                       struct ica_scratch *scratch)
{
    const struct joining *self = context;
    const struct ica_features *features = self->scores->features;
    const struct ica_weight_rows *metric = self->metric;
    const float *siglip[ICA_ESTIMATE_BLOCK] = {0};
    const float *own[ICA_ESTIMATE_BLOCK] = {0};
    float *rows[ICA_ESTIMATE_BLOCK] = {0};
    for (size_t i = 0; i < n; i++) {
        rows[i] = self->scores->joined_rows.numbers + (first + i) * self->scores->joined.dim;
        const float *real = self->scores->siglip[first + i];
        siglip[i] = real ? real : estimates + i * metric->dim;
        own[i] = features->embeddings + (first + i) * features->dim;
    }
    ica_weight_rows_apply_block(metric, siglip, n, rows, scratch);
    const float *components = self->axes ? ica_products(own, n, (const float *const *)self->axes,
                                                        self->own_dim, features->dim, scratch)
                                         : own[0];
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        float *out = rows[i];
        (void)ica_unit_length(out, metric->n, out);
        ica_name_scores_hash(&self->scores->scores[first + i], NAMES_WEIGHT, out + metric->n);
        out += metric->n + ICA_NAME_VECTOR_DIM;
        (void)ica_unit_length(components + i * self->own_dim, self->own_dim, out);
        for (size_t k = 0; k < self->own_dim; k++) {
            out[k] *= DEFAULT_MODEL_WEIGHT;
        }
    }
}

enum ica_status ica_run_scores_best_features(struct ica_run_scores *self,
                                             const struct ica_features **out, struct ica_error *err)
{
    const struct ica_features *own = *out = self->features;
    struct joining joining = {.scores = self, .metric = self->engine->embedder->model.metric};
    if (self->is_default_model && ica_run_scores_count_seen(self) > 0) {
        joining.metric = ica_second_embedder_model(self->engine->siglip)->metric;
    }
    if (!joining.metric) {
        return ICA_OK;
    }
    bool is_reduced = self->is_default_model && own->n > LARGE_SET;
    joining.axes = is_reduced ? find_axes(self) : NULL;
    joining.own_dim = is_reduced ? N_AXES : self->is_default_model ? own->dim : 0;
    size_t dim = joining.metric->n + ICA_NAME_VECTOR_DIM + joining.own_dim;
    self->joined_rows = ica_large_array_new(own->n, dim);
    if (!self->joined_rows.numbers || (is_reduced && !joining.axes)) {
        return ica_error_nomem(err, "the embeddings");
    }
    self->joined = (struct ica_features){.n = own->n,
                                         .dim = dim,
                                         .embeddings = self->joined_rows.numbers,
                                         .is_mapped = true,
                                         .is_blank = own->is_blank,
                                         .for_duplicates = own};
    *out = &self->joined;
    /* Specific names are seven tenths of those scored, and groups still get them by their means. */
    self->skips_specific_names = ica_run_scores_count_seen(self) > LARGE_SET;
    const struct ica_scoring scoring = ica_run_scores_images(self);
    const struct ica_embedding_reader reader = {join_block, &joining};
    return ica_name_scores_compute(&scoring, &reader, self->work, ica_run_scores_take_stale(self),
                                   err);
}
