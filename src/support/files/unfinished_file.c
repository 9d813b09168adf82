/* SPDX-License-Identifier: Apache-2.0 */
#include "support/files/unfinished_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/text.h"
#include "base/word_list.h"

/* Of Chrome, Firefox, Safari, Edge and Opera; of qBittorrent, uTorrent, BitComet, aria2, Xunlei and
 * Free Download Manager; of WinSCP, Resilio and many others. */
#define TEMPORARY_SUFFIXES                                                                         \
    ".crdownload .part .download .partial .opdownload .!qb .!ut .bc! .aria2 .xltd .fdmdownload "   \
    ".filepart .!sync .tmp"

/* Older headers lack these. */
#define CIFS_TYPE 0xFF534D42
#define SMB2_TYPE 0xFE534D42

static bool has_beside(const char *path, const char *suffix)
{
    char beside[PATH_MAX];
    return snprintf(beside, sizeof beside, "%s%s", path, suffix) < PATH_MAX &&
           access(beside, F_OK) == 0;
}

/* aria2 writes to the final name. Firefox reserves that name while it writes to another. */
bool ica_is_unfinished_download(const char *path)
{
    return ica_word_is_listed(path + ica_path_stem_length(path), TEMPORARY_SUFFIXES) ||
           has_beside(path, ".aria2") || has_beside(path, ".part");
}

/* These also refuse a lease when the server has granted none, which says nothing about writers. */
static bool is_on_network_share(int fd)
{
    struct statfs system;
    uint32_t type = fstatfs(fd, &system) == 0 ? (uint32_t)system.f_type : 0;
    return type == NFS_SUPER_MAGIC || type == CIFS_TYPE || type == SMB2_TYPE;
}

/* Linux refuses a read lease on a file that is open for writing; see "Leases" in fcntl(2). A writer
 * that comes during our lease raises a signal, and SIGURG is one that is ignored by default. */
enum ica_writer_state ica_file_writer_state(const char *path)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | O_NONBLOCK);
    enum ica_writer_state state = ICA_WRITER_UNKNOWN;
    if (fd >= 0 && fcntl(fd, F_SETSIG, SIGURG) == 0) {
        if (fcntl(fd, F_SETLEASE, F_RDLCK) == 0) {
            state = ICA_NO_WRITER;
        } else if (errno == EAGAIN && !is_on_network_share(fd)) {
            state = ICA_HAS_WRITER;
        }
    }
    ica_file_release(fd);
    return state;
}
