/* SPDX-License-Identifier: Apache-2.0 */
/* Some files of a folder on their way into its index. */
#include "application/search/index_steps.h"

#include <stdlib.h>

#include "base/text.h"
#include "domain/image/format.h"
#include "domain/stages.h"
#include "domain/vectors/dot.h"

struct chunk {
    const struct ica_index_update *update;
    int64_t generation;
    struct ica_index_summary *summary;
    struct ica_error *model_failure;
    size_t dim;
    /* What is to be written */
    struct ica_index_file entries[ICA_BATCH_FILES];
    size_t n_entries;
    const char *gone[ICA_BATCH_FILES];
    size_t n_gone;
    struct ica_error reasons[ICA_BATCH_FILES];
    char *notes[ICA_BATCH_FILES]; /* owned */
    struct ica_image_info infos[ICA_BATCH_FILES];
    float vectors[]; /* ICA_BATCH_FILES x dim */
};

static void add_entry(struct chunk *chunk, const struct ica_folder_file *file, const char *reason,
                      const float *vector)
{
    chunk->entries[chunk->n_entries++] = (struct ica_index_file){
        .path = file->path,
        .size_bytes = file->size_bytes,
        .mtime_ns = file->mtime_ns,
        .ctime_ns = file->ctime_ns,
        .inode = file->inode,
        .reading = reason ? ica_reading_of_failures() : ICA_INDEX_READING,
        .reason = reason,
        .vector = vector,
    };
}

/* Give the last entry the file's own facts and those from beside it. Takes `notes`. */
static void add_facts(struct chunk *chunk, const struct ica_chunk_file *file,
                      const struct ica_image_info *info, char *notes)
{
    size_t i = chunk->n_entries - 1;
    const char *path = file->file->path;
    chunk->infos[i] = *info;
    chunk->notes[i] = notes;
    ica_outside_facts_read(&chunk->update->readers, chunk->update->folder, path, &file->beside,
                           &chunk->infos[i], &chunk->notes[i]);
    if (chunk->infos[i].facts.traits & ICA_TRAIT_PRIVATE) { /* an index cannot hide, so it skips */
        chunk->n_entries--;
        add_entry(chunk, file->file, "", NULL);
        chunk->summary->n_private++;
        return;
    }
    chunk->entries[i].info = &chunk->infos[i];
    chunk->entries[i].notes = chunk->notes[i];
    chunk->entries[i].facts_stamp = ica_outside_facts_stamp(path, &file->beside, "");
}

/* Bring a stale entry up to date without embedding the file again. False if that cannot be done. */
static bool refresh_entry(struct chunk *chunk, const struct ica_chunk_file *file)
{
    const char *path = file->file->path;
    struct ica_decoded decoded = {0};
    bool needs_facts = file->stale.has_old_facts;
    int reading = file->stale.old_reading;
    bool is_refreshed = !file->stale.lacks_hash &&
                        (!reading || ica_old_vector_holds(chunk->update, path, reading)) &&
                        (!needs_facts || ica_index_read_facts(chunk->update, path, &decoded));
    if (is_refreshed) {
        add_entry(chunk, file->file, NULL, NULL);
        chunk->summary->n_kept++;
    }
    if (is_refreshed && needs_facts) {
        add_facts(chunk, file, &decoded.info, decoded.notes);
        decoded.notes = NULL;
    }
    ica_decoded_clear(&decoded);
    return is_refreshed;
}

/* Whether the same content must fail again, whatever else changes. */
static bool is_in_vain(enum ica_status status)
{
    return status == ICA_EFORMAT || status == ICA_ECORRUPT || status == ICA_EUNAVAILABLE;
}

/* A file that cannot be read is remembered, or else what was known of it is forgotten. */
static void add_failure(struct chunk *chunk, const struct ica_folder_file *file,
                        const struct ica_error *failure)
{
    if (failure->status == ICA_EMODEL) {
        *chunk->model_failure = *failure;
    }
    if (is_in_vain(failure->status)) {
        struct ica_error *reason = &chunk->reasons[chunk->n_entries];
        *reason = *failure;
        add_entry(chunk, file, reason->text, NULL);
    } else {
        chunk->gone[chunk->n_gone++] = file->path;
    }
    chunk->summary->n_failed++;
    if (chunk->update->tell) {
        chunk->update->tell(chunk->update->tell_context, file->path, failure);
    }
}

static enum ica_status add_image(struct chunk *chunk, const struct ica_chunk_file *file,
                                 const struct ica_image_features *features, struct ica_error *err)
{
    float *unit = chunk->vectors + chunk->n_entries * chunk->dim;
    char *notes = features->notes ? ica_text_copy(features->notes) : NULL;
    if (features->notes && !notes) {
        return ica_error_nomem(err, "a batch of images");
    }
    ica_unit_length(features->numbers, chunk->dim, unit);
    add_entry(chunk, file->file, NULL, unit);
    struct ica_index_file *entry = &chunk->entries[chunk->n_entries - 1];
    entry->content_hash = ica_sha256_prefix(features->sha256);
    /* This spares a slower model from embedding the file again too. */
    enum ica_status status = ica_index_is_stale(file->stale)
                                 ? ica_old_vector_judge(chunk->update, chunk->generation,
                                                        entry->path, unit, &entry->verdict, err)
                                 : ICA_OK;
    add_facts(chunk, file, &features->info, notes);
    chunk->summary->n_embedded++;
    return status;
}

static enum ica_status take_result(void *context, const struct ica_batch_result *result,
                                   struct ica_error *err)
{
    struct chunk *chunk = context;
    const struct ica_folder_file *file = result->item->file;
    if (result->outcome == ICA_BATCH_NO_IMAGE) {
        ica_format_count(&chunk->summary->skipped, result->format);
        add_entry(chunk, file, "", NULL);
    } else if (result->outcome == ICA_BATCH_EMBEDDED) {
        return add_image(chunk, result->item->tag, result->features, err);
    } else if (result->failure->status == ICA_ENOMEM) {
        return ica_error_set(err, ICA_ENOMEM, "%s", result->failure->text);
    } else {
        add_failure(chunk, file, result->failure);
    }
    return ICA_OK;
}

static enum ica_status embed(struct chunk *chunk, const struct ica_chunk_file files[], size_t n,
                             size_t done, size_t total, struct ica_error *err)
{
    struct ica_batch batch = {
        .engine = chunk->update->engine,
        .folder = chunk->update->folder,
        .monitor = chunk->update->monitor,
        .done = done,
        .total = total,
        .sink = take_result,
        .context = chunk,
    };
    for (size_t i = 0; i < n; i++) {
        if (!ica_index_is_stale(files[i].stale) || !refresh_entry(chunk, &files[i])) {
            batch.items[batch.n_items++] =
                (struct ica_batch_item){.file = files[i].file, .tag = (void *)&files[i]};
        } else if (!ica_monitor_step(batch.monitor, ICA_STAGE_EMBEDDING, ++batch.done, total)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
    }
    return ica_batch_embed(&batch, err);
}

enum ica_status ica_index_chunk_run(const struct ica_index_update *update, int64_t generation,
                                    const struct ica_chunk_file files[], size_t n, size_t done,
                                    size_t total, struct ica_index_summary *summary,
                                    struct ica_error *model_failure, struct ica_error *err)
{
    size_t dim = update->engine->embedder->model.dim;
    struct chunk *chunk = calloc(1, sizeof *chunk + ICA_BATCH_FILES * dim * sizeof(float));
    if (!chunk) {
        return ica_error_nomem(err, "a batch of images");
    }
    chunk->update = update;
    chunk->generation = generation;
    chunk->summary = summary;
    chunk->model_failure = model_failure;
    chunk->dim = dim;
    enum ica_status status = embed(chunk, files, n, done, total, err);
    if (!status) {
        status = ica_image_index_write(update->index, generation, chunk->n_entries, chunk->entries,
                                       chunk->n_gone, chunk->gone, err);
    }
    for (size_t i = 0; i < chunk->n_entries; i++) {
        free(chunk->notes[i]);
    }
    free(chunk);
    return status;
}
