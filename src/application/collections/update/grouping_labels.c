/* SPDX-License-Identifier: Apache-2.0 */
/* A label is a theme and a name. A group's label is recovered from its stored
 * text and theme, which are those that the name tree writes for it. So stores need no ids of names,
 * and outlive changes to the vocabulary: a group whose name is gone from it merely stops
 * growing. */
#include "application/collections/update/grouping_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/lookups.h"
#include "application/runs/run_scores.h"

/* State per group id. */
struct group {
    bool has_label;
    struct ica_theme_label theme_label;
    int64_t home;    /* itself, or the group that a user has merged it into */
    bool is_touched; /* a user's decision affects it */
};

/* The text and theme of a new group. */
struct label {
    char text[ICA_MAX_DESCRIPTION];
    char theme[ICA_MAX_THEME];
};

struct labelling {
    struct ica_collections *collections;
    const struct ica_snapshot *snapshot;
    size_t index; /* the grouping's position in the snapshot */
    const struct ica_grouping *grouping;
    const struct ica_decided_groups *decided;
    bool is_review;
    struct ica_grouping_options options;
    struct ica_collection_run run;
    struct ica_scratch scratch;
    const struct ica_name_tree *tree;
    struct group *groups; /* indexed by group id */
    int64_t *ids;         /* group id per label number; ICA_NO_CLUSTER if there is none yet */
    struct ica_theme_label *theme_labels; /* the labels that have a group */
    size_t n_theme_labels;
    bool *is_named; /* per image of the snapshot: a decision puts it where it is */
    /* The grouping to store */
    struct ica_grouping out;
    struct ica_assignment *assignments;
    struct ica_group_text *texts;
    int64_t next_group;
};

bool ica_grouping_is_sorted(const struct ica_grouping *grouping)
{
    bool is_sorted = false;
    for (size_t i = 0; i < grouping->n_texts && !is_sorted; i++) {
        is_sorted = grouping->texts[i].origin == ICA_TEXT_SORTED;
    }
    return is_sorted;
}

static const struct ica_assignment *find_assignment(const struct ica_grouping *grouping,
                                                    int64_t image)
{
    const struct ica_assignment wanted = {.image = image};
    return grouping->n_assignments == 0
               ? NULL
               : bsearch(&wanted, grouping->assignments, grouping->n_assignments, sizeof wanted,
                         ica_assignment_compare);
}

static void find_labels(struct labelling *self)
{
    for (size_t i = 0; i < ica_theme_label_count(self->tree); i++) {
        self->ids[i] = ICA_NO_CLUSTER;
    }
    for (size_t i = 0; i < self->grouping->n_texts; i++) {
        const struct ica_group_text *text = &self->grouping->texts[i];
        struct group *group = &self->groups[text->group];
        if (text->origin == ICA_TEXT_SORTED &&
            ica_theme_label_find(self->tree, text->text, text->theme, self->options.language,
                                 &group->theme_label)) {
            group->has_label = true;
            self->theme_labels[self->n_theme_labels++] = group->theme_label;
            self->ids[ica_theme_label_number(self->tree, group->theme_label)] = text->group;
        }
    }
}

static void find_corrections(struct labelling *self)
{
    const struct ica_snapshot *snapshot = self->snapshot;
    for (int64_t id = 0; id < self->next_group; id++) {
        self->groups[id].home = id;
    }
    for (size_t i = 0; i < self->grouping->n_assignments; i++) {
        const struct ica_assignment *found = &self->grouping->assignments[i];
        size_t image = ica_snapshot_find_image(snapshot, found->image);
        int64_t now = image == SIZE_MAX ? found->group : self->decided->groups[image];
        if (found->group >= 0 && now >= 0 && now != found->group &&
            self->groups[found->group].home == found->group &&
            !ica_decided_groups_find(self->decided, found->group)) {
            self->groups[found->group].home = now;
            self->groups[found->group].is_touched = true;
        }
    }
    int64_t scope = ica_grouping_scope(self->grouping);
    for (size_t d = 0; d < snapshot->decisions->n; d++) {
        const struct ica_decision *decision = &snapshot->decisions->items[d];
        bool places = ica_decision_has_group(decision->kind) && decision->scope == scope;
        for (size_t k = 0;
             places && !decision->is_undone && k < decision->n_images + decision->n_witnesses;
             k++) {
            size_t image = ica_snapshot_find_image(
                snapshot, k < decision->n_images ? decision->images[k]
                                                 : decision->witnesses[k - decision->n_images]);
            if (image != SIZE_MAX) {
                self->is_named[image] = true;
            }
            if (image != SIZE_MAX && k >= decision->n_images && self->decided->groups[image] >= 0) {
                self->groups[self->decided->groups[image]].is_touched = true;
            }
        }
    }
}

/* The group of a label, created if needed. ICA_NO_CLUSTER when out of memory. */
static int64_t group_for(struct labelling *self, struct ica_theme_label theme_label)
{
    int64_t *id = &self->ids[ica_theme_label_number(self->tree, theme_label)];
    struct label *label =
        *id == ICA_NO_CLUSTER ? ica_scratch_array(&self->scratch, 1, sizeof *label) : NULL;
    if (label) {
        *id = self->next_group++;
        self->groups[*id] =
            (struct group){.has_label = true, .theme_label = theme_label, .home = *id};
        ica_theme_label_write(self->tree, theme_label, false, self->options.language, label->text);
        ica_theme_write(self->tree, theme_label.theme, self->options.language, label->theme);
        self->texts[self->out.n_texts++] = (struct ica_group_text){.group = *id,
                                                                   .text = label->text,
                                                                   .theme = label->theme,
                                                                   .score = 1,
                                                                   .origin = ICA_TEXT_SORTED};
    }
    return *id == ICA_NO_CLUSTER ? *id : self->groups[*id].home;
}

static bool should_move(const struct labelling *self, const struct ica_assignment *from,
                        struct ica_theme_label to, const struct ica_name_scores *scores,
                        struct ica_support *support)
{
    int64_t target = self->ids[ica_theme_label_number(self->tree, to)];
    if (from->group < 0 || scores->is_estimate ||
        self->is_named[ica_snapshot_find_image(self->snapshot, from->image)] ||
        (target != ICA_NO_CLUSTER && self->groups[target].is_touched)) {
        return false;
    }
    const struct group *group = &self->groups[from->group];
    bool gets_name = group->theme_label.name == ICA_NO_NAME &&
                     (to.name != ICA_NO_NAME || group->theme_label.theme == ICA_NO_THEME);
    return group->has_label && !group->is_touched && target != from->group &&
           (gets_name ||
            !ica_theme_label_is_plausible(self->tree, group->theme_label, scores, support));
}

static void assign(struct labelling *self, const struct ica_name_scores scores[],
                   const struct ica_theme_label theme_labels[], struct ica_support *support)
{
    for (size_t row = 0; row < self->run.n; row++) {
        int64_t image = self->run.images[row]->number;
        const struct ica_assignment *old = find_assignment(self->grouping, image);
        if (!old || should_move(self, old, theme_labels[row], &scores[row], support)) {
            size_t at =
                old ? (size_t)(old - self->grouping->assignments) : self->out.n_assignments++;
            self->assignments[at] =
                (struct ica_assignment){.image = image,
                                        .group = group_for(self, theme_labels[row]),
                                        .position = ICA_LAST_POSITION};
        }
    }
    qsort(self->assignments, self->out.n_assignments, sizeof *self->assignments,
          ica_assignment_compare);
}

/* Allocate the output, and copy the grouping into it. */
static bool begin(struct labelling *self)
{
    struct ica_scratch *scratch = &self->scratch;
    const struct ica_grouping *old = self->grouping;
    size_t n_theme_labels = ica_theme_label_count(self->tree);
    self->groups =
        ica_scratch_array(scratch, (size_t)self->next_group + n_theme_labels, sizeof *self->groups);
    self->ids = ica_scratch_array(scratch, n_theme_labels, sizeof *self->ids);
    self->theme_labels = ica_scratch_array(scratch, old->n_texts, sizeof *self->theme_labels);
    self->is_named = ica_scratch_array(scratch, self->snapshot->images->n, sizeof *self->is_named);
    self->out.texts = self->texts =
        ica_scratch_array(scratch, old->n_texts + n_theme_labels, sizeof *self->texts);
    self->out.assignments = self->assignments =
        ica_scratch_array(scratch, old->n_assignments + self->run.n, sizeof *self->assignments);
    if (scratch->failed) {
        return false;
    }
    memcpy(self->texts, old->texts, old->n_texts * sizeof *self->texts);
    for (size_t i = 0; i < old->n_assignments; i++) {
        self->assignments[i] = old->assignments[i];
    }
    return true;
}

/* SigLIP embeds new images within its budget. A review only uses stored embeddings. */
static enum ica_status file_images(void *context, struct ica_run_scores *scores,
                                   struct ica_error *err)
{
    struct labelling *self = context;
    size_t n = self->run.n;
    self->tree = scores->rows.tree;
    if (!scores->is_default_model && !scores->is_siglip_model) {
        self->tree = NULL;
        return ICA_OK;
    }
    struct ica_support support = ica_support_new(self->tree, &self->scratch);
    struct ica_theme_label *theme_labels =
        ica_scratch_array(&self->scratch, n, sizeof *theme_labels);
    int32_t *labels = ica_scratch_array(&self->scratch, n, sizeof *labels);
    if (!begin(self)) {
        return ica_error_nomem(err, "a grouping");
    }
    find_labels(self);
    find_corrections(self);
    enum ica_status status = ICA_OK;
    if (!self->is_review) {
        status = self->options.effort == ICA_EFFORT_BEST
                     ? ica_run_scores_embed_all(scores, err)
                     : ica_run_scores_embed_spread(scores, labels, 1, n, err);
    }
    status = status ? status : ica_run_scores_update(scores, err);
    const struct ica_label_assignment assignment = {.tree = self->tree,
                                                    .scores = scores->scores,
                                                    .n = n,
                                                    .theme_labels = self->theme_labels,
                                                    .n_theme_labels = self->n_theme_labels,
                                                    .n_library = self->snapshot->images->n};
    status = status ? status : ica_assign_labels(&assignment, theme_labels, err);
    if (!status) {
        assign(self, scores->scores, theme_labels, &support);
    }
    return self->scratch.failed ? ica_error_nomem(err, "a grouping") : status;
}

/* A process that lacks the grouping's describer or SigLIP assigns the images without them. */
static enum ica_status read_options(struct labelling *self, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(self->collections);
    struct ica_describer *describer = NULL;
    enum ica_status status = ica_grouping_settings_read(self->grouping->settings, &config->grouping,
                                                        &self->options, err);
    if (!status && ica_engine_settle_options(config->engine, &self->options, &describer, NULL)) {
        self->options.effort = ICA_EFFORT_QUICK;
    }
    return status;
}

/* `which` are the images to assign; NULL: all. */
static enum ica_status label_images(struct labelling *self, const struct ica_number_list *which,
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    self->next_group = self->snapshot->collection.next_group;
    enum ica_status status =
        ica_collection_run_open(&self->run, self->collections, self->snapshot,
                                which ? which->items : NULL, which ? which->n : 0, monitor, err);
    if (!status && self->options.effort != ICA_EFFORT_QUICK) {
        status = ica_collection_run_add_siglip(&self->run, self->collections, err);
    }
    if (!status && self->run.n > 0) {
        status = ica_run_score(self->run.run, &self->options, file_images, self, err);
    }
    if (!status && (self->tree || self->is_review)) {
        status =
            ica_grouping_put(self->collections, self->snapshot, &self->out, self->next_group, err);
    } else if (!status && self->run.n > 0) { /* the model cannot be compared with names */
        status = ica_grouping_grow(self->collections, self->snapshot, self->index, monitor, err);
    }
    ica_collection_run_close(&self->run);
    ica_scratch_clear(&self->scratch);
    return status;
}

static struct labelling labelling_of(struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot, size_t grouping)
{
    return (struct labelling){.collections = collections,
                              .snapshot = snapshot,
                              .index = grouping,
                              .grouping = &snapshot->groupings->items[grouping],
                              .decided = &snapshot->groups[grouping],
                              .out = snapshot->groupings->items[grouping]};
}

enum ica_status ica_grouping_label_new(struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    struct labelling self = labelling_of(collections, snapshot, grouping);
    struct ica_number_list new_images = {0};
    enum ica_status status = read_options(&self, err);
    for (size_t i = 0; i < snapshot->images->n && !status; i++) {
        if (!find_assignment(self.grouping, snapshot->images->numbers[i])) {
            status = ica_number_list_add(&new_images, snapshot->images->numbers[i], err);
        }
    }
    if (!status && new_images.n > 0) {
        status = label_images(&self, &new_images, monitor, err);
    }
    free(new_images.items);
    return status;
}

enum ica_status ica_grouping_review_labels(struct ica_collections *collections,
                                           const struct ica_snapshot *snapshot, size_t grouping,
                                           size_t n_embedded, const struct ica_monitor *monitor,
                                           struct ica_error *err)
{
    struct labelling self = labelling_of(collections, snapshot, grouping);
    self.is_review = true;
    self.out.n_reviewed = (int64_t)n_embedded;
    enum ica_status status = read_options(&self, err);
    return status ? status : label_images(&self, NULL, monitor, err);
}
