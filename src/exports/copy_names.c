/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses unique names for a photo and its related files in a folder of an export. */
#include "exports/copy_names.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "exports/copy_file.h"

#define MAX_NUMBER_BYTES 24 /* " (12345)" */

/* The unnumbered names of a photo and its related files: a shared stem, and a suffix each. */
struct parts {
    char stem[MAX_NUMBER_BYTES + ICA_NAME_SIZE + 1];
    size_t prefix; /* length of the position that begins the stem */
    char suffixes[1 + ICA_MAX_COMPANIONS][ICA_NAME_SIZE + 1];
    size_t longest; /* length of the longest suffix */
};

/* ".JPG", or "_.JPG" if that would collide with an earlier suffix. */
static void add_suffix(struct parts *parts, size_t i, const char *suffix)
{
    char *out = parts->suffixes[i];
    ica_portable_text(out, suffix, ica_name_length(suffix, strlen(suffix)));
    for (size_t j = 0; j < i; j++) {
        if (strcasecmp(parts->suffixes[j], out) == 0) {
            out[0] = '_';
            ica_portable_text(out + 1, suffix, ica_name_length(suffix, strlen(suffix)));
        }
    }
    size_t length = strlen(out);
    parts->longest = length > parts->longest ? length : parts->longest;
}

static void split(const struct ica_copy_folder *folder, const struct ica_photo_set *set,
                  struct parts *parts)
{
    const char *name = ica_path_name(set->name);
    size_t length = set->stem - (size_t)(name - set->name);
    parts->longest = parts->prefix = 0;
    for (size_t i = 0; i < set->n; i++) {
        add_suffix(parts, i, set->suffixes[i]);
    }
    if (folder->keeps_names) {
        (void)snprintf(parts->stem, sizeof parts->stem, "%.*s", (int)length, name);
        return;
    }
    if (parts->longest == 0) { /* no suffix follows, so trim the end of the stem */
        length = ica_name_length(name, length);
    }
    bool is_device = ica_is_device_name(name);
    int digits = snprintf(NULL, 0, "%03zu", folder->n_numbered);
    parts->prefix = folder->n_numbered ? (size_t)snprintf(parts->stem, sizeof parts->stem, "%0*zu ",
                                                          digits, folder->position)
                                       : 0;
    parts->stem[parts->prefix] = '_';
    ica_portable_text(parts->stem + parts->prefix + is_device, name, length);
    if (!parts->stem[0]) {
        (void)snprintf(parts->stem, sizeof parts->stem, "image");
    }
}

/* "IMG_1", or "IMG_1 (2)" for the number 2, truncated to leave room for the suffixes. */
static void number_stem(const struct parts *parts, size_t number, char out[ICA_NAME_SIZE])
{
    char counter[MAX_NUMBER_BYTES] = "";
    if (number > 1) {
        (void)snprintf(counter, sizeof counter, " (%zu)", number);
    }
    size_t used = parts->longest + strlen(counter) + 1; /* a stem is reserved with a trailing dot */
    size_t available = used < ICA_NAME_SIZE ? ICA_NAME_SIZE - used : 0;
    (void)snprintf(out, ICA_NAME_SIZE, "%.*s%s", (int)ica_text_cut(parts->stem, available),
                   parts->stem, counter);
}

/* number_stem() has left room for the suffix. */
static void join(char out[ICA_NAME_SIZE], const char *stem, const char *suffix)
{
    size_t length = strlen(stem);
    size_t more = ica_size_min(strlen(suffix), ICA_NAME_SIZE - 1 - length);
    memcpy(out, stem, length);
    memcpy(out + length, suffix, more);
    out[length + more] = 0;
}

static bool has_related_files(const struct ica_photo_set *set)
{
    return set->n > 1 || set->has_siblings;
}

static bool has_same_stem(const struct ica_taken_name *taken, const struct ica_photo_set *set)
{
    return taken->source && taken->stem == set->stem &&
           strncmp(taken->source, set->name, set->stem) == 0 &&
           set->name == set->paths[0]; /* uploads with the same name are unrelated */
}

/* Whether the folder had a copy of `path` before this run, under exactly that name. */
static bool was_there(const struct ica_copy_folder *folder, const struct ica_taken_name *taken,
                      const char *name, const char *path)
{
    return taken && !taken->source && !folder->never_reuses && strcmp(taken->name, name) == 0 &&
           ica_is_copy_of(path, folder->link, folder->fd, name);
}

static bool has_sibling_there(const struct ica_copy_folder *folder, const struct ica_photo_set *set,
                              const char *stem)
{
    bool found = false;
    for (size_t i = 0; i < set->n_siblings && !found && !folder->never_reuses; i++) {
        char name[ICA_NAME_SIZE];
        join(name, stem, set->siblings[i] + set->stem);
        found = ica_is_copy_of(set->siblings[i], folder->link, folder->fd, name);
    }
    return found;
}

/* Unrelated photos must not share a stem, or their related files would be confused. `names` tells
 * which files of the set are there already. */
static enum ica_status is_stem_free(const struct ica_copy_folder *folder,
                                    const struct ica_photo_set *set, const char *stem,
                                    const struct ica_copy_names *names, bool *out,
                                    struct ica_error *err)
{
    char name[ICA_NAME_SIZE];
    struct ica_taken_name *taken;
    join(name, stem, ".");
    enum ica_status status = ica_taken_names_find(&folder->names, name, &taken, err);
    if (status || !taken) {
        *out = !status;
        return status;
    }
    bool is_alone = !has_related_files(set) && (taken->source || !ica_may_be_companion(set->name));
    bool is_own_older_shot = taken->n_older_files > 0 &&
                             (names->is_there[0] || names->n_of_before >= taken->n_older_files ||
                              has_sibling_there(folder, set, stem));
    *out = (is_alone && !taken->has_company) || has_same_stem(taken, set) || is_own_older_shot;
    return ICA_OK;
}

/* Whether file `i` of the set can have the name that `out` gives it. */
static enum ica_status is_name_free(const struct ica_copy_folder *folder,
                                    const struct ica_photo_set *set, size_t i,
                                    struct ica_copy_names *out, bool *is_free,
                                    struct ica_error *err)
{
    struct ica_taken_name *taken;
    enum ica_status status = ica_taken_names_find(&folder->names, out->names[i], &taken, err);
    bool is_from_earlier_export = !status && was_there(folder, taken, out->names[i], set->paths[i]);
    bool is_from_this_export =
        !status && taken && taken->source && strcmp(taken->source, set->identities[i]) == 0;
    out->is_there[i] = is_from_earlier_export || is_from_this_export;
    out->n_of_before += is_from_earlier_export;
    *is_free = !status && (!taken || out->is_there[i]);
    return status;
}

/* Fill `out` with the names that go with the number, as far as they are free. */
static enum ica_status try_number(const struct ica_copy_folder *folder,
                                  const struct ica_photo_set *set, const struct parts *parts,
                                  size_t number, struct ica_copy_names *out, bool *is_free,
                                  struct ica_error *err)
{
    char stem[ICA_NAME_SIZE];
    number_stem(parts, number, stem);
    out->n_of_before = 0;
    enum ica_status status = ICA_OK;
    *is_free = true;
    for (size_t i = 0; i < set->n && *is_free && !status; i++) {
        join(out->names[i], stem, parts->suffixes[i]);
        if (i > 0 && i == set->marked) { /* number_stem() has left a byte to spare */
            char *number_start = out->names[i] + parts->prefix + strlen("IMG_");
            memmove(number_start + 1, number_start, strlen(number_start) + 1);
            *number_start = 'O';
        }
        status = is_name_free(folder, set, i, out, is_free, err);
    }
    return status || !*is_free ? status : is_stem_free(folder, set, stem, out, is_free, err);
}

static enum ica_status reserve_names(struct ica_copy_folder *folder,
                                     const struct ica_photo_set *set, const struct parts *parts,
                                     size_t number, const struct ica_copy_names *names,
                                     struct ica_error *err)
{
    char stem[ICA_NAME_SIZE];
    char stem_name[ICA_NAME_SIZE];
    struct ica_taken_name *taken;
    number_stem(parts, number, stem);
    join(stem_name, stem, ".");
    enum ica_status status = ica_taken_names_add(&folder->names, stem_name, &taken, err);
    if (!status && !taken->source) {
        taken->source = set->name;
        taken->stem = set->stem;
        taken->has_company = has_related_files(set) || taken->has_company;
    }
    for (size_t i = 0; i < set->n && !status; i++) {
        status = ica_taken_names_add(&folder->names, names->names[i], &taken, err);
        if (!status) {
            taken->source = set->identities[i];
        }
    }
    return status;
}

/* Reserve the name of a file in the folder, and its stem. That of a related file may end at any of
 * its dots: "IMG_1.JPG.xmp". */
static enum ica_status add_older_file(struct ica_copy_folder *folder, const char *name,
                                      struct ica_error *err)
{
    struct ica_taken_name *taken;
    bool is_related = ica_may_be_companion(name);
    enum ica_status status = ica_taken_names_add(&folder->names, name, &taken, err);
    for (const char *dot = is_related ? strchr(name, '.') : strrchr(name, '.'); dot && !status;
         dot = strchr(dot + 1, '.')) {
        char stem[ICA_NAME_SIZE];
        (void)snprintf(stem, sizeof stem, "%.*s", (int)(dot + 1 - name), name);
        status = ica_taken_names_add(&folder->names, stem, &taken, err);
        if (!status) {
            taken->has_company = is_related || taken->n_older_files > 0;
            taken->n_older_files++;
        }
    }
    return status;
}

enum ica_status ica_copy_folder_read(struct ica_copy_folder *folder, struct ica_error *err)
{
    int fd = dup(folder->fd);
    DIR *entries = fd >= 0 ? fdopendir(fd) : NULL;
    enum ica_status status = entries ? ICA_OK : ica_error_set_errno(err, errno);
    if (!entries && fd >= 0) {
        (void)close(fd);
    }
    for (struct dirent *entry = entries ? readdir(entries) : NULL; entry && !status;
         entry = readdir(entries)) {
        status = add_older_file(folder, entry->d_name, err);
    }
    if (entries) {
        (void)closedir(entries);
    }
    return status;
}

enum ica_status ica_copy_folder_name(struct ica_copy_folder *folder,
                                     const struct ica_photo_set *set, struct ica_copy_names *out,
                                     struct ica_error *err)
{
    struct parts parts;
    char first[ICA_NAME_SIZE];
    struct ica_taken_name *taken;
    split(folder, set, &parts);
    number_stem(&parts, 1, first);
    char name[ICA_NAME_SIZE];
    join(name, first, parts.suffixes[0]);
    enum ica_status status = ica_taken_names_find(&folder->names, name, &taken, err);
    /* Counting on from the last number keeps many files of one name cheap. But a sibling may have
     * taken an earlier number for the whole shot. */
    size_t number = !status && taken && !set->has_siblings ? taken->number : 0;
    for (bool is_free = false; !is_free && !status;) {
        status = try_number(folder, set, &parts, ++number, out, &is_free, err);
    }
    if (!status) {
        status = reserve_names(folder, set, &parts, number, out, err);
    }
    if (!status) {
        status = ica_taken_names_find(&folder->names, name, &taken, err);
    }
    if (!status && taken) {
        taken->number = number;
    }
    return status;
}
