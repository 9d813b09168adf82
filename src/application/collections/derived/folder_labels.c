/* SPDX-License-Identifier: Apache-2.0 */
/* Treats folders as class labels: measures how well the groups agree with them, and finds likely
 * label errors, which the API calls `doubts`. */
#include "application/collections/derived/folder_labels.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "application/collections/grouping_import.h"
#include "application/collections/learning/learning_vectors.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/top_k.h"
#include "domain/vectors/dot.h"

/* Whether the grouping was imported from the folders, which are then its names. */
static bool is_of_folders(const struct ica_snapshot *snapshot, size_t grouping)
{
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    bool all = true;
    for (size_t g = 0; g < groups->n_groups && all; g++) {
        const struct ica_decided_group *group = &groups->items[g];
        const char *path = snapshot->images->items[group->members[0]].path;
        all = group->text && ica_text_starts_with(path, group->text) &&
              path[strlen(group->text)] == '/';
    }
    return all;
}

/* False when out of memory. An image that joined a group later was never given that label. */
static bool take_labels(struct ica_dataset *dataset, const struct ica_snapshot *snapshot,
                        size_t grouping)
{
    const struct ica_grouping *stored = &snapshot->groupings->items[grouping];
    const struct ica_decided_groups *groups = &snapshot->groups[grouping];
    const char **labels = ica_array_new(dataset->n, sizeof *labels);
    bool ok = labels != NULL;
    for (size_t g = 0; g < groups->n_groups && ok; g++) {
        for (size_t m = 0; m < groups->items[g].n_members; m++) {
            labels[groups->items[g].members[m]] = ica_snapshot_group_name(&groups->items[g]);
        }
    }
    for (size_t i = 0; i < stored->n_assignments && ok; i++) {
        const struct ica_assignment *place = &stored->assignments[i];
        size_t image = ica_snapshot_find_image(snapshot, place->image);
        if (image != SIZE_MAX && place->group != ICA_NO_CLUSTER &&
            place->position == ICA_LAST_POSITION) {
            labels[image] = NULL;
        }
    }
    for (size_t i = 0; i < dataset->n && ok; i++) {
        struct ica_sample *sample = &dataset->samples[i];
        ok = ica_sample_set_original_label(sample, labels[i] && !sample->photo ? labels[i] : "");
    }
    dataset->grouping = stored->id;
    free(labels);
    return ok;
}

enum ica_status ica_labelled_dataset_make(struct ica_dataset *out,
                                          const struct ica_snapshot *snapshot,
                                          struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    enum ica_status status =
        ica_dataset_make(out, images->items, images->numbers, images->n, snapshot->decisions, err);
    size_t end = snapshot->groupings->n;
    while (end > 0 &&
           strcmp(snapshot->groupings->items[end - 1].reason, ICA_IMPORTED_REASON) != 0) {
        end--;
    }
    if (!status && end > 0 && !ica_dataset_has_class_folders(out) &&
        !is_of_folders(snapshot, end - 1) && !take_labels(out, snapshot, end - 1)) {
        status = ica_error_nomem(err, "the labels");
    }
    for (size_t i = 0; i < out->n; i++) {
        if (images->items[i].is_hidden) {
            out->samples[i].omission = ICA_OMIT_HIDDEN;
        }
        if (images->items[i].problem) {
            out->samples[i].omission = ICA_OMIT_UNREADABLE;
        } else if (images->items[i].info.duration_ms) {
            out->samples[i].omission = ICA_OMIT_VIDEO;
        } else if (snapshot->marks[i].is_aside) {
            out->samples[i].omission = ICA_OMIT_EXCLUDED;
        }
    }
    return status;
}

static enum ica_status number_labels(struct ica_folder_labels *out, struct ica_error *err)
{
    out->labels = ica_array_new(out->dataset.n, sizeof *out->labels);
    if (!out->labels) {
        return ica_error_nomem(err, "the labels");
    }
    enum ica_status status =
        ica_classes_find(&out->classes, &out->dataset, ICA_CLASSES_ORIGINAL, err);
    for (size_t i = 0; i < out->dataset.n && !status; i++) {
        out->labels[i] = ica_class_number(&out->classes, out->dataset.samples[i].original_label);
    }
    return status;
}

enum ica_status ica_labels_judge(struct ica_label_errors *out, const int64_t given[],
                                 struct ica_collections *collections,
                                 const struct ica_snapshot *snapshot,
                                 const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_engine *engine = ica_collections_config(collections)->engine;
    const struct ica_snapshot_images *images = snapshot->images;
    int64_t *labels = ica_array_new(images->n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "the labels");
    }
    for (size_t i = 0; i < images->n; i++) {
        labels[i] = images->items[i].is_embedded && !images->items[i].is_hidden ? given[i] : -1;
    }
    struct ica_learning_vectors vectors;
    enum ica_status status =
        ica_learning_vectors_load(&vectors, collections, snapshot, monitor, err);
    if (!status && images->n > 0) {
        const struct ica_features features = {
            .n = images->n, .dim = vectors.dim, .embeddings = vectors.rows};
        status = ica_label_errors_find(
            &features, labels, (struct ica_work){&engine->executor->parallel, monitor}, out, err);
    }
    free(labels);
    free(vectors.rows);
    return status;
}

static bool are_valid(const struct ica_folder_labels *labels, size_t n_images)
{
    bool ok = labels->doubts.items != NULL;
    for (size_t i = 0; i < labels->doubts.n && ok; i++) {
        const struct ica_label_error *doubt = &labels->doubts.items[i];
        ok = doubt->image < n_images && (uint64_t)doubt->label < labels->classes.n &&
             (uint64_t)doubt->likely < labels->classes.n;
    }
    return ok;
}

/* Load the stored label errors, or compute them. */
static enum ica_status get_label_errors(struct ica_folder_labels *out,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot,
                                        const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_derived_result stored =
        ica_derived_result_of_images(collections, snapshot, "label-doubts");
    ica_sha256_add(&stored.inputs, out->labels, out->dataset.n * sizeof *out->labels);
    struct ica_label_errors *doubts = &out->doubts;
    void *items = NULL;
    size_t n_siglip = 0;
    enum ica_status status =
        ica_learning_vectors_count_siglip(collections, snapshot->collection.id, &n_siglip, err);
    ica_sha256_add(&stored.inputs, &n_siglip, sizeof n_siglip);
    status = status
                 ? status
                 : ica_derived_result_load(&stored, sizeof *doubts->items, &items, &doubts->n, err);
    doubts->items = items;
    if (status || are_valid(out, snapshot->images->n)) {
        return status;
    }
    ica_label_errors_clear(doubts);
    status = ica_labels_judge(doubts, out->labels, collections, snapshot, monitor, err);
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
    enum ica_status status = ica_labelled_dataset_make(&out->dataset, snapshot, err);
    status = status ? status : number_labels(out, err);
    if (!status) { /* labels would agree with their own grouping */
        grouping = snapshot->groupings->items[grouping].id == out->dataset.grouping ? 0 : grouping;
        status = ica_agreement_find(snapshot->groups[grouping].groups, out->labels,
                                    snapshot->images->n, &out->agreement, err);
    }
    status = status ? status : get_label_errors(out, collections, snapshot, monitor, err);
    size_t n_suspects = 0;
    for (size_t i = 0; i < out->doubts.n && !status; i++) {
        n_suspects += out->doubts.items[i].certainty >= ICA_LABEL_SUSPECT;
        struct ica_sample *sample = &out->dataset.samples[out->doubts.items[i].image];
        if (sample->verdict == ICA_VERDICT_WRONG) {
            sample->label = out->classes.names[out->doubts.items[i].likely];
        }
    }
    out->doubts.n = n_suspects;
    return status;
}

enum ica_status ica_corrected_labels_find(struct ica_dataset *out,
                                          struct ica_collections *collections,
                                          const struct ica_snapshot *snapshot,
                                          const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status = ica_labelled_dataset_make(out, snapshot, err);
    bool needs_suggestions = false;
    for (size_t i = 0; i < out->n; i++) {
        needs_suggestions |= out->samples[i].verdict == ICA_VERDICT_WRONG;
    }
    if (status || !needs_suggestions) {
        return status;
    }
    struct ica_folder_labels labels = {0};
    status = ica_folder_labels_find(&labels, collections, snapshot, 0, monitor, err);
    ica_dataset_clear(out);
    *out = labels.dataset;
    labels.dataset = (struct ica_dataset){0};
    ica_folder_labels_clear(&labels);
    return status;
}

static int compare_examples(const void *left, const void *right)
{
    const struct ica_class_example *a = left;
    const struct ica_class_example *b = right;
    return a->similarity != b->similarity ? (a->similarity < b->similarity ? 1 : -1)
                                          : (a->image > b->image) - (a->image < b->image);
}

static struct ica_top_k top_of(struct ica_class_examples *examples)
{
    return (struct ica_top_k){examples->items, examples->n, ICA_MAX_CLASS_EXAMPLES,
                              sizeof *examples->items, compare_examples};
}

static void offer_example(struct ica_class_examples *examples, size_t image, double similarity)
{
    struct ica_top_k top = top_of(examples);
    ica_top_k_offer(&top, &(struct ica_class_example){image, similarity});
    examples->n = top.n;
}

/* `trusted` gets each image's class, or -1 if it cannot serve as an example. */
static void find_trusted(int64_t trusted[], const struct ica_folder_labels *labels)
{
    for (size_t i = 0; i < labels->dataset.n; i++) {
        const struct ica_sample *sample = &labels->dataset.samples[i];
        bool is_trusted =
            !sample->omission && (!sample->verdict || sample->verdict == ICA_VERDICT_RIGHT);
        trusted[i] = is_trusted ? labels->labels[i] : -1;
    }
    for (size_t i = 0; i < labels->doubts.n; i++) {
        trusted[labels->doubts.items[i].image] = -1;
    }
}

enum ica_status ica_class_examples_find(struct ica_class_examples **out,
                                        const struct ica_folder_labels *labels,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot, struct ica_error *err)
{
    struct ica_vector_table *table;
    enum ica_status status = ica_collections_vectors(collections, snapshot, &table, err);
    if (status) {
        return status;
    }
    size_t dim = table->dim;
    int64_t *trusted = ica_array_new(labels->dataset.n, sizeof *trusted);
    double *sums = ica_array_new(labels->classes.n * dim, sizeof *sums);
    *out = ica_array_new(labels->classes.n, sizeof **out);
    if (trusted && sums && *out) {
        find_trusted(trusted, labels);
        for (size_t row = 0; row < table->n; row++) {
            int64_t label = trusted[table->images[row]];
            if (label >= 0) {
                ica_add_scaled(sums + (size_t)label * dim, table->rows + row * dim, 1, dim);
            }
        }
        for (size_t row = 0; row < table->n; row++) {
            int64_t label = trusted[table->images[row]];
            if (label >= 0) {
                offer_example(
                    &(*out)[label], table->images[row],
                    ica_dot_mixed(sums + (size_t)label * dim, table->rows + row * dim, dim));
            }
        }
        for (size_t label = 0; label < labels->classes.n; label++) {
            struct ica_top_k top = top_of(&(*out)[label]);
            ica_top_k_sort(&top);
        }
    } else {
        status = ica_error_nomem(err, "the classes' examples");
    }
    free(trusted);
    free(sums);
    ica_vector_table_release(table);
    return status;
}

void ica_folder_labels_clear(struct ica_folder_labels *labels)
{
    ica_classes_clear(&labels->classes);
    ica_dataset_clear(&labels->dataset);
    free(labels->labels);
    ica_agreement_clear(&labels->agreement);
    ica_label_errors_clear(&labels->doubts);
    *labels = (struct ica_folder_labels){0};
}
