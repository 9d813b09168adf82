/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/copies/move_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_io.h"
#include "cli/copies/copy_file.h"

/* fsync() the file `name` and its directory entry. */
static enum ica_status sync_copy(int folder, const char *name, struct ica_error *err)
{
    int fd = openat(folder, name, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    enum ica_status status = fd < 0 || fsync(fd) ? ica_error_set_errno(err, errno) : ICA_OK;
    if (fd >= 0) {
        (void)close(fd);
    }
    (void)fsync(folder); /* not supported by every file system */
    return status;
}

/* Move across file systems: the original is deleted only once the copy is complete. */
static enum ica_status move_across(const char *from, const char *folder, const char *name,
                                   struct ica_error *err)
{
    int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return ica_error_set_errno(err, errno);
    }
    enum ica_status status = ica_copy_file(from, false, fd, name, err);
    if (!status) {
        status = sync_copy(fd, name, err);
        if (!status && unlink(from)) {
            status = ica_error_set_errno(err, errno);
        }
        if (status) {
            (void)unlinkat(fd, name, 0);
        }
    }
    (void)close(fd);
    return status;
}

enum ica_status ica_move_file(const char *from, const char *to, struct ica_error *err)
{
    char *folder = strdup(to);
    char *slash = folder ? strrchr(folder, '/') : NULL;
    if (!folder) {
        return ica_error_nomem(err, "a path");
    }
    ica_file_make_folders(folder);
    enum ica_status status = ICA_OK;
    if (renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE)) {
        if (errno == EEXIST) {
            status = ica_error_set(err, ICA_EINVALID, "%.300s already exists.", to);
        } else if (errno == EXDEV || errno == EINVAL || errno == ENOSYS) {
            if (slash) {
                *slash = 0;
            }
            status = move_across(from, slash ? folder : ".", slash ? slash + 1 : to, err);
        } else {
            status = ica_error_set_errno(err, errno);
        }
    }
    free(folder);
    return status;
}
