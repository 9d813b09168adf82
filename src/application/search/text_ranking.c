/* SPDX-License-Identifier: Apache-2.0 */
/* Ranks images for a text query. One scan of the embeddings and labels picks a few hundred
 * candidates, which are then scored in full. They are refined (embedded with the re-ranking model)
 * in the order of their estimates, which no embedding changes; so repeating a search visits the
 * same images, and embeds nothing. */
#include "application/search/text_ranking.h"

#include <math.h>
#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/top_k.h"
#include "domain/search/query_evidence.h"

#define MIN_CANDIDATES 256
#define MIN_REFINED    50  /* among 1,000 photos, the top 50 include the target of most captions */
#define BEGUN_SHARE    0.8 /* ranks the start of a word below the whole word */
#define TERM_WEIGHT    4   /* more than any difference of two cosines */

enum shortlist { BY_FIRST_PASS, BY_LABELS, BY_REFINED, N_SHORTLISTS };

struct candidate {
    size_t row;
    double estimate; /* the score without the refined embedding; -1 if only that found the image */
    double score;
    double unlabelled; /* the score without the labels that users gave */
    bool is_refined;
};

struct ranking {
    const struct ica_text_search *search;
    const struct ica_text_query *query;
    struct ica_text_results *out;
    size_t n_rows;
    /* Per row: */
    bool *is_wanted;
    bool *is_candidate;
    struct ica_label_match *labels;
    float *cosines[ICA_N_SEARCH_PASSES]; /* NaN: not compared */

    struct candidate *candidates;
    size_t n_candidates;
    size_t shortlist_size;
    size_t n_unrefined; /* wanted rows without a refined embedding */
};

static int by_estimate(const void *left, const void *right)
{
    const struct candidate *a = left;
    const struct candidate *b = right;
    int order = (a->estimate < b->estimate) - (a->estimate > b->estimate);
    return order ? order : (a->row > b->row) - (a->row < b->row);
}

/* ---- Candidates ---- */

enum ica_status ica_source_match_labels(struct ica_search_source *source,
                                        const struct ica_label_query *query,
                                        struct ica_label_match matches[], struct ica_error *err)
{
    enum ica_status status = ica_search_catalogue_match(source->catalogue, query, matches, err);
    return status || !source->match_groups ? status
                                           : source->match_groups(source, query, matches, err);
}

static uint32_t match_terms(const void *query, const char *folded)
{
    return ica_text_query_match_label(query, folded);
}

static enum ica_status scan(struct ranking *self, struct ica_error *err)
{
    const struct ica_text_query *query = self->query;
    const struct ica_label_query terms = {.match = match_terms, .context = query};
    struct ica_search_source *source = self->search->source;
    enum ica_status status =
        query->is_direct ? ICA_OK : ica_source_match_labels(source, &terms, self->labels, err);
    if (!status && source->match_text) {
        status = source->match_text(source, query->parsed, self->labels, err);
    }
    for (size_t row = 0; row < self->n_rows; row++) {
        const struct ica_label_match labels = self->labels[row];
        self->is_wanted[row] &= !((labels.given | labels.written) & query->excluded_terms);
        self->cosines[ICA_FIRST_PASS][row] = self->cosines[ICA_REFINED][row] = NAN;
    }
    if (!status && query->refiner) {
        status = source->scan(source, ICA_REFINED, query->refined, self->is_wanted,
                              self->cosines[ICA_REFINED], err);
    }
    self->n_unrefined = 0;
    for (size_t row = 0; row < self->n_rows; row++) {
        self->n_unrefined += self->is_wanted[row] && isnan(self->cosines[ICA_REFINED][row]);
    }
    return status || self->n_unrefined == 0
               ? status
               : source->scan(source, ICA_FIRST_PASS, query->first_pass, self->is_wanted,
                              self->cosines[ICA_FIRST_PASS], err);
}

/* Higher is better; NaN keeps a row off the list. */
static double priority(const struct ranking *self, enum shortlist list, size_t row)
{
    const struct ica_text_query *query = self->query;
    const struct ica_label_match labels = self->labels[row];
    float first = self->cosines[ICA_FIRST_PASS][row];
    float refined = self->cosines[ICA_REFINED][row];
    if (list == BY_REFINED) {
        return refined;
    }
    if (list == BY_FIRST_PASS) {
        bool only_excludes = query->excluded_terms && !query->wanted_terms;
        bool can_refine = query->refiner && query->wanted_terms;
        return query->first_pass || only_excludes || can_refine ? first : NAN;
    }
    uint32_t any = (labels.given | labels.inferred) & query->wanted_terms;
    any |= ica_match_is_written(query->parsed, labels.written) ? labels.written : 0;
    if (!any) {
        return NAN;
    }
    return (double)(isnan(first) ? refined : first) +
           TERM_WEIGHT * (__builtin_popcount(any) + __builtin_popcount(labels.given) -
                          __builtin_popcount(labels.begun) / 2.0);
}

static double score_image(const struct ranking *self, struct ica_text_candidate image,
                          uint32_t begun)
{
    double full = ica_text_query_score(self->query, &image);
    image.written &= ~begun;
    return begun ? fmax(BEGUN_SHARE * full, ica_text_query_score(self->query, &image)) : full;
}

static enum ica_status score(const struct ranking *self, struct candidate *candidate,
                             bool estimates, struct ica_error *err)
{
    struct ica_search_source *source = self->search->source;
    const struct ica_label_match labels = self->labels[candidate->row];
    struct ica_text_candidate image = {.given_labels = labels.given,
                                       .inferred_labels = labels.inferred,
                                       .written = labels.written};
    enum ica_status status =
        source->embedding(source, ICA_FIRST_PASS, candidate->row, &image.embedding, err);
    if (!status && estimates) {
        candidate->score = candidate->estimate = score_image(self, image, labels.begun);
    }
    if (!status && self->query->refiner) {
        status = source->embedding(source, ICA_REFINED, candidate->row, &image.refined, err);
    }
    if (!status && image.refined) {
        candidate->score = score_image(self, image, labels.begun);
        candidate->is_refined = true;
    }
    image.given_labels = 0;
    candidate->unlabelled =
        !status && labels.given ? score_image(self, image, labels.begun) : candidate->score;
    return status;
}

static enum ica_status add_shortlist(struct ranking *self, enum shortlist list,
                                     struct ica_error *err)
{
    struct candidate *best = self->candidates + self->n_candidates;
    struct ica_top_k top = {best, 0, self->shortlist_size, sizeof *best, by_estimate};
    for (size_t row = 0; row < self->n_rows; row++) {
        const struct candidate offer = {.row = row, .estimate = priority(self, list, row)};
        if (!isnan(offer.estimate)) {
            ica_top_k_offer(&top, &offer);
        }
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < top.n && !status; i++) {
        size_t row = best[i].row;
        if (!self->is_candidate[row]) {
            struct candidate *candidate = &self->candidates[self->n_candidates++];
            *candidate = (struct candidate){.row = row, .estimate = -1};
            self->is_candidate[row] = true;
            status = score(self, candidate, list != BY_REFINED && self->n_unrefined > 0, err);
        }
    }
    return status;
}

/* A keyword or a folder's name on some images does not make the others worse matches. */
static double cutoff(const struct ranking *self)
{
    double best = 0;
    for (size_t i = 0; i < self->n_candidates; i++) {
        best = fmax(best, self->candidates[i].unlabelled);
    }
    return ica_text_query_cutoff(self->query, best);
}

/* ---- Refining ---- */

static enum ica_status refine_rows(const struct ranking *self, const size_t rows[], size_t n,
                                   size_t done, size_t total, struct ica_error *err)
{
    struct ica_search_source *source = self->search->source;
    struct ica_text_results *out = self->out;
    if (source->refine && n > 0) {
        return source->refine(source, rows, n, done, total, err);
    }
    for (size_t i = 0; i < n && out->n_pending < ICA_MAX_PENDING; i++) {
        out->pending[out->n_pending++] = rows[i];
    }
    return ICA_OK;
}

/* Without estimates, any image may be the best. */
static enum ica_status refine_all(struct ranking *self, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t row = 0, done = 0, n = 0; row < self->n_rows && !status; done += n) {
        size_t rows[ICA_REFINE_BATCH];
        for (n = 0; row < self->n_rows && n < ICA_REFINE_BATCH; row++) {
            if (self->is_wanted[row] && isnan(self->cosines[ICA_REFINED][row])) {
                rows[n++] = row;
            }
        }
        status = refine_rows(self, rows, n, done, self->n_unrefined, err);
    }
    return status || !self->search->source->refine ? status : scan(self, err);
}

/* Whether to go on after `end` candidates. Matches in the next batch count too, or their estimates
 * would be shown in place of the images that were rejected. */
static bool refines_more(const struct ranking *self, size_t end)
{
    double least = cutoff(self);
    size_t n_matches = 0;
    size_t n_nearby = 0;
    for (size_t i = 0; i < ica_size_min(end + ICA_REFINE_BATCH, self->n_candidates); i++) {
        bool matches = self->candidates[i].score >= least;
        n_matches += matches && i < end;
        n_nearby += matches && i + ICA_REFINE_BATCH >= end;
    }
    return end < MIN_REFINED || (n_matches < self->search->limit && n_nearby > 0);
}

static enum ica_status refine_best(struct ranking *self, struct ica_error *err)
{
    struct candidate *candidates = self->candidates;
    enum ica_status status = ICA_OK;
    qsort(candidates, self->n_candidates, sizeof *candidates, by_estimate);
    for (size_t first = 0; first < self->n_candidates && !status && refines_more(self, first);
         first += ICA_REFINE_BATCH) {
        size_t end = ica_size_min(first + ICA_REFINE_BATCH, self->n_candidates);
        size_t total = ica_size_min(end > MIN_REFINED ? end : MIN_REFINED, self->n_candidates);
        size_t rows[ICA_REFINE_BATCH];
        size_t n = 0;
        for (size_t i = first; i < end; i++) {
            rows[n] = candidates[i].row;
            n += !candidates[i].is_refined;
        }
        status = refine_rows(self, rows, n, first, total, err);
        for (size_t i = first; i < end && !status && self->search->source->refine; i++) {
            status = candidates[i].is_refined ? ICA_OK : score(self, &candidates[i], false, err);
        }
    }
    return status;
}

/* ---- The ranking ---- */

static enum ica_status rank(struct ranking *self, enum ica_match match, bool refines,
                            struct ica_error *err)
{
    enum ica_status status = scan(self, err);
    refines = refines && self->query->refiner && self->n_unrefined > 0;
    if (!status && refines && self->query->is_foreign) {
        status = refine_all(self, err);
    }
    for (enum shortlist list = 0; list < N_SHORTLISTS && !status; list++) {
        status = add_shortlist(self, list, err);
    }
    if (!status && refines && !self->query->is_foreign) {
        status = refine_best(self, err);
    }
    double least = self->search->threshold > -1 ? self->search->threshold : cutoff(self);
    for (size_t i = 0; i < self->n_candidates; i++) {
        const struct candidate *one = &self->candidates[i];
        self->out->hits[self->out->n_hits++] = (struct ica_text_hit){
            one->row, one->score, one->score >= least ? match : ICA_MATCH_WEAK,
            ica_match_is_written(self->query->parsed, self->labels[one->row].written),
            (self->query->wanted_terms & ~self->labels[one->row].given) == 0};
    }
    return status;
}

enum ica_status ica_text_rank(const struct ica_text_search *search,
                              const struct ica_text_query *query, bool is_wanted[],
                              enum ica_match match, bool refines, struct ica_text_results *out,
                              struct ica_error *err)
{
    size_t n = search->source->catalogue->n_rows;
    struct ica_scratch scratch = {0};
    struct ranking self = {.search = search,
                           .query = query,
                           .out = out,
                           .n_rows = n,
                           .shortlist_size = MIN_CANDIDATES};
    /* It grows in large steps, so that most consecutive pages come from the same candidates. */
    while (self.shortlist_size <= search->limit) {
        self.shortlist_size *= 4;
    }
    self.is_wanted = is_wanted;
    self.is_candidate = ica_scratch_array(&scratch, n, sizeof *self.is_candidate);
    self.labels = ica_scratch_array(&scratch, n, sizeof *self.labels);
    self.cosines[ICA_FIRST_PASS] = ica_scratch_array(&scratch, n, sizeof(float));
    self.cosines[ICA_REFINED] = ica_scratch_array(&scratch, n, sizeof(float));
    self.candidates =
        ica_scratch_array(&scratch, N_SHORTLISTS * self.shortlist_size, sizeof *self.candidates);
    enum ica_status status =
        scratch.failed ? ica_error_nomem(err, "a search") : rank(&self, match, refines, err);
    ica_scratch_clear(&scratch);
    return status;
}
