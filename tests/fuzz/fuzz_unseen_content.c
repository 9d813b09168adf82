/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the structure of an image file. Every walk ends, and stays inside the file. */
#include "domain/image/unseen_content.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    (void)ica_unseen_content(data, size);
    return 0;
}
