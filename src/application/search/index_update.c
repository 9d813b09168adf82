/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: bring the index of a folder up to date with its files. */
#include "application/search/index_update.h"

#include <stdlib.h>
#include <string.h>

#include "application/ingest/folder_diff.h"
#include "application/search/index_generation.h"
#include "application/search/index_steps.h"
#include "base/memory.h"
#include "domain/vectors/dot.h"
#include "ports/image_folder.h"

struct work {
    const struct ica_index_update *update;
    struct ica_index_summary *summary;
    int64_t generation;
    struct ica_index_generation current;
    struct ica_folder_files files;
    struct ica_index_changes changes;
    struct ica_error model_failure; /* the last one */
};

/* The generation to be written to: the current one if it is of this very model. */
static enum ica_status choose_generation(struct work *work, struct ica_error *err)
{
    const struct ica_index_update *update = work->update;
    const struct ica_model *model = &update->engine->embedder->model;
    struct ica_index_generation *current = &work->current;
    enum ica_status status =
        ica_index_find_current(update->index, update->folder->path, model, current, err);
    if (status) {
        return status;
    }
    work->generation = current->id;
    work->summary->is_new = !ica_index_is_of(current, model);
    return work->summary->is_new ? ica_image_index_begin(update->index, update->folder->path, model,
                                                         &work->generation, err)
                                 : ICA_OK;
}

/* ---- What is gone -----------------------------------------------------------------------------
 */

enum ica_status ica_index_tell_missing(const struct ica_index_summary *summary, const char *folder,
                                       struct ica_error *err)
{
    return ica_error_set(
        err, ICA_ENOTFOUND,
        "%zu of the %zu files in %.200s are missing: check that the disk is mounted. They stay in "
        "the index until you update it with --forget-missing.",
        summary->n_missing, summary->n_known, folder);
}

static void note_loss(struct work *work, const struct ica_index_changes *changes)
{
    size_t n_known = changes->gone.n + changes->n_there;
    if (ica_disk_seems_unmounted(n_known, changes->gone.n, work->files.n_items)) {
        work->summary->n_missing = changes->gone.n;
        work->summary->n_known = n_known;
    }
}

/* Whether nearly everything is gone that the index knows of the folder: where another version of
 * the model has begun, what the current one knows. */
static enum ica_status look_for_loss(struct work *work, struct ica_error *err)
{
    const struct ica_index_update *update = work->update;
    struct ica_index_changes changes = {0};
    if (!work->summary->is_new || work->current.id == 0) {
        note_loss(work, &work->changes);
        return ICA_OK;
    }
    enum ica_status status =
        ica_index_changes_find(&changes, update, work->current.id, &work->files, err);
    if (!status) {
        note_loss(work, &changes);
    }
    ica_index_changes_clear(&changes);
    return status;
}

static enum ica_status forget_gone(struct work *work, struct ica_error *err)
{
    struct ica_index_summary *summary = work->summary;
    enum ica_status status = work->update->forgets_missing ? ICA_OK : look_for_loss(work, err);
    if (!status && summary->n_missing > 0 && summary->is_new) {
        return ica_index_tell_missing(summary, work->update->folder->path, err);
    }
    if (status || summary->n_missing > 0 || work->changes.gone.n == 0) {
        return status;
    }
    summary->n_gone = work->changes.gone.n;
    return ica_image_index_write(work->update->index, work->generation, 0, NULL,
                                 work->changes.gone.n,
                                 (const char *const *)work->changes.gone.items, err);
}

/* Embed all that is not kept, one chunk after the other. */
static enum ica_status embed_changed(struct work *work, struct ica_error *err)
{
    struct ica_chunk_file chunk[ICA_BATCH_FILES];
    size_t total = work->files.n_items - work->changes.n_kept;
    size_t done = 0;
    size_t i = 0;
    enum ica_status status = ICA_OK;
    while (done < total && !status) {
        size_t n = ica_size_min(ICA_BATCH_FILES, total - done);
        for (size_t k = 0; k < n; k++, i++) {
            while (work->changes.is_kept[i]) {
                i++;
            }
            chunk[k] = (struct ica_chunk_file){
                .file = &work->files.items[i],
                .beside = ica_fact_files_of(&work->changes.sidecars, work->files.items[i].path),
                .stale = work->changes.stale[i],
            };
        }
        status = ica_index_chunk_run(work->update, work->generation, chunk, n, done, total,
                                     work->summary, &work->model_failure, err);
        done += n;
    }
    return status;
}

/* A generation that is complete takes the place of the one before, unless it is empty because the
 * model fails on everything. */
static enum ica_status complete(struct work *work, struct ica_error *err)
{
    const struct ica_index_summary *summary = work->summary;
    if (!summary->is_new) {
        return ICA_OK;
    }
    if (work->model_failure.status && summary->n_embedded + summary->n_kept == 0) {
        return ica_error_set(err, work->model_failure.status, "%s", work->model_failure.text);
    }
    return ica_image_index_promote(work->update->index, work->generation, err);
}

/* ---- What is damaged --------------------------------------------------------------------------
 */

static enum ica_status verify_vector(void *context, const struct ica_index_file *file,
                                     struct ica_error *err)
{
    const size_t *dim = context;
    return ica_is_unit_length(file->vector, *dim)
               ? ICA_OK
               : ica_error_set(err, ICA_ECORRUPT, "The embedding of %.200s is damaged.",
                               file->path);
}

/* Have the index find out what of the generation cannot be read. */
static enum ica_status verify(const struct work *work, struct ica_error *err)
{
    size_t dim = work->current.model.dim;
    if (!work->update->verifies || work->current.id == 0) {
        return ICA_OK;
    }
    return ica_image_index_vectors(work->update->index, work->current.id, NULL, verify_vector, &dim,
                                   err);
}

/* Before anything is embedded in vain. */
static enum ica_status check_writable(const struct work *work, struct ica_error *err)
{
    size_t n_changed = work->files.n_items - work->changes.n_kept + work->changes.gone.n;
    return !work->update->index->is_read_only || n_changed == 0
               ? ICA_OK
               : ica_error_set(err, ICA_EDENIED,
                               "The index is read-only: it cannot be updated for %zu changed files "
                               "in %.200s.",
                               n_changed, work->update->folder->path);
}

static enum ica_status update_once(const struct ica_index_update *update,
                                   struct ica_index_summary *summary, struct ica_error *err)
{
    struct work work = {.update = update, .summary = summary};
    *summary = (struct ica_index_summary){0};
    enum ica_status status =
        ica_image_folder_list(update->folder, update->monitor, &work.files, err);
    if (!status) {
        status = choose_generation(&work, err);
    }
    if (!status) {
        status = verify(&work, err);
    }
    if (!status) {
        status = ica_index_changes_find(&work.changes, update, work.generation, &work.files, err);
    }
    if (!status) {
        status = ica_index_changes_verify(&work.changes, update, &work.files, err);
        summary->n_kept = work.changes.n_kept;
    }
    if (!status) {
        status = check_writable(&work, err);
    }
    if (!status) {
        status = forget_gone(&work, err);
    }
    if (!status) {
        status = embed_changed(&work, err);
    }
    if (!status) {
        status = complete(&work, err);
    }
    ica_index_changes_clear(&work.changes);
    ica_folder_files_clear(&work.files);
    return status;
}

enum ica_status ica_index_update_run(const struct ica_index_update *update,
                                     struct ica_index_summary *summary, struct ica_error *err)
{
    enum ica_status status = update_once(update, summary, err);
    return status == ICA_ECORRUPT ? update_once(update, summary, err) : status;
}
