/* SPDX-License-Identifier: Apache-2.0 */
/* Writes an HTML page piece by piece. Errors are sticky. */
#ifndef ICA_ADAPTERS_REPORTS_GALLERY_PAGE_H
#define ICA_ADAPTERS_REPORTS_GALLERY_PAGE_H

#include <stddef.h>

#include "base/writer.h"
#include "domain/description/words/language.h"
#include "domain/model.h"

/* web/gallery/page.html, with slots for the language, the title and the body, in that order. */
extern const char ica_page_template[];

struct ica_page {
    struct ica_writer *out;
    const char *rest; /* the part of the template that is still to be written */
};

/* Append markup in which %zu stands for a number, and %s for untrusted text, which is escaped for
 * both elements and attributes. There are no other conversions. */
void ica_page_write(struct ica_page *page, const char *markup, ...)
    __attribute__((format(printf, 2, 3)));

/* Write everything up to the end of the heading, inside <header>. The content security policy
 * allows only the viewer's script, and the pictures and clips in or beside the page. */
void ica_page_begin(struct ica_page *page, enum ica_language language, const char *title);

/* Write the footer, up to the model's name. */
void ica_page_foot(struct ica_page *page, const struct ica_model *model);

/* Write what follows the body. */
void ica_page_end(struct ica_page *page);

/* An image's file name without its folders. */
const char *ica_page_base_name(const char *id);

/* Append a JPEG as a data URI (RFC 2397). */
void ica_page_jpeg(struct ica_page *page, const struct ica_buffer *jpeg);

/* Embed an image's JPEG, if it has one. */
void ica_page_image(struct ica_page *page, const char *id, const struct ica_buffer *jpeg);

#endif
