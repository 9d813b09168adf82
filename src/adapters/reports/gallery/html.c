/* SPDX-License-Identifier: Apache-2.0 */
/* Text and images as parts of an HTML page. */
#include "adapters/reports/gallery/html.h"

#include <string.h>

#include "base/base64.h"

#define SPECIAL                                                                                    \
    "&<>\"'"                                                                                       \
    "\x01\x02\x03\x04\x05\x06\x07\x08\x0B\x0C\x0D\x0E\x0F\x10\x11\x12\x13\x14\x15\x16\x17\x18\x19" \
    "\x1A"                                                                                         \
    "\x1B\x1C\x1D\x1E\x1F\x7F"

static const char *entity(char c)
{
    switch (c) {
    case '&':
        return "&amp;";
    case '<':
        return "&lt;";
    case '>':
        return "&gt;";
    case '"':
        return "&quot;";
    case '\'':
        return "&#39;";
    default: /* a control character, which HTML does not know */
        return "\xEF\xBF\xBD";
    }
}

enum ica_status ica_html_append_text(struct ica_buffer *out, const char *text,
                                     struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (*text && !status) {
        size_t length = strcspn(text, SPECIAL);
        status = ica_buffer_append(out, text, length, err);
        text += length;
        if (*text && !status) {
            status = ica_buffer_append_text(out, entity(*text++), err);
        }
    }
    return status;
}

enum ica_status ica_html_append_jpeg(struct ica_buffer *out, const struct ica_buffer *jpeg,
                                     struct ica_error *err)
{
    return ica_base64_append_url(out, "image/jpeg", jpeg->data, jpeg->size, err);
}
