/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies hosts and IP addresses as loopback or public. */
#ifndef ICA_BASE_NETWORK_ADDRESS_H
#define ICA_BASE_NETWORK_ADDRESS_H

#include <sys/socket.h>

/* Whether a URL's host, as libcurl returns it, is a loopback host: "localhost" and its subdomains
 * (RFC 6761), "127.0.0.1", "[::1]". */
bool ica_is_loopback(const char *host);

/* Whether an IP address is on the public internet: not loopback, private, a cloud provider's
 * internal service, or otherwise in the IANA special-purpose registries. An IPv6 address that
 * embeds an IPv4 address is judged by the latter, or rejected. */
bool ica_is_public_address(const struct sockaddr *address);

#endif
