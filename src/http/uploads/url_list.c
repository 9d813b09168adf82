/* SPDX-License-Identifier: Apache-2.0 */
/* Collects the image URLs that an upload form lists in place of files. */
#include "http/uploads/url_list.h"

#include "base/memory.h"
#include "base/text.h"

enum ica_status ica_http_url_append(struct ica_buffer *url, const uint8_t *bytes, size_t size,
                                    struct ica_error *err)
{
    return ica_buffer_append(url, bytes, ica_size_min(size, ICA_MAX_URL + 1 - url->size), err);
}

enum ica_status ica_http_urls_add(struct ica_http_urls *urls, const struct ica_http_config *config,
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
    bool has_room = ica_array_reserve((void **)&urls->urls, &urls->capacity, urls->n + 1,
                                      ICA_MAX_IMAGES, sizeof *urls->urls);
    char *copy = has_room ? ica_text_copy_utf8(ica_buffer_text(url), url->size) : NULL;
    if (!copy) {
        return ica_error_nomem(err, "an address");
    }
    urls->urls[urls->n++] = copy;
    return ICA_OK;
}

void ica_http_urls_clear(struct ica_http_urls *urls)
{
    ica_texts_free(urls->urls, urls->n);
    *urls = (struct ica_http_urls){0};
}
