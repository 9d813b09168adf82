/* SPDX-License-Identifier: Apache-2.0 */
/* Where the program's own files are. */
#include "program/paths.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/locations.h"

#define PROGRAM "image-cluster-ai" /* its folder in those of the user */

enum ica_status ica_path_join(char path[ICA_MAX_PATH], const char *folder, const char *name,
                              struct ica_error *err)
{
    int length = snprintf(path, ICA_MAX_PATH, "%s%s%s", folder, *name ? "/" : "", name);
    if (length < 0 || length >= ICA_MAX_PATH) {
        return ica_error_set(err, ICA_EINVALID, "The path %.100s... is too long.", folder);
    }
    return ICA_OK;
}

enum ica_status ica_path_data_dir(char path[ICA_MAX_PATH], const char *wanted,
                                  struct ica_error *err)
{
    if (*wanted) {
        return ica_path_join(path, wanted, "", err);
    }
    char program[PATH_MAX];
    if (!ica_own_folder(program)) {
        return ica_error_set(err, ICA_EIO,
                             "The program cannot find its own folder (%s): give --data-dir.",
                             strerror(errno));
    }
    return ica_path_join(path, program, "../share/image-cluster-ai", err);
}

enum ica_status ica_path_concepts(char path[ICA_MAX_PATH], const char *wanted_data_dir,
                                  struct ica_error *err)
{
    char data_dir[ICA_MAX_PATH];
    enum ica_status status = ica_path_data_dir(data_dir, wanted_data_dir, err);
    return status ? status : ica_path_join(path, data_dir, "concepts", err);
}

/* `wanted`, or `name` among the user's data if that is ""; `option` is what else the user can give.
 */
static enum ica_status find_user_data(char path[ICA_MAX_PATH], const char *wanted, const char *name,
                                      const char *option, struct ica_error *err)
{
    char data[ICA_MAX_PATH];
    char folder[ICA_MAX_PATH];
    if (*wanted) {
        return ica_path_join(path, wanted, "", err);
    }
    if (!ica_user_folder_find(ICA_USER_DATA, data, sizeof data)) {
        return ica_error_set(err, ICA_EINVALID, "No home directory to store %s in. Use %s.", name,
                             option);
    }
    enum ica_status status = ica_path_join(folder, data, PROGRAM, err);
    return status ? status : ica_path_join(path, folder, name, err);
}

enum ica_status ica_path_own_concepts(char path[ICA_MAX_PATH], const char *wanted,
                                      struct ica_error *err)
{
    return find_user_data(path, wanted, "own-concepts.json", "--own-concepts FILE", err);
}

enum ica_status ica_path_model_store(char path[ICA_MAX_PATH], const char *wanted,
                                     struct ica_error *err)
{
    return find_user_data(path, wanted, "models", "--models-dir DIR", err);
}

enum ica_status ica_path_index(char path[ICA_MAX_PATH], const char *wanted, struct ica_error *err)
{
    return find_user_data(path, wanted, "index.db", "--index FILE", err);
}

enum ica_status ica_path_collections(char path[ICA_MAX_PATH], const char *wanted,
                                     struct ica_error *err)
{
    return find_user_data(path, wanted, "collections", "--collections DIR", err);
}

enum ica_status ica_path_keys(char path[ICA_MAX_PATH], const char *wanted, struct ica_error *err)
{
    return find_user_data(path, wanted, "keys.json", "--keys FILE", err);
}

static bool find_cache_dir(char path[ICA_MAX_PATH], const char *wanted)
{
    char cache[ICA_MAX_PATH];
    if (*wanted) {
        return ica_path_join(path, wanted, "", NULL) == ICA_OK;
    }
    return ica_user_folder_find(ICA_USER_CACHE, cache, sizeof cache) &&
           ica_path_join(path, cache, PROGRAM, NULL) == ICA_OK;
}

void ica_path_cache_dir(char path[ICA_MAX_PATH], const char *wanted)
{
    if (!find_cache_dir(path, wanted)) {
        path[0] = 0;
        return;
    }
    ica_file_make_folders(path);
    if (!ica_file_make_folder(path) || access(path, W_OK)) {
        path[0] = 0;
    }
}
