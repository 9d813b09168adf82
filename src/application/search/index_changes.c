/* SPDX-License-Identifier: Apache-2.0 */
#include "application/search/index_steps.h"

#include <stdint.h>
#include <stdlib.h>

#include "application/folders/outside_facts.h"
#include "application/ingest/folder_diff.h"
#include "base/memory.h"
#include "base/text.h"

struct comparison {
    struct ica_index_changes *changes;
    struct ica_folder_diff diff;
    bool is_final; /* the index cannot be written: what an older reading gave has to do */
};

static enum ica_status note_gone(struct ica_index_changes *changes, const char *path,
                                 struct ica_error *err)
{
    char *copy = ica_text_copy(path);
    if (!copy || !ICA_RESERVE(changes->gone, changes->capacity, changes->n_gone + 1)) {
        free(copy);
        return ica_error_nomem(err, "the list of files");
    }
    changes->gone[changes->n_gone++] = copy;
    return ICA_OK;
}

static struct ica_index_staleness find_staleness(const struct ica_index_changes *changes,
                                                 const struct ica_index_file *known)
{
    const struct ica_photo_files beside = ica_fact_files_of(&changes->sidecars, known->path);
    bool lacks_facts = known->facts_stamp == ICA_NO_FACTS_STAMP;
    return (struct ica_index_staleness){
        .has_old_vector = known->reading != ICA_INDEX_READING,
        .has_old_facts =
            !lacks_facts && known->facts_stamp != ica_outside_facts_stamp(known->path, &beside, ""),
        .lacks_facts = lacks_facts};
}

static enum ica_status compare(void *context, const struct ica_index_file *known,
                               struct ica_error *err)
{
    struct comparison *c = context;
    const struct ica_folder_file *file = ica_folder_diff_match(&c->diff, known->path);
    if (file) {
        size_t i = (size_t)(file - c->diff.files->items);
        c->changes->n_there++;
        bool is_same = !file->failure && file->size_bytes == known->size_bytes &&
                       file->mtime_ns == known->mtime_ns;
        struct ica_index_staleness *stale = &c->changes->stale[i];
        if (is_same && !known->reason) {
            *stale = find_staleness(c->changes, known);
        }
        bool is_current = known->reason ? known->reading == ica_reading_of_failures()
                                        : !ica_index_is_stale(*stale);
        bool is_kept = is_same && (c->is_final || is_current);
        c->changes->is_kept[i] = is_kept;
        c->changes->n_kept += is_kept;
        return ICA_OK;
    }
    return ica_folder_diff_hides(&c->diff, known->path) ? ICA_OK
                                                        : note_gone(c->changes, known->path, err);
}

enum ica_status ica_index_changes_find(struct ica_index_changes *out, struct ica_image_index *index,
                                       int64_t generation, const struct ica_folder_files *files,
                                       const struct ica_image_folder *folder, struct ica_error *err)
{
    struct comparison comparison = {.changes = out,
                                    .diff = {.folder = folder, .files = files},
                                    .is_final = index->is_read_only};
    out->is_kept = ica_array_new(files->n_items, sizeof *out->is_kept);
    out->stale = ica_array_new(files->n_items, sizeof *out->stale);
    if (!out->is_kept || !out->stale) {
        return ica_error_nomem(err, "the list of files");
    }
    enum ica_status status = ica_fact_files_index(&out->sidecars, files, err);
    status = status ? status : ica_folder_diff_begin(&comparison.diff, err);
    if (!status) {
        status = ica_image_index_files(index, generation, compare, &comparison, err);
    }
    ica_folder_diff_clear(&comparison.diff);
    return status;
}

void ica_index_changes_clear(struct ica_index_changes *changes)
{
    ica_texts_free(changes->gone, changes->n_gone);
    free(changes->is_kept);
    free(changes->stale);
    ica_fact_files_clear(&changes->sidecars);
    *changes = (struct ica_index_changes){0};
}
