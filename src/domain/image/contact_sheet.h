/* SPDX-License-Identifier: Apache-2.0 */
/* A contact sheet: numbered rows of small images on one picture. */
#ifndef ICA_DOMAIN_IMAGE_CONTACT_SHEET_H
#define ICA_DOMAIN_IMAGE_CONTACT_SHEET_H

#include "domain/image/pixels.h"

/* Neither side of a sheet is longer. Most vision-language models shrink a larger picture. */
#define ICA_SHEET_SIDE 1536

struct ica_contact_sheet {
    struct ica_pixels pixels; /* to be cleared by the caller */
    size_t per_row;           /* images */
    size_t n_columns;         /* rows stand side by side in so many columns, read like a text */
    uint32_t cell;            /* the side of an image's square */
};

/* An empty sheet of 1 to 100 rows with 1 to 8 images each, which are as large as fits, but at most
 * `max_cell`. ICA_ENOMEM. */
enum ica_status ica_sheet_init(struct ica_contact_sheet *sheet, size_t n_rows, size_t per_row,
                               uint32_t max_cell, struct ica_error *err) ICA_MUST_CHECK;

/* Write the number at the start of a row. */
void ica_sheet_label(struct ica_contact_sheet *sheet, size_t row, size_t number);

/* Write a number in place of a row's images. */
void ica_sheet_write(struct ica_contact_sheet *sheet, size_t row, size_t number);

/* Scale the RGB `image` to the cell at `place` of a row. ICA_ENOMEM. */
enum ica_status ica_sheet_put(struct ica_contact_sheet *sheet, size_t row, size_t place,
                              const struct ica_pixels *image, struct ica_error *err) ICA_MUST_CHECK;

/* Copy all of `from` into `to`, which must have room for it there. Both are RGB. */
void ica_pixels_paste(struct ica_pixels *to, uint32_t x, uint32_t y, const struct ica_pixels *from);

#endif
