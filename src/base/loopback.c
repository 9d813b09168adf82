/* SPDX-License-Identifier: Apache-2.0 */
#include "base/loopback.h"

#include <string.h>
#include <strings.h>

bool ica_is_loopback(const char *host)
{
    static const char name[] = "localhost";
    size_t length = strlen(host);
    length -= length > 0 && host[length - 1] == '.'; /* ignore the DNS root's dot */
    if (length >= strlen(name)) {
        const char *end = host + length - strlen(name);
        if (strncasecmp(end, name, strlen(name)) == 0 && (end == host || end[-1] == '.')) {
            return true;
        }
    }
    return strcmp(host, "[::1]") == 0 || strcmp(host, "::1") == 0 ||
           (strncmp(host, "127.", 4) == 0 && !host[strspn(host, "0123456789.")]);
}
