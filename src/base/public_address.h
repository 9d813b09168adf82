/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_BASE_PUBLIC_ADDRESS_H
#define ICA_BASE_PUBLIC_ADDRESS_H

#include <stdbool.h>
#include <sys/socket.h>

/* Whether an IP address is on the public internet: not loopback, private, a cloud provider's
 * internal service, or otherwise in the IANA special-purpose registries. An IPv6 address that
 * embeds an IPv4 address is judged by the latter, or rejected. */
bool ica_is_public_address(const struct sockaddr *address);

#endif
