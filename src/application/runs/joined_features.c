/* SPDX-License-Identifier: Apache-2.0 */
/* Joins the features that images are grouped by: SigLIP's embedding in its learnt metric, the
 * hashed scores of names, and the default model's embedding. The last is the longest part and not
 * the weightiest, so a large set keeps only its principal components. */
#include "application/runs/run_scores.h"

#include "domain/clustering/canonical_order.h"
#include "domain/description/zero_shot/estimator.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/subspace.h"

/* What counts beside SigLIP's embedding. The default model sees textures that SigLIP misses, and
 * the names' scores tell a kind from its colour or setting. Chosen with bench/scoreboard.py. */
#define DEFAULT_MODEL_WEIGHT 0.63F
#define NAMES_WEIGHT         0.52F

#define N_AXES 128

struct joining {
    const struct ica_run_scores *scores;
    const struct ica_weight_rows *metric;
    size_t own_dim;               /* the length of the default model's part */
    struct ica_subspace subspace; /* without axes if that part is the whole embedding */
};

static struct ica_subspace find_subspace(struct ica_run_scores *self)
{
    const struct ica_features *own = self->features;
    size_t *order = ica_scratch_array(&self->scratch, own->n, sizeof *order);
    const float **rows = ica_scratch_array(&self->scratch, own->n, sizeof *rows);
    if (!rows || ica_canonical_order(own, order, NULL)) {
        return (struct ica_subspace){0};
    }
    for (size_t i = 0; i < own->n; i++) {
        rows[i] = own->embeddings + order[i] * own->dim;
    }
    return ica_subspace_find(rows, own->n, own->dim, N_AXES, self->work.parallel, &self->scratch);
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
    const float *const *parts =
        self->subspace.axes
            ? (const float *const *)ica_subspace_project(&self->subspace, own, n, scratch)
            : own;
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        float *out = rows[i];
        (void)ica_unit_length(out, metric->n, out);
        ica_name_scores_hash(&self->scores->scores[first + i], NAMES_WEIGHT, out + metric->n);
        out += metric->n + ICA_NAME_VECTOR_DIM;
        (void)ica_unit_length(parts[i], self->own_dim, out);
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
    bool is_reduced = self->is_default_model && own->n > ICA_LARGE_SET;
    joining.subspace = is_reduced ? find_subspace(self) : (struct ica_subspace){0};
    joining.own_dim = is_reduced ? N_AXES : self->is_default_model ? own->dim : 0;
    size_t dim = joining.metric->n + ICA_NAME_VECTOR_DIM + joining.own_dim;
    self->joined_rows = ica_large_array_new(own->n, dim);
    if (!self->joined_rows.numbers || (is_reduced && !joining.subspace.axes)) {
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
    self->skips_specific_names = ica_run_scores_count_seen(self) > ICA_LARGE_SET;
    const struct ica_scoring scoring = ica_run_scores_images(self);
    const struct ica_embedding_reader reader = {join_block, &joining};
    return ica_name_scores_compute(&scoring, &reader, self->work, ica_run_scores_take_stale(self),
                                   err);
}
