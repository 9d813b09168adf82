/* SPDX-License-Identifier: Apache-2.0 */
/* The libcurl options common to all transfers. */
#include "support/curl/defaults.h"

#include <curl/curl.h>
#include <stdlib.h>

#include "base/network_address.h"

const char *ica_curl_ca_bundle(void)
{
    const char *file = getenv("CURL_CA_BUNDLE");
    file = file && *file ? file : getenv("SSL_CERT_FILE");
    return file && *file ? file : NULL;
}

bool ica_curl_is_near(const char *url)
{
    CURLU *address = curl_url();
    char *host = NULL;
    bool is_near = address && !curl_url_set(address, CURLUPART_URL, url, 0) &&
                   !curl_url_get(address, CURLUPART_HOST, &host, 0) && ica_is_loopback(host);
    curl_free(host);
    curl_url_cleanup(address);
    return is_near;
}

#define SET(option, value) code = code ? code : curl_easy_setopt(curl, option, value)

CURLcode ica_curl_set_defaults(CURL *curl, bool is_direct)
{
    CURLcode code = curl ? CURLE_OK : CURLE_OUT_OF_MEMORY;
#if LIBCURL_VERSION_NUM >= 0x075500
    SET(CURLOPT_PROTOCOLS_STR, "http,https");
    SET(CURLOPT_REDIR_PROTOCOLS_STR, "http,https");
#else
    SET(CURLOPT_PROTOCOLS, CURLPROTO_HTTP | CURLPROTO_HTTPS);
    SET(CURLOPT_REDIR_PROTOCOLS, CURLPROTO_HTTP | CURLPROTO_HTTPS);
#endif
#if LIBCURL_VERSION_NUM >= 0x075700
    SET(CURLOPT_QUICK_EXIT, 1L);
#endif
    SET(CURLOPT_NOSIGNAL, 1L);
    if (is_direct) {
        SET(CURLOPT_PROXY, "");
    }
    if (ica_curl_ca_bundle()) {
        SET(CURLOPT_CAINFO, ica_curl_ca_bundle());
    }
    return code;
}
