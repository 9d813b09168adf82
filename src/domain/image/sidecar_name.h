/* SPDX-License-Identifier: Apache-2.0 */
/* File names of XMP sidecars. */
#ifndef ICA_DOMAIN_IMAGE_SIDECAR_NAME_H
#define ICA_DOMAIN_IMAGE_SIDECAR_NAME_H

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
