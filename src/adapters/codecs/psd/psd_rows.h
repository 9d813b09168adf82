/* SPDX-License-Identifier: Apache-2.0 */
/* Rows of the merged picture, whose channels lie one after the other. */
#ifndef ICA_ADAPTERS_CODECS_PSD_PSD_ROWS_H
#define ICA_ADAPTERS_CODECS_PSD_PSD_ROWS_H

#include "adapters/codecs/psd/psd_colours.h"
#include "adapters/codecs/psd/psd_file.h"

#define ICA_PSD_MAX_ROW_CHANNELS 4

struct ica_psd_rows {
    const struct ica_psd *psd;
    uint32_t n;        /* channels that are read */
    size_t row_bytes;  /* of one channel, unpacked */
    uint8_t *unpacked; /* owned: one row of one channel */
    struct ica_psd_curve curve;
    uint32_t row; /* the next one */
    /* Where that row begins in each channel */
    size_t offset[ICA_PSD_MAX_ROW_CHANNELS];
};

/* Begin with the first row of the first `n` channels; to be cleared whatever is returned.
 * ICA_ECORRUPT, ICA_EUNAVAILABLE (a compression that Photoshop itself does not use here),
 * ICA_ENOMEM. */
enum ica_status ica_psd_rows_init(struct ica_psd_rows *rows, const struct ica_psd *psd, uint32_t n,
                                  struct ica_error *err);
void ica_psd_rows_clear(struct ica_psd_rows *rows);

/* The next row: `n` samples of 8 bits for each of its pixels. Those that come as light, with 32
 * bits, are encoded as sRGB's are. ICA_ECORRUPT. */
enum ica_status ica_psd_rows_next(struct ica_psd_rows *rows, uint8_t *to, struct ica_error *err);

#endif
