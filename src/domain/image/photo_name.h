/* SPDX-License-Identifier: Apache-2.0 */
/* Infers from file names how photos are related. Folders in a path are ignored. */
#ifndef ICA_DOMAIN_IMAGE_PHOTO_NAME_H
#define ICA_DOMAIN_IMAGE_PHOTO_NAME_H

#include <stdbool.h>

/* What follows the last slash. */
const char *ica_photo_name(const char *path);

/* Whether the name is one that programs give to edits: IMG_E0001.JPG, a-edited.jpg. */
bool ica_photo_name_is_edit(const char *path);

/* Whether they are named as versions of one shot: IMG_1.CR2, IMG_1.JPG, IMG_E1.JPG, IMG_1-edit.jpg.
 */
bool ica_photo_names_are_versions(const char *a, const char *b);

/* Whether they differ in digits only, as a camera numbers its frames: IMG_0009.JPG, IMG_0010.JPG.
 */
bool ica_photo_names_are_serial(const char *a, const char *b);

#endif
