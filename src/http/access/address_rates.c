/* SPDX-License-Identifier: Apache-2.0 */
/* Limits the request rate per IP address, using a fixed table of recently seen addresses. */
#include "http/access/address_rates.h"

#include <netinet/in.h>
#include <stdatomic.h>
#include <stdint.h>
#include <string.h>

#define MINUTE_S 60

uint64_t ica_http_address_number(const struct sockaddr *address)
{
    uint64_t number = 0;
    if (address->sa_family == AF_INET) {
        number = ((const struct sockaddr_in *)(const void *)address)->sin_addr.s_addr;
    } else if (address->sa_family == AF_INET6) {
        const struct in6_addr *ipv6 =
            &((const struct sockaddr_in6 *)(const void *)address)->sin6_addr;
        bool is_ipv4 = IN6_IS_ADDR_V4MAPPED(ipv6);
        memcpy(&number, ipv6->s6_addr + (is_ipv4 ? 12 : 0), is_ipv4 ? 4 : 8);
    }
    return number;
}

double ica_http_address_rates_take(struct ica_http_address_rates *rates,
                                   const struct sockaddr *address, double now_s)
{
    uint64_t max = atomic_load(&rates->max);
    if (max == 0) {
        return 0;
    }
    uint64_t number = ica_http_address_number(address);
    (void)pthread_mutex_lock(&rates->mutex);
    struct ica_http_address_rate *caller = rates->callers;
    for (size_t i = 0; i < ICA_MAX_HTTP_ADDRESSES && caller->address != number; i++) {
        struct ica_http_address_rate *other = &rates->callers[i];
        bool is_better =
            other->address == number || other->requests.full_at_s < caller->requests.full_at_s;
        caller = is_better ? other : caller;
    }
    if (caller->address != number) {
        *caller = (struct ica_http_address_rate){
            .address = number}; /* evict the least throttled address */
    }
    double wait_s = ica_rate_limit_take(&caller->requests, max, MINUTE_S, now_s);
    (void)pthread_mutex_unlock(&rates->mutex);
    return wait_s;
}
