/* SPDX-License-Identifier: Apache-2.0 */
/* What a folder browser shows: where to start, and subfolders with their numbers of images. */
#include "support/files/folder_overview.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/deadline.h"
#include "base/encoding.h"
#include "base/file_io.h"
#include "domain/image/format.h"
#include "support/files/folders.h"
#include "support/files/system_folder.h"
#include "support/files/walk.h"

#define COUNTING_S 1.0  /* about as long as anyone waits for a dialog */
#define MIN_STEPS  2000 /* steps allowed past the deadline, so small trees count fully */

struct budget {
    double until_s;
    size_t steps;
};

static bool spend_step(void *context, const char *stage, size_t done, size_t total)
{
    struct budget *budget = context;
    (void)stage, (void)done, (void)total;
    return ++budget->steps <= MIN_STEPS || ica_now_s() < budget->until_s;
}

static struct ica_image_count count_images(char *folder, struct budget *budget)
{
    const struct ica_monitor monitor = {spend_step, budget};
    const struct ica_walk_options options = {
        .recursive = true, .max_files = SIZE_MAX, .monitor = &monitor};
    struct ica_found_list found = {0};
    struct ica_image_count count = {.is_partial = ica_walk(&options, &folder, 1, &found, NULL)};
    for (size_t i = 0; i < found.n_items; i++) {
        count.n += found.items[i].named && !found.items[i].failure;
    }
    ica_found_list_clear(&found);
    return count;
}

static bool join(char path[static PATH_MAX], const char *folder, const char *name)
{
    return snprintf(path, PATH_MAX, "%s/%s", folder, name) < PATH_MAX;
}

enum ica_status ica_folder_overview(const char *folder, ica_subfolder_visit *visit, void *context,
                                    struct ica_image_count *total, struct ica_error *err)
{
    const double end_s = ica_now_s() + COUNTING_S;
    struct budget budget = {0};
    struct ica_text_list entries = {0};
    enum ica_status status = ica_folder_entries_read(&entries, folder, NULL, 0, err);
    *total = (struct ica_image_count){0};
    for (size_t i = 0; i < entries.n && !status; i++) {
        const char *name = entries.items[i];
        char path[PATH_MAX];
        struct stat info;
        if (*name == '.' || !join(path, folder, name) || stat(path, &info)) {
            continue;
        }
        total->n += S_ISREG(info.st_mode) && ica_is_image_name(name);
        if (S_ISDIR(info.st_mode) && !ica_is_system_folder(name) && !ica_is_no_media_folder(path)) {
            /* One huge folder may use only half of the remaining time. */
            budget.until_s = (ica_now_s() + end_s) / 2;
            struct ica_image_count count = count_images(path, &budget);
            total->n += count.n;
            total->is_partial |= count.is_partial;
            status = visit(context, name, count, err);
        }
    }
    ica_text_list_clear(&entries);
    return status;
}

bool ica_folder_path_show(const char *path, char text[static ICA_SHOWN_PATH_SIZE])
{
    size_t used = 0;
    for (const char *name = path;; name++) {
        size_t length = strcspn(name, "/");
        char *shown = ica_text_copy_legacy(name, length);
        name += length;
        used +=
            shown ? (size_t)snprintf(text + used, ICA_SHOWN_PATH_SIZE - used, "%s%.1s", shown, name)
                  : ICA_SHOWN_PATH_SIZE;
        free(shown);
        if (!*name || used >= ICA_SHOWN_PATH_SIZE) {
            return used < ICA_SHOWN_PATH_SIZE;
        }
    }
}

/* `path` ends at a name that does not exist, from `start` on. Replace it with the name in that
 * folder that is shown like it. */
static bool respell(char path[static PATH_MAX], size_t start)
{
    struct ica_text_list entries = {0};
    char text[ICA_SHOWN_PATH_SIZE];
    bool is_found = false;
    (void)snprintf(text, sizeof text, "%.*s.", (int)start, path);
    if (!ica_folder_entries_read(&entries, text, NULL, 0, NULL)) {
        for (size_t i = 0; i < entries.n && !is_found; i++) {
            is_found = ica_folder_path_show(entries.items[i], text) && !strcmp(text, path + start);
            if (is_found) {
                (void)snprintf(path + start, PATH_MAX - start, "%s", entries.items[i]);
            }
        }
    }
    ica_text_list_clear(&entries);
    return is_found;
}

const char *ica_folder_path_find(const char *text, char path[static PATH_MAX])
{
    const char *home = getenv("HOME");
    bool is_in_home = text[0] == '~' && (!text[1] || text[1] == '/') && home && *home == '/';
    (void)snprintf(path, PATH_MAX, "%s", is_in_home ? home : "");
    for (const char *rest = text + is_in_home; *rest;) {
        size_t used = strlen(path);
        size_t n_slashes = strspn(rest, "/");
        size_t length = n_slashes + strcspn(rest + n_slashes, "/");
        struct stat info;
        if (used + length >= PATH_MAX) {
            return text;
        }
        (void)snprintf(path + used, PATH_MAX - used, "%.*s", (int)length, rest);
        if (lstat(path, &info) && !respell(path, used + n_slashes)) {
            return text;
        }
        rest += length;
    }
    return path;
}

/* Read XDG_PICTURES_DIR from user-dirs.dirs(5). Its value is "$HOME/name" or "/absolute/path". */
static bool read_xdg_pictures_dir(const char *home, char path[static PATH_MAX])
{
    const char *config = getenv("XDG_CONFIG_HOME");
    bool has_name = config && *config == '/' ? join(path, config, "user-dirs.dirs")
                                             : join(path, home, ".config/user-dirs.dirs");
    FILE *file = has_name ? fopen(path, "re") : NULL;
    if (!file) {
        return false;
    }
    char line[1024];
    char name[sizeof line];
    bool found = false;
    while (fgets(line, sizeof line, file)) {
        if (sscanf(line, " XDG_PICTURES_DIR=\"$HOME/%1023[^\"]", name) == 1) {
            found = join(path, home, name);
        } else if (sscanf(line, " XDG_PICTURES_DIR=\"/%1023[^\"]", name) == 1) {
            found = join(path, "", name);
        }
    }
    (void)fclose(file);
    return found;
}

void ica_pictures_folder(char path[static PATH_MAX])
{
    const char *home = getenv("HOME");
    bool found = home && *home == '/' &&
                 ((read_xdg_pictures_dir(home, path) && ica_path_is_folder(path)) ||
                  (join(path, home, "Pictures") && ica_path_is_folder(path)) ||
                  (join(path, home, "") && ica_path_is_folder(path)));
    if (!found) {
        (void)join(path, "", "");
    }
}
