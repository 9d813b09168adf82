/* SPDX-License-Identifier: Apache-2.0 */
/* Inspects near-duplicates on disk, with their companion files (such as sidecars). Traits are flags
 * for what those files reveal about a photo, such as that it was edited. */
#include "exports/copy_inspection.h"

#include <dirent.h>
#include <glob.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "application/media/media_file.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/image/unseen_content.h"
#include "exports/companions.h"
#include "exports/confined_path.h"

/* ---- Annotations ----
 * The files in which a dataset keeps an image's boxes, masks or captions: a file with the image's
 * stem, beside it or in a parallel folder (YOLO, VOC), or a list nearby that mentions the image
 * (COCO). None is parsed. Names are tried rather than folders listed, because a dataset's folders
 * are huge. */

#define ANNOTATION_LEVELS 4 /* reaches the top of images/SPLIT/CLASS/ */
#define MAX_LIST_BYTES    ((size_t)1 << 20)
#define MAX_LISTS         32 /* more than these are files of single images */

#define LABEL_SUFFIXES ".xml,.XML,.csv,.yaml,.yml,.pts,.mat,.npy,.npz,.geojson"
#define SUFFIXES       ".txt,.TXT,.caption," LABEL_SUFFIXES
#define FOLDERS                                                                                    \
    "{labels,Labels,label,label_2,labelTxt,annotations,Annotations,annotation,ann,masks,Masks,"    \
    "mask,gt,SegmentationClass}/"
#define LISTS                                                                                      \
    "{{annotations,_annotations,_annotations.coco,coco,instances,labels,via_region_data}.{json,"   \
    "csv,xml},metadata.{csv,jsonl},{annotations,Annotations}/*.json}"

/* The first `length` bytes of a path, as a pattern that matches only them. */
static const char *quote_for_glob(char out[2 * PATH_MAX], const char *path, size_t length)
{
    char *end = out;
    for (size_t i = 0; i < length; i++) {
        if (strchr("\\*?[]{},", path[i])) {
            *end++ = '\\';
        }
        *end++ = path[i];
    }
    *end = 0;
    return out;
}

/* A list that is too long or cannot be read may mention any image. */
static bool may_mention(const char *list, const char *name)
{
    struct ica_buffer text = {.max_bytes = MAX_LIST_BYTES};
    bool found =
        ica_file_read(list, &text, NULL) || memmem(text.data, text.size, name, strlen(name));
    ica_buffer_clear(&text);
    return found;
}

/* The existing paths that begin with `length` bytes of `path` and end with the pattern `ending`. */
static glob_t find_paths(const char *path, size_t length, const char *ending)
{
    char quoted[2 * PATH_MAX];
    char pattern[3 * PATH_MAX];
    glob_t found = {0};
    (void)snprintf(pattern, sizeof pattern, "%s%s", quote_for_glob(quoted, path, length), ending);
    (void)glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found);
    return found;
}

/* Raise `*latest_ns` by the files, or with a `name` by those that mention it. Frees `files`. */
static void note_times(glob_t files, const char *name, int64_t *latest_ns)
{
    for (size_t i = 0; i < files.gl_pathc && i < MAX_LISTS; i++) {
        int64_t time_ns = ica_file_stamp(files.gl_pathv[i]).ctime_ns;
        if (time_ns > *latest_ns && (!name || may_mention(files.gl_pathv[i], name))) {
            *latest_ns = time_ns;
        }
    }
    globfree(&files);
}

/* For the `rest` "a/b/c.jpg", try a/b/c, b/c and c below `folder`, with and without ".jpg". */
static void note_namesakes(const char *folder, const char *rest, const char *suffixes,
                           int64_t *latest_ns)
{
    const char *dot = strrchr(ica_path_name(rest), '.');
    for (const char *slash = rest; slash; rest = slash ? slash + 1 : rest) {
        char path[PATH_MAX];
        if (snprintf(path, sizeof path, "%s%s", folder, rest) < PATH_MAX) {
            note_times(find_paths(path, strlen(path), suffixes), NULL, latest_ns);
            note_times(find_paths(path, strlen(path) - (dot ? strlen(dot) : 0), suffixes), NULL,
                       latest_ns);
        }
        slash = strchr(rest, '/');
    }
}

enum annotations {
    TEXTS,
    UNRELATED_FILES, /* labels and masks, but not the captions that are copied with an image */
    ALL_WITH_LISTS,
};

/* When an annotation of the image at `path` last changed (its ctime, in nanoseconds since the
 * epoch); 0 if it has none. */
static int64_t latest_annotation_ns(const char *path, enum annotations kinds)
{
    const char *name = ica_path_name(path);
    char folder[PATH_MAX];
    int64_t latest_ns = 0;
    (void)snprintf(folder, sizeof folder, "%.*s", (int)(name - path), path);
    note_namesakes(folder, name,
                   kinds == TEXTS             ? "{" SUFFIXES "}"
                   : kinds == UNRELATED_FILES ? "{" LABEL_SUFFIXES ",_mask.png}"
                                              : "{" SUFFIXES ",_mask.png}",
                   &latest_ns);
    for (size_t length = strlen(folder) + 1, level = 0;
         level < ANNOTATION_LEVELS && length-- > 0;) {
        if (length > 0 ? path[length - 1] != '/' : *path == '/') {
            continue;
        }
        glob_t parallel = find_paths(path, length, FOLDERS);
        for (size_t i = 0; i < parallel.gl_pathc; i++) {
            note_namesakes(parallel.gl_pathv[i], path + length,
                           kinds == TEXTS ? "{" SUFFIXES ",.json}"
                                          : "{" SUFFIXES ",.json,_mask.png,.png,.tif}",
                           &latest_ns);
        }
        globfree(&parallel);
        if (kinds == ALL_WITH_LISTS) {
            note_times(find_paths(path, length, LISTS), name, &latest_ns);
        }
        level++;
    }
    return latest_ns;
}

static int64_t annotation_time_ns(const char *path)
{
    return latest_annotation_ns(path, ALL_WITH_LISTS);
}

bool ica_has_annotation_files(const char *path)
{
    return latest_annotation_ns(path, TEXTS) != 0;
}

bool ica_leaves_annotation_files(const char *path)
{
    return latest_annotation_ns(path, UNRELATED_FILES) != 0;
}

/* ---- Copies ---- */

#define MAX_FILE_BYTES ((size_t)256 << 20)

void ica_copy_inspect(const char *path, const char *sha256, struct ica_copy_facts *out)
{
    struct stat st = {0};
    char real[PATH_MAX];
    bool is_there = stat(path, &st) == 0;
    out->device = st.st_dev;
    out->inode = st.st_ino;
    out->is_link =
        sha256 ? realpath(path, real) && strcmp(real, path) != 0 : ica_path_is_link(path);
    out->is_changed =
        sha256 && !out->is_untouched && (!is_there || !ica_media_file_has_hash(path, sha256));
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
        if (ica_path_is_link(set->paths[i]) ||
            ica_file_hash(set->paths[i], out->companions[i - 1], NULL)) {
            out->companions[i - 1][0] = 0;
        }
    }
    return ICA_OK;
}

/* NX Studio writes NKSC_PARAM/NAME.nksc, and Capture One CaptureOne/SettingsNNN/NAME.cos. Returns
 * the ctime of such a file, or 0. */
static int64_t settings_time_ns(const char *photo)
{
    const char *name = ica_path_name(photo);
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
    struct ica_buffer file = {.max_bytes = MAX_FILE_BYTES};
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
                annotation_time_ns(images[row]) || settings_time_ns(images[row]);
            image->copy.is_in_library = ica_path_check_outside_library(images[row], NULL) != ICA_OK;
            if (!verifies && !ica_media_hash_is_whole(&image->info)) {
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
    struct ica_buffer content = {.max_bytes = ICA_MAX_SIDECAR_BYTES};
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
        (annotation_time_ns(set->paths[0]) ? ICA_TRAIT_DESCRIBED : 0U) |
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
    bool is_marked = settings_time_ns(photo) > since_ns || annotation_time_ns(photo) > since_ns;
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
