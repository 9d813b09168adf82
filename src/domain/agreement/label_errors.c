/* SPDX-License-Identifier: Apache-2.0 */
/* Finds label errors with a classifier that has not seen the image that it judges (ridge.h). A
 * softmax of its scores gives the probability of each true class. Some share of the labels is taken
 * to be replaced at random. That share and the softmax's sharpness are fitted to the given labels,
 * and Bayes' rule then says how likely each label is one of the replaced ones. */
#include "domain/agreement/label_errors.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/agreement/ridge.h"
#include "domain/clustering/block_loop.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/index_sort.h"

#define PENALTY 1.5 /* results are flat from 1 to 3 */

/* The sharpnesses that are tried, from 1/4 to 64 in quarter octaves. The least says that the
 * classes cannot be told apart. */
#define N_SHARPNESSES   33
#define LEAST_SHARPNESS 0.25

/* The prior on the share of wrong labels, as if these had been seen before. */
#define PRIOR_WRONG 0.3
#define PRIOR_RIGHT 9.7
#define EM_ROUNDS   50

struct search {
    struct ica_ridge ridge;        /* rows are sorted by label, then by content */
    struct ica_label_error *items; /* per row */
    int64_t *class_labels;         /* per class */
    double *leads; /* per row: the score of the likely class minus that of its own */
    double *fits;  /* N_SHARPNESSES x rows: the softmax's probability of the row's own class */
};

/* Choose the rows in an order that does not depend on that of the input. */
static enum ica_status choose_rows(struct search *search, const struct ica_features *images,
                                   const int64_t *labels, struct ica_scratch *memory,
                                   struct ica_error *err)
{
    const struct ica_features vectors = {
        .n = images->n, .dim = images->dim, .embeddings = images->embeddings};
    size_t *order = ica_scratch_array(memory, images->n, sizeof *order);
    size_t *classes = ica_scratch_array(memory, images->n, sizeof *classes);
    const float **rows = ica_scratch_array(memory, images->n, sizeof *rows);
    search->class_labels = ica_scratch_array(memory, images->n, sizeof *search->class_labels);
    if (memory->failed || !search->items || ica_canonical_order(&vectors, order, NULL) ||
        !ica_index_sort(order, images->n, ica_index_by_int64, labels)) {
        return ica_error_nomem(err, "the search for wrong labels");
    }
    size_t n = 0;
    size_t n_classes = 0;
    for (size_t i = 0; i < images->n; i++) {
        int64_t label = labels[order[i]];
        bool is_first = i == 0 || labels[order[i - 1]] != label;
        bool is_last = i + 1 == images->n || labels[order[i + 1]] != label;
        if (label == ICA_LABEL_NONE || (label >= 0 && !(is_first && is_last))) {
            search->class_labels[n_classes] = label;
            search->items[n] = (struct ica_label_error){.image = order[i], .label = label};
            rows[n] = images->embeddings + order[i] * images->dim;
            classes[n++] = n_classes;
            n_classes += is_last;
        }
    }
    search->ridge = (struct ica_ridge){.rows = rows,
                                       .classes = classes,
                                       .n = n,
                                       .dim = images->dim,
                                       .n_classes = n_classes,
                                       .penalty = PENALTY};
    return ICA_OK;
}

/* ---- What the classifier says ---- */

static double sharpness(size_t s)
{
    return LEAST_SHARPNESS * exp2((double)s / 4);
}

static void judge_row(const struct search *search, size_t row, const double *scores)
{
    const struct ica_ridge *ridge = &search->ridge;
    size_t own = ridge->classes[row];
    size_t rival = own == 0;
    double sums[N_SHARPNESSES] = {0};
    for (size_t c = 0; c < ridge->n_classes; c++) {
        bool is_rival = c != own && search->class_labels[c] != ICA_LABEL_NONE;
        rival = is_rival && scores[c] > scores[rival] ? c : rival;
        /* Twice the sharpness is the square, which saves most calls of exp(). */
        for (size_t first = 0; first < 4; first++) {
            double odds = exp(sharpness(first) * (scores[c] - scores[own]));
            for (size_t s = first; s < N_SHARPNESSES; s += 4) {
                sums[s] += odds;
                odds *= odds;
            }
        }
    }
    search->items[row].likely = search->class_labels[rival];
    search->leads[row] = scores[rival] - scores[own];
    for (size_t s = 0; s < N_SHARPNESSES; s++) {
        search->fits[s * ridge->n + row] = 1 / sums[s];
    }
}

static void judge_batch(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct search *search = context;
    const struct ica_ridge *ridge = &search->ridge;
    float *buffer = ica_scratch_array(scratch, n, ridge->dim * sizeof *buffer);
    double *scores = ica_scratch_array(scratch, n, ridge->n_classes * sizeof *scores);
    if (scratch->failed) {
        return;
    }
    ica_ridge_score(ridge, first, n, buffer, scores);
    for (size_t i = 0; i < n; i++) {
        judge_row(search, first + i, scores + i * ridge->n_classes);
    }
}

static enum ica_status judge_rows(struct search *search, struct ica_work work,
                                  struct ica_scratch *memory, struct ica_error *err)
{
    const size_t n = search->ridge.n;
    search->leads = ica_scratch_array(memory, n, sizeof *search->leads);
    search->fits = ica_scratch_array(memory, n, N_SHARPNESSES * sizeof *search->fits);
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = ICA_RIDGE_BATCH,
                                        .visit = judge_batch,
                                        .context = search,
                                        .first_step = n,
                                        .n_steps = n,
                                        .total_steps = 2 * n};
    return memory->failed ? ica_error_nomem(err, "the search for wrong labels")
                          : ica_block_loop_run(&loop, work, err);
}

/* ---- From that to probabilities ---- */

struct noise {
    const double *fits; /* per row, at one sharpness */
    double n_other_classes;
    double share; /* the fraction of all labels that are wrong */
    double log_likelihood;
};

/* The probability that the row has its label, and is of another class. */
static double chance_if_wrong(const struct noise *noise, size_t row)
{
    return noise->share * (1 - noise->fits[row]) / noise->n_other_classes;
}

static double chance_of_label(const struct noise *noise, size_t row)
{
    return chance_if_wrong(noise, row) + (1 - noise->share) * noise->fits[row];
}

/* Estimate the share of wrong labels by expectation maximisation. */
static struct noise fit_noise(const double *fits, size_t n, size_t n_classes)
{
    struct noise noise = {.fits = fits,
                          .n_other_classes = (double)(n_classes - 1),
                          .share = PRIOR_WRONG / (PRIOR_WRONG + PRIOR_RIGHT)};
    for (size_t round = 0; round < EM_ROUNDS; round++) {
        double n_wrong = PRIOR_WRONG;
        for (size_t row = 0; row < n; row++) {
            n_wrong += chance_if_wrong(&noise, row) / chance_of_label(&noise, row);
        }
        noise.share = n_wrong / ((double)n + PRIOR_WRONG + PRIOR_RIGHT);
    }
    noise.log_likelihood = PRIOR_WRONG * log(noise.share) + PRIOR_RIGHT * log(1 - noise.share);
    for (size_t row = 0; row < n; row++) {
        noise.log_likelihood += log(chance_of_label(&noise, row));
    }
    return noise;
}

/* A small set leaves the sharpness open, so each one counts by its likelihood. */
static void set_certainties(const struct search *search)
{
    const struct ica_ridge *ridge = &search->ridge;
    struct noise noises[N_SHARPNESSES];
    double weights[N_SHARPNESSES];
    double best = -HUGE_VAL;
    double total = 0;
    for (size_t s = 0; s < N_SHARPNESSES; s++) {
        noises[s] = fit_noise(search->fits + s * ridge->n, ridge->n, ridge->n_classes);
        best = fmax(best, noises[s].log_likelihood);
    }
    for (size_t s = 0; s < N_SHARPNESSES; s++) {
        weights[s] = exp(noises[s].log_likelihood - best);
        total += weights[s];
    }
    for (size_t row = 0; row < ridge->n; row++) {
        struct ica_label_error *item = &search->items[row];
        double sum = 0;
        for (size_t s = 0; s < N_SHARPNESSES; s++) {
            double fit = noises[s].fits[row];
            item->label_chance += weights[s] / total * fit;
            item->likely_chance +=
                weights[s] / total * fmin(fit * exp(sharpness(s) * search->leads[row]), 1);
            sum +=
                weights[s] * (chance_if_wrong(&noises[s], row) / chance_of_label(&noises[s], row));
        }
        item->certainty = sum / total;
    }
}

static int compare_errors(const void *context, size_t a, size_t b)
{
    const struct ica_label_error *errors = context;
    return (errors[a].certainty < errors[b].certainty) -
           (errors[a].certainty > errors[b].certainty);
}

static enum ica_status list_sorted(const struct ica_label_error *items, size_t n,
                                   struct ica_scratch *memory, struct ica_label_errors *errors,
                                   struct ica_error *err)
{
    const size_t *order = ica_index_order(n, compare_errors, items, memory);
    errors->items = ica_array_new(n, sizeof *errors->items);
    if (!order || !errors->items) {
        ica_label_errors_clear(errors);
        return ica_error_nomem(err, "a list of wrong labels");
    }
    for (; errors->n < n; errors->n++) {
        errors->items[errors->n] = items[order[errors->n]];
    }
    return ICA_OK;
}

enum ica_status ica_label_errors_find(const struct ica_features *images, const int64_t *labels,
                                      struct ica_work work, struct ica_label_errors *errors,
                                      struct ica_error *err)
{
    struct ica_scratch memory = {0};
    struct search search = {.items = ica_scratch_array(&memory, images->n, sizeof *search.items)};
    *errors = (struct ica_label_errors){0};
    enum ica_status status = choose_rows(&search, images, labels, &memory, err);
    if (!status && search.ridge.n_classes >= 2) {
        status = ica_ridge_fit(&search.ridge, work, &memory, err);
        status = status ? status : judge_rows(&search, work, &memory, err);
        if (!status) {
            set_certainties(&search);
            status = list_sorted(search.items, search.ridge.n, &memory, errors, err);
        }
    }
    ica_scratch_clear(&memory);
    return status == ICA_ECANCELLED
               ? ica_error_set(err, status, "The search for wrong labels was cancelled.")
               : status;
}

void ica_label_errors_clear(struct ica_label_errors *errors)
{
    free(errors->items);
    *errors = (struct ica_label_errors){0};
}
