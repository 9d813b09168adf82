/* SPDX-License-Identifier: Apache-2.0 */
/* A gallery to send: photos in rows, with nothing about their files. The web client writes the same
 * page in web/js/export/gallery.js. */
#include "adapters/reports/gallery/gallery_report.h"

#include "adapters/reports/gallery/page.h"

static void figure(struct ica_page *page, const struct ica_shown_photo *photo)
{
    ica_page_write(page, "<figure style=\"--r:%zu/%zu\">", (size_t)photo->width,
                   (size_t)photo->height);
    if (*photo->clip) {
        ica_page_write(page, "<a href=\"%s\">", photo->clip);
    }
    ica_page_write(page, "<img loading=\"lazy\" alt=\"\" src=\"");
    if (*photo->file) {
        ica_page_write(page, "%s", photo->file);
    } else {
        ica_page_jpeg(page, photo->jpeg);
    }
    ica_page_write(page, *photo->clip ? "\"></a></figure>\n" : "\"></figure>\n");
}

enum ica_status ica_photo_page_write(const struct ica_photo_page *photos, struct ica_buffer *out,
                                     struct ica_error *err)
{
    struct ica_page page = {.out = ICA_WRITER(out, err)};
    ica_page_begin(&page, photos->language, photos->title);
    ica_page_write(&page, "</header>\n<main class=\"photos\">\n");
    for (size_t i = 0; i < photos->n; i++) {
        const struct ica_shown_photo *photo = &photos->items[i];
        if (i == 0 || photo->heading != photo[-1].heading) {
            ica_page_write(&page, i == 0 ? "" : "</div>\n");
            if (*photo->heading) {
                ica_page_write(&page, "<h2>%s</h2>\n", photo->heading);
            }
            ica_page_write(&page, "<div class=\"rows\">\n");
        }
        figure(&page, photo);
    }
    ica_page_write(&page, photos->n > 0 ? "</div>\n</main>\n" : "</main>\n");
    ica_page_end(&page);
    return page.out->status;
}
