/* SPDX-License-Identifier: Apache-2.0 */
/* Zero-shot classification: scores each image against the vocabulary's names, by its SigLIP
 * embedding or an estimate of it.
 *
 * An image's shares are a softmax over its best names, times the probability that any name fits.
 * These rules change the logits first:
 *
 * - A festival or landmark is a prior claim about the date or position. Without either it must
 *   overcome a penalty, and a far larger one if they disagree or the embedding is an estimate.
 * - An estimate of an unfamiliar picture drifts towards the many names of wild animals, which is an
 *   insult if it shows a person. The default model's classifier must see an animal too.
 * - Breeds would fill the list of every dog and leave no room for what the dog does, so only the
 *   best one stays.
 * - If a person is the subject, the names of animals and objects are out.
 *
 * The constants were chosen on half of Flickr8k and on three blogs (bench/quality.md). */
#include "domain/description/zero_shot/name_scores.h"

#include <math.h>

#include "base/random.h"
#include "base/top_k.h"
#include "base/vector_units.h"
#include "domain/clustering/block_loop.h"
#include "domain/description/thresholds.h"
#include "domain/description/zero_shot/estimator.h"
#include "domain/description/zero_shot/shortlist.h"
#include "domain/vectors/dot.h"
#include "domain/vectors/row_packs.h"

#define SHARPNESS             0.8 /* below 1, because several names can be true at once */
#define N_BEST                32  /* the rest of the list is for the classifier's names */
#define UNUSABLE_PENALTY      2.0
#define UNCONFIRMED_PENALTY   4.0
#define CONTRADICTED_PENALTY  10.0
#define ANIMAL_PROBABILITY    0.6  /* animals are penalised below this */
#define PEOPLE_WEIGHT         1.5  /* scales the people classifier's log-odds */
#define PERSON_SHARE          0.15 /* share of the evidence that makes a person the subject */
#define CLOTHING_SHARE        0.6 /* with more, the person is a model and the garment the subject */
#define CLASS_WEIGHT          0.1 /* the classifier's share of the evidence */
#define ESTIMATE_CLASS_WEIGHT 0.2
#define MIN_CLASS_PROBABILITY 0.05F
#define N_HASHES              4 /* per name, so that one collision does not make two names equal */

/* The log-odds that any name fits an image, from tools/training/fit_search.py. Its best names count
 * against its mean logit, since a blurred image is close to every text and a studio shot to none.
 */
static const struct fit {
    double best, mean, constant;
} real_fit = {1.45, -0.76, -11.99}, estimate_fit = {0.50, -0.35, -3.25};

struct candidate {
    uint16_t name;
    double logit;
};

struct job {
    const struct ica_scoring *scoring;
    struct ica_name_columns shallow;
    struct ica_name_columns everyday;   /* estimates cannot tell specific names apart */
    struct ica_shortlister shortlister; /* scores a large set's everyday names */
    const float **preferred;
    struct ica_estimator *estimator;
    struct ica_name_scores *out;
    const struct ica_embedding_reader *reader;
};

static int best_first(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    return a->logit != b->logit ? (a->logit > b->logit ? -1 : 1) : (int)a->name - (int)b->name;
}

double ica_name_penalty(const struct ica_name *name, enum ica_confirmation verdict)
{
    if (name->condition.kind == ICA_CONDITION_NONE) {
        /* "Couple" or "tourist" would take the evidence of names that descriptions may use. */
        bool is_unusable = name->is_person && !name->is_sayable && name->subject == ICA_NO_NAME;
        return is_unusable ? UNUSABLE_PENALTY : 0;
    }
    return verdict == ICA_CONFIRMED     ? 0
           : verdict == ICA_UNCONFIRMED ? UNCONFIRMED_PENALTY
                                        : CONTRADICTED_PENALTY;
}

static double penalty(const struct ica_name *name, const struct ica_capture *capture,
                      bool is_estimate)
{
    enum ica_confirmation verdict = ica_condition_check(&name->condition, capture);
    return ica_name_penalty(name,
                            is_estimate && verdict == ICA_UNCONFIRMED ? ICA_CONTRADICTED : verdict);
}

static void list_if(bool is_member, size_t name, struct ica_name_list *list)
{
    list->names[list->n] = (uint16_t)name;
    list->n += is_member;
}

struct ica_name_columns ica_name_columns_new(const struct ica_name_tree *tree, size_t n,
                                             struct ica_scratch *scratch)
{
    const float *zeros = ica_scratch_array(scratch, tree->vocabulary->dim, sizeof *zeros);
    struct ica_name_columns out = {
        .tree = tree,
        .n = n,
        .embeddings = ica_scratch_array(scratch, n, sizeof *out.embeddings),
        .biases = ica_scratch_array(scratch, n, sizeof *out.biases),
        .themes = ica_scratch_array(scratch, n, sizeof *out.themes),
        .penalised.names = ica_scratch_array(scratch, n, sizeof(uint16_t)),
        .breeds.names = ica_scratch_array(scratch, n, sizeof(uint16_t)),
        .wild_animals.names = ica_scratch_array(scratch, n, sizeof(uint16_t)),
        .persons.names = ica_scratch_array(scratch, n, sizeof(uint16_t)),
        .people_themes.names = ica_scratch_array(scratch, n, sizeof(uint16_t)),
    };
    for (size_t i = 0; i < n && !scratch->failed; i++) {
        const struct ica_name *name = &tree->names[i];
        out.embeddings[i] = name->embedding ? name->embedding : zeros;
        out.biases[i] = name->embedding ? name->bias : HUGE_VALF;
        out.themes[i] = name->theme;
        list_if(ica_name_penalty(name, ICA_CONTRADICTED) > 0, i, &out.penalised);
        list_if(name->level == ICA_CONCEPT_BREED, i, &out.breeds);
        list_if(name->is_animal && !name->is_pet, i, &out.wild_animals);
        list_if(name->is_person, i, &out.persons);
        list_if(tree->themes[name->theme].is_people, i, &out.people_themes);
    }
    return out;
}

static void add_to_logits(struct ica_name_list list, double amount, double logits[])
{
    for (size_t i = 0; i < list.n; i++) {
        logits[list.names[i]] += amount;
    }
}

static bool has_classes(const struct ica_scoring *scoring)
{
    size_t n = scoring->features->n_classes;
    return n > 0 && n <= scoring->tree->n_classes;
}

static double animal_penalty(const struct ica_scoring *scoring, size_t row)
{
    const struct ica_name_tree *tree = scoring->tree;
    size_t n_classes = scoring->features->n_classes;
    const float *probabilities = scoring->features->probabilities + row * n_classes;
    double animal = 0;
    for (size_t c = 0; c < n_classes; c++) {
        uint16_t name = tree->class_names[c];
        animal += name != ICA_NO_NAME && tree->names[name].is_animal ? (double)probabilities[c] : 0;
    }
    return CONTRADICTED_PENALTY * fmax(0, 1 - animal / ANIMAL_PROBABILITY);
}

static bool is_ruled_out(const struct ica_name_tree *tree, const struct ica_name_scores *scores,
                         uint16_t name)
{
    return scores->shows_person && tree->themes[tree->names[name].theme].is_things;
}

/* The other names of the best breed's theme are raised to within ICA_CLEAR_LEAD of
 * it; lowering it instead would turn Chihuahuas into foxes. */
void ica_keep_best_breed(const struct ica_name_columns *columns, double logits[])
{
    struct candidate breed = {.logit = -HUGE_VAL};
    for (size_t b = 0; b < columns->breeds.n; b++) {
        uint16_t i = columns->breeds.names[b];
        breed = logits[i] > breed.logit ? (struct candidate){i, logits[i]} : breed;
        logits[i] = -HUGE_VAL;
    }
    uint16_t theme = columns->themes[breed.name];
    double gap = HUGE_VAL;
    for (size_t i = 0; i < columns->tree->n_everyday; i++) {
        gap = columns->themes[i] == theme ? fmin(gap, breed.logit - logits[i]) : gap;
    }
    for (size_t i = 0; i < columns->tree->n_everyday && gap > ICA_CLEAR_LEAD; i++) {
        logits[i] += columns->themes[i] == theme ? gap - ICA_CLEAR_LEAD : 0;
    }
    logits[breed.name] = breed.logit;
}

/* By insertion, which beats a heap for so short a list. Returns how many there are. */
static size_t find_best(const struct ica_name_tree *tree, const double logits[], size_t n,
                        const struct ica_name_scores *scores, struct candidate best[N_BEST])
{
    size_t n_best = 0;
    double bar = -HUGE_VAL;

#pragma GCC unroll 4
    for (size_t i = 0; i < n; i++) {
        if (__builtin_expect(logits[i] > bar, false) && !is_ruled_out(tree, scores, (uint16_t)i)) {
            size_t at = n_best < N_BEST ? n_best++ : N_BEST - 1;
            for (; at > 0 && best[at - 1].logit < logits[i]; at--) {
                best[at] = best[at - 1];
            }
            best[at] = (struct candidate){(uint16_t)i, logits[i]};
            bar = n_best < N_BEST ? bar : best[N_BEST - 1].logit;
        }
    }
    return n_best;
}

void ica_list_best_names(const struct ica_name_tree *tree, const double logits[], size_t n,
                         double weight, struct ica_name_scores *out)
{
    struct candidate best[N_BEST];
    size_t n_best = find_best(tree, logits, n, out, best);
    double highest = n_best > 0 ? best[0].logit : -HUGE_VAL;
    double total = 0;
    for (size_t i = 0; i < n_best; i++) {
        total += exp(SHARPNESS * (best[i].logit - highest));
    }
    const struct fit *fit = out->is_estimate ? &estimate_fit : &real_fit;
    double odds = fit->best * (SHARPNESS * highest + log(total)) +
                  fit->mean * (double)out->mean_logit + fit->constant;
    weight /= 1 + exp(-odds);
    out->n = (uint16_t)n_best;
    for (size_t i = 0; i < n_best; i++) {
        out->names[i] = best[i].name;
        out->shares[i] = (float)(weight * exp(SHARPNESS * (best[i].logit - highest)) / total);
    }
}

static void add_classes(const struct ica_name_tree *tree, const float probabilities[],
                        size_t n_classes, double weight, struct ica_name_scores *out)
{
    for (size_t c = 0; c < n_classes && out->n < ICA_MAX_SCORED_NAMES; c++) {
        uint16_t name = tree->class_names[c];
        if (probabilities[c] >= MIN_CLASS_PROBABILITY && name != ICA_NO_NAME &&
            !is_ruled_out(tree, out, name)) {
            out->names[out->n] = name;
            out->shares[out->n++] = (float)(weight * (double)probabilities[c]);
        }
    }
}

static void list_names(const struct ica_scoring *scoring, size_t row, const double logits[],
                       size_t n, struct ica_name_scores *out)
{
    const struct ica_features *features = scoring->features;
    double weight = out->is_estimate ? ESTIMATE_CLASS_WEIGHT : CLASS_WEIGHT;
    ica_list_best_names(scoring->tree, logits, n, has_classes(scoring) ? 1 - weight : 1, out);
    if (has_classes(scoring)) {
        add_classes(scoring->tree, features->probabilities + row * features->n_classes,
                    features->n_classes, weight, out);
    }
}

struct subjects {
    double people;
    double clothing;
    double pets;
};

/* The fractions of an image's listed evidence for people, clothing and pets. */
static struct subjects weigh_subjects(const struct ica_name_tree *tree,
                                      const struct ica_name_scores *scores)
{
    struct subjects sums = {0};
    double total = 0;
    for (size_t i = 0; i < scores->n; i++) {
        const struct ica_name *name = &tree->names[scores->names[i]];
        double share = (double)scores->shares[i];
        sums.people += name->is_person ? share : 0;
        sums.clothing += name->is_clothing ? share : 0;
        sums.pets += name->is_pet ? share : 0;
        total += share;
    }
    return (struct subjects){sums.people / total, sums.clothing / total, sums.pets / total};
}

double ica_people_prior(const struct ica_name_tree *tree, const struct ica_name *name, double odds)
{
    return (odds > 0 ? tree->themes[name->theme].is_people : name->is_person) ? PEOPLE_WEIGHT * odds
                                                                              : 0;
}

/* Text prompts are poor at telling whether anybody is there: an empty slope matches "people on a
 * snowy mountain", and a boy with a snake "pythons". So a trained classifier adds its log-odds to
 * the logits, and may decide alone. It is not trusted that far with pets, whose play
 * it takes for sport. */
static void detect_people(const struct ica_scoring *scoring, const struct ica_name_columns *columns,
                          size_t row, const float *embedding, double logits[],
                          struct ica_name_scores *out)
{
    const struct ica_name_tree *tree = scoring->tree;
    const struct ica_weight_rows *people = &tree->vocabulary->people;
    double odds = ica_dot(embedding, people->weights, people->dim) + (double)people->biases[0];
    add_to_logits(odds > 0 ? columns->people_themes : columns->persons, PEOPLE_WEIGHT * odds,
                  logits);
    out->people_odds = (float)odds;
    list_names(scoring, row, logits, columns->n, out);
    const struct subjects subjects = weigh_subjects(tree, out);
    out->shows_person =
        subjects.people >= PERSON_SHARE || (odds > 0 && subjects.pets < ICA_MAIN_SUPPORT);
    if (out->shows_person) {
        list_names(scoring, row, logits, columns->n, out);
    }
}

/* The user's names compete with each other, and with the best of the tree's, whose logit is
 * `rival`. They have no bias, which is their head start. An estimate matches some name of a long
 * list by chance, so it loses that. */
static void list_preferred(const float cosines[], size_t n, double rival,
                           struct ica_name_scores *out)
{
    struct candidate best[ICA_MAX_PREFERRED];
    struct ica_top_k top = {best, 0, ICA_MAX_PREFERRED, sizeof *best, best_first};
    double total = 1;
    rival += out->is_estimate ? log((double)n + 1) / 3 : 0;
    for (size_t i = 0; i < n; i++) {
        ica_top_k_offer(&top, &(struct candidate){
                                  (uint16_t)i, ICA_LOGIT_PER_COSINE * (double)cosines[i] - rival});
    }
    for (size_t i = 0; i < top.n; i++) {
        total += exp(best[i].logit);
    }
    for (size_t i = 0; i < top.n; i++) {
        out->preferred[i] =
            (struct ica_preferred_share){best[i].name, (float)(exp(best[i].logit) / total)};
    }
}

struct ica_name_scores ica_name_scores_of_classes(const struct ica_scoring *scoring, size_t row)
{
    const struct ica_features *features = scoring->features;
    struct ica_name_scores out = {
        .colours = ica_subject_colours_find(scoring->tree, NULL, &scoring->colours[row]),
        .is_estimate = true};
    if (has_classes(scoring) && !ica_features_is_blank(features, row)) {
        add_classes(scoring->tree, features->probabilities + row * features->n_classes,
                    features->n_classes, 1, &out);
    }
    return out;
}

/* An image's cosines with the tree's names and with the user's. */
struct cosines {
    const float *everyday;
    const float *specific; /* only if SigLIP has seen it */
    const float *preferred;
};

EVERY_VECTOR_UNIT
static void find_logits(const struct ica_name_columns *columns, struct cosines cosines,
                        double logits[], struct ica_name_scores *out)
{
    size_t n_everyday = columns->tree->n_everyday;
    for (size_t i = 0; i < n_everyday; i++) {
        logits[i] = ICA_LOGIT_PER_COSINE * (double)(cosines.everyday[i] - columns->biases[i]);
    }
    for (size_t i = n_everyday; i < columns->n; i++) {
        logits[i] =
            ICA_LOGIT_PER_COSINE * (double)(cosines.specific[i - n_everyday] - columns->biases[i]);
    }
    double sum = 0;
    size_t n = 0;
    for (size_t i = 0; i < n_everyday; i++) {
        if (isfinite(logits[i])) {
            sum += logits[i];
            n++;
        }
    }
    out->mean_logit = (float)(sum / (double)n);
}

/* `logits` is working memory. */
static void score_image(const struct job *job, size_t row, const float *embedding,
                        struct cosines cosines, double logits[])
{
    const struct ica_scoring *scoring = job->scoring;
    struct ica_name_scores *out = &job->out[row];
    const struct ica_name_tree *tree = scoring->tree;
    bool is_blank = ica_features_is_blank(scoring->features, row);
    *out = (struct ica_name_scores){
        .colours = ica_subject_colours_find(tree, is_blank ? NULL : scoring->siglip[row],
                                            &scoring->colours[row]),
        .is_estimate = !scoring->siglip[row]};
    if (is_blank || ica_dot(embedding, embedding, tree->vocabulary->dim) == 0) {
        return;
    }
    const struct ica_name_columns *columns = out->is_estimate ? &job->everyday : &job->shallow;
    find_logits(columns, cosines, logits, out);
    double highest = -HUGE_VAL;
    for (size_t i = 0; i < columns->n && scoring->preferred.n > 0; i++) {
        highest = logits[i] > highest ? logits[i] : highest;
    }
    list_preferred(cosines.preferred, scoring->preferred.n, highest, out);
    for (size_t i = 0; i < columns->penalised.n; i++) {
        uint16_t name = columns->penalised.names[i];
        logits[name] -= penalty(&tree->names[name], &scoring->captures[row], out->is_estimate);
    }
    if (out->is_estimate && has_classes(scoring)) {
        add_to_logits(columns->wild_animals, -animal_penalty(scoring, row), logits);
    }
    ica_keep_best_breed(columns, logits);
    list_names(scoring, row, logits, columns->n, out);
    out->clothing = (float)weigh_subjects(tree, out).clothing;
    if ((double)out->clothing < CLOTHING_SHARE) {
        detect_people(scoring, columns, row, embedding, logits, out);
    }
}

static void score_block(const struct job *job, size_t first, size_t n, const float embeddings[],
                        struct ica_scratch *scratch)
{
    size_t dim = job->scoring->tree->vocabulary->dim;
    size_t n_preferred = job->scoring->preferred.n;
    size_t n_everyday = job->everyday.n;
    size_t n_specific = job->shallow.n - n_everyday;
    const float *const *siglip = job->scoring->siglip + first;
    const float *images[ICA_ESTIMATE_BLOCK] = {0};
    const float *seen[ICA_ESTIMATE_BLOCK] = {0};
    size_t n_seen = 0;
    for (size_t k = 0; k < n; k++) {
        images[k] = seen[n_seen] = embeddings + k * dim;
        n_seen += siglip[k] != NULL;
    }
    const float *const *names = job->shallow.embeddings;
    double *logits = ica_scratch_array(scratch, job->shallow.n, sizeof *logits);
    struct cosines cosines = {
        .everyday = job->shortlister.names
                        ? ica_shortlister_cosines(&job->shortlister, images, n, scratch)
                        : ica_products(images, n, names, n_everyday, dim, scratch),
        .specific = ica_products(seen, n_seen, names + n_everyday, n_specific, dim, scratch),
        .preferred = ica_products(images, n, job->preferred, n_preferred, dim, scratch)};
    for (size_t k = 0; k < n && !scratch->failed; k++) {
        score_image(job, first + k, images[k], cosines, logits);
        cosines.everyday += n_everyday;
        cosines.specific += siglip[k] ? n_specific : 0;
        cosines.preferred += n_preferred;
    }
}

static void visit_block(void *context, size_t first, size_t n, struct ica_scratch *scratch)
{
    const struct job *job = context;
    size_t dim = job->scoring->tree->vocabulary->dim;
    float *embeddings = ica_scratch_array(scratch, n, dim * sizeof *embeddings);
    if (!embeddings) {
        return;
    }
    ica_estimator_apply(job->estimator, first, n, embeddings, scratch);
    if (job->out && !scratch->failed) {
        score_block(job, first, n, embeddings, scratch);
    }
    if (job->reader && !scratch->failed) {
        job->reader->read(job->reader->context, first, n, embeddings, scratch);
    }
}

enum ica_status ica_name_scores_compute(const struct ica_scoring *scoring,
                                        const struct ica_embedding_reader *reader,
                                        struct ica_work work, struct ica_name_scores out[],
                                        struct ica_error *err)
{
    size_t n = scoring->features->n;
    const struct ica_name_tree *tree = scoring->tree;
    size_t n_names = scoring->skips_specific_names ? tree->n_everyday : tree->n_shallow;
    struct ica_scratch scratch = {0};
    struct job job = {.scoring = scoring,
                      .shallow = ica_name_columns_new(tree, n_names, &scratch),
                      .everyday = ica_name_columns_new(tree, tree->n_everyday, &scratch),
                      .preferred =
                          ica_scratch_array(&scratch, scoring->preferred.n, sizeof *job.preferred),
                      .out = out,
                      .reader = reader};
    for (size_t i = 0; i < scoring->preferred.n && job.preferred; i++) {
        job.preferred[i] = scoring->preferred.embeddings + i * tree->vocabulary->dim;
    }
    /* Shortlists of estimated embeddings leave more images unnamed, so SigLIP must have seen many.
     */
    if (out && n > ICA_LARGE_SET && scoring->skips_specific_names && !scratch.failed) {
        job.shortlister = ica_shortlister_new(&job.everyday, work.parallel, &scratch);
    }
    const struct ica_block_loop loop = {.n_rows = n,
                                        .block_rows = ICA_ESTIMATE_BLOCK,
                                        .visit = visit_block,
                                        .context = &job,
                                        .n_steps = n,
                                        .total_steps = n};
    enum ica_status status =
        scratch.failed
            ? ica_error_nomem(err, "the scores of names")
            : ica_estimator_fit(&job.estimator, scoring->features, scoring->projection,
                                scoring->siglip, tree->vocabulary->dim, work.parallel, err);
    status = status ? status : ica_block_loop_run(&loop, work, err);
    ica_estimator_free(job.estimator);
    ica_scratch_clear(&scratch);
    return status;
}

void ica_name_scores_hash(const struct ica_name_scores *scores, float weight,
                          float vector[ICA_NAME_VECTOR_DIM])
{
    for (size_t i = 0; i < scores->n; i++) {
        struct ica_random random = {scores->names[i]};
        float amount = weight * sqrtf(scores->shares[i] / N_HASHES);
        for (int k = 0; k < N_HASHES; k++) {
            size_t slot = (size_t)(2 * ICA_NAME_VECTOR_DIM * ica_random_real(&random));
            vector[slot / 2] += slot % 2 ? amount : -amount;
        }
    }
}

struct ica_support ica_support_new(const struct ica_name_tree *tree, struct ica_scratch *scratch)
{
    return (struct ica_support){
        .of = ica_scratch_array(scratch, tree->n_names, sizeof(float)),
        .names = ica_scratch_array(scratch, tree->n_names, sizeof(uint16_t)),
    };
}

void ica_support_reset(struct ica_support *support)
{
    while (support->n > 0) {
        support->of[support->names[--support->n]] = 0;
    }
}

void ica_support_add(struct ica_support *support, uint16_t name, float amount)
{
    if (support->of[name] == 0 && amount > 0) {
        support->names[support->n++] = name;
    }
    support->of[name] += amount;
}

void ica_support_of_image(struct ica_support *support, const struct ica_name_tree *tree,
                          const struct ica_name_scores *scores)
{
    ica_support_reset(support);
    for (size_t i = 0; i < scores->n; i++) {
        const struct ica_name *name = &tree->names[scores->names[i]];
        for (size_t k = 0; k < name->n_broader; k++) {
            ica_support_add(support, name->broader[k], scores->shares[i]);
        }
    }
}

float ica_best_share(const struct ica_name_scores *scores)
{
    return scores->n > 0 ? scores->shares[0] : 0;
}
