/* SPDX-License-Identifier: Apache-2.0 */
/* Facts about a photo from outside its file: its name, Takeout's JSON and XMP sidecars. `cluster`
 * and collections both use this. */
#include "application/folders/outside_facts.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/sha256.h"
#include "domain/image/local_time.h"

/* ---- Finding the files ---- */

#define SUPPLEMENT     ".supplemental-metadata"
#define MIN_CUT_BYTES  46 /* Takeout cuts names to 51 characters with ".json" */
#define MAX_NAME_BYTES (PATH_MAX + sizeof SUPPLEMENT + 32)

/* Takeout's edited copies share the JSON file of their original. */
static const char *const edit_marks[] = {
    "-edited",     "-bearbeitet", "-modifié",   "-modifie\xcc\x81", "-editado",  "-ha editado",
    "-modificato", "-bewerkt",    "-edytowane", "-editat",          "-編集済み", "-redigerad",
};

/* A path in parts, as byte offsets: folder/ stem [mark] [(1)] .suffix */
struct parts {
    const char *path;
    size_t name;
    size_t mark;
    size_t counter;
    size_t suffix;
};

static bool has_suffix(const char *path, const char *suffix)
{
    const char *dot = strrchr(path, '.');
    return dot && strcasecmp(dot, suffix) == 0;
}

static int by_path(const void *a, const void *b)
{
    const char *x = (*(const struct ica_folder_file *const *)a)->path;
    const char *y = (*(const struct ica_folder_file *const *)b)->path;
    int order = strcasecmp(x, y);
    return order ? order : strcmp(x, y);
}

enum ica_status ica_fact_files_index(struct ica_fact_files *index,
                                     const struct ica_folder_files *files, struct ica_error *err)
{
    index->items = ica_array_new(files->n_items, sizeof *index->items);
    if (!index->items) {
        return ica_error_nomem(err, "the list of sidecars");
    }
    for (size_t i = 0; i < files->n_items; i++) {
        bool is_json = has_suffix(files->items[i].path, ".json");
        if (is_json || has_suffix(files->items[i].path, ".xmp")) {
            index->items[index->n++] = &files->items[i];
            index->has_json |= is_json;
        }
    }
    qsort(index->items, index->n, sizeof *index->items, by_path);
    return ICA_OK;
}

/* The file named by `length` bytes of `start`, and `end`. Case matters in its first `exact` bytes.
 */
static const struct ica_folder_file *find(const struct ica_fact_files *index, const char *start,
                                          size_t length, size_t exact, const char *end)
{
    char path[MAX_NAME_BYTES];
    size_t first = 0;
    (void)snprintf(path, sizeof path, "%.*s%s", (int)length, start, end);
    for (size_t last = index->n; first < last;) {
        size_t middle = first + (last - first) / 2;
        if (strcasecmp(index->items[middle]->path, path) < 0) {
            first = middle + 1;
        } else {
            last = middle;
        }
    }
    for (; first < index->n && strcasecmp(index->items[first]->path, path) == 0; first++) {
        if (strncmp(index->items[first]->path, path, ica_size_min(exact, length)) == 0) {
            return index->items[first];
        }
    }
    return NULL;
}

static struct parts split(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    const char *end = dot && dot != name ? dot : name + strlen(name);
    const char *open = memrchr(name, '(', (size_t)(end - name));
    size_t digits = open ? strspn(open + 1, "0123456789") : 0;
    bool is_counted = digits > 0 && digits < 8 && open + digits + 2 == end && end[-1] == ')';
    struct parts parts = {.path = path,
                          .name = (size_t)(name - path),
                          .counter = (size_t)((is_counted ? open : end) - path),
                          .suffix = (size_t)(end - path)};
    parts.mark = parts.counter;
    for (size_t i = 0; i < ICA_ARRAY_LEN(edit_marks); i++) {
        size_t length = strlen(edit_marks[i]);
        if (parts.counter > parts.name + length &&
            strncmp(path + parts.counter - length, edit_marks[i], length) == 0) {
            parts.mark = parts.counter - length;
        }
    }
    return parts;
}

/* Look for STEM.JPG.supplemental-metadata(1).json, cut anywhere that Takeout may cut it, or for
 * STEM(1).json or STEM.supplemental-metadata(1).json. The stem ends at `stem`; the counter is the
 * path from `counter` to its suffix. */
static void find_json(const struct ica_fact_files *index, const struct parts *parts, size_t stem,
                      size_t counter, struct ica_photo_files *out)
{
    char whole[MAX_NAME_BYTES];
    char end[32];
    const char *suffix = parts->path + parts->suffix;
    size_t file = stem + strlen(suffix);
    size_t shortest = ica_size_min(file, parts->name + MIN_CUT_BYTES);
    (void)snprintf(whole, sizeof whole, "%.*s%s" SUPPLEMENT, (int)stem, parts->path, suffix);
    (void)snprintf(end, sizeof end, "%.*s.json", (int)(parts->suffix - counter),
                   parts->path + counter);
    for (size_t length = strlen(whole); length >= shortest && length > 0 && !out->json; length--) {
        out->json = find(index, whole, length, stem, end);
        out->title_bytes = out->json && length < stem ? stem - parts->name : 0;
    }
    if (!out->json) {
        out->json = find(index, whole, stem, stem, end);
    }
    if (!out->json) {
        (void)snprintf(whole + stem, sizeof whole - stem, SUPPLEMENT);
        out->json = find(index, whole, strlen(whole), stem, end);
    }
}

struct ica_photo_files ica_fact_files_of(const struct ica_fact_files *index, const char *path)
{
    struct ica_photo_files found = {0};
    size_t length = strlen(path);
    if (index->n == 0 || length >= PATH_MAX) {
        return found;
    }
    const struct parts parts = split(path);
    found.xmp[0] = find(index, path, parts.suffix, parts.suffix, ".xmp");
    found.xmp[1] = find(index, path, length, parts.suffix, ".xmp");
    if (index->has_json && parts.mark < parts.suffix) {
        find_json(index, &parts, parts.mark, parts.counter, &found);
    }
    if (index->has_json) {
        struct ica_photo_files literal = found;
        literal.json = NULL;
        find_json(index, &parts, parts.suffix, parts.suffix, &literal);
        bool is_better = literal.json && (!found.json || literal.title_bytes == 0);
        found = is_better ? literal : found;
    }
    /* Numbered copies of a name that was cut can share a JSON file, whose title has no number. */
    found.title_bytes = ica_size_min(found.title_bytes, parts.counter - parts.name);
    return found;
}

void ica_fact_files_clear(struct ica_fact_files *index)
{
    free(index->items);
    *index = (struct ica_fact_files){0};
}

/* ---- Reading them ---- */

/* Takeout writes "_" in file names for characters that file systems refuse. */
static bool is_title_of(const char *title, const char *path, size_t n_bytes)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    for (size_t i = 0; i < n_bytes && *title; i++) {
        if (!title[i] || (title[i] != name[i] && name[i] != '_')) {
            return false;
        }
    }
    return true;
}

static void take_takeout(const struct ica_takeout_facts *facts, struct ica_image_info *info,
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

/* Fill the empty `content`, which is to be cleared. */
static bool read_file(struct ica_image_folder *folder, const struct ica_folder_file *file,
                      size_t max_bytes, struct ica_buffer *content)
{
    ica_buffer_init(content, max_bytes);
    return file && !ica_image_folder_read(folder, file->path, 0, content, NULL);
}

void ica_outside_facts_read(const struct ica_fact_readers *readers, struct ica_image_folder *folder,
                            const char *path, const struct ica_photo_files *files,
                            struct ica_image_info *info, char **notes)
{
    struct ica_buffer content;
    struct ica_takeout_facts facts;
    ica_photo_take_name_date(info, path);
    if (read_file(folder, files->json, ICA_MAX_TAKEOUT_BYTES, &content) && readers->takeout &&
        readers->takeout(content.data, content.size, &facts) &&
        is_title_of(facts.file_name, path, files->title_bytes)) {
        take_takeout(&facts, info, notes);
    }
    ica_buffer_clear(&content);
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
    const struct ica_folder_file *const all[] = {files->json, files->xmp[0], files->xmp[1]};
    struct ica_image_info named = {0};
    struct ica_sha256 hash;
    char text[ICA_SHA256_TEXT_SIZE];
    ica_photo_take_name_date(&named, path);
    if (!*named.taken_at && !*more && !all[0] && !all[1] && !all[2]) {
        return 0;
    }
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, named.taken_at, strlen(named.taken_at));
    ica_sha256_add(&hash, more, strlen(more));
    for (size_t i = 0; i < ICA_ARRAY_LEN(all); i++) {
        if (all[i]) {
            const int64_t state[] = {(int64_t)i, (int64_t)all[i]->size_bytes, all[i]->mtime_ns,
                                     all[i]->ctime_ns};
            ica_sha256_add(&hash, state, sizeof state);
        }
    }
    ica_sha256_text(&hash, text);
    text[15] = '\0'; /* 60 bits */
    return strtoll(text, NULL, 16) + 1;
}
