/* SPDX-License-Identifier: Apache-2.0 */
#include "application/folders/outside_facts.h"

#include <stdlib.h>
#include <string.h>

#include "base/sha256.h"
#include "domain/image/local_time.h"
#include "domain/image/name_date.h"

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
    for (size_t i = 0; i < sizeof files->xmp / sizeof *files->xmp && readers->sidecar; i++) {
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
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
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
