/* SPDX-License-Identifier: Apache-2.0 */
/* Ridge regression on the examples gives each image a first class. A second regression, on those
 * classes, judges each image by the others (self-training). Scores only rank the classes, so an
 * image's distance from their means decides whether any fits.
 *
 * The constants were chosen on the tuning sets of bench/quality.md. */
#include "domain/agreement/classifier.h"

#include <math.h>

#include "domain/agreement/ridge.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/canonical_order.h"
#include "domain/vectors/dot.h"

#define MODEL_WEIGHT 0.4F /* beside SigLIP's embedding */
#define PENALTY      0.3
#define PEER_WEIGHT  0.5 /* a stronger second regression would swallow rare classes */
#define SHARPNESS    3.5 /* times the log of the number of classes, among which scores are shared */
#define PRIOR_IMAGES 3   /* a class's spread starts as that of all classes, with this weight */
#define MARGIN       0.6 /* how far a class reaches from its spread towards that of unrelated photos */

/* A spread is the mean squared distance of images from a class's mean. */
static const struct spreads {
    double usual; /* assumed if every class has only one example */
    double unrelated;
} with_siglip = {0.3, 0.72}, without_siglip = {0.5, 0.87};

/* The rows of a regression. */
struct table {
    struct ica_ridge ridge;
    size_t *images; /* per row, the index of its image */
    size_t *classes;
};

static void join(const struct ica_classifier_images *images, size_t image, float out[])
{
    size_t dim = images->features->dim;
    (void)ica_unit_length(images->features->embeddings + image * dim, dim, out);
    if (images->siglip_dim > 0) {
        for (size_t k = 0; k < dim; k++) {
            out[k] *= MODEL_WEIGHT;
        }
        (void)ica_unit_length(images->siglip[image], images->siglip_dim, out + dim);
        (void)ica_unit_length(out, dim + images->siglip_dim, out);
    }
}

/* The vectors of the images that have a label, or of all if `labels` is NULL, in order of content.
 * There is room for one more row per class. */
static struct table make_table(const struct ica_classifier_images *images, const int32_t labels[],
                               size_t n_classes, struct ica_scratch *scratch)
{
    size_t n = images->features->n;
    size_t dim = images->features->dim + images->siglip_dim;
    float **vectors = ica_scratch_matrix(scratch, n + n_classes, dim);
    size_t *order = ica_scratch_array(scratch, n, sizeof *order);
    size_t *classes = ica_scratch_array(scratch, n + n_classes, sizeof *classes);
    size_t n_rows = 0;
    scratch->failed = scratch->failed || ica_canonical_order(images->features, order, NULL);
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        int32_t label = labels ? labels[order[i]] : 0;
        if (label != ICA_NONE_OF_THESE && (images->siglip_dim == 0 || images->siglip[order[i]])) {
            join(images, order[i], vectors[n_rows]);
            classes[n_rows] = (size_t)label;
            order[n_rows++] = order[i];
        }
    }
    return (struct table){
        {(const float **)vectors, classes, n_rows, dim, n_classes, .penalty = PENALTY},
        order,
        classes};
}

/* The summed squared distances of `n` unit vectors from their mean. */
static double scatter_of(const float *mean, size_t n, size_t dim)
{
    return (double)n * (1 - ica_dot(mean, mean, dim));
}

static void find_reaches(const struct ica_classifier *self, const struct ica_ridge *ridge,
                         struct spreads prior)
{
    double scatter = prior.usual;
    for (size_t c = 0; c < self->n_classes; c++) {
        scatter += scatter_of(self->classes[c].mean, ridge->sizes[c], self->dim);
    }
    double usual = scatter / (double)(1 + ridge->n - self->n_classes);
    for (size_t c = 0; c < self->n_classes; c++) {
        double n = (double)ridge->sizes[c];
        double own = scatter_of(self->classes[c].mean, ridge->sizes[c], self->dim);
        double spread = (own + PRIOR_IMAGES * usual) / (n - 1 + PRIOR_IMAGES);
        /* The mean of a few examples is itself off the class's. */
        self->classes[c].reach =
            (float)(spread * (1 + 1 / n) + MARGIN * fmax(0, prior.unrelated - spread));
    }
}

static enum ica_status take_classes(const struct ica_classifier *self,
                                    const struct ica_ridge *ridge, float *const weights[],
                                    float *const means[], struct ica_error *err)
{
    for (size_t c = 0; c < self->n_classes; c++) {
        if (ridge->sizes[c] == 0) {
            return ica_error_set(err, ICA_EINVALID, "Class %zu has no example.", c + 1);
        }
        self->classes[c] = (struct ica_learnt_class){
            weights[c], means[c], .bias = (float)ica_ridge_weights(ridge, c, weights[c])};
    }
    for (size_t row = 0; row < ridge->n; row++) {
        size_t c = ridge->classes[row];
        for (size_t k = 0; k < self->dim; k++) {
            means[c][k] += ridge->rows[row][k] / (float)ridge->sizes[c];
        }
    }
    return ICA_OK;
}

enum ica_status ica_classifier_learn(struct ica_classifier *out,
                                     const struct ica_classifier_images *examples,
                                     const int32_t labels[], size_t n_classes, struct ica_work work,
                                     struct ica_scratch *memory, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_ridge ridge = make_table(examples, labels, n_classes, &scratch).ridge;
    float **weights = ica_scratch_matrix(memory, n_classes, ridge.dim);
    float **means = ica_scratch_matrix(memory, n_classes, ridge.dim);
    *out = (struct ica_classifier){ica_scratch_array(memory, n_classes, sizeof *out->classes),
                                   n_classes, ridge.dim};
    enum ica_status status = scratch.failed || memory->failed ? ica_error_nomem(err, "a classifier")
                             : ridge.n == 0
                                 ? ica_error_set(err, ICA_EINVALID, "There are no examples.")
                                 : ica_ridge_fit(&ridge, work, &scratch, err);
    status = status ? status : take_classes(out, &ridge, weights, means, err);
    if (!status) {
        find_reaches(out, &ridge, examples->siglip_dim > 0 ? with_siglip : without_siglip);
    }
    ica_scratch_clear(&scratch);
    return status;
}

struct sorting {
    const struct ica_classifier *classifier;
    struct table table;
    int32_t *labels;
    float *chances;
};

static bool fits_any(const struct ica_classifier *self, const float *vector)
{
    bool fits = false;
    for (size_t c = 0; c < self->n_classes && !fits; c++) {
        const float *mean = self->classes[c].mean;
        fits = 1 - 2 * ica_dot(vector, mean, self->dim) + ica_dot(mean, mean, self->dim) <=
               (double)self->classes[c].reach;
    }
    return fits;
}

/* `scores` has what the other images say of each class, and is overwritten. */
static void choose(const struct sorting *self, size_t row, double scores[])
{
    const struct ica_classifier *classifier = self->classifier;
    double sharpness = SHARPNESS * log(1 + (double)classifier->n_classes);
    double total = 0;
    size_t best = 0;
    for (size_t c = 0; c < classifier->n_classes; c++) {
        const struct ica_learnt_class *class = &classifier->classes[c];
        scores[c] = PEER_WEIGHT * scores[c] + (double)class->bias +
                    ica_dot(class->weights, self->table.ridge.rows[row], classifier->dim);
        best = scores[c] > scores[best] ? c : best;
    }
    for (size_t c = 0; c < classifier->n_classes; c++) {
        total += exp(sharpness * (scores[c] - scores[best]));
    }
    self->labels[self->table.images[row]] = (int32_t)best;
    self->chances[self->table.images[row]] = (float)(1 / total);
}

static void choose_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct sorting *self = context;
    const struct ica_ridge *peers = &self->table.ridge;
    float *buffer = ica_scratch_array(scratch, n, peers->dim * sizeof *buffer);
    double *scores = ica_scratch_array(scratch, n, peers->n_classes * sizeof *scores);
    bool is_fitted = peers->factor != NULL;
    if (is_fitted && !scratch->failed) {
        ica_ridge_score(peers, first, n, buffer, scores);
    }
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        if (is_fitted || fits_any(self->classifier, peers->rows[first + i])) {
            choose(self, first + i, scores + i * peers->n_classes);
        }
    }
}

/* Keep the rows that have a class, and return how many. The means follow them, to speak for classes
 * that have few new images. */
static size_t keep_peers(struct sorting *self)
{
    struct table *table = &self->table;
    size_t n = 0;
    for (size_t row = 0; row < table->ridge.n; row++) {
        int32_t label = self->labels[table->images[row]];
        if (label != ICA_NONE_OF_THESE) {
            table->ridge.rows[n] = table->ridge.rows[row];
            table->images[n] = table->images[row];
            table->classes[n++] = (size_t)label;
        }
    }
    for (size_t c = 0; c < table->ridge.n_classes; c++) {
        table->ridge.rows[n + c] = self->classifier->classes[c].mean;
        table->classes[n + c] = c;
    }
    table->ridge.n = n + table->ridge.n_classes;
    return n;
}

enum ica_status ica_classifier_apply(const struct ica_classifier *self,
                                     const struct ica_classifier_images *images,
                                     struct ica_work work, int32_t labels[], float chances[],
                                     struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct sorting sorting = {self, make_table(images, NULL, self->n_classes, &scratch), labels,
                              chances};
    size_t n = images->features->n;
    for (size_t image = 0; image < n; image++) {
        labels[image] = ICA_NONE_OF_THESE;
        chances[image] = 0;
    }
    struct ica_block_loop loop = {sorting.table.ridge.n, ICA_RIDGE_BATCH, choose_block, &sorting,
                                  .total_steps = 2 * n};
    enum ica_status status =
        scratch.failed ? ica_error_nomem(err, "the classes") : ica_block_loop_run(&loop, work, err);
    if (!status) {
        loop.n_rows = keep_peers(&sorting);
        loop.first_step = loop.n_steps = n;
        status = ica_ridge_fit(&sorting.table.ridge, work, &scratch, err);
    }
    status = status ? status : ica_block_loop_run(&loop, work, err);
    ica_scratch_clear(&scratch);
    return status;
}
