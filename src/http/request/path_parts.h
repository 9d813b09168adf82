/* SPDX-License-Identifier: Apache-2.0 */
/* Matches URL paths against patterns with path parameters ("parts"), such as
 * "/v1/collections/{id}/groups/{group}". */
#ifndef ICA_HTTP_REQUEST_PATH_PARTS_H
#define ICA_HTTP_REQUEST_PATH_PARTS_H

#include <stddef.h>

#define ICA_MAX_HTTP_PATH       512 /* bytes with the final 0; longer paths match no route */
#define ICA_MAX_HTTP_PATH_PARTS 4   /* parameters per pattern */

/* The path parameters of a request. Must not be copied: `values` point into `text`. */
struct ica_http_path_parts {
    size_t n;
    const char *names[ICA_MAX_HTTP_PATH_PARTS]; /* point into the pattern; each ends at a brace */
    const char *values[ICA_MAX_HTTP_PATH_PARTS];
    char text[ICA_MAX_HTTP_PATH];
};

/* Whether the percent-decoded `path` matches `pattern`; if so, fills `parts`. Each parameter
 * matches one non-empty segment. Borrows `pattern`. */
bool ica_http_path_fits(const char *pattern, const char *path, struct ica_http_path_parts *parts);

/* The number of leading segments that match. */
size_t ica_http_path_agrees(const char *pattern, const char *path);

/* The value of parameter {name}: any bytes but 0 and a slash. Valid as long as `parts`; "" if the
 * pattern has no such parameter. */
const char *ica_http_path_part(const struct ica_http_path_parts *parts, const char *name);

#endif
