/* SPDX-License-Identifier: Apache-2.0 */
/* Ridge regression on the examples gives each image a first class. A second regression, on those
 * classes, judges each image by the others (self-training). Scores only rank the classes, so an
 * image's distance from their means decides whether any fits. A few examples do not show how far
 * their class reaches, so the image must also be of their kind (likeness.h).
 *
 * The constants were chosen on the tuning sets of bench/quality.md. */
#include "domain/agreement/classifier.h"

#include <math.h>

#include "domain/agreement/ridge.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/likeness.h"
#include "domain/vectors/dot.h"
#include "domain/weight_rows.h"

#define MODEL_WEIGHT 0.4F /* beside SigLIP's embedding */
#define PENALTY      0.3
#define PEER_WEIGHT  0.5 /* a stronger second regression would swallow rare classes */
#define SHARPNESS    3.5 /* times the log of the number of classes, among which scores are shared */
#define PRIOR_IMAGES 3   /* a class's spread starts as that of all classes, with this weight */
#define MARGIN 0.6 /* how far a class reaches from its spread towards that of unrelated photos */
#define LONE_MARGIN 0.15 /* the same for a class that no other competes with */
#define SIMILAR     0.15 /* the centred cosine from which an image may follow an answer */

/* The squared distance between the means of two kinds, as a share of their spread, and what a group
 * of one image adds to it by chance. */
#define OTHER_KIND      0.2
#define CHANCE_DISTANCE 1.2

/* SigLIP's embeddings of unrelated images are alike if their style or background is. Its learnt
 * metric sees through that, and tells one kind by this cosine. */
#define SAME_KIND_IN_METRIC 0.48
#define UNRELATED_COSINE    0.45 /* of vectors that include SigLIP's embedding */

/* The lead of an image's drafted class falls from FULL_LEAD to LEAST_LEAD, as the share of
 * corrections among the answers rises to POOR_DRAFT. */
#define FULL_LEAD     0.5
#define LEAST_LEAD    0.03
#define POOR_DRAFT    0.35
#define PRIOR_ANSWERS 8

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

void ica_classifier_join(const float embedding[], size_t dim, const float siglip[],
                         size_t siglip_dim, float out[])
{
    (void)ica_unit_length(embedding, dim, out);
    if (siglip_dim > 0) {
        for (size_t k = 0; k < dim; k++) {
            out[k] *= MODEL_WEIGHT;
        }
        (void)ica_unit_length(siglip, siglip_dim, out + dim);
        (void)ica_unit_length(out, dim + siglip_dim, out);
    }
}

/* An empty table with room for `n` rows, and one more per class. */
static struct table new_table(size_t n, size_t dim, size_t n_classes, struct ica_scratch *scratch)
{
    struct table table = {.ridge = {.dim = dim, .n_classes = n_classes, .penalty = PENALTY}};
    table.ridge.rows = ica_scratch_array(scratch, n + n_classes, sizeof *table.ridge.rows);
    table.images = ica_scratch_array(scratch, n + n_classes, sizeof *table.images);
    table.ridge.classes = table.classes =
        ica_scratch_array(scratch, n + n_classes, sizeof *table.classes);
    return table;
}

static void add_row(struct table *table, const float *vector, size_t image, size_t class)
{
    table->ridge.rows[table->ridge.n] = vector;
    table->images[table->ridge.n] = image;
    table->classes[table->ridge.n++] = class;
}

/* The vectors of the images that have a label, or of all if `labels` is NULL, in order of content.
 */
static struct table make_table(const struct ica_classifier_images *images, const int32_t labels[],
                               size_t n_classes, struct ica_scratch *scratch)
{
    size_t n = images->features->n;
    size_t dim = images->features->dim;
    struct table table = new_table(n, dim + images->siglip_dim, n_classes, scratch);
    float **vectors = ica_scratch_matrix(scratch, n, table.ridge.dim);
    size_t *order = ica_scratch_array(scratch, n, sizeof *order);
    scratch->failed = scratch->failed || ica_canonical_order(images->features, order, NULL);
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        int32_t label = labels ? labels[order[i]] : 0;
        const float *siglip = images->siglip_dim > 0 ? images->siglip[order[i]] : NULL;
        if (label != ICA_NONE_OF_THESE && (images->siglip_dim == 0 || siglip)) {
            ica_classifier_join(images->features->embeddings + order[i] * dim, dim, siglip,
                                images->siglip_dim, vectors[i]);
            add_row(&table, vectors[i], order[i], (size_t)label);
        }
    }
    return table;
}

/* ---- Learning ---- */

/* The summed squared distances of `n` unit vectors from their mean. */
static double scatter_of(const float *mean, size_t n, size_t dim)
{
    return (double)n * (1 - ica_dot(mean, mean, dim));
}

static void find_reaches(const struct ica_classifier *self, const struct ica_ridge *ridge,
                         struct spreads prior, double margin)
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
            (float)(spread * (1 + 1 / n) + margin * fmax(0, prior.unrelated - spread));
    }
}

/* Start the classes with the means and reaches of their `members`. */
static enum ica_status outline(struct ica_classifier *out, struct ica_ridge members,
                               bool has_siglip, double margin, struct ica_scratch *memory,
                               struct ica_error *err)
{
    size_t n = members.n_classes;
    float **weights = ica_scratch_matrix(memory, n, members.dim);
    float **means = ica_scratch_matrix(memory, n, members.dim);
    members.sizes = ica_scratch_array(memory, n, sizeof *members.sizes);
    *out =
        (struct ica_classifier){ica_scratch_array(memory, n, sizeof *out->classes), n, members.dim};
    if (memory->failed) {
        return ica_error_nomem(err, "a classifier");
    }
    for (size_t row = 0; row < members.n; row++) {
        members.sizes[members.classes[row]]++;
    }
    for (size_t c = 0; c < n; c++) {
        if (members.sizes[c] == 0) {
            return ica_error_set(err, ICA_EINVALID, "Class %zu has no example.", c + 1);
        }
        out->classes[c] = (struct ica_learnt_class){.weights = weights[c], .mean = means[c]};
    }
    for (size_t row = 0; row < members.n; row++) {
        size_t c = members.classes[row];
        for (size_t k = 0; k < members.dim; k++) {
            means[c][k] += members.rows[row][k] / (float)members.sizes[c];
        }
    }
    find_reaches(out, &members, has_siglip ? with_siglip : without_siglip, margin);
    return ICA_OK;
}

static enum ica_status fit_weights(const struct ica_classifier *self, struct ica_ridge examples,
                                   struct ica_work work, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    enum ica_status status = ica_ridge_fit(&examples, work, &scratch, err);
    for (size_t c = 0; c < self->n_classes && !status; c++) {
        self->classes[c].bias = (float)ica_ridge_weights(&examples, c, self->classes[c].weights);
    }
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_classifier_learn(struct ica_classifier *out,
                                     const struct ica_classifier_images *examples,
                                     const int32_t labels[], size_t n_classes, struct ica_work work,
                                     struct ica_scratch *memory, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const struct ica_classifier known = *out;
    struct table table = make_table(examples, labels, n_classes, &scratch);
    for (size_t c = 0; c < known.n_classes && !scratch.failed; c++) {
        add_row(&table, known.classes[c].mean, SIZE_MAX, c); /* it stands for the lost examples */
    }
    const struct ica_ridge ridge = table.ridge;
    enum ica_status status =
        scratch.failed ? ica_error_nomem(err, "a classifier")
        : ridge.n == 0 ? ica_error_set(err, ICA_EINVALID, "There are no examples.")
                       : outline(out, ridge, examples->siglip_dim > 0, MARGIN, memory, err);
    status = status ? status : fit_weights(out, ridge, work, err);
    for (size_t c = 0; c < known.n_classes && !status; c++) {
        out->classes[c] = known.classes[c];
    }
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_classifier_learn_alone(const struct ica_features *examples, float direction[],
                                           double *least_cosine, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_classifier classifier;
    const struct ica_classifier_images images = {.features = examples};
    struct ica_ridge members = make_table(&images, NULL, 1, &scratch).ridge;
    enum ica_status status =
        outline(&classifier, members, examples->is_image_text, LONE_MARGIN, &scratch, err);
    if (!status) {
        /* A unit vector's squared distance from the mean is 1 - 2 cosine length + length^2. */
        const struct ica_learnt_class *class = classifier.classes;
        double length = sqrt(ica_dot(class->mean, class->mean, examples->dim));
        double product = (1 + length * length - (double)class->reach) / 2;
        *least_cosine = length > 0 ? fmax(-1, product / length) : 1;
        (void)ica_unit_length(class->mean, examples->dim, direction);
    }
    ica_scratch_clear(&scratch);
    return status;
}

/* ---- Sorting ---- */

/* What tells whether an image is of the kind of a class's examples. */
struct kinds {
    struct ica_cosine_scale scale;
    const struct ica_weight_rows *metric; /* may be NULL */
    double stretch;                       /* brings the last embedding of a vector to length 1 */
    float **directions;                   /* per class: that of its mean in the metric */
};

struct sorting {
    const struct ica_classifier *classifier;
    struct table table;
    struct ica_guess *guesses;       /* per image */
    const struct ica_lesson *lesson; /* NULL if the images have no first classes */
    struct table answers;            /* the lesson's answered rows */
    size_t n_corrections;            /* without one, no image leaves its first class */
    double lead;                     /* added to the score of an image's first class */
    struct kinds kinds;              /* only without a lesson */
};

static void clear_guesses(struct ica_guess guesses[], size_t n)
{
    for (size_t i = 0; i < n; i++) {
        guesses[i] =
            (struct ica_guess){.label = ICA_NONE_OF_THESE,
                               .likely = {ICA_NONE_OF_THESE, ICA_NONE_OF_THESE, ICA_NONE_OF_THESE}};
    }
}

void ica_guess_overrule(struct ica_guess *self, int32_t label)
{
    self->label = label;
    self->chance = 0;
    for (size_t i = 0; i < ICA_N_LIKELY; i++) {
        self->chance = self->likely[i] == label ? self->chances[i] : self->chance;
    }
}

/* The direction of a vector or of a mean in the metric. The metric also centres, so a mean must
 * keep its shorter length until then. */
static void map(const struct kinds *self, const float *vector, size_t dim, float out[])
{
    const struct ica_weight_rows *metric = self->metric;
    const float *last = vector + dim - metric->dim;
    for (size_t i = 0; i < metric->n; i++) {
        double product = ica_dot(metric->weights + i * metric->dim, last, metric->dim);
        out[i] = (float)((double)metric->biases[i] + self->stretch * product);
    }
    (void)ica_unit_length(out, metric->n, out);
}

static struct kinds find_kinds(const struct ica_classifier *classifier,
                               const struct ica_classifier_images *images,
                               struct ica_scratch *scratch)
{
    struct kinds self = {ica_cosine_scale_of(images->features), images->metric, 1, NULL};
    if (!self.metric) {
        return self;
    }
    self.scale.unrelated = UNRELATED_COSINE;
    self.stretch = images->siglip_dim > 0 ? hypot(1, (double)MODEL_WEIGHT) : 1;
    self.directions = ica_scratch_matrix(scratch, classifier->n_classes, self.metric->n);
    for (size_t c = 0; c < classifier->n_classes && !scratch->failed; c++) {
        map(&self, classifier->classes[c].mean, classifier->dim, self.directions[c]);
    }
    return self;
}

/* `mapped` is the vector's direction in the metric, if there is one. */
static bool is_of_kind(const struct sorting *self, size_t c, const float *vector,
                       const float *mapped)
{
    const struct kinds *kinds = &self->kinds;
    const float *mean = self->classifier->classes[c].mean;
    size_t dim = self->classifier->dim;
    if (!kinds->metric) {
        return ica_is_like(kinds->scale, vector, mean, dim);
    }
    return ica_dot(mapped, kinds->directions[c], kinds->metric->n) >=
           SAME_KIND_IN_METRIC * ica_narrowness(kinds->scale, ica_dot(mean, mean, dim));
}

static bool is_within_reach(const struct ica_learnt_class *class, const float *vector, size_t dim)
{
    return 1 - 2 * ica_dot(vector, class->mean, dim) + ica_dot(class->mean, class->mean, dim) <=
           (double)class->reach;
}

/* A lesson's classes are whole groups, whose reach is known. `mapped` is a buffer for the metric.
 */
static bool fits_any(const struct sorting *self, const float *vector, float mapped[])
{
    const struct ica_classifier *classifier = self->classifier;
    if (self->kinds.metric) {
        map(&self->kinds, vector, classifier->dim, mapped);
    }
    bool fits = false;
    for (size_t c = 0; c < classifier->n_classes && !fits; c++) {
        fits = is_within_reach(&classifier->classes[c], vector, classifier->dim) &&
               (self->lesson || is_of_kind(self, c, vector, mapped));
    }
    return fits;
}

static int32_t first_class(const struct sorting *self, size_t row)
{
    return self->lesson ? self->lesson->labels[self->table.images[row]] : ICA_NONE_OF_THESE;
}

/* An image leaves its first class only to follow a similar answer, so that users see why it moved.
 */
static int32_t choose(const struct sorting *self, size_t row, int32_t best, float mapped[])
{
    size_t image = self->table.images[row];
    const float *vector = self->table.ridge.rows[row];
    int32_t first = first_class(self, row);
    if (first == ICA_NONE_OF_THESE) {
        bool fits = self->guesses[image].label != ICA_NONE_OF_THESE ||
                    fits_any(self, self->lesson ? self->lesson->rows[image] : vector, mapped);
        return fits ? best : ICA_NONE_OF_THESE;
    }
    if (first == best || self->n_corrections == 0 ||
        self->lesson->sources[image] != ICA_LABEL_DRAFTED) {
        return first;
    }
    const struct ica_ridge *answers = &self->answers.ridge;
    for (size_t i = 0; i < answers->n; i++) {
        if (answers->classes[i] == (size_t)best &&
            ica_dot(vector, answers->rows[i], answers->dim) > SIMILAR) {
            return best;
        }
    }
    return first;
}

/* A softmax of the scores, which are overwritten. */
static void rank(double scores[], size_t n_classes, struct ica_guess *guess)
{
    double sharpness = SHARPNESS * log(1 + (double)n_classes);
    double top = 0;
    double total = 0;
    for (size_t i = 0; i < ICA_N_LIKELY && i < n_classes; i++) {
        size_t best = 0;
        for (size_t c = 0; c < n_classes; c++) {
            best = scores[c] > scores[best] ? c : best;
        }
        top = i == 0 ? scores[best] : top;
        for (size_t c = 0; i == 0 && c < n_classes; c++) {
            total += exp(sharpness * (scores[c] - top));
        }
        guess->likely[i] = (int32_t)best;
        guess->chances[i] = (float)(exp(sharpness * (scores[best] - top)) / total);
        scores[best] = -HUGE_VAL;
    }
}

static void guess_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct sorting *self = context;
    const struct ica_learnt_class *classes = self->classifier->classes;
    const struct ica_ridge *peers = &self->table.ridge;
    size_t n_classes = peers->n_classes;
    float *buffer = ica_scratch_array(scratch, n, peers->dim * sizeof *buffer);
    const float **weights = ica_scratch_array(scratch, n_classes, sizeof *weights);
    double *scores = ica_scratch_array(scratch, n, n_classes * sizeof *scores);
    float *mapped =
        ica_scratch_array(scratch, self->kinds.metric ? self->kinds.metric->n : 0, sizeof *mapped);
    double *votes = ica_scratch_array(scratch, n, n_classes * sizeof *votes);
    if (scratch->failed) {
        return;
    }
    for (size_t c = 0; c < n_classes; c++) {
        weights[c] = classes[c].weights;
    }
    ica_dot_block_fast(peers->rows + first, n, weights, n_classes, peers->dim, scores);
    if (peers->factor) {
        ica_ridge_score(peers, first, n, buffer, votes);
    }
    for (size_t i = 0; i < n; i++) {
        struct ica_guess *guess = &self->guesses[self->table.images[first + i]];
        for (size_t c = 0, at = i * n_classes; c < n_classes; c++, at++) {
            scores[at] += (double)classes[c].bias + PEER_WEIGHT * votes[at] +
                          (first_class(self, first + i) == (int32_t)c ? self->lead : 0);
        }
        rank(scores + i * n_classes, n_classes, guess);
        ica_guess_overrule(guess, choose(self, first + i, guess->likely[0], mapped));
    }
}

/* Guess by the classifier alone, and then with the votes of the images that got a class. */
static enum ica_status sort(struct sorting *self, struct ica_work work, struct ica_scratch *scratch,
                            struct ica_error *err)
{
    struct table *table = &self->table;
    size_t n = table->ridge.n;
    struct ica_block_loop loop = {n, ICA_RIDGE_BATCH, guess_block, self, .total_steps = 2 * n};
    enum ica_status status = ica_block_loop_run(&loop, work, err);
    if (status) {
        return status;
    }
    table->ridge.n = 0;
    for (size_t row = 0; row < n; row++) {
        int32_t label = self->guesses[table->images[row]].label;
        if (label != ICA_NONE_OF_THESE) {
            add_row(table, table->ridge.rows[row], table->images[row], (size_t)label);
        }
    }
    loop.n_rows = table->ridge.n;
    loop.first_step = loop.n_steps = n;
    /* New images may lack a class, whose mean then speaks for it. */
    for (size_t c = 0; c < self->classifier->n_classes && !self->lesson; c++) {
        add_row(table, self->classifier->classes[c].mean, SIZE_MAX, c);
    }
    status = ica_ridge_fit(&table->ridge, work, scratch, err);
    return status ? status : ica_block_loop_run(&loop, work, err);
}

enum ica_status ica_classifier_apply(const struct ica_classifier *self,
                                     const struct ica_classifier_images *images,
                                     struct ica_work work, int32_t labels[], float chances[],
                                     struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t n = images->features->n;
    struct sorting sorting = {.classifier = self,
                              .table = make_table(images, NULL, self->n_classes, &scratch)};
    sorting.guesses = ica_scratch_array(&scratch, n, sizeof *sorting.guesses);
    sorting.kinds = find_kinds(self, images, &scratch);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the classes");
    }
    clear_guesses(sorting.guesses, n);
    enum ica_status status = sort(&sorting, work, &scratch, err);
    for (size_t image = 0; image < n; image++) {
        labels[image] = sorting.guesses[image].label;
        chances[image] = sorting.guesses[image].chance;
    }
    ica_scratch_clear(&scratch);
    return status;
}

bool ica_classifier_lacks_kind(const struct ica_classifier *self,
                               const struct ica_classifier_images *images, const size_t rows[],
                               size_t n, struct ica_scratch *scratch)
{
    const struct ica_features *features = images->features;
    float *vector = ica_scratch_array(scratch, self->dim, sizeof *vector);
    float *mean = ica_scratch_array(scratch, self->dim, sizeof *mean);
    for (size_t i = 0; i < n && mean; i++) {
        const float *siglip = images->siglip_dim > 0 ? images->siglip[rows[i]] : NULL;
        if (images->siglip_dim > 0 && !siglip) {
            return false;
        }
        ica_classifier_join(features->embeddings + rows[i] * features->dim, features->dim, siglip,
                            images->siglip_dim, vector);
        for (size_t k = 0; k < self->dim; k++) {
            mean[k] += vector[k] / (float)n;
        }
    }
    if (!mean) {
        return false;
    }
    double spread = scatter_of(mean, n, self->dim) / (double)(n - 1);
    double least = HUGE_VAL;
    for (size_t c = 0; c < self->n_classes; c++) {
        const float *other = self->classes[c].mean;
        double square = ica_dot(other, other, self->dim);
        /* 1 - spread is the squared length of the kind's true mean, without the sample's noise. */
        double distance = 1 - spread + square - 2 * ica_dot(mean, other, self->dim);
        least = fmin(least, distance / fmax(spread, 1 - square));
    }
    return least > OTHER_KIND + CHANCE_DISTANCE / (double)n;
}

/* ---- Revising ---- */

/* The directions of the rows that have a class from at least this source. */
static struct table select_rows(const struct ica_lesson *lesson, enum ica_label_source least,
                                struct ica_scratch *scratch)
{
    struct table table = new_table(lesson->n, lesson->dim, lesson->n_classes, scratch);
    table.ridge.is_centred = true;
    for (size_t i = 0; i < lesson->n && !scratch->failed; i++) {
        if (lesson->labels[i] != ICA_NONE_OF_THESE && lesson->sources[i] >= least) {
            add_row(&table, lesson->directions[i], i, (size_t)lesson->labels[i]);
        }
    }
    return table;
}

/* Whether the row is as close to its class's mean as the members are on average. */
static bool is_typical(const struct table *table, size_t row, const struct ica_classifier *draft)
{
    const float *mean = draft->classes[table->classes[row]].mean;
    return ica_dot(table->ridge.rows[row], mean, draft->dim) >= ica_dot(mean, mean, draft->dim);
}

/* A class's mean counts as one example until a typical member is confirmed. After that it would
 * only hold on to the draft's errors. */
static void add_means(struct table *examples, const struct ica_classifier *draft)
{
    size_t n = examples->ridge.n;
    for (size_t c = 0; c < draft->n_classes; c++) {
        bool is_shown = false;
        for (size_t i = 0; i < n && !is_shown; i++) {
            is_shown = examples->classes[i] == c && is_typical(examples, i, draft);
        }
        if (!is_shown) {
            add_row(examples, draft->classes[c].mean, SIZE_MAX, c);
        }
    }
}

/* A few examples sort worse than finished labels, so the draft holds until answers contradict it.
 * Confirming typical images is no test of it. */
static void weigh_draft(struct sorting *self, const struct ica_classifier *draft)
{
    size_t n_tests = PRIOR_ANSWERS;
    for (size_t i = 0; i < self->answers.ridge.n; i++) {
        bool is_wrong = self->lesson->sources[self->answers.images[i]] == ICA_LABEL_CORRECTED;
        self->n_corrections += is_wrong;
        n_tests += is_wrong || !is_typical(&self->answers, i, draft);
    }
    double share = (double)self->n_corrections / (double)n_tests;
    double trust = self->lesson->is_by_aspect ? 1 : fmax(0, 1 - share / POOR_DRAFT);
    self->lead = fmax(LEAST_LEAD, FULL_LEAD * trust * trust);
}

/* The weights are for the directions, while the reaches need the rows as they are. */
static enum ica_status learn_lesson(struct ica_classifier *out, struct sorting *sorting,
                                    struct ica_work work, struct ica_scratch *memory,
                                    struct ica_error *err)
{
    const struct ica_lesson *lesson = sorting->lesson;
    struct table examples = select_rows(lesson, ICA_LABEL_CONFIRMED, memory);
    struct table members = select_rows(lesson, ICA_LABEL_DRAFTED, memory);
    enum ica_status status = outline(out, members.ridge, lesson->has_siglip, MARGIN, memory, err);
    if (status) {
        return status;
    }
    add_means(&examples, out);
    weigh_draft(sorting, out);
    for (size_t i = 0; i < members.ridge.n; i++) {
        members.ridge.rows[i] = lesson->rows[members.images[i]];
    }
    status = outline(out, members.ridge, lesson->has_siglip, MARGIN, memory, err);
    return status ? status : fit_weights(out, examples.ridge, work, err);
}

enum ica_status ica_classifier_revise(const struct ica_lesson *lesson, struct ica_work work,
                                      struct ica_guess guesses[], struct ica_error *err)
{
    clear_guesses(guesses, lesson->n);
    if (lesson->n_classes == 0) {
        return ICA_OK;
    }
    struct ica_scratch scratch = {0};
    struct ica_classifier classifier;
    struct sorting sorting = {&classifier, select_rows(lesson, ICA_LABEL_DRAFTED, &scratch),
                              guesses, lesson,
                              .answers = select_rows(lesson, ICA_LABEL_ANSWERED, &scratch)};
    for (size_t i = 0; i < lesson->n && !scratch.failed; i++) {
        if (lesson->labels[i] == ICA_NONE_OF_THESE) {
            add_row(&sorting.table, lesson->directions[i], i, 0);
        }
    }
    enum ica_status status = learn_lesson(&classifier, &sorting, work, &scratch, err);
    status = status ? status : sort(&sorting, work, &scratch, err);
    ica_scratch_clear(&scratch);
    return status;
}
