/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/moves/known_folders.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/file_io.h"
#include "base/locations.h"
#include "base/text.h"

#define MAX_NUMBER_BYTES 24

static bool find_record(const char *role, const char *folder, char path[PATH_MAX])
{
    char data[PATH_MAX];
    char hash[ICA_SHA256_TEXT_SIZE];
    ica_sha256_of(folder, strlen(folder), hash);
    return ica_user_folder_find(ICA_USER_DATA, data, sizeof data) &&
           snprintf(path, PATH_MAX, "%s/image-cluster-ai/folders-1/%s-%s", data, role, hash) <
               PATH_MAX;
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
