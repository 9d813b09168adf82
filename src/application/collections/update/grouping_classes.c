/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps a grouping by category sorted. Its stored assignments are the classifier's revision of its
 * draft, so undoing an answer also takes back the images that followed it. */
#include "application/collections/update/grouping_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/grouping_settings.h"
#include "application/collections/learning/class_study.h"
#include "application/collections/lookups.h"
#include "application/collections/optimistic_change.h"
#include "application/collections/update/grouping_update.h"
#include "base/memory.h"
#include "domain/collection/classes.h"

uint32_t ica_images_stamp(const struct ica_snapshot_images *images)
{
    uint64_t hash = 0;
    for (size_t i = 0; i < images->n; i++) {
        if (images->items[i].is_embedded) {
            hash = ica_stamp_mix(hash, (uint64_t)images->numbers[i]);
            for (const char *at = images->items[i].sha256; *at; at++) {
                hash = ica_stamp_mix(hash, (unsigned char)*at);
            }
        }
    }
    return (uint32_t)(hash >> 32);
}

/* ---- Sorting ---- */

/* Categories have no draft until they are first learnt: it is what their names gave. */
static void keep_draft(struct ica_grouping *grouping, struct ica_scratch *memory)
{
    struct ica_class_draft *drafts =
        ica_scratch_array(memory, grouping->n_assignments, sizeof *drafts);
    for (size_t i = 0; i < grouping->n_assignments && drafts; i++) {
        const struct ica_assignment *place = &grouping->assignments[i];
        drafts[grouping->n_drafts++] = (struct ica_class_draft){place->image, place->group, false};
    }
    grouping->drafts = drafts;
}

/* Unless the answers have changed, a user's classes and edited categories keep their members. Only
 * images that arrived later are sorted again when SigLIP has embedded them. */
static bool stays(const struct ica_class_sorting *self, const struct ica_grouping *old,
                  const struct ica_assignment *place)
{
    if (old->is_due || !place || place->group < 0 ||
        old->answers_stamp != self->out.answers_stamp) {
        return false;
    }
    return self->is_edited ? self->is_edited[place->group]
                           : old->categories.n_reviewed == self->out.categories.n_reviewed ||
                                 place->position != ICA_LAST_POSITION;
}

static void assign(struct ica_class_sorting *self, const struct ica_class_study *study,
                   struct ica_assignment places[])
{
    const struct ica_snapshot_images *images = self->snapshot->images;
    const struct ica_grouping *old = &self->snapshot->groupings->items[self->grouping];
    size_t n = self->out.n_assignments; /* missing files keep their places */
    for (size_t k = 0; k < n; k++) {
        places[k] = self->out.assignments[k];
    }
    for (size_t i = 0, row = 0; i < images->n; i++) {
        int64_t number = images->numbers[i];
        const struct ica_guess *guess =
            row < study->lesson.n && study->images[row] == i ? &study->guesses[row++] : NULL;
        const struct ica_assignment *known = ica_grouping_find_assignment(&self->out, number);
        const struct ica_assignment *before = ica_grouping_find_assignment(old, number);
        if (!known && !guess) {
            continue;
        }
        struct ica_assignment *place =
            known ? &places[known - self->out.assignments] : &places[n++];
        *place = known ? *known : (struct ica_assignment){number, 0, ICA_LAST_POSITION};
        if (stays(self, old, before) || (before && !old->is_due && images->items[i].is_hidden)) {
            place->group = before->group;
        } else if (guess) {
            place->group = ica_class_study_group(study, guess->label);
        }
        if (self->moved && guess &&
            place->group != self->snapshot->groups[self->grouping].groups[i]) {
            self->moved[self->n_moved++] = *place;
        }
    }
    qsort(places, n, sizeof *places, ica_assignment_compare);
    self->out.assignments = places;
    self->out.n_assignments = n;
}

enum ica_status ica_classes_sort(struct ica_class_sorting *self, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = self->snapshot;
    struct ica_grouping *out = &self->out;
    struct ica_class_study study = {0};
    int64_t from = ica_grouping_classes_from(out->settings);
    enum ica_status status = !from         ? ICA_OK
                             : out->is_due ? ica_classes_draft(self, &study.memory, err)
                                           : ica_classes_draft_new_images(self, &study.memory, err);
    out->is_due = false;
    out->answers_stamp = ica_classes_answers_stamp(snapshot->decisions, out);
    bool learns = out->answers_stamp || ica_grouping_settings_have_own_words(out->settings);
    if (!from && learns && out->n_drafts == 0) {
        keep_draft(out, &study.memory);
    }
    if (!status && (from || out->n_drafts > 0)) {
        status = ica_class_study_make(&study, self->collections, snapshot, out, self->monitor, err);
    }
    struct ica_assignment *places =
        ica_scratch_array(&study.memory, out->n_assignments + study.lesson.n, sizeof *places);
    status = status || places ? status : ica_error_nomem(err, "the classes");
    if (!status && places) {
        assign(self, &study, places);
        status = ica_grouping_put(self->collections, snapshot, out, self->next_group, err);
    }
    ica_class_study_clear(&study);
    return status;
}

/* ---- Following an answer ---- */

bool ica_classes_have_new_answers(const struct ica_snapshot *snapshot,
                                  const struct ica_grouping *grouping)
{
    return grouping->answers_stamp != ica_classes_answers_stamp(snapshot->decisions, grouping);
}

static enum ica_status follow_answers(struct ica_collections *collections, const char *id,
                                      int64_t grouping, struct ica_followers *followers,
                                      struct ica_error *err)
{
    struct ica_snapshot *snapshot = NULL;
    enum ica_status status = ica_collections_snapshot(collections, id, &snapshot, err);
    size_t index = status ? SIZE_MAX : ica_snapshot_find_grouping(snapshot, grouping);
    if (index != SIZE_MAX) {
        struct ica_class_sorting sorting = {collections, snapshot, index,
                                            .out = snapshot->groupings->items[index],
                                            .next_group = snapshot->collection.next_group};
        free(followers->items);
        followers->items = sorting.moved =
            ica_array_new(snapshot->images->n, sizeof *sorting.moved);
        if (!sorting.out.is_due && ica_classes_have_new_answers(snapshot, &sorting.out)) {
            status = ica_classes_sort(&sorting, err);
        }
        followers->n = status ? 0 : sorting.n_moved;
    }
    ica_snapshot_release(snapshot);
    return status;
}

struct learners {
    int64_t wanted;
    struct ica_number_list ids;
};

static enum ica_status select_learner(void *context, const struct ica_grouping_summary *summary,
                                      struct ica_error *err)
{
    struct learners *self = context;
    int64_t id = summary->grouping.id;
    self->wanted = self->wanted ? self->wanted : id;
    return (self->wanted == id || self->wanted == ICA_ALL_GROUPINGS) &&
                   ica_grouping_is_by_category(summary->grouping.settings)
               ? ica_number_list_add(&self->ids, id, err)
               : ICA_OK;
}

enum ica_status ica_grouping_follow_answers(struct ica_collections *collections, const char *id,
                                            int64_t grouping, struct ica_followers *followers,
                                            struct ica_error *err)
{
    struct learners learners = {.wanted = grouping};
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->groupings(queries, select_learner, &learners, err);
    ica_collection_queries_close(queries);
    for (size_t i = 0; i < learners.ids.n && !status; i++) {
        status = ICA_ECONFLICT;
        for (int k = 0; k < ICA_GROUPING_ATTEMPTS && status == ICA_ECONFLICT; k++) {
            status = follow_answers(collections, id, learners.ids.items[i], followers, err);
        }
    }
    free(learners.ids.items);
    return status;
}
