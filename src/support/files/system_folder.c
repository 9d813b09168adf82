/* SPDX-License-Identifier: Apache-2.0 */
/* Folders that systems and devices make beside the photos. */
#include "support/files/system_folder.h"

#include <dirent.h>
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
    PACKAGES "|*.lrlibrary|*.lrdata|*.lrcat-data|photo booth library|*.imovielibrary|*.fcpbundle"  \
             "|client_files|collection.media"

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

/* Like has_mark(), for marks with wildcards, which take a listing of the folder. */
static bool has_entry_like(const char *folder, const char *patterns)
{
    DIR *entries = opendir(folder);
    bool found = false;
    for (const struct dirent *entry; entries && !found && (entry = readdir(entries));) {
        found = matches(entry->d_name, patterns);
    }
    if (entries) {
        (void)closedir(entries);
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
    const char *name = ica_path_name(path);
    bool is_eagle = matches(name, "*.library") && has_mark(path, "images");
    return is_eagle || matches(name, LIBRARIES) || has_mark(path, ".ocdata|.ncdata|.immich");
}

/* By default, Lightroom has its catalogue in Pictures/Lightroom, and imports into Pictures. */
bool ica_is_catalogue_folder(const char *path)
{
    char lightroom[PATH_MAX];
    (void)snprintf(lightroom, sizeof lightroom, "%s/Lightroom", path);
    return has_mark(path, ".picasa.ini|Picasa.ini|digikam4.db") ||
           has_entry_like(path, "*.lrcat|*.cosessiondb") || has_entry_like(lightroom, "*.lrcat");
}

/* ---- Projects ---- */

#define PROJECT_NAMES "node_modules|site-packages|*.app|*.xcassets|*.textbundle"
/* Source code, also from an archive; Godot and Unity; a web site; Calibre and Zotero. */
#define PROJECT_MARKS                                                                              \
    ".gitignore|package.json|pyproject.toml|Cargo.toml|project.godot|ProjectSettings|index.html|"  \
    "metadata.db|zotero.sqlite"
/* Unreal, GameMaker and RPG Maker. */
#define PROJECT_FILES "*.uproject|*.yyp|*.rpgproject|*.rmmzproject"

bool ica_is_repository_folder(const char *path)
{
    return has_mark(path, ".git|.hg|.svn|.bzr|.jj|.obsidian");
}

/* Browsers name the folder after the page, with a word in the user's language: "Page_files",
 * "Page-Dateien", "Page.files". */
static bool belongs_to_saved_page(const char *path)
{
    const char *name = ica_path_name(path);
    size_t length = strlen(name);
    while (length > 0 && !strchr("_-.", name[length - 1])) {
        length--;
    }
    bool found = false;
    const char *suffixes = "html|htm|xhtml";
    for (char suffix[NAME_MAX]; length > 0 && !found && next_alternative(&suffixes, suffix);) {
        char page[PATH_MAX];
        found = snprintf(page, sizeof page, "%.*s.%s", (int)(name + length - 1 - path), path,
                         suffix) < PATH_MAX &&
                access(page, F_OK) == 0;
    }
    return found;
}

bool ica_is_project_folder(const char *path)
{
    return matches(ica_path_name(path), PROJECT_NAMES) || ica_is_repository_folder(path) ||
           belongs_to_saved_page(path) || has_mark(path, PROJECT_MARKS) ||
           has_entry_like(path, PROJECT_FILES);
}

/* ---- Sorted folders ---- */

/* An extended attribute, because scripts expect nothing but folders in the output. */
#define SORTED_ATTRIBUTE "user.image-cluster-ai.sorted"

bool ica_has_sorted_attribute(const char *path)
{
    return getxattr(path, SORTED_ATTRIBUTE, NULL, 0) >= 0;
}

bool ica_is_sorted_folder(const char *path)
{
    char mark[PATH_MAX];
    (void)snprintf(mark, sizeof mark, "%s/" ICA_SORTED_MARK, path);
    return ica_has_sorted_attribute(path) || access(mark, F_OK) == 0;
}

bool ica_sorted_folder_mark(const char *path, bool prefers_attribute)
{
    char mark[PATH_MAX];
    (void)snprintf(mark, sizeof mark, "%s/" ICA_SORTED_MARK, path);
    return ica_is_sorted_folder(path) ||
           (prefers_attribute && setxattr(path, SORTED_ATTRIBUTE, "1", 1, 0) == 0) ||
           !ica_file_replace(mark, "", 0, NULL);
}

void ica_sorted_folder_unmark(const char *path)
{
    char mark[PATH_MAX];
    (void)snprintf(mark, sizeof mark, "%s/" ICA_SORTED_MARK, path);
    (void)removexattr(path, SORTED_ATTRIBUTE);
    (void)unlink(mark);
}
