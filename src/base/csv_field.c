/* SPDX-License-Identifier: Apache-2.0 */
/* Writes one CSV field (RFC 4180). An apostrophe guards text that a spreadsheet would run as a
 * formula. */
#include "base/csv_field.h"

#include <string.h>

bool ica_csv_is_guarded(const char *text)
{
    return *text && strchr("=+-@\t\r\n", *text);
}

enum ica_status ica_csv_append_field(struct ica_buffer *out, const char *text,
                                     struct ica_error *err)
{
    const char *guard = ica_csv_is_guarded(text) ? "'" : "";
    if (!strpbrk(text, ",\"\r\n")) {
        return ica_buffer_printf(out, err, "%s%s", guard, text);
    }
    enum ica_status status = ica_buffer_printf(out, err, "\"%s", guard);
    while (*text && !status) {
        size_t length = strcspn(text, "\"");
        status = ica_buffer_append(out, text, length, err);
        if (!status && text[length]) {
            status = ica_buffer_append_text(out, "\"\"", err);
        }
        text += length + (text[length] != 0);
    }
    return status ? status : ica_buffer_append_text(out, "\"", err);
}
