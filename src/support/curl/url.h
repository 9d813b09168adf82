/* SPDX-License-Identifier: Apache-2.0 */
/* The parts of a URL, as libcurl understands them. */
#ifndef ICA_SUPPORT_CURL_URL_H
#define ICA_SUPPORT_CURL_URL_H

#include <curl/curl.h>

/* Begins as {0}. The texts are owned, and are all there if `is_web`. */
struct ica_url {
    CURLU *parsed;
    char *scheme;
    char *host;  /* IPv6 in brackets */
    char *port;  /* the scheme's own if the URL names none */
    char *path;  /* "/" if the URL has none */
    bool is_web; /* it is http or https, and has a host */
    bool is_tls;
};

/* Replace the content of `url`. False if `text` is no URL of a scheme that libcurl knows, or memory
 * is short. */
bool ica_url_read(struct ica_url *url, const char *text);

/* Whether a part, such as CURLUPART_USER, is written in a URL that was read. If memory is too short
 * to tell, it is. */
bool ica_url_has(const struct ica_url *url, CURLUPart part);

void ica_url_clear(struct ica_url *url);

/* Whether a URL's host is loopback ("near"), which a proxy cannot reach. */
bool ica_url_is_near(const char *text);

#endif
