/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies hosts and IP addresses as loopback or public. */
#include "base/network_address.h"

#include <netinet/in.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"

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

/* https://www.iana.org/assignments/iana-ipv4-special-registry and -ipv6-special-registry. Ranges
 * marked "globally reachable" host no images and are rejected too, except for NAT64. */

struct range {
    uint8_t bytes[16]; /* first address */
    unsigned bits;     /* prefix length */
};

static const struct range special_ipv4[] = {
    {{0}, 8},                 /* this network */
    {{10}, 8},                /* private */
    {{100, 64}, 10},          /* carrier-grade NAT; some clouds' metadata */
    {{127}, 8},               /* loopback */
    {{168, 63, 129, 16}, 32}, /* Azure's internal services; not in the registry */
    {{169, 254}, 16},         /* link-local; most clouds' metadata */
    {{172, 16}, 12},          /* private */
    {{192, 0, 0}, 24},        /* protocols */
    {{192, 0, 2}, 24},        /* documentation */
    {{192, 31, 196}, 24},     /* AS112 */
    {{192, 52, 193}, 24},     /* AMT */
    {{192, 88, 99}, 24},      /* relays of 6to4 */
    {{192, 168}, 16},         /* private */
    {{192, 175, 48}, 24},     /* AS112 */
    {{198, 18}, 15},          /* benchmarks */
    {{198, 51, 100}, 24},     /* documentation */
    {{203, 0, 113}, 24},      /* documentation */
    {{224}, 4},               /* multicast */
    {{240}, 4},               /* reserved, broadcast */
};

/* Special ranges within 2000::/3, the only block in public use. */
static const struct range special_ipv6[] = {
    {{0x20, 0x01}, 23},                         /* protocols, Teredo, ORCHID */
    {{0x20, 0x01, 0x0d, 0xb8}, 32},             /* documentation */
    {{0x20, 0x02}, 16},                         /* 6to4 */
    {{0x26, 0x20, 0x00, 0x4f, 0x80, 0x00}, 48}, /* AS112 */
    {{0x3f, 0xff}, 20},                         /* documentation */
};

static const struct range global_ipv6 = {{0x20}, 3};
static const struct range nat64 = {{0x00, 0x64, 0xff, 0x9b}, 96}; /* an IPv4 address follows */

static bool is_within(const uint8_t *address, const struct range *range)
{
    size_t n_bytes = range->bits / 8;
    unsigned rest = 8 - range->bits % 8;
    return memcmp(address, range->bytes, n_bytes) == 0 &&
           (rest == 8 || address[n_bytes] >> rest == range->bytes[n_bytes] >> rest);
}

static bool is_special(const uint8_t *address, const struct range ranges[], size_t n)
{
    size_t i = 0;
    while (i < n && !is_within(address, &ranges[i])) {
        i++;
    }
    return i < n;
}

static bool is_public_ipv4(const uint8_t *address)
{
    return !is_special(address, special_ipv4, ICA_ARRAY_LEN(special_ipv4));
}

bool ica_is_public_address(const struct sockaddr *address)
{
    if (address->sa_family == AF_INET) {
        struct sockaddr_in ipv4;
        memcpy(&ipv4, address, sizeof ipv4);
        return is_public_ipv4((const uint8_t *)&ipv4.sin_addr);
    }
    if (address->sa_family != AF_INET6) {
        return false;
    }
    struct sockaddr_in6 ipv6;
    memcpy(&ipv6, address, sizeof ipv6);
    const uint8_t *bytes = ipv6.sin6_addr.s6_addr;
    if (is_within(bytes, &nat64)) {
        return is_public_ipv4(bytes + 12);
    }
    return is_within(bytes, &global_ipv6) &&
           !is_special(bytes, special_ipv6, ICA_ARRAY_LEN(special_ipv6));
}
