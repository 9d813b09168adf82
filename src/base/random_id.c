/* SPDX-License-Identifier: Apache-2.0 */
/* Generates unguessable ids as hexadecimal strings. */
#include "base/random_id.h"

#include <stdio.h>
#include <sys/random.h>

void ica_random_id(char id[ICA_RANDOM_ID_SIZE])
{
    unsigned char bytes[(ICA_RANDOM_ID_SIZE - 1) / 2] = {0};
    (void)!getrandom(bytes, sizeof bytes, 0); /* so small a read is never short */
    for (size_t i = 0; i < sizeof bytes; i++) {
        (void)snprintf(id + 2 * i, 3, "%02x", bytes[i]);
    }
}
