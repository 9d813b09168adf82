/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the copy of a HEIF file in which auxiliary images have one owner. It is as large as
 * the file, starts like it, and needs no second copy. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/heif/heif_references.h"

#define BOX_BYTES 8

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    uint8_t *copy = ica_heif_single_references(data, size);
    if (copy) {
        uint8_t *again = ica_heif_single_references(copy, size);
        if (again || memcmp(copy, data, BOX_BYTES) != 0) {
            abort();
        }
    }
    free(copy);
    return 0;
}
