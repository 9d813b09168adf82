/* SPDX-License-Identifier: Apache-2.0 */
/* Where the program and the user's data are on this machine. */
#include "base/locations.h"

#include <dlfcn.h>
#include <limits.h>
#include <link.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/memory.h"

bool ica_binary_path(char path[PATH_MAX])
{
    static const char here;
    Dl_info info;
    struct link_map *object = NULL;
    if (dladdr1(&here, &info, (void **)&object, RTLD_DL_LINKMAP) && object && *object->l_name) {
        return realpath(object->l_name, path) != NULL;
    }
    /* The dynamic linker has no name for the main executable. */
    ssize_t length = readlink("/proc/self/exe", path, PATH_MAX - 1);
    if (length <= 0) {
        return false;
    }
    path[length] = 0;
    return true;
}

bool ica_own_folder(char path[PATH_MAX])
{
    if (!ica_binary_path(path)) {
        return false;
    }
    *strrchr(path, '/') = 0;
    return true;
}

/* The user's data and cache folders, per the XDG Base Directory Specification. */

static const struct {
    const char *variable;
    const char *in_home;
} places[] = {
    [ICA_USER_DATA] = {"XDG_DATA_HOME", ".local/share"},
    [ICA_USER_CACHE] = {"XDG_CACHE_HOME", ".cache"},
};

bool ica_user_folder_find(enum ica_user_folder which, char *path, size_t size)
{
    const char *folder = getenv(places[which].variable);
    const char *home = getenv("HOME");
    int length = -1;
    if (folder && *folder == '/') { /* the specification says to ignore relative paths */
        length = snprintf(path, size, "%s", folder);
    } else if (home && *home) {
        length = snprintf(path, size, "%s/%s", home, places[which].in_home);
    }
    return length >= 0 && (size_t)length < size;
}

/* Whether `path` is `folder` or lies in it. */
static bool is_within(const char *path, const char *folder)
{
    size_t length = strlen(folder);
    while (length > 1 && folder[length - 1] == '/') {
        length--;
    }
    return strncmp(path, folder, length) == 0 && (path[length] == '/' || !path[length]);
}

mode_t ica_user_folder_mode(const char *path)
{
    char folder[PATH_MAX];
    for (size_t i = 0; i < ICA_ARRAY_LEN(places); i++) {
        if (ica_user_folder_find((enum ica_user_folder)i, folder, sizeof folder) &&
            is_within(path, folder)) {
            return 0700;
        }
    }
    return 0777;
}
