/* SPDX-License-Identifier: Apache-2.0 */
/* Sends a file from its descriptor, with range requests (RFC 9110, section 14). */
#include "http/replies/file_reply.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "http/replies/reply.h"

#define UNIT   "bytes="
#define DIGITS "0123456789"

struct ica_http_range ica_http_range_parse(const char *header, uint64_t size)
{
    const struct ica_http_range whole = {MHD_HTTP_OK, 0, size};
    if (!header || strncasecmp(header, UNIT, strlen(UNIT)) != 0) {
        return whole;
    }
    const char *from = header + strlen(UNIT);
    const char *dash = from + strspn(from, DIGITS);
    if (*dash != '-' || dash[1 + strspn(dash + 1, DIGITS)] || (dash == from && !dash[1])) {
        return whole;
    }
    uint64_t first = dash > from ? strtoull(from, NULL, 10) : 0; /* too large a number saturates */
    uint64_t last = dash[1] ? strtoull(dash + 1, NULL, 10) : UINT64_MAX;
    if (dash == from) { /* "-500" is the last 500 bytes */
        first = last < size ? size - last : 0;
        last = UINT64_MAX;
    }
    if (last < first) {
        return whole;
    }
    return first < size ? (struct ica_http_range){MHD_HTTP_PARTIAL_CONTENT, first,
                                                  (last < size ? last + 1 : size) - first}
                        : (struct ica_http_range){MHD_HTTP_RANGE_NOT_SATISFIABLE, 0, 0};
}

enum MHD_Result ica_http_reply_file(struct ica_http_request *request, int fd, uint64_t size,
                                    const char *media_type)
{
    const char *known = ica_http_header(request, MHD_HTTP_HEADER_IF_RANGE);
    bool has_etag = *request->etag;
    bool is_same = has_etag && (!known || strcmp(known, request->etag) == 0);
    const struct ica_http_range range = ica_http_range_parse(
        is_same ? ica_http_header(request, MHD_HTTP_HEADER_RANGE) : NULL, size);
    struct MHD_Response *response =
        MHD_create_response_from_fd_at_offset64(range.size, fd, range.first);
    if (!response) {
        (void)close(fd);
        return MHD_NO;
    }
    char part[80];
    if (range.status == MHD_HTTP_PARTIAL_CONTENT) {
        (void)snprintf(part, sizeof part, "bytes %" PRIu64 "-%" PRIu64 "/%" PRIu64, range.first,
                       range.first + range.size - 1, size);
    } else {
        (void)snprintf(part, sizeof part, "bytes */%" PRIu64, size);
    }
    if (range.status != MHD_HTTP_OK) {
        (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_RANGE, part);
    }
    request->reply_bytes = (size_t)range.size;
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, media_type);
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_ACCEPT_RANGES,
                                  has_etag ? "bytes" : "none");
    (void)MHD_add_response_header(response, "Content-Security-Policy", "sandbox");
    (void)MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL,
                                  has_etag ? "private, no-cache" : "no-store");
    return ica_http_reply(request, range.status, response);
}
