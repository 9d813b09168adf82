/* SPDX-License-Identifier: Apache-2.0 */
/* Embeds the place name tables of data/places/, which tools/places/make_places.py writes. */
#include "domain/places/place_tables.h"

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__, "the tables are little-endian");
static_assert(sizeof(struct ica_town_row) == 20 && sizeof(struct ica_area_row) == 20,
              "rows have no padding");

/* Defines ica_NAME with the content of NAME.bin, and ica_NAME_bytes. The assembler copies the file
 * in an instant, where the compiler would take many seconds for an array. */
#define TABLE(name)                                                                                \
    __asm__(".pushsection .rodata\n"                                                               \
            ".globl ica_" name ", ica_" name "_bytes\n"                                            \
            ".type ica_" name ", STT_OBJECT\n"                                                     \
            ".type ica_" name "_bytes, STT_OBJECT\n"                                               \
            ".balign 4\n"                                                                          \
            "ica_" name "_bytes: .long 1f - ica_" name "\n"                                        \
            "ica_" name ": .incbin \"" ICA_PLACES_DIR "/" name ".bin\"\n"                          \
            "1: .popsection")

TABLE("town_rows");
TABLE("town_bands");
TABLE("area_rows");
TABLE("border_runs");
TABLE("border_rows");
TABLE("place_names");
TABLE("name_index");
TABLE("outline_rows");
TABLE("outline_bands");
TABLE("outline_points");
