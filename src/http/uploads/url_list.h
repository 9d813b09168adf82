/* SPDX-License-Identifier: Apache-2.0 */
/* The image URLs that a form lists instead of uploading files. */
#ifndef ICA_HTTP_UPLOADS_URL_LIST_H
#define ICA_HTTP_UPLOADS_URL_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/text.h"
#include "http/server/config.h"

/* Append the next bytes of a URL. An overlong URL is truncated just past the limit, so that it can
 * still be detected. Fails with ICA_ENOMEM. */
enum ica_status ica_http_url_append(struct ica_buffer *url, const uint8_t *bytes, size_t size,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Add a URL. Fails with ICA_EINVALID (fetching is disabled, or it is not a URL) or ICA_ENOMEM. */
enum ica_status ica_http_urls_add(struct ica_text_list *urls, const struct ica_http_config *config,
                                  const struct ica_buffer *url,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
