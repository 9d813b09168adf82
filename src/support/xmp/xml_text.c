/* SPDX-License-Identifier: Apache-2.0 */
/* Escapes text and attribute values for XML, dropping the characters that XML forbids. */
#include "support/xmp/xml_text.h"

#include <stdbool.h>
#include <string.h>

/* The length in bytes of the first character if XML forbids it; else 0. */
static size_t forbidden_length(const char *text)
{
    if (strncmp(text, "\xef\xbf\xbe", 3) == 0 || strncmp(text, "\xef\xbf\xbf", 3) == 0) {
        return 3;
    }
    return (unsigned char)*text < ' ' && !strchr("\t\n\r", *text);
}

/* `numeric` has the characters to write as references. */
static enum ica_status append(struct ica_buffer *out, const char *text, const char *numeric,
                              struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (*text && !status) {
        size_t skipped = forbidden_length(text);
        const char *entity = *text == '&'   ? "&amp;"
                             : *text == '<' ? "&lt;"
                             : *text == '>' ? "&gt;"
                                            : NULL;
        if (!skipped) {
            status = entity                   ? ica_buffer_append_text(out, entity, err)
                     : strchr(numeric, *text) ? ica_buffer_printf(out, err, "&#%d;", *text)
                                              : ica_buffer_append(out, text, 1, err);
        }
        text += skipped ? skipped : 1;
    }
    return status;
}

enum ica_status ica_xml_append_text(struct ica_buffer *out, const char *text, struct ica_error *err)
{
    return append(out, text, "\r", err);
}

enum ica_status ica_xml_append_value(struct ica_buffer *out, const char *text,
                                     struct ica_error *err)
{
    enum ica_status status = ica_buffer_append_text(out, "=\"", err);
    status = status ? status : append(out, text, "\"\t\n\r", err);
    return status ? status : ica_buffer_append_text(out, "\"", err);
}
