/* SPDX-License-Identifier: Apache-2.0 */
/* Writes an uncompressed TIFF 6.0: one directory, its out-of-line values, then one strip. */
#include "helpers/tiff_out.h"

#include <stdio.h>

#include "domain/image/exif.h"

#define MAX_ENTRIES 13
#define ENTRY_BYTES 12
#define FIRST_BYTES 10 /* the header and the number of entries */

enum type { BYTE = 1, SHORT = 3, LONG = 4, UNDEFINED = 7 };

struct entry {
    uint16_t tag;
    uint16_t type;
    uint32_t count;
    uint32_t value; /* the value, or its offset */
};

struct directory {
    struct entry entries[MAX_ENTRIES]; /* in the order of their tags */
    uint16_t n;
    uint32_t end; /* offset after the last out-of-line value */
};

static void add(struct directory *directory, uint16_t tag, enum type type, uint32_t count,
                uint32_t value)
{
    directory->entries[directory->n++] = (struct entry){tag, (uint16_t)type, count, value};
}

/* Add an entry with an out-of-line value. These values must be written in the same order. */
static void add_out_of_line(struct directory *directory, uint16_t tag, enum type type, size_t count,
                            size_t bytes)
{
    add(directory, tag, type, (uint32_t)count, directory->end);
    directory->end += (uint32_t)(bytes + bytes % 2);
}

static void write_out_of_line(const void *bytes, size_t size)
{
    (void)fwrite(bytes, 1, size, stdout);
    if (size % 2) {
        (void)putchar(0);
    }
}

void ica_tiff_out_begin(const struct ica_tiff_out *tiff)
{
    static const uint16_t bits[] = {8, 8, 8, 8};
    enum { RGB = 2, SEPARATED = 5, PREMULTIPLIED = 1, STRAIGHT = 2 };
    struct directory directory = {.end = FIRST_BYTES + MAX_ENTRIES * ENTRY_BYTES + 4};
    uint32_t pixels = (uint32_t)((uint64_t)tiff->width * tiff->height * tiff->samples);
    add(&directory, 256, LONG, 1, tiff->width);
    add(&directory, 257, LONG, 1, tiff->height);
    add_out_of_line(&directory, 258, SHORT, tiff->samples, tiff->samples * sizeof *bits);
    add(&directory, 259, SHORT, 1, 1); /* uncompressed */
    add(&directory, 262, SHORT, 1, tiff->inks ? SEPARATED : RGB);
    add(&directory, 273, LONG, 1, 0);
    struct entry *strip = &directory.entries[directory.n - 1];
    add(&directory, 277, SHORT, 1, tiff->samples);
    add(&directory, 279, LONG, 1, pixels);
    if (tiff->samples == 4 && !tiff->inks) {
        add(&directory, 338, SHORT, 1, tiff->premultiplied ? PREMULTIPLIED : STRAIGHT);
    }
    if (tiff->xmp) {
        add_out_of_line(&directory, 700, BYTE, tiff->xmp_bytes, tiff->xmp_bytes);
    }
    if (tiff->icc) {
        add_out_of_line(&directory, 34675, UNDEFINED, tiff->icc_bytes, tiff->icc_bytes);
    }
    if (tiff->exif) {
        add_out_of_line(&directory, ICA_EXIF_BLOCK_TAG, UNDEFINED, tiff->exif_bytes,
                        tiff->exif_bytes);
    }
    strip->value = directory.end;
    static const uint8_t nothing[MAX_ENTRIES * ENTRY_BYTES + 4];
    (void)fwrite("II*\0\10\0\0\0", 1, 8, stdout);
    (void)fwrite(&directory.n, sizeof directory.n, 1, stdout);
    (void)fwrite(directory.entries, ENTRY_BYTES, directory.n, stdout);
    (void)fwrite(nothing, 1, sizeof nothing - directory.n * ENTRY_BYTES, stdout);
    write_out_of_line(bits, tiff->samples * sizeof *bits);
    if (tiff->xmp) {
        write_out_of_line(tiff->xmp, tiff->xmp_bytes);
    }
    if (tiff->icc) {
        write_out_of_line(tiff->icc, tiff->icc_bytes);
    }
    if (tiff->exif) {
        write_out_of_line(tiff->exif, tiff->exif_bytes);
    }
}
