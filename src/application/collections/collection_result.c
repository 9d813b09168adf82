/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a collection's grouping, with the user's edits (decisions) applied, to a struct
 * ica_result: the input of all reports, galleries and exports. */
#include "application/collections/collection_result.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/collections/collection_run.h"
#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/copy_content.h"
#include "application/collections/derived/derived_result.h"
#include "application/collections/derived/stored_scores.h"
#include "application/collections/grouping_import.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/naming/group_names.h"
#include "application/collections/naming/image_descriptions.h"
#include "application/collections/naming/single_themes.h"
#include "application/collections/shown_images.h"
#include "application/media/copy_confirmation.h"
#include "base/base64.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/album_folders.h"
#include "domain/clustering/index_sort.h"
#include "domain/dataset/dataset.h"
#include "domain/dataset/masks.h"
#include "domain/image/image_id.h"
#include "domain/image/local_time.h"
#include "domain/reason.h"
#include "domain/themes/contents.h"

/* ---- Applying decisions to names, previews and duplicates ------------------------------------ */

static void set_themes(struct ica_result *result, const struct ica_decided_groups *groups,
                       const struct ica_shown_images *shown)
{
    bool has_themes = groups->n_groups > 0 && groups->items[0].theme;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        int32_t label = shown->labels[result->clustering.clusters[c].members[0]];
        const char *theme = !has_themes          ? ""
                            : label == ICA_NOISE ? ica_other_theme(result->language)
                                                 : groups->items[label].theme;
        ica_text_store(result->descriptions[c].theme, ICA_MAX_THEME, theme);
    }
}

static enum ica_status mark_classes(struct ica_result *result, const struct ica_snapshot *snapshot,
                                    const struct ica_grouping *grouping,
                                    const struct ica_shown_images *shown, struct ica_error *err)
{
    result->has_classes = ica_grouping_classes_from(grouping->settings) != 0;
    result->has_confirmations = ica_grouping_is_by_category(grouping->settings);
    if (!result->has_confirmations) {
        return ICA_OK;
    }
    struct ica_class_draft *drafts = ica_array_new(shown->n, sizeof *drafts);
    bool ok = drafts && ica_decisions_revise_drafts(snapshot->decisions, grouping, shown->numbers,
                                                    shown->n, drafts);
    for (size_t row = 0; row < shown->n && ok; row++) {
        result->images[row].is_confirmed = drafts[row].is_confirmed;
    }
    free(drafts);
    return ok ? ICA_OK : ica_error_nomem(err, "the confirmed images");
}

static enum ica_status name_clusters(struct ica_collection_result *out,
                                     const struct ica_snapshot *snapshot, size_t grouping,
                                     const struct ica_shown_images *shown, struct ica_error *err)
{
    const struct ica_clustering *clustering = &out->result.clustering;
    bool has_labels = ica_grouping_has_labels(&snapshot->groupings->items[grouping]);
    out->result.group_ids = ica_array_new(clustering->n_clusters, sizeof *out->result.group_ids);
    if (!out->result.group_ids) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        int32_t label = shown->labels[clustering->clusters[c].members[0]];
        out->result.group_ids[c] = ICA_NO_CLUSTER;
        if (label == ICA_NOISE) {
            if (has_labels) { /* a guess would pass for one */
                ica_description_rename(&out->result.descriptions[c], "");
            }
            continue;
        }
        const struct ica_decided_group *group = &snapshot->groups[grouping].items[label];
        const char *name = ica_snapshot_group_name(group);
        struct ica_description *description = &out->result.descriptions[c];
        out->result.group_ids[c] = group->id;
        if (*name) {
            ica_description_rename(description, name);
        }
        description->is_broad = group->is_broad && !group->name;
        if (group->text && group->score > 0) { /* an imported name has no score */
            description->score = group->score;
        }
    }
    set_themes(&out->result, &snapshot->groups[grouping], shown);
    return mark_classes(&out->result, snapshot, &snapshot->groupings->items[grouping], shown, err);
}

/* Move the single images, which are the last clusters, from "Other photos" to their own themes. */
static enum ica_status place_singles(struct ica_collection_result *out,
                                     struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot, size_t grouping,
                                     struct ica_error *err)
{
    struct ica_result *result = &out->result;
    const struct ica_cluster *clusters = result->clustering.clusters;
    size_t end = result->clustering.n_clusters;
    int64_t *images = ica_array_new(end, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the themes");
    }
    size_t first = end;
    while (first > 0 && result->group_ids[first - 1] == ICA_NO_CLUSTER &&
           clusters[first - 1].n_members == 1 && *result->descriptions[first - 1].theme) {
        first--;
        images[first] = out->images[clusters[first].members[0]]->number;
    }
    enum ica_status status = ica_single_themes_write(
        collections, snapshot->collection.id, snapshot->groupings->items[grouping].id,
        images + first, end - first, result->descriptions + first, err);
    for (size_t c = first; c < end; c++) {
        if (!*result->descriptions[c].theme) {
            ica_text_store(result->descriptions[c].theme, ICA_MAX_THEME,
                           ica_other_theme(result->language));
        }
    }
    free(images);
    return status;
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

/* If a decision marks images as distinct, leave only the first of them in the set. */
static void apply_distinct_decision(struct ica_collection_result *out, size_t s,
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

/* The number of the last cull (a keep or set-aside decision) about set `s`, if culls have covered
 * all its copies and left one. */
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

/* In an undecided set, no copy may be removed in favour of one that is set aside. */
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

/* Drop sets of one image, and renumber the rest. */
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
            apply_distinct_decision(out, s, decision);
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
        struct ica_result_image *image = &out->result.images[set->members[m]];
        const struct ica_cull_mark mark = ica_snapshot_mark(snapshot, numbers[m]);
        image->info.facts.traits |= mark.is_favourite ? ICA_TRAIT_CHOSEN : 0U;
        image->copy.is_favourite = mark.is_favourite;
        image->copy.is_chosen =
            is_culled ? !mark.is_aside
                      : choice && (mark.is_favourite || ica_decision_names(choice, numbers[m]));
    }
    return is_culled || choice;
}

/* Equal masks of two photos are both needed. */
static enum ica_status mark_dataset_roles(struct ica_collection_result *out,
                                          const struct ica_snapshot *snapshot,
                                          struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    const struct ica_split_layout layout = ica_split_layout_find(images->items, images->n);
    size_t *photos = ica_masks_find(images->items, images->n);
    if (!photos) {
        return ica_error_nomem(err, "the masks");
    }
    for (size_t row = 0; row < out->result.n_images; row++) {
        struct ica_result_image *image = &out->result.images[row];
        bool is_mask =
            photos[ica_snapshot_find_image(snapshot, out->images[row]->number)] != ICA_NO_MASK;
        image->copy.is_held_out =
            layout.has_splits && ica_split_is_held_out(&layout, out->images[row]->path);
        image->info.facts.traits |= is_mask ? ICA_TRAIT_SERIES : 0U;
    }
    free(photos);
    return ICA_OK;
}

static enum ica_status mark_unpicked(struct ica_collection_result *out,
                                     const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const char **paths = ica_array_new(snapshot->images->n, sizeof *paths);
    if (!paths) {
        return ica_error_nomem(err, "the folders");
    }
    size_t n = 0;
    for (size_t i = 0; i < snapshot->images->n; i++) {
        if (!snapshot->marks[i].is_aside) {
            paths[n++] = snapshot->images->items[i].path;
        }
    }
    enum ica_status status = ica_copies_find_unpicked(&out->result, paths, n, err);
    free(paths);
    return status;
}

static enum ica_status choose_copies(struct ica_collection_result *out,
                                     const struct ica_snapshot *snapshot, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &out->result.clustering.near_duplicates;
    int64_t *numbers = ica_array_new(out->result.n_images, sizeof *numbers);
    struct ica_copy_fate *fates = ica_array_new(out->result.n_images, sizeof *fates);
    out->is_decided = ica_array_new(found->n_sets, sizeof *out->is_decided);
    out->fates = ica_array_new(out->result.n_images, sizeof *out->fates);
    bool is_allocated = numbers && fates && out->is_decided && out->fates;
    for (size_t s = 0; s < found->n_sets && is_allocated; s++) {
        out->is_decided[s] = mark_chosen(out, snapshot, s, numbers);
        ica_copy_fates(&out->result, s, true, fates);
        for (size_t m = 0; m < found->sets[s].n_members; m++) {
            out->fates[found->sets[s].members[m]] = fates[m];
        }
    }
    free(numbers);
    free(fates);
    return is_allocated ? ICA_OK : ica_error_nomem(err, "near-duplicates");
}

/* Confirmations are stored, so that each file is decoded only once. */
static enum ica_status confirm_copies(struct ica_collection_result *out,
                                      struct ica_collections *collections,
                                      const struct ica_collection *collection,
                                      const struct ica_result_options *options,
                                      struct ica_error *err)
{
    const struct ica_monitor *monitor = options->monitor;
    const struct ica_derived_result stored =
        ica_derived_result_of(collections, collection->id, "confirmed-copies");
    void *items = NULL;
    size_t n = 0;
    enum ica_status status =
        ica_derived_result_load(&stored, sizeof(struct ica_confirmed_copy), &items, &n, err);
    struct ica_confirmed_copies known = {items, n};
    struct ica_original_files files = {0};
    status = status ? status : ica_original_files_open(&files, collections, collection, err);
    files.images = out->images;
    if (status == ICA_ENOTFOUND && !options->only_duplicates) { /* groups need no files */
        status = ICA_OK;
    }
    if (!status) {
        status = ica_copies_confirm(&out->result, ica_collections_config(collections)->engine,
                                    &files.base, &known, monitor, err);
    }
    if (!status) {
        const struct ica_derived_result contents =
            ica_derived_result_of(collections, collection->id, "copy-contents");
        status = ica_copies_compare_content(&out->result, &files, &contents, monitor, err);
    }
    ica_original_files_close(&files);
    if (known.n > n) {
        ica_derived_result_save(&stored, sizeof *known.items, known.items, known.n);
    }
    free(known.items);
    return status;
}

/* ---- Building the result --------------------------------------------------------------------- */

/* Whether the groups are those that the strategy found: no user has moved an image. */
static bool is_unedited(const struct ica_snapshot *snapshot, size_t grouping)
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

/* The groups have stored names, so the quick describer stands in for one that needs pixels. */
static enum ica_status finish_groups(struct ica_result *result, struct ica_collections *collections,
                                     struct ica_collection_run *run,
                                     const struct ica_shown_images *shown, size_t n_groups,
                                     struct ica_grouping_options options, struct ica_error *err)
{
    const struct ica_engine *engine = run->config->engine;
    struct ica_describer_choice describer = {0};
    /* The names are stored, so a process without the captioning server can show them. */
    bool has_describer = !ica_engine_find_describer(engine, &engine->embedder->model,
                                                    options.describer, &describer, NULL);
    enum ica_status status = ica_collection_run_use_stored(run, collections, &options, err);
    if (!status) {
        status = ica_run_finish_groups(run->run,
                                       (struct ica_known_groups){.of = shown->labels,
                                                                 .n = n_groups,
                                                                 .duplicate_sets = shown->sets},
                                       &options, result, err);
    }
    if (!status && has_describer && ica_describer_needs_files(describer)) {
        ica_text_store(result->describer, sizeof result->describer, describer.name);
    }
    return status;
}

/* Give the result its images as a run would, but without reading their embeddings. */
static enum ica_status add_images(struct ica_collection_result *out,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_shown_images *shown, struct ica_error *err)
{
    struct ica_image_ids ids = {0};
    out->images = ica_array_new(shown->n, sizeof *out->images);
    out->result.images = ica_array_new(shown->n, sizeof *out->result.images);
    if (!out->images || !out->result.images) {
        return ica_error_nomem(err, "the result");
    }
    enum ica_status status = ICA_OK;
    for (size_t row = 0; row < shown->n && !status; row++) {
        const struct ica_collection_image *stored = out->images[row] =
            &snapshot->images->items[ica_snapshot_find_image(snapshot, shown->numbers[row])];
        struct ica_result_image *image = &out->result.images[out->result.n_images++];
        size_t length = strlen(stored->path);
        *image =
            (struct ica_result_image){.id = ica_image_ids_add(&ids, stored->path, length),
                                      .source = row,
                                      .info = stored->info,
                                      .notes = stored->notes ? ica_text_copy(stored->notes) : NULL,
                                      .file_bytes = stored->size_bytes,
                                      .sharpness = stored->sharpness,
                                      .quality = stored->quality};
        memcpy(image->sha256, stored->sha256, sizeof image->sha256);
        ica_buffer_init(&image->thumbnail, SIZE_MAX);
        ica_photo_take_name_date(&image->info, stored->path);
        status = image->id && (image->notes || !stored->notes)
                     ? ica_path_bytes(image->id, stored->path, length, &image->path_bytes, err)
                     : ica_error_nomem(err, "the result");
    }
    ica_image_ids_clear(&ids);
    return status;
}

static enum ica_status
compute_scores(struct ica_collection_result *out, struct ica_collections *collections,
               const struct ica_snapshot *snapshot, const struct ica_result_options *result_options,
               struct ica_shown_images *shown, struct ica_grouping_options options,
               const struct ica_derived_result *stored, struct ica_error *err)
{
    struct ica_collection_run run;
    size_t n_wanted = shown->n;
    size_t n_groups = snapshot->groups[result_options->grouping].n_groups;
    if (result_options->only_duplicates) {
        options.describer = ICA_NO_DESCRIBER;
        options.clustering.hierarchy = false;
        /* One group for all: scoring each copy against each group would take quadratic time. */
        memset(shown->labels, 0, shown->n * sizeof *shown->labels);
        n_groups = 1;
    }
    enum ica_status status = ica_collection_run_open(&run, collections, snapshot, shown->numbers,
                                                     shown->n, false, result_options->monitor, err);
    if (!status && run.n == 0) {
        status = ica_error_set(err, ICA_ENOTFOUND,
                               "The collection has no embedded images that are not hidden.");
    }
    if (!status) {
        ica_shown_images_match(shown, &run);
        status = finish_groups(&out->result, collections, &run, shown, n_groups, options, err);
    }
    if (!status && stored && shown->n == n_wanted && !run.vocabularies.was_missing) {
        ica_stored_scores_save(stored, &out->result);
    }
    out->images = run.images;
    run.images = NULL;
    ica_collection_run_close(&run);
    return status;
}

/* Scoring every image against every group is slow, so it is done once for the same groups. */
static enum ica_status
find_scores(struct ica_collection_result *out, struct ica_collections *collections,
            const struct ica_snapshot *snapshot, const struct ica_result_options *result_options,
            struct ica_shown_images *shown, const struct ica_grouping_options *options,
            struct ica_error *err)
{
    const struct ica_derived_result stored = ica_stored_scores_of(
        collections, snapshot, result_options->grouping, shown, options->describer);
    const struct ica_model *model = &ica_collections_config(collections)->engine->embedder->model;
    enum ica_status status = add_images(out, snapshot, shown, err);
    if (status || ica_stored_scores_load(&stored, model, options, &out->result)) {
        return status;
    }
    ica_collection_result_clear(out);
    return compute_scores(out, collections, snapshot, result_options, shown, *options, &stored,
                          err);
}

static bool are_all_named(const struct ica_decided_groups *groups,
                          const struct ica_shown_images *shown)
{
    bool is_named = true;
    for (size_t i = 0; i < shown->n && is_named; i++) {
        int32_t label = shown->labels[i];
        is_named = label != ICA_NOISE && *ica_snapshot_group_name(&groups->items[label]);
    }
    return is_named;
}

static enum ica_status build_result(struct ica_collection_result *out,
                                    struct ica_collections *collections,
                                    const struct ica_snapshot *snapshot,
                                    const struct ica_result_options *result_options,
                                    struct ica_shown_images *shown, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const char *settings = snapshot->groupings->items[result_options->grouping].settings;
    struct ica_grouping_options options;
    enum ica_status status = ica_grouping_settings_read(settings, &config->grouping, &options, err);
    if (!result_options->finds_duplicates) {
        options.clustering.duplicate_threshold = 0;
    }
    if (result_options->only_names &&
        are_all_named(&snapshot->groups[result_options->grouping], shown)) {
        options.describer = ICA_NO_DESCRIBER;
    }
    if (!status && result_options->only_duplicates) {
        status =
            compute_scores(out, collections, snapshot, result_options, shown, options, NULL, err);
    } else if (!status) {
        status = find_scores(out, collections, snapshot, result_options, shown, &options, err);
        status =
            status ? status : name_clusters(out, snapshot, result_options->grouping, shown, err);
        status = status ? status
                        : place_singles(out, collections, snapshot, result_options->grouping, err);
    }
    if (!status && result_options->describes_images) {
        status = ica_collection_describe_shown(&out->result.image_descriptions, collections,
                                               snapshot, result_options, shown, err);
    }
    if (status) {
        return status;
    }
    const struct ica_grouping *grouping = &snapshot->groupings->items[result_options->grouping];
    const struct ica_clustering *clustering = &out->result.clustering;
    if (!is_unedited(snapshot, result_options->grouping)) {
        ica_reason_write_corrected(clustering, options.language, out->result.reason);
    } else if (clustering->n != grouping->n_assignments && !ica_grouping_has_labels(grouping)) {
        ica_reason_write_counts(clustering->n, clustering->findings.found, options.language,
                                out->result.reason);
    } else {
        (void)snprintf(out->result.reason, sizeof out->result.reason, "%s", grouping->reason);
    }
    narrow_sets(out, snapshot);
    if (result_options->trusts_stamps) {
        ica_copies_trust_stamps(config, &snapshot->collection, out->images, &out->result);
    }
    status = mark_dataset_roles(out, snapshot, err);
    status = status ? status
                    : confirm_copies(out, collections, &snapshot->collection, result_options, err);
    status = status
                 ? status
                 : ica_copies_check(config, &snapshot->collection, out->images, &out->result, err);
    status = status ? status : mark_unpicked(out, snapshot, err);
    status = status ? status : choose_copies(out, snapshot, err);
    return !status && result_options->previews ? add_previews(out, config, snapshot, err) : status;
}

enum ica_status ica_collection_result_make(struct ica_collection_result *out,
                                           struct ica_collections *collections,
                                           const struct ica_snapshot *snapshot,
                                           const struct ica_result_options *result_options,
                                           struct ica_error *err)
{
    struct ica_shown_images shown = {0};
    enum ica_status status =
        ica_shown_images_find(&shown, collections, snapshot, result_options, err);
    if (!status && (!shown.is_narrowed || shown.n > 0)) {
        status = build_result(out, collections, snapshot, result_options, &shown, err);
    }
    ica_shown_images_clear(&shown);
    return status;
}

/* ICA_NOISE is negative, so as an unsigned number it comes last. */
static int compare_labels(const void *context, size_t a, size_t b)
{
    const uint32_t *labels = context;
    return (labels[a] > labels[b]) - (labels[a] < labels[b]);
}

/* Make a cluster of each group and one of the ungrouped images. Members are in the order of their
 * numbers, so of two files with one name the older image keeps it. */
static enum ica_status add_clusters(struct ica_result *result, const struct ica_shown_images *shown,
                                    size_t n_groups, struct ica_error *err)
{
    struct ica_clustering *out = &result->clustering;
    size_t *order = ica_array_new(shown->n, sizeof *order);
    out->n = shown->n;
    out->memberships = ica_array_new(shown->n, sizeof *out->memberships);
    out->clusters = ica_array_new(n_groups + 1, sizeof *out->clusters);
    result->descriptions = ica_array_new(n_groups + 1, sizeof *result->descriptions);
    bool is_allocated = order && out->memberships && out->clusters && result->descriptions;
    if (is_allocated) {
        ica_index_fill(order, shown->n);
        is_allocated = ica_index_sort(order, shown->n, compare_labels, shown->labels);
    }
    for (size_t first = 0, end = 0; first < shown->n && is_allocated; first = end) {
        int32_t label = shown->labels[order[first]];
        for (; end < shown->n && shown->labels[order[end]] == label; end++) {
            out->memberships[order[end]].cluster = (int32_t)out->n_clusters;
        }
        size_t *members = ica_array_new(end - first, sizeof *members);
        is_allocated = members != NULL;
        if (members) {
            memcpy(members, order + first, (end - first) * sizeof *members);
            out->clusters[out->n_clusters++] =
                (struct ica_cluster){.members = members,
                                     .n_members = end - first,
                                     .medoid = members[0],
                                     .unclustered = label == ICA_NOISE};
        }
    }
    free(order);
    return is_allocated ? ICA_OK : ica_error_nomem(err, "the groups");
}

enum ica_status ica_collection_result_outline(struct ica_collection_result *out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot,
                                              const struct ica_result_options *result_options,
                                              struct ica_error *err)
{
    const char *settings = snapshot->groupings->items[result_options->grouping].settings;
    size_t n_groups = snapshot->groups[result_options->grouping].n_groups;
    struct ica_result *result = &out->result;
    struct ica_grouping_options options;
    struct ica_shown_images shown = {0};
    enum ica_status status = ica_grouping_settings_read(
        settings, &ica_collections_config(collections)->grouping, &options, err);
    result->language = options.language;
    ica_text_store(result->clustering.strategy, sizeof result->clustering.strategy,
                   ica_strategy_name(options.clustering.strategy));
    status =
        status ? status : ica_shown_images_find(&shown, collections, snapshot, result_options, err);
    status = status ? status : add_images(out, snapshot, &shown, err);
    status = status ? status : add_clusters(result, &shown, n_groups, err);
    status = status ? status : name_clusters(out, snapshot, result_options->grouping, &shown, err);
    ica_shown_images_clear(&shown);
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
