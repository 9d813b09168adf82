/* SPDX-License-Identifier: Apache-2.0 */
/* Inspects near-duplicates on disk, with their companion files (such as sidecars). Traits are flags
 * for what those files reveal about a photo, such as that it was edited. */
#include "exports/copy_inspection.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "application/videos/video_file.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/image/format.h"
#include "domain/image/photo_name.h"
#include "domain/image/unseen_content.h"
#include "exports/annotations.h"
#include "exports/companions.h"
#include "exports/confined_path.h"

#define MAX_FILE_BYTES ((size_t)256 << 20)

static bool is_link(const char *path)
{
    struct stat st;
    return lstat(path, &st) == 0 && S_ISLNK(st.st_mode);
}

static bool is_as_indexed(const char *path, const char *sha256)
{
    char found[ICA_SHA256_TEXT_SIZE];
    bool is_video = ica_is_video_name(path) && !ica_video_fingerprint(path, found, NULL);
    return (is_video || !ica_file_hash(path, found, NULL)) && strcmp(found, sha256) == 0;
}

void ica_copy_inspect(const char *path, const char *sha256, struct ica_copy_facts *out)
{
    struct stat st = {0};
    char real[PATH_MAX];
    bool is_there = stat(path, &st) == 0;
    out->device = st.st_dev;
    out->inode = st.st_ino;
    out->is_link = sha256 ? realpath(path, real) && strcmp(real, path) != 0 : is_link(path);
    out->is_changed = sha256 && !out->is_untouched && (!is_there || !is_as_indexed(path, sha256));
}

static enum ica_status hash_companions(const struct ica_photo_set *set, struct ica_copy_facts *out,
                                       struct ica_error *err)
{
    size_t n = set->n - 1 + (set->n > ICA_MAX_COMPANIONS); /* a full set may be truncated */
    out->companions = ica_array_new(n, sizeof *out->companions);
    if (!out->companions) {
        return ica_error_nomem(err, "related files");
    }
    out->n_companions = n;
    for (size_t i = 1; i < set->n; i++) {
        /* A link may lead to the very file that it would stand in for. */
        if (is_link(set->paths[i]) || ica_file_hash(set->paths[i], out->companions[i - 1], NULL)) {
            out->companions[i - 1][0] = 0;
        }
    }
    return ICA_OK;
}

/* NX Studio writes NKSC_PARAM/NAME.nksc, and Capture One CaptureOne/SettingsNNN/NAME.cos. Returns
 * the ctime of such a file, or 0. */
static int64_t settings_time_ns(const char *photo)
{
    const char *name = ica_photo_name(photo);
    int n_folder = (int)(name - photo);
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%.*sNKSC_PARAM/%s.nksc", n_folder, photo, name);
    int64_t found = ica_file_stamp(path).ctime_ns;
    (void)snprintf(path, sizeof path, "%.*sCaptureOne", n_folder, photo);
    DIR *versions = opendir(path);
    for (const struct dirent *entry; versions && !found && (entry = readdir(versions));) {
        (void)snprintf(path, sizeof path, "%.*sCaptureOne/%s/%s.cos", n_folder, photo,
                       entry->d_name, name);
        found = ica_file_stamp(path).ctime_ns;
    }
    if (versions) {
        (void)closedir(versions);
    }
    return found;
}

static unsigned unseen_in(const char *path)
{
    struct ica_buffer file;
    ica_buffer_init(&file, MAX_FILE_BYTES);
    unsigned unseen = ica_file_read(path, &file, NULL) ? ICA_UNSEEN_MORE
                                                       : ica_unseen_content(file.data, file.size);
    ica_buffer_clear(&file);
    return unseen;
}

enum ica_status ica_copies_inspect(struct ica_result *result, const char *const paths[],
                                   bool verifies, struct ica_error *err)
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    struct ica_companions companions = {0};
    if (found->n_sets == 0) {
        return ICA_OK;
    }
    const char **images = ica_array_new(result->n_images, sizeof *images);
    if (!images) {
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < result->n_images; i++) {
        images[i] = paths[result->images[i].source];
    }
    enum ica_status status = ica_companions_find(&companions, images, result->n_images, err);
    for (size_t s = 0; s < found->n_sets; s++) {
        for (size_t m = 0; m < found->sets[s].n_members && !status; m++) {
            size_t row = found->sets[s].members[m];
            struct ica_result_image *image = &result->images[row];
            struct ica_photo_set set = ica_related_files_of(&companions, images[row]);
            ica_copy_inspect(images[row], verifies ? image->sha256 : NULL, &image->copy);
            image->copy.is_annotated =
                ica_annotation_time_ns(images[row]) || settings_time_ns(images[row]);
            image->copy.is_in_library = ica_path_check_outside_library(images[row], NULL) != ICA_OK;
            if (!verifies && image->info.duration_ms) { /* equal fingerprints prove nothing */
                image->copy.is_changed = ica_file_hash(images[row], image->sha256, NULL) != ICA_OK;
            } else if (!verifies) { /* a collection has stored this */
                image->copy.unseen = unseen_in(images[row]);
            }
            status = hash_companions(&set, &image->copy, err);
        }
    }
    ica_companions_clear(&companions);
    free(images);
    return status;
}

/* ---- Traits ---- */

/* An unrecognised sidecar is assumed to come from a photo editor. */
static unsigned traits_from_sidecar(const struct ica_fact_readers *readers, const char *path,
                                    const char *suffix)
{
    bool is_xmp = strcasecmp(suffix, ".xmp") == 0;
    unsigned traits = ICA_TRAIT_EDITED;
    struct ica_takeout_facts takeout;
    struct ica_buffer content;
    ica_buffer_init(&content, ICA_MAX_SIDECAR_BYTES);
    bool is_read =
        (is_xmp || strcasecmp(suffix, ".json") == 0) && !ica_file_read(path, &content, NULL);
    if (is_read && is_xmp) {
        struct ica_image_info info = {0};
        char *notes = NULL;
        readers->sidecar->read(content.data, content.size, &info, &notes);
        traits = ica_photo_traits(&info.facts, "");
        free(notes);
    } else if (is_read && readers->takeout(content.data, content.size, &takeout)) {
        traits = takeout.traits;
    }
    ica_buffer_clear(&content);
    return traits;
}

static unsigned traits_of_set(const struct ica_fact_readers *readers,
                              const struct ica_photo_set *set)
{
    unsigned traits =
        (settings_time_ns(set->paths[0]) ? ICA_TRAIT_EDITED : 0U) |
        (ica_annotation_time_ns(set->paths[0]) ? ICA_TRAIT_DESCRIBED : 0U) |
        (ica_path_check_outside_library(set->paths[0], NULL) ? ICA_TRAIT_IN_LIBRARY : 0U);
    for (size_t i = 1; i < set->n; i++) {
        const char *suffix = strrchr(set->paths[i], '.');
        if (ica_companion_is_video(set->paths[i])) {
            traits |= ICA_TRAIT_VIDEO;
        } else if (suffix && ica_suffix_is_of_sidecar(suffix)) {
            traits |= traits_from_sidecar(readers, set->paths[i], suffix);
        }
    }
    return traits;
}

enum ica_status ica_related_files_inspect(const struct ica_fact_readers *readers,
                                          const char *const paths[], const bool is_wanted[],
                                          size_t n, unsigned traits[], struct ica_error *err)
{
    struct ica_companions companions = {0};
    enum ica_status status = ica_companions_find(&companions, paths, n, err);
    for (size_t i = 0; i < n && !status; i++) {
        if (is_wanted[i]) {
            const struct ica_photo_set set = ica_related_files_of(&companions, paths[i]);
            traits[i] |= traits_of_set(readers, &set);
        }
    }
    ica_companions_clear(&companions);
    return status;
}

bool ica_photo_is_marked_since(const struct ica_fact_readers *readers,
                               const struct ica_photo_set *set, unsigned own_traits,
                               int64_t since_ns)
{
    const char *photo = set->paths[0];
    bool is_marked = settings_time_ns(photo) > since_ns || ica_annotation_time_ns(photo) > since_ns;
    for (size_t i = 0; i < set->n && !is_marked; i++) {
        const char *suffix = strrchr(set->paths[i], '.');
        unsigned traits = i == 0 ? own_traits
                          : suffix && ica_suffix_is_of_sidecar(suffix)
                              ? traits_from_sidecar(readers, set->paths[i], suffix)
                              : 0;
        is_marked =
            (traits & ICA_PROTECTING_TRAITS) && ica_file_stamp(set->paths[i]).ctime_ns > since_ns;
    }
    return is_marked;
}
