/* SPDX-License-Identifier: Apache-2.0 */
/* Reads URLs with libcurl's own parser, so that a check and a request cannot disagree. */
#include "support/curl/url.h"

#include <string.h>

#include "base/network_address.h"

bool ica_url_read(struct ica_url *url, const char *text)
{
    ica_url_clear(url);
    url->parsed = curl_url();
    if (!url->parsed || curl_url_set(url->parsed, CURLUPART_URL, text, 0)) {
        return false;
    }
    bool is_whole = !curl_url_get(url->parsed, CURLUPART_SCHEME, &url->scheme, 0) &&
                    !curl_url_get(url->parsed, CURLUPART_HOST, &url->host, 0) &&
                    !curl_url_get(url->parsed, CURLUPART_PORT, &url->port, CURLU_DEFAULT_PORT) &&
                    !curl_url_get(url->parsed, CURLUPART_PATH, &url->path, 0);
    url->is_tls = is_whole && strcmp(url->scheme, "https") == 0;
    url->is_web = url->is_tls || (is_whole && strcmp(url->scheme, "http") == 0);
    return true;
}

bool ica_url_has(const struct ica_url *url, CURLUPart part)
{
    char *text = NULL;
    CURLUcode code = curl_url_get(url->parsed, part, &text, 0);
    curl_free(text);
    return code == CURLUE_OK || code == CURLUE_OUT_OF_MEMORY;
}

void ica_url_clear(struct ica_url *url)
{
    curl_free(url->scheme);
    curl_free(url->host);
    curl_free(url->port);
    curl_free(url->path);
    curl_url_cleanup(url->parsed);
    *url = (struct ica_url){0};
}

bool ica_url_is_near(const char *text)
{
    struct ica_url url = {0};
    bool is_near = ica_url_read(&url, text) && url.is_web && ica_is_loopback(url.host);
    ica_url_clear(&url);
    return is_near;
}
