/* SPDX-License-Identifier: Apache-2.0 */
/* Long lists, a page at a time: the parameters `limit` and `cursor`, and the answer's `next`, which
 * is the cursor of the page after it, or null.
 *
 *     struct list_parameters parameters = {0}; with a member `page`, and these rows in its table:
 *     ICA_HTTP_PAGE_OPTIONS(struct list_parameters, page, "100", 1000)
 *
 * A cursor is a text of the route's, such as the last id of a page, that clients cannot read. It
 * goes on working after a restart. */
#ifndef ICA_HTTP_REQUEST_PAGES_H
#define ICA_HTTP_REQUEST_PAGES_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/option.h"
#include "http/replies/reply.h"

#define ICA_MAX_HTTP_POSITION 256 /* bytes of the route's text, with its end */

struct ica_http_page {
    uint64_t limit;     /* elements */
    const char *cursor; /* as the client has it; NULL = the list's beginning */
};

/* clang-format off */
#define ICA_HTTP_PAGE_OPTIONS(parameters, page, default_limit, max_limit)                          \
    {.name = "limit", .type = ICA_OPTION_NUMBER, .offset = offsetof(parameters, page.limit),       \
     .fallback = default_limit, .min = 1, .max = max_limit},                                       \
    {.name = "cursor", .type = ICA_OPTION_TEXT, .offset = offsetof(parameters, page.cursor)}
/* clang-format on */

/* Put what the route said of the end of the page before into `position`; "" at the beginning.
 * `list` tells lists apart, and what was asked of them: "collections/7/images?tag=dog". False if
 * the request is refused, because the cursor is damaged or of another list. Who knows how can still
 * make one up, so that a position is to be looked at like any parameter. */
bool ica_http_page_begin(struct ica_http_request *request, const struct ica_http_page *page,
                         const char *list, char position[ICA_MAX_HTTP_POSITION]);

/* Set the answer's `next`; `position` is where this page ends, NULL if nothing follows. The answer
 * is taken and returned; NULL when memory is short. */
json_t *ica_http_page_end(json_t *answer, const char *list, const char *position);

#endif
