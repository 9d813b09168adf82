/* SPDX-License-Identifier: Apache-2.0 */
/* Sends a user's file from its descriptor, whole or in part. A video can be larger than memory. */
#ifndef ICA_HTTP_REPLIES_FILE_REPLY_H
#define ICA_HTTP_REPLIES_FILE_REPLY_H

#include "http/request/request.h"

struct ica_http_range {
    unsigned status; /* 200, 206 or 416 */
    uint64_t first;
    uint64_t size;
};

/* The part of a file of `size` bytes that a Range header asks for. One that is NULL, malformed or
 * has several ranges gets the whole file, as RFC 9110 allows. */
struct ica_http_range ica_http_range_parse(const char *header, uint64_t size);

/* Takes ownership of `fd`. Ranges are served if the reply has an ETag, which If-Range needs. */
enum MHD_Result ica_http_reply_file(struct ica_http_request *request, int fd, uint64_t size,
                                    const char *media_type);

#endif
