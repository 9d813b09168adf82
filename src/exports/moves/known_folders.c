/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/moves/known_folders.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/locations.h"
#include "base/text.h"
#include "exports/confined_path.h"

#define MAX_NUMBER_BYTES 24
#define MAX_ROLE_BYTES   64

static bool find_records(char path[PATH_MAX])
{
    char data[PATH_MAX];
    return ica_user_folder_find(ICA_USER_DATA, data, sizeof data) &&
           snprintf(path, PATH_MAX, "%s/image-cluster-ai/folders-1", data) < PATH_MAX;
}

static bool find_record(const char *role, const char *folder, char path[PATH_MAX])
{
    char records[PATH_MAX];
    char hash[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(folder, strlen(folder), hash);
    return find_records(records) &&
           snprintf(path, PATH_MAX, "%s/%s-%s", records, role, hash) < PATH_MAX;
}

uint64_t ica_known_folder_find(const char *role, const char *folder)
{
    char path[PATH_MAX];
    struct ica_buffer text = {.max_bytes = MAX_NUMBER_BYTES};
    uint64_t inode = 0;
    bool is_known = find_record(role, folder, path) && !ica_file_read(path, &text, NULL) &&
                    !ica_buffer_append(&text, "", 1, NULL) &&
                    ica_text_parse_uint(ica_buffer_text(&text), 1, UINT64_MAX, &inode);
    ica_buffer_clear(&text);
    return is_known ? inode : 0;
}

void ica_known_folder_add(const char *role, const char *folder)
{
    char path[PATH_MAX];
    char text[MAX_NUMBER_BYTES];
    uint64_t inode = ica_file_stamp(folder).inode;
    if (inode != ica_known_folder_find(role, folder) && find_record(role, folder, path)) {
        int length = snprintf(text, sizeof text, "%" PRIu64, inode);
        ica_file_make_folders(path);
        (void)!ica_file_replace(path, text, (size_t)length, NULL);
    }
}

/* ---- Where collections have moved photos to ---- */

/* `real` gets the folder's real path. */
static bool find_target_record(const char *id, const char *folder, char real[PATH_MAX],
                               char path[PATH_MAX])
{
    char role[MAX_ROLE_BYTES];
    (void)snprintf(role, sizeof role, "target-%s", id);
    return ica_path_resolve(folder, real) && find_record(role, real, path);
}

void ica_known_target_set(const char *id, const char *folder, enum ica_target_state state)
{
    char real[PATH_MAX];
    char path[PATH_MAX];
    if (!find_target_record(id, folder, real, path)) {
        return;
    }
    if (state == ICA_TARGET_UNKNOWN) {
        (void)unlink(path);
        return;
    }
    ica_file_make_folders(path);
    (void)!ica_file_replace(path, real, state == ICA_TARGET_IN_USE ? strlen(real) : 0, NULL);
}

enum ica_target_state ica_known_target_find(const char *id, const char *folder)
{
    char real[PATH_MAX];
    char path[PATH_MAX];
    struct ica_buffer text = {.max_bytes = PATH_MAX};
    bool is_known = find_target_record(id, folder, real, path) && !ica_file_read(path, &text, NULL);
    bool is_empty = text.size == 0;
    ica_buffer_clear(&text);
    return !is_known ? ICA_TARGET_UNKNOWN : is_empty ? ICA_TARGET_EMPTIED : ICA_TARGET_IN_USE;
}

static enum ica_status add_target(const char *records, const char *name, struct ica_text_list *out,
                                  struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = PATH_MAX};
    char *path = ica_file_path(records, name);
    bool is_in_use = path && !ica_file_read(path, &text, NULL) && text.size > 0 &&
                     !ica_buffer_append(&text, "", 1, NULL);
    enum ica_status status =
        is_in_use ? ica_text_list_add(out, ica_buffer_text(&text), err) : ICA_OK;
    ica_buffer_clear(&text);
    free(path);
    return status;
}

enum ica_status ica_known_targets_list(const char *id, struct ica_text_list *out,
                                       struct ica_error *err)
{
    char records[PATH_MAX];
    char start[MAX_ROLE_BYTES];
    (void)snprintf(start, sizeof start, "target-%s-", id);
    DIR *entries = find_records(records) ? opendir(records) : NULL;
    if (!entries) {
        return ICA_OK;
    }
    enum ica_status status = ICA_OK;
    for (const struct dirent *entry; !status && (entry = readdir(entries));) {
        if (strncmp(entry->d_name, start, strlen(start)) == 0) {
            status = add_target(records, entry->d_name, out, err);
        }
    }
    (void)closedir(entries);
    return status;
}
