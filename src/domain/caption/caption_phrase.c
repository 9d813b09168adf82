/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/caption/caption_text.h"

#include <stdbool.h>
#include <string.h>

#include "base/text.h"

/* Append `more`, cut after a word if there is no room for all of it. False if it was cut. */
static bool append(char *text, size_t size, const char *more)
{
    size_t used = strlen(text);
    size_t length = ica_text_cut(more, size - 1 - used);
    bool whole = more[length] == 0;
    while (!whole && length > 0 && more[length] != ' ') {
        length--;
    }
    if (!whole && length == 0 && used == 0) {
        length = ica_text_cut(more, size - 1); /* a single long word */
    }
    memcpy(text + used, more, length);
    text[used + length] = 0;
    return whole;
}

void ica_captions_join(const char *const captions[], size_t n, char *text, size_t size)
{
    text[0] = 0;
    bool whole = true;
    for (size_t i = 0; i < n && whole; i++) {
        size_t used = strlen(text);
        whole = i == 0 || append(text, size, ICA_CAPTION_SEPARATOR);
        size_t begin = strlen(text);
        whole = whole && append(text, size, captions[i]);
        if (!whole && strlen(text) == begin) {
            text[used] = 0; /* no room for a word behind the separator */
        }
    }
}
