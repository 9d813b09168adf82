/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/collection_result.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/derived_result.h"
#include "application/collections/derived/duplicate_sets.h"
#include "application/collections/derived/folder_labels.h"
#include "application/collections/grouping_import.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/previews.h"
#include "application/runs/copy_confirmation.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/reason.h"
#include "domain/themes/contents.h"

/* Which images are shown, and the group of each as a number from 0 on. */
struct shown {
    int64_t *numbers; /* owned */
    int32_t *labels;  /* owned */
    int32_t *sets;    /* owned: of near-duplicates; NULL: they are not wanted */
    size_t n;
};

static enum ica_status find_shown(struct shown *shown, const struct ica_snapshot *snapshot,
                                  const struct ica_result_wish *wish, struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[wish->grouping];
    int32_t *label_of = ica_array_new(snapshot->images->n, sizeof *label_of);
    shown->numbers = ica_array_new(snapshot->images->n, sizeof *shown->numbers);
    shown->labels = ica_array_new(snapshot->images->n, sizeof *shown->labels);
    if (!label_of || !shown->numbers || !shown->labels) {
        free(label_of);
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        label_of[i] = ICA_NOISE;
    }
    for (size_t g = 0; g < groups->n_groups; g++) {
        for (size_t m = 0; m < groups->items[g].n_members; m++) {
            label_of[groups->items[g].members[m]] = (int32_t)g;
        }
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        bool is_hidden = label_of[i] != ICA_NOISE && groups->items[label_of[i]].is_hidden;
        bool is_aside = snapshot->marks[i].is_aside && !wish->with_aside;
        if (snapshot->images->items[i].is_embedded && !is_hidden && !is_aside) {
            if (shown->sets) {
                shown->sets[shown->n] = shown->sets[i];
            }
            shown->numbers[shown->n] = snapshot->images->numbers[i];
            shown->labels[shown->n++] = label_of[i];
        }
    }
    free(label_of);
    return ICA_OK;
}

static int32_t find_named_group(const struct ica_decided_groups *groups, const char *name,
                                size_t length)
{
    for (size_t g = 0; g < groups->n_groups; g++) {
        const char *text = groups->items[g].text;
        if (text && strlen(text) == length && strncmp(text, name, length) == 0) {
            return (int32_t)g;
        }
    }
    return ICA_NOISE;
}

/* A grouping that was imported from the folders follows later label decisions. An image whose new
 * class has no group there is exported without one, rather than with its wrong label. */
static enum ica_status relabel_shown(struct shown *shown, struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot,
                                     const struct ica_result_wish *wish, struct ica_error *err)
{
    const struct ica_grouping *grouping = &snapshot->groupings->items[wish->grouping];
    const struct ica_decided_groups *groups = &snapshot->groups[wish->grouping];
    if (strcmp(grouping->reason, ICA_IMPORTED_REASON) != 0) {
        return ICA_OK;
    }
    struct ica_dataset dataset;
    enum ica_status status =
        ica_corrected_labels_find(&dataset, collections, snapshot, wish->monitor, err);
    for (size_t i = 0; i < shown->n && !status; i++) {
        const struct ica_sample *sample =
            &dataset.samples[ica_snapshot_find_image(snapshot, shown->numbers[i])];
        const char *path = sample->image->path;
        size_t length = sample->label_offset + strlen(sample->original_label);
        if (!sample->verdict || find_named_group(groups, path, length) == ICA_NOISE) {
            continue;
        }
        char *folder = ica_sample_folder(sample);
        if (folder) {
            shown->labels[i] = find_named_group(groups, folder, strlen(folder));
        } else {
            status = ica_error_nomem(err, "a folder");
        }
        free(folder);
    }
    ica_dataset_clear(&dataset);
    return status;
}

static void shown_clear(struct shown *shown)
{
    free(shown->numbers);
    free(shown->labels);
    free(shown->sets);
}

static void move_shown(struct shown *shown, size_t to, size_t from)
{
    shown->numbers[to] = shown->numbers[from];
    shown->labels[to] = shown->labels[from];
    if (shown->sets) {
        shown->sets[to] = shown->sets[from];
    }
}

/* Bytes of the path up to the first dot of its file name. */
static size_t stem_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    return (size_t)(name - path) + strcspn(name, ".");
}

static int compare_stems(const void *a, const void *b)
{
    const char *left = *(const char *const *)a;
    const char *right = *(const char *const *)b;
    size_t n_left = stem_length(left);
    size_t n_right = stem_length(right);
    int order = strncmp(left, right, ica_size_min(n_left, n_right));
    return order ? order : (n_left > n_right) - (n_left < n_right);
}

static const char *path_of(const struct ica_snapshot *snapshot, int64_t number)
{
    return snapshot->images->items[ica_snapshot_find_image(snapshot, number)].path;
}

/* Keep the near-duplicates, and the images of the same stem: a raw file that is left out would be
 * taken for a related file of its JPEG. */
static enum ica_status keep_duplicates(struct shown *shown, const struct ica_snapshot *snapshot,
                                       struct ica_error *err)
{
    const char **stems = ica_array_new(shown->n, sizeof *stems);
    size_t n_stems = 0;
    size_t n = 0;
    if (!stems) {
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t i = 0; i < shown->n; i++) {
        if (shown->sets[i] != ICA_NOISE) {
            stems[n_stems++] = path_of(snapshot, shown->numbers[i]);
        }
    }
    qsort(stems, n_stems, sizeof *stems, compare_stems);
    for (size_t i = 0; i < shown->n; i++) {
        const char *path = path_of(snapshot, shown->numbers[i]);
        if (bsearch(&path, stems, n_stems, sizeof *stems, compare_stems)) {
            move_shown(shown, n++, i);
        }
    }
    shown->n = n;
    free(stems);
    return ICA_OK;
}

/* Leave out what the run does not have: the model has not seen it yet. */
static void match_run(struct shown *shown, const struct ica_collection_run *run)
{
    size_t n = 0;
    for (size_t i = 0; i < shown->n && n < run->n; i++) {
        if (shown->numbers[i] == run->images[n]->number) {
            move_shown(shown, n++, i);
        }
    }
    shown->n = n;
}

/* ---- Names, previews and duplicates as users decided ----------------------------------------- */

static void put_text(char *out, size_t size, const char *text)
{
    (void)snprintf(out, size, "%.*s", (int)ica_text_cut(text, size - 1), text);
}

static void set_themes(struct ica_result *result, const struct ica_decided_groups *groups,
                       const struct shown *shown)
{
    bool has_themes = groups->n_groups > 0 && groups->items[0].theme;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        int32_t label = shown->labels[result->clustering.clusters[c].members[0]];
        const char *theme = !has_themes          ? ""
                            : label == ICA_NOISE ? ica_other_theme(result->language)
                                                 : groups->items[label].theme;
        put_text(result->descriptions[c].theme, ICA_MAX_THEME, theme);
    }
}

static void name_clusters(struct ica_collection_result *out, const struct ica_snapshot *snapshot,
                          size_t grouping, const struct shown *shown)
{
    const struct ica_clustering *clustering = &out->result.clustering;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        int32_t label = shown->labels[clustering->clusters[c].members[0]];
        out->result.group_ids[c] = ICA_NO_CLUSTER;
        if (label == ICA_NOISE) {
            continue;
        }
        const struct ica_decided_group *group = &snapshot->groups[grouping].items[label];
        const char *name = ica_snapshot_group_name(group);
        struct ica_description *description = &out->result.descriptions[c];
        out->result.group_ids[c] = group->id;
        if (*name) {
            put_text(description->text, sizeof description->text, name);
        }
        if (group->text && group->score > 0) { /* an imported name has no score */
            description->score = group->score;
        }
    }
}

static enum ica_status add_previews(struct ica_collection_result *out,
                                    const struct ica_collections_config *config,
                                    const struct ica_snapshot *snapshot, struct ica_error *err)
{
    struct ica_collection_store *store = config->store;
    const size_t n = out->result.n_images;
    struct ica_buffer **jpegs = ica_array_new(n, sizeof *jpegs);
    if (!jpegs) {
        return ica_error_nomem(err, "the previews");
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        jpegs[i] = &out->result.images[i].thumbnail;
        status = store->ops->preview(store, snapshot->collection.id, out->images[i]->number,
                                     jpegs[i], err);
    }
    status = status ? status : ica_previews_resolve(config->blobs, jpegs, n, err);
    free(jpegs);
    return status;
}

/* Of the images that a decision tells apart, leave only the first in the set. */
static void tell_apart(struct ica_collection_result *out, size_t s,
                       const struct ica_decision *decision)
{
    struct ica_duplicate_set *set = &out->result.clustering.near_duplicates.sets[s];
    size_t n = 0;
    bool has_one = false;
    for (size_t m = 0; m < set->n_members; m++) {
        bool is_named = ica_decision_names(decision, out->images[set->members[m]]->number);
        if (is_named && has_one) {
            out->result.clustering.memberships[set->members[m]].duplicate_set = ICA_NOISE;
        } else {
            set->members[n++] = set->members[m];
        }
        has_one |= is_named;
    }
    set->n_members = n;
}

/* The number of the last cull about set `s`, if culls have named all its copies and left one. */
static int64_t find_cull(const struct ica_collection_result *out,
                         const struct ica_snapshot *snapshot, size_t s)
{
    const struct ica_duplicate_set *set = &out->result.clustering.near_duplicates.sets[s];
    int64_t last = 0;
    bool names_all = true;
    bool leaves_one = false;
    for (size_t m = 0; m < set->n_members; m++) {
        const struct ica_cull_mark mark =
            ica_snapshot_mark(snapshot, out->images[set->members[m]]->number);
        last = mark.decision > last ? mark.decision : last;
        names_all &= mark.decision != 0;
        leaves_one |= !mark.is_aside;
    }
    return names_all && leaves_one ? last : 0;
}

/* In a set that is still open, nothing may go in favour of a copy that is set aside. */
static void drop_aside(struct ica_collection_result *out, const struct ica_snapshot *snapshot,
                       size_t s)
{
    struct ica_duplicate_set *set = &out->result.clustering.near_duplicates.sets[s];
    size_t n = 0;
    for (size_t m = 0; m < set->n_members; m++) {
        if (ica_snapshot_mark(snapshot, out->images[set->members[m]]->number).is_aside) {
            out->result.clustering.memberships[set->members[m]].duplicate_set = ICA_NOISE;
        } else {
            set->members[n++] = set->members[m];
        }
    }
    set->n_members = n;
}

/* Drop sets of one image; those behind them get other numbers. */
static void drop_singles(struct ica_clustering *clustering)
{
    struct ica_near_duplicates *found = &clustering->near_duplicates;
    size_t n = 0;
    for (size_t s = 0; s < found->n_sets; s++) {
        struct ica_duplicate_set set = found->sets[s];
        bool stays = set.n_members > 1;
        for (size_t m = 0; m < set.n_members; m++) {
            clustering->memberships[set.members[m]].duplicate_set = stays ? (int32_t)n : ICA_NOISE;
        }
        if (stays) {
            found->sets[n++] = set;
        } else {
            free(set.members);
        }
    }
    found->n_sets = n;
}

static void narrow_sets(struct ica_collection_result *out, const struct ica_snapshot *snapshot)
{
    const struct ica_decisions *decisions = snapshot->decisions;
    for (size_t d = 0; d < decisions->n; d++) {
        const struct ica_decision *decision = &decisions->items[d];
        bool counts = decision->kind == ICA_DECISION_DISTINCT && !decision->is_undone;
        for (size_t s = 0; s < out->result.clustering.near_duplicates.n_sets && counts; s++) {
            tell_apart(out, s, decision);
        }
    }
    for (size_t s = 0; s < out->result.clustering.near_duplicates.n_sets; s++) {
        if (!find_cull(out, snapshot, s)) {
            drop_aside(out, snapshot, s);
        }
    }
    drop_singles(&out->result.clustering);
}

/* Mark the copies of set `s` that a user has chosen; `numbers` has room for all members. */
static bool mark_chosen(struct ica_collection_result *out, const struct ica_snapshot *snapshot,
                        size_t s, int64_t numbers[])
{
    const struct ica_duplicate_set *set = &out->result.clustering.near_duplicates.sets[s];
    for (size_t m = 0; m < set->n_members; m++) {
        numbers[m] = out->images[set->members[m]]->number;
    }
    const struct ica_decision *choice = ica_decision_on_copies(
        snapshot->decisions->items, snapshot->decisions->n, numbers, set->n_members);
    bool is_culled = find_cull(out, snapshot, s) > (choice ? choice->number : 0);
    for (size_t m = 0; m < set->n_members; m++) {
        out->result.images[set->members[m]].copy.is_chosen =
            is_culled ? !ica_snapshot_mark(snapshot, numbers[m]).is_aside
                      : choice && ica_decision_names(choice, numbers[m]);
    }
    return is_culled || choice;
}

static enum ica_status choose_copies(struct ica_collection_result *out,
                                     const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &out->result.clustering.near_duplicates;
    int64_t *numbers = ica_array_new(out->result.n_images, sizeof *numbers);
    struct ica_copy_fate *fates = ica_array_new(out->result.n_images, sizeof *fates);
    out->is_decided = ica_array_new(found->n_sets, sizeof *out->is_decided);
    out->fates = ica_array_new(out->result.n_images, sizeof *out->fates);
    bool has_room = numbers && fates && out->is_decided && out->fates;
    for (size_t s = 0; s < found->n_sets && has_room; s++) {
        out->is_decided[s] = mark_chosen(out, snapshot, s, numbers);
        ica_copy_fates(&out->result, s, true, fates);
        for (size_t m = 0; m < found->sets[s].n_members; m++) {
            out->fates[found->sets[s].members[m]] = fates[m];
        }
    }
    free(numbers);
    free(fates);
    return has_room ? ICA_OK : ica_error_nomem(err, "near-duplicates");
}

/* A file is decoded for this only once. */
static enum ica_status confirm_copies(struct ica_result *result,
                                      struct ica_collections *collections,
                                      struct ica_collection_run *run,
                                      const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_derived_result stored =
        ica_derived_result_of(collections, run->snapshot->collection.id, "confirmed-copies");
    void *items = NULL;
    size_t n = 0;
    enum ica_status status =
        ica_derived_result_load(&stored, sizeof(struct ica_confirmed_copy), &items, &n, err);
    struct ica_confirmed_copies known = {items, n};
    if (!status) {
        status = ica_copies_confirm(result, ica_collections_config(collections)->engine,
                                    &run->files.base, &known, monitor, err);
    }
    if (known.n > n) {
        ica_derived_result_save(&stored, sizeof *known.items, known.items, known.n);
    }
    free(known.items);
    return status;
}

/* ---- All of it ------------------------------------------------------------------------------- */

/* Whether the groups are those that the strategy found: no user has moved an image. */
static bool is_as_found(const struct ica_snapshot *snapshot, size_t grouping)
{
    int64_t scope = ica_grouping_scope(&snapshot->groupings->items[grouping]);
    for (size_t i = 0; i < snapshot->decisions->n; i++) {
        const struct ica_decision *decision = &snapshot->decisions->items[i];
        bool holds =
            grouping == 0 ? decision->holds : !decision->is_undone && decision->scope == scope;
        if (decision->kind == ICA_DECISION_GATHER && holds) {
            return false;
        }
    }
    return true;
}

/* The groups have stored names, so the quick describer stands in for one that looks at pictures. */
static enum ica_status finish_groups(struct ica_result *result, const struct ica_engine *engine,
                                     struct ica_run *run, const struct shown *shown,
                                     size_t n_groups, struct ica_grouping_options options,
                                     struct ica_error *err)
{
    struct ica_describer *describer = NULL;
    enum ica_status status = ica_engine_find_describer(engine, &engine->embedder->model,
                                                       options.describer, &describer, err);
    bool is_slow = !status && describer && describer->ops->looks_at_pictures;
    options.effort = ICA_EFFORT_QUICK;
    if (is_slow) {
        options.describer = engine->describers[0]->ops->name;
    }
    if (!status) {
        status =
            ica_run_finish_groups(run, shown->labels, n_groups, shown->sets, &options, result, err);
    }
    if (!status && is_slow) {
        put_text(result->describer, sizeof result->describer, describer->ops->name);
    }
    return status;
}

static enum ica_status make(struct ica_collection_result *out, struct ica_collections *collections,
                            const struct ica_snapshot *snapshot, const struct ica_result_wish *wish,
                            struct ica_collection_run *run, const struct shown *shown,
                            struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const char *settings = snapshot->groupings->items[wish->grouping].settings;
    struct ica_grouping_options options;
    enum ica_status status = ica_grouping_settings_read(settings, &config->grouping, &options, err);
    if (!status && run->n == 0) {
        return ica_error_set(err, ICA_ENOTFOUND,
                             "The collection has no embedded images that are not hidden.");
    }
    if (!status && !wish->finds_duplicates) {
        options.clustering.duplicate_threshold = 0;
    }
    size_t n_groups = snapshot->groups[wish->grouping].n_groups;
    if (!status && wish->only_duplicates) {
        options.describer = ICA_NO_DESCRIBER;
        options.clustering.hierarchy = false;
        /* One group for all: rating each copy against each group would take quadratic time. */
        memset(shown->labels, 0, shown->n * sizeof *shown->labels);
        n_groups = 1;
    }
    if (!status) {
        status =
            finish_groups(&out->result, config->engine, run->run, shown, n_groups, options, err);
    }
    if (status) {
        return status;
    }
    out->images = run->images;
    run->images = NULL;
    out->result.group_ids =
        ica_array_new(out->result.clustering.n_clusters, sizeof *out->result.group_ids);
    if (!out->result.group_ids) {
        return ica_error_nomem(err, "the groups");
    }
    if (!wish->only_duplicates) {
        name_clusters(out, snapshot, wish->grouping, shown);
        set_themes(&out->result, &snapshot->groups[wish->grouping], shown);
    }
    if (is_as_found(snapshot, wish->grouping)) {
        (void)snprintf(out->result.reason, sizeof out->result.reason, "%s",
                       snapshot->groupings->items[wish->grouping].reason);
    } else {
        ica_reason_write_corrected(&out->result.clustering, options.language, out->result.reason);
    }
    narrow_sets(out, snapshot);
    if (wish->trusts_stamps) {
        ica_copies_trust_stamps(config, &snapshot->collection, out->images, &out->result);
    }
    status = confirm_copies(&out->result, collections, run, wish->monitor, err);
    status = status
                 ? status
                 : ica_copies_check(config, &snapshot->collection, out->images, &out->result, err);
    status = status ? status : choose_copies(out, snapshot, err);
    return !status && wish->previews ? add_previews(out, config, snapshot, err) : status;
}

enum ica_status ica_collection_result_make(struct ica_collection_result *out,
                                           struct ica_collections *collections,
                                           const struct ica_snapshot *snapshot,
                                           const struct ica_result_wish *wish,
                                           struct ica_error *err)
{
    struct ica_collection_run run = {0};
    struct shown shown = {0};
    enum ica_status status = wish->finds_duplicates
                                 ? ica_duplicate_sets_find(collections, snapshot, wish->grouping,
                                                           wish->monitor, &shown.sets, err)
                                 : ICA_OK;
    status = status ? status : find_shown(&shown, snapshot, wish, err);
    status = status ? status : relabel_shown(&shown, collections, snapshot, wish, err);
    bool is_narrowed = wish->only_duplicates && shown.sets && shown.n > 0;
    if (!status && is_narrowed) {
        status = keep_duplicates(&shown, snapshot, err);
    }
    bool has_work = !is_narrowed || shown.n > 0;
    if (!status && has_work) {
        status = ica_collection_run_open(&run, collections, snapshot, shown.numbers, shown.n,
                                         wish->monitor, err);
    }
    if (!status && has_work) {
        match_run(&shown, &run);
        status = make(out, collections, snapshot, wish, &run, &shown, err);
    }
    ica_collection_run_close(&run);
    shown_clear(&shown);
    return status;
}

void ica_collection_result_clear(struct ica_collection_result *result)
{
    ica_result_clear(&result->result);
    free(result->images);
    free(result->is_decided);
    free(result->fates);
    *result = (struct ica_collection_result){0};
}
