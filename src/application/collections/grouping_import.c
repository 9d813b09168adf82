/* SPDX-License-Identifier: Apache-2.0 */
/* Imports an existing grouping from a list or from the images' folders. */
#include "application/collections/grouping_import.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/optimistic_change.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"
#include "domain/dataset/dataset.h"

struct ica_grouping_import {
    const struct ica_snapshot *snapshot;
    char **groups; /* owned, per image: its group's unique key; NULL: ungrouped */
    char **texts;  /* owned, per image: its group's display name */
};

bool ica_grouping_has_labels(const struct ica_grouping *grouping)
{
    return strcmp(grouping->reason, ICA_IMPORTED_REASON) == 0 ||
           ica_grouping_is_by_category(grouping->settings);
}

/* ---- Collecting groups ----------------------------------------------------------------------- */

enum ica_status ica_grouping_import_open(struct ica_grouping_import **out,
                                         const struct ica_snapshot *snapshot, struct ica_error *err)
{
    size_t n = snapshot->images->n;
    struct ica_grouping_import *self = calloc(1, sizeof *self);
    *out = self;
    if (self) {
        self->snapshot = snapshot;
        self->groups = ica_array_new(n, sizeof *self->groups);
        self->texts = ica_array_new(n, sizeof *self->texts);
    }
    if (!self || !self->groups || !self->texts) {
        ica_grouping_import_close(self);
        *out = NULL;
        return ica_error_nomem(err, "the groups");
    }
    return ICA_OK;
}

/* A later assignment of an image replaces an earlier one. */
static enum ica_status put(struct ica_grouping_import *self, size_t image, const char *group,
                           const char *text, struct ica_error *err)
{
    free(self->groups[image]);
    free(self->texts[image]);
    self->groups[image] = ica_text_copy(group);
    self->texts[image] = ica_text_copy_utf8(text, strlen(text));
    if (!self->groups[image] || !self->texts[image]) {
        return ica_error_nomem(err, "the groups");
    }
    ica_text_tidy_spaces(self->groups[image]);
    ica_text_tidy_spaces(self->texts[image]);
    return ICA_OK;
}

enum ica_status ica_grouping_import_put(struct ica_grouping_import *self, int64_t image,
                                        const char *group, const char *name, struct ica_error *err)
{
    size_t index = ica_snapshot_find_image(self->snapshot, image);
    return index == SIZE_MAX
               ? ica_error_set(err, ICA_ENOTFOUND, "Image %lld not found in the collection.",
                               (long long)image)
               : put(self, index, group, name, err);
}

enum ica_status ica_grouping_import_folders(struct ica_grouping_import *self, struct ica_error *err)
{
    const struct ica_snapshot_images *images = self->snapshot->images;
    struct ica_dataset dataset;
    enum ica_status status = ica_dataset_make(&dataset, images->items, images->numbers, images->n,
                                              self->snapshot->decisions, err);
    for (size_t i = 0; i < dataset.n && !status; i++) {
        char *folder = ica_sample_folder(&dataset.samples[i], dataset.samples[i].label);
        if (!folder) {
            status = ica_error_nomem(err, "a folder");
        } else if (*folder) {
            status = put(self, i, folder, folder, err);
        }
        free(folder);
    }
    ica_dataset_clear(&dataset);
    return status;
}

/* ---- Storing the grouping -------------------------------------------------------------------- */

/* Images in no group come last. */
static int compare_groups(const void *context, size_t a, size_t b)
{
    const struct ica_grouping_import *self = context;
    const char *left = self->groups[a];
    const char *right = self->groups[b];
    return left && right ? strcmp(left, right) : (right != NULL) - (left != NULL);
}

/* Number the groups from `*next_group` on and fill the assignments, by image, and the texts, by
 * group.
 */
static void assign_images(const struct ica_grouping_import *self, const size_t order[],
                          struct ica_assignment assignments[], struct ica_group_text texts[],
                          struct ica_grouping *out, int64_t *next_group)
{
    uint32_t position = 0;
    for (size_t i = 0; i < self->snapshot->images->n; i++) {
        size_t image = order[i];
        bool is_grouped = self->groups[image] != NULL;
        position++;
        if (i == 0 || compare_groups(self, order[i - 1], image) != 0) {
            position = 0;
            if (is_grouped) {
                texts[out->n_texts++] =
                    (struct ica_group_text){.group = (*next_group)++, .text = self->texts[image]};
            }
        } else if (is_grouped && strcmp(self->texts[image], self->texts[order[i - 1]]) != 0) {
            texts[out->n_texts - 1].text = self->groups[image]; /* names differ: use the key */
        }
        assignments[image] =
            (struct ica_assignment){.image = self->snapshot->images->numbers[image],
                                    .group = is_grouped ? *next_group - 1 : ICA_NO_CLUSTER,
                                    .position = position};
    }
    out->n_assignments = self->snapshot->images->n;
    out->assignments = assignments;
    out->texts = texts;
}

enum ica_status ica_grouping_import_save(struct ica_grouping_import *self,
                                         struct ica_collections *collections, const char *name,
                                         int64_t *grouping, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = self->snapshot;
    size_t n = snapshot->images->n;
    size_t n_groupings = snapshot->groupings->n;
    int64_t next_group = snapshot->collection.next_group;
    struct ica_grouping imported = {
        .id = n_groupings > 0 ? snapshot->groupings->items[n_groupings - 1].id + 1 : 1,
        .name = name,
        .settings = "",
        .reason = ICA_IMPORTED_REASON};
    size_t *order = ica_array_new(n, sizeof *order);
    struct ica_assignment *assignments = ica_array_new(n, sizeof *assignments);
    struct ica_group_text *texts = ica_array_new(n, sizeof *texts);
    enum ica_status status = ica_collection_name_check(name, err);
    if (!status && order && assignments && texts) {
        ica_index_fill(order, n);
    }
    if (!status &&
        (!order || !assignments || !texts || !ica_index_sort(order, n, compare_groups, self))) {
        status = ica_error_nomem(err, "the groups");
    }
    if (!status) {
        assign_images(self, order, assignments, texts, &imported, &next_group);
        status = ica_grouping_put(collections, snapshot, &imported, next_group, err);
    }
    *grouping = imported.id;
    free(order);
    free(assignments);
    free(texts);
    return status;
}

void ica_grouping_import_close(struct ica_grouping_import *self)
{
    if (!self) {
        return;
    }
    ica_texts_free(self->groups, self->snapshot->images->n);
    ica_texts_free(self->texts, self->snapshot->images->n);
    free(self);
}
