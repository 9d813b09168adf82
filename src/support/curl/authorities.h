/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_SUPPORT_CURL_AUTHORITIES_H
#define ICA_SUPPORT_CURL_AUTHORITIES_H

/* The CA bundle named by the environment variables that curl(1) reads; NULL: use the system's.
 * Borrowed from the environment. */
const char *ica_curl_authorities(void);

#endif
