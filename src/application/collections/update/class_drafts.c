/* SPDX-License-Identifier: Apache-2.0 */
/* The first classes of a user's own grouping: another grouping's groups, or the dataset's labels.
 * The images that the user has confirmed before keep their classes. */
#include "application/collections/update/grouping_steps.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "application/collections/derived/folder_labels.h"
#include "application/sorting/learnt_classes.h"
#include "domain/collection/classes.h"
#include "domain/themes/contents.h"

/* The arrays have a row for each image of the snapshot. */
struct drafting {
    struct ica_class_sorting *sorting;
    struct ica_scratch *memory;
    struct ica_group_text *texts;
    struct ica_assignment *places;
    struct ica_class_draft *drafts;
};

static void put(const struct drafting *self, size_t image, int64_t class, size_t position)
{
    self->places[image].group = self->drafts[image].group = class;
    self->places[image].position = class == ICA_NO_CLUSTER ? ICA_LAST_POSITION : (uint32_t)position;
}

/* Groups of the same name become one class. */
static int64_t add_class(const struct drafting *self, const char *name)
{
    struct ica_grouping *out = &self->sorting->out;
    int64_t id = *name ? ica_category_find(out, name) : ICA_NO_CLUSTER;
    if (id == ICA_NO_CLUSTER && out->n_texts < ICA_MAX_LEARNT_CLASSES) {
        id = self->sorting->next_group++;
        self->texts[out->n_texts++] =
            (struct ica_group_text){.group = id, .text = name, .score = 1};
    }
    return id;
}

static bool is_class(const struct ica_decided_group *group)
{
    return !group->is_hidden && !ica_theme_is_other(ica_snapshot_group_name(group));
}

/* False when out of memory. */
static bool read_answers(const struct ica_snapshot *snapshot, size_t grouping,
                         struct ica_class_draft out[])
{
    return ica_decisions_revise_drafts(snapshot->decisions, &snapshot->groupings->items[grouping],
                                       snapshot->images->numbers, snapshot->images->n, out);
}

static void copy_groups(const struct drafting *self, size_t source)
{
    const struct ica_decided_groups *groups = &self->sorting->snapshot->groups[source];
    self->memory->failed = !read_answers(self->sorting->snapshot, source, self->drafts);
    for (size_t i = 0; i < groups->n; i++) {
        self->drafts[i].group = ICA_NO_CLUSTER;
    }
    for (size_t g = 0; g < groups->n_groups; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        int64_t id =
            is_class(group) ? add_class(self, ica_snapshot_group_name(group)) : ICA_NO_CLUSTER;
        for (size_t m = 0; m < group->n_members; m++) {
            put(self, group->members[m], id, m);
        }
    }
}

/* A category that has drawn no image is no group, but the user has asked for it. */
static void copy_empty_categories(const struct drafting *self, const struct ica_grouping *source)
{
    for (size_t t = 0; t < source->n_texts; t++) {
        size_t i = 0;
        while (i < source->n_assignments &&
               source->assignments[i].group != source->texts[t].group) {
            i++;
        }
        if (i == source->n_assignments && !ica_theme_is_other(source->texts[t].text)) {
            (void)add_class(self, source->texts[t].text);
        }
    }
}

/* The same for a name that does not last. ICA_NO_CLUSTER when out of memory. */
static int64_t add_label(const struct drafting *self, const char *label)
{
    size_t size = strlen(label) + 1;
    char *name = ica_scratch_array(self->memory, size, 1);
    return name ? add_class(self, memcpy(name, label, size)) : ICA_NO_CLUSTER;
}

static enum ica_status copy_labels(const struct drafting *self, struct ica_error *err)
{
    const struct ica_class_sorting *sorting = self->sorting;
    struct ica_dataset dataset = {0};
    struct ica_classes classes = {0};
    int64_t first = sorting->next_group;
    enum ica_status status = ica_corrected_labels_find(&dataset, sorting->collections,
                                                       sorting->snapshot, sorting->monitor, err);
    status = status ? status : ica_classes_find(&classes, &dataset, ICA_CLASSES_KEPT, err);
    for (size_t c = 0; c < classes.n && !self->memory->failed; c++) {
        (void)add_label(self, classes.names[c]);
    }
    for (size_t i = 0; i < dataset.n && !status; i++) {
        int64_t c = ica_class_number(&classes, dataset.samples[i].label);
        if (c >= 0 && first + c < sorting->next_group) {
            put(self, i, first + c, i);
            self->drafts[i].is_confirmed = dataset.samples[i].verdict != ICA_VERDICT_NONE;
        }
    }
    ica_classes_clear(&classes);
    ica_dataset_clear(&dataset);
    return status;
}

/* A name that is typed again may differ in case, but folders "A" and "a" are two classes. */
static int64_t find_namesake(const struct ica_grouping *grouping, const char *name)
{
    int64_t id = *name ? ica_category_find(grouping, name) : ICA_NO_CLUSTER;
    for (size_t i = 0; i < grouping->n_texts && id == ICA_NO_CLUSTER && *name; i++) {
        id = strcasecmp(grouping->texts[i].text, name) == 0 ? grouping->texts[i].group : id;
    }
    return id;
}

/* Names alone sort worse than classes that have learnt. So with `keeps_guesses`, a class that lives
 * on also keeps its unconfirmed images, except those that a new name has drawn. */
static void keep_answers(const struct drafting *self, size_t old, bool keeps_guesses)
{
    const struct ica_grouping *out = &self->sorting->out;
    const struct ica_decided_groups *groups = &self->sorting->snapshot->groups[old];
    struct ica_class_draft *answers = ica_scratch_array(self->memory, groups->n, sizeof *answers);
    int64_t *heirs = ica_scratch_array(self->memory, groups->n_groups, sizeof *heirs);
    bool *is_heir = ica_scratch_array(self->memory, ICA_MAX_LEARNT_CLASSES, sizeof *is_heir);
    if (self->memory->failed || !read_answers(self->sorting->snapshot, old, answers)) {
        self->memory->failed = true;
        return;
    }
    for (size_t i = 0; i < groups->n; i++) {
        if (answers[i].is_confirmed) {
            self->drafts[i].is_confirmed = true;
            put(self, i, ICA_NO_CLUSTER, 0);
        }
    }
    for (size_t g = 0; g < groups->n_groups; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        heirs[g] =
            is_class(group) ? find_namesake(out, ica_snapshot_group_name(group)) : ICA_NO_CLUSTER;
        for (size_t m = 0; m < group->n_members && is_class(group); m++) {
            if (answers[group->members[m]].is_confirmed) {
                heirs[g] = heirs[g] != ICA_NO_CLUSTER
                               ? heirs[g]
                               : add_class(self, ica_snapshot_group_name(group));
                put(self, group->members[m], heirs[g], m);
            }
        }
        if (heirs[g] != ICA_NO_CLUSTER) {
            is_heir[heirs[g] - self->texts[0].group] = true;
        }
    }
    for (size_t g = 0; g < groups->n_groups && keeps_guesses; g++) {
        for (size_t m = 0; m < groups->items[g].n_members && heirs[g] != ICA_NO_CLUSTER; m++) {
            const struct ica_class_draft *draft = &self->drafts[groups->items[g].members[m]];
            if (!draft->is_confirmed &&
                (draft->group == ICA_NO_CLUSTER || is_heir[draft->group - self->texts[0].group])) {
                put(self, groups->items[g].members[m], heirs[g], m);
            }
        }
    }
}

enum ica_status ica_classes_draft(struct ica_class_sorting *sorting, struct ica_scratch *memory,
                                  struct ica_error *err)
{
    const struct ica_snapshot *snapshot = sorting->snapshot;
    const struct ica_grouping *all = snapshot->groupings->items;
    struct ica_grouping *out = &sorting->out;
    int64_t draft = ica_grouping_draft(out->settings);
    size_t old = ica_snapshot_find_grouping(snapshot, ica_grouping_classes_from(out->settings));
    size_t source = draft > 0 ? ica_snapshot_find_grouping(snapshot, draft) : old;
    if (old == SIZE_MAX ||
        source == SIZE_MAX) { /* it was removed meanwhile, so users start without classes */
        return ICA_OK;
    }
    size_t n = snapshot->images->n;
    const struct drafting self = {
        sorting, memory, ica_scratch_array(memory, ICA_MAX_LEARNT_CLASSES, sizeof *self.texts),
        ica_scratch_array(memory, n, sizeof *self.places),
        ica_scratch_array(memory, n, sizeof *self.drafts)};
    if (memory->failed) {
        return ica_error_nomem(err, "the classes");
    }
    out->texts = self.texts;
    out->assignments = self.places;
    out->drafts = self.drafts;
    out->n_texts = 0;
    out->n_assignments = out->n_drafts = n;
    for (size_t i = 0; i < n; i++) {
        self.places[i].image = self.drafts[i].image = snapshot->images->numbers[i];
        put(&self, i, ICA_NO_CLUSTER, 0);
    }
    enum ica_status status = ICA_OK;
    if (draft == ICA_DRAFT_OF_LABELS) {
        status = copy_labels(&self, err);
    } else {
        copy_groups(&self, source);
    }
    bool has_names = draft > 0 && ica_grouping_is_by_category(all[source].settings);
    if (has_names) {
        copy_empty_categories(&self, &all[source]);
    }
    if (!status && draft) {
        keep_answers(&self, old, has_names && ica_grouping_is_by_category(all[old].settings));
    }
    return status || !memory->failed ? status : ica_error_nomem(err, "the classes");
}

/* ---- Images that arrive later ---- */

/* A folder leads to the class that it began as, whatever that is called now, or else to the one
 * that has its name. */
static int64_t class_of_label(const struct drafting *self, const struct ica_class classes[],
                              size_t n, const char *label)
{
    int64_t id = ica_category_find(&self->sorting->out, label);
    for (size_t c = 0; c < n && id == ICA_NO_CLUSTER; c++) {
        id = strcmp(classes[c].name, label) == 0 ? classes[c].id : id;
    }
    return id != ICA_NO_CLUSTER ? id : add_label(self, label);
}

static int compare_drafts(const void *a, const void *b)
{
    const struct ica_class_draft *left = a;
    const struct ica_class_draft *right = b;
    return (left->image > right->image) - (left->image < right->image);
}

static enum ica_status add_drafts(const struct drafting *self, const bool has_draft[],
                                  struct ica_error *err)
{
    const struct ica_snapshot *snapshot = self->sorting->snapshot;
    struct ica_grouping *out = &self->sorting->out;
    struct ica_class *classes = NULL;
    size_t n_classes = ica_classes_list(snapshot->decisions, out, self->memory, &classes);
    struct ica_dataset dataset = {0};
    enum ica_status status = ica_corrected_labels_find(&dataset, self->sorting->collections,
                                                       snapshot, self->sorting->monitor, err);
    for (size_t i = 0; i < dataset.n && !status; i++) {
        if (!has_draft[i]) {
            const char *label = dataset.samples[i].label;
            bool has_label = *label && !dataset.samples[i].omission;
            self->drafts[out->n_drafts++] = (struct ica_class_draft){
                snapshot->images->numbers[i],
                has_label ? class_of_label(self, classes, n_classes, label) : ICA_NO_CLUSTER,
                false};
        }
    }
    qsort(self->drafts, out->n_drafts, sizeof *self->drafts, compare_drafts);
    ica_dataset_clear(&dataset);
    return status;
}

enum ica_status ica_classes_draft_new_images(struct ica_class_sorting *sorting,
                                             struct ica_scratch *memory, struct ica_error *err)
{
    struct ica_grouping *out = &sorting->out;
    if (ica_grouping_draft(out->settings) != ICA_DRAFT_OF_LABELS) {
        return ICA_OK;
    }
    size_t n = sorting->snapshot->images->n;
    bool *has_draft = ica_scratch_array(memory, n, sizeof *has_draft);
    const struct drafting self = {
        sorting, memory,
        ica_scratch_array(memory, out->n_texts + ICA_MAX_LEARNT_CLASSES, sizeof *self.texts),
        .drafts = ica_scratch_array(memory, out->n_drafts + n, sizeof *self.drafts)};
    if (memory->failed) {
        return ica_error_nomem(err, "the classes");
    }
    size_t n_drafted = 0;
    for (size_t k = 0; k < out->n_drafts; k++) {
        size_t i = ica_snapshot_find_image(sorting->snapshot, out->drafts[k].image);
        self.drafts[k] = out->drafts[k];
        if (i != SIZE_MAX) {
            has_draft[i] = true;
            n_drafted++;
        }
    }
    for (size_t t = 0; t < out->n_texts; t++) {
        self.texts[t] = out->texts[t];
    }
    out->texts = self.texts;
    out->drafts = self.drafts;
    enum ica_status status = n_drafted < n ? add_drafts(&self, has_draft, err) : ICA_OK;
    return status || !memory->failed ? status : ica_error_nomem(err, "the classes");
}
