/* SPDX-License-Identifier: Apache-2.0 */
/* The "home trash" of the freedesktop.org Trash specification. */
#include "exports/moves/desktop_bin.h"

#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/locations.h"
#include "base/percent_encoding.h"

#define ENTRY            "image-cluster-ai-"
#define MAX_RECORD_BYTES ((size_t)4 * PATH_MAX)
#define MAX_OPEN_FOLDERS 16

bool ica_desktop_bin_find(struct ica_desktop_bin *bin, const struct ica_collection *collection)
{
    char data[PATH_MAX / 2];
    char trash[PATH_MAX / 2 + sizeof "/Trash"];
    if (!ica_user_folder_find(ICA_USER_DATA, data, sizeof data)) {
        return false;
    }
    (void)snprintf(trash, sizeof trash, "%s/Trash", data);
    (void)snprintf(bin->folder, PATH_MAX, "%s/files/" ENTRY "%s", trash, collection->id);
    (void)snprintf(bin->record, PATH_MAX, "%s/info/" ENTRY "%s.trashinfo", trash, collection->id);
    return getenv("XDG_CURRENT_DESKTOP") || access(trash, F_OK) == 0;
}

/* The date is renewed with each move, because desktops can empty their bins by age. The desktop's
 * own "Restore" puts the folder into the collection's, as "Set aside". */
enum ica_status ica_desktop_bin_prepare(struct ica_desktop_bin *bin,
                                        const struct ica_collection *collection,
                                        struct ica_error *err)
{
    char date[32] = "";
    struct tm local;
    time_t now = time(NULL);
    if (localtime_r(&now, &local)) {
        (void)strftime(date, sizeof date, "%Y-%m-%dT%H:%M:%S", &local);
    }
    struct ica_buffer text = {.max_bytes = MAX_RECORD_BYTES};
    enum ica_status status = ica_buffer_append_text(&text, "[Trash Info]\nPath=", err);
    status = status ? status : ica_percent_encode(&text, collection->folder, true, err);
    status =
        status ? status : ica_buffer_printf(&text, err, "/Set%%20aside\nDeletionDate=%s\n", date);
    ica_file_make_folders(bin->record);
    status = status ? status : ica_file_replace_private(bin->record, text.data, text.size, err);
    ica_buffer_clear(&text);
    return status ? ica_error_prefix(err, status, "%.300s: ", bin->record) : ICA_OK;
}

static int remove_if_empty(const char *path, const struct stat *st, int kind, struct FTW *walk)
{
    (void)st;
    (void)walk;
    if (kind == FTW_DP) {
        (void)rmdir(path);
    }
    return 0;
}

void ica_desktop_bin_tidy(const struct ica_desktop_bin *bin)
{
    (void)nftw(bin->folder, remove_if_empty, MAX_OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS);
    if (access(bin->folder, F_OK) && errno == ENOENT) {
        (void)unlink(bin->record);
    }
}
