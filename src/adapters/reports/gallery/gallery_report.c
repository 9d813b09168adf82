/* SPDX-License-Identifier: Apache-2.0 */
/* The gallery: what was found in words, a wall of the groups, the images that belong to none, and
 * the files that could not be read.
 *
 * With themes, the wall has a card for each, which links to a view of the theme's groups. CSS shows
 * only the view that the address points to, so the browser's Back button and bookmarks work. */
#include "adapters/reports/gallery/gallery_report.h"

#include <stdio.h>
#include <string.h>

#include "adapters/reports/gallery/page.h"
#include "base/text.h"
#include "domain/places/photo_place.h"
#include "domain/quality/quality.h"
#include "domain/themes/contents.h"

#define COVER_IMAGES    4
#define EVIDENCE_SHOWN  3
#define MAX_NAV_ENTRIES 80
#define GROUPS_ON_CARD  3

struct page {
    struct ica_page base;
    const struct ica_result *result;
    size_t n_groups; /* clusters before the unclustered ones */
    struct ica_contents contents;
};

static void image(struct page *page, size_t i)
{
    const struct ica_result_image *image = &page->result->images[i];
    ica_page_image(&page->base, image->id, &image->thumbnail);
}

/* A line "blurred 0.93", if the image is flagged. */
static void flags(struct page *page, size_t i)
{
    const struct ica_quality *quality = &page->result->images[i].quality;
    if (ica_quality_flags(quality)) {
        ica_page_write(&page->base, "<br><b>");
        struct ica_writer *out = page->base.out;
        ICA_WRITE_WITH(out, ica_quality_append_flags(out->buffer, quality, out->err));
        ica_page_write(&page->base, "</b>");
    }
}

/* An image with its description, if any, name, place and flags below, in a grid of all images. */
static void captioned(struct page *page, size_t i, const char *description)
{
    ica_page_write(&page->base, "<figure><div class=\"frame\">");
    image(page, i);
    ica_page_write(&page->base, "</div><figcaption>");
    if (*description) {
        ica_page_write(&page->base, "<strong>%s</strong>", description);
    }
    ica_page_write(&page->base, "<bdi>%s</bdi>", ica_page_base_name(page->result->images[i].id));
    struct ica_location location;
    if (ica_photo_locate(&page->result->images[i].info.facts, page->result->language, &location)) {
        char place[ICA_LOCATION_TEXT_SIZE];
        ica_location_text(&location, place);
        ica_page_write(&page->base, "<br>%s", place);
    }
    flags(page, i);
    ica_page_write(&page->base, "</figcaption></figure>\n");
}

static bool is_flagged(const struct page *page, size_t i)
{
    return ica_quality_flags(&page->result->images[i].quality) != 0;
}

/* Flagged images come last, and are left out unless there are no others. Returns how many it
 * shows. */
static size_t cover(struct page *page, const size_t images[], size_t n_images)
{
    size_t most = n_images < COVER_IMAGES ? n_images : COVER_IMAGES;
    size_t n = 0;
    while (n < most && !is_flagged(page, images[n])) {
        n++;
    }
    n = n ? n : most;
    ica_page_write(&page->base, "<div class=\"cover n%zu\">", n);
    for (size_t m = 0; m < n; m++) {
        ica_page_write(&page->base, "<figure>");
        image(page, images[m]);
        ica_page_write(&page->base, "</figure>\n");
    }
    ica_page_write(&page->base, "</div>");
    return n;
}

/* The description, or the number of a group that has none. */
static void group_name(struct page *page, size_t c)
{
    const char *description = page->result->descriptions[c].text;
    if (*description) {
        ica_page_write(&page->base, "%s", description);
        return;
    }
    ica_page_write(&page->base, "Group %zu", ica_result_group_number(page->result, c));
}

static void evidence(struct page *page, const struct ica_description *description)
{
    for (size_t i = 0; i < description->n_evidence && i < EVIDENCE_SHOWN; i++) {
        ica_page_write(&page->base, i ? ", " : " \xC2\xB7 ");
        ica_page_write(&page->base, "%s\xC2\xA0%zu", description->evidence[i].concept,
                       (size_t)(description->evidence[i].weight * 100 + 0.5));
        ica_write_text(page->base.out, "%");
    }
}

static void group(struct page *page, size_t c, bool is_open)
{
    const struct ica_cluster *cluster = &page->result->clustering.clusters[c];
    ica_page_write(&page->base, "<section id=\"g%zu\"><div>", c);
    size_t n_shown = cover(page, cluster->members, cluster->n_members);
    ica_page_write(&page->base, "<div class=\"title\"><h2>");
    group_name(page, c);
    ica_page_write(&page->base, "</h2><p>%zu image%s", cluster->n_members,
                   ica_plural(cluster->n_members));
    evidence(page, &page->result->descriptions[c]);
    ica_page_write(&page->base, "</p></div></div>\n");
    if (cluster->n_members > n_shown) {
        ica_page_write(&page->base, is_open ? "<details open><summary>" : "<details><summary>");
        ica_page_write(&page->base, "%zu more</summary><div class=\"all\">\n",
                       cluster->n_members - n_shown);
        for (size_t m = n_shown; m < cluster->n_members && !page->base.out->status; m++) {
            captioned(page, cluster->members[m], "");
        }
        ica_page_write(&page->base, "</div></details>");
    }
    ica_page_write(&page->base, "</section>\n");
}

/* How many images of the ungrouped cluster `c` are shown under theme `t`: all or none. */
static size_t count_under(const struct page *page, size_t t, size_t c)
{
    return ica_contents_theme_of_ungrouped(&page->contents, page->result, c) == t
               ? page->result->clustering.clusters[c].n_members
               : 0;
}

static size_t count_unclustered(const struct page *page, size_t t)
{
    const struct ica_clustering *clustering = &page->result->clustering;
    size_t n_alone = 0;
    for (size_t c = page->n_groups; c < clustering->n_clusters; c++) {
        n_alone += count_under(page, t, c);
    }
    return n_alone;
}

/* The ungrouped images of theme `t`, or those of no theme if `t` is the number of themes. */
static void unclustered(struct page *page, size_t t)
{
    const struct ica_clustering *clustering = &page->result->clustering;
    size_t n_alone = count_unclustered(page, t);
    if (n_alone == 0) {
        return;
    }
    bool is_other =
        t == page->contents.n_themes || ica_theme_is_other(page->contents.themes[t].name);
    ica_page_write(&page->base, "<section class=\"wide\"");
    ica_page_write(&page->base, is_other
                                    ? " id=\"none\"><div class=\"title\"><h2>Other photos</h2><p>"
                                    : "><div class=\"title\"><h2>Single photos</h2><p>");
    ica_page_write(&page->base, "%zu image%s", n_alone, ica_plural(n_alone));
    ica_page_write(&page->base, strcmp(clustering->strategy, "person") == 0
                                    ? " without these people"
                                    : " unlike the others");
    ica_page_write(&page->base, "</p></div><div class=\"all\">\n");
    for (size_t c = page->n_groups; c < clustering->n_clusters; c++) {
        size_t n = count_under(page, t, c);
        for (size_t m = 0; m < n && !page->base.out->status; m++) {
            captioned(page, clustering->clusters[c].members[m],
                      n == 1 ? page->result->descriptions[c].text : "");
        }
    }
    ica_page_write(&page->base, "</div></section>\n");
}

/* The most typical image of each of its first groups, or several of each if it has few. */
static void theme_cover(struct page *page, const struct ica_listed_theme *theme)
{
    const struct ica_cluster *clusters = page->result->clustering.clusters;
    size_t images[COVER_IMAGES] = {clusters[theme->clusters[0]].members[0]};
    size_t n = 0;
    for (size_t m = 0; m < COVER_IMAGES; m++) {
        for (size_t i = 0; i < theme->n_clusters && n < COVER_IMAGES; i++) {
            const struct ica_cluster *cluster = &clusters[theme->clusters[i]];
            if (m < cluster->n_members && !is_flagged(page, cluster->members[m])) {
                images[n++] = cluster->members[m];
            }
        }
    }
    (void)cover(page, images, n > 0 ? n : 1);
}

static void theme_title(struct page *page, size_t t)
{
    const struct ica_listed_theme *theme = &page->contents.themes[t];
    size_t n_groups = theme->n_clusters;
    size_t n_images = theme->n_images + count_unclustered(page, t);
    ica_page_write(&page->base, "<h2>%s</h2><p>%zu image%s", theme->name, n_images,
                   ica_plural(n_images));
    if (n_groups > 1) {
        ica_page_write(&page->base, " in %zu group%s", n_groups, ica_plural(n_groups));
    }
    ica_page_write(&page->base, "</p>");
}

static void theme_card(struct page *page, size_t t)
{
    const struct ica_listed_theme *theme = &page->contents.themes[t];
    size_t n_groups = theme->n_clusters;
    ica_page_write(&page->base, "<section class=\"theme-card\"><a href=\"#t%zu\">", t);
    theme_cover(page, theme);
    ica_page_write(&page->base, "<div class=\"title\">");
    theme_title(page, t);
    if (n_groups > 1) {
        for (size_t i = 0; i < n_groups && i < GROUPS_ON_CARD; i++) {
            ica_page_write(&page->base, i ? ", " : "<p>");
            group_name(page, theme->clusters[i]);
        }
        ica_page_write(&page->base, n_groups > GROUPS_ON_CARD ? ",&nbsp;&hellip;</p>" : "</p>");
    }
    ica_page_write(&page->base, "</div></a></section>\n");
}

static void theme_view(struct page *page, size_t t)
{
    const struct ica_listed_theme *theme = &page->contents.themes[t];
    size_t n_groups = theme->n_clusters;
    ica_page_write(&page->base,
                   "<div class=\"theme-view\" id=\"t%zu\"><div class=\"theme-head\">"
                   "<a href=\"#\">&larr; All themes</a>",
                   t);
    theme_title(page, t);
    ica_page_write(&page->base, "</div>\n");
    for (size_t i = 0; i < n_groups && !page->base.out->status; i++) {
        group(page, theme->clusters[i], n_groups == 1);
    }
    unclustered(page, t);
    ica_page_write(&page->base, "</div>\n");
}

static void wall(struct page *page)
{
    for (size_t t = 0; t < page->contents.n_themes; t++) {
        theme_card(page, t);
    }
    for (size_t t = 0; t < page->contents.n_themes; t++) {
        theme_view(page, t);
    }
    if (page->contents.n_themes == 0) {
        for (size_t c = 0; c < page->n_groups && !page->base.out->status; c++) {
            group(page, c, false);
        }
    }
    unclustered(page, page->contents.n_themes);
}

static void videos(struct page *page, const struct ica_buffer *paths)
{
    if (!paths || paths->size == 0) {
        return;
    }
    const char *text = (const char *)paths->data;
    ica_page_write(&page->base, "<section class=\"wide\" id=\"videos\"><div class=\"title\">"
                                "<h2>Videos</h2></div><ul>\n");
    for (size_t at = 0; at < paths->size; at += strlen(text + at) + 1) {
        ica_page_write(&page->base, "<li><bdi>%s</bdi></li>\n", text + at);
    }
    ica_page_write(&page->base, "</ul></section>\n");
}

static void errors(struct page *page)
{
    const struct ica_result *result = page->result;
    if (result->n_errors == 0) {
        return;
    }
    ica_page_write(&page->base,
                   "<section class=\"wide\"><div class=\"title\"><h2>%zu file%s could not be "
                   "read</h2></div><ul>\n",
                   result->n_errors, ica_plural(result->n_errors));
    for (size_t e = 0; e < result->n_errors && !page->base.out->status; e++) {
        ica_page_write(&page->base, "<li><bdi>%s</bdi>: %s</li>\n", result->errors[e].id,
                       result->errors[e].reason);
    }
    ica_page_write(&page->base, "</ul></section>\n");
}

/* "30 images in 5 groups" */
static void begin(struct page *page, size_t n_images)
{
    const size_t n_themes = page->contents.n_themes;
    char themes[48] = "";
    char title[128];
    if (n_themes > 0) {
        (void)snprintf(themes, sizeof themes, "%zu theme%s and ", n_themes, ica_plural(n_themes));
    }
    (void)snprintf(title, sizeof title, "%zu image%s in %s%zu group%s", n_images,
                   ica_plural(n_images), themes, page->n_groups, ica_plural(page->n_groups));
    ica_page_begin(&page->base, ICA_LANGUAGE_EN, title);
}

static void navigation(struct page *page)
{
    if (page->contents.n_themes > 0 || page->n_groups < 2 || page->n_groups > MAX_NAV_ENTRIES) {
        return;
    }
    ica_page_write(&page->base, "<nav>\n");
    for (size_t c = 0; c < page->n_groups; c++) {
        ica_page_write(&page->base, "<a href=\"#g%zu\">", c);
        group_name(page, c);
        ica_page_write(&page->base, " <b>%zu</b></a>\n",
                       page->result->clustering.clusters[c].n_members);
    }
    ica_page_write(&page->base, "</nav>\n");
}

static void top(struct page *page)
{
    ica_page_write(&page->base, "<p");
    if (page->result->language != ICA_LANGUAGE_EN) { /* as the page is */
        ica_page_write(&page->base, " lang=\"%s\"", ica_language_code(page->result->language));
    }
    ica_page_write(&page->base, ">%s</p>\n", page->result->reason);
    navigation(page);
    ica_page_write(&page->base, "</header>\n<main>\n");
}

static void bottom(struct page *page)
{
    const struct ica_result *result = page->result;
    ica_page_foot(&page->base, &result->model);
    ica_page_write(&page->base, ", strategy %s, descriptions: %s</p></footer>\n",
                   result->clustering.strategy, result->describer);
    ica_page_end(&page->base);
}

static enum ica_status write_gallery(const struct ica_result *result,
                                     const struct ica_report_options *options,
                                     struct ica_buffer *out, struct ica_error *err)
{
    struct page page = {.base = {.out = ICA_WRITER(out, err)}, .result = result};
    const struct ica_clustering *clustering = &result->clustering;
    while (page.n_groups < clustering->n_clusters &&
           !clustering->clusters[page.n_groups].unclustered) {
        page.n_groups++;
    }
    page.base.out->status = ica_contents_list_groups(result, page.n_groups, &page.contents, err);
    begin(&page, result->n_images - options->n_left_out);
    top(&page);
    wall(&page);
    videos(&page, options->videos);
    errors(&page);
    bottom(&page);
    ica_contents_clear(&page.contents);
    return page.base.out->status;
}

const struct ica_report ica_gallery_report = {
    .name = "html",
    .write = write_gallery,
    .write_photos = ica_photo_page_write,
};
