/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/codecs/psd/psd_rows.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

enum compression {
    RAW,
    PACK_BITS, /* behind a table of the rows' lengths */
};

static enum ica_status ends_early(struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's picture ends early.");
}

static size_t length_bytes(const struct ica_psd *psd)
{
    return psd->large ? 4 : 2;
}

/* Packed length of a row; rows of all channels are counted on. */
static size_t packed_length(const struct ica_psd *psd, uint64_t row)
{
    size_t width = length_bytes(psd);
    return (size_t)ica_psd_number(psd->pixels.bytes + row * width, width);
}

/* Where each channel begins, if the file has that much. */
static bool find_channels(struct ica_psd_rows *rows)
{
    const struct ica_psd *psd = rows->psd;
    uint64_t size = psd->pixels.size;
    if (psd->compression == RAW) {
        for (uint32_t c = 0; c < rows->n; c++) {
            rows->offset[c] = (size_t)((uint64_t)c * psd->height * rows->row_bytes);
        }
        return (uint64_t)rows->n * psd->height * rows->row_bytes <= size;
    }
    uint64_t table = (uint64_t)psd->channels * psd->height * length_bytes(psd);
    if (table > size) {
        return false;
    }
    uint64_t offset = table;
    for (uint64_t row = 0; row < (uint64_t)rows->n * psd->height; row++) {
        if (row % psd->height == 0) {
            rows->offset[row / psd->height] = (size_t)offset;
        }
        offset += packed_length(psd, row);
    }
    return offset <= size;
}

enum ica_status ica_psd_rows_init(struct ica_psd_rows *rows, const struct ica_psd *psd, uint32_t n,
                                  struct ica_error *err)
{
    *rows = (struct ica_psd_rows){
        .psd = psd, .n = n, .row_bytes = (size_t)(((uint64_t)psd->width * psd->depth + 7) / 8)};
    ica_psd_curve_init(&rows->curve);
    if (psd->compression > PACK_BITS) {
        return ica_error_set(err, ICA_EUNAVAILABLE,
                             "The merged picture of this Photoshop file is packed in an unusual "
                             "way (%u), which cannot be read here.",
                             psd->compression);
    }
    if (!find_channels(rows)) {
        return ends_early(err);
    }
    rows->unpacked = ica_array_new(rows->row_bytes, 1);
    return rows->unpacked ? ICA_OK : ica_error_nomem(err, "a row of pixels");
}

void ica_psd_rows_clear(struct ica_psd_rows *rows)
{
    free(rows->unpacked);
    *rows = (struct ica_psd_rows){0};
}

/* Runs (a count, one byte) and plain pieces (a count, the bytes) fill the row. */
static bool unpack(const uint8_t *from, size_t size, uint8_t *to, size_t room)
{
    while (room > 0 && size > 1) {
        int8_t count = (int8_t)*from++;
        size--;
        if (count == -128) { /* nothing */
            continue;
        }
        size_t length = (size_t)(count < 0 ? 1 - count : 1 + count);
        size_t taken = count < 0 ? 1 : length;
        if (length > room || taken > size) {
            return false;
        }
        if (count < 0) {
            memset(to, *from, length);
        } else {
            memcpy(to, from, length);
        }
        from += taken;
        size -= taken;
        to += length;
        room -= length;
    }
    return room == 0;
}

/* The bytes of the next row of a channel; NULL if they are damaged. */
static const uint8_t *read_channel(struct ica_psd_rows *rows, uint32_t channel)
{
    const struct ica_psd *psd = rows->psd;
    const uint8_t *from = psd->pixels.bytes + rows->offset[channel];
    if (psd->compression == RAW) {
        rows->offset[channel] += rows->row_bytes;
        return from;
    }
    size_t length = packed_length(psd, (uint64_t)channel * psd->height + rows->row);
    rows->offset[channel] += length;
    return unpack(from, length, rows->unpacked, rows->row_bytes) ? rows->unpacked : NULL;
}

static uint8_t read_sample(const struct ica_psd_rows *rows, const uint8_t *row, uint32_t x)
{
    switch (rows->psd->depth) {
    case 1: /* 1 is ink */
        return row[x / 8] >> (7 - x % 8) & 1 ? 0 : 255;
    case 8:
        return row[x];
    case 16:
        return row[2 * x];
    default: {
        uint32_t bits = (uint32_t)ica_psd_number(row + 4 * (size_t)x, 4);
        float light;
        memcpy(&light, &bits, sizeof light);
        return ica_psd_encode(&rows->curve, (double)light);
    }
    }
}

enum ica_status ica_psd_rows_next(struct ica_psd_rows *rows, uint8_t *to, struct ica_error *err)
{
    for (uint32_t c = 0; c < rows->n; c++) {
        const uint8_t *row = read_channel(rows, c);
        if (!row) {
            return ica_error_set(err, ICA_ECORRUPT, "The Photoshop file's picture is damaged.");
        }
        for (uint32_t x = 0; x < rows->psd->width; x++) {
            to[(size_t)x * rows->n + c] = read_sample(rows, row, x);
        }
    }
    rows->row++;
    return ICA_OK;
}
