/* SPDX-License-Identifier: Apache-2.0 */
/* HEIC and AVIF files are compared by their embedded thumbnails, which are softer than the main
 * image and may be stale. Where that could decide which copy goes, the main image is decoded. */
#ifndef ICA_APPLICATION_MEDIA_COPY_CONFIRMATION_H
#define ICA_APPLICATION_MEDIA_COPY_CONFIRMATION_H

#include "application/runs/run.h"

/* A file whose thumbnail shows its main image. Has no padding, so that it can be stored. */
struct ica_confirmed_copy {
    char sha256[ICA_SHA256_TEXT_SIZE - 1];
    double sharpness; /* measured on the main image */
};

/* Starts all zero. */
struct ica_confirmed_copies {
    struct ica_confirmed_copy *items; /* owned; sorted by hash */
    size_t n;
};

/* Give such near-duplicates the sharpness of their main image. One whose main image looks different
 * or cannot be read counts as visually distinct, and so is kept. `files` may be NULL. Files in
 * `known` are not decoded, and newly confirmed ones are added to it. Fails with ICA_ECANCELLED,
 * ICA_ENOMEM. */
enum ica_status ica_copies_confirm(struct ica_result *result, const struct ica_engine *engine,
                                   struct ica_file_source *files,
                                   struct ica_confirmed_copies *known,
                                   const struct ica_monitor *monitor,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
