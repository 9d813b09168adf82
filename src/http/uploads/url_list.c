/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the image URLs that an upload form lists in place of files. */
#include "http/uploads/url_list.h"

#include <stdlib.h>

#include "base/memory.h"

enum ica_status ica_http_url_append(struct ica_buffer *url, const uint8_t *bytes, size_t size,
                                    struct ica_error *err)
{
    return ica_buffer_append(url, bytes, ica_size_min(size, ICA_MAX_URL + 1 - url->size), err);
}

enum ica_status ica_http_urls_add(struct ica_text_list *urls, const struct ica_http_config *config,
                                  const struct ica_buffer *url, struct ica_error *err)
{
    if (!config->fetcher) {
        return ica_error_set(err, ICA_EINVALID,
                             "This server does not fetch images by URL. Upload them as files, or "
                             "start the server with --url-hosts.");
    }
    if (url->size == 0 || url->size > ICA_MAX_URL) {
        return ica_error_set(err, ICA_EINVALID, "An image URL must have 1 to %d bytes.",
                             ICA_MAX_URL);
    }
    char *valid = ica_text_copy_utf8(ica_buffer_text(url), url->size);
    enum ica_status status =
        valid ? ica_text_list_add(urls, valid, err) : ica_error_nomem(err, "an address");
    free(valid);
    return status;
}
