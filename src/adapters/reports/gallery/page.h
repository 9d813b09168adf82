/* SPDX-License-Identifier: Apache-2.0 */
/* Writes an HTML page piece by piece. Errors are sticky. */
#ifndef ICA_ADAPTERS_REPORTS_GALLERY_PAGE_H
#define ICA_ADAPTERS_REPORTS_GALLERY_PAGE_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/model.h"

struct ica_page {
    struct ica_buffer *out;
    struct ica_error *err;
    enum ica_status status; /* the first failure; nothing is written after it */
};

/* Append markup unescaped. */
void ica_page_html(struct ica_page *page, const char *markup);

/* Append untrusted text, escaped for both elements and attributes. */
void ica_page_text(struct ica_page *page, const char *from_outside);

void ica_page_number(struct ica_page *page, size_t value);

/* Write everything up to <title>. The content security policy blocks scripts and external
 * resources. */
void ica_page_begin(struct ica_page *page);

/* From after the title to <h1>, with the common style and `more_style` between them. */
void ica_page_head(struct ica_page *page, const char *more_style);

/* Write the footer, up to the model's name. */
void ica_page_foot(struct ica_page *page, const struct ica_model *model);

void ica_page_end(struct ica_page *page);

/* An image's file name without its folders. */
const char *ica_page_base_name(const char *id);

/* Embed an image's JPEG, if it has one. */
void ica_page_image(struct ica_page *page, const char *id, const struct ica_buffer *jpeg);

#endif
