/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a photo's companions: related files such as sidecars, raw files and Live Photo videos.
 * Those of all folders are held in one sorted list. */
#include "exports/companions.h"

#include <dirent.h>
#include <jansson.h>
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
#include "base/word_list.h"
#include "domain/image/format.h"
#include "domain/image/photo_name.h"
#include "domain/image/takeout_name.h"
#include "ports/sidecar.h"
#include "support/files/video_facts.h"

bool ica_suffix_is_of_sidecar(const char *suffix)
{
    return ica_word_is_listed(
        suffix,
        ".xmp .aae .json .pp3 .dop .on1 .acr .arp .thm .wav .cos .dr4 .vrd .nksc .rrdata .moi");
}

bool ica_companion_is_video(const char *path)
{
    return strcasecmp(path + ica_path_stem_length(path), ".mp") == 0 || ica_is_motion_name(path);
}

/* Image generators and training sets keep a prompt or a caption in such a file. */
static bool is_caption_suffix(const char *suffix)
{
    return ica_word_is_listed(suffix, ".txt .caption");
}

static bool describes_a_photo(const char *suffix)
{
    return ica_suffix_is_of_sidecar(suffix) || is_caption_suffix(suffix);
}

bool ica_may_be_companion(const char *path)
{
    const struct ica_format *format = ica_format_by_suffix(path);
    return describes_a_photo(path + ica_path_stem_length(path)) || ica_companion_is_video(path) ||
           (format && strcmp(format->name, "raw") == 0);
}

/* Takes ownership of `path`, which is NULL if its allocation failed. */
static enum ica_status add(struct ica_companions *companions, char *path, bool is_image,
                           struct ica_error *err)
{
    if (!path || !ICA_RESERVE(companions->items, companions->capacity, companions->n + 1)) {
        free(path);
        return ica_error_nomem(err, "the list of files");
    }
    companions->items[companions->n++] = (struct ica_beside){.path = path, .is_image = is_image};
    return ICA_OK;
}

static enum ica_status add_folder(struct ica_companions *companions, const char *folder,
                                  struct ica_error *err)
{
    DIR *entries = opendir(*folder ? folder : ".");
    enum ica_status status = ICA_OK;
    for (struct dirent *entry = entries ? readdir(entries) : NULL; entry && !status;
         entry = readdir(entries)) {
        char *path = NULL;
        if (ica_may_be_companion(entry->d_name)) {
            status = asprintf(&path, "%s%s", folder, entry->d_name) < 0
                         ? ica_error_nomem(err, "the list of files")
                         : add(companions, path, false, err);
        }
    }
    if (entries) {
        (void)closedir(entries);
    }
    return status;
}

/* Scan each distinct folder once, spelt as in `paths`. */
static enum ica_status add_folders(struct ica_companions *companions, const char *const paths[],
                                   size_t n, struct ica_error *err)
{
    char **folders = ica_array_new(n, sizeof *folders);
    enum ica_status status = folders ? ICA_OK : ica_error_nomem(err, "the list of folders");
    for (size_t i = 0; i < n && !status; i++) {
        folders[i] = strndup(paths[i], (size_t)(ica_path_name(paths[i]) - paths[i]));
        status = folders[i] ? ICA_OK : ica_error_nomem(err, "the list of folders");
    }
    if (!status && n > 0) {
        qsort(folders, n, sizeof *folders, ica_compare_texts);
    }
    for (size_t i = 0; i < n && !status; i++) {
        if (i == 0 || strcmp(folders[i], folders[i - 1]) != 0) {
            status = add_folder(companions, folders[i], err);
        }
    }
    ica_texts_free(folders, n);
    return status;
}

/* By path; an image before the same file as a companion. */
static int by_path(const void *a, const void *b)
{
    const struct ica_beside *x = a;
    const struct ica_beside *y = b;
    int order = strcmp(x->path, y->path);
    return order ? order : y->is_image - x->is_image;
}

static void drop_repeated(struct ica_companions *companions)
{
    size_t kept = 0;
    for (size_t i = 0; i < companions->n; i++) {
        if (kept > 0 && strcmp(companions->items[kept - 1].path, companions->items[i].path) == 0) {
            free(companions->items[i].path);
        } else {
            companions->items[kept++] = companions->items[i];
        }
    }
    companions->n = kept;
}

/* The first item that does not sort before `prefix`. */
static size_t find_first(const struct ica_companions *companions, const char *prefix)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, companions->n, k, strcmp(companions->items[k].path, prefix) < 0);
    return first;
}

static const void *find_file(const void *files, const char *path, size_t exact)
{
    const struct ica_companions *companions = files;
    char prefix[PATH_MAX];
    (void)snprintf(prefix, sizeof prefix, "%.*s", (int)exact, path);
    for (size_t i = find_first(companions, prefix);
         i < companions->n && strncmp(companions->items[i].path, path, exact) == 0; i++) {
        if (strcasecmp(companions->items[i].path, path) == 0) {
            return &companions->items[i];
        }
    }
    return NULL;
}

/* Only its title tells whose a JSON file with a shortened name is. And "dog-big.jpg" shares
 * "dog.json" only if that is Takeout's. */
static bool is_json_of(const char *json, const char *photo, struct ica_takeout_match match)
{
    if (match.title_bytes == 0 && !match.is_of_original) {
        return true;
    }
    struct ica_buffer content = {.max_bytes = ICA_MAX_TAKEOUT_BYTES};
    json_t *root = ica_file_read(json, &content, NULL)
                       ? NULL
                       : json_loadb(ica_buffer_text(&content), content.size, 0, NULL);
    const char *title = json_string_value(json_object_get(root, "title"));
    bool fits = root && ica_takeout_title_fits(title ? title : "", photo, match.title_bytes) &&
                (!match.is_of_original || title || json_object_get(root, "photoTakenTime"));
    json_decref(root);
    ica_buffer_clear(&content);
    return fits;
}

/* Give each image its JSON file from Takeout. */
static void match_json(struct ica_companions *companions)
{
    struct ica_beside *items = companions->items;
    const size_t n = companions->n;
    bool has_json = false;
    for (size_t i = 0; i < n && !has_json; i++) {
        has_json = strcasecmp(items[i].path + ica_path_stem_length(items[i].path), ".json") == 0;
    }
    for (size_t i = 0; i < n && has_json; i++) {
        if (items[i].is_image) {
            const struct ica_takeout_match match = ica_takeout_find_json(
                (struct ica_file_lookup){find_file, companions}, items[i].path);
            const struct ica_beside *json = match.file;
            if (json && is_json_of(json->path, items[i].path, match)) {
                items[i].json = &items[json - items];
                items[i].json->n_users++;
            }
        }
    }
}

enum ica_status ica_companions_find(struct ica_companions *companions, const char *const paths[],
                                    size_t n, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status = add(companions, ica_text_copy(paths[i]), true, err);
    }
    if (!status) {
        status = add_folders(companions, paths, n, err);
    }
    if (!status && companions->n > 0) {
        qsort(companions->items, companions->n, sizeof *companions->items, by_path);
        drop_repeated(companions);
        match_json(companions);
    }
    return status;
}

/* ".JPG.xmp", ".CR2.pp3", ".JPG.supplemental-metadata.json": a sidecar of a file of the set.
 * Takeout's "IMG.JPG.supplemental-metadata(1).json" is that of IMG(1).JPG. */
static bool is_sidecar_of_member(const struct ica_photo_set *set, const char *suffix)
{
    const char *last = strrchr(suffix, '.');
    for (size_t i = 0; i < set->n && last && last > suffix && last[-1] != ')'; i++) {
        size_t length = strlen(set->suffixes[i]);
        if (length > 0 && strncasecmp(suffix, set->suffixes[i], length) == 0 &&
            suffix[length] == '.' && describes_a_photo(last) &&
            (suffix + length == last || strcasecmp(last, ".xmp") != 0)) {
            return true;
        }
    }
    return false;
}

/* darktable's further versions, "IMG_01.JPG.xmp", unless there is a photo IMG_01.JPG. */
static bool is_version_sidecar(const struct ica_photo_set *set, const char *path)
{
    const char *number = path + set->stem + 1;
    size_t n_digits = strspn(number, "0123456789");
    size_t length = strlen(set->suffixes[0]);
    char photo[PATH_MAX];
    (void)snprintf(photo, sizeof photo, "%.*s", (int)ica_path_stem_length(path), path);
    return n_digits == 2 && strncasecmp(number + 2, set->suffixes[0], length) == 0 &&
           strcasecmp(number + 2 + length, ".xmp") == 0 && access(photo, F_OK) != 0;
}

/* Whether a file that begins with the photo's stem is named as if it belonged to it. */
static bool belongs(const struct ica_photo_set *set, const struct ica_beside *item)
{
    const char *suffix = item->path + set->stem;
    if (*suffix == '_') {
        return !item->is_image &&
               (strcasecmp(suffix, "_HEVC.MOV") == 0 || is_version_sidecar(set, item->path));
    }
    if (!*suffix) { /* PXL_1.MP beside PXL_1.MP.jpg */
        return !item->is_image && ica_companion_is_video(item->path);
    }
    return !strchr(suffix + 1, '.') || is_sidecar_of_member(set, suffix);
}

static void add_to_set(struct ica_photo_set *set, const char *path, const char *suffix)
{
    if (set->n <= ICA_MAX_COMPANIONS) {
        set->paths[set->n] = path;
        set->identities[set->n] = path;
        set->suffixes[set->n++] = suffix;
    }
}

/* Add the photo's companions among the files whose name continues its stem with `next`, which may
 * be 0. */
static void add_with_stem(const struct ica_companions *companions, struct ica_photo_set *set,
                          char next)
{
    char prefix[PATH_MAX];
    if (snprintf(prefix, sizeof prefix, "%.*s%c", (int)set->stem, set->name, next) >= PATH_MAX) {
        return;
    }
    for (size_t i = find_first(companions, prefix);
         i < companions->n && strncmp(companions->items[i].path, prefix, set->stem + 1) == 0; i++) {
        const struct ica_beside *item = &companions->items[i];
        if (strcmp(item->path, set->name) == 0 || strchr(item->path + set->stem, '/') ||
            !belongs(set, item)) {
            continue;
        }
        enum ica_pairing pairing = item->is_image ? ICA_PAIRING_REFUTED
                                   : ica_is_motion_name(item->path)
                                       ? ica_video_pairing(item->path, set->name)
                                       : ICA_PAIRING_PROVEN;
        /* A video in doubt counts as shared: it is copied with the photo, but not moved. */
        set->has_siblings |= pairing != ICA_PAIRING_PROVEN && !item->has_left;
        if (pairing != ICA_PAIRING_REFUTED) {
            add_to_set(set, item->path, item->path + set->stem);
        } else if (item->is_image && set->n_siblings < ICA_MAX_SIBLINGS) {
            set->siblings[set->n_siblings++] = item->path;
        }
    }
}

/* Add IMG_O0001.AAE for IMG_0001.HEIC. */
static void add_apple_original(const struct ica_companions *companions, struct ica_photo_set *set)
{
    const char *name = ica_path_name(set->name);
    size_t before = (size_t)(name - set->name) + strlen("IMG_");
    char wanted[PATH_MAX];
    if (strncmp(name, "IMG_", strlen("IMG_")) != 0 || set->n > ICA_MAX_COMPANIONS ||
        snprintf(wanted, sizeof wanted, "%.*sO%.*s.", (int)before, set->name,
                 (int)(set->stem - before), set->name + before) >= PATH_MAX) {
        return;
    }
    size_t i = find_first(companions, wanted);
    const char *path = i < companions->n ? companions->items[i].path : "";
    if (strncmp(path, wanted, set->stem + 2) == 0 && strcasecmp(path + set->stem + 2, "aae") == 0) {
        set->marked = set->n;
        add_to_set(set, path, path + set->stem + 1);
    }
}

/* A JSON file that is not named after the photo, such as IMG.JPG(1).json of IMG(1).JPG, gets the
 * suffix ".json", so that its copy follows the photo's name like the other files of the set. */
static void add_json(const struct ica_companions *companions, struct ica_photo_set *set)
{
    const struct ica_beside *photo = find_file(companions, set->name, strlen(set->name));
    const struct ica_beside *json = photo ? photo->json : NULL;
    if (!json || json->is_image) {
        return;
    }
    set->shared_json = json->n_users > 1 ? json->path : NULL;
    for (size_t i = 1; i < set->n; i++) {
        if (set->paths[i] == json->path) {
            return;
        }
    }
    add_to_set(set, json->path, json->path + ica_path_stem_length(json->path));
}

struct ica_photo_set ica_related_files_of(const struct ica_companions *companions, const char *path)
{
    struct ica_photo_set set = {.name = path, .stem = ica_path_stem_length(path)};
    add_to_set(&set, path, path + set.stem);
    add_with_stem(companions, &set, '.');
    add_with_stem(companions, &set, '_');
    add_with_stem(companions, &set, 0);
    add_apple_original(companions, &set);
    add_json(companions, &set);
    return set;
}

static bool is_foreign_xmp(const struct ica_photo_set *set, size_t i)
{
    const char *suffix = set->suffixes[i];
    const char *last = strrchr(suffix, '.');
    size_t length = strlen(set->suffixes[0]);
    return last && last != suffix && strcasecmp(last, ".xmp") == 0 &&
           ((size_t)(last - suffix) != length ||
            strncasecmp(suffix, set->suffixes[0], length) != 0);
}

struct ica_photo_set ica_companions_of(const struct ica_companions *companions, const char *path)
{
    const struct ica_photo_set all = ica_related_files_of(companions, path);
    struct ica_photo_set set = {.name = path,
                                .stem = all.stem,
                                .has_siblings = all.has_siblings,
                                .shared_json = all.shared_json};
    for (size_t i = 0; i < all.n; i++) {
        if (i == 0 || !is_foreign_xmp(&all, i)) {
            set.marked = i == all.marked ? set.n : set.marked;
            add_to_set(&set, all.paths[i], all.suffixes[i]);
        }
    }
    return set;
}

struct ica_photo_set ica_photo_set_of_upload(const char *name, const char *file,
                                             const char *sidecar_name, const char *sidecar)
{
    struct ica_photo_set set = {.name = name, .stem = ica_path_stem_length(name)};
    add_to_set(&set, file, name + set.stem);
    if (sidecar) {
        add_to_set(&set, sidecar, sidecar_name + set.stem);
    }
    return set;
}

char *ica_companion_path(const struct ica_photo_set *set, size_t i, const char *photo)
{
    const char *name = ica_path_name(photo);
    bool has_mark = i > 0 && i == set->marked && ica_text_starts_with(name, "IMG_");
    size_t before_mark = has_mark ? (size_t)(name - photo) + strlen("IMG_") : 0;
    char *path = NULL;
    return asprintf(&path, "%.*s%s%.*s%s", (int)before_mark, photo, has_mark ? "O" : "",
                    (int)(ica_path_stem_length(photo) - before_mark), photo + before_mark,
                    set->suffixes[i]) < 0
               ? NULL
               : path;
}

bool ica_photo_set_shares(const struct ica_photo_set *set, size_t i)
{
    const char *own = set->suffixes[0];
    const char *found = *own ? strstr(set->suffixes[i], own) : NULL;
    return set->paths[i] == set->shared_json ||
           (set->has_siblings && !(found && found[strlen(own)] == '.'));
}

void ica_companions_forget(struct ica_companions *companions, const char *path)
{
    size_t i = find_first(companions, path);
    if (i < companions->n && strcmp(companions->items[i].path, path) == 0) {
        struct ica_beside *photo = &companions->items[i];
        if (photo->json && !photo->has_left) {
            photo->json->n_users--;
        }
        photo->has_left = true;
    }
}

bool ica_companions_has_left(const struct ica_companions *companions, const char *path)
{
    const struct ica_beside *file = find_file(companions, path, strlen(path));
    return file && file->has_left;
}

void ica_companions_clear(struct ica_companions *companions)
{
    for (size_t i = 0; i < companions->n; i++) {
        free(companions->items[i].path);
    }
    free(companions->items);
    *companions = (struct ica_companions){0};
}
