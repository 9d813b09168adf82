/* SPDX-License-Identifier: Apache-2.0 */
/* Checks the storage folders and their databases. */
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "adapters/stores/blob_folder/blob_folder.h"
#include "adapters/stores/sqlite/backup.h"
#include "adapters/stores/sqlite/check.h"
#include "base/file_io.h"
#include "program/database.h"
#include "program/doctor/checks.h"

#define GB           1e9
#define LOW_SPACE_GB 1.0 /* threshold for low disk space */

/* Shorten `path` to the nearest existing folder, which may be `path` itself. */
static void find_folder(char path[ICA_MAX_PATH])
{
    while (!ica_path_is_folder(path)) {
        char *slash = strrchr(path, '/');
        if (!slash || slash == path) {
            (void)snprintf(path, ICA_MAX_PATH, "%s", slash ? "/" : ".");
            return;
        }
        *slash = 0;
    }
}

/* `path` is a folder or a file, and need not be there yet. */
static void check_location(const char *part, const char *path, const char *option,
                           struct ica_checkup *checkup)
{
    char folder[ICA_MAX_PATH];
    struct statvfs disk;
    (void)snprintf(folder, sizeof folder, "%s", path);
    find_folder(folder);
    if (access(folder, W_OK | X_OK) || statvfs(folder, &disk)) {
        ica_checkup_add(
            checkup, part, ICA_CHECK_PROBLEM,
            "%.250s is not writable. Fix its permissions, or choose another location with %s.",
            folder, option);
        return;
    }
    double free_gb = (double)disk.f_bavail * (double)disk.f_frsize / GB;
    if (free_gb < LOW_SPACE_GB) {
        ica_checkup_add(
            checkup, part, ICA_CHECK_NOTE,
            "Only %.1f GB are free at %.250s. Free up space, or choose another location with %s.",
            free_gb, path, option);
    } else {
        ica_checkup_add(checkup, part, ICA_CHECK_OK, "%.300s, %.0f GB free", path, free_gb);
    }
}

/* The search index is created on first use, so it may not exist yet. */
static void check_index(const struct ica_settings *settings, struct ica_checkup *checkup)
{
    char path[ICA_MAX_PATH];
    struct ica_error err = {0};
    if (ica_path_of(path, ICA_DATA_INDEX, settings->index, NULL)) {
        return;
    }
    check_location("index", path, "--index", checkup);
    if (access(path, F_OK)) {
        return;
    }
    if (ica_sqlite_check_index(path, &err)) {
        ica_checkup_add(checkup, "index", ICA_CHECK_PROBLEM, "%s", err.text);
    } else {
        ica_checkup_add(checkup, "index", ICA_CHECK_OK, "%.300s is intact", path);
    }
}

static void check_network(const char *path, struct ica_checkup *checkup)
{
    struct ica_store_folder folder;
    if (!ica_store_folder_open(&folder, path, ICA_STORE_INSPECT, NULL) &&
        ica_store_folder_is_remote(&folder)) {
        ica_checkup_add(
            checkup, "collections", ICA_CHECK_NOTE,
            "%.250s is on a network or FUSE file system, where using it from two machines can "
            "corrupt it: run one server, and use --server elsewhere.",
            path);
    }
    ica_store_folder_close(&folder);
}

static void check_collections(const struct ica_settings *settings, struct ica_checkup *checkup)
{
    char folder[ICA_MAX_PATH];
    const struct ica_sqlite_store store = {folder, ica_blob_folder_open};
    struct ica_error err = {0};
    if (ica_is_database_url(settings->collections)) {
        ica_check_database(settings->collections, settings->blobs, checkup);
        return;
    }
    if (ica_path_of(folder, ICA_DATA_COLLECTIONS, settings->collections, NULL)) {
        return;
    }
    check_location("collections", folder, "--collections", checkup);
    check_network(folder, checkup);
    enum ica_status status = ica_sqlite_check_store(&store, &err);
    if (!status) {
        ica_checkup_add(checkup, "collections", ICA_CHECK_OK,
                        "%.300s/" ICA_STORE_DATABASE " is intact", folder);
        ica_check_blobs_of_folder(folder, settings->blobs, checkup);
    } else if (status != ICA_ENOTFOUND) {
        ica_checkup_add(checkup, "collections", ICA_CHECK_PROBLEM, "%s", err.text);
    }
}

/* Without a cache folder, every start recompiles the model. */
static void check_cache(const struct ica_settings *settings, struct ica_checkup *checkup)
{
    char path[ICA_MAX_PATH];
    ica_path_cache_dir(path, settings->cache_dir);
    if (*path) {
        check_location("cache", path, "--cache-dir", checkup);
    } else {
        ica_checkup_add(
            checkup, "cache", ICA_CHECK_NOTE,
            "There is no writable cache folder, so start-up is slower. Set one with --cache-dir.");
    }
}

static void check_uploads(struct ica_checkup *checkup)
{
    const char *folder;
    int file = ica_temporary_file_open(&folder);
    check_location("uploads", folder, "TMPDIR", checkup);
    if (file >= 0) {
        (void)close(file);
    }
}

static bool is_writable(const char *path)
{
    char folder[ICA_MAX_PATH];
    (void)snprintf(folder, sizeof folder, "%s", path);
    find_folder(folder);
    return access(folder, W_OK | X_OK) == 0;
}

void ica_check_storage(const struct ica_settings *settings, struct ica_checkup *checkup)
{
    char store[ICA_MAX_PATH];
    struct ica_error err = {0};
    /* A server on PostgreSQL often has a read-only root, with its models in the container image. */
    const bool is_stateless = ica_is_database_url(settings->collections);
    if (ica_path_of(store, ICA_DATA_MODELS, settings->models_dir, &err)) {
        ica_checkup_add(checkup, "user", ICA_CHECK_NOTE,
                        "This user has no home directory. Set HOME or XDG_DATA_HOME, or give each "
                        "storage location as an option.");
    } else if (!is_stateless || is_writable(store)) {
        check_location("models", store, "--models-dir", checkup);
    }
    if (!is_stateless || *settings->index) {
        check_index(settings, checkup);
    }
    check_collections(settings, checkup);
    if (strstr(settings->blobs, "://")) {
        ica_check_bucket(settings->blobs, checkup);
    } else if (*settings->blobs) {
        check_location("blobs", settings->blobs, "--blobs", checkup);
    }
    check_cache(settings, checkup);
    check_uploads(checkup);
}
