/* SPDX-License-Identifier: Apache-2.0 */
/* The paths of an export's parts differ in one name, as in "Takeout 2/" or "takeout-002/Takeout/".
 * All paths of folders here are absolute, and end with a slash. */
#include "support/takeout/other_parts.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "domain/image/takeout_name.h"
#include "support/files/folders.h"

#define LEVELS 2 /* the name that differs is the part's own, or its parent's */

/* The lists of paths are sorted, and have no repeats. */
static size_t place_in(const struct ica_text_list *set, const char *path)
{
    size_t i = 0;
    ICA_LOWER_BOUND(i, set->n, k, strcmp(set->items[k], path) < 0);
    return i;
}

static bool contains(const struct ica_text_list *set, const char *path)
{
    size_t i = place_in(set, path);
    return i < set->n && strcmp(set->items[i], path) == 0;
}

/* False when out of memory, like every add_*() of this file. */
static bool add_path(struct ica_text_list *set, const char *path)
{
    if (contains(set, path)) {
        return true;
    }
    size_t i = place_in(set, path);
    if (ica_text_list_add(set, path, NULL)) {
        return false;
    }
    char *copy = set->items[set->n - 1];
    memmove(set->items + i + 1, set->items + i, (set->n - 1 - i) * sizeof *set->items);
    set->items[i] = copy;
    return true;
}

/* A folder that cannot be listed has no entries. */
static size_t read_entries(struct ica_text_list *entries, const char *folder)
{
    return ica_folder_entries_read(entries, folder, NULL, 0, NULL) ? 0 : entries->n;
}

/* The parts of Takeout exports that a listing has files of. */
struct listed {
    struct ica_text_list parts;
    struct ica_text_list folders; /* those with files, without the path of their part */
};

static bool add_listed(struct listed *listed, const char *root, const char *file)
{
    char path[PATH_MAX];
    int length =
        snprintf(path, sizeof path, "%s%.*s", root, (int)(ica_path_name(file) - file), file);
    const char *below = length < PATH_MAX ? ica_takeout_path_below(path) : NULL;
    if (!below) {
        return true;
    }
    bool ok = add_path(&listed->folders, below);
    path[below - path] = 0;
    return ok && add_path(&listed->parts, path);
}

static bool is_part(const char *path)
{
    const char *below = ica_takeout_path_below(path);
    return below && !*below && access(path, F_OK) == 0;
}

static bool add_parts_beside(struct ica_text_list *parts, const char *part)
{
    const char *rest = part + strlen(part);
    bool ok = true;
    for (int level = 0; level < LEVELS && rest > part + 1 && ok; level++) {
        const char *name = (const char *)memrchr(part, '/', (size_t)(rest - 1 - part)) + 1;
        struct ica_text_list entries = {0};
        char path[PATH_MAX];
        int parent = snprintf(path, sizeof path, "%.*s", (int)(name - part), part);
        size_t n = read_entries(&entries, path);
        for (size_t i = 0; i < n && ok; i++) {
            int length =
                snprintf(path, sizeof path, "%.*s%s/%s", parent, part, entries.items[i], rest);
            if (length < PATH_MAX && is_part(path)) {
                ok = add_path(parts, path);
            }
        }
        ica_text_list_clear(&entries);
        rest = name;
    }
    return ok;
}

static bool add_file(struct ica_folder_files *files, const char *folder, const char *name)
{
    char *path = ica_path_below(folder, name);
    if (!path || !ICA_RESERVE(files->items, files->capacity, files->n_items + 1)) {
        free(path);
        return false;
    }
    const struct ica_file_stamp stamp = ica_file_stamp(path);
    files->items[files->n_items++] = (struct ica_folder_file){.path = path,
                                                              .size_bytes = stamp.size_bytes,
                                                              .mtime_ns = stamp.mtime_ns,
                                                              .ctime_ns = stamp.ctime_ns};
    return true;
}

static bool add_json_files(struct ica_folder_files *files, const char *part, const char *below)
{
    char folder[PATH_MAX];
    struct ica_text_list entries = {0};
    bool fits = snprintf(folder, sizeof folder, "%s%s", part, below) < PATH_MAX;
    size_t n = fits ? read_entries(&entries, folder) : 0;
    bool ok = true;
    for (size_t i = 0; i < n && ok; i++) {
        const char *name = entries.items[i];
        if (strcasecmp(name + ica_path_stem_length(name), ".json") == 0) {
            ok = add_file(files, folder, name);
        }
    }
    ica_text_list_clear(&entries);
    return ok;
}

enum ica_status ica_takeout_list_other_parts(struct ica_image_folder *folder,
                                             const struct ica_folder_files *files,
                                             struct ica_folder_files *out, struct ica_error *err)
{
    struct listed listed = {0};
    struct ica_text_list parts = {0};
    char *root = ica_path_below(folder->path, "");
    bool ok = root != NULL;
    for (size_t i = 0; i < files->n_items && ok; i++) {
        ok = add_listed(&listed, root, files->items[i].path);
    }
    for (size_t i = 0; i < listed.parts.n && ok; i++) {
        ok = add_parts_beside(&parts, listed.parts.items[i]);
    }
    for (size_t i = 0; i < parts.n; i++) {
        bool is_other = !contains(&listed.parts, parts.items[i]);
        for (size_t k = 0; is_other && k < listed.folders.n && ok; k++) {
            ok = add_json_files(out, parts.items[i], listed.folders.items[k]);
        }
    }
    free(root);
    ica_text_list_clear(&parts);
    ica_text_list_clear(&listed.parts);
    ica_text_list_clear(&listed.folders);
    return ok ? ICA_OK : ica_error_nomem(err, "the list of files");
}
