/* SPDX-License-Identifier: Apache-2.0 */
/* QR codes (ISO/IEC 18004) of short texts, such as an address: versions 1 to 5, error correction L.
 */
#ifndef ICA_CLI_QR_CODE_H
#define ICA_CLI_QR_CODE_H

#include <stdbool.h>
#include <stddef.h>

#define ICA_MAX_QR_BYTES 106 /* longest text that can be encoded */
#define ICA_MAX_QR_SIDE  37

struct ica_qr_code {
    size_t side;                                 /* in modules */
    bool dark[ICA_MAX_QR_SIDE][ICA_MAX_QR_SIDE]; /* row, column */
};

/* False if the text is too long. */
bool ica_qr_code_make(const char *text, struct ica_qr_code *code);

#endif
