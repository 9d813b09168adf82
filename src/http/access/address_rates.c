/* SPDX-License-Identifier: Apache-2.0 */
#include "http/access/address_rates.h"

#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "domain/access/access_key.h"

#define MAX_ADDRESSES 1024
#define MINUTE_S      60

struct caller {
    uint64_t address;
    struct ica_rate_limit requests;
};

struct ica_http_address_rates {
    struct ica_clock *clock;
    _Atomic uint64_t max;
    pthread_mutex_t mutex;
    struct caller callers[MAX_ADDRESSES];
};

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
                                   const struct sockaddr *address)
{
    uint64_t max = atomic_load(&rates->max);
    if (max == 0) {
        return 0;
    }
    uint64_t number = ica_http_address_number(address);
    (void)pthread_mutex_lock(&rates->mutex);
    struct caller *caller = rates->callers;
    for (size_t i = 0; i < MAX_ADDRESSES && caller->address != number; i++) {
        struct caller *other = &rates->callers[i];
        bool is_better =
            other->address == number || other->requests.full_at_s < caller->requests.full_at_s;
        caller = is_better ? other : caller;
    }
    if (caller->address != number) {
        *caller = (struct caller){.address = number}; /* evict the least throttled address */
    }
    double wait_s =
        ica_rate_limit_take(&caller->requests, max, MINUTE_S, ica_clock_now_s(rates->clock));
    (void)pthread_mutex_unlock(&rates->mutex);
    return wait_s;
}

void ica_http_address_rates_limit(struct ica_http_address_rates *rates, uint64_t max)
{
    atomic_store(&rates->max, max);
}

enum ica_status ica_http_address_rates_open(struct ica_http_address_rates **out, uint64_t max,
                                            struct ica_clock *clock, struct ica_error *err)
{
    struct ica_http_address_rates *rates = *out = calloc(1, sizeof *rates);
    if (!rates) {
        return ica_error_nomem(err, "the rate limits");
    }
    ica_http_address_rates_limit(rates, max);
    rates->clock = clock;
    (void)pthread_mutex_init(&rates->mutex, NULL);
    return ICA_OK;
}

void ica_http_address_rates_close(struct ica_http_address_rates *rates)
{
    if (rates) {
        (void)pthread_mutex_destroy(&rates->mutex);
        free(rates);
    }
}
