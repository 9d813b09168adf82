/* SPDX-License-Identifier: Apache-2.0 */
/* Unlinked temporary files. */
#include "base/file_io.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define MAX_PATH_BYTES 4096

/* If the file system lacks O_TMPFILE, create a named file and unlink it. */
static int open_unlinked(const char *folder)
{
    int fd = open(folder, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    if (fd >= 0) {
        return fd;
    }
    char path[MAX_PATH_BYTES];
    if (snprintf(path, sizeof path, "%s/image-cluster-ai-XXXXXX", folder) >= (int)sizeof path) {
        return -1;
    }
    fd = mkostemp(path, O_CLOEXEC);
    if (fd >= 0) {
        (void)unlink(path);
    }
    return fd;
}

int ica_temporary_file_open(const char **folder)
{
    const char *given = getenv("TMPDIR");
    bool is_given = given && *given;
    *folder = is_given ? given : "/var/tmp";
    int fd = open_unlinked(*folder);
    if (fd < 0 && !is_given) {
        *folder = "/tmp";
        fd = open_unlinked(*folder);
    }
    return fd;
}
