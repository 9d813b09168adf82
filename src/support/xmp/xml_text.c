/* SPDX-License-Identifier: Apache-2.0 */
/* Escapes text and attribute values for XML, dropping the characters that XML forbids. */
#include "support/xmp/xml_text.h"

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
static void write_escaped(struct ica_writer *out, const char *text, const char *numeric)
{
    while (*text && !out->status) {
        size_t skipped = forbidden_length(text);
        const char *entity = *text == '&'   ? "&amp;"
                             : *text == '<' ? "&lt;"
                             : *text == '>' ? "&gt;"
                                            : NULL;
        if (entity) {
            ica_write_text(out, entity);
        } else if (strchr(numeric, *text)) {
            ica_write(out, "&#%d;", *text);
        } else if (!skipped) {
            ica_write_bytes(out, text, 1);
        }
        text += skipped ? skipped : 1;
    }
}

void ica_write_xml_text(struct ica_writer *out, const char *text)
{
    write_escaped(out, text, "\r");
}

void ica_write_xml_value(struct ica_writer *out, const char *text)
{
    ica_write_text(out, "=\"");
    write_escaped(out, text, "\"\t\n\r");
    ica_write_text(out, "\"");
}
