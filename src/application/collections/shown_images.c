/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the images of a collection that appear in a result, with their groups and duplicate
 * sets. */
#include "application/collections/shown_images.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/duplicate_sets.h"
#include "application/collections/derived/folder_labels.h"
#include "application/collections/grouping_import.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/themes/contents.h"

static enum ica_status find_shown(struct ica_shown_images *shown,
                                  struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_result_options *result_options,
                                  struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[result_options->grouping];
    int32_t *label_of = ica_array_new(snapshot->images->n, sizeof *label_of);
    shown->numbers = ica_array_new(snapshot->images->n, sizeof *shown->numbers);
    shown->labels = ica_array_new(snapshot->images->n, sizeof *shown->labels);
    bool *is_wanted = ica_array_new(snapshot->images->n, sizeof *is_wanted);
    if (!label_of || !is_wanted || !shown->numbers || !shown->labels) {
        free(label_of);
        free(is_wanted);
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        label_of[i] = ICA_NOISE;
        is_wanted[i] = !result_options->only;
    }
    for (size_t i = 0; result_options->only && i < result_options->n_only; i++) {
        size_t found = ica_snapshot_find_image(snapshot, result_options->only[i]);
        if (found != SIZE_MAX) {
            is_wanted[found] = true;
        }
    }
    for (size_t g = 0; g < groups->n_groups; g++) {
        for (size_t m = 0; m < groups->items[g].n_members; m++) {
            label_of[groups->items[g].members[m]] = (int32_t)g;
        }
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        bool is_hidden = snapshot->images->items[i].is_hidden && !result_options->with_hidden;
        bool is_aside = snapshot->marks[i].is_aside && !result_options->with_aside;
        if (is_wanted[i] && snapshot->images->items[i].is_embedded && !is_hidden && !is_aside &&
            !ica_collection_excludes(collections, &snapshot->collection,
                                     snapshot->images->items[i].path)) {
            if (shown->sets) {
                shown->sets[shown->n] = shown->sets[i];
            }
            shown->numbers[shown->n] = snapshot->images->numbers[i];
            shown->labels[shown->n++] = label_of[i];
        }
    }
    free(label_of);
    free(is_wanted);
    return ICA_OK;
}

static int32_t find_named_group(const struct ica_decided_groups *groups, const char *name)
{
    for (size_t g = 0; g < groups->n_groups; g++) {
        const char *text = groups->items[g].text;
        if (text && strcmp(text, name) == 0) {
            return (int32_t)g;
        }
    }
    return ICA_NOISE;
}

/* A grouping that was imported from the folders follows later label decisions. An image whose new
 * class has no group there is exported without one, rather than with its wrong label. */
static enum ica_status relabel_shown(struct ica_shown_images *shown,
                                     struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot,
                                     const struct ica_result_options *result_options,
                                     struct ica_error *err)
{
    const struct ica_grouping *grouping = &snapshot->groupings->items[result_options->grouping];
    const struct ica_decided_groups *groups = &snapshot->groups[result_options->grouping];
    if (strcmp(grouping->reason, ICA_IMPORTED_REASON) != 0) {
        return ICA_OK;
    }
    struct ica_dataset dataset;
    enum ica_status status =
        ica_corrected_labels_find(&dataset, collections, snapshot, result_options->monitor, err);
    for (size_t i = 0; i < shown->n && !status; i++) {
        const struct ica_sample *sample =
            &dataset.samples[ica_snapshot_find_image(snapshot, shown->numbers[i])];
        if (!sample->verdict) {
            continue;
        }
        char *before = ica_sample_folder(sample, sample->original_label);
        char *folder = ica_sample_folder(sample, sample->label);
        if (!before || !folder) {
            status = ica_error_nomem(err, "a folder");
        } else if (find_named_group(groups, before) != ICA_NOISE) {
            shown->labels[i] = find_named_group(groups, folder);
        }
        free(before);
        free(folder);
    }
    ica_dataset_clear(&dataset);
    return status;
}

void ica_shown_images_clear(struct ica_shown_images *shown)
{
    free(shown->numbers);
    free(shown->labels);
    free(shown->sets);
}

static void move_shown(struct ica_shown_images *shown, size_t to, size_t from)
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
    const char *name = ica_path_name(path);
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
static enum ica_status keep_duplicates(struct ica_shown_images *shown,
                                       const struct ica_snapshot *snapshot, struct ica_error *err)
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

void ica_shown_images_match(struct ica_shown_images *shown, const struct ica_collection_run *run)
{
    size_t n = 0;
    for (size_t i = 0; i < shown->n && n < run->n; i++) {
        if (shown->numbers[i] == run->images[n]->number) {
            move_shown(shown, n++, i);
        }
    }
    shown->n = n;
}

enum ica_status ica_shown_images_find(struct ica_shown_images *shown,
                                      struct ica_collections *collections,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_result_options *result_options,
                                      struct ica_error *err)
{
    enum ica_status status =
        result_options->finds_duplicates
            ? ica_duplicate_sets_find(collections, snapshot, result_options->grouping,
                                      result_options->monitor, &shown->sets, err)
            : ICA_OK;
    status = status ? status : find_shown(shown, collections, snapshot, result_options, err);
    status = status ? status : relabel_shown(shown, collections, snapshot, result_options, err);
    shown->is_narrowed = result_options->only_duplicates && shown->sets && shown->n > 0;
    return !status && shown->is_narrowed ? keep_duplicates(shown, snapshot, err) : status;
}

/* Version 0.6.0 made the same classes again when it was asked twice. That copy must not shadow the
 * answers. */
size_t ica_snapshot_find_classes(const struct ica_snapshot *snapshot, int64_t id)
{
    const struct ica_grouping *items = snapshot->groupings->items;
    size_t found = SIZE_MAX;
    for (size_t i = snapshot->groupings->n; id == 0 && i-- > 0;) {
        int64_t from = ica_grouping_classes_from(items[i].settings);
        if (from &&
            (found == SIZE_MAX || (!items[found].answers_stamp && items[i].answers_stamp &&
                                   from == ica_grouping_classes_from(items[found].settings) &&
                                   strcmp(items[i].name, items[found].name) == 0))) {
            found = i;
        }
    }
    return found != SIZE_MAX ? found : ica_snapshot_find_grouping(snapshot, id);
}

static bool has_siglip_for_half(const struct ica_shown_images *shown,
                                const struct ica_collection_run *run, size_t n_groups)
{
    int *lead = ica_array_new(n_groups, sizeof *lead);
    bool has_half = lead && run->siglip;
    for (size_t i = 0; i < shown->n && has_half; i++) {
        if (shown->labels[i] != ICA_NOISE) {
            lead[shown->labels[i]] += run->siglip[i] ? 1 : -1;
        }
    }
    for (size_t g = 0; g < n_groups && has_half; g++) {
        has_half = lead[g] >= 0;
    }
    free(lead);
    return has_half;
}

/* Keep the images of named groups. Those that a user said fit none are kept too, without a group.
 */
static void keep_examples(struct ica_shown_images *shown, const struct ica_snapshot *snapshot,
                          size_t grouping, struct ica_scratch *memory)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const struct ica_snapshot_images *images = snapshot->images;
    struct ica_class_draft *answers = ica_scratch_array(memory, images->n, sizeof *answers);
    memory->failed = !answers || !ica_decisions_revise_drafts(snapshot->decisions,
                                                              &snapshot->groupings->items[grouping],
                                                              images->numbers, images->n, answers);
    size_t n = 0;
    for (size_t i = 0; i < shown->n && !memory->failed; i++) {
        int32_t label = shown->labels[i];
        if (label != ICA_NOISE &&
            ica_theme_is_other(ica_snapshot_group_name(&groups->items[label]))) {
            shown->labels[i] = ICA_NOISE;
        }
        if (shown->labels[i] != ICA_NOISE ||
            (groups->n_groups < ICA_MAX_LEARNT_CLASSES &&
             answers[ica_snapshot_find_image(snapshot, shown->numbers[i])].is_confirmed)) {
            move_shown(shown, n++, i);
        }
    }
    shown->n = n;
}

enum ica_status ica_shown_images_learn(struct ica_learnt_classes *classes,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot,
                                       const struct ica_result_options *result_options,
                                       struct ica_writer *warnings, struct ica_error *err)
{
    const struct ica_decided_groups *groups = &snapshot->groups[result_options->grouping];
    struct ica_shown_images shown = {0};
    struct ica_collection_run run = {0};
    struct ica_scratch memory = {0};
    enum ica_status status =
        ica_shown_images_find(&shown, collections, snapshot, result_options, err);
    const char **names = ica_scratch_array(&memory, shown.n, sizeof *names);
    char (*titles)[ICA_MAX_CLASS_NAME + 1] =
        ica_scratch_array(&memory, groups->n_groups, sizeof *titles);
    if (!status) {
        keep_examples(&shown, snapshot, result_options->grouping, &memory);
        status = memory.failed ? ica_error_nomem(err, "the examples") : ICA_OK;
    }
    /* Any group can have an odd name, and so could a class in 0.6.0. */
    for (size_t g = 0; g < groups->n_groups && !status; g++) {
        if (ica_class_name_read(ica_snapshot_group_name(&groups->items[g]), titles[g], NULL) &&
            !titles[g][strspn(titles[g], " ")]) {
            *titles[g] = 0;
        }
    }
    classes->has_counter_examples = true;
    if (!status && shown.n > 0) {
        status = ica_collection_run_open(&run, collections, snapshot, shown.numbers, shown.n, true,
                                         result_options->monitor, err);
    }
    if (!status && run.n == 0) {
        status =
            ica_error_set(err, ICA_EINVALID,
                          "The collection shows no grouped image that this model has embedded.");
    }
    ica_shown_images_match(&shown, &run);
    for (size_t i = 0; i < shown.n && !status; i++) {
        names[i] = shown.labels[i] == ICA_NOISE ? ica_other_theme(ICA_LANGUAGE_EN)
                                                : titles[shown.labels[i]];
    }
    status = status ? status : ica_learnt_classes_name(classes, names, shown.n, err);
    status = status ? status : ica_collection_run_add_siglip(&run, collections, err);
    if (!status && ica_collections_config(collections)->engine->is_server) {
        ica_collection_run_forbid_files(&run);
        classes->n_models =
            has_siglip_for_half(&shown, &run, groups->n_groups) ? classes->n_models : 1;
    }
    status = status ? status : ica_learnt_classes_learn(classes, run.run, names, warnings, err);
    ica_collection_run_close(&run);
    ica_shown_images_clear(&shown);
    ica_scratch_clear(&memory);
    return status;
}
