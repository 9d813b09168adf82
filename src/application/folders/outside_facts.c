/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a photo's metadata (facts) from outside its file: its name, Google Takeout's JSON, XMP
 * and a camcorder's sidecars. A stamp is a hash that changes when these sources do. */
#include "application/folders/outside_facts.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/sha256.h"
#include "base/text.h"
#include "domain/image/format.h"
#include "domain/image/local_time.h"
#include "domain/image/takeout_name.h"
#include "domain/video/camcorder_date.h"

/* Changing this text makes updates read all of Takeout's files again. */
#define TAKEOUT_READING "2"

/* ---- Finding the files ---- */

struct ica_fact_file {
    const struct ica_folder_file *file;
    char *path; /* absolute; owned */
    /* Files are matched by their absolute path, or in a Takeout export by the end that its parts
     * share. */
    const char *key;
    size_t name; /* where the file's name begins in `key` */
    /* What Takeout's files say of the photos in its folder, which spans all parts. */
    enum { NOTHING_SAID, ALL_PRIVATE, SOME_PUBLIC } folder;
};

static struct ica_fact_file place_of(const char *path)
{
    const char *below = ica_takeout_path_below(path);
    const char *key = below ? below : path;
    return (struct ica_fact_file){.key = key, .name = (size_t)(ica_path_name(key) - key)};
}

static int compare_folders(const struct ica_fact_file *a, const struct ica_fact_file *b)
{
    return a->name != b->name ? ICA_ORDER(a->name, b->name) : strncasecmp(a->key, b->key, a->name);
}

static int compare_keys(const struct ica_fact_file *a, const struct ica_fact_file *b)
{
    int order = compare_folders(a, b);
    return order ? order : strcasecmp(a->key + a->name, b->key + b->name);
}

static int by_key(const void *a, const void *b)
{
    const struct ica_fact_file *x = a;
    const struct ica_fact_file *y = b;
    int order = compare_keys(x, y);
    return order ? order : strcmp(x->path, y->path);
}

static bool is_in_other_part(const struct ica_folder_file *file)
{
    return file->path[0] == '/';
}

/* Read the file into `content`, which the caller clears. */
static bool read_file(struct ica_image_folder *folder, const struct ica_folder_file *file,
                      size_t max_bytes, struct ica_buffer *content)
{
    ica_buffer_init(content, max_bytes);
    if (!file) {
        return false;
    }
    return is_in_other_part(file) ? !ica_file_read(file->path, content, NULL)
                                  : !ica_image_folder_read(folder, file->path, 0, content, NULL);
}

static bool read_json(ica_takeout_read *takeout, struct ica_image_folder *folder,
                      const struct ica_folder_file *file, struct ica_takeout_facts *out)
{
    struct ica_buffer content = {0};
    bool is_read = takeout && read_file(folder, file, ICA_MAX_TAKEOUT_BYTES, &content) &&
                   takeout(content.data, content.size, out);
    ica_buffer_clear(&content);
    return is_read;
}

/* Elsewhere, one binned photo that was copied with its JSON file would hide a whole folder. */
static void judge_folders(const struct ica_fact_files *index, struct ica_image_folder *folder,
                          ica_takeout_read *takeout)
{
    struct ica_fact_file *items = index->items;
    for (size_t first = 0, end = 0; first < index->n; first = end) {
        for (; end < index->n && compare_folders(&items[first], &items[end]) == 0; end++) {
            const char *path = items[end].path;
            struct ica_takeout_facts facts;
            if (items[first].folder != SOME_PUBLIC && ica_text_ends_with(path, ".json") &&
                (ica_takeout_path_below(path) || ica_takeout_folder_sounds_private(path)) &&
                read_json(takeout, folder, items[end].file, &facts)) {
                items[first].folder = facts.traits & ICA_TRAIT_PRIVATE ? ALL_PRIVATE : SOME_PUBLIC;
            }
        }
    }
}

/* Add those of `files` that may hold facts. False when out of memory. */
static bool add_files(struct ica_fact_files *index, const char *root,
                      const struct ica_folder_files *files)
{
    for (size_t i = 0; i < files->n_items; i++) {
        const char *name = files->items[i].path;
        bool is_json = ica_text_ends_with(name, ".json");
        if (is_json || ica_text_ends_with(name, ".xmp") || ica_text_ends_with(name, ".thm") ||
            ica_text_ends_with(name, ".moi")) {
            char *path = NULL;
            if (asprintf(&path, "%s%s", root, name) < 0) {
                return false;
            }
            struct ica_fact_file *item = &index->items[index->n++];
            *item = place_of(path);
            item->path = path;
            item->file = &files->items[i];
            index->has_json |= is_json;
        }
    }
    return true;
}

enum ica_status ica_fact_files_index(struct ica_fact_files *index, struct ica_image_folder *folder,
                                     const struct ica_folder_files *files,
                                     ica_takeout_read *takeout, struct ica_error *err)
{
    enum ica_status status = takeout && folder->list_other_parts
                                 ? folder->list_other_parts(folder, files, &index->other_parts, err)
                                 : ICA_OK;
    if (status) {
        return status;
    }
    bool is_top = !folder->path || strcmp(folder->path, "/") == 0;
    index->root = ica_file_path(is_top ? "" : folder->path, "");
    index->items = ica_array_new(files->n_items + index->other_parts.n_items, sizeof *index->items);
    if (!index->root || !index->items || !add_files(index, index->root, files) ||
        !add_files(index, "", &index->other_parts)) {
        return ica_error_nomem(err, "the list of sidecars");
    }
    qsort(index->items, index->n, sizeof *index->items, by_key);
    judge_folders(index, folder, takeout);
    return ICA_OK;
}

static size_t common_length(const char *a, const char *b)
{
    size_t n = 0;
    while (a[n] && a[n] == b[n]) {
        n++;
    }
    return n;
}

/* A JSON file may be in another part of the export; the nearest one counts. */
static const void *find(const void *files, const char *path, size_t exact)
{
    const struct ica_fact_files *index = files;
    const struct ica_fact_file wanted = place_of(path);
    const size_t part = (size_t)(wanted.key - path);
    const struct ica_fact_file *found = NULL;
    size_t i = 0;
    ICA_LOWER_BOUND(i, index->n, k, compare_keys(&index->items[k], &wanted) < 0);
    for (; i < index->n && compare_keys(&index->items[i], &wanted) == 0; i++) {
        const struct ica_fact_file *item = &index->items[i];
        if (strncmp(item->path, path, exact) == 0) {
            return item->file;
        }
        if (part > 0 && ica_text_ends_with(path, ".json") &&
            strncmp(item->key, wanted.key, exact - part) == 0 &&
            (!found || common_length(item->path, path) > common_length(found->path, path))) {
            found = item;
        }
    }
    return found ? found->file : NULL;
}

/* Whether the way from the folder to the file turns off into one that is not named like a part:
 * from "anna/Takeout" to "ben/Takeout", but not to "anna/Takeout 2". */
static bool is_foreign(const struct ica_fact_files *index, const struct ica_folder_file *file)
{
    if (!file || !is_in_other_part(file)) {
        return false;
    }
    const char *slash = memrchr(file->path, '/', common_length(file->path, index->root));
    char name[NAME_MAX + sizeof "/"];
    (void)snprintf(name, sizeof name, "%.*s/", (int)strcspn(slash + 1, "/"), slash + 1);
    return !ica_takeout_path_below(name);
}

static bool is_among_private(const struct ica_fact_files *index, const char *path)
{
    const struct ica_fact_file wanted = place_of(path);
    size_t i = 0;
    ICA_LOWER_BOUND(i, index->n, k, compare_folders(&index->items[k], &wanted) < 0);
    if (i < index->n && compare_folders(&index->items[i], &wanted) == 0 &&
        index->items[i].folder != NOTHING_SAID) {
        return index->items[i].folder == ALL_PRIVATE;
    }
    return ica_takeout_path_below(path) && ica_takeout_folder_sounds_private(path);
}

/* The file that has `suffix` after the first `kept` bytes of `path`. */
static const void *find_with(const struct ica_fact_files *index, const char *path, size_t stem,
                             size_t kept, const char *suffix)
{
    char wanted[PATH_MAX + sizeof ".xmp"];
    (void)snprintf(wanted, sizeof wanted, "%.*s%s", (int)kept, path, suffix);
    return find(index, wanted, stem);
}

struct ica_photo_files ica_fact_files_of(const struct ica_fact_files *index, const char *relative)
{
    char path[PATH_MAX];
    size_t length = (size_t)snprintf(path, sizeof path, "%s%s", index->root, relative);
    struct ica_photo_files found = {.is_among_private = is_among_private(index, path)};
    if (index->n == 0 || length >= PATH_MAX) {
        return found;
    }
    size_t stem = ica_path_stem_length(path);
    found.xmp[0] = find_with(index, path, stem, stem, ".xmp");
    found.xmp[1] = find_with(index, path, stem, length, ".xmp");
    if (ica_is_video_name(path)) {
        const struct ica_folder_file *moi = find_with(index, path, stem, stem, ".moi");
        found.camcorder = moi ? moi : find_with(index, path, stem, stem, ".thm");
    }
    if (index->has_json) {
        const struct ica_takeout_match json =
            ica_takeout_find_json((struct ica_file_lookup){find, index}, path);
        found.json = json.file;
        found.title_bytes = json.title_bytes;
        found.is_json_foreign = is_foreign(index, found.json);
    }
    return found;
}

void ica_fact_files_clear(struct ica_fact_files *index)
{
    for (size_t i = 0; i < index->n; i++) {
        free(index->items[i].path);
    }
    free(index->items);
    free(index->root);
    ica_folder_files_clear(&index->other_parts);
    *index = (struct ica_fact_files){0};
}

/* ---- Reading them ---- */

static void apply_takeout(const struct ica_takeout_facts *facts, struct ica_image_info *info,
                          char **notes)
{
    const struct ica_image_info earlier = *info;
    if (info->facts.date_kind <= ICA_DATE_CHANGED) {
        ica_photo_set_moment(info, ICA_DATE_DIGITIZED, facts->taken_s);
        ica_photo_keep_local(info, &earlier);
    }
    if (!info->facts.has_place) {
        ica_photo_take_place(&info->facts, facts->latitude, facts->longitude);
    }
    info->facts.traits |= facts->traits;
    char *more = ica_notes_new(facts->description, facts->people.text);
    ica_notes_complete(notes, more);
    free(more);
}

void ica_outside_facts_take_xmp(const struct ica_sidecar *sidecar, const struct ica_buffer *content,
                                struct ica_image_info *info, char **notes)
{
    const struct ica_image_info earlier = *info;
    sidecar->read(content->data, content->size, info, notes);
    ica_photo_keep_local(info, &earlier);
}

void ica_outside_facts_read(const struct ica_fact_readers *readers, struct ica_image_folder *folder,
                            const char *path, const struct ica_photo_files *files,
                            struct ica_image_info *info, char **notes)
{
    struct ica_buffer content;
    struct ica_takeout_facts facts;
    if (read_file(folder, files->camcorder, ICA_MAX_SIDECAR_BYTES, &content)) {
        ica_camcorder_read_sidecar(content.data, content.size, info);
    }
    ica_buffer_clear(&content);
    ica_photo_take_name_date(info, path);
    bool has_json = read_json(readers->takeout, folder, files->json, &facts) &&
                    ica_takeout_title_fits(facts.file_name, path, files->title_bytes);
    if (has_json && !files->is_json_foreign) {
        apply_takeout(&facts, info, notes);
    } else if (has_json ? facts.traits & ICA_TRAIT_PRIVATE : files->is_among_private) {
        info->facts.traits |= ICA_TRAIT_PRIVATE;
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(files->xmp) && readers->sidecar; i++) {
        if (read_file(folder, files->xmp[i], ICA_MAX_SIDECAR_BYTES, &content)) {
            ica_outside_facts_take_xmp(readers->sidecar, &content, info, notes);
        }
        ica_buffer_clear(&content);
    }
}

int64_t ica_outside_facts_stamp(const char *path, const struct ica_photo_files *files,
                                const char *more)
{
    const struct ica_folder_file *const all[] = {files->json, files->xmp[0], files->xmp[1],
                                                 files->camcorder};
    struct ica_image_info named = {0};
    struct ica_sha256 hash;
    char text[ICA_SHA256_TEXT_SIZE];
    ica_photo_take_name_date(&named, path);
    if (!*named.taken_at && !*more && !all[0] && !all[1] && !all[2] && !all[3] &&
        !files->is_among_private) {
        return 0;
    }
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, named.taken_at, strlen(named.taken_at));
    ica_sha256_add(&hash, more, strlen(more));
    ica_sha256_add(&hash, TAKEOUT_READING, files->json ? sizeof TAKEOUT_READING : 0);
    ica_sha256_add(&hash, &files->is_among_private, files->is_among_private);
    for (size_t i = 0; i < ICA_ARRAY_LEN(all); i++) {
        if (all[i]) {
            const int64_t state[] = {(int64_t)i, (int64_t)all[i]->size_bytes, all[i]->mtime_ns,
                                     all[i]->ctime_ns};
            ica_sha256_add(&hash, state, sizeof state);
        }
    }
    ica_sha256_text(&hash, text);
    return ica_sha256_prefix(text);
}
