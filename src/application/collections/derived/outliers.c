/* SPDX-License-Identifier: Apache-2.0 */
/* Finds outliers. The classifier of label_errors.h finds images that belong in another group. It
 * must choose one of the groups, so similarities find the images that people have put into a group
 * although they belong in none. A clustering leaves such images ungrouped: its atypical members are
 * misplaced no more often than the others. */
#include "application/collections/derived/outliers.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "application/collections/derived/folder_labels.h"
#include "application/collections/grouping_import.h"
#include "application/collections/learning/learning_vectors.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/top_k.h"
#include "domain/clustering/rating.h"
#include "domain/vectors/dot.h"

#define MAX_GROUPS 500   /* more are slow to judge, and too many for the vectors to tell apart */
#define STEEPNESS  6     /* so that being atypical counts little below one half */
#define MAX_SCORE  0.999 /* junk has 1, and leads the list */

struct group {
    double *sum; /* the sum of its members' embeddings */
    size_t size;
    double most; /* the highest similarity of a member */
    bool is_judged;
    double recognised; /* the sum of its members' chances of being in it */
};

struct rater {
    struct ica_vector_table *table;
    const struct ica_decided_groups *decided;
    bool is_by_people; /* the groups were imported, or began as class folders */
    struct group *groups;
    int64_t *labels; /* per image: its group's index, or ICA_LABEL_NONE; -1 if it is not judged */
    struct ica_outlier *ratings; /* per image; the score is negative without an embedding */
};

/* The mean cosine of an embedded image to the other members of group `g`. */
static double similarity(const struct rater *self, size_t image, int64_t g)
{
    const float *row = ica_vector_table_find(self->table, image);
    double own = self->labels[image] == g;
    return (ica_dot_mixed(self->groups[g].sum, row, self->table->dim) - own) /
           ((double)self->groups[g].size - own);
}

/* Label and rate the visible members of group `g`. A single one counts as ungrouped. */
static void rate_members(const struct rater *self, int64_t g, size_t members[])
{
    const struct ica_decided_group *decided = &self->decided->items[g];
    struct group *group = &self->groups[g];
    for (size_t m = 0; m < decided->n_members; m++) {
        size_t i = decided->members[m];
        if (self->labels[i] >= 0) {
            members[group->size++] = i;
            ica_add_scaled(group->sum, ica_vector_table_find(self->table, i), 1, self->table->dim);
        }
    }
    for (size_t m = 0; m < group->size && group->size > 1; m++) {
        self->labels[members[m]] = g;
        group->most = fmax(group->most, similarity(self, members[m], g));
    }
    for (size_t m = 0; m < group->size; m++) {
        double atypical =
            group->size > 1 ? ica_outlier_score(similarity(self, members[m], g), group->most) : 0;
        self->ratings[members[m]].atypicality = atypical;
        self->ratings[members[m]].score =
            self->is_by_people ? 1 - 1 / (1 + pow(2 * atypical, STEEPNESS)) : 0;
    }
}

static int compare(const void *a, const void *b)
{
    const struct ica_outlier *left = a;
    const struct ica_outlier *right = b;
    if (left->score != right->score) {
        return left->score > right->score ? -1 : 1;
    }
    return (left->image > right->image) - (left->image < right->image);
}

static int compare_atypicality(const void *a, const void *b)
{
    const struct ica_outlier *left = a;
    const struct ica_outlier *right = b;
    int order = ICA_ORDER(right->atypicality, left->atypicality);
    return order ? order : ICA_ORDER(left->image, right->image);
}

/* Judge only the groups of the least typical images, and the groups most similar to those images.
 */
static void narrow(const struct rater *self)
{
    struct ica_outlier worst[MAX_GROUPS / 2];
    struct ica_top_k top = {worst, 0, ICA_ARRAY_LEN(worst), sizeof *worst, compare_atypicality};
    for (size_t i = 0; i < self->decided->n; i++) {
        if (self->labels[i] >= 0 && self->labels[i] != ICA_LABEL_NONE) {
            ica_top_k_offer(&top, &self->ratings[i]);
        }
    }
    for (size_t k = 0; k < top.n; k++) {
        int64_t own = self->labels[worst[k].image];
        int64_t nearest = own;
        double best = -1;
        for (int64_t g = 0; g < (int64_t)self->decided->n_groups; g++) {
            double value =
                g != own && self->groups[g].size > 1 ? similarity(self, worst[k].image, g) : -1;
            nearest = value > best ? g : nearest;
            best = fmax(best, value);
        }
        self->groups[own].is_judged = self->groups[nearest].is_judged = true;
    }
    for (size_t i = 0; i < self->decided->n; i++) {
        int64_t g = self->labels[i];
        self->labels[i] = g < 0 || g == ICA_LABEL_NONE || self->groups[g].is_judged ? g : -1;
    }
}

/* The certainty assumes scattered errors, as people make them. A clustering errs between similar
 * groups, so there the other group's chance counts too, as far as the classifier recognises the
 * image's own group. For an ungrouped image it counts as far as the image resembles that group. */
static void add_doubts(const struct rater *self, const struct ica_label_errors *doubts)
{
    for (size_t i = 0; i < doubts->n; i++) {
        if (doubts->items[i].label != ICA_LABEL_NONE) {
            self->groups[doubts->items[i].label].recognised += doubts->items[i].label_chance;
        }
    }
    for (size_t i = 0; i < doubts->n; i++) {
        const struct ica_label_error *doubt = &doubts->items[i];
        struct ica_outlier *rating = &self->ratings[doubt->image];
        double trust;
        if (doubt->likely == ICA_LABEL_NONE) {
            continue;
        }
        if (doubt->label == ICA_LABEL_NONE) {
            trust = 1 - ica_outlier_score(similarity(self, doubt->image, doubt->likely),
                                          self->groups[doubt->likely].most);
        } else {
            const struct group *own = &self->groups[doubt->label];
            trust = self->is_by_people ? 0 : own->recognised / (double)own->size;
            rating->score = fmax(rating->score, doubt->certainty);
        }
        rating->score = MAX_SCORE * fmax(rating->score, trust * doubt->likely_chance);
        rating->nearest = self->decided->items[doubt->likely].id;
    }
}

static enum ica_status rate(struct ica_outlier ratings[], struct ica_collections *collections,
                            const struct ica_snapshot *snapshot,
                            const struct ica_outlier_query *query, struct ica_error *err)
{
    const struct ica_grouping *grouping = &snapshot->groupings->items[query->grouping];
    struct rater self = {.decided = &snapshot->groups[query->grouping],
                         .is_by_people =
                             strcmp(grouping->reason, ICA_IMPORTED_REASON) == 0 ||
                             ica_grouping_draft(grouping->settings) == ICA_DRAFT_OF_LABELS,
                         .ratings = ratings};
    enum ica_status status = ica_collections_vectors(collections, snapshot, &self.table, err);
    if (status) {
        return status;
    }
    struct ica_scratch memory = {0};
    struct ica_label_errors doubts = {0};
    size_t n_groups = self.decided->n_groups;
    size_t *members = ica_scratch_array(&memory, snapshot->images->n, sizeof *members);
    double *sums = ica_scratch_array(&memory, n_groups * self.table->dim, sizeof *sums);
    self.groups = ica_scratch_array(&memory, n_groups, sizeof *self.groups);
    self.labels = ica_scratch_array(&memory, snapshot->images->n, sizeof *self.labels);
    status = memory.failed || !ratings ? ica_error_nomem(err, "the outliers") : ICA_OK;
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        bool is_embedded = ica_vector_table_find(self.table, i) != NULL;
        ratings[i] = (struct ica_outlier){i, is_embedded ? 0 : -1, ICA_NO_CLUSTER, 1};
        self.labels[i] = is_embedded && !snapshot->images->items[i].is_hidden ? ICA_LABEL_NONE : -1;
    }
    for (size_t g = 0; g < n_groups && !status; g++) {
        self.groups[g].sum = sums + g * self.table->dim;
        rate_members(&self, (int64_t)g, members);
    }
    if (!status && n_groups > MAX_GROUPS) {
        narrow(&self);
    }
    status =
        status ? status
               : ica_labels_judge(&doubts, self.labels, collections, snapshot, query->monitor, err);
    if (!status) {
        add_doubts(&self, &doubts);
    }
    ica_label_errors_clear(&doubts);
    ica_vector_table_release(self.table);
    ica_scratch_clear(&memory);
    return status;
}

/* ---- The list ---- */

size_t ica_outliers_count_junk(const struct ica_snapshot_images *images)
{
    size_t n_junk = 0;
    for (size_t i = 0; i < images->n; i++) {
        n_junk += ica_quality_is_junk(&images->items[i].quality);
    }
    return ica_junk_stands_out(n_junk, images->n) ? n_junk : 0;
}

/* Per image, `is_confirmed` if a user put it where it is, or said that it fits there. NULL when out
 * of memory. */
static struct ica_class_draft *find_answers(const struct ica_snapshot *snapshot, size_t grouping)
{
    const struct ica_snapshot_images *images = snapshot->images;
    const int64_t *groups = snapshot->groups[grouping].groups;
    struct ica_class_draft *answers = ica_array_new(images->n, sizeof *answers);
    if (!answers ||
        !ica_decisions_revise_drafts(snapshot->decisions, &snapshot->groupings->items[grouping],
                                     images->numbers, images->n, answers)) {
        free(answers);
        return NULL;
    }
    for (size_t d = 0; d < snapshot->decisions->n; d++) {
        const struct ica_decision *decision = &snapshot->decisions->items[d];
        bool fits = decision->kind == ICA_DECISION_FITS && !decision->is_undone;
        for (size_t k = 0; k < decision->n_images && fits; k++) {
            size_t i = ica_snapshot_find_image(snapshot, decision->images[k]);
            if (i != SIZE_MAX && groups[i] == decision->group) {
                answers[i].is_confirmed = true;
            }
        }
    }
    return answers;
}

static bool is_wanted(const struct ica_snapshot *snapshot, const struct ica_outlier_query *query,
                      size_t i)
{
    bool is_named = false;
    for (size_t k = 0; query->images && k < query->n_images; k++) {
        is_named |= query->images[k] == snapshot->images->numbers[i];
    }
    return query->images ? is_named
                         : !snapshot->images->items[i].is_hidden && !snapshot->marks[i].is_aside;
}

static enum ica_status select_top(const struct ica_outlier ratings[],
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_outlier_query *query, struct ica_outlier out[],
                                  size_t *n, struct ica_error *err)
{
    bool has_junk = ica_outliers_count_junk(snapshot->images) > 0;
    struct ica_class_draft *answers = find_answers(snapshot, query->grouping);
    if (!answers) {
        return ica_error_nomem(err, "the outliers");
    }
    struct ica_top_k top = {out, 0, query->limit, sizeof *out, compare};
    for (size_t i = 0; i < snapshot->images->n; i++) {
        bool is_junk = has_junk && ica_quality_is_junk(&snapshot->images->items[i].quality);
        const struct ica_outlier rating =
            is_junk ? (struct ica_outlier){i, 1, ratings[i].nearest, 1} : ratings[i];
        bool is_open = query->images || !answers[i].is_confirmed;
        bool is_doubted = ratings[i].score >= 0 && rating.score >= query->threshold;
        if (is_doubted && is_open && is_wanted(snapshot, query, i)) {
            ica_top_k_offer(&top, &rating);
        }
    }
    *n = top.n;
    qsort(out, *n, sizeof *out, compare);
    free(answers);
    return ICA_OK;
}

enum ica_status ica_outliers_find(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_outlier_query *query, struct ica_outlier out[],
                                  size_t *n, struct ica_error *err)
{
    *n = 0;
    if (snapshot->groups[query->grouping].n_groups == 0) {
        return ICA_OK;
    }
    struct ica_derived_result stored =
        ica_derived_result_of_groups(collections, snapshot, query->grouping, "outliers");
    void *ratings = NULL;
    size_t n_ratings = 0;
    size_t n_siglip = 0;
    enum ica_status status =
        ica_learning_vectors_count_siglip(collections, snapshot->collection.id, &n_siglip, err);
    ica_sha256_add(&stored.inputs, &n_siglip, sizeof n_siglip);
    status =
        status ? status : ica_derived_result_load(&stored, sizeof *out, &ratings, &n_ratings, err);
    if (!status && (!ratings || n_ratings != snapshot->images->n)) {
        free(ratings);
        ratings = ica_array_new(snapshot->images->n, sizeof *out);
        status = rate(ratings, collections, snapshot, query, err);
        if (!status) {
            ica_derived_result_save(&stored, sizeof *out, ratings, snapshot->images->n);
        }
    }
    status = status ? status : select_top(ratings, snapshot, query, out, n, err);
    free(ratings);
    return status;
}
