/* SPDX-License-Identifier: Apache-2.0 */
/* Reads camera raw files without developing them. Nearly all have a TIFF structure and embed a JPEG
 * preview. */
#ifndef ICA_DOMAIN_IMAGE_RAW_PHOTO_H
#define ICA_DOMAIN_IMAGE_RAW_PHOTO_H

#include <stddef.h>
#include <stdint.h>

/* ---- JPEG dimensions ---- */

/* Width and height of an ordinary JPEG, baseline or progressive. False for anything else, including
 * the lossless JPEG in which raw photos store sensor data. */
bool ica_jpeg_size(const uint8_t *bytes, size_t size, uint32_t *width, uint32_t *height);

/* ---- Raw files ---- */

struct ica_raw_photo {
    bool has_jpeg_xl; /* DNG 1.7 */
    bool has_exif;    /* the file itself can be read with ica_exif_read() */
    uint32_t width;   /* size of the sensor data, as stored; 0 = unknown */
    uint32_t height;
    struct {
        const uint8_t *bytes; /* within the file; NULL if there is none */
        size_t size;
        uint32_t width;
        uint32_t height;
    } preview; /* the largest JPEG */
};

/* Whether the file is a raw photo. Only then is `photo` filled. */
bool ica_raw_photo_read(const uint8_t *bytes, size_t size, struct ica_raw_photo *photo);

/* Whether a preview of that size can stand for the photo: models take 224 to 384 pixels, and twice
 * that is as good as full size (see DETAIL in local_decoder.c). */
bool ica_raw_preview_suffices(uint32_t width, uint32_t height);

#endif
