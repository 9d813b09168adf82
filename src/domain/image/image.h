/* SPDX-License-Identifier: Apache-2.0 */
/* What is known of an image file from its header. */
#ifndef ICA_DOMAIN_IMAGE_IMAGE_H
#define ICA_DOMAIN_IMAGE_IMAGE_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/photo_facts.h"

/* Limits on one image; the defaults serve the largest photos that phones take today. */
#define ICA_DEFAULT_MAX_PIXELS       256000000           /* width * height */
#define ICA_DEFAULT_MAX_DECODE_BYTES (UINT64_C(3) << 29) /* what one decoder may hold at once */
#define ICA_MAX_SIDE                 UINT32_C(65535)

/* The warning for an image marked `incomplete`. */
#define ICA_INCOMPLETE_NOTE "The file is truncated; the readable part was used."

#define ICA_ORIENTATION_UPRIGHT 1
#define ICA_TAKEN_AT_SIZE       20

/* What a sidecar says of a photo's stored pixels; 0 where it says nothing. */
struct ica_turn {
    uint32_t orientation; /* replaces the file's own */
    uint32_t width;
    uint32_t height;
};

struct ica_image_info {
    const char *format;   /* static, lower case: "jpeg", "png", "webp", ... */
    bool foreign;         /* not every browser shows the format */
    uint32_t width;       /* pixels as stored, before orientation */
    uint32_t height;      /* pixels as stored, before orientation */
    unsigned orientation; /* EXIF 1 to 8; 1 = upright, also when unknown */
    bool is_pre_turned;   /* for the decoder only: the codec gives pixels that are turned already */
    bool incomplete;      /* known after decoding: the end of the file is missing */
    uint64_t decode_bytes; /* memory that the codec needs besides the shrunk result */
    unsigned halvings;     /* times the codec can halve the image; each saves three quarters */
    uint32_t duration_ms;  /* 0 for a photo; at least 1 for a video */
    char taken_at[ICA_TAKEN_AT_SIZE]; /* local time, EXIF's "YYYY:MM:DD HH:MM:SS"; or "" */
    struct ica_photo_facts facts;
};

#endif
