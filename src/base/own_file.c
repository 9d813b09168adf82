/* SPDX-License-Identifier: Apache-2.0 */
#include "base/own_file.h"

#include <dlfcn.h>
#include <link.h>
#include <unistd.h>

bool ica_own_file(char path[PATH_MAX])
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
    if (!ica_own_file(path)) {
        return false;
    }
    *strrchr(path, '/') = 0;
    return true;
}
