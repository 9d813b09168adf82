/* SPDX-License-Identifier: Apache-2.0 */
/* Percent-encoding, as in URLs. */
#include "base/percent_encoding.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum ica_status ica_percent_encode(struct ica_buffer *out, const char *text, bool is_path,
                                   struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (const unsigned char *c = (const unsigned char *)text; *c && !status; c++) {
        bool is_plain = (*c < 0x80 && isalnum(*c)) || strchr(is_path ? "-._~/" : "-._~", *c);
        status = is_plain ? ica_buffer_append(out, c, 1, err)
                          : ica_buffer_printf(out, err, "%%%02X", *c);
    }
    return status;
}

void ica_percent_decode(char *text)
{
    char *to = text;
    for (; *text; text++) {
        if (*text == '%' && isxdigit((unsigned char)text[1]) && isxdigit((unsigned char)text[2])) {
            *to++ = (char)strtol((const char[]){text[1], text[2], 0}, NULL, 16);
            text += 2;
        } else {
            *to++ = *text;
        }
    }
    *to = 0;
}
