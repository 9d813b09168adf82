/* SPDX-License-Identifier: Apache-2.0 */
/* Companions are the related files beside a photo: edit sidecars (IMG.xmp, IMG.JPG.xmp, IMG.AAE), a
 * Live Photo's video (IMG.MOV), a JPEG's raw file (IMG.CR2), a prompt or caption (IMG.txt) and
 * others. */
#ifndef ICA_EXPORTS_COMPANIONS_H
#define ICA_EXPORTS_COMPANIONS_H

#include <stddef.h>

#include "base/error.h"

/* Starts all zero. */
struct ica_companions {
    struct ica_beside {
        char *path;              /* owned */
        bool is_image;           /* one of the images themselves */
        bool has_left;           /* moved away; set by ica_companions_forget() */
        struct ica_beside *json; /* an image's JSON file from Takeout, or NULL */
        size_t n_users;          /* how many remaining images share this JSON file */
    } *items;                    /* sorted bytewise by path, so equal stems are adjacent */
    size_t n;
    size_t capacity;
};

#define ICA_MAX_COMPANIONS 15
#define ICA_MAX_SIBLINGS   3

/* A photo and its companions; strings are borrowed. */
struct ica_photo_set {
    const char *paths[1 + ICA_MAX_COMPANIONS];    /* the photo itself first */
    const char *suffixes[1 + ICA_MAX_COMPANIONS]; /* what follows the stem in each name */
    /* Equal for the same file, and valid for the whole run: its path, or an upload's hash. */
    const char *identities[1 + ICA_MAX_COMPANIONS];
    size_t n;
    const char *name;  /* the path that the photo is named after: its own, unless it was uploaded */
    size_t stem;       /* bytes of `name` before its extension */
    size_t marked;     /* the file whose stem has Apple's mark, IMG_O0001.AAE; 0 if there is none */
    bool has_siblings; /* other input images, or videos not proven to be its own, have its stem */
    const char *siblings[ICA_MAX_SIBLINGS]; /* the first of those images */
    size_t n_siblings;
    const char *shared_json; /* its file from Takeout, if that is another image's too; or NULL */
};

/* Whether the suffix, such as ".pp3", is that of an edit sidecar. */
bool ica_suffix_is_of_sidecar(const char *suffix);

bool ica_companion_is_video(const char *path);

/* Whether a file can belong to a photo, by its name. */
bool ica_may_be_companion(const char *path);

/* Find the companions of the images at `paths`. Unreadable folders are skipped. Fails with
 * ICA_ENOMEM. To be cleared even on failure. */
enum ica_status ica_companions_find(struct ica_companions *companions, const char *const paths[],
                                    size_t n, struct ica_error *err) ICA_MUST_CHECK;

/* The set of one of the input images. It never includes another input image, nor a video that is
 * known to share only its name. */
struct ica_photo_set ica_related_files_of(const struct ica_companions *companions,
                                          const char *path);

/* The set to read metadata from: its only XMP files are the photo's own, IMG.xmp and IMG.JPG.xmp,
 * not those of its raw file or of further versions. */
struct ica_photo_set ica_companions_of(const struct ica_companions *companions, const char *path);

/* The set of an uploaded image called `name`, of its file in the store and that of its sidecar,
 * which may be NULL. `sidecar_name` is `name`, or its stem, followed by ".xmp". */
struct ica_photo_set ica_photo_set_of_upload(const char *name, const char *file,
                                             const char *sidecar_name, const char *sidecar);

/* The path that file `i` of the set would have beside another `photo`. Owned; NULL when out of
 * memory. */
char *ica_companion_path(const struct ica_photo_set *set, size_t i, const char *photo);

/* Whether file `i` of the set may also belong to another image. */
bool ica_photo_set_shares(const struct ica_photo_set *set, size_t i);

/* The image at `path` has been moved away, and no longer shares files with others. */
void ica_companions_forget(struct ica_companions *companions, const char *path);

/* Whether ica_companions_forget() was called for the file at `path`, which may be a related one. */
bool ica_companions_has_left(const struct ica_companions *companions, const char *path);

/* Free everything and return to all zero. */
void ica_companions_clear(struct ica_companions *companions);

#endif
