/* SPDX-License-Identifier: Apache-2.0 */
/* Replays the decisions about albums. */
#include "domain/collection/user_albums.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"

/* A set of images, each with a mark. */
struct marks {
    int64_t *images; /* ascending */
    bool *is_marked;
    size_t n;
};

static struct marks marks_of(const int64_t images[], size_t n, struct ica_scratch *memory)
{
    struct marks marks = {ica_scratch_array(memory, n, sizeof *marks.images),
                          ica_scratch_array(memory, n, sizeof *marks.is_marked), 0};
    if (!memory->failed && n > 0) {
        memcpy(marks.images, images, n * sizeof *images);
        marks.n = ica_numbers_sort_unique(marks.images, n);
    }
    return marks;
}

/* NULL for an image that is not in the set. */
static bool *mark_of(const struct marks *marks, int64_t image)
{
    size_t i = ica_number_find(marks->images, marks->n, image);
    return i == SIZE_MAX ? NULL : &marks->is_marked[i];
}

/* Add, move or remove the decision's images. One that is listed twice counts once. */
static bool edit_images(struct ica_user_album *album, const struct ica_decision *decision,
                        struct ica_scratch *memory)
{
    const struct marks members = marks_of(decision->images, decision->n_images, memory);
    int64_t *arriving = ica_scratch_array(memory, members.n, sizeof *arriving);
    if (memory->failed || !ICA_RESERVE(album->images, album->capacity, album->n + members.n + 1)) {
        return false;
    }
    bool adds = decision->kind == ICA_DECISION_ALBUM_ADD;
    size_t n = 0;
    size_t at = SIZE_MAX;
    for (size_t i = 0; i < album->n; i++) {
        bool *is_member = mark_of(&members, album->images[i]);
        at = decision->n_witnesses > 0 && album->images[i] == decision->witnesses[0] ? n : at;
        if (is_member) {
            *is_member = true;
        }
        album->images[n] = album->images[i];
        n += adds || !is_member;
    }
    size_t n_arriving = 0;
    for (size_t i = 0; i < decision->n_images && decision->kind != ICA_DECISION_ALBUM_REMOVE; i++) {
        bool *is_member = mark_of(&members, decision->images[i]);
        if (is_member && *is_member != adds) {
            *is_member = adds;
            arriving[n_arriving++] = decision->images[i];
        }
    }
    at = ica_size_min(at, n);
    memmove(album->images + at + n_arriving, album->images + at, (n - at) * sizeof *arriving);
    memcpy(album->images + at, arriving, n_arriving * sizeof *arriving);
    album->n = n + n_arriving;
    return true;
}

/* `instead` has a number for each image of the cull, or 0 to leave it in its place. */
static bool replace_set_aside(struct ica_user_album *album, const struct ica_decision *cull,
                              const int64_t instead[], struct ica_scratch *memory)
{
    const struct marks keepers = marks_of(instead, cull->n_images, memory);
    size_t n = 0;
    for (size_t i = 0; i < album->n; i++) {
        size_t k = ica_number_find(cull->images, cull->n_images, album->images[i]);
        album->images[n] = k != SIZE_MAX && instead[k] ? instead[k] : album->images[i];
        bool *is_placed = mark_of(&keepers, album->images[n]);
        n += !is_placed || !*is_placed;
        if (is_placed) {
            *is_placed = true;
        }
    }
    album->n = n;
    return !memory->failed;
}

static bool edit(struct ica_user_albums *albums, const struct ica_decision *decision,
                 struct ica_scratch *memory)
{
    bool is_new = decision->group == decision->number;
    if (is_new) {
        if (!ICA_RESERVE(albums->items, albums->capacity, albums->n + 1)) {
            return false;
        }
        albums->items[albums->n++] = (struct ica_user_album){.id = decision->number};
    }
    struct ica_user_album *album = ica_user_albums_find(albums, decision->group);
    if (!album) {
        return true;
    }
    if (decision->kind == ICA_DECISION_ALBUM_DELETE) {
        free(album->name);
        free(album->images);
        memmove(album, album + 1, (size_t)(albums->items + --albums->n - album) * sizeof *album);
        return true;
    }
    if (is_new || decision->kind == ICA_DECISION_ALBUM_NAME) {
        free(album->name);
        album->name = ica_text_copy(decision->text);
    }
    return album->name &&
           (decision->kind == ICA_DECISION_ALBUM_NAME || edit_images(album, decision, memory));
}

enum ica_status ica_user_albums_apply(struct ica_user_albums *albums,
                                      const struct ica_decision *decision, struct ica_error *err)
{
    struct ica_scratch memory = {0};
    bool edits = !decision->is_undone && ica_decision_is_about_album(decision->kind);
    bool has_memory = !edits || edit(albums, decision, &memory);
    const int64_t *instead = decision->is_undone ? decision->heirs : decision->instead;
    for (size_t a = 0; a < albums->n && instead && has_memory; a++) {
        has_memory = replace_set_aside(&albums->items[a], decision, instead, &memory);
        ica_scratch_clear(&memory);
    }
    ica_scratch_clear(&memory);
    return has_memory ? ICA_OK : ica_error_nomem(err, "the albums");
}

struct ica_user_album *ica_user_albums_find(const struct ica_user_albums *albums, int64_t id)
{
    for (size_t a = 0; a < albums->n; a++) {
        if (albums->items[a].id == id) {
            return &albums->items[a];
        }
    }
    return NULL;
}

const struct ica_user_album *ica_user_albums_of_image(const struct ica_user_albums *albums,
                                                      int64_t image)
{
    for (size_t a = 0; a < albums->n; a++) {
        for (size_t i = 0; i < albums->items[a].n; i++) {
            if (albums->items[a].images[i] == image) {
                return &albums->items[a];
            }
        }
    }
    return NULL;
}

void ica_user_album_narrow(struct ica_user_album *album, const int64_t numbers[], size_t n)
{
    size_t n_kept = 0;
    for (size_t i = 0; i < album->n; i++) {
        album->images[n_kept] = album->images[i];
        n_kept += ica_number_find(numbers, n, album->images[i]) != SIZE_MAX;
    }
    album->n = n_kept;
}

void ica_user_albums_clear(struct ica_user_albums *albums)
{
    for (size_t a = 0; a < albums->n; a++) {
        free(albums->items[a].name);
        free(albums->items[a].images);
    }
    free(albums->items);
    *albums = (struct ica_user_albums){0};
}
