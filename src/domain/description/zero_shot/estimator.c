/* SPDX-License-Identifier: Apache-2.0 */
/* Estimates SigLIP embeddings from those of the fast model, for images that SigLIP has not
 * embedded.
 *
 * An estimated SigLIP embedding is a prior plus a correction.
 *
 * The prior is the shipped projection, averaged over the image and its nearest neighbours, which
 * cancels much of its noise. The correction is a kernel ridge regression of the prior's errors on
 * the images that SigLIP has embedded ("seen"). Both use samples of bounded size, so time is linear
 * in the set.
 *
 * SigLIP's own embeddings get a lighter average of the same kind, so that photos of one scene do
 * not scatter over names that score nearly the same.
 *
 * The constants were chosen on half of Flickr8k. */
#include "domain/description/zero_shot/estimator.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/top_k.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/canonical_order.h"
#include "domain/description/thresholds.h"
#include "domain/vectors/cholesky.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"
#include "domain/vectors/subspace.h"

#define MAX_SAMPLE       1024
#define N_NEIGHBOURS     6
#define UNRELATED_COSINE 0.25 /* a neighbour's weight is the excess of its cosine over this */
#define SEEN_GAIN        0.3  /* multiplies that weight when smoothing a real embedding */
#define MIN_PEERS        100  /* among fewer images, even the nearest are unrelated */
#define RIDGE            0.3
#define N_AXES           128 /* a large set finds its peers by this many principal components */

/* One model's embeddings, by which images are compared. */
struct space {
    const float *const *embeddings; /* per row */
    size_t dim;
    float *centre;
    struct ica_subspace subspace; /* shortens the keys, if it has axes */
};

/* Some rows of the set, each with a vector in SigLIP's space. */
struct sample {
    size_t n;
    size_t *rows;
    const float *const *keys; /* their embeddings in one space, centred and of length 1 */
    float *values;            /* n x dim */
};

struct ica_estimator {
    const struct ica_weight_rows *projection;
    size_t dim;
    struct ica_scratch scratch;
    struct space first; /* the fast model, which has embedded every image */
    struct space siglip;
    struct sample peers;      /* neighbours in SigLIP's space; values: their SigLIP embeddings */
    struct sample references; /* neighbours in the fast model's space; values: their projections */
    struct sample examples;   /* seen by SigLIP; values: the weights of the regression */
    float **weights;          /* those weights, transposed */
    double *mean_error;
};

struct neighbour {
    size_t index;
    double cosine;
};

static int nearest_first(const void *left, const void *right)
{
    const struct neighbour *a = left;
    const struct neighbour *b = right;
    if (a->cosine != b->cosine) {
        return a->cosine > b->cosine ? -1 : 1;
    }
    return (a->index > b->index) - (a->index < b->index);
}

static size_t key_dim(const struct space *space)
{
    return space->subspace.axes ? space->subspace.n_axes : space->dim;
}

/* The keys of `n` rows; NULL when out of memory. */
static const float *const *make_keys(const struct space *space, const size_t rows[], size_t n,
                                     struct ica_scratch *scratch)
{
    float **keys = ica_scratch_matrix(scratch, n, space->dim);
    for (size_t i = 0; i < n && keys; i++) {
        (void)ica_unit_length(space->embeddings[rows[i]], space->dim, keys[i]);
        for (size_t k = 0; k < space->dim; k++) {
            keys[i][k] -= space->centre[k];
        }
    }
    if (space->subspace.axes) {
        keys = ica_subspace_project(&space->subspace, (const float *const *)keys, n, scratch);
    }
    for (size_t i = 0; i < n && keys; i++) {
        (void)ica_unit_length(keys[i], key_dim(space), keys[i]);
    }
    return (const float *const *)keys;
}

static double kernel(double cosine)
{
    return exp(cosine - 1);
}

/* The cosines of the rows to the sample, n x sample->n, unless `scratch` fails. */
static float *compare(const struct space *space, const size_t rows[], size_t n,
                      const struct sample *sample, struct ica_scratch *scratch)
{
    n = sample->n > 0 ? n : 0;
    return ica_products(make_keys(space, rows, n, scratch), n, sample->keys, sample->n,
                        key_dim(space), scratch);
}

/* Average `vector` with the values of its nearest neighbours. The image itself may be in the
 * sample, and is skipped along with its copies. */
static void smooth(const struct sample *sample, const float cosines[], double gain, float vector[],
                   size_t dim)
{
    struct neighbour nearest[N_NEIGHBOURS];
    struct ica_top_k top = {nearest, 0, N_NEIGHBOURS, sizeof *nearest, nearest_first};
    for (size_t j = 0; j < sample->n; j++) {
        double cosine = (double)cosines[j];
        if (cosine > UNRELATED_COSINE && cosine < 1 - 1e-4) {
            ica_top_k_offer(&top, &(struct neighbour){j, cosine});
        }
    }
    ica_top_k_sort(&top);
    double total = 1;
    for (size_t i = 0; i < top.n; i++) {
        const float *value = sample->values + nearest[i].index * dim;
        double weight = gain * (nearest[i].cosine - UNRELATED_COSINE);
        total += weight;
        for (size_t k = 0; k < dim; k++) {
            vector[k] += (float)(weight / total) * (value[k] - vector[k]);
        }
    }
}

/* Some rows, and where the vector of each goes. */
struct block {
    size_t n;
    size_t rows[ICA_ESTIMATE_BLOCK];
    float *vectors[ICA_ESTIMATE_BLOCK];
};

static void project(const struct ica_estimator *self, const struct block *block,
                    struct ica_scratch *scratch)
{
    const float *images[ICA_ESTIMATE_BLOCK] = {0};
    for (size_t i = 0; i < block->n; i++) {
        images[i] = self->first.embeddings[block->rows[i]];
    }
    ica_weight_rows_apply_block(self->projection, images, block->n, block->vectors, scratch);
}

static void write_priors(const struct ica_estimator *self, const struct block *block,
                         struct ica_scratch *scratch)
{
    const struct sample *references = &self->references;
    const float *cosines = compare(&self->first, block->rows, block->n, references, scratch);
    if (self->projection) {
        project(self, block, scratch);
    }
    for (size_t i = 0; i < block->n && !scratch->failed; i++) {
        if (self->projection) {
            smooth(references, cosines + i * references->n, 1, block->vectors[i], self->dim);
        } else {
            memset(block->vectors[i], 0, self->dim * sizeof(float));
        }
    }
}

static void add_corrections(const struct ica_estimator *self, const struct block *block,
                            struct ica_scratch *scratch)
{
    const struct sample *examples = &self->examples;
    const float *cosines = compare(&self->first, block->rows, block->n, examples, scratch);
    float **kernels = ica_scratch_matrix(scratch, block->n, examples->n);
    for (size_t i = 0; i < block->n * examples->n && !scratch->failed; i++) {
        kernels[0][i] = (float)kernel((double)cosines[i]);
    }
    const float *sums =
        ica_products((const float *const *)kernels, block->n, (const float *const *)self->weights,
                     self->dim, examples->n, scratch);
    for (size_t i = 0; i < block->n && sums; i++) {
        for (size_t k = 0; k < self->dim; k++) {
            block->vectors[i][k] += (float)self->mean_error[k] + sums[i * self->dim + k];
        }
    }
}

static void write_seen(const struct ica_estimator *self, const struct block *block,
                       struct ica_scratch *scratch)
{
    const float *cosines = compare(&self->siglip, block->rows, block->n, &self->peers, scratch);
    for (size_t i = 0; i < block->n && !scratch->failed; i++) {
        (void)ica_unit_length(self->siglip.embeddings[block->rows[i]], self->dim,
                              block->vectors[i]);
        smooth(&self->peers, cosines + i * self->peers.n, SEEN_GAIN, block->vectors[i], self->dim);
    }
}

void ica_estimator_apply(const struct ica_estimator *estimator, size_t first_row, size_t n,
                         float out[], struct ica_scratch *scratch)
{
    struct block seen = {0};
    struct block unseen = {0};
    for (size_t i = 0; i < n; i++) {
        struct block *block = estimator->siglip.embeddings[first_row + i] ? &seen : &unseen;
        block->rows[block->n] = first_row + i;
        block->vectors[block->n++] = out + i * estimator->dim;
    }
    write_seen(estimator, &seen, scratch);
    write_priors(estimator, &unseen, scratch);
    if (estimator->examples.n > 0) {
        add_corrections(estimator, &unseen, scratch);
    }
}

/* Up to `most` of the `n` rows, evenly spaced; none when out of memory. */
static struct sample take_sample(struct ica_estimator *self, const struct space *space,
                                 const size_t rows[], size_t n, size_t most)
{
    struct sample sample = {.n = ica_size_min(n, most)};
    sample.rows = ica_scratch_array(&self->scratch, sample.n, sizeof *sample.rows);
    sample.values = ica_scratch_array(&self->scratch, sample.n, self->dim * sizeof(float));
    for (size_t i = 0; i < sample.n && !self->scratch.failed; i++) {
        sample.rows[i] = rows[i * n / sample.n];
    }
    sample.keys = make_keys(space, sample.rows, sample.n, &self->scratch);
    return sample.keys ? sample : (struct sample){0};
}

static void find_centre(struct space *space, const size_t rows[], size_t n,
                        struct ica_scratch *scratch)
{
    double *sum = ica_scratch_array(scratch, space->dim, sizeof *sum);
    space->centre = ica_scratch_array(scratch, space->dim, sizeof *space->centre);
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        (void)ica_unit_length(space->embeddings[rows[i]], space->dim, space->centre);
        ica_add_scaled(sum, space->centre, 1 / (double)(n + ICA_CENTRE_PRIOR), space->dim);
    }
    for (size_t k = 0; k < space->dim && !scratch->failed; k++) {
        space->centre[k] = (float)sum[k];
    }
}

/* Some rows of the sample, with its values as their vectors. */
static struct block block_of(const struct sample *sample, size_t first, size_t n, size_t dim)
{
    struct block block = {.n = n};
    for (size_t i = 0; i < block.n; i++) {
        block.rows[i] = sample->rows[first + i];
        block.vectors[i] = sample->values + (first + i) * dim;
    }
    return block;
}

static void project_references(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct ica_estimator *self = context;
    const struct block block = block_of(&self->references, first, n, self->dim);
    project(self, &block, scratch);
}

static void find_priors_of_examples(void *context, size_t first, size_t n,
                                    struct ica_scratch *scratch)
{
    const struct ica_estimator *self = context;
    const struct block block = block_of(&self->examples, first, n, self->dim);
    write_priors(self, &block, scratch);
}

/* Replace the examples' priors with their errors, less the mean error. `unit` is working memory. */
static void find_errors(struct ica_estimator *self, float unit[])
{
    const struct sample *examples = &self->examples;
    for (size_t i = 0; i < examples->n; i++) {
        float *error = examples->values + i * self->dim;
        (void)ica_unit_length(self->siglip.embeddings[examples->rows[i]], self->dim, unit);
        for (size_t k = 0; k < self->dim; k++) {
            error[k] = unit[k] - error[k];
        }
        ica_add_scaled(self->mean_error, error, 1 / (double)examples->n, self->dim);
    }
    for (size_t i = 0; i < examples->n * self->dim; i++) {
        examples->values[i] -= (float)self->mean_error[i % self->dim];
    }
}

/* Replace the lower triangle of the n x n cosines with the Cholesky factor of the kernel matrix. */
static void factorise(double matrix[], size_t n, double band[])
{
    for (size_t i = 0; i < n; i++) {
        for (size_t j = 0; j <= i; j++) {
            matrix[i * n + j] = i == j ? 1 + RIDGE : kernel(matrix[i * n + j]);
        }
    }
    (void)ica_cholesky(matrix, n, 0, band); /* the ridge makes it positive definite */
}

/* Forward or backward substitution, in place on the examples' values. `sum` is working memory. */
static void substitute(struct ica_estimator *self, const double factor[], bool is_forward,
                       double sum[])
{
    size_t n = self->examples.n;
    float *values = self->examples.values;
    for (size_t step = 0; step < n; step++) {
        size_t i = is_forward ? step : n - 1 - step;
        memset(sum, 0, self->dim * sizeof *sum);
        for (size_t j = is_forward ? 0 : i + 1; j < (is_forward ? i : n); j++) {
            ica_add_scaled(sum, values + j * self->dim, factor[is_forward ? i * n + j : j * n + i],
                           self->dim);
        }
        for (size_t k = 0; k < self->dim; k++) {
            float *value = &values[i * self->dim + k];
            *value = (float)(((double)*value - sum[k]) / factor[i * n + i]);
        }
    }
}

static bool fit_regression(struct ica_estimator *self, struct ica_parallel *parallel)
{
    size_t n = self->examples.n;
    double *matrix = ica_scratch_array(&self->scratch, n * n, sizeof *matrix);
    double *band = ica_scratch_array(&self->scratch, n, ICA_CHOLESKY_BAND * sizeof *band);
    double *sum = ica_scratch_array(&self->scratch, self->dim, sizeof *sum);
    float *unit = ica_scratch_array(&self->scratch, self->dim, sizeof *unit);
    self->weights = ica_scratch_matrix(&self->scratch, self->dim, n);
    self->mean_error = ica_scratch_array(&self->scratch, self->dim, sizeof *self->mean_error);
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = ICA_ESTIMATE_BLOCK,
                                        .visit = find_priors_of_examples,
                                        .context = self};
    if (self->scratch.failed ||
        ica_block_loop_run(&loop, (struct ica_work){.parallel = parallel}, NULL)) {
        return false;
    }
    find_errors(self, unit);
    ica_dot_block_fast(self->examples.keys, n, self->examples.keys, n, self->first.dim, matrix);
    factorise(matrix, n, band);
    substitute(self, matrix, true, sum);
    substitute(self, matrix, false, sum);
    for (size_t i = 0; i < n * self->dim; i++) {
        self->weights[i % self->dim][i / self->dim] = self->examples.values[i];
    }
    return true;
}

/* `order` has the `n` rows sorted by content. */
static bool fit(struct ica_estimator *self, const size_t order[], size_t n,
                struct ica_parallel *parallel)
{
    size_t *seen = ica_scratch_array(&self->scratch, n, sizeof *seen);
    size_t n_seen = 0;
    for (size_t i = 0; i < n && seen; i++) {
        if (self->siglip.embeddings[order[i]]) {
            seen[n_seen++] = order[i];
        }
    }
    if (n_seen >= MIN_PEERS) {
        find_centre(&self->siglip, seen, n_seen, &self->scratch);
        self->peers = take_sample(self, &self->siglip, seen, n_seen, MAX_SAMPLE);
    }
    if (n_seen > ICA_LARGE_SET && !self->scratch.failed) {
        struct sample *peers = &self->peers;
        self->siglip.subspace =
            ica_subspace_find(peers->keys, peers->n, self->dim, N_AXES, parallel, &self->scratch);
        peers->keys = make_keys(&self->siglip, peers->rows, peers->n, &self->scratch);
    }
    for (size_t i = 0; i < self->peers.n; i++) {
        (void)ica_unit_length(self->siglip.embeddings[self->peers.rows[i]], self->dim,
                              self->peers.values + i * self->dim);
    }
    if (n_seen < n) {
        find_centre(&self->first, order, n, &self->scratch);
        self->references =
            take_sample(self, &self->first, order, self->projection ? n : 0, MAX_SAMPLE);
        const struct ica_block_loop loop = {.n_rows = self->references.n,
                                            .block_rows = ICA_ESTIMATE_BLOCK,
                                            .visit = project_references,
                                            .context = self};
        if (ica_block_loop_run(&loop, (struct ica_work){.parallel = parallel}, NULL)) {
            return false;
        }
        self->examples = take_sample(self, &self->first, seen, n_seen, MAX_SAMPLE);
    }
    return !self->scratch.failed && (self->examples.n == 0 || fit_regression(self, parallel));
}

enum ica_status ica_estimator_fit(struct ica_estimator **out, const struct ica_features *features,
                                  const struct ica_weight_rows *projection,
                                  const float *const siglip[], size_t dim,
                                  struct ica_parallel *parallel, struct ica_error *err)
{
    struct ica_estimator *self = *out = malloc(sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "the estimates");
    }
    *self = (struct ica_estimator){.projection = projection, .dim = dim};
    size_t *order = ica_scratch_array(&self->scratch, features->n, sizeof *order);
    const float **embeddings = ica_scratch_array(&self->scratch, features->n, sizeof *embeddings);
    for (size_t row = 0; row < features->n && embeddings; row++) {
        embeddings[row] = features->embeddings + row * features->dim;
    }
    self->first = (struct space){.embeddings = embeddings, .dim = features->dim};
    self->siglip = (struct space){.embeddings = siglip, .dim = dim};
    bool ok = !self->scratch.failed && !ica_canonical_order(features, order, err) &&
              fit(self, order, features->n, parallel);
    return ok ? ICA_OK : ica_error_nomem(err, "the estimates");
}

void ica_estimator_free(struct ica_estimator *estimator)
{
    if (estimator) {
        ica_scratch_clear(&estimator->scratch);
        free(estimator);
    }
}
