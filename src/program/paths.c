/* SPDX-License-Identifier: Apache-2.0 */
/* Where the program's own files are. */
#include "program/paths.h"

#include <errno.h>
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

enum ica_status ica_path_of(char path[ICA_MAX_PATH], enum ica_user_data which, const char *wanted,
                            struct ica_error *err)
{
    static const struct {
        const char *name;
        const char *option; /* what else the user can give */
    } kinds[] = {
        [ICA_DATA_CONCEPTS] = {"own-concepts.json", "--own-concepts FILE"},
        [ICA_DATA_MODELS] = {"models", "--models-dir DIR"},
        [ICA_DATA_INDEX] = {"index.db", "--index FILE"},
        [ICA_DATA_COLLECTIONS] = {"collections", "--collections DIR"},
        [ICA_DATA_KEYS] = {"keys.json", "--keys FILE"},
    };
    const char *name = kinds[which].name;
    char data[ICA_MAX_PATH];
    char folder[ICA_MAX_PATH];
    if (*wanted) {
        return ica_path_join(path, wanted, "", err);
    }
    if (!ica_user_folder_find(ICA_USER_DATA, data, sizeof data)) {
        return ica_error_set(err, ICA_EINVALID, "No home directory to store %s in. Use %s.", name,
                             kinds[which].option);
    }
    enum ica_status status = ica_path_join(folder, data, PROGRAM, err);
    return status ? status : ica_path_join(path, folder, name, err);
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
