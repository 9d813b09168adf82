/* SPDX-License-Identifier: Apache-2.0 */
/* Percent-encoding, as in URLs. */
#include "base/percent_encoding.h"

#include <ctype.h>
#include <stdlib.h>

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
