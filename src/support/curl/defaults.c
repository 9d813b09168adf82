/* SPDX-License-Identifier: Apache-2.0 */
#include "support/curl/defaults.h"

#include "support/curl/authorities.h"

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
    if (ica_curl_authorities()) {
        SET(CURLOPT_CAINFO, ica_curl_authorities());
    }
    return code;
}
