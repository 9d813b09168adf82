/* SPDX-License-Identifier: Apache-2.0 */
/* The sections of a Photoshop file (Adobe Photoshop File Formats Specification). */
#ifndef ICA_ADAPTERS_CODECS_PSD_PSD_FILE_H
#define ICA_ADAPTERS_CODECS_PSD_PSD_FILE_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

#define ICA_PSD_PALETTE_COLOURS 256

enum ica_psd_mode {
    ICA_PSD_BITMAP = 0,
    ICA_PSD_GREY = 1,
    ICA_PSD_INDEXED = 2,
    ICA_PSD_RGB = 3,
    ICA_PSD_CMYK = 4,
    ICA_PSD_MULTICHANNEL = 7,
    ICA_PSD_DUOTONE = 8,
    ICA_PSD_LAB = 9,
};

/* A part of the file; empty if it is not there. */
struct ica_psd_part {
    const uint8_t *bytes;
    size_t size;
};

struct ica_psd {
    bool large; /* PSB, which has wider length fields */
    uint32_t width;
    uint32_t height;
    uint32_t channels; /* channel count of the merged picture */
    uint32_t depth;    /* bits of a sample: 1, 8, 16, 32 */
    enum ica_psd_mode mode;
    bool unmerged;               /* the merged picture was left out and is blank */
    bool transparent;            /* the channel after red, green and blue, or grey, is alpha */
    struct ica_psd_part palette; /* all reds, all greens, all blues */
    struct ica_psd_part icc;
    struct ica_psd_part exif;
    struct ica_psd_part xmp;
    uint32_t compression;
    struct ica_psd_part pixels;
};

/* Whether a file begins with Photoshop's signature. */
bool ica_psd_sniff(const uint8_t *bytes, size_t size);

/* Find the parts of a file; they point into `bytes`. Fails with ICA_ECORRUPT, which leaves `psd`
 * undefined. */
enum ica_status ica_psd_open(struct ica_psd *psd, const uint8_t *bytes, size_t size,
                             struct ica_error *err);

/* The number of colour channels. */
uint32_t ica_psd_colours(const struct ica_psd *psd);

#endif
