/* SPDX-License-Identifier: Apache-2.0 */
/* What file names say about photos and their sidecars. */
#ifndef ICA_DOMAIN_IMAGE_PHOTO_NAME_H
#define ICA_DOMAIN_IMAGE_PHOTO_NAME_H

#include <stddef.h>

/* ---- Related photos ----
 * Infers from file names how photos are related. Folders in a path are ignored. */

/* Whether the suffix is one that the video of a Live Photo or motion photo has. */
bool ica_is_motion_name(const char *path);

/* The length of the part that a photo's path shares with its video's: without the suffix, and
 * without the "_HEVC" of iCloud's downloads. */
size_t ica_photo_stem_length(const char *path);

/* Whether the name is one that programs give to edits: IMG_E0001.JPG, a-edited.jpg. */
bool ica_photo_name_is_edit(const char *path);

/* Whether a scanner has named it as the back of a print. */
bool ica_photo_name_is_back(const char *path);

/* Whether they are named as versions of one shot: IMG_1.CR2, IMG_1.JPG, IMG_E1.JPG, IMG_1-edit.jpg.
 */
bool ica_photo_names_are_versions(const char *a, const char *b);

/* Whether they differ in digits only, as a camera numbers its frames: IMG_0009.JPG, IMG_0010.JPG.
 */
bool ica_photo_names_are_serial(const char *a, const char *b);

/* ---- File names of XMP sidecars ---- */

enum ica_sidecar_naming {
    ICA_SIDECAR_OF_FILE, /* IMG.JPG.xmp: digiKam, darktable, immich */
    ICA_SIDECAR_OF_NAME, /* IMG.xmp: Lightroom, Camera Raw; immich reads it as well */
    ICA_N_SIDECAR_NAMINGS,
};

/* The path of the sidecar of the photo at `path`, to be freed by the caller. Programs that know
 * both names look for them in the order of the enum. NULL when out of memory. */
char *ica_sidecar_path(const char *path, enum ica_sidecar_naming naming);

/* How a sidecar is named after its photo. */
enum ica_sidecar_naming ica_sidecar_naming_of(const char *sidecar);

#endif
