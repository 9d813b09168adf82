/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a photo's JSON file from Google Takeout, by trying each name that it can have. */
#include "domain/image/takeout_name.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"

#define SUPPLEMENT          ".supplemental-metadata"
#define MIN_TRUNCATED_BYTES 46 /* Takeout cuts names to 51 characters with ".json" */
#define MAX_NAME_BYTES      (PATH_MAX + sizeof SUPPLEMENT + 32)

/* A path in parts, as byte offsets: folder/ stem [mark] [(1)] .suffix */
struct parts {
    const char *path;
    size_t name;
    size_t mark;
    size_t counter;
    size_t suffix;
};

static struct parts split(const char *path)
{
    const char *name = ica_path_name(path);
    const char *end = name + ica_path_stem_length(name);
    const char *open = memrchr(name, '(', (size_t)(end - name));
    size_t digits = open ? strspn(open + 1, "0123456789") : 0;
    bool is_counted = digits > 0 && digits < 8 && open + digits + 2 == end && end[-1] == ')';
    struct parts parts = {.path = path,
                          .name = (size_t)(name - path),
                          .counter = (size_t)((is_counted ? open : end) - path),
                          .suffix = (size_t)(end - path)};
    /* Takeout translates "-edited", so any words count. */
    const char *dash = memrchr(name, '-', parts.counter - parts.name);
    size_t mark = dash && dash > name ? (size_t)(dash - path) : parts.counter;
    bool has_words =
        mark + 1 < parts.counter && mark + strcspn(path + mark, "0123456789()") >= parts.counter;
    parts.mark = has_words ? mark : parts.counter;
    return parts;
}

/* The file named by `length` bytes of `start`, and `end`. Case matters up to the stem's end. */
static const void *find(struct ica_file_lookup lookup, const char *start, size_t length,
                        size_t stem, const char *end)
{
    char path[MAX_NAME_BYTES];
    (void)snprintf(path, sizeof path, "%.*s%s", (int)length, start, end);
    return lookup.find(lookup.files, path, ica_size_min(stem, length) + 1);
}

/* Look for STEM.JPG.supplemental-metadata(1).json, cut anywhere that Takeout may cut it, or for
 * STEM(1).json or STEM.supplemental-metadata(1).json. The stem ends at `stem`; the counter is the
 * path from `counter` to its suffix. */
static struct ica_takeout_match find_json(struct ica_file_lookup lookup, const struct parts *parts,
                                          size_t stem, size_t counter)
{
    struct ica_takeout_match match = {0};
    char whole[MAX_NAME_BYTES];
    char end[32];
    const char *suffix = parts->path + parts->suffix;
    size_t shortest = ica_size_min(stem + strlen(suffix), parts->name + MIN_TRUNCATED_BYTES);
    (void)snprintf(whole, sizeof whole, "%.*s%s" SUPPLEMENT, (int)stem, parts->path, suffix);
    (void)snprintf(end, sizeof end, "%.*s.json", (int)(parts->suffix - counter),
                   parts->path + counter);
    for (size_t length = strlen(whole); length >= shortest && length > 0 && !match.file; length--) {
        match.file = find(lookup, whole, length, stem, end);
        match.title_bytes = match.file && length < stem ? stem - parts->name : 0;
    }
    if (!match.file) {
        match.file = find(lookup, whole, stem, stem, end);
    }
    if (!match.file) {
        (void)snprintf(whole + stem, sizeof whole - stem, SUPPLEMENT);
        match.file = find(lookup, whole, strlen(whole), stem, end);
    }
    return match;
}

struct ica_takeout_match ica_takeout_find_json(struct ica_file_lookup lookup, const char *path)
{
    if (strlen(path) >= PATH_MAX) {
        return (struct ica_takeout_match){0};
    }
    const struct parts parts = split(path);
    struct ica_takeout_match match = find_json(lookup, &parts, parts.suffix, parts.suffix);
    if (parts.mark < parts.suffix && (!match.file || match.title_bytes > 0)) {
        const struct ica_takeout_match plain = find_json(lookup, &parts, parts.mark, parts.counter);
        match = plain.file ? plain : match;
        match.is_of_original = plain.file && parts.mark < parts.counter;
    }
    /* Numbered copies of a name that was cut can share a JSON file, whose title has no number. */
    match.title_bytes = ica_size_min(match.title_bytes, parts.counter - parts.name);
    return match;
}

const char *ica_takeout_path_below(const char *path)
{
    static const char word[] = "takeout";
    const char *below = NULL;
    for (const char *end; (end = strchr(path, '/')); path = end + 1) {
        if (strncasecmp(path, word, strlen(word)) == 0) {
            const char *rest = path + strlen(word) + strspn(path + strlen(word), " -_(");
            below = rest == end || (*rest >= '0' && *rest <= '9') ? end + 1 : below;
        }
    }
    return below;
}

bool ica_takeout_folder_sounds_private(const char *path)
{
    static const char *const names[] = {"Locked Folder/", "Trash/", "Bin/"};
    size_t folder = (size_t)(ica_path_name(path) - path);
    bool is_named = false;
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        size_t length = strlen(names[i]);
        is_named |= (folder == length || (folder > length && path[folder - length - 1] == '/')) &&
                    strncmp(path + folder - length, names[i], length) == 0;
    }
    return is_named;
}

/* Takeout writes "_" in file names for characters that file systems refuse. */
bool ica_takeout_title_fits(const char *title, const char *path, size_t title_bytes)
{
    const char *name = ica_path_name(path);
    for (size_t i = 0; i < title_bytes && *title; i++) {
        if (!title[i] || (title[i] != name[i] && name[i] != '_')) {
            return false;
        }
    }
    return true;
}
