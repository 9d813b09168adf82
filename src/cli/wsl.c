/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/wsl.h"

#include <ctype.h>
#include <limits.h>
#include <mntent.h>
#include <net/if.h>
#include <stdio.h>
#include <string.h>
#include <sys/utsname.h>

#include "base/helper.h"
#include "base/text.h"

#define WSLINFO_TIMEOUT_S 2
#define MAX_MODE_BYTES    64

/* A drive's folder is named by its letter. The parent is /mnt unless wsl.conf names another. */
static bool is_drive(const struct mntent *mount, char letter)
{
    const char *name = ica_path_name(mount->mnt_dir);
    return name[0] == tolower((unsigned char)letter) && !name[1] &&
           (strstr(mount->mnt_opts, "aname=drvfs") || strcmp(mount->mnt_type, "drvfs") == 0 ||
            strcmp(mount->mnt_type, "virtiofs") == 0);
}

char *ica_wsl_path(const char *path, struct ica_scratch *memory)
{
    bool has_drive =
        isalpha((unsigned char)path[0]) && path[1] == ':' && (path[2] == '\\' || path[2] == '/');
    FILE *mounts = has_drive ? setmntent("/proc/self/mounts", "re") : NULL;
    if (!mounts) {
        return NULL;
    }
    char line[2 * PATH_MAX];
    struct mntent mount;
    bool is_found = false;
    while (!is_found && getmntent_r(mounts, &mount, line, sizeof line)) {
        is_found = is_drive(&mount, path[0]);
    }
    (void)endmntent(mounts);
    size_t size = is_found ? strlen(mount.mnt_dir) + strlen(path) : 0;
    char *translated = is_found ? ica_scratch_array(memory, size, 1) : NULL;
    if (translated) {
        (void)snprintf(translated, size, "%s%s", mount.mnt_dir, path + 2);
        for (char *at = strchr(translated, '\\'); at; at = strchr(at, '\\')) {
            *at = '/';
        }
    }
    return translated;
}

/* A bridged network looks like the default one from inside. Older versions of WSL lack wslinfo. */
static bool is_bridged(void)
{
    struct ica_buffer mode = {.max_bytes = MAX_MODE_BYTES};
    bool says_so =
        !ica_helper_run_shell("wslinfo --networking-mode", WSLINFO_TIMEOUT_S, &mode, NULL) &&
        strcmp(ica_buffer_text(&mode), "bridged\n") == 0;
    ica_buffer_clear(&mode);
    return says_so;
}

bool ica_wsl_is_behind_nat(void)
{
    /* Only mirrored networking, which shares the addresses of Windows, has this interface. */
    struct utsname system;
    return uname(&system) == 0 && strstr(system.release, "microsoft") &&
           !if_nametoindex("loopback0") && !is_bridged();
}
