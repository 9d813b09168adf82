/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/derived/folder_labels.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "base/memory.h"
#include "domain/clustering/index_sort.h"

/* Length of the path's folders; 0 if it lies in none. */
static size_t folder_length(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? (size_t)(slash - path) : 0;
}

static int compare_folders(const void *context, size_t a, size_t b)
{
    const struct ica_collection_image *images = context;
    size_t left = folder_length(images[a].path);
    size_t right = folder_length(images[b].path);
    int order = strncmp(images[a].path, images[b].path, ica_size_min(left, right));
    return order ? order : (left > right) - (left < right);
}

/* Number the folders by their names. */
static enum ica_status label(struct ica_folder_labels *out, const struct ica_snapshot *snapshot,
                             struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    size_t *order = ica_array_new(images->n, sizeof *order);
    out->labels = ica_array_new(images->n, sizeof *out->labels);
    out->names = ica_array_new(images->n, sizeof *out->names);
    if (!order || !out->labels || !out->names) {
        free(order);
        return ica_error_nomem(err, "the labels");
    }
    ica_index_fill(order, images->n);
    bool good = ica_index_sort(order, images->n, compare_folders, images->items);
    for (size_t i = 0; i < images->n && good; i++) {
        const char *path = images->items[order[i]].path;
        size_t length = folder_length(path);
        bool is_new = i == 0 || compare_folders(images->items, order[i - 1], order[i]) != 0;
        if (length > 0 && is_new) {
            good = (out->names[out->n_names++] = strndup(path, length)) != NULL;
        }
        out->labels[order[i]] = length > 0 ? (int64_t)out->n_names - 1 : -1;
    }
    free(order);
    return good ? ICA_OK : ica_error_nomem(err, "the labels");
}

/* Look for doubtful labels among the images that a model has seen. */
static enum ica_status find_doubts(struct ica_folder_labels *out,
                                   struct ica_collections *collections,
                                   const struct ica_snapshot *snapshot, size_t grouping,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_engine *engine = ica_collections_config(collections)->engine;
    struct ica_vector_table *table;
    enum ica_status status = ica_collections_vectors(collections, snapshot, &table, err);
    if (status) {
        return status;
    }
    int64_t *labels = ica_array_new(table->n, sizeof *labels);
    int64_t *groups = ica_array_new(table->n, sizeof *groups);
    if (!labels || !groups) {
        status = ica_error_nomem(err, "the labels");
    }
    for (size_t i = 0; i < table->n && !status; i++) {
        labels[i] = out->labels[table->images[i]];
        groups[i] = snapshot->groups[grouping].groups[table->images[i]];
    }
    if (!status && table->n > 0) {
        const struct ica_features features = {
            .n = table->n, .dim = table->dim, .embeddings = table->rows};
        status = ica_label_doubts_find(&features, labels, groups,
                                       (struct ica_work){&engine->executor->parallel, monitor},
                                       &out->doubts, err);
    }
    for (size_t i = 0; i < out->doubts.n && !status; i++) {
        out->doubts.items[i].image = table->images[out->doubts.items[i].image];
    }
    free(labels);
    free(groups);
    ica_vector_table_release(table);
    return status;
}

static bool are_valid(const struct ica_folder_labels *labels, size_t n_images)
{
    bool good = labels->doubts.items != NULL;
    for (size_t i = 0; i < labels->doubts.n && good; i++) {
        const struct ica_label_doubt *doubt = &labels->doubts.items[i];
        good = doubt->image < n_images && (uint64_t)doubt->label < labels->n_names &&
               (uint64_t)doubt->likely < labels->n_names;
    }
    return good;
}

/* The stored doubts, or else new ones. */
static enum ica_status get_doubts(struct ica_folder_labels *out,
                                  struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot, size_t grouping,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_derived_result stored =
        ica_derived_result_of_groups(collections, snapshot, grouping, "label-doubts");
    struct ica_label_doubts *doubts = &out->doubts;
    void *items = NULL;
    enum ica_status status =
        ica_derived_result_load(&stored, sizeof *doubts->items, &items, &doubts->n, err);
    doubts->items = items;
    if (status || are_valid(out, snapshot->images->n)) {
        return status;
    }
    ica_label_doubts_clear(doubts);
    status = find_doubts(out, collections, snapshot, grouping, monitor, err);
    if (!status) {
        ica_derived_result_save(&stored, sizeof *doubts->items, doubts->items, doubts->n);
    }
    return status;
}

enum ica_status ica_folder_labels_find(struct ica_folder_labels *out,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot, size_t grouping,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status = label(out, snapshot, err);
    if (!status) {
        status = ica_agreement_find(snapshot->groups[grouping].groups, out->labels,
                                    snapshot->images->n, &out->agreement, err);
    }
    return status ? status : get_doubts(out, collections, snapshot, grouping, monitor, err);
}

void ica_folder_labels_clear(struct ica_folder_labels *labels)
{
    for (size_t i = 0; i < labels->n_names; i++) {
        free(labels->names[i]);
    }
    free(labels->names);
    free(labels->labels);
    ica_agreement_clear(&labels->agreement);
    ica_label_doubts_clear(&labels->doubts);
    *labels = (struct ica_folder_labels){0};
}
