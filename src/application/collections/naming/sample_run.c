/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/naming/sample_run.h"

#include <stdlib.h>

#include "application/collections/collection_run.h"
#include "base/memory.h"

/* The images of all samples. */
struct images {
    size_t n;
    int64_t *numbers; /* ascending */
    int32_t *samples; /* per image, the index of its sample */
};

static enum ica_status list_images(struct images *images, const struct ica_member_sample samples[],
                                   size_t n, struct ica_error *err)
{
    images->numbers = ica_array_new(n * ICA_MEMBER_SAMPLE_SIZE, sizeof *images->numbers);
    images->samples = ica_array_new(n * ICA_MEMBER_SAMPLE_SIZE, sizeof *images->samples);
    if (!images->numbers || !images->samples) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t s = 0; s < n; s++) {
        for (size_t i = 0; i < samples[s].n; i++) {
            images->numbers[images->n++] = samples[s].images[i];
        }
    }
    images->n = ica_numbers_sort_unique(images->numbers, images->n);
    for (size_t s = 0; s < n; s++) {
        for (size_t i = 0; i < samples[s].n; i++) {
            images->samples[ica_number_find(images->numbers, images->n, samples[s].images[i])] =
                (int32_t)s;
        }
    }
    return ICA_OK;
}

static enum ica_status finish(const struct ica_sample_run *self,
                              const struct ica_collection_run *run, const struct images *images,
                              size_t n_samples, struct ica_description out[], struct ica_error *err)
{
    struct ica_grouping_options options = self->options;
    struct ica_result result = {0};
    int32_t *labels = ica_array_new(run->n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t row = 0; row < run->n; row++) {
        labels[row] =
            images->samples[ica_number_find(images->numbers, images->n, run->images[row]->number)];
    }
    options.clustering.duplicate_threshold = 0;
    enum ica_status status =
        ica_run_finish_groups(run->run, labels, n_samples, NULL, &options, &result, err);
    for (size_t c = 0; c < result.clustering.n_clusters; c++) {
        out[labels[result.clustering.clusters[c].members[0]]] = result.descriptions[c];
    }
    ica_result_clear(&result);
    free(labels);
    return status;
}

enum ica_status ica_sample_run_describe(const struct ica_sample_run *self,
                                        const struct ica_member_sample samples[], size_t n,
                                        struct ica_description out[], struct ica_error *err)
{
    struct images images = {0};
    struct ica_collection_queries *queries = NULL;
    struct ica_snapshot *snapshot = NULL;
    struct ica_collection_run run = {0};
    enum ica_status status = list_images(&images, samples, n, err);
    status = status ? status : ica_collections_query(self->collections, self->id, &queries, err);
    status = status ? status
                    : ica_snapshot_load_images(&snapshot, queries, images.numbers, images.n, err);
    ica_collection_queries_close(queries);
    if (!status) {
        status = ica_collection_run_open(&run, self->collections, snapshot, images.numbers,
                                         images.n, self->monitor, err);
    }
    if (!status && self->options.effort != ICA_EFFORT_QUICK) {
        status = ica_collection_run_add_siglip(&run, self->collections, err);
    }
    if (!status && run.n > 0) {
        status = finish(self, &run, &images, n, out, err);
    }
    ica_collection_run_close(&run);
    ica_snapshot_release(snapshot);
    free(images.numbers);
    free(images.samples);
    return status;
}
