/* SPDX-License-Identifier: Apache-2.0 */
/* Addresses of images that a form names instead of bringing files. */
#ifndef ICA_HTTP_UPLOADS_URL_LIST_H
#define ICA_HTTP_UPLOADS_URL_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "http/server/server.h"

/* Starts all zero. */
struct ica_http_urls {
    char **urls; /* owned, as each of them */
    size_t n;
    size_t capacity;
};

/* Append the next bytes of an address; of one that is too long only so many that this shows.
 * ICA_ENOMEM. */
enum ica_status ica_http_url_append(struct ica_buffer *url, const uint8_t *bytes, size_t size,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Note one more. ICA_EINVALID (the server fetches no images, or this is no address), ICA_ENOMEM. */
enum ica_status ica_http_urls_add(struct ica_http_urls *urls, const struct ica_http_config *config,
                                  const struct ica_buffer *url,
                                  struct ica_error *err) ICA_MUST_CHECK;

void ica_http_urls_clear(struct ica_http_urls *urls);

#endif
