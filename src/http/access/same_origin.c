/* SPDX-License-Identifier: Apache-2.0 */
#include "http/access/same_origin.h"

#include <stdio.h>
#include <string.h>

#include "base/network_address.h"
#include "http/access/origin_list.h"

#define MAX_HOST 256
#define ANY      "*"

/* The host of "example.org:8001" or "[::1]:8001". */
static void cut_port(const char *authority, char host[MAX_HOST])
{
    const char *colon = strrchr(authority, ':');
    bool has_port = colon && !strchr(colon, ']');
    (void)snprintf(host, MAX_HOST, "%.*s",
                   (int)(has_port ? (size_t)(colon - authority) : strlen(authority)), authority);
}

static bool is_listed(const struct ica_http_request *request, const char *origin)
{
    return ica_http_origins_contain(request->service->config.origins, origin);
}

/* Whether an Origin, "http://example.org:8001", matches a Host, "example.org:8001". */
static bool is_own(const char *origin, const char *authority)
{
    const char *mark = strstr(origin, "://");
    return mark && strcmp(mark + strlen("://"), authority) == 0;
}

bool ica_http_is_same_origin(const struct ica_http_request *request)
{
    const char *site = ica_http_header(request, "Sec-Fetch-Site");
    const char *origin = ica_http_header(request, MHD_HTTP_HEADER_ORIGIN);
    const char *authority = ica_http_header(request, MHD_HTTP_HEADER_HOST);
    char host[MAX_HOST];
    authority = authority ? authority : "localhost"; /* HTTP/1.0 */
    cut_port(authority, host);
    if (origin && is_listed(request, origin)) {
        return true;
    }
    if (ica_is_loopback(request->service->config.listen) && !ica_is_loopback(host) &&
        !ica_http_origins_contain_host(request->service->config.origins, authority)) {
        return false;
    }
    return (!site || strcmp(site, "same-origin") == 0 || strcmp(site, "none") == 0) &&
           (!origin || is_own(origin, authority));
}

void ica_http_note_origin(struct ica_http_request *request)
{
    const char *origin = ica_http_header(request, MHD_HTTP_HEADER_ORIGIN);
    bool is_private = request->route && request->route->is_private;
    if (strcmp(request->service->config.origins, ANY) == 0) {
        (void)snprintf(request->shared_with, sizeof request->shared_with, "%s",
                       is_private ? "" : ANY);
    } else if (origin && is_listed(request, origin)) {
        (void)snprintf(request->shared_with, sizeof request->shared_with, "%s", origin);
    }
}
