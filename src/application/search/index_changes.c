/* SPDX-License-Identifier: Apache-2.0 */
#include "application/search/index_steps.h"

#include <stdint.h>
#include <stdlib.h>

#include "application/folders/outside_facts.h"
#include "application/ingest/folder_diff.h"
#include "application/media/media_file.h"
#include "base/hash_cache.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/stages.h"

struct comparison {
    struct ica_index_changes *changes;
    struct ica_folder_diff diff;
    bool is_final; /* the index cannot be written: what an older reading gave has to do */
};

static struct ica_index_staleness find_staleness(const struct ica_index_changes *changes,
                                                 const struct ica_index_file *known)
{
    const struct ica_photo_files beside = ica_fact_files_of(&changes->sidecars, known->path);
    return (struct ica_index_staleness){
        .old_reading = known->reading == ICA_INDEX_READING ? 0 : known->reading,
        .has_old_facts = known->facts_stamp != ica_outside_facts_stamp(known->path, &beside, ""),
        .lacks_hash = !known->content_hash};
}

/* Only its vector tells which content an entry without a hash is of, so the file is embedded once
 * more. In a read-only index, its size and modification time have to do. */
static void compare_file(const struct comparison *c, const struct ica_index_file *known,
                         const struct ica_folder_file *file)
{
    struct ica_index_changes *changes = c->changes;
    size_t i = (size_t)(file - c->diff.files->items);
    bool has_same_mtime = file->mtime_ns == known->mtime_ns;
    bool is_untouched =
        has_same_mtime && file->ctime_ns == known->ctime_ns && file->inode == known->inode;
    bool may_be_same =
        file->size_bytes == known->size_bytes && (known->content_hash || has_same_mtime);
    if (file->failure || !may_be_same) {
        return;
    }
    if (!known->reason) {
        changes->stale[i] = find_staleness(changes, known);
        changes->stale[i].has_old_times = !is_untouched;
    }
    bool is_current = known->reason ? is_untouched && known->reading == ica_reading_of_failures()
                                    : !ica_index_is_stale(changes->stale[i]);
    changes->expected[i] = is_untouched ? 0 : known->content_hash;
    changes->is_kept[i] = c->is_final || is_current;
    changes->n_kept += changes->is_kept[i];
}

static enum ica_status compare(void *context, const struct ica_index_file *known,
                               struct ica_error *err)
{
    struct comparison *c = context;
    const struct ica_folder_file *file = ica_folder_diff_match(&c->diff, known->path);
    if (file) {
        c->changes->n_there++;
        compare_file(c, known, file);
        return ICA_OK;
    }
    return ica_folder_diff_hides(&c->diff, known->path)
               ? ICA_OK
               : ica_text_list_add(&c->changes->gone, known->path, err);
}

enum ica_status ica_index_changes_find(struct ica_index_changes *out,
                                       const struct ica_index_update *update, int64_t generation,
                                       const struct ica_folder_files *files, struct ica_error *err)
{
    struct comparison comparison = {.changes = out,
                                    .diff = {.folder = update->folder, .files = files},
                                    .is_final = update->index->is_read_only};
    out->is_kept = ica_array_new(files->n_items, sizeof *out->is_kept);
    out->stale = ica_array_new(files->n_items, sizeof *out->stale);
    out->expected = ica_array_new(files->n_items, sizeof *out->expected);
    if (!out->is_kept || !out->stale || !out->expected) {
        return ica_error_nomem(err, "the list of files");
    }
    enum ica_status status =
        ica_fact_files_index(&out->sidecars, update->folder, files, update->readers.takeout, err);
    status = status ? status : ica_folder_diff_begin(&comparison.diff, err);
    if (!status) {
        status = ica_image_index_files(update->index, generation, compare, &comparison, err);
    }
    ica_folder_diff_clear(&comparison.diff);
    return status;
}

static bool has_content(struct ica_image_folder *folder, const char *path, int64_t content_hash)
{
    char sha256[ICA_SHA256_TEXT_SIZE];
    struct ica_media_file media = ica_media_empty(folder->max_file_bytes);
    bool is_read =
        !ica_media_read_in(folder, path, &media, NULL) && !ica_media_hash(&media, sha256, NULL);
    ica_media_clear(&media);
    return is_read && ica_sha256_prefix(sha256) == content_hash;
}

enum ica_status ica_index_changes_verify(struct ica_index_changes *changes,
                                         const struct ica_index_update *update,
                                         struct ica_folder_files *files, struct ica_error *err)
{
    for (size_t i = 0; i < files->n_items; i++) {
        struct ica_folder_file *file = &files->items[i];
        if (!changes->is_kept[i] && file->named && !ica_change_time_settles(file->ctime_ns)) {
            file->ctime_ns = -1; /* matches no file, so the next update hashes it */
        }
        if (!changes->expected[i]) {
            continue;
        }
        if (!ica_monitor_step(update->monitor, ICA_STAGE_FINDING, i, 0)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        if (!has_content(update->folder, file->path, changes->expected[i])) {
            changes->stale[i] = (struct ica_index_staleness){0};
            changes->n_kept -= changes->is_kept[i];
            changes->is_kept[i] = false;
        }
    }
    return ICA_OK;
}

void ica_index_changes_clear(struct ica_index_changes *changes)
{
    ica_text_list_clear(&changes->gone);
    free(changes->is_kept);
    free(changes->stale);
    free(changes->expected);
    ica_fact_files_clear(&changes->sidecars);
    *changes = (struct ica_index_changes){0};
}
