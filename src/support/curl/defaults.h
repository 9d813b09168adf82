/* SPDX-License-Identifier: Apache-2.0 */
/* The libcurl options common to all transfers. */
#ifndef ICA_SUPPORT_CURL_DEFAULTS_H
#define ICA_SUPPORT_CURL_DEFAULTS_H

#include <curl/curl.h>
#include <stdbool.h>

/* The CA bundle named by the environment variables that curl(1) reads; NULL: use the system's.
 * Borrowed from the environment. */
const char *ica_curl_ca_bundle(void);

/* Whether a URL's host is loopback ("near"), which a proxy cannot reach. */
bool ica_curl_is_near(const char *url);

/* Set up a new or reset handle: only HTTP and HTTPS, also after a redirect; no signals; no waiting
 * for a name lookup once it is cancelled; the certificate authorities of the environment; and, if
 * `is_direct`, no proxy. A NULL handle gives CURLE_OUT_OF_MEMORY. */
CURLcode ica_curl_set_defaults(CURL *curl, bool is_direct);

#endif
