/* SPDX-License-Identifier: Apache-2.0 */
/* Adds images to a collection in chunks, each embedded together and stored in one transaction.
 * Facts are a photo's metadata; outside facts come from elsewhere than its bytes, such as
 * sidecars. */
#include "application/collections/update/image_steps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/collections/update/hidden_edits.h"
#include "application/folders/outside_facts.h"
#include "base/memory.h"
#include "base/text.h"
#include "ports/sidecar.h"

#define MAX_PREVIEW_BYTES ((size_t)256 << 10)
#define MAX_TAGS_BYTES    256

/* The data to store for one image. */
struct slot {
    const struct ica_image_task *task;
    struct ica_image_entry *entry;
    bool is_unreadable; /* nothing is stored, so the next update tries again */
    struct ica_image_features features;
    struct ica_image_features siglip; /* owns its numbers, which may be NULL */
    struct ica_buffer preview;
    char problem[ICA_MAX_ERROR_TEXT];
    char tags[MAX_TAGS_BYTES];
};

struct chunk {
    struct ica_image_intake *intake;
    const struct ica_engine *engine;
    const struct ica_model *model;
    struct ica_image_entry entries[ICA_IMAGE_CHUNK];
    struct slot slots[ICA_IMAGE_CHUNK]; /* one per entry */
    int64_t numbers[ICA_IMAGE_CHUNK];   /* image numbers that the store gave the entries */
    size_t n;
};

/* Count an unreadable image, and record the reason for the first one. */
static void record_failure(struct ica_image_intake *intake, const char *path, const char *why)
{
    if (intake->n_failed++ == 0) {
        (void)snprintf(intake->failure, sizeof intake->failure, "%.200s: %.250s", path, why);
    }
}

/* ---- Results of embedding -------------------------------------------------------------------- */

static enum ica_status copy_features(struct slot *slot, const struct ica_image_features *source,
                                     struct ica_error *err)
{
    slot->features = *source;
    slot->features.miniature = (struct ica_miniature){0};
    slot->features.notes = NULL; /* owned by the run; copied below */
    slot->features.numbers = ica_array_new(source->n_numbers, sizeof *source->numbers);
    if (!slot->features.numbers) {
        return ica_error_nomem(err, "the image features");
    }
    slot->features.notes = source->notes ? ica_text_copy(source->notes) : NULL;
    memcpy(slot->features.numbers, source->numbers, source->n_numbers * sizeof *source->numbers);
    if (source->miniature.width) { /* else its duplicates are found by embedding alone */
        (void)ica_miniature_load(&source->miniature, &slot->features.miniature);
    }
    return ICA_OK;
}

static enum ica_status copy_siglip(const struct chunk *chunk, struct slot *slot,
                                   const float *source, struct ica_error *err)
{
    size_t dim = ica_second_embedder_model(chunk->engine->siglip)->dim;
    float *numbers = ica_array_new(dim, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "an embedding");
    }
    memcpy(numbers, source, dim * sizeof *numbers);
    slot->siglip = (struct ica_image_features){
        .colours = slot->features.colours, .n_numbers = dim, .numbers = numbers};
    memcpy(slot->siglip.sha256, slot->features.sha256, sizeof slot->siglip.sha256);
    return ICA_OK;
}

/* A lost sidecar is skipped; a temporarily unreachable one is retried later. */
static enum ica_status read_uploaded_sidecar(const struct chunk *chunk, struct slot *slot,
                                             struct ica_image_info *info, struct ica_error *err)
{
    const struct ica_collections_config *config =
        ica_collections_config(chunk->intake->collections);
    const char *sha256 = slot->task->file ? "" : slot->task->known->sidecar.sha256;
    if (!*sha256 || !config->sidecar) {
        return ICA_OK;
    }
    struct ica_buffer content = {.max_bytes = ICA_MAX_SIDECAR_BYTES};
    struct ica_error failure = {0};
    enum ica_status status = config->blobs->ops->read(config->blobs, sha256, &content, &failure);
    if (!status) {
        ica_outside_facts_take_xmp(config->sidecar, &content, info, &slot->features.notes);
    } else if (status == ICA_EWITHHELD) {
        record_failure(chunk->intake, slot->entry->image.path, failure.text);
        slot->is_unreadable = true;
    }
    ica_buffer_clear(&content);
    return status == ICA_EBUSY ? ica_error_set(err, status, "%s", failure.text) : ICA_OK;
}

/* On entry, `entry` and `slot` hold only the metadata and notes from the image file itself. */
static enum ica_status add_external_metadata(const struct chunk *chunk,
                                             struct ica_image_entry *entry, struct slot *slot,
                                             struct ica_error *err)
{
    ica_image_intake_read_facts(chunk->intake, slot->task, &entry->image.info,
                                &slot->features.notes);
    enum ica_status status = read_uploaded_sidecar(chunk, slot, &entry->image.info, err);
    entry->image.notes = slot->features.notes;
    entry->image.facts_stamp = slot->task->facts_stamp;
    return status;
}

static enum ica_status fill_entry(struct chunk *chunk, struct slot *slot,
                                  const struct ica_batch_result *result, struct ica_error *err)
{
    struct ica_image_entry *entry = slot->entry;
    const struct ica_image_features *features = result->features;
    enum ica_status status = copy_features(slot, features, err);
    if (!status && result->siglip) {
        status = copy_siglip(chunk, slot, result->siglip, err);
    }
    if (!status) {
        status =
            ica_buffer_append(&slot->preview, result->preview->data, result->preview->size, err);
    }
    memcpy(entry->image.sha256, features->sha256, sizeof entry->image.sha256);
    entry->image.info = features->info;
    status = status ? status : add_external_metadata(chunk, entry, slot, err);
    entry->image.sharpness = features->sharpness;
    if (!ica_blur_is_deferred(&features->info, &features->quality)) {
        entry->image.quality = features->quality; /* else quality_update.c assesses it later */
    }
    entry->image.colours = ica_colour_shares_shown(&features->colours);
    entry->image.is_embedded = true;
    entry->features = &slot->features;
    entry->preview = slot->preview.size ? &slot->preview : NULL;
    chunk->intake->n_seen++;
    return status;
}

static bool fails_as_before(const struct slot *slot)
{
    const struct ica_collection_image *known = slot->task->known;
    return slot->task->is_same && !known->is_gone && known->problem &&
           strcmp(known->problem, slot->problem) == 0;
}

static enum ica_status on_result(void *context, const struct ica_batch_result *result,
                                 struct ica_error *err)
{
    struct chunk *chunk = context;
    struct slot *slot = result->item->tag;
    const struct ica_error *failure = result->failure;
    if (result->outcome == ICA_BATCH_EMBEDDED) {
        return fill_entry(chunk, slot, result, err);
    }
    if (result->outcome == ICA_BATCH_FAILED && ica_batch_failure_is_fatal(failure->status)) {
        return ica_error_set(err, failure->status, "%s", failure->text);
    }
    if (result->outcome != ICA_BATCH_NO_IMAGE) {
        record_failure(chunk->intake, slot->entry->image.path, failure->text);
        (void)snprintf(slot->problem, sizeof slot->problem, "%s", failure->text);
    }
    slot->entry->image.problem = slot->problem;
    /* A folder that cannot be listed is stored like a damaged file, so that every view names it. */
    bool is_unlisted = slot->task->file && slot->task->file->failure;
    slot->is_unreadable = result->outcome == ICA_BATCH_UNREADABLE && !is_unlisted;
    slot->is_unreadable |= fails_as_before(slot);
    chunk->intake->n_unchanged += slot->is_unreadable;
    return ICA_OK;
}

/* Join the tags: "dog, outdoors". */
static void write_tags(const struct ica_image_tags *tags, char text[MAX_TAGS_BYTES])
{
    size_t used = 0;
    for (size_t i = 0; i < tags->n && used < MAX_TAGS_BYTES; i++) {
        used += (size_t)snprintf(text + used, MAX_TAGS_BYTES - used, "%s%s", i ? ", " : "",
                                 tags->items[i].name);
    }
}

/* Tag each image, if the model has classes and the engine has names for them. */
static enum ica_status tag(struct chunk *chunk, struct ica_error *err)
{
    size_t n_classes = chunk->model->n_classes;
    if (n_classes == 0 || !chunk->engine->taxonomy) {
        return ICA_OK;
    }
    float *probabilities = ica_array_new(chunk->n * n_classes, sizeof *probabilities);
    struct ica_image_tags *tags = ica_array_new(chunk->n, sizeof *tags);
    size_t rows[ICA_IMAGE_CHUNK] = {0};
    struct ica_features features = {.dim = chunk->model->dim,
                                    .n_classes = n_classes,
                                    .n_everyday = chunk->model->n_everyday,
                                    .probabilities = probabilities};
    enum ica_status status = probabilities && tags ? ICA_OK : ica_error_nomem(err, "the tags");
    for (size_t i = 0; i < chunk->n && !status; i++) {
        if (chunk->slots[i].features.numbers) {
            memcpy(probabilities + features.n * n_classes,
                   chunk->slots[i].features.numbers + features.dim, n_classes * sizeof(float));
            rows[features.n++] = i;
        }
    }
    if (!status && features.n > 0) {
        ica_image_tags_find(chunk->engine->taxonomy, &features, tags);
    }
    for (size_t i = 0; i < features.n && !status; i++) {
        write_tags(&tags[i], chunk->slots[rows[i]].tags);
        chunk->entries[rows[i]].image.tags = chunk->slots[rows[i]].tags;
    }
    free(probabilities);
    free(tags);
    return status;
}

/* ---- Preparing the files --------------------------------------------------------------------- */

/* The entry of an image as its file is now. */
static struct ica_image_entry *add_entry(struct chunk *chunk, const struct ica_image_task *task)
{
    struct ica_image_entry *entry = &chunk->entries[chunk->n];
    struct slot *slot = &chunk->slots[chunk->n++];
    slot->task = task;
    slot->entry = entry;
    ica_buffer_init(&slot->preview, MAX_PREVIEW_BYTES);
    entry->is_new = task->known == NULL;
    entry->image = task->known ? *task->known
                               : (struct ica_collection_image){
                                     .info = {.format = "", .orientation = ICA_ORIENTATION_UPRIGHT},
                                     .tags = "",
                                 };
    entry->image.is_gone = false;
    if (task->file) {
        entry->image.path = task->file->path;
        entry->image.size_bytes = task->file->size_bytes;
        entry->image.mtime_ns = task->file->mtime_ns;
        entry->image.ctime_ns = task->file->ctime_ns;
        entry->image.inode = task->file->inode;
    }
    return entry;
}

/* Reread the file's own metadata, which is not stored if a sidecar overrode it. False if the file
 * is unreadable. */
static bool read_file_metadata(const struct chunk *chunk, struct slot *slot)
{
    const struct ica_original_files files = {.config =
                                                 ica_collections_config(chunk->intake->collections),
                                             .folder = chunk->intake->folder};
    struct ica_collection_image *image = &slot->entry->image;
    struct ica_decoded decoded = {0};
    bool is_read = ica_original_files_read_metadata(&files, image, &decoded);
    if (is_read) {
        memcpy(image->info.taken_at, decoded.info.taken_at, sizeof image->info.taken_at);
        decoded.info.facts.traits |= image->info.facts.traits & ICA_TRAIT_STRETCHED;
        image->info.facts = decoded.info.facts;
        slot->features.notes = decoded.notes;
        decoded.notes = NULL;
    }
    ica_decoded_clear(&decoded);
    return is_read;
}

static enum ica_status add_unchanged(struct chunk *chunk, const struct ica_image_task *task,
                                     struct ica_error *err)
{
    struct slot *slot = &chunk->slots[chunk->n];
    struct ica_image_entry *entry = add_entry(chunk, task);
    if (entry->image.problem || entry->image.facts_stamp == task->facts_stamp) {
        return ICA_OK;
    }
    if (entry->image.facts_stamp != 0 || entry->image.info.duration_ms) {
        /* After a failure, the next update tries again. */
        return read_file_metadata(chunk, slot) ? add_external_metadata(chunk, entry, slot, err)
                                               : ICA_OK;
    }
    slot->features.notes = entry->image.notes ? ica_text_copy(entry->image.notes) : NULL;
    if (entry->image.notes && !slot->features.notes) {
        return ica_error_nomem(err, "an image's metadata");
    }
    return add_external_metadata(chunk, entry, slot, err);
}

/* Whether a sidecar may now turn an unchanged file otherwise than its preview is turned. */
static bool is_turned_anew(const struct chunk *chunk, const struct ica_image_task *task)
{
    if (!task->file || task->known->problem) {
        return false;
    }
    const struct ica_image_info *info = &task->known->info;
    const struct ica_turn turn =
        ica_media_turn(chunk->engine, chunk->intake->folder, task->file->path);
    return turn.orientation ? turn.orientation != info->orientation
                            : (info->facts.traits & ICA_TRAIT_TURNED) != 0;
}

/* Whether an earlier version embedded the file without stretching it. Format 19 marks the facts of
 * all candidates as outdated. */
static bool is_stretched_anew(const struct chunk *chunk, const struct ica_collection_image *image)
{
    if (image->facts_stamp != ICA_OUTDATED_FACTS || image->problem ||
        !ica_format_may_be_stretched(image->info.format)) {
        return false;
    }
    const struct ica_original_files files = {.config =
                                                 ica_collections_config(chunk->intake->collections),
                                             .folder = chunk->intake->folder};
    struct ica_media_file media;
    bool is_stretched = !ica_original_files_read(&files, image, &media, NULL) &&
                        ica_media_is_stretched(chunk->engine, &media);
    ica_media_clear(&media);
    return is_stretched;
}

static void add_to_batch(struct chunk *chunk, struct ica_batch *batch,
                         const struct ica_image_task *task)
{
    struct slot *slot = &chunk->slots[chunk->n];
    struct ica_collection_image *image = &add_entry(chunk, task)->image;
    image->is_embedded = false;
    image->quality = (struct ica_quality){0};
    image->problem = NULL;
    batch->items[batch->n_items++] = (struct ica_batch_item){
        .file = task->file, .name = image->path, .sha256 = image->sha256, .tag = slot};
}

/* ---- Embedding and storing a chunk ----------------------------------------------------------- */

static enum ica_status embed(struct chunk *chunk, const struct ica_image_task tasks[], size_t n,
                             struct ica_error *err)
{
    const struct ica_image_intake *intake = chunk->intake;
    const struct ica_collections_config *config = ica_collections_config(intake->collections);
    struct ica_batch batch = {
        .engine = chunk->engine,
        .folder = intake->folder,
        .blobs = config->blobs,
        .max_upload_bytes = config->max_file_bytes,
        .preview_side = ICA_PREVIEW_SIDE,
        .reads_videos = ica_engine_reads_videos(chunk->engine),
        .feeds_siglip = intake->feeds_siglip,
        .monitor = intake->monitor,
        .done = intake->done,
        .total = intake->total,
        .sink = on_result,
        .context = chunk,
    };
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        if (ica_image_task_is_done(&tasks[i]) && !is_turned_anew(chunk, &tasks[i]) &&
            !is_stretched_anew(chunk, tasks[i].known)) {
            status = add_unchanged(chunk, &tasks[i], err);
        } else {
            add_to_batch(chunk, &batch, &tasks[i]);
        }
    }
    if (!status) {
        status = ica_batch_embed(&batch, err);
    }
    return status ? status : tag(chunk, err);
}

/* Only a picture that is decoded for the first time can be hidden for its looks: users have had
 * their chance to hide the others. */
static enum ica_status mark_hidden_edits(struct chunk *chunk, struct ica_error *err)
{
    struct ica_image_entry *first_seen[ICA_IMAGE_CHUNK];
    size_t n = 0;
    for (size_t i = 0; i < chunk->n; i++) {
        const struct ica_collection_image *known = chunk->slots[i].task->known;
        if (chunk->entries[i].features && (!known || known->info.width == 0)) {
            first_seen[n++] = &chunk->entries[i];
        }
    }
    return ica_hidden_edits_mark(chunk->intake, first_seen, n, err);
}

static enum ica_status offload_previews(struct chunk *chunk, struct ica_blob_store *blobs,
                                        struct ica_error *err)
{
    struct ica_buffer *previews[ICA_IMAGE_CHUNK];
    for (size_t i = 0; i < chunk->n; i++) {
        previews[i] = &chunk->slots[i].preview;
    }
    return ica_previews_offload(blobs, previews, chunk->n, err);
}

static enum ica_status store_entries(struct chunk *chunk, struct ica_error *err)
{
    const struct ica_image_intake *intake = chunk->intake;
    struct ica_collection_store *store = ica_collections_config(intake->collections)->store;
    const struct ica_batch_report report = {.batch = intake->batch,
                                            .n_embedded = intake->n_seen,
                                            .n_failed = intake->n_failed,
                                            .failure = intake->failure};
    struct ica_collection_change change = {.batch = intake->batch ? &report : NULL,
                                           .model = chunk->model,
                                           .images = chunk->entries,
                                           .numbers = chunk->numbers,
                                           .is_quiet = true};
    for (size_t i = 0; i < chunk->n; i++) {
        if (!chunk->slots[i].is_unreadable) {
            chunk->entries[change.n_images++] = chunk->entries[i];
        }
    }
    return change.n_images > 0 || change.batch
               ? store->ops->change(store, intake->id, 0, &change, NULL, err)
               : ICA_OK;
}

/* A failure only costs time: the grouping embeds what is not stored. */
static void store_siglip(const struct chunk *chunk, struct ica_vector_store *vectors)
{
    struct ica_vector_entry entries[ICA_IMAGE_CHUNK];
    size_t n = 0;
    size_t n_stored = 0;
    for (size_t i = 0; i < chunk->n; i++) {
        const struct slot *slot = &chunk->slots[i];
        if (!slot->is_unreadable && slot->siglip.numbers) {
            entries[n++] = (struct ica_vector_entry){chunk->numbers[n_stored], &slot->siglip};
        }
        n_stored += !slot->is_unreadable;
    }
    if (n > 0) {
        (void)vectors->ops->put(vectors, chunk->intake->id,
                                ica_second_embedder_model(chunk->engine->siglip), entries, n, NULL);
    }
}

static enum ica_status process_chunk(struct ica_image_intake *intake,
                                     const struct ica_image_task tasks[], size_t n,
                                     struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(intake->collections);
    struct chunk *chunk = calloc(1, sizeof *chunk);
    if (!chunk) {
        return ica_error_nomem(err, "a batch of images");
    }
    chunk->intake = intake;
    chunk->engine = config->engine;
    chunk->model = &config->engine->embedder->model;
    enum ica_status status = embed(chunk, tasks, n, err);
    status = status ? status : mark_hidden_edits(chunk, err);
    if (!status && config->offloads_previews) {
        status = offload_previews(chunk, config->blobs, err);
    }
    if (!status) {
        status = store_entries(chunk, err);
    }
    if (!status) {
        store_siglip(chunk, config->store->vectors);
    }
    intake->done += n;
    for (size_t i = 0; i < chunk->n; i++) {
        free(chunk->slots[i].features.numbers);
        free(chunk->slots[i].features.notes);
        free(chunk->slots[i].siglip.numbers);
        ica_miniature_clear(&chunk->slots[i].features.miniature);
        ica_buffer_clear(&chunk->slots[i].preview);
    }
    free(chunk);
    return status;
}

enum ica_status ica_image_chunks_take(struct ica_image_intake *intake,
                                      const struct ica_image_task tasks[], size_t n,
                                      struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i += ICA_IMAGE_CHUNK) {
        status = process_chunk(intake, tasks + i, ica_size_min(ICA_IMAGE_CHUNK, n - i), err);
    }
    return status;
}
