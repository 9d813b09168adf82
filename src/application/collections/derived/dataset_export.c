/* SPDX-License-Identifier: Apache-2.0 */
/* Exports a collection as a labelled dataset, with label corrections applied and duplicates
 * marked. */
#include "application/collections/derived/dataset_export.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/duplicate_list.h"
#include "application/collections/derived/folder_labels.h"
#include "base/memory.h"
#include "base/text.h"

static enum ica_status check_split(const struct ica_dataset *dataset, const char *split,
                                   struct ica_error *err)
{
    bool is_known = !split || !*split;
    for (size_t i = 0; i < dataset->n && !is_known; i++) {
        is_known = strcmp(dataset->samples[i].split, split) == 0;
    }
    return is_known
               ? ICA_OK
               : ica_error_set(
                     err, ICA_ENOTFOUND,
                     "Split not found. Splits are top-level folders such as train, val and test.");
}

static enum ica_status mark_duplicates(struct ica_dataset *dataset,
                                       const struct ica_snapshot *snapshot,
                                       const struct ica_duplicate_list *list,
                                       const struct ica_dataset_query *query, struct ica_error *err)
{
    bool needs_list =
        query->drops_leaks || query->drops_duplicates || query->rows == ICA_ROWS_LEAKS;
    if (needs_list && !list->copies && dataset->n > 0) {
        return ica_error_set(err, ICA_ENOTFOUND,
                             "Near-duplicates cannot be checked: the collection's folder is "
                             "missing, or no image is embedded yet.");
    }
    struct ica_sample **set = ica_array_new(list->n, sizeof *set);
    size_t n = 0;
    size_t n_sets = 0;
    if (!set) {
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t i = 0; list->copies && i < list->n; i++) {
        size_t at = ica_snapshot_find_image(snapshot, list->copies[i].image);
        if (at != SIZE_MAX && !dataset->samples[at].omission) {
            size_t place = list->copies[i].is_best ? 0 : n;
            set[n++] = set[place];
            set[place] = &dataset->samples[at];
        }
        if (i + 1 == list->n || list->copies[i + 1].begins_set) {
            if (n > 1) {
                ica_samples_mark_duplicates(set, n, ++n_sets, query);
            }
            n = 0;
        }
    }
    free(set);
    return ICA_OK;
}

enum ica_status ica_dataset_export_plan(struct ica_dataset *out,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot,
                                        const struct ica_dataset_query *query,
                                        const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_duplicate_list list = {0};
    enum ica_status status = ica_corrected_labels_find(out, collections, snapshot, monitor, err);
    status = status ? status : check_split(out, query->split, err);
    if (!status) {
        status = ica_duplicate_list_get(&list, collections, snapshot->collection.id, monitor, err);
    }
    status = status ? status : mark_duplicates(out, snapshot, &list, query, err);
    free(list.copies);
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
