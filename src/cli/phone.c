/* SPDX-License-Identifier: Apache-2.0 */
/* Prints the web page's address on the local network, with a QR code for phones. */
#include "cli/phone.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <qrencode.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/console.h"
#include "cli/wsl.h"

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

static bool is_light(const QRcode *code, int row, int column)
{
    return row < MARGIN || column < MARGIN || row >= code->width + MARGIN ||
           column >= code->width + MARGIN ||
           !(code->data[(row - MARGIN) * code->width + column - MARGIN] & 1);
}

/* Two rows of modules to a line, light ones in white on black whatever the terminal's colours. */
static void print_code(const QRcode *code)
{
    /* bit 1: upper half; bit 0: lower half */
    static const char *const blocks[] = {" ", "\u2584", "\u2580", "\u2588"};
    for (int row = 0; row < code->width + 2 * MARGIN; row += 2) {
        (void)printf("\033[97;40m");
        for (int column = 0; column < code->width + 2 * MARGIN; column++) {
            (void)printf("%s",
                         blocks[2 * is_light(code, row, column) + is_light(code, row + 1, column)]);
        }
        (void)printf("\033[0m\n");
    }
}

void ica_phone_print_way(const char *scheme, const char *listen, uint16_t port)
{
    char address[INET_ADDRSTRLEN] = "";
    char url[sizeof "https://:65535" + INET_ADDRSTRLEN];
    if (strcmp(listen, "0.0.0.0") == 0 || strcmp(listen, "::") == 0) {
        find_address(address);
    } else if (strncmp(listen, "127.", 4) != 0 &&
               inet_pton(AF_INET, listen, &(struct in_addr){0}) == 1) {
        (void)snprintf(address, sizeof address, "%s", listen);
    }
    if (!*address) {
        return;
    }
    if (ica_wsl_is_behind_nat()) {
        (void)printf("A phone cannot reach WSL2 unless .wslconfig has networkingMode=mirrored.\n");
        return;
    }
    (void)snprintf(url, sizeof url, "%s://%s:%u", scheme, address, port);
    (void)printf("On a phone %s\n", url);
    QRcode *code =
        ica_console_of(stdout).colours ? QRcode_encodeString8bit(url, 0, QR_ECLEVEL_L) : NULL;
    if (code) {
        print_code(code);
        QRcode_free(code);
    }
}
