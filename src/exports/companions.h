/* SPDX-License-Identifier: Apache-2.0 */
/* What belongs to a photo and lies beside it: what was done to it (IMG.xmp, IMG.JPG.xmp, IMG.AAE),
 * the film of a Live Photo (IMG.MOV), the camera's own data of a JPEG (IMG.CR2) and others that
 * docs/files.md lists. */
#ifndef ICA_EXPORTS_COMPANIONS_H
#define ICA_EXPORTS_COMPANIONS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

/* Starts all zero. */
struct ica_companions {
    struct ica_beside {
        char *path;    /* owned */
        bool is_image; /* one of the images themselves */
        bool has_left; /* ica_companions_forget() */
    } * items;         /* by the bytes of their paths: what has one stem is side by side */
    size_t n;
    size_t capacity;
};

#define ICA_MAX_COMPANIONS 15

/* A photo and what belongs to it; borrowed. */
struct ica_photo_set {
    const char *paths[1 + ICA_MAX_COMPANIONS];    /* the photo itself first */
    const char *suffixes[1 + ICA_MAX_COMPANIONS]; /* what follows the stem in each name */
    /* Equal for the same file, and valid for the whole run: its path, or an upload's hash. */
    const char *identities[1 + ICA_MAX_COMPANIONS];
    size_t n;
    const char *name;  /* the path that the photo is named after: its own, unless it was uploaded */
    size_t stem;       /* bytes of `name` before its extension */
    size_t marked;     /* the file whose stem has Apple's mark, IMG_O0001.AAE; 0 if there is none */
    bool has_siblings; /* others of the images belong to it as well */
};

/* Whether files with that suffix, such as ".pp3", say what was done to a photo. */
bool ica_suffix_is_of_sidecar(const char *suffix);

bool ica_companion_is_video(const char *path);

/* Look at the folders of the images at `paths` for what belongs to them; a folder that cannot be
 * read has nothing. ICA_ENOMEM. To be cleared whatever is returned. */
enum ica_status ica_companions_find(struct ica_companions *companions, const char *const paths[],
                                    size_t n, struct ica_error *err) ICA_MUST_CHECK;

/* The set of one of these images. Images themselves are in no set but their own. */
struct ica_photo_set ica_related_files_of(const struct ica_companions *companions,
                                          const char *path);

/* The same for reading facts: its only XMP files are the photo's own, IMG.xmp and IMG.JPG.xmp, not
 * those of its raw file or of further versions. */
struct ica_photo_set ica_companions_of(const struct ica_companions *companions, const char *path);

/* The set of an uploaded image called `name`, of its file in the store and that of its sidecar,
 * which may be NULL. `sidecar_name` is `name`, or its stem, followed by ".xmp". */
struct ica_photo_set ica_photo_set_of_upload(const char *name, const char *file,
                                             const char *sidecar_name, const char *sidecar);

/* Whether file `i` of the set may also belong to another image. */
bool ica_photo_set_shares(const struct ica_photo_set *set, size_t i);

/* The image at `path` has been moved away, and no longer shares files with others. */
void ica_companions_forget(struct ica_companions *companions, const char *path);

/* Free everything and return to all zero. */
void ica_companions_clear(struct ica_companions *companions);

#endif
