/* SPDX-License-Identifier: Apache-2.0 */
/* Opens the folder that photos are copied or linked into, and records the names already in use. */
#include "cli/copies/copy_folder.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "exports/copy_file.h"

enum ica_status ica_copy_folder_open(struct ica_copy_folder *folder, int parent, const char *name,
                                     bool link, struct ica_error *err)
{
    *folder = (struct ica_copy_folder){.fd = -1, .link = link};
    if (mkdirat(parent, name, 0777) == 0 || errno == EEXIST) {
        folder->fd = openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    }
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
