/* SPDX-License-Identifier: Apache-2.0 */
/* Exports a collection as a labelled dataset, with label corrections applied and duplicates
 * marked. */
#include "application/collections/derived/dataset_export.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_result.h"
#include "application/collections/derived/clean_up.h"
#include "application/collections/derived/duplicate_sets.h"
#include "application/collections/derived/folder_labels.h"
#include "application/collections/derived/turned_leaks.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/themes/contents.h"

#define MAX_SPLITS_TEXT 200

static enum ica_status check_split(const struct ica_dataset *dataset, const char *split,
                                   struct ica_error *err)
{
    bool is_known = !split || !*split;
    for (size_t i = 0; i < dataset->n && !is_known; i++) {
        is_known = strcmp(dataset->samples[i].split, split) == 0;
    }
    if (is_known) {
        return ICA_OK;
    }
    char known[MAX_SPLITS_TEXT] = "";
    for (size_t i = 0, used = 0; i < dataset->n && used < sizeof known; i++) {
        char item[MAX_SPLITS_TEXT];
        (void)snprintf(item, sizeof item, ", \"%s\"", dataset->samples[i].split);
        if (*dataset->samples[i].split && !strstr(known, item)) {
            used += (size_t)snprintf(known + used, sizeof known - used, "%s", item);
        }
    }
    return *known ? ica_error_set(err, ICA_ENOTFOUND, "Split not found. The splits are %s.",
                                  known + strlen(", "))
                  : ica_error_set(err, ICA_ENOTFOUND,
                                  "Split not found. Splits are folders such as train, val and "
                                  "test, and this collection has none.");
}

/* A member of a set of near-duplicates. */
struct copy {
    struct ica_sample *sample;
    const struct ica_result_image *image;
    const struct ica_result_image *instead; /* NULL unless it is spare */
};

/* A larger, cropped or mirrored copy gives a test image away too; a colour variant does not. */
static bool is_leak(const struct copy *a, const struct copy *b)
{
    return *a->sample->split && *b->sample->split &&
           strcmp(a->sample->split, b->sample->split) != 0 &&
           !(a->sample->is_training && b->sample->is_training) &&
           a->image->copy.colouring == b->image->copy.colouring;
}

/* Copies in different classes both stay: only the user knows which label is right. */
static bool repeats(const struct copy *copy, const struct copy *kept)
{
    return copy != kept && !kept->sample->omission && !kept->image->copy.is_changed &&
           !copy->image->copy.is_changed && !copy->image->copy.is_chosen &&
           strcmp(copy->sample->split, kept->sample->split) == 0 &&
           strcmp(copy->sample->label, kept->sample->label) == 0 &&
           (copy->instead == kept->image || ica_copy_replaces(kept->image, copy->image));
}

/* Works backwards, so that the first of equal copies stays. */
static void mark_set(const struct copy set[], size_t n, size_t number,
                     const struct ica_dataset_query *query)
{
    for (size_t i = n; i-- > 0;) {
        struct ica_sample *sample = set[i].sample;
        bool is_repeated = false;
        sample->duplicate_set = number;
        for (size_t k = 0; k < n; k++) {
            sample->is_leak = sample->is_leak || is_leak(&set[i], &set[k]);
            is_repeated = is_repeated || (query->drops_duplicates && repeats(&set[i], &set[k]));
        }
        if (query->drops_leaks && sample->is_leak && sample->is_training) {
            sample->omission = ICA_OMIT_LEAK;
        } else if (is_repeated) {
            sample->omission = ICA_OMIT_DUPLICATE;
        }
    }
}

/* List the members that are neither masks nor omitted yet, spare ones last. Returns how many. */
static size_t list_set(struct copy out[], struct ica_dataset *dataset,
                       const struct ica_snapshot *snapshot,
                       const struct ica_collection_result *made,
                       const struct ica_duplicate_set *set)
{
    const struct ica_result_image *images = made->result.images;
    size_t n = 0;
    for (int spare = 0; spare < 2; spare++) {
        for (size_t m = 0; m < set->n_members; m++) {
            size_t row = set->members[m];
            struct ica_sample *sample =
                &dataset->samples[made->images[row] - snapshot->images->items];
            if (!sample->omission && !sample->photo &&
                (made->fates[row].verdict == ICA_COPY_SPARE) == spare) {
                out[n++] = (struct copy){sample, &images[row],
                                         spare ? &images[made->fates[row].instead] : NULL};
            }
        }
    }
    return n;
}

static enum ica_status mark_sets(struct ica_dataset *dataset, const struct ica_snapshot *snapshot,
                                 const struct ica_collection_result *made,
                                 const struct ica_dataset_query *query, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &made->result.clustering.near_duplicates;
    struct copy *set = ica_array_new(made->result.n_images, sizeof *set);
    if (!set) {
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t s = 0, n_sets = 0; s < found->n_sets; s++) {
        size_t n = list_set(set, dataset, snapshot, made, &found->sets[s]);
        if (n > 1) {
            mark_set(set, n, ++n_sets, query);
        }
    }
    free(set);
    return ICA_OK;
}

static enum ica_status mark_duplicates(struct ica_dataset *dataset,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot,
                                       const struct ica_dataset_query *query,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_result_options options = {.finds_duplicates = true,
                                               .only_duplicates = true,
                                               .with_aside = true,
                                               .trusts_stamps = true,
                                               .monitor = monitor};
    struct ica_collection_result made = {0};
    enum ica_status status =
        ica_collection_result_make(&made, collections, snapshot, &options, err);
    if (!status && query->drops_duplicates) {
        status = ica_clean_up_keep_uncertain(&made, false, collections, snapshot, monitor, err);
    }
    status = status ? status : mark_sets(dataset, snapshot, &made, query, err);
    ica_collection_result_clear(&made);
    if (status != ICA_ENOTFOUND) {
        return status;
    }
    bool needs_sets =
        query->drops_leaks || query->drops_duplicates || query->rows == ICA_ROWS_LEAKS;
    return needs_sets && dataset->n > 0
               ? ica_error_set(err, ICA_ENOTFOUND,
                               "Near-duplicates cannot be checked: the collection's folder is "
                               "missing, or no image is embedded yet.")
               : ICA_OK;
}

static bool may_leak(const struct ica_sample *sample)
{
    return !sample->omission || sample->omission == ICA_OMIT_LEAK ||
           sample->omission == ICA_OMIT_DUPLICATE;
}

static void mark_leak(struct ica_sample *sample, size_t set, const struct ica_dataset_query *query)
{
    sample->is_leak = true;
    sample->duplicate_set = sample->duplicate_set ? sample->duplicate_set : set;
    if (query->drops_leaks && sample->is_training) {
        sample->omission = ICA_OMIT_LEAK;
    }
}

/* Such a copy joins the set of its original. */
static enum ica_status mark_turned_leaks(struct ica_dataset *dataset,
                                         struct ica_collections *collections,
                                         const struct ica_snapshot *snapshot,
                                         const struct ica_dataset_query *query,
                                         const struct ica_monitor *monitor, struct ica_error *err)
{
    size_t *copies;
    size_t n_sets = 0;
    enum ica_status status =
        ica_turned_leaks_find(&copies, dataset, collections, snapshot, monitor, err);
    for (size_t i = 0; i < dataset->n; i++) {
        size_t set = dataset->samples[i].duplicate_set;
        n_sets = set > n_sets ? set : n_sets;
    }
    for (size_t i = 0; i < dataset->n && !status; i++) {
        struct ica_sample *a = &dataset->samples[i];
        struct ica_sample *b = copies[i] < dataset->n ? &dataset->samples[copies[i]] : NULL;
        if (b && may_leak(a) && may_leak(b)) {
            size_t set = a->duplicate_set   ? a->duplicate_set
                         : b->duplicate_set ? b->duplicate_set
                                            : ++n_sets;
            mark_leak(a, set, query);
            mark_leak(b, set, query);
        }
    }
    free(copies);
    return status;
}

static enum ica_status label_by_groups(struct ica_dataset *out, const struct ica_snapshot *snapshot,
                                       int64_t id, struct ica_error *err)
{
    size_t grouping = ica_snapshot_find_grouping(snapshot, id);
    if (grouping == SIZE_MAX) {
        return ica_error_set(err, ICA_ENOTFOUND, "Grouping %lld not found.", (long long)id);
    }
    enum ica_status status = ica_labelled_dataset_make(out, snapshot, err);
    for (size_t i = 0; i < out->n; i++) {
        out->samples[i].label = "";
    }
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    for (size_t g = 0; g < groups->n_groups && !status; g++) {
        const char *name = ica_snapshot_group_name(&groups->items[g]);
        for (size_t m = 0; m < groups->items[g].n_members && !ica_theme_is_other(name); m++) {
            struct ica_sample *sample = &out->samples[groups->items[g].members[m]];
            sample->label = sample->photo ? "" : name;
        }
    }
    return status;
}

static enum ica_status omit_hidden(struct ica_dataset *dataset, struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_scratch memory = {0};
    const struct ica_shot_file *shots = NULL;
    enum ica_status status =
        ica_collection_shots_find(collections, snapshot, monitor, &memory, &shots, err);
    for (size_t i = 0; i < dataset->n && !status; i++) {
        if (shots[i].is_hidden_twin || snapshot->images->items[i].is_hidden) {
            dataset->samples[i].omission = ICA_OMIT_HIDDEN;
        }
    }
    ica_scratch_clear(&memory);
    return status;
}

enum ica_status ica_dataset_export_plan(struct ica_dataset *out,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot,
                                        const struct ica_dataset_query *query,
                                        const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status =
        query->grouping ? label_by_groups(out, snapshot, query->grouping, err)
                        : ica_corrected_labels_find(out, collections, snapshot, monitor, err);
    status = status ? status : check_split(out, query->split, err);
    if (!status && query->drops_hidden) {
        status = omit_hidden(out, collections, snapshot, monitor, err);
    }
    status = status ? status : mark_duplicates(out, collections, snapshot, query, monitor, err);
    if (!status && out->has_splits) {
        status = mark_turned_leaks(out, collections, snapshot, query, monitor, err);
    }
    return status ? status : ica_dataset_name_targets(out, err);
}

/* Reports take the result of a run: each class becomes a cluster, and one more holds the images
 * without a class. False when out of memory. */
static bool make_result(struct ica_result *out, const struct ica_dataset *dataset,
                        const struct ica_dataset_query *query, const struct ica_classes *classes)
{
    struct ica_clustering *clustering = &out->clustering;
    out->images = ica_array_new(dataset->n, sizeof *out->images);
    out->descriptions = ica_array_new(classes->n + 1, sizeof *out->descriptions);
    clustering->memberships = ica_array_new(dataset->n, sizeof *clustering->memberships);
    clustering->clusters = ica_array_new(classes->n + 1, sizeof *clustering->clusters);
    if (!out->images || !out->descriptions || !clustering->memberships || !clustering->clusters) {
        return false;
    }
    clustering->n_clusters = classes->n + 1;
    clustering->clusters[classes->n].unclustered = true;
    for (size_t c = 0; c < classes->n; c++) {
        char *name = ica_text_copy_exact(classes->names[c], strlen(classes->names[c]));
        if (!name) {
            return false;
        }
        memcpy(out->descriptions[c].text, name, ica_text_cut(name, ICA_MAX_DESCRIPTION - 1));
        free(name);
    }
    for (size_t i = 0; i < dataset->n; i++) {
        if (!ica_sample_is_selected(&dataset->samples[i], query)) {
            continue;
        }
        const struct ica_collection_image *image = dataset->samples[i].image;
        int64_t c = ica_class_number(classes, dataset->samples[i].label);
        char *id = ica_text_copy_exact(image->path, strlen(image->path));
        if (!id) {
            return false;
        }
        clustering->memberships[out->n_images].cluster = c < 0 ? (int32_t)classes->n : (int32_t)c;
        out->images[out->n_images++] =
            (struct ica_result_image){.id = id, .info = image->info, .quality = image->quality};
    }
    return true;
}

enum ica_status ica_dataset_export_report(const struct ica_dataset *dataset,
                                          const struct ica_dataset_query *query,
                                          const struct ica_report *report, const char *folder,
                                          struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_report_options options = {.folder = *folder ? folder : NULL};
    struct ica_result result = {.language = ICA_LANGUAGE_EN};
    struct ica_classes classes;
    enum ica_status status = ica_classes_find(&classes, dataset, ICA_CLASSES_KEPT, err);
    if (!status) {
        status = make_result(&result, dataset, query, &classes)
                     ? report->write(&result, &options, out, err)
                     : ica_error_nomem(err, "the export");
    }
    ica_result_clear(&result);
    ica_classes_clear(&classes);
    return status;
}
