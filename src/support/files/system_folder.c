/* SPDX-License-Identifier: Apache-2.0 */
/* Folders that systems and devices make beside the photos. */
#include "support/files/system_folder.h"

#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/memory.h"

static const char *const names[] = {
    /* Thumbnails of Synology, QNAP and Android */
    "@eaDir",
    "@__thumb",
    ".@__thumb",
    ".thumbnails",
    /* Deleted files: Synology, QNAP, Samba, Windows, macOS */
    "#recycle",
    "@Recycle",
    ".recycle",
    "$RECYCLE.BIN",
    "RECYCLER",
    ".Trash",
    ".Trashes",
    "Network Trash Folder",
    /* Snapshots, which duplicate every file */
    "#snapshot",
    "@Recently-Snapshot",
    ".snapshot",
    ".snapshots",
    ".zfs",
    /* Internal folders of file systems and archivers */
    "lost+found",
    "System Volume Information",
    "__MACOSX",
};

bool ica_is_system_folder(const char *name)
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        if (strcasecmp(name, names[i]) == 0) {
            return true;
        }
    }
    return strncmp(name, ".Trash-", strlen(".Trash-")) == 0; /* Linux, one for each user */
}

bool ica_is_no_media_folder(const char *path)
{
    static const char *const marks[] = {".nomedia", ".noimage"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(marks); i++) {
        char mark[PATH_MAX];
        int length = snprintf(mark, sizeof mark, "%s/%s", path, marks[i]);
        if (length > 0 && (size_t)length < sizeof mark && access(mark, F_OK) == 0) {
            return true;
        }
    }
    return false;
}
