/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_BASE_LOOPBACK_H
#define ICA_BASE_LOOPBACK_H

#include <stdbool.h>

/* Whether a URL's host, as libcurl returns it, is a loopback host: "localhost" and its subdomains
 * (RFC 6761), "127.0.0.1", "[::1]". */
bool ica_is_loopback(const char *host);

#endif
