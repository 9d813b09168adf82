/* SPDX-License-Identifier: Apache-2.0 */
/* Adds new images to a grouping. They are grouped with some of the known images by the steps of
 * `auto`, and follow those into the stored groups (domain/clustering/growth/growth.h). A group that
 * was sorted by names has a label, and also takes the images that show its subject. */
#include "application/collections/update/grouping_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/grouping_import.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/lookups.h"
#include "application/collections/optimistic_change.h"
#include "application/runs/embedded_images.h"
#include "base/memory.h"
#include "domain/clustering/growth/growth.h"
#include "domain/reason.h"
#include "domain/themes/broad_groups.h"
#include "domain/themes/subjects.h"

#define FOLLOWER_SUPPORT 0.15F /* a known image needs this for the subject of a new group */

/* The parts of a merged group grow separately: a new shoe is like the shoes, but not like shoes and
 * shirts on average. */
struct part {
    bool is_used;
    uint16_t breadth; /* 0 unless its label is as broad as "animals" */
    int64_t group;    /* the group that contains it now */
};

struct grower {
    struct ica_collections *collections;
    const struct ica_snapshot *snapshot;
    const struct ica_grouping *old;
    struct ica_grouping_options options;
    struct ica_edited_groups edited;
    struct ica_collection_run run;
    struct ica_scratch memory;
    bool has_labels;
    struct part *parts;            /* per group id */
    struct ica_growth_row *images; /* per image of the snapshot; its cluster is a part */
    struct ica_growth_row *rows;   /* the same per row of the run */
    struct ica_grouping out;
    int64_t next_group;
};

bool ica_grouping_lacks_keys(const struct ica_grouping *grouping)
{
    bool lacks = false;
    for (size_t i = 0; i < grouping->n_texts && !lacks; i++) {
        lacks = grouping->texts[i].origin == ICA_TEXT_SORTED && !*grouping->texts[i].label;
    }
    return lacks;
}

/* ---- Input ---- */

/* The part for an image that was `found` in one group and is `now` in another. */
static int64_t part_of(const struct grower *self, int64_t found, int64_t now)
{
    if (found < 0 || found >= self->next_group || now == ICA_NO_CLUSTER) {
        return now;
    }
    if (!self->parts[found].is_used) {
        self->parts[found] = (struct part){.is_used = true, .group = now};
    }
    return self->parts[found].group == now ? found : now;
}

/* Returns whether any image is new. */
static bool list_images(struct grower *self, const struct ica_decided_groups *decided)
{
    const struct ica_snapshot_images *images = self->snapshot->images;
    bool has_new = false;
    self->parts = ica_scratch_array(&self->memory, (size_t)self->next_group, sizeof *self->parts);
    self->images = ica_scratch_array(&self->memory, images->n, sizeof *self->images);
    for (size_t g = 0; g < decided->n_groups && !self->memory.failed; g++) {
        (void)part_of(self, decided->items[g].id, decided->items[g].id);
    }
    for (size_t i = 0; i < images->n && !self->memory.failed; i++) {
        const struct ica_assignment *old =
            ica_grouping_find_assignment(self->old, images->numbers[i]);
        self->images[i] = (struct ica_growth_row){
            .cluster = old ? part_of(self, old->group, decided->groups[i]) : ICA_NO_CLUSTER,
            .is_new = !old};
        has_new |= !old && images->items[i].is_embedded;
    }
    for (size_t i = 0; i < self->old->n_texts; i++) {
        self->has_labels |= self->old->texts[i].origin == ICA_TEXT_SORTED;
    }
    return has_new;
}

/* SigLIP has a say only in the groups of `auto`, and a process that lacks it does without. */
static enum ica_status read_options(struct grower *self, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(self->collections);
    struct ica_grouping_options *options = &self->options;
    struct ica_describer_choice describer = {0};
    enum ica_status status =
        ica_grouping_settings_read(self->old->settings, &config->grouping, options, err);
    if (!status && (options->clustering.strategy != ICA_STRATEGY_AUTO ||
                    ica_engine_settle_options(config->engine, options, &describer, NULL))) {
        options->effort = ICA_EFFORT_QUICK;
    }
    options->vocabulary = options->stored_settings =
        NULL; /* the user's names never decide a group */
    return status;
}

static enum ica_status open_run(struct grower *self, struct ica_work work, struct ica_error *err)
{
    struct ica_vector_table *table = NULL;
    enum ica_status status =
        ica_collections_vectors(self->collections, self->snapshot, &table, err);
    if (status) {
        return status;
    }
    const struct ica_features all = {.n = table->n, .dim = table->dim, .embeddings = table->rows};
    bool *chosen = ica_scratch_array(&self->memory, all.n, sizeof *chosen);
    int64_t *numbers = ica_scratch_array(&self->memory, all.n, sizeof *numbers);
    size_t n = 0;
    self->rows = ica_scratch_array(&self->memory, all.n, sizeof *self->rows);
    for (size_t i = 0; i < all.n && !self->memory.failed; i++) {
        self->rows[i] = self->images[table->images[i]];
    }
    status = self->memory.failed
                 ? ica_error_nomem(err, "growing groups")
                 : ica_growth_choose(&all, self->rows, (size_t)self->next_group, work, chosen, err);
    for (size_t i = 0; i < all.n && !status; i++) {
        numbers[n] = self->snapshot->images->numbers[table->images[i]];
        n += chosen[i];
    }
    ica_vector_table_release(table);
    if (!status && n > 0) {
        status = ica_collection_run_open(&self->run, self->collections, self->snapshot, numbers, n,
                                         true, work.monitor, err);
    }
    for (size_t row = 0; row < self->run.n; row++) {
        self->rows[row] = self->images[self->run.images[row] - self->snapshot->images->items];
    }
    return status || self->options.effort == ICA_EFFORT_QUICK
               ? status
               : ica_collection_run_add_siglip(&self->run, self->collections, err);
}

/* The effort is spent on the new images, evenly, if there is anything to compare them with. */
static enum ica_status embed_new(struct grower *self, struct ica_run_scores *scores,
                                 struct ica_error *err)
{
    size_t *rows = ica_scratch_array(&self->memory, self->run.n, sizeof *rows);
    bool is_useful = scores->is_default_model && (self->has_labels || self->run.n_siglip > 0);
    size_t n = 0;
    for (size_t row = 0; row < self->run.n && rows && is_useful; row++) {
        rows[n] = row;
        n += self->rows[row].is_new && !scores->siglip[row];
    }
    size_t n_chosen = ica_size_min(n, scores->budget);
    for (size_t i = 0; i < n_chosen; i++) {
        rows[i] = rows[i * n / n_chosen];
    }
    return ica_run_scores_embed(scores, rows, n_chosen, err);
}

/* ---- Labels ---- */

struct labels {
    struct ica_subjects all;
    struct ica_subjects stored; /* only the subjects that have a group */
    int64_t *groups;            /* per stored subject */
    struct ica_theme_label *of_rows;
};

/* Before format 14, only the text of a label was stored. */
static void read_labels(const struct grower *self, const struct labels *labels)
{
    const struct ica_name_tree *tree = labels->all.tree;
    memset(labels->stored.breadths, 0, ica_theme_label_count(tree) * sizeof(uint16_t));
    for (size_t i = 0; i < self->old->n_texts; i++) {
        const struct ica_group_text *text = &self->old->texts[i];
        struct ica_theme_label label;
        if (text->origin == ICA_TEXT_SORTED &&
            (*text->label ? ica_theme_label_of_key(tree, text->label, &label)
                          : ica_theme_label_find(tree, text->text, text->theme,
                                                 self->options.language, &label))) {
            size_t subject = ica_theme_label_number(tree, label);
            uint16_t breadth = labels->all.breadths[subject];
            labels->stored.breadths[subject] = breadth > 0 ? breadth : UINT16_MAX;
            labels->groups[subject] = text->group;
            self->parts[text->group].breadth =
                ica_theme_label_is_broad(tree, label) ? labels->stored.breadths[subject] : 0;
        }
    }
}

/* What a group was sorted by, or else what it shows unless its looks lead to a stored group. A
 * single image settles for a broader subject. Returns ICA_NO_NAME if there is none. */
static uint16_t find_subject(const struct grower *self, struct labels *labels,
                             struct ica_rows group)
{
    const struct ica_theme_label label = labels->of_rows[group.items[0]];
    if (!label.is_visual) {
        return (uint16_t)ica_theme_label_number(labels->all.tree, label);
    }
    for (size_t i = 0; i < group.n; i++) {
        if (self->rows[group.items[i]].cluster != ICA_NO_CLUSTER) {
            return ICA_NO_NAME;
        }
    }
    struct ica_subjects *subjects = group.n > 1 ? &labels->all : &labels->stored;
    (void)ica_subjects_weigh(subjects, group);
    uint16_t best = ica_subjects_best(subjects);
    bool is_too_broad =
        group.n > 1 && best != ICA_NO_NAME &&
        ica_theme_label_is_broad(subjects->tree, ica_subject_label(subjects->tree, best));
    return is_too_broad ? ICA_NO_NAME : best;
}

static void follow_label(const struct grower *self, struct labels *labels, struct ica_rows group)
{
    uint16_t subject = find_subject(self, labels, group);
    bool is_stored = subject != ICA_NO_NAME && labels->stored.breadths[subject] > 0;
    for (size_t i = 0; i < group.n && is_stored; i++) {
        if (self->rows[group.items[i]].is_new) {
            self->rows[group.items[i]].cluster = labels->groups[subject];
        }
    }
}

/* A known image may follow new ones only if it shows their subject: two giraffes take a third out
 * of "animals", but not the elephant. */
static void choose_followers(struct grower *self, struct labels *labels, struct ica_rows group,
                             int32_t found[])
{
    struct ica_rows added = {ica_scratch_array(&self->memory, group.n, sizeof(size_t)), 0};
    for (size_t i = 0; i < group.n && added.items; i++) {
        added.items[added.n] = group.items[i];
        added.n += self->rows[group.items[i]].is_new;
    }
    (void)ica_subjects_weigh(&labels->all, added);
    uint16_t subject = ica_subjects_best(&labels->all);
    const struct ica_theme_label label = labels->of_rows[group.items[0]];
    uint16_t breadth =
        label.is_visual ? 0 : labels->all.breadths[ica_theme_label_number(labels->all.tree, label)];
    for (size_t i = 0; i < group.n && added.n > 0; i++) {
        struct ica_growth_row *row = &self->rows[group.items[i]];
        const struct ica_rows one = {&group.items[i], 1};
        bool fits = subject == ICA_NO_NAME ||
                    ica_subjects_weigh(&labels->all, one)[subject] >= FOLLOWER_SUPPORT;
        if (row->cluster != ICA_NO_CLUSTER) {
            const struct part *part = &self->parts[row->cluster];
            row->may_leave =
                fits && breadth < part->breadth && !self->edited.is_edited[part->group];
        } else if (!row->is_new && !fits) {
            found[group.items[i]] = ICA_NOISE;
        }
    }
}

static enum ica_status sort_by_names(struct grower *self, const struct ica_run_scores *scores,
                                     struct ica_visual_groups *found, struct ica_error *err)
{
    const struct ica_name_tree *tree = scores->rows.tree;
    struct ica_scratch *memory = &self->memory;
    struct labels labels = {
        .all = ica_subjects_new(tree, scores->scores, self->run.n, memory),
        .stored = ica_subjects_new(tree, scores->scores, self->run.n, memory),
        .groups = ica_scratch_array(memory, ica_theme_label_count(tree), sizeof *labels.groups),
        .of_rows = ica_scratch_array(memory, self->run.n, sizeof *labels.of_rows)};
    if (memory->failed || ica_broad_groups_find(found, tree, scores->scores, labels.of_rows, err)) {
        return ica_error_nomem(err, "growing groups");
    }
    read_labels(self, &labels);
    const struct ica_row_groups groups =
        ica_rows_divide(found->all, found->groups, found->n_groups, memory);
    for (size_t g = 0; g < groups.n; g++) {
        choose_followers(self, &labels, groups.items[g], found->groups);
        follow_label(self, &labels, groups.items[g]);
    }
    return ICA_OK;
}

/* ---- Output ---- */

/* New members come last in their group. */
static void write_assignments(struct grower *self)
{
    size_t n = self->old->n_assignments;
    struct ica_assignment *all = ica_scratch_array(&self->memory, n + self->run.n, sizeof *all);
    if (!all) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        all[i] = self->old->assignments[i];
    }
    for (size_t row = 0; row < self->run.n; row++) {
        int64_t image = self->run.images[row]->number;
        int64_t id = self->rows[row].cluster;
        const struct ica_assignment *old = ica_grouping_find_assignment(self->old, image);
        bool is_born = id >= self->snapshot->collection.next_group;
        id = !is_born && id >= 0 && self->parts[id].is_used ? self->parts[id].group : id;
        if (!old || is_born) {
            all[old ? (size_t)(old - self->old->assignments) : n++] =
                (struct ica_assignment){.image = image, .group = id, .position = ICA_LAST_POSITION};
        }
    }
    qsort(all, n, sizeof *all, ica_assignment_compare);
    self->out.assignments = all;
    self->out.n_assignments = n;
}

/* The narrowest of the grouping's headings that covers the theme, or else the theme's own. */
static void write_heading(const struct grower *self, const struct ica_name_tree *tree,
                          uint16_t theme, char out[ICA_MAX_THEME])
{
    for (uint16_t t = theme; t != ICA_NO_THEME; t = tree->themes[t].broader) {
        ica_theme_write(tree, t, self->options.language, out);
        for (size_t i = 0; i < self->old->n_texts; i++) {
            if (self->old->texts[i].theme && strcmp(self->old->texts[i].theme, out) == 0) {
                return;
            }
        }
    }
    ica_theme_write(tree, theme, self->options.language, out);
}

/* A new group's text is about no member, so it is outdated, and the group is named next. */
static void write_themes(struct grower *self, const struct ica_scored_rows *scored,
                         struct ica_visual_groups *found)
{
    int64_t first = self->snapshot->collection.next_group;
    for (size_t row = 0; row < self->run.n; row++) {
        found->groups[row] = (int32_t)(self->rows[row].cluster - first);
    }
    const struct ica_row_groups born =
        ica_rows_divide(found->all, found->groups, self->run.n, &self->memory);
    struct ica_group_text *texts =
        ica_scratch_array(&self->memory, self->old->n_texts + born.n, sizeof *texts);
    char *heading = ica_scratch_array(&self->memory, born.n, ICA_MAX_THEME);
    if (self->memory.failed) {
        return;
    }
    self->out.texts = memcpy(texts, self->old->texts, self->old->n_texts * sizeof *texts);
    for (size_t g = 0; g < born.n; g++, heading += ICA_MAX_THEME) {
        const struct ica_rows rows = born.items[g];
        write_heading(self, scored->tree,
                      ica_theme_of_images(scored->tree, scored->scores, rows.items, rows.n),
                      heading);
        texts[self->out.n_texts++] = (struct ica_group_text){.group = first + (int64_t)g,
                                                             .text = heading,
                                                             .theme = heading,
                                                             .origin = ICA_TEXT_QUICK,
                                                             .members = {.n_members = 1, .n = 1}};
    }
}

static enum ica_status grow(struct grower *self, struct ica_run_scores *scores,
                            struct ica_error *err)
{
    const struct ica_features *features = NULL;
    struct ica_visual_groups found = {0};
    bool knows_names = scores->is_default_model || scores->is_siglip_model;
    enum ica_status status = ica_features_check(scores->features, err);
    status = status ? status : embed_new(self, scores, err);
    status = status ? status : ica_run_scores_best_features(scores, &features, err);
    status = status ? status : ica_visual_groups_find(features, scores->work, &found, err);
    if (!status && knows_names && self->has_labels) {
        status = ica_run_scores_update(scores, err);
        status = status ? status : sort_by_names(self, scores, &found, err);
    }
    status = status ? status : ica_growth_place(&found, self->rows, &self->next_group, err);
    bool needs_themes = knows_names && self->next_group > self->snapshot->collection.next_group &&
                        ica_grouping_has_themes(self->old);
    status = status || !needs_themes ? status : ica_run_scores_update(scores, err);
    if (!status && needs_themes) {
        write_themes(self, &scores->rows, &found);
    }
    write_assignments(self);
    ica_visual_groups_clear(&found);
    return status;
}

/* The strategy's explanation has the counts of its day. */
static void recount(struct grower *self, char reason[ICA_MAX_REASON])
{
    const struct ica_snapshot_images *images = self->snapshot->images;
    int64_t *groups = ica_scratch_array(&self->memory, images->n, sizeof *groups);
    size_t n_grouped = 0;
    size_t n_alone = 0;
    for (size_t i = 0; i < images->n && groups; i++) {
        const struct ica_assignment *place =
            ica_grouping_find_assignment(&self->out, images->numbers[i]);
        if (place && place->group != ICA_NO_CLUSTER) {
            groups[n_grouped++] = place->group;
        } else {
            n_alone += place != NULL;
        }
    }
    if (groups) {
        const struct ica_tally found = {ica_numbers_sort_unique(groups, n_grouped), n_alone};
        ica_reason_write_counts(n_grouped + n_alone, found, self->options.language, reason);
        self->out.reason = reason;
    }
}

enum ica_status ica_grouping_grow(struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_work work = {&ica_collections_config(collections)->engine->executor->parallel,
                                  monitor};
    struct grower self = {.collections = collections,
                          .snapshot = snapshot,
                          .old = &snapshot->groupings->items[grouping],
                          .out = snapshot->groupings->items[grouping],
                          .next_group = snapshot->collection.next_group};
    enum ica_status status = ICA_OK;
    if (list_images(&self, &snapshot->groups[grouping])) {
        status = read_options(&self, err);
        status = status ? status : ica_edited_groups_find(&self.edited, snapshot, grouping, err);
        status = status ? status : open_run(&self, work, err);
    }
    if (!status && self.run.n > 0) {
        struct ica_embedded_images images = {0};
        struct ica_result result = {0};
        status = ica_run_embed_images(self.run.run, &self.options, &images, &result, err);
        status = status ? status : grow(&self, &images.scores, err);
        ica_embedded_images_clear(&images);
        ica_result_clear(&result);
    }
    status = self.memory.failed ? ica_error_nomem(err, "growing groups") : status;
    if (!status && self.out.n_assignments > self.old->n_assignments) {
        char reason[ICA_MAX_REASON];
        if (!ica_grouping_has_labels(&self.out)) {
            recount(&self, reason);
        }
        status = ica_grouping_put(collections, snapshot, &self.out, self.next_group, err);
    }
    ica_collection_run_close(&self.run);
    ica_scratch_clear(&self.edited.memory);
    ica_scratch_clear(&self.memory);
    return status;
}
