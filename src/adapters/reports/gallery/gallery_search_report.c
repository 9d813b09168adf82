/* SPDX-License-Identifier: Apache-2.0 */
/* What a search has found as a wall of pictures, the best first. */
#include "adapters/reports/gallery/gallery_report.h"

#include "adapters/reports/gallery/page.h"

static void top(struct ica_page *page, const struct ica_search_answer *answer)
{
    ica_page_begin(page, ICA_LANGUAGE_EN, answer->words ? answer->words : answer->image);
    ica_page_write(page,
                   "</header>\n<main>\n<section class=\"wide\"><div class=\"title\"><h2>Top %zu of "
                   "%zu images</h2></div><div class=\"all\">\n",
                   answer->n_results, answer->n_searched);
}

static void figure(struct ica_page *page, const struct ica_search_result *result)
{
    ica_page_write(page, "<figure><div class=\"frame\">");
    ica_page_image(page, result->image_id, result->picture);
    ica_page_write(page, "</div><figcaption><bdi>%s</bdi>", ica_page_base_name(result->image_id));
    ica_write(page->out, " \xC2\xB7 %.3f", result->score);
    ica_page_write(page, "</figcaption></figure>\n");
}

static enum ica_status write_page(const struct ica_search_answer *answer, struct ica_buffer *out,
                                  struct ica_error *err)
{
    struct ica_page page = {.out = ICA_WRITER(out, err)};
    top(&page, answer);
    for (size_t i = 0; i < answer->n_results && !page.out->status; i++) {
        figure(&page, &answer->results[i]);
    }
    ica_page_write(&page, "</div></section>\n");
    ica_page_foot(&page, answer->model);
    ica_page_write(&page, "</p></footer>\n");
    ica_page_end(&page);
    return page.out->status;
}

const struct ica_search_report ica_gallery_search_report = {
    .name = "html",
    .write = write_page,
};
