/* SPDX-License-Identifier: Apache-2.0 */
/* Long lists, a page at a time: the parameters `limit` and `cursor`, and the answer's `next`, which
 * is the cursor of the page after it, or null.
 *
 *     struct list_parameters parameters = {0}; with a member `page`, and these rows in its table:
 *     ICA_HTTP_PAGE_OPTIONS(struct list_parameters, page, "100", 1000)
 *
 * A cursor is an opaque encoding of a position that the route defines, such as the last id of a
 * page. It stays valid across restarts. */
#ifndef ICA_HTTP_REQUEST_PAGES_H
#define ICA_HTTP_REQUEST_PAGES_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "base/option.h"
#include "http/replies/reply.h"

#define ICA_MAX_HTTP_POSITION 256 /* bytes of a decoded cursor, with the final 0 */

struct ica_http_page {
    uint64_t limit;     /* items per page */
    const char *cursor; /* as sent by the client; NULL = first page */
};

/* clang-format off */
/* NOLINTBEGIN(bugprone-macro-parentheses): a member's name cannot stand in parentheses. */
#define ICA_HTTP_PAGE_OPTIONS(parameters, page, default_limit, max_limit)                          \
    {.name = "limit", .type = ICA_OPTION_NUMBER, .offset = offsetof(parameters, page.limit),       \
     .fallback = default_limit, .min = 1, .max = max_limit},                                       \
    {.name = "cursor", .type = ICA_OPTION_TEXT, .offset = offsetof(parameters, page.cursor)}
/* NOLINTEND(bugprone-macro-parentheses) */
/* clang-format on */

/* Decode the cursor into `position`, the end of the previous page; "" for the first page. `list`
 * identifies the list and its filters: "collections/7/images?tag=dog". False if the request is
 * refused because the cursor is damaged or belongs to another list. Cursors can be forged, so
 * validate the position like any parameter. */
bool ica_http_page_begin(struct ica_http_request *request, const struct ica_http_page *page,
                         const char *list, char position[ICA_MAX_HTTP_POSITION]);

/* Set the answer's `next`; `position` is where this page ends, NULL on the last page. Takes
 * ownership of `answer` and returns it; NULL if out of memory. */
json_t *ica_http_page_end(json_t *answer, const char *list, const char *position);

#endif
