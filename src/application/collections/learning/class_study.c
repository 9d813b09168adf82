/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/learning/class_study.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "base/memory.h"
#include "domain/collection/settings_text.h"
#include "domain/vectors/dot.h"

/* A study takes 4 KB per image and all processors, so large ones take turns. */
#define MAX_SMALL_STUDY 2048 /* images */
static pthread_mutex_t turn = PTHREAD_MUTEX_INITIALIZER;

int64_t ica_class_study_group(const struct ica_class_study *self, int32_t label)
{
    return label == ICA_NONE_OF_THESE ? ICA_NO_CLUSTER : self->ids[label];
}

int32_t ica_class_study_label(const struct ica_class_study *self, int64_t group)
{
    size_t c = ica_number_find(self->ids, self->lesson.n_classes, group);
    return c == SIZE_MAX ? ICA_NONE_OF_THESE : (int32_t)c;
}

static bool has_class(const struct ica_class_draft *draft)
{
    return draft->is_confirmed || draft->group != ICA_NO_CLUSTER;
}

/* False when out of memory. */
static bool find_directions(struct ica_lesson *lesson, struct ica_scratch *memory)
{
    double *centre = ica_scratch_array(memory, lesson->dim, sizeof *centre);
    lesson->directions = ica_scratch_matrix(memory, lesson->n, lesson->dim);
    for (size_t row = 0; row < lesson->n && !memory->failed; row++) {
        ica_add_scaled(centre, lesson->rows[row], 1 / (double)lesson->n, lesson->dim);
    }
    for (size_t row = 0; row < lesson->n && !memory->failed; row++) {
        for (size_t k = 0; k < lesson->dim; k++) {
            lesson->directions[row][k] = lesson->rows[row][k] - (float)centre[k];
        }
        (void)ica_unit_length(lesson->directions[row], lesson->dim, lesson->directions[row]);
    }
    return !memory->failed;
}

/* The log without its moves of single images; the items belong to `memory`. */
static struct ica_decisions without_answers(const struct ica_decisions *all,
                                            struct ica_scratch *memory)
{
    struct ica_decisions rest = {.items = ica_scratch_array(memory, all->n, sizeof *all->items)};
    for (; rest.items && rest.n < all->n; rest.n++) {
        struct ica_decision *one = &rest.items[rest.n];
        *one = all->items[rest.n];
        one->is_undone |=
            one->kind == ICA_DECISION_GATHER && one->n_groups == 0 && !one->is_old_merge;
    }
    return rest;
}

/* An image that had left a class before that was hidden must not vanish into it again. */
static void keep_visible(struct ica_class_draft drafts[], const struct ica_decided_groups *shown)
{
    for (size_t g = 0; g < shown->n_groups; g++) {
        for (size_t i = 0; shown->items[g].is_hidden && i < shown->n; i++) {
            if (drafts[i].group == shown->items[g].id && shown->groups[i] != ICA_NO_CLUSTER) {
                drafts[i].group = shown->groups[i];
            }
        }
    }
}

static enum ica_label_source source_of(const struct ica_class_draft *first,
                                       const struct ica_class_draft *now)
{
    return !now->is_confirmed                               ? ICA_LABEL_DRAFTED
           : has_class(first) && first->group != now->group ? ICA_LABEL_CORRECTED
           : first->is_confirmed                            ? ICA_LABEL_CONFIRMED
                                                            : ICA_LABEL_ANSWERED;
}

/* False when out of memory. */
static bool prepare(struct ica_class_study *self, const struct ica_snapshot *snapshot,
                    const struct ica_grouping *grouping)
{
    const struct ica_snapshot_images *images = snapshot->images;
    struct ica_lesson *lesson = &self->lesson;
    size_t n = images->n;
    struct ica_class_draft *first = ica_scratch_array(&self->memory, n, sizeof *first);
    struct ica_class_draft *now = ica_scratch_array(&self->memory, n, sizeof *now);
    self->images = ica_scratch_array(&self->memory, n, sizeof *self->images);
    self->ids = ica_scratch_array(&self->memory, n, sizeof *self->ids);
    lesson->dim = self->vectors.dim;
    char by[ICA_MAX_OPTION_NAME];
    ica_settings_text_get(grouping->settings, "by", by, sizeof by);
    lesson->is_by_aspect = *by && strcmp(by, "subject") != 0;
    lesson->has_siglip = self->vectors.n_siglip > 0;
    lesson->rows = ica_scratch_array(&self->memory, n, sizeof *lesson->rows);
    lesson->labels = ica_scratch_array(&self->memory, n, sizeof *lesson->labels);
    lesson->sources = ica_scratch_array(&self->memory, n, sizeof *lesson->sources);
    const struct ica_decisions regroupings = without_answers(snapshot->decisions, &self->memory);
    if (self->memory.failed ||
        !ica_decisions_revise_drafts(&regroupings, grouping, images->numbers, n, first) ||
        !ica_decisions_revise_drafts(snapshot->decisions, grouping, images->numbers, n, now)) {
        return false;
    }
    keep_visible(now, &snapshot->groups[ica_snapshot_find_grouping(snapshot, grouping->id)]);
    for (size_t i = 0; i < n; i++) {
        if (images->items[i].is_embedded && !images->items[i].is_hidden) {
            self->images[lesson->n++] = i;
            self->ids[lesson->n_classes] = now[i].group;
            lesson->n_classes += has_class(&now[i]);
        }
    }
    lesson->n_classes = ica_numbers_sort_unique(self->ids, lesson->n_classes);
    for (size_t row = 0; row < lesson->n; row++) {
        size_t i = self->images[row];
        lesson->rows[row] = self->vectors.rows + i * lesson->dim;
        lesson->labels[row] =
            has_class(&now[i]) ? ica_class_study_label(self, now[i].group) : ICA_NONE_OF_THESE;
        lesson->sources[row] = source_of(&first[i], &now[i]);
    }
    return find_directions(lesson, &self->memory);
}

/* The guesses are stored, because the next questions are asked for right after an answer. */
enum ica_status ica_class_study_make(struct ica_class_study *self,
                                     struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot,
                                     const struct ica_grouping *grouping,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_lesson *lesson = &self->lesson;
    self->has_turn = snapshot->images->n > MAX_SMALL_STUDY && pthread_mutex_lock(&turn) == 0;
    enum ica_status status =
        ica_learning_vectors_load(&self->vectors, collections, snapshot, monitor, err);
    if (status || !prepare(self, snapshot, grouping)) {
        return status ? status : ica_error_nomem(err, "the classes");
    }
    struct ica_derived_result stored =
        ica_derived_result_of_images(collections, snapshot, "guesses");
    ica_sha256_add(&stored.inputs, &self->vectors.n_siglip, sizeof self->vectors.n_siglip);
    ica_sha256_add(&stored.inputs, lesson->labels, lesson->n * sizeof *lesson->labels);
    ica_sha256_add(&stored.inputs, lesson->sources, lesson->n * sizeof *lesson->sources);
    ica_sha256_add(&stored.inputs, &lesson->is_by_aspect, sizeof lesson->is_by_aspect);
    void *items = NULL;
    size_t n = 0;
    status = ica_derived_result_load(&stored, sizeof *self->guesses, &items, &n, err);
    self->guesses = items;
    if (status || (items && n == lesson->n)) {
        return status;
    }
    const struct ica_work work = {&ica_collections_config(collections)->engine->executor->parallel,
                                  monitor};
    free(items);
    self->guesses = ica_array_new(lesson->n, sizeof *self->guesses);
    status = self->guesses ? ica_classifier_revise(lesson, work, self->guesses, err)
                           : ica_error_nomem(err, "the classes");
    if (!status) {
        ica_derived_result_save(&stored, sizeof *self->guesses, self->guesses, lesson->n);
    }
    return status;
}

void ica_class_study_clear(struct ica_class_study *self)
{
    free(self->guesses);
    free(self->vectors.rows);
    ica_scratch_clear(&self->memory);
    if (self->has_turn) {
        self->has_turn = false;
        (void)pthread_mutex_unlock(&turn);
    }
}
