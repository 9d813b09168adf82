/* SPDX-License-Identifier: Apache-2.0 */
/* Zero-shot classification of images into categories, each described by prompts (text embeddings).
 *
 * An image's logit for a category is that of its best prompt. Then a few rounds, as in k-means, add
 * its cosine to the mean of the category's other members.
 *
 * The user's own names have no prompt for "Other photos". So an image goes there if it falls too
 * far short of its category's best images, and the more readily the more it resembles those that
 * did. But it stays if it looks like the images that were placed: then the names divide one kind of
 * image, such as solar cells by their defects, and a low logit only shows that SigLIP is unsure.
 *
 * The constants were chosen on the development sets that bench/quality.md lists. */
#include "domain/themes/classification.h"

#include <math.h>
#include <string.h>

#include "domain/clustering/auto/visual_groups.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/canonical_order.h"
#include "domain/description/thresholds.h"
#include "domain/description/zero_shot/estimator.h"
#include "domain/vectors/dot.h"

/* These values were adjusted one by one to correct wrong results; no tool fits them. */
#define ROUNDS         5
#define TYPICAL_COSINE 0.3 /* a member's cosine to the mean of the others */
#define MEMBER_PRIOR   0.8
#define TYPICAL_LOGIT  (-4.0) /* an image's logit for the mean of all names */
/* A category's bar (the logit that an image needs to fit it) is BAR_SLOPE times the mean of its
 * few highest logits, less BAR_SLACK. */
#define BAR_SLOPE      0.4
#define BAR_SLACK      0.5
#define LOWEST_BAR     1.0
#define SUPPORT_WEIGHT 6.0
/* All bars follow the log of the share of other photos, between these shares. */
#define OTHER_PRIOR  2.0
#define FEW_OTHERS   0.05
#define MANY_OTHERS  0.5
#define ALIKE_COSINE 0.85 /* an image looks like others from this cosine to their mean */
/* Up to this logit, plus the log of the number of names, the best name matches only by chance. */
#define CHANCE_LOGIT (-2.5)
/* Estimated embeddings hardly know colours, so beside them the pixels weigh this much more. */
#define ESTIMATE_PIXEL_WEIGHT 12.0
#define NEUTRAL_SHARE 0.15 /* a colour with this share of the pixels neither gains nor loses */
#define BLOCK         ICA_ESTIMATE_BLOCK

/* `pull` is the weight of the cosine to the members. Images are close if their subjects are, which
 * says little about colour or light. */
static const struct rule {
    double pull;
    enum { ANY_PHOTOS, ONLY_PEOPLE, NO_PEOPLE } applies_to;
    double min_confidence; /* a category with a lower mean confidence is dropped */
} rules[] = {
    [ICA_ASPECT_SUBJECT] = {4, ANY_PHOTOS, 0},    [ICA_ASPECT_COLOUR] = {0, NO_PEOPLE, 0},
    [ICA_ASPECT_SETTING] = {2, ANY_PHOTOS, 0.53}, [ICA_ASPECT_ACTIVITY] = {4, ONLY_PEOPLE, 0},
    [ICA_ASPECT_STYLE] = {0, ANY_PHOTOS, 0},      [ICA_ASPECT_TIME_OF_DAY] = {0, ANY_PHOTOS, 0},
};

/* A category's statistics over the set. */
struct tally {
    double bar;    /* the logit below which an image does not fit */
    double square; /* the squared length of the sum of its members' vectors */
    size_t n_members;
};

struct job {
    const struct ica_classification *input;
    struct rule rule;
    bool has_own_names;
    size_t n, n_categories, dim;
    size_t *order;     /* rows sorted by content; all sums use this order */
    float **vectors;   /* per row its embedding; later centred and of length 1 */
    double *mean_name; /* the mean embedding of the vocabulary's names */
    float *logits;     /* n x n_categories */
    int32_t *labels;
    float *confidences;
    struct tally *tallies;
    float **sums;   /* per category, the sum of its members' vectors */
    bool *is_alike; /* per row: it looks like the placed images, and so is never rejected */
    int round;
    double bar_shift;
};

/* The products of `n` rows' vectors with the columns, row by row. NULL when out of memory. */
static double *multiply(const struct job *job, size_t first, size_t n, const float *const columns[],
                        size_t n_columns, struct ica_scratch *scratch)
{
    double *products = ica_scratch_array(scratch, n * n_columns, sizeof *products);
    if (products && n_columns > 0) {
        ica_dot_block_fast((const float *const *)job->vectors + first, n, columns, n_columns,
                           job->dim, products);
    }
    return products;
}

/* ---- Comparing images with prompts ---- */

static double logit_of(const struct job *job, size_t row, size_t index, const double cosines[])
{
    const struct ica_category *category = &job->input->categories->items[index];
    const float *nouns = job->input->coloured_nouns ? job->input->coloured_nouns[row] : NULL;
    double logit = category->floor;
    for (size_t i = 0; i < category->n_prompts; i++) {
        logit = fmax(logit, ICA_LOGIT_PER_COSINE * cosines[i] + category->offsets[i]);
    }
    if (nouns && category->n_prompts > 0) { /* "a red object" and "red shoes" count equally */
        double cosine = ica_dot(job->vectors[row], nouns + index * job->dim, job->dim);
        logit += (ICA_LOGIT_PER_COSINE * cosine + category->offsets[0] - logit) / 2;
    }
    if (category->colour == ICA_COLOUR_COUNT) {
        return logit;
    }
    double share = job->input->images.colours[row].share[category->colour];
    double weight = job->input->images.siglip[row] ? 1 : ESTIMATE_PIXEL_WEIGHT;
    return logit + weight * (sqrt(share) - sqrt(NEUTRAL_SHARE));
}

static void find_mean_name(const struct job *job)
{
    const struct ica_vocabulary *vocabulary = job->input->images.tree->vocabulary;
    for (size_t i = 0; i < vocabulary->n_names; i++) {
        if (vocabulary->entries[i].embedding) {
            ica_add_scaled(job->mean_name, vocabulary->entries[i].embedding,
                           1 / (double)vocabulary->n_names, job->dim);
        }
    }
}

/* Some images, such as studio shots, are far from every text and would pass no bar. */
static double lift_of(const struct job *job, size_t row)
{
    double logit =
        ICA_LOGIT_PER_COSINE * ica_dot_mixed(job->mean_name, job->vectors[row], job->dim);
    return job->has_own_names ? fmax(0, TYPICAL_LOGIT - logit) : 0;
}

static void score_block(void *context, size_t first, size_t n, const float embeddings[],
                        struct ica_scratch *scratch)
{
    const struct job *job = context;
    const float *const *siglip = job->input->images.siglip;
    double lifts[BLOCK] = {0};
    memcpy(job->vectors[first], embeddings, n * job->dim * sizeof *embeddings);
    for (size_t row = first; row < first + n; row++) {
        if (siglip[row]) { /* the estimator's smoothing would mix the colours of similar things */
            (void)ica_unit_length(siglip[row], job->dim, job->vectors[row]);
        }
        lifts[row - first] = lift_of(job, row);
    }
    for (size_t c = 0; c < job->n_categories; c++) {
        const struct ica_category *category = &job->input->categories->items[c];
        const double *cosines =
            multiply(job, first, n, category->prompts, category->n_prompts, scratch);
        for (size_t i = 0; i < n && cosines; i++) {
            job->logits[(first + i) * job->n_categories + c] =
                (float)(lifts[i] + logit_of(job, first + i, c, cosines + i * category->n_prompts));
        }
    }
}

static double find_bar(const struct job *job, size_t category)
{
    double best[ICA_MIN_GROUP] = {0};
    for (size_t row = 0; row < job->n; row++) {
        double logit = job->logits[row * job->n_categories + category];
        for (size_t k = 0; k < ICA_MIN_GROUP && logit > best[ICA_MIN_GROUP - 1]; k++) {
            double lower = fmin(best[k], logit);
            best[k] = fmax(best[k], logit);
            logit = lower;
        }
    }
    double bar = -BAR_SLACK;
    for (size_t k = 0; k < ICA_MIN_GROUP; k++) {
        bar += BAR_SLOPE * best[k] / ICA_MIN_GROUP;
    }
    return fmax(bar, LOWEST_BAR);
}

/* ---- Comparing images with each other -------------------------------------------------------- */

/* `centre` starts all zero. */
static void centre_vectors(const struct job *job, double centre[])
{
    for (size_t i = 0; i < job->n; i++) {
        ica_add_scaled(centre, job->vectors[job->order[i]], 1 / (double)(job->n + ICA_CENTRE_PRIOR),
                       job->dim);
    }
    for (size_t row = 0; row < job->n; row++) {
        for (size_t k = 0; k < job->dim; k++) {
            job->vectors[row][k] -= (float)centre[k];
        }
        (void)ica_unit_length(job->vectors[row], job->dim, job->vectors[row]);
    }
}

/* Where nearly everything fits, a weak match is likelier a poor photo than a foreign one. The bars
 * are unchanged if a third of the images fit nothing, which is also the prior for tiny sets. */
static void shift_bars(struct job *job, double n_others)
{
    double share = (n_others + 1) / ((double)job->n + 3);
    job->bar_shift = OTHER_PRIOR * log(3 * fmin(fmax(share, FEW_OTHERS), MANY_OTHERS));
}

/* `sum` is working memory. */
static void tally_members(struct job *job, double sum[])
{
    for (size_t c = 0; c < job->n_categories; c++) {
        size_t n_members = 0;
        memset(sum, 0, job->dim * sizeof *sum);
        for (size_t i = 0; i < job->n; i++) {
            if (job->labels[job->order[i]] == (int32_t)c) {
                ica_add_scaled(sum, job->vectors[job->order[i]], 1, job->dim);
                n_members++;
            }
        }
        for (size_t k = 0; k < job->dim; k++) {
            job->sums[c][k] = (float)sum[k];
        }
        job->tallies[c].square = ica_dot(job->sums[c], job->sums[c], job->dim);
        job->tallies[c].n_members = n_members;
        if (c == ICA_OTHER_CATEGORY) {
            shift_bars(job, (double)n_members);
        }
    }
}

/* While no image is placed, all of them stand in. Estimates are too close to each other to tell. */
static bool is_example(const struct job *job, size_t row)
{
    bool any_placed = job->round > 0 && job->tallies[ICA_OTHER_CATEGORY].n_members < job->n;
    return job->input->images.siglip[row] &&
           (!any_placed || job->labels[row] != ICA_OTHER_CATEGORY);
}

static double best_logit(const struct job *job, size_t row)
{
    double best = -HUGE_VAL;
    for (size_t c = 0; c < job->n_categories; c++) {
        best = fmax(best, (double)job->logits[row * job->n_categories + c]);
    }
    return best;
}

/* Mark the images that look like the other placed ones. They are judged together: one mug that was
 * placed among "cats" by chance must not bring all mugs along. `sum` is working memory. */
static void find_lookalikes(const struct job *job, double sum[])
{
    const float *const *siglip = job->input->images.siglip;
    size_t n_examples = 0;
    memset(sum, 0, job->dim * sizeof *sum);
    for (size_t i = 0; i < job->n; i++) {
        const float *embedding = siglip[job->order[i]];
        if (is_example(job, job->order[i])) {
            ica_add_scaled(sum, embedding, 1 / sqrt(ica_dot(embedding, embedding, job->dim)),
                           job->dim);
            n_examples++;
        }
    }
    double square = 0;
    for (size_t k = 0; k < job->dim; k++) {
        square += sum[k] * sum[k];
    }
    double chance = CHANCE_LOGIT + log((double)(job->n_categories - 1));
    double surplus = 0;
    for (size_t i = 0; i < job->n; i++) {
        size_t row = job->order[i];
        size_t own = is_example(job, row);
        job->is_alike[row] = false;
        if (siglip[row] && n_examples > own) {
            double product = ica_dot_mixed(sum, siglip[row], job->dim) /
                             sqrt(ica_dot(siglip[row], siglip[row], job->dim));
            job->is_alike[row] = product - (double)own >
                                 ALIKE_COSINE * sqrt(square + (double)own * (1 - 2 * product));
        }
        surplus += job->is_alike[row] ? best_logit(job, row) - chance : 0;
    }
    if (surplus < 0) {
        memset(job->is_alike, 0, job->n * sizeof *job->is_alike);
    }
}

static size_t highest(const double values[], size_t n)
{
    size_t best = 0;
    for (size_t i = 1; i < n; i++) {
        best = values[i] > values[best] ? i : best;
    }
    return best;
}

/* How much the bar is lowered, by the share of an image's best names that the category covers.
 * "People" matches most of its images weakly, while "dresses" matches a shirt well. */
static double support(const struct job *job, size_t row, size_t category)
{
    const struct ica_category *item = &job->input->categories->items[category];
    const bool *covers = item->covers;
    double sum = 0;
    for (size_t i = 0; covers && i < job->input->scores[row].n; i++) {
        const struct ica_name_scores *scores = &job->input->scores[row];
        sum += covers[scores->names[i]] ? (double)scores->shares[i] : 0;
    }
    double amount = covers ? SUPPORT_WEIGHT * (sqrt(sum) - sqrt(ICA_SOME_SUPPORT)) : 0;
    return item->is_typed ? fmax(amount, 0) : amount;
}

/* An image's cosine to a category's other members, from its product with their sum. The 1 stands
 * for one more member. Each of the user's names gets one that resembles the image, or a large class
 * would swallow the small ones beside it. */
static double cosine_to_members(const struct job *job, size_t row, size_t category, double product)
{
    double own = job->labels[row] == (int32_t)category;
    double prior = job->has_own_names && category != ICA_OTHER_CATEGORY ? MEMBER_PRIOR : 0;
    return (product - own + prior) /
           sqrt(job->tallies[category].square + own * (1 - 2 * product) + 1);
}

/* Replace a row's products with the categories' sums by its scores for them. */
static void weigh(const struct job *job, size_t row, double values[])
{
    bool has_members = job->round > 0;
    double to_others =
        has_members ? cosine_to_members(job, row, ICA_OTHER_CATEGORY, values[ICA_OTHER_CATEGORY])
                    : 0;
    for (size_t c = 0; c < job->n_categories; c++) {
        double cosine = has_members && c != ICA_OTHER_CATEGORY
                            ? cosine_to_members(job, row, c, values[c])
                            : TYPICAL_COSINE;
        values[c] = (double)job->logits[row * job->n_categories + c] +
                    job->rule.pull * (cosine - TYPICAL_COSINE);
    }
    if (job->has_own_names && !job->is_alike[row]) {
        size_t best = highest(values, job->n_categories);
        values[ICA_OTHER_CATEGORY] = job->tallies[best].bar + job->bar_shift -
                                     support(job, row, best) + job->rule.pull * to_others;
    }
}

/* In a catalogue of garments, a person is there to show one. */
static bool is_catalogue(const struct job *job)
{
    size_t n_garments = 0;
    for (size_t row = 0; row < job->n; row++) {
        n_garments += (double)job->input->scores[row].clothing >= ICA_LIKELY_SUPPORT;
    }
    return 2 * n_garments > job->n;
}

static bool applies(const struct job *job, size_t row)
{
    return !ica_features_is_blank(job->input->images.features, row) &&
           (job->rule.applies_to == ANY_PHOTOS ||
            job->input->scores[row].shows_person == (job->rule.applies_to == ONLY_PEOPLE));
}

static void assign(const struct job *job, size_t row, const double values[])
{
    if (!applies(job, row)) {
        job->labels[row] = ICA_OTHER_CATEGORY;
        job->confidences[row] = 1;
        return;
    }
    size_t best = highest(values, job->n_categories);
    double total = 0;
    for (size_t c = 0; c < job->n_categories; c++) {
        total += exp(values[c] - values[best]);
    }
    job->labels[row] =
        *job->input->categories->items[best].name ? (int32_t)best : ICA_OTHER_CATEGORY;
    job->confidences[row] = (float)(1 / total);
}

static void assign_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct job *job = context;
    double *products =
        multiply(job, first, n, (const float *const *)job->sums, job->n_categories, scratch);
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        double *values = products + i * job->n_categories;
        weigh(job, first + i, values);
        assign(job, first + i, values);
    }
}

/* ---- The classification ---- */

/* `sum` is working memory. */
static enum ica_status refine(struct job *job, struct ica_work work, double sum[],
                              struct ica_error *err)
{
    for (size_t c = 0; c < job->n_categories && job->has_own_names; c++) {
        job->tallies[c].bar = find_bar(job, c);
    }
    const struct ica_block_loop loop = {.n_rows = job->n,
                                        .block_rows = BLOCK,
                                        .visit = assign_block,
                                        .context = job,
                                        .n_steps = job->n,
                                        .total_steps = job->n};
    if (job->rule.applies_to == NO_PEOPLE && is_catalogue(job)) {
        job->rule.applies_to = ANY_PHOTOS;
    }
    centre_vectors(job, sum);
    shift_bars(job, 0);
    for (;;) {
        if (job->has_own_names) {
            find_lookalikes(job, sum);
        }
        enum ica_status status = ica_block_loop_run(&loop, work, err);
        if (status || job->round == ROUNDS || job->rule.pull == 0) {
            return status;
        }
        job->round++;
        tally_members(job, sum);
    }
}

static void drop_doubtful_values(const struct job *job)
{
    double surplus[1 + ICA_MAX_CATEGORIES] = {0};
    for (size_t i = 0; i < job->n; i++) {
        size_t row = job->order[i];
        surplus[job->labels[row]] += (double)job->confidences[row] - job->rule.min_confidence;
    }
    for (size_t row = 0; row < job->n; row++) {
        job->labels[row] = surplus[job->labels[row]] < 0 ? ICA_OTHER_CATEGORY : job->labels[row];
    }
}

enum ica_status ica_classify(const struct ica_classification *input, struct ica_work work,
                             int32_t labels[], float confidences[], struct ica_error *err)
{
    const struct ica_scoring *images = &input->images;
    struct ica_scratch scratch = {0};
    struct job job = {.input = input,
                      .rule = rules[input->categories->aspect],
                      .has_own_names = input->categories->aspect == ICA_ASPECT_SUBJECT,
                      .n = images->features->n,
                      .n_categories = input->categories->n,
                      .dim = images->tree->vocabulary->dim};
    job.labels = labels;
    job.confidences = confidences;
    job.order = ica_scratch_array(&scratch, job.n, sizeof *job.order);
    job.vectors = ica_scratch_matrix(&scratch, job.n, job.dim);
    job.logits = ica_scratch_array(&scratch, job.n, job.n_categories * sizeof *job.logits);
    job.tallies = ica_scratch_array(&scratch, job.n_categories, sizeof *job.tallies);
    job.sums = ica_scratch_matrix(&scratch, job.n_categories, job.dim);
    job.is_alike = ica_scratch_array(&scratch, job.n, sizeof *job.is_alike);
    job.mean_name = ica_scratch_array(&scratch, job.dim, sizeof *job.mean_name);
    double *sum = ica_scratch_array(&scratch, job.dim, sizeof *sum);
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the categories")
                                            : ica_canonical_order(images->features, job.order, err);
    if (!status) {
        find_mean_name(&job);
        const struct ica_embedding_reader reader = {score_block, &job};
        status = ica_name_scores_compute(images, &reader, work, input->stale_scores, err);
    }
    status = status ? status : refine(&job, work, sum, err);
    if (!status) {
        drop_doubtful_values(&job);
    }
    ica_scratch_clear(&scratch);
    return status;
}
