/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/image/contact_sheet.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/image/resize.h"

#define LABEL_WIDTH 48
#define CELL_GAP    3
#define ROW_GAP     10 /* the black band between rows */
#define MIN_CELL    24 /* a label must fit beside it */

#define BLACK 0
#define GREY  200 /* behind the images, so that white and black ones both show their edges */
#define WHITE 255

#define DIGIT_WIDTH  5
#define DIGIT_HEIGHT 7

/* One byte per line of a digit; bit 4 is its leftmost dot. */
static const uint8_t digits[10][DIGIT_HEIGHT] = {
    {0x0E, 0x11, 0x11, 0x11, 0x11, 0x11, 0x0E}, {0x04, 0x0C, 0x04, 0x04, 0x04, 0x04, 0x0E},
    {0x0E, 0x11, 0x01, 0x02, 0x04, 0x08, 0x1F}, {0x1E, 0x01, 0x01, 0x0E, 0x01, 0x01, 0x1E},
    {0x02, 0x06, 0x0A, 0x12, 0x1F, 0x02, 0x02}, {0x1F, 0x10, 0x1E, 0x01, 0x01, 0x11, 0x0E},
    {0x06, 0x08, 0x10, 0x1E, 0x11, 0x11, 0x0E}, {0x1F, 0x01, 0x02, 0x04, 0x08, 0x08, 0x08},
    {0x0E, 0x11, 0x11, 0x0E, 0x11, 0x11, 0x0E}, {0x0E, 0x11, 0x11, 0x0F, 0x01, 0x02, 0x0C},
};

struct area {
    size_t x;
    size_t y;
    size_t width;
    size_t height;
};

static void fill(struct ica_pixels *pixels, struct area area, uint8_t grey)
{
    for (size_t y = area.y; y < area.y + area.height; y++) {
        memset(ica_pixels_row(pixels, (uint32_t)y) + area.x * ICA_PIXELS_RGB, grey,
               area.width * ICA_PIXELS_RGB);
    }
}

/* Black on white, centred, and as large as fits. */
static void draw_number(struct ica_pixels *pixels, struct area area, size_t number)
{
    char text[24];
    size_t length = (size_t)snprintf(text, sizeof text, "%zu", number);
    size_t width = length * (DIGIT_WIDTH + 1) - 1;
    size_t dot = ica_size_min(area.width / (ica_size_max(width, 2 * DIGIT_WIDTH + 1) + 1),
                              area.height / (DIGIT_HEIGHT + 1));
    size_t left = area.x + (area.width - width * dot) / 2;
    size_t top = area.y + (area.height - DIGIT_HEIGHT * dot) / 2;
    fill(pixels, area, WHITE);
    for (size_t i = 0; i < length; i++, left += (DIGIT_WIDTH + 1) * dot) {
        for (size_t y = 0; y < DIGIT_HEIGHT; y++) {
            for (size_t x = 0; x < DIGIT_WIDTH; x++) {
                if (digits[text[i] - '0'][y] >> (DIGIT_WIDTH - 1 - x) & 1) {
                    fill(pixels, (struct area){left + x * dot, top + y * dot, dot, dot}, BLACK);
                }
            }
        }
    }
}

static size_t row_width(const struct ica_contact_sheet *sheet)
{
    return LABEL_WIDTH + sheet->per_row * (CELL_GAP + sheet->cell);
}

static struct area row_area(const struct ica_contact_sheet *sheet, size_t row)
{
    return (struct area){row % sheet->n_columns * (row_width(sheet) + ROW_GAP),
                         row / sheet->n_columns * (sheet->cell + ROW_GAP), row_width(sheet),
                         sheet->cell};
}

/* The largest cell with which the rows fit in that many columns; 0 if they do not. */
static size_t largest_cell(size_t n_rows, size_t per_row, size_t n_columns)
{
    size_t width = (ICA_SHEET_SIDE + ROW_GAP) / n_columns;
    size_t height = (ICA_SHEET_SIDE + ROW_GAP) / ((n_rows + n_columns - 1) / n_columns);
    size_t frame = ROW_GAP + LABEL_WIDTH + per_row * CELL_GAP;
    return width > frame && height > ROW_GAP
               ? ica_size_min((width - frame) / per_row, height - ROW_GAP)
               : 0;
}

enum ica_status ica_sheet_init(struct ica_contact_sheet *sheet, size_t n_rows, size_t per_row,
                               uint32_t max_cell, struct ica_error *err)
{
    *sheet = (struct ica_contact_sheet){.per_row = per_row, .n_columns = 1};
    for (size_t n_columns = 1; n_columns <= n_rows; n_columns++) {
        size_t cell = ica_size_min(largest_cell(n_rows, per_row, n_columns),
                                   ica_size_max(max_cell, MIN_CELL));
        if (cell > sheet->cell) {
            sheet->cell = (uint32_t)cell;
            sheet->n_columns = n_columns;
        }
    }
    const struct area right = row_area(sheet, sheet->n_columns - 1);
    const struct area all = {.width = right.x + right.width,
                             .height = row_area(sheet, n_rows - 1).y + sheet->cell};
    enum ica_status status = ica_pixels_init(&sheet->pixels, (uint32_t)all.width,
                                             (uint32_t)all.height, ICA_PIXELS_RGB, err);
    if (status) {
        return status;
    }
    fill(&sheet->pixels, all, BLACK);
    for (size_t row = 0; row < n_rows; row++) {
        fill(&sheet->pixels, row_area(sheet, row), GREY);
    }
    return ICA_OK;
}

void ica_sheet_label(struct ica_contact_sheet *sheet, size_t row, size_t number)
{
    struct area area = row_area(sheet, row);
    area.width = LABEL_WIDTH;
    draw_number(&sheet->pixels, area, number);
}

void ica_sheet_write(struct ica_contact_sheet *sheet, size_t row, size_t number)
{
    struct area area = row_area(sheet, row);
    area.x += LABEL_WIDTH + CELL_GAP;
    area.width -= LABEL_WIDTH + CELL_GAP;
    draw_number(&sheet->pixels, area, number);
}

void ica_pixels_paste(struct ica_pixels *to, uint32_t x, uint32_t y, const struct ica_pixels *from)
{
    for (uint32_t line = 0; line < from->height; line++) {
        memcpy(ica_pixels_row(to, y + line) + (size_t)x * ICA_PIXELS_RGB,
               ica_pixels_row(from, line), ica_pixels_row_bytes(from));
    }
}

enum ica_status ica_sheet_put(struct ica_contact_sheet *sheet, size_t row, size_t place,
                              const struct ica_pixels *image, struct ica_error *err)
{
    const struct ica_crop whole = {
        .short_side = sheet->cell, .size = sheet->cell, .rule = ICA_RESIZE_PAD};
    struct ica_pixels scaled = {0};
    enum ica_status status = ica_resize_crop(image, 1, whole, &scaled, err);
    if (!status) {
        const struct area area = row_area(sheet, row);
        size_t x = area.x + LABEL_WIDTH + place * (CELL_GAP + sheet->cell) + CELL_GAP;
        ica_pixels_paste(&sheet->pixels, (uint32_t)x + (sheet->cell - scaled.width) / 2,
                         (uint32_t)area.y + (sheet->cell - scaled.height) / 2, &scaled);
    }
    ica_pixels_clear(&scaled);
    return status;
}
