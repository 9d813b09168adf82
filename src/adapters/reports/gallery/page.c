/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/reports/gallery/page.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "base/base64.h"

/* Text and images as parts of an HTML page. */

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

static void write_escaped(struct ica_page *page, const char *from_outside)
{
    for (const char *text = from_outside; *text;) {
        size_t length = strcspn(text, SPECIAL);
        ica_write_bytes(page->out, text, length);
        text += length;
        if (*text) {
            ica_write_text(page->out, entity(*text++));
        }
    }
}

void ica_page_write(struct ica_page *page, const char *markup, ...)
{
    va_list args;
    va_start(args, markup);
    for (const char *slot = strchr(markup, '%'); slot; slot = strchr(markup, '%')) {
        ica_write_bytes(page->out, markup, (size_t)(slot - markup));
        if (slot[1] == 's') {
            write_escaped(page, va_arg(args, const char *));
            markup = slot + strlen("%s");
        } else {
            assert(slot[1] == 'z');
            ica_write(page->out, "%zu", va_arg(args, size_t));
            markup = slot + strlen("%zu");
        }
    }
    ica_write_text(page->out, markup);
    va_end(args);
}

/* Write the template up to its next slot, or to its end. */
static void advance(struct ica_page *page)
{
    const char *slot = strstr(page->rest, "{{");
    size_t length = slot ? (size_t)(slot - page->rest) : strlen(page->rest);
    ica_write_bytes(page->out, page->rest, length);
    page->rest = slot ? strstr(slot, "}}") + 2 : "";
}

void ica_page_begin(struct ica_page *page, enum ica_language language, const char *title)
{
    page->rest = ica_page_template;
    advance(page);
    ica_write_text(page->out, ica_language_code(language));
    advance(page);
    write_escaped(page, title);
    advance(page);
    ica_page_write(page, "<header><h1>%s</h1>", title);
}

void ica_page_foot(struct ica_page *page, const struct ica_model *model)
{
    ica_page_write(page, "</main>\n<footer><p>Image Cluster AI, model %s@%s", model->name,
                   model->version);
}

void ica_page_end(struct ica_page *page)
{
    advance(page);
}

const char *ica_page_base_name(const char *id)
{
    const char *slash = strrchr(id, '/');
    return slash && slash[1] ? slash + 1 : id;
}

void ica_page_jpeg(struct ica_page *page, const struct ica_buffer *jpeg)
{
    struct ica_writer *out = page->out;
    ICA_WRITE_WITH(
        out, ica_base64_append_url(out->buffer, "image/jpeg", jpeg->data, jpeg->size, out->err));
}

void ica_page_image(struct ica_page *page, const char *id, const struct ica_buffer *jpeg)
{
    if (!jpeg || jpeg->size == 0) {
        return;
    }
    ica_page_write(page, "<img loading=\"lazy\" decoding=\"async\" alt=\"%s\" title=\"%s\" src=\"",
                   ica_page_base_name(id), id);
    ica_page_jpeg(page, jpeg);
    ica_page_write(page, "\">");
}
