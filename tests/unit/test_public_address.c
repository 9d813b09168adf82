/* SPDX-License-Identifier: Apache-2.0 */
/* Which IP addresses images may be fetched from. These tests never connect to any. */
#include "support/cmocka_all.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <string.h>

#include "base/memory.h"
#include "base/network_address.h"

static bool is_public(const char *text)
{
    struct sockaddr_storage address = {0};
    struct sockaddr_in *ipv4 = (struct sockaddr_in *)&address;
    struct sockaddr_in6 *ipv6 = (struct sockaddr_in6 *)&address;
    bool is_ipv6 = strchr(text, ':') != NULL;
    address.ss_family = is_ipv6 ? AF_INET6 : AF_INET;
    void *place = is_ipv6 ? (void *)&ipv6->sin6_addr : (void *)&ipv4->sin_addr;
    assert_int_equal(inet_pton(address.ss_family, text, place), 1);
    return ica_is_public_address((const struct sockaddr *)&address);
}

/* The first and last address of each special-purpose range, and their neighbours. */
static void test_special_addresses_are_not_public(void **state)
{
    (void)state;
    static const char *const special[] = {
        "0.0.0.0", "0.255.255.255", "10.0.0.0", "10.255.255.255", "100.64.0.0", "100.127.255.255",
        "100.100.100.200", "127.0.0.1", "127.255.255.255", "168.63.129.16", "169.254.0.0",
        "169.254.169.254", "169.254.255.255", "172.16.0.0", "172.31.255.255", "192.0.0.0",
        "192.0.0.170", "192.0.0.255", "192.0.2.0", "192.0.2.255", "192.31.196.1", "192.52.193.1",
        "192.88.99.1", "192.168.0.0", "192.168.255.255", "192.175.48.1", "198.18.0.0",
        "198.19.255.255", "198.51.100.0", "198.51.100.255", "203.0.113.0", "203.0.113.255",
        "224.0.0.1", "239.255.255.255", "240.0.0.0", "255.255.255.255",
        /* IPv6 */
        "::", "::1", "::7f00:1", "::ffff:127.0.0.1", "::ffff:8.8.8.8", "::ffff:0:127.0.0.1",
        "64:ff9b::127.0.0.1", "64:ff9b::10.0.0.1", "64:ff9b::169.254.169.254", "64:ff9b:1::8.8.8.8",
        "100::", "100:0:0:1::1", "2001::", "2001:1::1", "2001:1ff:ffff::", "2001:20::1",
        "2001:db8::", "2001:db8:ffff::1", "2002::", "2002:7f00:1::", "2620:4f:8000::1", "3fff::1",
        "3fff:fff::1", "4000::", "5f00::1", "fc00::", "fd00:ec2::254", "fdff::1", "fe80::1",
        "febf::1", "fec0::1", "ff02::1"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(special); i++) {
        if (is_public(special[i])) {
            fail_msg("%s is taken for public", special[i]);
        }
    }
}

static void test_other_addresses_are_public(void **state)
{
    (void)state;
    static const char *const others[] = {
        "1.0.0.0",          "9.255.255.255",   "11.0.0.0",        "100.63.255.255",
        "100.128.0.0",      "126.255.255.255", "128.0.0.0",       "168.63.129.15",
        "168.63.129.17",    "169.253.255.255", "169.255.0.0",     "172.15.255.255",
        "172.32.0.0",       "192.0.1.0",       "192.0.3.0",       "192.167.255.255",
        "192.169.0.0",      "198.17.255.255",  "198.20.0.0",      "223.255.255.255",
        "64:ff9b::8.8.8.8", "2000::1",         "2001:200::",      "2001:db7::1",
        "2001:db9::1",      "2003::1",         "2620:4f:8001::1", "2a00::1",
        "3ffe::1",          "3fff:1000::1"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(others); i++) {
        if (!is_public(others[i])) {
            fail_msg("%s is taken for special", others[i]);
        }
    }
}

/* A Unix socket has no IP address. */
static void test_other_families_are_not_public(void **state)
{
    (void)state;
    const struct sockaddr local = {.sa_family = AF_UNIX};
    assert_false(ica_is_public_address(&local));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_special_addresses_are_not_public),
        cmocka_unit_test(test_other_addresses_are_public),
        cmocka_unit_test(test_other_families_are_not_public),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
