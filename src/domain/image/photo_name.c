/* SPDX-License-Identifier: Apache-2.0 */
/* What file names say about photos and their sidecars. */
#include "domain/image/photo_name.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/image/format.h"

/* ---- Related photos ---- */

#define SEPARATORS "-_ (.~"
#define DIGITS     "0123456789"

bool ica_is_motion_name(const char *path)
{
    const struct ica_format *format = ica_format_by_suffix(path);
    return format && (strcmp(format->name, "mov") == 0 || strcmp(format->name, "mp4") == 0);
}

size_t ica_photo_stem_length(const char *path)
{
    static const char icloud[] = "_HEVC.MOV";
    const char *dot = strrchr(ica_path_name(path), '.');
    size_t length = strlen(path);
    if (length >= strlen(icloud) && strcasecmp(path + length - strlen(icloud), icloud) == 0) {
        return length - strlen(icloud);
    }
    return dot ? (size_t)(dot - path) : length;
}

static bool is_apple_edit(const char *name)
{
    return strncasecmp(name, "IMG_E", 5) == 0 && strspn(name + 5, DIGITS) > 0;
}

/* Whether `name` contains `pattern`, in which '#' stands for any digit. */
static bool contains(const char *name, const char *pattern)
{
    for (; *name; name++) {
        size_t i = 0;
        while (name[i] &&
               (pattern[i] == '#' ? strchr(DIGITS, name[i]) != NULL : name[i] == pattern[i])) {
            i++;
        }
        if (!pattern[i]) {
            return true;
        }
    }
    return false;
}

bool ica_photo_name_is_back(const char *path)
{
    return contains(ica_path_name(path), "_####_b.");
}

/* Pixel phones call the finished photo NAME.COVER.jpg, and Google Photos an edit NAME~2.jpg.
 * Epson's photo scanners call the corrected scan NAME_0001_a.jpg, and the back of the print
 * NAME_0001_b.jpg. */
static bool is_device_version(const char *name)
{
    return strstr(name, ".COVER") || contains(name, "_####_a.") || ica_photo_name_is_back(name) ||
           (contains(name, "~#.") && !strstr(name, "~1.")); /* DOS's short names end in ~1 */
}

bool ica_photo_name_is_edit(const char *path)
{
    /* Beginnings of words, as Google Photos, Lightroom and people write them. */
    static const char *const words[] = {"edit",     "bearbeitet", "modifi",  "bewerkt",
                                        "redigera", "edytowane",  "effects", "crop",
                                        "retouch",  "enhanced",   "bokeh",   "編集済み"};
    const char *name = ica_path_name(path);
    for (const char *at = name; (at = strpbrk(at, SEPARATORS)) != NULL;) {
        at++;
        for (size_t i = 0; i < ICA_ARRAY_LEN(words); i++) {
            if (strncasecmp(at, words[i], strlen(words[i])) == 0) {
                return true;
            }
        }
    }
    return is_apple_edit(name) || is_device_version(name);
}

/* The name without its extension, and without the prefix that Apple changes in an edit. */
static const char *stem_of(const char *path, size_t *length)
{
    const char *name = ica_path_name(path);
    name += is_apple_edit(name) ? 5 : strncasecmp(name, "IMG_", 4) == 0 ? 4 : 0;
    const char *dot = strrchr(name, '.');
    *length = dot ? (size_t)(dot - name) : strlen(name);
    return name;
}

static bool is_version_of(const char *version, const char *original)
{
    size_t n_version;
    size_t n_original;
    const char *stem = stem_of(version, &n_version);
    const char *wanted = stem_of(original, &n_original);
    return strncasecmp(stem, wanted, n_original) == 0 &&
           (n_version == n_original ||
            (strspn(stem + n_original, SEPARATORS) > 0 && ica_photo_name_is_edit(version)));
}

bool ica_photo_names_are_versions(const char *a, const char *b)
{
    const char *name = ica_path_name(a); /* a Pixel's files of one shot agree up to the first dot */
    bool is_pixel_shot = strncmp(name, "PXL_", 4) == 0 &&
                         strncmp(name, ica_path_name(b), strcspn(name, ".") + 1) == 0;
    return is_pixel_shot || is_version_of(a, b) || is_version_of(b, a);
}

bool ica_photo_names_are_serial(const char *a, const char *b)
{
    const char *x = ica_path_name(a);
    const char *y = ica_path_name(b);
    bool differ = strcmp(x, y) != 0;
    while (*x && *y) {
        size_t n_x = strspn(x, DIGITS);
        size_t n_y = strspn(y, DIGITS);
        if ((n_x == 0 || n_y == 0) && *x != *y) {
            return false;
        }
        x += n_x ? n_x : 1;
        y += n_y ? n_y : 1;
    }
    return differ && !*x && !*y;
}

/* ---- File names of XMP sidecars ---- */

char *ica_sidecar_path(const char *path, enum ica_sidecar_naming naming)
{
    size_t length = naming == ICA_SIDECAR_OF_NAME ? ica_path_stem_length(path) : strlen(path);
    char *sidecar;
    return asprintf(&sidecar, "%.*s.xmp", (int)length, path) < 0 ? NULL : sidecar;
}

enum ica_sidecar_naming ica_sidecar_naming_of(const char *sidecar)
{
    char end[32]; /* the end of the name, without the sidecar's extension */
    const char *dot = strrchr(sidecar, '.');
    size_t length = dot ? (size_t)(dot - sidecar) : 0;
    size_t from = length < sizeof end ? 0 : length - sizeof end + 1;
    (void)snprintf(end, sizeof end, "%.*s", (int)(length - from), sidecar + from);
    return ica_format_by_suffix(end) ? ICA_SIDECAR_OF_FILE : ICA_SIDECAR_OF_NAME;
}
