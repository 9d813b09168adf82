/* SPDX-License-Identifier: Apache-2.0 */
/* Adds new images to a grouping that has labelled groups. A label is a theme and a name from the
 * vocabulary, stored as a key; a group whose name was removed merely stops growing.
 *
 * The new images are grouped together with a few members of each visual group (anchors), which draw
 * their lookalikes, and with recent images that have no name yet. Those vote again, so a subject
 * that arrives a few photos at a time gets its group. */
#include "application/collections/update/grouping_steps.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/lookups.h"
#include "application/runs/run_scores.h"
#include "domain/clustering/auto/visual_groups.h"
#include "domain/vectors/dot.h"

#define MAX_ANCHORS    12 /* members per visual group */
#define ANCHOR_SHARE   0.8
#define ANCHOR_COSINE  0.6
#define MAX_NEW_VISUAL 1000 /* groups per update */
#define MAX_WAITING    500  /* images without a name */
#define SORTED_SHARE   0.2  /* a dataset may have a few labelled groups, and still grows by looks */

/* State per group id. */
struct group {
    bool has_label;
    struct ica_theme_label theme_label;
    int64_t merged_into; /* itself, or the group that a user has merged it into */
    size_t n_anchors;
    bool is_edited; /* a user's decision affects it */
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
    struct ica_grouping_options options;
    struct ica_collection_run run;
    struct ica_scratch scratch;
    const struct ica_name_tree *tree;
    struct group *groups; /* indexed by group id */
    int64_t *ids;         /* group id per label number; ICA_NO_CLUSTER if there is none yet */
    struct ica_theme_label *theme_labels; /* the labels that have a group */
    size_t n_theme_labels;
    bool *is_user_placed; /* per image of the snapshot: a decision puts it where it is */
    /* The grouping to store */
    struct ica_grouping out;
    struct ica_assignment *assignments;
    struct ica_group_text *texts;
    int64_t next_group;
};

bool ica_grouping_is_sorted(const struct ica_grouping *grouping)
{
    size_t n_labels = 0;
    for (size_t i = 0; i < grouping->n_texts; i++) {
        n_labels += grouping->texts[i].origin == ICA_TEXT_SORTED;
    }
    return (double)n_labels > SORTED_SHARE * (double)grouping->n_texts;
}

bool ica_grouping_lacks_keys(const struct ica_grouping *grouping)
{
    bool lacks = false;
    for (size_t i = 0; i < grouping->n_texts && !lacks; i++) {
        lacks = grouping->texts[i].origin == ICA_TEXT_SORTED && !*grouping->texts[i].label;
    }
    return lacks;
}

const struct ica_assignment *ica_grouping_find_assignment(const struct ica_grouping *grouping,
                                                          int64_t image)
{
    const struct ica_assignment wanted = {.image = image};
    return grouping->n_assignments == 0
               ? NULL
               : bsearch(&wanted, grouping->assignments, grouping->n_assignments, sizeof wanted,
                         ica_assignment_compare);
}

/* A visual group with a specific name also takes the images that elect that name. */
static void find_labels(struct labelling *self)
{
    for (size_t i = 0; i < ica_theme_label_count(self->tree); i++) {
        self->ids[i] = ICA_NO_CLUSTER;
    }
    for (size_t i = 0; i < self->grouping->n_texts; i++) {
        const struct ica_group_text *text = &self->grouping->texts[i];
        struct group *group = &self->groups[text->group];
        bool is_sorted = text->origin == ICA_TEXT_SORTED;
        if ((is_sorted || (text->decision == 0 && !text->is_broad)) &&
            (*text->label ? ica_theme_label_of_key(self->tree, text->label, &group->theme_label)
                          : ica_theme_label_find(self->tree, text->text, text->theme,
                                                 self->options.language, &group->theme_label))) {
            group->has_label = is_sorted;
            self->theme_labels[self->n_theme_labels++] = group->theme_label;
            self->ids[ica_theme_label_number(self->tree, group->theme_label)] = text->group;
        }
    }
}

static void find_corrections(struct labelling *self)
{
    const struct ica_snapshot *snapshot = self->snapshot;
    for (int64_t id = 0; id < self->next_group; id++) {
        self->groups[id].merged_into = id;
    }
    for (size_t i = 0; i < self->grouping->n_assignments; i++) {
        const struct ica_assignment *found = &self->grouping->assignments[i];
        size_t image = ica_snapshot_find_image(snapshot, found->image);
        int64_t now = image == SIZE_MAX ? found->group : self->decided->groups[image];
        if (found->group >= 0 && now >= 0 && now != found->group &&
            self->groups[found->group].merged_into == found->group &&
            !ica_decided_groups_find(self->decided, found->group)) {
            self->groups[found->group].merged_into = now;
            self->groups[found->group].is_edited = true;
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
                self->is_user_placed[image] = true;
            }
            if (image != SIZE_MAX && k >= decision->n_images && self->decided->groups[image] >= 0) {
                self->groups[self->decided->groups[image]].is_edited = true;
            }
        }
    }
}

static int64_t add_group(struct labelling *self, struct ica_theme_label label)
{
    int64_t id = self->next_group++;
    self->groups[id] =
        (struct group){.has_label = !label.is_visual, .theme_label = label, .merged_into = id};
    return id;
}

static void write_new_texts(struct labelling *self)
{
    bool has_themes = ica_grouping_has_themes(self->grouping);
    int64_t first = self->snapshot->collection.next_group;
    size_t n = (size_t)(self->next_group - first);
    struct label *words = ica_scratch_array(&self->scratch, n, sizeof *words);
    for (size_t i = 0; words && i < n; i++) {
        int64_t id = first + (int64_t)i;
        if (has_themes) {
            ica_theme_write(self->tree, self->groups[id].theme_label.theme, self->options.language,
                            words[i].theme);
        }
        self->texts[self->out.n_texts++] = (struct ica_group_text){
            .group = id, .text = words[i].text, .theme = words[i].theme, .score = 1};
    }
    for (size_t i = 0; words && i < n; i++) {
        struct ica_group_text *text = &self->texts[self->grouping->n_texts + i];
        const struct ica_theme_label label = self->groups[text->group].theme_label;
        size_t n_in_theme = 0;
        for (size_t k = 0; k < self->out.n_texts; k++) {
            n_in_theme += self->texts[k].theme && strcmp(self->texts[k].theme, text->theme) == 0;
        }
        ica_theme_label_write(self->tree, label, !has_themes || n_in_theme == 1,
                              self->options.language, words[i].text);
        text->is_broad = label.name == ICA_NO_NAME;
        text->origin = label.is_visual ? ICA_TEXT_QUICK : ICA_TEXT_SORTED;
        if (label.is_visual) { /* a text about no member is outdated, so the group is named next */
            text->members = (struct ica_member_sample){.n_members = 1, .n = 1};
        } else {
            ica_theme_label_key(self->tree, label, text->label);
        }
    }
}

/* Whether an image has no name yet, or only one as broad as "animals", and no user has put it where
 * it is. */
static bool is_waiting(const struct labelling *self, const struct ica_assignment *old)
{
    const struct group *group = old->group < 0 ? NULL : &self->groups[old->group];
    uint16_t name = group && group->has_label ? group->theme_label.name : ICA_NO_NAME;
    bool is_broad = name == ICA_NO_NAME || self->tree->names[name].level > ICA_CONCEPT_BASIC;
    return !self->is_user_placed[ica_snapshot_find_image(self->snapshot, old->image)] &&
           (!group || (group->has_label && !group->is_edited && is_broad));
}

static const struct ica_assignment *old_assignment(const struct labelling *self, size_t row)
{
    return ica_grouping_find_assignment(self->grouping, self->run.images[row]->number);
}

static void place(struct labelling *self, size_t row, int64_t group)
{
    const struct ica_assignment *old = old_assignment(self, row);
    if (!old || (is_waiting(self, old) && group >= self->snapshot->collection.next_group)) {
        size_t at = old ? (size_t)(old - self->grouping->assignments) : self->out.n_assignments++;
        self->assignments[at] =
            (struct ica_assignment){.image = self->run.images[row]->number,
                                    .group = group < 0 ? group : self->groups[group].merged_into,
                                    .position = ICA_LAST_POSITION};
    }
}

struct match {
    size_t row;
    double cosine; /* 0 if there is no match */
};

static struct match nearest_other(const struct ica_features *features, struct ica_rows rows,
                                  size_t row)
{
    size_t dim = features->dim;
    const float *own = features->embeddings + row * dim;
    struct match best = {0};
    for (size_t i = 0; i < rows.n; i++) {
        const float *other = features->embeddings + rows.items[i] * dim;
        double cosine =
            ica_dot(own, other, dim) / sqrt(ica_dot(own, own, dim) * ica_dot(other, other, dim));
        if (rows.items[i] != row && cosine > best.cosine) {
            best = (struct match){rows.items[i], cosine};
        }
    }
    return best;
}

/* The group of the nearest anchor, if the row is close to it, and almost as close as another
 * anchor. Among the few images of an update, hands and X-rays of hands would look like one group.
 */
static int64_t anchored_group(const struct labelling *self, const struct ica_features *features,
                              struct ica_rows anchors, size_t row)
{
    const struct match match = nearest_other(features, anchors, row);
    return match.cosine > fmax(ANCHOR_COSINE,
                               ANCHOR_SHARE * nearest_other(features, anchors, match.row).cosine)
               ? old_assignment(self, match.row)->group
               : ICA_NO_CLUSTER;
}

/* Images that look alike join the anchors among them. Without anchors or names, distinct ones
 * become a new group. The labels of the placed images become visual. */
static void place_visually(struct labelling *self, const struct ica_features *features,
                           struct ica_rows rows, bool is_distinct, struct ica_theme_label labels[])
{
    struct ica_rows anchors = {ica_scratch_array(&self->scratch, rows.n, sizeof(size_t)), 0};
    size_t n_unnamed = 0;
    bool has_new = false;
    for (size_t i = 0; anchors.items && i < rows.n; i++) {
        anchors.items[anchors.n] = rows.items[i];
        anchors.n += labels[rows.items[i]].is_visual;
        n_unnamed += labels[rows.items[i]].name == ICA_NO_NAME;
        has_new |= !old_assignment(self, rows.items[i]);
    }
    int64_t created = ICA_NO_CLUSTER;
    if (is_distinct && anchors.n == 0 && has_new && 2 * n_unnamed > rows.n &&
        rows.n >= ica_min_group_size(self->snapshot->images->n) &&
        self->next_group - self->snapshot->collection.next_group < MAX_NEW_VISUAL) {
        created = add_group(
            self, (struct ica_theme_label){labels[rows.items[0]].theme, ICA_NO_NAME, true});
    }
    for (size_t i = 0; i < rows.n && (anchors.n > 0 || created >= 0); i++) {
        int64_t group =
            created >= 0 ? created : anchored_group(self, features, anchors, rows.items[i]);
        if (group >= 0) {
            place(self, rows.items[i], group);
            labels[rows.items[i]].is_visual = true;
        }
    }
}

static enum ica_status place_lookalikes(struct labelling *self, struct ica_run_scores *scores,
                                        struct ica_theme_label labels[], struct ica_error *err)
{
    const struct ica_features *features = NULL;
    struct ica_visual_groups visual = {0};
    enum ica_status status = ica_run_scores_best_features(scores, &features, err);
    status = status ? status : ica_visual_groups_find(features, scores->work, &visual, err);
    if (!status) {
        const struct ica_row_groups groups =
            ica_rows_divide(visual.all, visual.groups, visual.n_groups, &self->scratch);
        for (size_t g = 0; g < groups.n; g++) {
            place_visually(self, features, groups.items[g],
                           visual.is_distinct[groups.items[g].items[0]], labels);
        }
    }
    ica_visual_groups_clear(&visual);
    return status;
}

/* Only a new image starts a group; waiting ones then follow it. One without company stays alone. */
static void place_by_labels(struct labelling *self, const struct ica_theme_label labels[])
{
    size_t *sizes =
        ica_scratch_array(&self->scratch, ica_theme_label_count(self->tree), sizeof *sizes);
    for (size_t row = 0; row < self->run.n && sizes; row++) {
        sizes[ica_theme_label_number(self->tree, labels[row])] +=
            !labels[row].is_visual &&
            (labels[row].name != ICA_NO_NAME || labels[row].theme != ICA_NO_THEME);
    }
    for (size_t row = 0; row < self->run.n && sizes; row++) {
        size_t number = ica_theme_label_number(self->tree, labels[row]);
        if (!labels[row].is_visual && self->ids[number] == ICA_NO_CLUSTER && sizes[number] > 1 &&
            !old_assignment(self, row)) {
            self->ids[number] = add_group(self, labels[row]);
        }
    }
    for (size_t row = 0; row < self->run.n; row++) {
        if (!labels[row].is_visual) {
            place(self, row, self->ids[ica_theme_label_number(self->tree, labels[row])]);
        }
    }
    qsort(self->assignments, self->out.n_assignments, sizeof *self->assignments,
          ica_assignment_compare);
}

/* Allocate the output, and copy the grouping into it. */
static bool init_output(struct labelling *self)
{
    struct ica_scratch *scratch = &self->scratch;
    const struct ica_grouping *old = self->grouping;
    size_t n_theme_labels = ica_theme_label_count(self->tree);
    self->groups = ica_scratch_array(
        scratch, (size_t)self->next_group + n_theme_labels + MAX_NEW_VISUAL, sizeof *self->groups);
    self->ids = ica_scratch_array(scratch, n_theme_labels, sizeof *self->ids);
    self->theme_labels = ica_scratch_array(scratch, old->n_texts, sizeof *self->theme_labels);
    self->is_user_placed =
        ica_scratch_array(scratch, self->snapshot->images->n, sizeof *self->is_user_placed);
    self->out.texts = self->texts = ica_scratch_array(
        scratch, old->n_texts + n_theme_labels + MAX_NEW_VISUAL, sizeof *self->texts);
    self->out.assignments = self->assignments = ica_scratch_array(
        scratch, old->n_assignments + self->snapshot->images->n, sizeof *self->assignments);
    if (scratch->failed) {
        return false;
    }
    memcpy(self->texts, old->texts, old->n_texts * sizeof *self->texts);
    for (size_t i = 0; i < old->n_assignments; i++) {
        self->assignments[i] = old->assignments[i];
    }
    return true;
}

static enum ica_status classify_images(void *context, struct ica_run_scores *scores,
                                       struct ica_error *err)
{
    struct labelling *self = context;
    size_t n = self->run.n;
    if (!scores->is_default_model && !scores->is_siglip_model) {
        self->tree = NULL;
        return ICA_OK;
    }
    struct ica_theme_label *labels = ica_scratch_array(&self->scratch, n, sizeof *labels);
    struct ica_rows fresh = {ica_scratch_array(&self->scratch, n, sizeof(size_t)), 0};
    if (self->scratch.failed) {
        return ica_error_nomem(err, "a grouping");
    }
    for (size_t row = 0; row < n; row++) {
        const struct ica_assignment *old = old_assignment(self, row);
        labels[row] =
            (struct ica_theme_label){ICA_NO_THEME, ICA_NO_NAME, old && !is_waiting(self, old)};
        if (!old && !scores->siglip[row]) {
            fresh.items[fresh.n++] = row;
        }
    }
    if (fresh.n > scores->budget) {
        for (size_t i = 0; i < scores->budget; i++) { /* sample the whole upload evenly */
            fresh.items[i] = fresh.items[i * fresh.n / scores->budget];
        }
        fresh.n = scores->budget;
    }
    enum ica_status status = ica_run_scores_embed(scores, fresh.items, fresh.n, err);
    status = status ? status : ica_run_scores_update(scores, err);
    const struct ica_label_assignment assignment = {.tree = scores->rows.tree,
                                                    .scores = scores->scores,
                                                    .n = n,
                                                    .theme_labels = self->theme_labels,
                                                    .n_theme_labels = self->n_theme_labels,
                                                    .n_library = self->snapshot->images->n,
                                                    .has_presets = true};
    status = status ? status : ica_assign_labels(&assignment, labels, err);
    status = status ? status : place_lookalikes(self, scores, labels, err);
    if (!status) {
        place_by_labels(self, labels);
        write_new_texts(self);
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

static bool has_new_images(const struct ica_snapshot_images *images,
                           const struct ica_grouping *grouping)
{
    bool has_new = false;
    for (size_t i = 0; i < images->n && !has_new; i++) {
        has_new = images->items[i].is_embedded &&
                  !ica_grouping_find_assignment(grouping, images->numbers[i]);
    }
    return has_new;
}

/* List the new images, the anchors and the waiting images. */
static enum ica_status choose_images(struct labelling *self, struct ica_number_list *out,
                                     struct ica_error *err)
{
    const struct ica_snapshot_images *images = self->snapshot->images;
    size_t n_waiting = 0;
    enum ica_status status = ICA_OK;
    for (size_t i = images->n; i-- > 0 && !status;) {
        const struct ica_assignment *old =
            ica_grouping_find_assignment(self->grouping, images->numbers[i]);
        bool is_chosen = !old;
        if (old && is_waiting(self, old)) {
            is_chosen = n_waiting++ < MAX_WAITING;
        } else if (old && old->group >= 0 && !self->groups[old->group].has_label) {
            is_chosen = self->groups[old->group].n_anchors++ < MAX_ANCHORS;
        }
        status = is_chosen ? ica_number_list_add(out, images->numbers[i], err) : ICA_OK;
    }
    out->n = ica_numbers_sort_unique(out->items, out->n);
    return status;
}

static enum ica_status label_images(struct labelling *self, const struct ica_number_list *which,
                                    const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status = ica_collection_run_open(&self->run, self->collections, self->snapshot,
                                                     which->items, which->n, monitor, err);
    if (!status && self->options.effort != ICA_EFFORT_QUICK) {
        status = ica_collection_run_add_siglip(&self->run, self->collections, err);
    }
    if (status || self->run.n == 0) {
        return status;
    }
    status = ica_run_score(self->run.run, &self->options, classify_images, self, err);
    if (!status && !self->tree) { /* the model cannot be compared with names */
        return ica_grouping_grow(self->collections, self->snapshot, self->index, monitor, err);
    }
    return status ? status
                  : ica_grouping_put(self->collections, self->snapshot, &self->out,
                                     self->next_group, err);
}

enum ica_status ica_grouping_label_new(struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    if (!has_new_images(snapshot->images, &snapshot->groupings->items[grouping])) {
        return ICA_OK;
    }
    struct ica_vocabulary_source *vocabulary =
        ica_collections_config(collections)->engine->vocabulary;
    if (!vocabulary) {
        return ica_grouping_grow(collections, snapshot, grouping, monitor, err);
    }
    struct labelling self = {.collections = collections,
                             .snapshot = snapshot,
                             .index = grouping,
                             .grouping = &snapshot->groupings->items[grouping],
                             .decided = &snapshot->groups[grouping],
                             .out = snapshot->groupings->items[grouping],
                             .next_group = snapshot->collection.next_group};
    struct ica_number_list chosen = {0};
    enum ica_status status = read_options(&self, err);
    status = status ? status : ica_vocabulary_get_name_tree(vocabulary, &self.tree, err);
    if (!status && init_output(&self)) {
        find_labels(&self);
        find_corrections(&self);
        status = choose_images(&self, &chosen, err);
    }
    status = self.scratch.failed ? ica_error_nomem(err, "a grouping") : status;
    if (!status && chosen.n > 0) {
        status = label_images(&self, &chosen, monitor, err);
    }
    free(chosen.items);
    ica_collection_run_close(&self.run);
    ica_scratch_clear(&self.scratch);
    return status;
}
