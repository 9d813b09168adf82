/* SPDX-License-Identifier: Apache-2.0 */
/* Rate limiting by IP address. Only recently seen addresses are tracked, which is enough to
 * throttle a heavy client. Thread-safe. */
#ifndef ICA_HTTP_ACCESS_ADDRESS_RATES_H
#define ICA_HTTP_ACCESS_ADDRESS_RATES_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

#include "base/error.h"
#include "ports/clock.h"

struct ica_http_address_rates;

/* Allow `max` requests a minute per address; 0: unlimited. Borrows the clock. Fails with
 * ICA_ENOMEM. */
enum ica_status ica_http_address_rates_open(struct ica_http_address_rates **out, uint64_t max,
                                            struct ica_clock *clock,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* A 64-bit client id. For IPv6 it is the network prefix, as one machine can use many addresses. */
uint64_t ica_http_address_number(const struct sockaddr *address);

/* Count a request and return 0. Over the limit, return the seconds to wait without counting it. */
double ica_http_address_rates_take(struct ica_http_address_rates *rates,
                                   const struct sockaddr *address);

/* Change the limit to `max` requests a minute. */
void ica_http_address_rates_limit(struct ica_http_address_rates *rates, uint64_t max);

void ica_http_address_rates_close(struct ica_http_address_rates *rates);

#endif
