/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_SUPPORT_CURL_NEAR_H
#define ICA_SUPPORT_CURL_NEAR_H

#include <stdbool.h>

/* Whether a URL's host is loopback ("near"), which a proxy cannot reach. */
bool ica_curl_is_near(const char *url);

#endif
