/* SPDX-License-Identifier: Apache-2.0 */
/* Folders that systems and devices make beside the photos. */
#include "support/files/system_folder.h"

#include <fnmatch.h>
#include <limits.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"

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
    return ica_text_starts_with(name, ".Trash-"); /* Linux, one for each user */
}

/* ---- Other programs' libraries ---- */

/* Apple Photos, iPhoto, Aperture and Capture One keep the photos in a few top-level folders. */
#define PACKAGES                                                                                   \
    "*.photoslibrary|*.photolibrary|*.migratedphotolibrary|iphoto "                                \
    "library|*.aplibrary|*.migratedaplibrary|*.cocatalog"
#define ORIGINALS "originals|masters|modified"
/* "PARENT/NAME" of the previews, old versions and bins of Lightroom, Capture One and Nextcloud. */
#define CACHES                                                                                     \
    "*/*.lrdata|*/*.lrcat-data|captureone/cache|*/appdata_oc*|*/files_trashbin|*/"                 \
    "files_versions|__groupfolders/trash|__groupfolders/versions"
#define LIBRARIES                                                                                  \
    PACKAGES "|*.lrlibrary|*.lrdata|*.lrcat-data|photo booth library|*.imovielibrary|*.fcpbundle"

/* Copy the first of the alternatives in `*list` to `out`, and advance. False after the last. */
static bool next_alternative(const char **list, char out[NAME_MAX])
{
    size_t length = strcspn(*list, "|");
    (void)snprintf(out, NAME_MAX, "%.*s", (int)length, *list);
    *list += length + ((*list)[length] == '|');
    return length > 0;
}

static bool matches(const char *name, const char *patterns)
{
    bool found = false;
    for (char pattern[NAME_MAX]; !found && next_alternative(&patterns, pattern);) {
        found = fnmatch(pattern, name, FNM_CASEFOLD) == 0;
    }
    return found;
}

static bool has_mark(const char *folder, const char *marks)
{
    bool found = false;
    for (char mark[NAME_MAX]; !found && next_alternative(&marks, mark);) {
        char path[PATH_MAX];
        found = snprintf(path, sizeof path, "%s/%s", folder, mark) < PATH_MAX &&
                access(path, F_OK) == 0;
    }
    return found;
}

static bool is_library_cache(const char *path)
{
    char real[PATH_MAX];
    char *slash = realpath(path, real) ? strrchr(real, '/') : NULL;
    const char *parent = slash ? memrchr(real, '/', (size_t)(slash - real)) : NULL;
    if (!parent) {
        return false;
    }
    bool is_cache = matches(parent + 1, CACHES);
    *slash = 0;
    return is_cache || (matches(parent + 1, PACKAGES) && !matches(slash + 1, ORIGINALS)) ||
           (matches(slash + 1, "thumbs|encoded-video") && has_mark(path, ".immich"));
}

bool ica_is_no_media_folder(const char *path)
{
    return has_mark(path, ".nomedia|.noimage") || is_library_cache(path);
}

bool ica_is_library_folder(const char *path)
{
    return matches(ica_path_name(path), LIBRARIES) || has_mark(path, ".ocdata|.ncdata|.immich");
}

/* An extended attribute, because scripts expect nothing but folders in the output. */
#define SORTED_ATTRIBUTE "user.image-cluster-ai.sorted"

bool ica_is_sorted_folder(const char *path)
{
    char mark[PATH_MAX];
    (void)snprintf(mark, sizeof mark, "%s/" ICA_SORTED_MARK, path);
    return getxattr(path, SORTED_ATTRIBUTE, NULL, 0) >= 0 || access(mark, F_OK) == 0;
}

bool ica_sorted_folder_mark(const char *path, bool is_sorted)
{
    char mark[PATH_MAX];
    (void)snprintf(mark, sizeof mark, "%s/" ICA_SORTED_MARK, path);
    if (!is_sorted) {
        return removexattr(path, SORTED_ATTRIBUTE) == 0 || unlink(mark) == 0;
    }
    return ica_is_sorted_folder(path) || setxattr(path, SORTED_ATTRIBUTE, "1", 1, 0) == 0 ||
           !ica_file_replace(mark, "", 0, NULL);
}
