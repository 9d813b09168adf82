/* SPDX-License-Identifier: Apache-2.0 */
/* The value of --origins: origins with spaces or commas between them. Letter case, a final slash
 * and the scheme's default port do not matter. An entry without a scheme means https. */
#ifndef ICA_HTTP_ACCESS_ORIGIN_LIST_H
#define ICA_HTTP_ACCESS_ORIGIN_LIST_H

/* Whether the list has the value of an Origin header, "https://example.org:8443". */
bool ica_http_origins_contain(const char *list, const char *origin);

/* Whether any listed origin matches the value of a Host header, "example.org:8443". */
bool ica_http_origins_contain_host(const char *list, const char *authority);

/* Log the entries that have no scheme or can never match. */
void ica_http_origins_warn(const char *list);

#endif
