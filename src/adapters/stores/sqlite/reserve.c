/* SPDX-License-Identifier: Apache-2.0 */
/* Reserves disk space in a file beside a database, to release when the disk is full: SQLite needs
 * some space even to read or delete. */
#include "adapters/stores/sqlite/reserve.h"

#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/file_io.h"

static int open_reserve(const char *path, int flags, off_t *size)
{
    char name[PATH_MAX];
    struct stat st;
    bool fits = snprintf(name, sizeof name, "%s-reserve", path) < (int)sizeof name;
    int fd = fits ? open(name, O_WRONLY | O_NOFOLLOW | O_CLOEXEC | flags, 0600) : -1;
    *size = fd >= 0 && fstat(fd, &st) == 0 ? st.st_size : 0;
    return fd;
}

void ica_reserve_fill(const char *path)
{
    struct statvfs disk;
    off_t size = 0;
    if (statvfs(path, &disk) || disk.f_bavail * disk.f_frsize < 2 * ICA_RESERVE_BYTES) {
        return;
    }
    int fd = open_reserve(path, O_CREAT, &size);
    if (fd >= 0) {
        (void)(size < (off_t)ICA_RESERVE_BYTES && posix_fallocate(fd, 0, ICA_RESERVE_BYTES));
        (void)close(fd);
    }
}

bool ica_reserve_release(const char *path, size_t bytes)
{
    off_t size = 0;
    int fd = open_reserve(path, 0, &size);
    bool is_released =
        size > 0 && ftruncate(fd, size > (off_t)bytes ? size - (off_t)bytes : 0) == 0;
    ica_file_release(fd);
    return is_released;
}
