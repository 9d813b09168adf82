/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a photo's metadata (facts) from outside its file: its name, Google Takeout's JSON, XMP
 * and a camcorder's sidecars. A stamp is a hash that changes when these sources do. */
#include "application/folders/outside_facts.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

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
        const char *path = files->items[i].path;
        bool is_json = has_suffix(path, ".json");
        if (is_json || has_suffix(path, ".xmp") || has_suffix(path, ".thm") ||
            has_suffix(path, ".moi")) {
            index->items[index->n++] = &files->items[i];
            index->has_json |= is_json;
        }
    }
    qsort(index->items, index->n, sizeof *index->items, by_path);
    return ICA_OK;
}

static const void *find(const void *files, const char *path, size_t exact)
{
    const struct ica_fact_files *index = files;
    size_t first = 0;
    ICA_LOWER_BOUND(first, index->n, k, strcasecmp(index->items[k]->path, path) < 0);
    for (; first < index->n && strcasecmp(index->items[first]->path, path) == 0; first++) {
        if (strncmp(index->items[first]->path, path, exact) == 0) {
            return index->items[first];
        }
    }
    return NULL;
}

/* The file that has `suffix` after the first `kept` bytes of `path`. */
static const void *find_with(const struct ica_fact_files *index, const char *path, size_t stem,
                             size_t kept, const char *suffix)
{
    char wanted[PATH_MAX + sizeof ".xmp"];
    (void)snprintf(wanted, sizeof wanted, "%.*s%s", (int)kept, path, suffix);
    return find(index, wanted, stem);
}

struct ica_photo_files ica_fact_files_of(const struct ica_fact_files *index, const char *path)
{
    struct ica_photo_files found = {0};
    size_t length = strlen(path);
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
    }
    return found;
}

void ica_fact_files_clear(struct ica_fact_files *index)
{
    free(index->items);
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

/* Read the file into `content`, which the caller clears. */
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
    if (read_file(folder, files->camcorder, ICA_MAX_SIDECAR_BYTES, &content)) {
        ica_camcorder_read_sidecar(content.data, content.size, info);
    }
    ica_buffer_clear(&content);
    ica_photo_take_name_date(info, path);
    if (read_file(folder, files->json, ICA_MAX_TAKEOUT_BYTES, &content) && readers->takeout &&
        readers->takeout(content.data, content.size, &facts) &&
        ica_takeout_title_fits(facts.file_name, path, files->title_bytes)) {
        apply_takeout(&facts, info, notes);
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
    const struct ica_folder_file *const all[] = {files->json, files->xmp[0], files->xmp[1],
                                                 files->camcorder};
    struct ica_image_info named = {0};
    struct ica_sha256 hash;
    char text[ICA_SHA256_TEXT_SIZE];
    ica_photo_take_name_date(&named, path);
    if (!*named.taken_at && !*more && !all[0] && !all[1] && !all[2] && !all[3]) {
        return 0;
    }
    ica_sha256_init(&hash);
    ica_sha256_add(&hash, named.taken_at, strlen(named.taken_at));
    ica_sha256_add(&hash, more, strlen(more));
    ica_sha256_add(&hash, TAKEOUT_READING, files->json ? sizeof TAKEOUT_READING : 0);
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
