/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the folder that photos are copied or linked into, and records the names already in use. */
#include "cli/copies/copy_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "exports/copy_file.h"

/* Make and open each folder of a relative path, and follow no link. -1 with errno on failure. */
static int open_path(int parent, const char *path)
{
    char name[ICA_NAME_SIZE];
    size_t length = strcspn(path, "/");
    (void)snprintf(name, sizeof name, "%.*s", (int)length, path);
    int fd = mkdirat(parent, name, 0777) == 0 || errno == EEXIST
                 ? openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)
                 : -1;
    if (fd < 0 || !path[length]) {
        return fd;
    }
    int inner = open_path(fd, path + length + 1);
    int reason = errno;
    (void)close(fd);
    errno = reason;
    return inner;
}

enum ica_status ica_copy_folder_open(struct ica_copy_folder *folder, int parent, const char *name,
                                     bool link, struct ica_error *err)
{
    *folder = (struct ica_copy_folder){.fd = -1, .link = link};
    folder->fd = open_path(parent, name);
    if (folder->fd < 0) {
        return ica_error_set_errno(err, errno);
    }
    ica_copy_clean(folder->fd);
    return ica_copy_folder_read(folder, err);
}

void ica_copy_folder_close(struct ica_copy_folder *folder)
{
    if (folder->fd >= 0) {
        (void)close(folder->fd);
    }
    ica_taken_names_clear(&folder->names);
    *folder = (struct ica_copy_folder){.fd = -1};
}
