/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/learning/review.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/shown_images.h"
#include "domain/themes/contents.h"

/* Naming each drafted class, or confirming typical images, tells nothing about the errors. */
#define MIN_TESTS 10

int64_t ica_review_image(const struct ica_review *self, size_t row)
{
    return self->snapshot->images->numbers[self->study.images[row]];
}

struct ica_class_survey ica_review_survey(const struct ica_review *self, int64_t group)
{
    int32_t label = ica_class_study_label(&self->study, group);
    return label == ICA_NONE_OF_THESE ? (struct ica_class_survey){0}
                                      : self->questions.classes[label];
}

static bool is_confirmed(const struct ica_review *self, size_t row)
{
    return self->study.lesson.sources[row] != ICA_LABEL_DRAFTED;
}

static int64_t group_of(const struct ica_review *self, size_t row)
{
    return ica_class_study_group(&self->study, self->study.guesses[row].label);
}

static bool is_unsorted(const struct ica_review *self, size_t row)
{
    return !is_confirmed(self, row) &&
           (group_of(self, row) == ICA_NO_CLUSTER || group_of(self, row) == self->other);
}

/* Returns whether the class `wanted` is listed. */
static bool list_classes(struct ica_review *self, size_t grouping, int64_t wanted)
{
    const struct ica_snapshot *snapshot = self->snapshot;
    size_t n = ica_classes_list(snapshot->decisions, &snapshot->groupings->items[grouping],
                                &self->study.memory, &self->classes);
    bool is_listed = false;
    self->other = ICA_NO_CLUSTER;
    for (size_t c = 0; c < n; c++) {
        struct ica_class class = self->classes[c];
        const struct ica_decided_group *shown =
            ica_decided_groups_find(&snapshot->groups[grouping], class.id);
        if (!shown || !shown->is_hidden) {
            class.name = shown ? ica_snapshot_group_name(shown) : class.name;
            self->other = ica_theme_is_other(class.name) ? class.id : self->other;
            self->classes[self->n_classes++] = class;
            is_listed |= class.id == wanted;
        }
    }
    return is_listed;
}

/* New images change the guesses, but only an answer moves an old image. */
static void adopt_shown(struct ica_review *self, const struct ica_decided_groups *shown)
{
    const struct ica_class_study *study = &self->study;
    for (size_t row = 0; row < study->lesson.n; row++) {
        int64_t group = shown->groups[study->images[row]];
        if (group != group_of(self, row)) {
            ica_guess_overrule(&study->guesses[row], ica_class_study_label(study, group));
        }
        self->n_confirmed += is_confirmed(self, row);
        self->n_unsorted += is_unsorted(self, row);
    }
}

static int compare_pairs(const void *a, const void *b)
{
    const struct ica_class_pair *left = a;
    const struct ica_class_pair *right = b;
    return (left->likeness < right->likeness) - (left->likeness > right->likeness);
}

/* The larger class comes first, since a merge keeps its name. */
static void find_pairs(struct ica_review *self)
{
    const struct ica_class_survey *classes = self->questions.classes;
    for (int32_t c = 0; c < (int32_t)self->study.lesson.n_classes; c++) {
        int32_t twin = classes[c].twin;
        int64_t a = self->study.ids[c];
        int64_t b = ica_class_study_group(&self->study, twin);
        if (a >= 0 && b >= 0 && a != self->other && b != self->other &&
            (c < twin || classes[twin].twin != c) &&
            !ica_classes_differ(self->snapshot->decisions, a, b)) {
            bool is_larger = classes[c].size >= classes[twin].size;
            self->pairs[self->n_pairs++] = (struct ica_class_pair){
                {is_larger ? a : b, is_larger ? b : a}, classes[c].likeness};
        }
    }
    qsort(self->pairs, self->n_pairs, sizeof *self->pairs, compare_pairs);
}

/* Per image of the snapshot; NULL when out of memory. Classes that replace others take over their
 * doubts. */
static bool *find_doubted(struct ica_review *self, const struct ica_grouping *grouping)
{
    const struct ica_snapshot *snapshot = self->snapshot;
    bool *is_doubted = ica_scratch_array(&self->study.memory, snapshot->images->n, sizeof(bool));
    bool takes_all = ica_grouping_classes_from(grouping->settings) != 0;
    int64_t scope = ica_grouping_scope(grouping);
    for (size_t d = 0; d < snapshot->decisions->n && is_doubted; d++) {
        const struct ica_decision *one = &snapshot->decisions->items[d];
        bool counts = one->kind == ICA_DECISION_DOUBT && !one->is_undone &&
                      (takes_all || one->scope == scope);
        for (size_t k = 0; k < one->n_images && counts; k++) {
            size_t i = ica_snapshot_find_image(snapshot, one->images[k]);
            if (i != SIZE_MAX) {
                is_doubted[i] = true;
            }
        }
    }
    return is_doubted;
}

/* An image that is set aside has had its answer. A doubted one comes first, and is not among the
 * surest members of the class `only`. */
static void choose_questions(struct ica_review *self, const struct ica_grouping *grouping,
                             int32_t only, size_t limit)
{
    struct ica_class_study *study = &self->study;
    const bool *is_doubted = find_doubted(self, grouping);
    size_t *rows = ica_scratch_array(&study->memory, limit, sizeof *rows);
    if (!is_doubted || !rows) {
        return;
    }
    size_t n = 0;
    size_t n_passed = 0;
    for (size_t row = 0; row < study->lesson.n; row++) {
        bool is_aside = self->snapshot->marks[study->images[row]].is_aside;
        if (!is_confirmed(self, row) && (is_aside || is_doubted[study->images[row]])) {
            n_passed++;
            if (!is_aside && only == ICA_NONE_OF_THESE && n < limit) {
                rows[n++] = row;
            }
        }
    }
    self->n_doubted = n;
    self->questions = ica_questions_choose(&study->lesson, study->guesses, only, limit + n_passed,
                                           &study->memory);
    for (size_t k = 0; k < self->questions.n_rows && n < limit; k++) {
        size_t image = study->images[self->questions.rows[k]];
        if (!is_doubted[image] && !self->snapshot->marks[image].is_aside) {
            rows[n++] = self->questions.rows[k];
        }
    }
    self->questions.rows = rows;
    self->questions.n_rows = n;
}

enum ica_status ica_review_make(struct ica_review *self, struct ica_collections *collections,
                                const struct ica_snapshot *snapshot,
                                const struct ica_review_query *query, struct ica_error *err)
{
    struct ica_class_study *study = &self->study;
    size_t index = ica_snapshot_find_grouping(snapshot, query->grouping);
    if (index == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping not found in this collection.");
    }
    if (!ica_grouping_is_by_category(snapshot->groupings->items[index].settings)) {
        index = ica_snapshot_find_classes(snapshot, query->grouping);
    }
    const struct ica_grouping *grouping = &snapshot->groupings->items[index];
    if (!ica_grouping_is_by_category(grouping->settings)) {
        return ica_error_set(err, ICA_EINVALID, ICA_NO_CLASSES);
    }
    self->snapshot = snapshot;
    self->grouping = grouping->id;
    bool is_narrowed = query->group != ICA_NO_CLUSTER;
    if (!list_classes(self, index, query->group) && is_narrowed && !study->memory.failed) {
        return ica_error_set(err, ICA_ENOTFOUND, "Group %lld not found.", (long long)query->group);
    }
    enum ica_status status =
        ica_class_study_make(study, collections, snapshot, grouping, query->monitor, err);
    if (status) {
        return status;
    }
    adopt_shown(self, &snapshot->groups[index]);
    int32_t only = is_narrowed ? ica_class_study_label(study, query->group) : ICA_NONE_OF_THESE;
    size_t limit = is_narrowed && only == ICA_NONE_OF_THESE ? 0 : query->limit;
    choose_questions(self, grouping, only, limit);
    self->pairs = ica_scratch_array(&study->memory, study->lesson.n_classes, sizeof *self->pairs);
    if (study->memory.failed) {
        return ica_error_nomem(err, "the questions");
    }
    find_pairs(self);
    self->has_estimate = self->n_confirmed == study->lesson.n ||
                         (self->questions.n_tests >= MIN_TESTS &&
                          self->n_confirmed >= grouping->n_texts + MIN_TESTS);
    return ICA_OK;
}

/* ---- Proposing new classes ---- */

/* Confirmed images stay in their class, so the branch with more of them comes first and takes all.
 * `parts` start empty, and each has room for all rows. */
static void list_branches(const struct ica_review *self, const struct ica_clustering *found,
                          const size_t rows[], struct ica_review_part parts[2])
{
    size_t n_confirmed[2] = {0};
    for (size_t i = 0; i < found->n; i++) {
        n_confirmed[found->memberships[i].cluster] += is_confirmed(self, rows[i]);
    }
    for (size_t p = 0; p < 2; p++) {
        const struct ica_cluster *branch = &found->clusters[p ^ (n_confirmed[1] > n_confirmed[0])];
        for (size_t m = 0; m < branch->n_members; m++) {
            size_t row = rows[branch->members[m]];
            struct ica_review_part *part = &parts[is_confirmed(self, row) ? 0 : p];
            part->images[part->n++] = ica_review_image(self, row);
        }
    }
}

static size_t list_clusters(const struct ica_review *self, const struct ica_clustering *found,
                            const size_t rows[], int64_t *images, struct ica_review_part parts[])
{
    size_t n = 0;
    for (; n < found->n_clusters && !found->clusters[n].unclustered; n++) {
        parts[n] = (struct ica_review_part){images, found->clusters[n].n_members};
        for (size_t m = 0; m < parts[n].n; m++) {
            *images++ = ica_review_image(self, rows[found->clusters[n].members[m]]);
        }
    }
    return n;
}

enum ica_status ica_review_divide(struct ica_review *self, struct ica_collections *collections,
                                  const struct ica_review_query *query,
                                  struct ica_review_part **parts, size_t *n_parts,
                                  struct ica_error *err)
{
    const struct ica_lesson *lesson = &self->study.lesson;
    struct ica_scratch *memory = &self->study.memory;
    bool splits = query->group != ICA_NO_CLUSTER;
    size_t *rows = ica_scratch_array(memory, lesson->n, sizeof *rows);
    size_t n = *n_parts = 0;
    for (size_t row = 0; row < lesson->n && rows; row++) {
        rows[n] = row;
        n += splits ? group_of(self, row) == query->group : is_unsorted(self, row);
    }
    float **vectors = ica_scratch_matrix(memory, n, lesson->dim);
    int64_t *images = ica_scratch_array(memory, 2 * n, sizeof *images);
    *parts = ica_scratch_array(memory, n, sizeof **parts);
    if (memory->failed || n < 2) {
        return memory->failed ? ica_error_nomem(err, "the new classes") : ICA_OK;
    }
    for (size_t i = 0; i < n; i++) {
        memcpy(vectors[i], lesson->rows[rows[i]], lesson->dim * sizeof **vectors);
    }
    const struct ica_features features = {.n = n, .dim = lesson->dim, .embeddings = vectors[0]};
    const struct ica_work work = {&ica_collections_config(collections)->engine->executor->parallel,
                                  query->monitor};
    struct ica_clustering_options options = ica_clustering_options_default();
    struct ica_clustering found = {0};
    options.duplicate_threshold = 0;
    options.n_clusters = splits ? 2 : 0;
    enum ica_status status = ica_clustering_run(&features, &options, work, &found, err);
    if (!splits) {
        *n_parts = list_clusters(self, &found, rows, images, *parts);
    } else if (found.n_clusters == 2) {
        (*parts)[0].images = images;
        (*parts)[1].images = images + n;
        list_branches(self, &found, rows, *parts);
        *n_parts = (*parts)[1].n > 0 ? 2 : 0;
    }
    ica_clustering_clear(&found);
    return status;
}
