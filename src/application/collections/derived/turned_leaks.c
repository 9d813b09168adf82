/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/derived/turned_leaks.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/derived_result.h"
#include "base/memory.h"
#include "domain/dataset/turned_copies.h"

#define MAX_SPLITS 64 /* further ones count as the last */

struct search {
    const struct ica_snapshot *snapshot;
    int *splits; /* per sample; 0 if it takes no part */
    struct ica_miniature *miniatures;
};

/* All training splits are one, as a copy between them is no leak. */
static void number_splits(const struct ica_dataset *dataset, int out[])
{
    const char *names[MAX_SPLITS] = {0};
    for (size_t i = 0; i < dataset->n; i++) {
        const struct ica_sample *sample = &dataset->samples[i];
        const char *name = sample->is_training ? "" : sample->split;
        if (*sample->split && !sample->photo && sample->image->is_embedded) {
            int split = 0;
            while (split + 1 < MAX_SPLITS && names[split] && strcmp(names[split], name) != 0) {
                split++;
            }
            names[split] = name;
            out[i] = split + 1;
        }
    }
}

static enum ica_status collect_miniature(void *context, int64_t image,
                                         const struct ica_image_features *features,
                                         struct ica_error *err)
{
    const struct search *self = context;
    size_t i = ica_snapshot_find_image(self->snapshot, image);
    (void)err;
    if (i != SIZE_MAX && self->splits[i] > 0) {
        self->miniatures[i] = features->miniature;
    }
    return ICA_OK;
}

static enum ica_status search(struct search *self, struct ica_collection_store *store,
                              const struct ica_monitor *monitor, size_t **out,
                              struct ica_error *err)
{
    const struct ica_snapshot_images *images = self->snapshot->images;
    self->miniatures = ica_array_new(images->n, sizeof *self->miniatures);
    *out = ica_array_new(images->n, sizeof **out);
    enum ica_status status =
        self->miniatures && *out
            ? store->ops->features(store, self->snapshot->collection.id, NULL, images->numbers,
                                   images->n, collect_miniature, self, err)
            : ica_error_nomem(err, "the search for leaks");
    status = status ? status
                    : ica_turned_copies_find(self->miniatures, self->splits, images->n, monitor,
                                             *out, err);
    free(self->miniatures);
    return status;
}

enum ica_status ica_turned_leaks_find(size_t **out, const struct ica_dataset *dataset,
                                      struct ica_collections *collections,
                                      const struct ica_snapshot *snapshot,
                                      const struct ica_monitor *monitor, struct ica_error *err)
{
    struct search self = {snapshot, .splits = ica_array_new(dataset->n, sizeof *self.splits)};
    *out = NULL;
    if (!self.splits) {
        return ica_error_nomem(err, "the search for leaks");
    }
    number_splits(dataset, self.splits);
    struct ica_derived_result stored =
        ica_derived_result_of_images(collections, snapshot, "turned-leaks");
    ica_sha256_add(&stored.inputs, self.splits, dataset->n * sizeof *self.splits);
    void *items = NULL;
    size_t n = 0;
    enum ica_status status = ica_derived_result_load(&stored, sizeof **out, &items, &n, err);
    if (status || (items && n == dataset->n)) {
        *out = items;
    } else {
        free(items);
        status = search(&self, ica_collections_config(collections)->store, monitor, out, err);
        if (!status) {
            ica_derived_result_save(&stored, sizeof **out, *out, dataset->n);
        }
    }
    free(self.splits);
    return status;
}
