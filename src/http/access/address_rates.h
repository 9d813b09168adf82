/* SPDX-License-Identifier: Apache-2.0 */
/* Rate limiting by IP address. Only recently seen addresses are tracked, which is enough to
 * throttle a heavy client. Thread-safe. */
#ifndef ICA_HTTP_ACCESS_ADDRESS_RATES_H
#define ICA_HTTP_ACCESS_ADDRESS_RATES_H

#include <pthread.h>
#include <stdint.h>
#include <sys/socket.h>

#include "domain/access/access_key.h"

#define ICA_MAX_HTTP_ADDRESSES 1024

/* Begins as {.mutex = PTHREAD_MUTEX_INITIALIZER}. */
struct ica_http_address_rates {
    _Atomic uint64_t max; /* requests a minute per address; 0: unlimited */
    pthread_mutex_t mutex;
    struct ica_http_address_rate {
        uint64_t address;
        struct ica_rate_limit requests;
    } callers[ICA_MAX_HTTP_ADDRESSES];
};

/* A 64-bit client id. For IPv6 it is the network prefix, as one machine can use many addresses. */
uint64_t ica_http_address_number(const struct sockaddr *address);

/* Count a request and return 0. Over the limit, return the seconds to wait without counting it. */
double ica_http_address_rates_take(struct ica_http_address_rates *rates,
                                   const struct sockaddr *address, double now_s);

#endif
