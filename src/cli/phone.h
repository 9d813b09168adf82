/* SPDX-License-Identifier: Apache-2.0 */
/* How a phone in the same network gets to the web page. */
#ifndef ICA_CLI_PHONE_H
#define ICA_CLI_PHONE_H

#include <stdint.h>

/* Print the page's LAN URL, on a terminal also as a QR code. Prints nothing if the server listens
 * on loopback only or no interface is up, and advice if WSL2 hides the address. `scheme` is "http"
 * or "https"; `listen` is a local or wildcard address. */
void ica_phone_print_way(const char *scheme, const char *listen, uint16_t port);

#endif
