/* SPDX-License-Identifier: Apache-2.0 */
/* Sets up a clustering run from a collection's stored embeddings, without decoding its images. */
#include "application/collections/collection_run.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"

static enum ica_status add_features(void *context, int64_t number,
                                    const struct ica_image_features *stored, struct ica_error *err)
{
    struct ica_collection_run *run = context;
    size_t index = ica_snapshot_find_image(run->snapshot, number);
    if (index == SIZE_MAX) {
        return ICA_OK; /* added or removed since the snapshot */
    }
    const struct ica_collection_image *image = &run->snapshot->images->items[index];
    struct ica_image_features features = *stored;
    features.info = image->info;
    features.quality = image->quality;
    features.file_bytes = image->size_bytes;
    memcpy(features.sha256, image->sha256, sizeof features.sha256);
    features.numbers = ica_array_new(stored->n_numbers, sizeof *stored->numbers);
    features.notes = image->notes ? ica_text_copy(image->notes) : NULL;
    if (!features.numbers || !ICA_RESERVE(run->images, run->capacity, run->n + 1) ||
        !ICA_RESERVE(run->colours, run->colours_capacity, run->n + 1)) {
        free(features.numbers);
        free(features.notes);
        return ica_error_nomem(err, "the image features");
    }
    memcpy(features.numbers, stored->numbers, stored->n_numbers * sizeof *stored->numbers);
    run->colours[run->n] = stored->colours;
    run->images[run->n++] = image;
    return ica_run_add_known(run->run, image->path, strlen(image->path), &features, err);
}

enum ica_status ica_collection_run_open(struct ica_collection_run *run,
                                        struct ica_collections *collections,
                                        const struct ica_snapshot *snapshot, const int64_t which[],
                                        size_t n, bool needs_files,
                                        const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_collection_store *store = config->store;
    *run = (struct ica_collection_run){.snapshot = snapshot, .config = config};
    enum ica_status status =
        ica_original_files_open(&run->files, collections, &snapshot->collection, err);
    status = status == ICA_ENOTFOUND && !needs_files ? ICA_OK : status;
    run->vocabularies = (struct ica_stored_vocabularies){.store = store->derived,
                                                         .collection = snapshot->collection.id};
    const struct ica_run_options options = {
        .max_images = ICA_MAX_IMAGES,
        .miniature_pixels = ICA_MINIATURE_PIXELS,
        .has_uploads = !*snapshot->collection.folder,
        .files = &run->files.base,
        .vocabularies = &run->vocabularies,
    };
    if (!status) {
        status = ica_run_open(&run->run, config->engine, &options, monitor, err);
    }
    status = status ? status : ica_run_reserve(run->run, which ? n : snapshot->images->n, err);
    if (!status) {
        status =
            store->ops->features(store, snapshot->collection.id, &config->engine->embedder->model,
                                 which, n, add_features, run, err);
    }
    run->files.images = run->images;
    return status;
}

enum ica_status ica_collection_run_open_visible(struct ica_collection_run *run,
                                                struct ica_collections *collections,
                                                const struct ica_snapshot *snapshot, size_t most,
                                                const struct ica_monitor *monitor,
                                                struct ica_error *err)
{
    const struct ica_snapshot_images *images = snapshot->images;
    int64_t *numbers = ica_array_new(images->n, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "the images");
    }
    size_t n_visible = 0;
    for (size_t i = 0; i < images->n; i++) {
        if (images->items[i].is_embedded && !images->items[i].is_hidden) {
            numbers[n_visible++] = images->numbers[i];
        }
    }
    size_t n = ica_size_min(n_visible, most);
    for (size_t i = 0; i < n; i++) {
        numbers[i] = numbers[i * n_visible / n];
    }
    enum ica_status status =
        ica_collection_run_open(run, collections, snapshot, numbers, n, true, monitor, err);
    free(numbers);
    return status;
}

struct siglip_scan {
    struct ica_collection_run *run;
    const int64_t *numbers; /* the image number of each row */
    size_t dim;
};

static enum ica_status add_siglip(void *context, int64_t image, const float *vector,
                                  struct ica_error *err)
{
    const struct siglip_scan *scan = context;
    struct ica_collection_run *run = scan->run;
    float *copy = run->stored.numbers + run->n_siglip++ * scan->dim;
    (void)err;
    run->siglip[ica_number_find(scan->numbers, run->n, image)] =
        memcpy(copy, vector, scan->dim * sizeof *copy);
    return ICA_OK;
}

/* A failure only costs time: the background pass embeds what is not stored. */
static void keep_siglip(void *context, const size_t files[], float *const embeddings[], size_t n)
{
    struct ica_collection_run *run = context;
    const struct ica_model *model = ica_second_embedder_model(run->config->engine->siglip);
    struct ica_vector_store *vectors = run->config->store->vectors;
    struct ica_image_features features[ICA_SIGLIP_BATCH];
    struct ica_vector_entry entries[ICA_SIGLIP_BATCH];
    for (size_t i = 0; i < n; i++) {
        const struct ica_collection_image *image = run->images[files[i]];
        features[i] = (struct ica_image_features){
            .colours = run->colours[files[i]], .n_numbers = model->dim, .numbers = embeddings[i]};
        memcpy(features[i].sha256, image->sha256, sizeof image->sha256);
        entries[i] = (struct ica_vector_entry){image->number, &features[i]};
    }
    (void)vectors->ops->put(vectors, run->snapshot->collection.id, model, entries, n, NULL);
    run->n_siglip += n;
}

enum ica_status ica_collection_run_add_siglip(struct ica_collection_run *run,
                                              struct ica_collections *collections,
                                              struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    if (!config->engine->siglip || run->n == 0) {
        return ICA_OK;
    }
    const struct ica_model *model = ica_second_embedder_model(config->engine->siglip);
    struct ica_vector_store *vectors = config->store->vectors;
    int64_t *numbers = ica_array_new(run->n, sizeof *numbers);
    run->siglip = ica_array_new(run->n, sizeof *run->siglip);
    run->stored = ica_large_array_new(run->n, model->dim);
    if (!numbers || !run->siglip || !run->stored.numbers) {
        free(numbers);
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t row = 0; row < run->n; row++) {
        numbers[row] = run->images[row]->number;
    }
    struct siglip_scan scan = {run, numbers, model->dim};
    enum ica_status status = vectors->ops->scan(vectors, run->snapshot->collection.id, model,
                                                numbers, run->n, add_siglip, &scan, err);
    ica_run_set_siglip_store(
        run->run, (struct ica_siglip_store){(const float *const *)run->siglip, keep_siglip, run});
    free(numbers);
    return status;
}

static enum ica_status read_no_file(struct ica_file_source *self, size_t source,
                                    struct ica_media_file *out, struct ica_error *err)
{
    (void)self;
    (void)source;
    (void)out;
    return ica_error_set(err, ICA_ENOTFOUND, "Only stored embeddings are used.");
}

void ica_collection_run_forbid_files(struct ica_collection_run *run)
{
    run->files.base = (struct ica_file_source){.read = read_no_file};
}

enum ica_status ica_collection_run_use_stored(struct ica_collection_run *run,
                                              struct ica_collections *collections,
                                              struct ica_grouping_options *options,
                                              struct ica_error *err)
{
    const struct ica_engine *engine = run->config->engine;
    struct ica_describer_choice describer = {0};
    bool is_missing = ica_engine_settle_options(engine, options, &describer, NULL) != ICA_OK;
    if (is_missing || ica_describer_needs_files(describer)) {
        options->describer = ICA_CONCEPTS_DESCRIBER;
    }
    if (is_missing || describer.kind == ICA_DESCRIBER_NONE || run->n > ICA_NORMAL_BUDGET ||
        options->effort == ICA_EFFORT_QUICK) {
        options->effort = ICA_EFFORT_QUICK;
        return ICA_OK;
    }
    ica_collection_run_forbid_files(run);
    return ica_collection_run_add_siglip(run, collections, err);
}

void ica_collection_run_close(struct ica_collection_run *run)
{
    ica_run_close(run->run);
    ica_original_files_close(&run->files);
    ica_large_array_clear(&run->stored);
    free(run->siglip);
    free(run->images);
    free(run->colours);
    *run = (struct ica_collection_run){0};
}
