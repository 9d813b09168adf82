/* SPDX-License-Identifier: Apache-2.0 */
/* The hosts that images may come from, as the user lists them. */
#ifndef ICA_ADAPTERS_NETWORK_FETCH_HOST_LIST_H
#define ICA_ADAPTERS_NETWORK_FETCH_HOST_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

#define ICA_MAX_HOST_NAME  254 /* including the terminator; RFC 1035 */
#define ICA_MAX_HOST_RULES 64

struct ica_host_rule {
    char host[ICA_MAX_HOST_NAME]; /* without the star of a pattern, and without brackets */
    bool is_pattern;              /* wildcard rule: `host` is a suffix */
    uint16_t port;                /* 0: the default ports of http and https */
};

struct ica_host_list {
    struct ica_host_rule rules[ICA_MAX_HOST_RULES];
    size_t n;
};

/* Read "images.example.com, *.example.org:8443, 192.168.1.5:9000, [fd00::5]"; "*" is any host.
 * ICA_EINVALID names what is wrong. */
enum ica_status ica_host_list_read(struct ica_host_list *list, const char *text,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Whether `host`, a name or an address, is one of the list at that port. */
bool ica_host_list_has(const struct ica_host_list *list, const char *host, uint16_t port);

/* Like ica_host_list_has(), but ignores wildcards: the host must be listed explicitly. */
bool ica_host_list_names(const struct ica_host_list *list, const char *host, uint16_t port);

#endif
