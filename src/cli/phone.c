/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the web page's address on the local network, with a QR code for phones. */
#include "cli/phone.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/console.h"
#include "cli/qr_code.h"

#define MARGIN 4 /* the QR code's quiet zone, in modules */

/* Whether the interface is physical. A phone cannot reach bridges and tunnels, such as those of
 * containers. */
static bool is_physical_interface(const char *interface)
{
    char path[64 + IF_NAMESIZE];
    (void)snprintf(path, sizeof path, "/sys/class/net/%s/device", interface);
    return access(path, F_OK) == 0;
}

/* The IPv4 address of the first physical interface that is up; "" if there is none. */
static void find_address(char out[INET_ADDRSTRLEN])
{
    struct ifaddrs *list = NULL;
    *out = 0;
    if (getifaddrs(&list)) {
        return;
    }
    for (const struct ifaddrs *one = list; one && !*out; one = one->ifa_next) {
        struct sockaddr_in address;
        if (one->ifa_addr && one->ifa_addr->sa_family == AF_INET && one->ifa_flags & IFF_RUNNING &&
            is_physical_interface(one->ifa_name)) {
            memcpy(&address, one->ifa_addr, sizeof address);
            (void)inet_ntop(AF_INET, &address.sin_addr, out, INET_ADDRSTRLEN);
        }
    }
    freeifaddrs(list);
}

static bool is_light(const struct ica_qr_code *code, size_t row, size_t column)
{
    return row < MARGIN || column < MARGIN || row >= code->side + MARGIN ||
           column >= code->side + MARGIN || !code->dark[row - MARGIN][column - MARGIN];
}

/* Two rows of modules to a line, light ones in white on black whatever the terminal's colours. */
static void print_code(const struct ica_qr_code *code)
{
    /* bit 1: upper half; bit 0: lower half */
    static const char *const blocks[] = {" ", "\u2584", "\u2580", "\u2588"};
    for (size_t row = 0; row < code->side + 2 * MARGIN; row += 2) {
        (void)printf("\033[97;40m");
        for (size_t column = 0; column < code->side + 2 * MARGIN; column++) {
            (void)printf("%s",
                         blocks[2 * is_light(code, row, column) + is_light(code, row + 1, column)]);
        }
        (void)printf("\033[0m\n");
    }
}

void ica_phone_print_way(const char *scheme, const char *listen, uint16_t port)
{
    char address[INET_ADDRSTRLEN] = "";
    char url[ICA_MAX_QR_BYTES + 1];
    struct ica_qr_code code;
    if (strcmp(listen, "0.0.0.0") == 0 || strcmp(listen, "::") == 0) {
        find_address(address);
    } else if (strncmp(listen, "127.", 4) != 0 &&
               inet_pton(AF_INET, listen, &(struct in_addr){0}) == 1) {
        (void)snprintf(address, sizeof address, "%s", listen);
    }
    if (!*address) {
        return;
    }
    (void)snprintf(url, sizeof url, "%s://%s:%u", scheme, address, port);
    (void)printf("On a phone %s\n", url);
    if (ica_console_of(stdout).colours && ica_qr_code_make(url, &code)) {
        print_code(&code);
    }
}
