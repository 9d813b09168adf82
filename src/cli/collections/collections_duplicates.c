/* SPDX-License-Identifier: Apache-2.0 */
/* Near-duplicates of a collection: which to keep, and what becomes of the rest. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_result.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "cli/collections/collection_verbs.h"
#include "cli/console.h"
#include "cli/copies/companions.h"
#include "cli/copies/move_file.h"
#include "cli/progress.h"
#include "cli/table.h"

#define MAX_TEXT_BYTES ((size_t)64 << 20)

/* ---- As a list --------------------------------------------------------------------------------
 */

/* "keep  a.jpg (sharper, has its date)", or the path alone. */
static enum ica_status append_copy(struct ica_buffer *out, const struct ica_collection_result *made,
                                   size_t s, size_t row, struct ica_error *err)
{
    enum ica_status status =
        ica_buffer_append_text(out, made->stays[row] ? "keep  " : "      ", err);
    if (!status) {
        status = ica_console_append(out, made->result.images[row].id, SIZE_MAX, err);
    }
    if (!status && made->stays[row] && made->is_decided[s]) {
        status = ica_buffer_append_text(out, " (your choice)", err);
    } else if (!status && made->stays[row]) {
        struct ica_best_copy best = ica_best_copy(&made->result, s);
        status = ica_table_append_merits(&best, out, err);
    }
    return status ? status : ica_buffer_append_text(out, "\n", err);
}

/* The copies of a set that stay, or the others. */
static enum ica_status append_copies(struct ica_buffer *out,
                                     const struct ica_collection_result *made, size_t s,
                                     bool staying, struct ica_error *err)
{
    const struct ica_duplicate_set *set = &made->result.clustering.near_duplicates.sets[s];
    enum ica_status status = ICA_OK;
    for (size_t m = 0; m < set->n_members && !status; m++) {
        if (made->stays[set->members[m]] == staying) {
            status = append_copy(out, made, s, set->members[m], err);
        }
    }
    return status;
}

static enum ica_status append_sets(struct ica_buffer *out, const struct ica_collection_result *made,
                                   struct ica_error *err)
{
    size_t n = made->result.clustering.near_duplicates.n_sets;
    enum ica_status status = ICA_OK;
    for (size_t s = 0; s < n && !status; s++) {
        status = append_copies(out, made, s, true, err);
        status = status ? status : append_copies(out, made, s, false, err);
    }
    return status ? status
                  : ica_buffer_printf(out, err, "%zu %s of near-duplicates\n", n,
                                      n == 1 ? "set" : "sets");
}

/* What to do with a photo that another one is kept for. */
typedef enum ica_status visit_rest(void *context, const char *path, struct ica_error *err);

static enum ica_status for_the_rest(const struct ica_collection_result *made, visit_rest *visit,
                                    void *context, struct ica_error *err)
{
    const struct ica_result *result = &made->result;
    enum ica_status status = ICA_OK;
    for (size_t s = 0; s < result->clustering.near_duplicates.n_sets; s++) {
        const struct ica_duplicate_set *set = &result->clustering.near_duplicates.sets[s];
        for (size_t m = 0; m < set->n_members && !status; m++) {
            if (!made->stays[set->members[m]]) {
                status = visit(context, result->images[set->members[m]].id, err);
            }
        }
    }
    return status;
}

/* For other programs: the bytes of the path, and nothing else. */
static enum ica_status append_path(void *context, const char *path, struct ica_error *err)
{
    return ica_buffer_printf(context, err, "%s\n", path);
}

/* ---- Out of the way ---------------------------------------------------------------------------
 */

struct moving {
    const char *from;
    const char *to;
    struct ica_companions companions; /* of all photos */
    size_t n;
};

/* Move a file to the same place below the other folder. */
static enum ica_status move_one(struct moving *moving, const char *path, struct ica_error *err)
{
    char *target = NULL;
    if (asprintf(&target, "%s%s", moving->to, path + strlen(moving->from)) < 0) {
        return ica_error_nomem(err, "a path");
    }
    enum ica_status status = ica_move_file(path, target, err);
    if (status) {
        (void)ica_error_prefix(err, status, "%.300s stays: ", path);
    }
    free(target);
    return status;
}

/* Move a photo with what belongs to it alone. */
static enum ica_status move_photo(void *context, const char *path, struct ica_error *err)
{
    struct moving *moving = context;
    char *photo = ica_file_path(moving->from, path);
    if (!photo) {
        return ica_error_nomem(err, "a path");
    }
    struct ica_photo_set set = ica_companions_of(&moving->companions, photo);
    enum ica_status status = move_one(moving, photo, err);
    for (size_t i = 1; i < set.n && !set.has_siblings && !status; i++) {
        status = move_one(moving, set.paths[i], err);
    }
    moving->n += !status;
    free(photo);
    return status;
}

static enum ica_status find_companions(struct moving *moving, const struct ica_album *album,
                                       struct ica_error *err)
{
    size_t n = album->images->n;
    char **paths = ica_array_new(n, sizeof *paths);
    enum ica_status status = paths ? ICA_OK : ica_error_nomem(err, "the paths");
    for (size_t i = 0; i < n && !status; i++) {
        paths[i] = ica_file_path(moving->from, album->images->items[i].path);
        if (!paths[i]) {
            status = ica_error_nomem(err, "the paths");
        }
    }
    if (!status) {
        status = ica_companions_find(&moving->companions, (const char *const *)paths, n, err);
    }
    for (size_t i = 0; i < n && paths; i++) {
        free(paths[i]);
    }
    free(paths);
    return status;
}

/* The collection forgets them then: their best copies are in it. */
static enum ica_status move_rest(const struct ica_collection_command *command,
                                 const struct ica_album *album,
                                 const struct ica_collection_result *result, struct ica_error *err)
{
    struct moving moving = {.from = album->collection.folder, .to = command->settings->move_rest};
    if (!*moving.from) {
        return ica_error_set(err, ICA_EINVALID,
                             "The images were sent and lie in no folder: none can be moved.");
    }
    enum ica_status status = find_companions(&moving, album, err);
    if (!status) {
        status = for_the_rest(result, move_photo, &moving, err);
    }
    ica_companions_clear(&moving.companions);
    if (moving.n > 0) {
        struct ica_error later = {0};
        enum ica_status looked = ica_collection_refresh(command, album->collection.id, &later);
        printf("%zu %s now in %s\n", moving.n, moving.n == 1 ? "photo is" : "photos are",
               moving.to);
        if (looked && !status) {
            *err = later;
            status = looked;
        }
    }
    return status;
}

/* ---- The verb ---------------------------------------------------------------------------------
 */

static enum ica_status print(const struct ica_collection_result *result, bool only_rest,
                             struct ica_error *err)
{
    struct ica_buffer text;
    ica_buffer_init(&text, MAX_TEXT_BYTES);
    enum ica_status status =
        only_rest ? for_the_rest(result, append_path, &text, err) : append_sets(&text, result, err);
    if (!status) {
        status = ica_console_print(&text, err);
    }
    ica_buffer_clear(&text);
    return status;
}

enum ica_status ica_collections_duplicates_verb(const struct ica_collection_command *command,
                                                struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    struct ica_collection_result made = {0};
    struct ica_progress progress;
    struct ica_album *album;
    size_t grouping;
    enum ica_status status = ica_collection_look(command, &album, &grouping, err);
    if (status) {
        return status;
    }
    ica_progress_init(&progress, command->tools.clock, album->images->n, settings->quiet);
    const struct ica_result_wish wish = {
        .grouping = grouping, .finds_duplicates = true, .monitor = &progress.monitor};
    status = ica_collection_result_make(&made, command->tools.collections, album, &wish, err);
    ica_progress_erase(&progress);
    if (!status) {
        status = *settings->move_rest ? move_rest(command, album, &made, err)
                                      : print(&made, settings->rest, err);
    }
    ica_collection_result_clear(&made);
    ica_album_release(album);
    return status;
}
