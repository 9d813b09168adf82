/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/term_evidence.h"

#include <math.h>

#include "base/memory.h"
#include "base/top_k.h"
#include "domain/vectors/dot.h"

#define SHARPNESS 100.0 /* inverse temperature of the soft maximum over the rivals' cosines */
#define LEAST_CLASS_EVIDENCE   (-10.0)
#define NEUTRAL_CLASS_EVIDENCE (-3.4) /* counts as much as having no class */

enum { TERM, MEAN, FIRST_NARROWER };

/* Log-odds per unit of cosine, from tools/training/fit_search.py; about one image in a hundred
 * matches. */
static const struct weights {
    double term, narrower, mean, rivals, bias, classes, constant;
} weights[ICA_SPACE_COUNT] = {
    [ICA_SPACE_SIGLIP] = {46, 77, -54, -41, -127, 0, -6.7},
    [ICA_SPACE_DEFAULT_MODEL] = {44, 61, -40, -57, -139, 0.35, -3.2},
};

/* A whole text is ranked by its cosine, less a little for images that are close to every text. */
static const struct weights sentence_weights = {.term = 98, .mean = -22, .constant = -8.6};

size_t ica_evidence_dim(const struct ica_evidence_source *source, enum ica_embedding_space space)
{
    return space == ICA_SPACE_SIGLIP ? source->vocabulary->dim : source->vocabulary->projection.dim;
}

static void add_scaled(float *sum, const float *row, double factor, size_t dim)
{
    for (size_t k = 0; k < dim; k++) {
        sum[k] += (float)factor * row[k];
    }
}

/* ---- The source ------------------------------------------------------------------------------ */

static void transpose_projection(struct ica_evidence_source *source)
{
    const struct ica_weight_rows *projection = &source->vocabulary->projection;
    float *numbers =
        ica_scratch_array(&source->memory, projection->dim * projection->n, sizeof(float));
    source->columns =
        (const float **)ica_scratch_array(&source->memory, projection->dim, sizeof(float *));
    for (size_t k = 0; k < projection->dim && !source->memory.failed; k++) {
        float *column = numbers + k * projection->n;
        for (size_t row = 0; row < projection->n; row++) {
            column[row] = projection->weights[row * projection->dim + k];
        }
        source->columns[k] = column;
    }
}

void ica_evidence_source_init(struct ica_evidence_source *source)
{
    const struct ica_vocabulary *vocabulary = source->vocabulary;
    size_t n = 0;
    for (size_t i = 0; i < vocabulary->n_names; i++) {
        n += vocabulary->entries[i].embedding != NULL;
    }
    source->mean = ica_scratch_array(&source->memory, vocabulary->dim, sizeof *source->mean);
    for (size_t i = 0; i < vocabulary->n_names && source->mean; i++) {
        if (vocabulary->entries[i].embedding) {
            add_scaled(source->mean, vocabulary->entries[i].embedding, 1 / (double)n,
                       vocabulary->dim);
        }
    }
    if (source->projects) {
        transpose_projection(source);
    }
}

/* ---- Choosing the probes --------------------------------------------------------------------- */

/* If there are many narrower names, sample them evenly. */
static void choose_narrower(struct ica_term_evidence *evidence, uint32_t entry,
                            const bool is_narrower[])
{
    const struct ica_vocabulary *vocabulary = evidence->source->vocabulary;
    struct ica_probe *probes = evidence->probes[ICA_SPACE_SIGLIP] + FIRST_NARROWER;
    size_t total = 0;
    for (size_t i = 0; i < vocabulary->n_names; i++) {
        total += is_narrower[i] && i != entry && vocabulary->entries[i].embedding;
    }
    size_t wanted = ica_size_min(total, ICA_MAX_NARROWER);
    for (size_t i = 0, seen = 0; i < vocabulary->n_names; i++) {
        const float *embedding = vocabulary->entries[i].embedding;
        if (is_narrower[i] && i != entry && embedding &&
            seen++ * wanted >= evidence->n_narrower * total) {
            probes[evidence->n_narrower++].weights = embedding;
        }
    }
}

static void choose_classes(struct ica_term_evidence *evidence, struct ica_evidence_source *source,
                           const bool is_narrower[])
{
    const struct ica_term_links *links = &source->index->classes;
    size_t last = SIZE_MAX; /* a class's links are adjacent */
    evidence->classes = ica_scratch_array(&source->memory, links->n, sizeof *evidence->classes);
    for (size_t i = 0; i < links->n && evidence->classes && source->imagenet; i++) {
        size_t number = links->items[i].narrower;
        bool is_everyday = number >= source->imagenet->n;
        const struct ica_weight_rows *rows = is_everyday ? source->everyday : source->imagenet;
        size_t row = is_everyday ? number - source->imagenet->n : number;
        if (is_narrower[links->items[i].broader] && number != last && row < rows->n) {
            evidence->classes[evidence->n_classes++] =
                (struct ica_probe){rows->weights + row * rows->dim, rows->biases[row]};
            last = number;
        }
    }
}

struct rival {
    double nearness;
    size_t entry;
};

static int by_nearness(const void *left, const void *right)
{
    const struct rival *a = left;
    const struct rival *b = right;
    int order = (a->nearness < b->nearness) - (a->nearness > b->nearness);
    return order ? order : (a->entry > b->entry) - (a->entry < b->entry);
}

/* The nearest entries of the same kind, measured from the mean, which all embeddings lean towards.
 */
static void choose_rivals(struct ica_term_evidence *evidence, enum ica_entry_kind kind,
                          const bool related[])
{
    const struct ica_vocabulary *vocabulary = evidence->source->vocabulary;
    struct ica_probe *probes = evidence->probes[ICA_SPACE_SIGLIP];
    const float *mean = probes[MEAN].weights;
    const float *term = probes[TERM].weights;
    size_t dim = vocabulary->dim;
    double mean_mean = ica_dot(mean, mean, dim);
    double term_mean = ica_dot(term, mean, dim);
    struct rival rivals[ICA_MAX_RIVALS];
    struct ica_top_k top = {rivals, 0, ICA_MAX_RIVALS, sizeof *rivals, by_nearness};
    for (size_t i = 0; i < vocabulary->n; i++) {
        const float *other = vocabulary->entries[i].embedding;
        if (other && vocabulary->entries[i].kind == kind && !related[i]) {
            double other_mean = ica_dot(other, mean, dim);
            double product = ica_dot(other, term, dim) - other_mean - term_mean + mean_mean;
            const struct rival rival = {product / sqrt(1 - 2 * other_mean + mean_mean), i};
            ica_top_k_offer(&top, &rival);
        }
    }
    ica_top_k_sort(&top);
    evidence->n_rivals = top.n;
    for (size_t i = 0; i < top.n; i++) {
        probes[FIRST_NARROWER + evidence->n_narrower + i].weights =
            vocabulary->entries[rivals[i].entry].embedding;
    }
}

/* t . (W x + b) = (W^T t) . x + t . b, so that no image has to be projected. */
static void pull_back(struct ica_term_evidence *evidence, struct ica_evidence_source *source)
{
    const struct ica_weight_rows *projection = &source->vocabulary->projection;
    size_t n = FIRST_NARROWER + evidence->n_narrower + evidence->n_rivals;
    double *products = ica_scratch_array(&source->memory, n * projection->dim, sizeof *products);
    float *rows = ica_scratch_array(&source->memory, n * projection->dim, sizeof *rows);
    const float *texts[ICA_MAX_PROBES];
    if (source->memory.failed) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        texts[i] = evidence->probes[ICA_SPACE_SIGLIP][i].weights;
        evidence->probes[ICA_SPACE_DEFAULT_MODEL][i] = (struct ica_probe){
            rows + i * projection->dim, ica_dot(texts[i], projection->biases, projection->n)};
    }
    ica_dot_block(texts, n, source->columns, projection->dim, projection->n, products);
    for (size_t i = 0; i < n * projection->dim; i++) {
        rows[i] = (float)products[i];
    }
}

static double mean_bias(const struct ica_vocabulary *vocabulary, enum ica_entry_kind kind)
{
    double sum = 0;
    double n = 0;
    for (size_t i = 0; i < vocabulary->n; i++) {
        if (vocabulary->entries[i].embedding && vocabulary->entries[i].kind == kind) {
            sum += vocabulary->entries[i].bias;
            n++;
        }
    }
    return n > 0 ? sum / n : 0;
}

static void init_entry(struct ica_term_evidence *out, struct ica_evidence_source *source,
                       uint32_t entry)
{
    const struct ica_vocabulary_entry *known = &source->vocabulary->entries[entry];
    bool *is_narrower = ica_scratch_array(&source->memory, source->vocabulary->n, sizeof(bool));
    if (!is_narrower) {
        return;
    }
    is_narrower[entry] = true;
    ica_term_index_mark_narrower(source->index, is_narrower);
    choose_narrower(out, entry, is_narrower);
    choose_classes(out, source, is_narrower);
    out->bias = known->embedding ? known->bias - mean_bias(source->vocabulary, known->kind) : 0;
    out->probes[ICA_SPACE_SIGLIP][TERM].weights =
        source->vocabulary->embeddings + entry * source->vocabulary->dim;
}

void ica_term_evidence_init(struct ica_term_evidence *out, struct ica_evidence_source *source,
                            uint32_t entry, const float *sentence, const bool related[])
{
    *out = (struct ica_term_evidence){.source = source, .is_sentence = entry == ICA_NO_TERM};
    out->probes[ICA_SPACE_SIGLIP][TERM].weights = sentence;
    out->probes[ICA_SPACE_SIGLIP][MEAN].weights = source->mean;
    if (entry != ICA_NO_TERM) {
        init_entry(out, source, entry);
    }
    if (source->memory.failed) {
        return;
    }
    if (!out->is_sentence) {
        choose_rivals(out, source->vocabulary->entries[entry].kind, related);
    }
    if (source->projects) {
        pull_back(out, source);
    }
}

/* ---- Weighing an image ----------------------------------------------------------------------- */

static double apply(const struct ica_probe *probe, const float *embedding, size_t dim,
                    double length)
{
    return ica_dot(probe->weights, embedding, dim) / length + probe->offset;
}

struct ica_weighed_image ica_evidence_image(const struct ica_evidence_source *source,
                                            enum ica_embedding_space space, const float *embedding)
{
    size_t dim = ica_evidence_dim(source, space);
    const struct ica_weight_rows *everyday = space == ICA_SPACE_SIGLIP ? NULL : source->everyday;
    struct ica_weighed_image image = {space, embedding, sqrt(ica_dot(embedding, embedding, dim)),
                                      1};
    for (size_t i = 0; everyday && i < everyday->n && image.length > 0; i++) {
        const struct ica_probe row = {everyday->weights + i * dim, everyday->biases[i]};
        image.all_classes += exp(apply(&row, embedding, dim, image.length));
    }
    return image;
}

/* About the logarithm of the probability of the term's classes. */
static double class_evidence(const struct ica_term_evidence *evidence,
                             const struct ica_weighed_image *image)
{
    double wanted = 0;
    for (size_t i = 0; i < evidence->n_classes; i++) {
        wanted += exp(apply(&evidence->classes[i], image->embedding,
                            evidence->source->everyday->dim, image->length));
    }
    return fmax(log(wanted / image->all_classes), LEAST_CLASS_EVIDENCE) - NEUTRAL_CLASS_EVIDENCE;
}

double ica_term_evidence_odds(const struct ica_term_evidence *evidence,
                              const struct ica_weighed_image *image)
{
    enum ica_embedding_space space = image->space;
    const struct weights *w = evidence->is_sentence ? &sentence_weights : &weights[space];
    size_t dim = ica_evidence_dim(evidence->source, space);
    size_t first_rival = FIRST_NARROWER + evidence->n_narrower;
    double cosines[ICA_MAX_PROBES] = {0};
    for (size_t i = 0; i < first_rival + evidence->n_rivals; i++) {
        cosines[i] = apply(&evidence->probes[space][i], image->embedding, dim, image->length);
    }
    double narrower = cosines[TERM];
    for (size_t i = FIRST_NARROWER; i < first_rival; i++) {
        narrower = fmax(narrower, cosines[i]);
    }
    double rivals = exp(SHARPNESS * cosines[MEAN]); /* in case there is no rival */
    for (size_t i = 0; i < evidence->n_rivals; i++) {
        rivals += exp(SHARPNESS * cosines[first_rival + i]);
    }
    bool has_classes = evidence->n_classes > 0 && space == ICA_SPACE_DEFAULT_MODEL;
    return w->term * cosines[TERM] + w->narrower * narrower + w->mean * cosines[MEAN] +
           w->rivals * log(rivals) / SHARPNESS + w->bias * evidence->bias + w->constant +
           (has_classes ? w->classes * class_evidence(evidence, image) : 0);
}

static void add_mean(float *sum, const struct ica_probe probes[], size_t n, double weight,
                     size_t dim)
{
    for (size_t i = 0; i < n; i++) {
        add_scaled(sum, probes[i].weights, weight / (double)n, dim);
    }
}

/* Means take the place of the maxima. */
void ica_term_evidence_add_direction(const struct ica_term_evidence *evidence,
                                     enum ica_embedding_space space, double weight, float *sum)
{
    const struct weights *w = evidence->is_sentence ? &sentence_weights : &weights[space];
    const struct ica_probe *probes = evidence->probes[space];
    size_t dim = ica_evidence_dim(evidence->source, space);
    size_t n_narrower = evidence->n_narrower;
    double narrower = n_narrower > 0 ? w->narrower : 0;
    add_mean(sum, &probes[TERM], 1, weight * (w->term + w->narrower - narrower), dim);
    add_mean(sum, &probes[MEAN], 1, weight * w->mean, dim);
    add_mean(sum, &probes[FIRST_NARROWER], n_narrower, weight * narrower, dim);
    add_mean(sum, &probes[FIRST_NARROWER + n_narrower], evidence->n_rivals, weight * w->rivals,
             dim);
    if (space == ICA_SPACE_DEFAULT_MODEL) {
        add_mean(sum, evidence->classes, evidence->n_classes, weight * w->classes, dim);
    }
}
