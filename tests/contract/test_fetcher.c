/* SPDX-License-Identifier: Apache-2.0 */
/* Fetching images by URL from a small local server. DNS is replaced, so that no test can contact
 * another machine even if the fetcher is wrong. */
#include "support/cmocka_all.h"

#include <arpa/inet.h>
#include <dlfcn.h>
#include <locale.h>
#include <netdb.h>
#include <netinet/in.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "adapters/network/fetch/curl_fetcher.h"
#include "adapters/network/fetch/host_list.h"
#include "base/memory.h"
#include "support/test_http_server.h"

#define PICTURE  "a picture"
#define MAX_URLS 12
#define HOST     "Fetching images from the host "
#define SCHEMES                                                                                    \
    "An image URL must start with http:// or https:// and have no user "                           \
    "name.\n"

static atomic_uint n_lookups;

/* All names are this machine, inner.test by another of its addresses. libcurl finds this function
 * before that of the system. It does not wait for the look-up of a transfer that is cancelled,
 * which may come during a later test and so is not counted. */
int getaddrinfo(const char *name, const char *service, const struct addrinfo *req,
                struct addrinfo **pai)
{
    int (*look_up)(const char *, const char *, const struct addrinfo *, struct addrinfo **);
    *(void **)&look_up = dlsym(RTLD_NEXT, "getaddrinfo");
    atomic_fetch_add(&n_lookups, strcmp(name, "cancelled.test") != 0);
    return look_up(strcmp(name, "inner.test") == 0 ? "0.0.0.0" : "127.0.0.1", service, req, pai);
}

/* Whether a request has no cookie, password or trace header.
 */
static bool is_bare(const struct test_http_request *request)
{
    const char *rest = strstr(request->head, "\r\nUser-Agent:");
    return rest && strcmp(rest, "\r\nUser-Agent: test\r\nAccept: */*\r\n") == 0;
}

static void handle(void *context, const struct test_http_request *request, int fd)
{
    const unsigned port = *(const unsigned *)context;
    char host[64];
    char location[128];
    if (!is_bare(request)) {
        test_http_answer(fd, 400, "", "text/plain", "too much is said");
    } else if (strncmp(request->head, "GET /picture", 12) == 0) {
        test_http_answer(fd, 200, "", "image/png", PICTURE);
    } else if (strncmp(request->head, "GET /large", 10) == 0) {
        test_http_answer(fd, 200, "", "image/png", "more than is allowed here, by a few bytes");
    } else if (strncmp(request->head, "GET /moved", 10) == 0) {
        test_http_answer(fd, 302, "Location: /picture\r\nSet-Cookie: a=b\r\n", "text/plain", "");
    } else if (strncmp(request->head, "GET /round", 10) == 0) {
        test_http_answer(fd, 302, "Location: /round\r\n", "text/plain", "moved");
    } else if (sscanf(request->head, "GET /to/%63s", host) == 1) {
        (void)snprintf(location, sizeof location, "Location: http://%s:%u/picture\r\n", host, port);
        test_http_answer(fd, 302, location, "text/plain", "moved");
    } else if (strncmp(request->head, "GET /file", 9) == 0) {
        test_http_answer(fd, 302, "Location: file:///no/such/picture\r\n", "text/plain", "moved");
    } else if (strncmp(request->head, "GET /silent", 11) == 0) {
        test_http_linger(fd, 20000);
    } else {
        test_http_answer(fd, 404, "", "text/html", "<html>an error page</html>");
    }
}

struct fixture {
    struct test_http_server *server;
    unsigned port;
    char found[2048]; /* one line with the outcome of each URL */
    size_t n_asked;   /* cancellation checks so far */
    size_t n_allowed;
};

static int setup(void **state)
{
    static struct fixture it;
    char proxy[64];
    it = (struct fixture){.n_allowed = SIZE_MAX};
    it.server = test_http_server_open(handle, &it.port);
    it.port = test_http_server_port(it.server);
    (void)snprintf(proxy, sizeof proxy, "http://127.0.0.1:%u", it.port);
    assert_int_equal(setenv("http_proxy", proxy, true), 0); /* not to be used */
    atomic_store(&n_lookups, 0);
    *state = &it;
    return 0;
}

static int teardown(void **state)
{
    struct fixture *it = *state;
    test_http_server_close(it->server);
    return 0;
}

static bool may_go_on(void *context, size_t bytes)
{
    struct fixture *it = context;
    (void)bytes;
    return it->n_asked++ < it->n_allowed;
}

static enum ica_status take(void *context, const char *url, struct ica_buffer *content,
                            const struct ica_error *failure, struct ica_error *err)
{
    struct fixture *it = context;
    size_t used = strlen(it->found);
    (void)err;
    (void)snprintf(it->found + used, sizeof it->found - used, "%s %s\n", strrchr(url, '/'),
                   failure->status ? failure->text : ica_buffer_text(content));
    return ICA_OK;
}

static enum ica_status fetch_urls(struct fixture *it, const char *hosts, char *urls[], size_t n)
{
    const struct ica_curl_fetcher_config config = {.agent = "test", .hosts = hosts, .timeout_s = 1};
    const struct ica_fetch wanted = {.urls = urls,
                                     .n_urls = n,
                                     .max_bytes = 32,
                                     .context = it,
                                     .may_go_on = may_go_on,
                                     .take = take};
    struct ica_fetcher *fetcher;
    it->found[0] = 0;
    assert_int_equal(ica_curl_fetcher_open(&fetcher, &config, NULL), ICA_OK);
    enum ica_status status = fetcher->ops->fetch(fetcher, &wanted, NULL);
    ica_fetcher_destroy(fetcher);
    return status;
}

/* Fetch "pictures.test/picture" and others, up to a NULL, from the test's own server: its port is
 * put behind each host. `hosts` are allowed there; the address 127.0.0.1 besides, if `is_listed`.
 */
static enum ica_status fetch(struct fixture *it, const char *hosts, bool is_listed,
                             const char *const places[])
{
    char texts[MAX_URLS][128];
    char *urls[MAX_URLS];
    char list[128];
    size_t n = 0;
    for (; places[n]; n++) {
        size_t length = strcspn(places[n], "/");
        urls[n] = texts[n];
        (void)snprintf(texts[n], sizeof texts[n], "http://%.*s:%u%s", (int)length, places[n],
                       it->port, places[n] + length);
    }
    int used = snprintf(list, sizeof list, "%s:%u", hosts, it->port);
    if (is_listed) {
        (void)snprintf(list + used, sizeof list - (size_t)used, ", 127.0.0.1:%u", it->port);
    }
    return fetch_urls(it, list, urls, n);
}

/* Assert that these local hosts are refused without a connection, even if all hosts are allowed. */
static void assert_inner(struct fixture *it, const char *const hosts[])
{
    for (size_t i = 0; hosts[i]; i++) {
        char place[64];
        (void)snprintf(place, sizeof place, "%s/", hosts[i]);
        assert_int_equal(fetch(it, "*", false, (const char *[]){place, NULL}), ICA_OK);
        if (strcmp(it->found, "/ The host does not resolve to a public address.\n") != 0) {
            fail_msg("%s: %s", hosts[i], it->found);
        }
    }
    assert_int_equal(test_http_server_count(it->server), 0);
}

static void test_inner_addresses_are_refused_in_all_spellings(void **state)
{
    struct fixture *it = *state;
    static const char *const hosts[] = {"127.0.0.1",
                                        "127.1",
                                        "2130706433",
                                        "0x7f000001",
                                        "0x7F.0.0.1",
                                        "0177.0.0.01",
                                        "%31%32%37.0.0.1",
                                        "127.0.0.1.",
                                        "\u2460\u2461\u2466.0.0.\u2460", /* digits in circles */
                                        "0",
                                        "0.0.0.0",
                                        "[::ffff:127.0.0.1]",
                                        "[::ffff:7f00:1]",
                                        "pictures.test",
                                        "inner.test",
                                        NULL};
    assert_inner(it, hosts);
}

/* The test listens on IPv6 loopback too, so that a failure cannot reach another server. */
static void test_inner_addresses_of_ipv6_are_refused(void **state)
{
    struct fixture *it = *state;
    const struct sockaddr_in6 address = {.sin6_family = AF_INET6,
                                         .sin6_port = htons((uint16_t)it->port),
                                         .sin6_addr = IN6ADDR_LOOPBACK_INIT};
    int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || bind(fd, (const struct sockaddr *)&address, sizeof address) || listen(fd, 1)) {
        (void)close(fd);
        skip_because("no IPv6 loopback address");
    }
    assert_inner(it, (const char *[]){"[::1]", "[0:0::0:1]", "[::]", "localhost", "a.localhost",
                                      "LOCALHOST.", NULL});
    (void)close(fd);
}

static void test_images_come_in_order(void **state)
{
    struct fixture *it = *state;
    const char *const places[] = {"pictures.test/silent",  "127.1/picture",
                                  "pictures.test/moved",   "pictures.test/round",
                                  "pictures.test/large",   "pictures.test/gone",
                                  "pictures.test/picture", NULL};
    assert_int_equal(fetch(it, "*", true, places), ICA_OK);
    assert_string_equal(
        it->found,
        "/silent The download timed out after 1 s.\n/picture " PICTURE "\n/moved " PICTURE
        "\n/round Too many redirects: the limit is 5.\n/large The download is larger than 32 "
        "bytes.\n/gone The host returned status 404.\n/picture " PICTURE "\n");
}

/* Redirect targets are checked like the original URL. */
static void test_redirects_are_checked_again(void **state)
{
    struct fixture *it = *state;
    const char *const places[] = {"pictures.test/to/more.test",
                                  "pictures.test/to/inner.test",
                                  "pictures.test/to/0",
                                  "pictures.test/to/other.example",
                                  "pictures.test/to/me@a.test",
                                  "pictures.test/file",
                                  NULL};
    char expected[1024];
    (void)snprintf(expected, sizeof expected,
                   "/more.test " PICTURE
                   "\n/inner.test The host does not resolve to a public address.\n/0 " HOST
                   "0.0.0.0 on port %u is not allowed.\n/other.example " HOST
                   "other.example on port %u is not allowed.\n/me@a.test " SCHEMES "/file " SCHEMES,
                   it->port, it->port);
    assert_int_equal(fetch(it, "*.test", true, places), ICA_OK);
    assert_string_equal(it->found, expected);
}

static void test_it_can_be_cancelled(void **state)
{
    struct fixture *it = *state;
    it->n_allowed = 2;
    assert_int_equal(fetch(it, "*", true, (const char *[]){"cancelled.test/silent", NULL}),
                     ICA_ECANCELLED);
    assert_string_equal(it->found, "");
}

/* Other kinds of URL are refused before any DNS lookup. */
static void test_other_addresses_are_refused(void **state)
{
    struct fixture *it = *state;
    char *urls[] = {
        "file:///pictures.test/a",
        "ftp://pictures.test/a",
        "http://me@pictures.test/b",
        "http://pictures.test:99/c",
        "http://pictures.test.other.test/d",
        "http://2130706433/e",
        "http://other.test\\@pictures.test/f",
        "http://",
    };
    assert_int_equal(fetch_urls(it, "pictures.test", urls, ICA_ARRAY_LEN(urls)), ICA_OK);
    assert_string_equal(it->found,
                        "/a " SCHEMES "/a " SCHEMES "/b " SCHEMES "/c " HOST
                        "pictures.test on port 99 is not allowed.\n/d " HOST
                        "pictures.test.other.test on port 80 is not allowed.\n/e " HOST
                        "127.0.0.1 on port 80 is not allowed.\n/f " SCHEMES "/ Invalid URL.\n");
    assert_int_equal(atomic_load(&n_lookups), 0);
}

static void test_host_lists(void **state)
{
    (void)state;
    static const struct {
        const char *host;
        uint16_t port;
        bool is_there;
        bool is_named;
    } rows[] = {
        {"img.example.com", 443, true, true},
        {"IMG.Example.com.", 80, true, true},
        {"img.example.com", 8080, false, false},
        {"example.com", 443, false, false},
        {"a.img.example.com", 443, false, false},
        {"a.example.org", 8443, true, false},
        {"a.b.example.org", 8443, true, false},
        {"a.example.org", 443, false, false},
        {"example.org", 8443, false, false},
        {"badexample.org", 8443, false, false},
        {"192.168.1.5", 9000, true, true},
        {"fd00::5", 80, true, true},
        {"fd00::6", 80, false, false},
    };
    static const char *const wrong[] = {
        "http://example.com", "a:b", "a:0",     "a:65536",    "a*.com", "*a.com", "[::1",
        "me@a.com",           ":80", "[::1]80", "a.com:80:80"};
    struct ica_host_list list;
    assert_int_equal(
        ica_host_list_read(&list, " img.example.com,*.example.org:8443 192.168.1.5:9000, [fd00::5]",
                           NULL),
        ICA_OK);
    for (size_t i = 0; i < ICA_ARRAY_LEN(rows); i++) {
        if (ica_host_list_has(&list, rows[i].host, rows[i].port) != rows[i].is_there ||
            ica_host_list_names(&list, rows[i].host, rows[i].port) != rows[i].is_named) {
            fail_msg("%s:%u", rows[i].host, rows[i].port);
        }
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(wrong); i++) {
        if (ica_host_list_read(&list, wrong[i], NULL) != ICA_EINVALID) {
            fail_msg("%s is taken for a host", wrong[i]);
        }
    }
    assert_int_equal(ica_host_list_read(&list, "*", NULL), ICA_OK);
    assert_true(ica_host_list_has(&list, "any.test", 443));
    assert_false(ica_host_list_names(&list, "127.0.0.1", 80));
}

#define TEST(function) cmocka_unit_test_setup_teardown(function, setup, teardown)

int main(int argc, char *argv[])
{
    (void)argv;
    (void)setlocale(LC_CTYPE, "C.UTF-8"); /* libcurl needs this for non-ASCII host names. */
    const struct CMUnitTest tests[] = {
        TEST(test_inner_addresses_are_refused_in_all_spellings),
        TEST(test_images_come_in_order),
        TEST(test_redirects_are_checked_again),
        TEST(test_it_can_be_cancelled),
        TEST(test_other_addresses_are_refused),
        cmocka_unit_test(test_host_lists),
    };
    const struct CMUnitTest extra[] = {TEST(test_inner_addresses_of_ipv6_are_refused)};
    return run_tests_or_extra(argc, tests, extra);
}
