/* SPDX-License-Identifier: Apache-2.0 */
#include "support/files/store_entry.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DATABASE "collections.db"

static bool starts_with(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Whether the folder in the first `length` bytes of `path` has a database, complete or not. */
static bool has_database(const char *path, int length)
{
    static const char *const names[] = {DATABASE, DATABASE ".incomplete"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        char database[PATH_MAX];
        int size = snprintf(database, sizeof database, "%.*s%s", length, path, names[i]);
        if (size > 0 && (size_t)size < sizeof database && access(database, F_OK) == 0) {
            return true;
        }
    }
    return false;
}

bool ica_is_store_entry(const char *path)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash ? slash + 1 : path;
    return (starts_with(name, DATABASE) || strcmp(name, "files") == 0 ||
            starts_with(name, "replaced-")) &&
           has_database(path, (int)(name - path));
}

bool ica_leads_into_store(const char *path)
{
    char *real = realpath(path, NULL);
    bool found = false;
    for (char *slash = real ? strrchr(real, '/') : NULL; slash && !found;
         slash = strrchr(real, '/')) {
        found = ica_is_store_entry(real);
        *slash = '\0';
    }
    free(real);
    return found;
}
