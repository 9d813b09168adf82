/* SPDX-License-Identifier: Apache-2.0 */
/* Path parameters, JSON bodies, query parameters, revisions and pagination, tested in the real
 * server with test routes. */
#include "support/cmocka_all.h"

#include <ctype.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include "base/memory.h"
#include "base/text.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/pages.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"
#include "http/routes/embedded.h"
#include "http/routes/routes.h"
#include "support/http/served.h"

#define JSON      "Content-Type: application/json\r\n"
#define N_NUMBERS 7
#define MAX_SMALL 64
#define MAKING_MS 200
#define KEY       "Idempotency-Key: \"a-1\"\r\n"

/* ---- Test routes ----------------------------------------------------------------------------- */

/* A thing that can be read and changed. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static uint64_t revision;
static char thing_name[16];

static json_t *thing_json(const struct ica_http_request *request)
{
    return json_pack("{s:s, s:s}", "id", ica_http_path_part(&request->parts, "id"), "name",
                     thing_name);
}

static enum MHD_Result reply_thing(struct ica_http_request *request)
{
    (void)pthread_mutex_lock(&mutex);
    enum MHD_Result result = ica_http_is_known(request, revision)
                                 ? ica_http_reply_unchanged(request)
                                 : ica_http_reply_value(request, thing_json(request));
    (void)pthread_mutex_unlock(&mutex);
    return result;
}

static enum MHD_Result change_thing(struct ica_http_request *request)
{
    struct ica_http_members members = ica_http_members_of(request);
    char name[sizeof thing_name];
    bool is_named = ica_http_member_text(&members, "name", name, sizeof name);
    if (!ica_http_members_end(&members)) {
        return ica_http_reply_problem(request);
    }
    (void)pthread_mutex_lock(&mutex);
    bool may = ica_http_check_if_match(request, revision, 0, true);
    if (may && is_named) {
        memcpy(thing_name, name, sizeof name);
        revision++;
    }
    (void)pthread_mutex_unlock(&mutex);
    return may ? reply_thing(request) : ica_http_reply_problem(request);
}

static enum MHD_Result remove_thing(struct ica_http_request *request)
{
    return ica_http_reply_empty(request, MHD_HTTP_NO_CONTENT);
}

static const struct ica_choice colours[] = {{"red", 1}, {"blue", 2}, {0}};

/* Echo the parsed fields. */
static enum MHD_Result read_members(struct ica_http_request *request)
{
    struct ica_http_members members = ica_http_members_of(request);
    uint64_t size = 0;
    uint64_t sizes[3];
    size_t n_sizes = 0;
    double real = 0;
    int colour = 0;
    bool flag = false;
    ica_http_members_require(&members, "size");
    (void)ica_http_member_size(&members, "size", 1, 10, &size);
    (void)ica_http_member_real(&members, "real", -1, 1, &real);
    (void)ica_http_member_flag(&members, "flag", &flag);
    (void)ica_http_member_word(&members, "colour", colours, &colour);
    (void)ica_http_member_sizes(&members, "sizes", 0, 9, 3, sizes, &n_sizes);
    if (!ica_http_members_end(&members)) {
        return ica_http_reply_problem(request);
    }
    json_t *list = json_array();
    for (size_t i = 0; i < n_sizes; i++) {
        ica_json_add(&list, json_integer((json_int_t)sizes[i]));
    }
    return ica_http_reply_made(request, MHD_HTTP_CREATED, "/v1/members/1",
                               json_pack("{s:I, s:f, s:b, s:i, s:o}", "size", (json_int_t)size,
                                         "real", real, "flag", (int)flag, "colour", colour, "sizes",
                                         list));
}

/* Make a thing, and take some time for it. */
static enum MHD_Result make_thing(struct ica_http_request *request)
{
    const struct timespec pause = {.tv_nsec = MAKING_MS * 1000000L};
    struct ica_http_members members = ica_http_members_of(request);
    uint64_t number = 0;
    char location[32];
    (void)ica_http_member_size(&members, "number", 0, 9, &number);
    if (!ica_http_members_end(&members)) {
        return ica_http_reply_problem(request);
    }
    (void)nanosleep(&pause, NULL);
    (void)pthread_mutex_lock(&mutex);
    uint64_t made = ++revision;
    (void)pthread_mutex_unlock(&mutex);
    (void)snprintf(location, sizeof location, "/v1/things/%" PRIu64, made);
    ica_http_set_revision(request, made);
    return ica_http_reply_made(request, MHD_HTTP_ACCEPTED, location,
                               json_pack("{s:I}", "made", (json_int_t)made));
}

struct number_parameters {
    struct ica_http_page page;
    uint64_t from;
};

static const struct ica_option number_rows[] = {
    ICA_HTTP_PAGE_OPTIONS(struct number_parameters, page, "3", 5),
    {.name = "from",
     .type = ICA_OPTION_NUMBER,
     .offset = offsetof(struct number_parameters, from),
     .max = N_NUMBERS},
};

static enum MHD_Result list_numbers(struct ica_http_request *request)
{
    struct number_parameters parameters = {0};
    char list[32];
    char position[ICA_MAX_HTTP_POSITION];
    uint64_t last;
    if (!ica_http_parameters_read(request, number_rows, 3, &parameters)) {
        return ica_http_reply_problem(request);
    }
    (void)snprintf(list, sizeof list, "numbers?from=%" PRIu64, parameters.from);
    if (!ica_http_page_begin(request, &parameters.page, list, position)) {
        return ica_http_reply_problem(request);
    }
    if (!ica_text_parse_uint(position, 1, N_NUMBERS, &last)) {
        last = parameters.from;
    }
    json_t *numbers = json_array();
    for (uint64_t i = 0; i < parameters.page.limit && last < N_NUMBERS; i++) {
        ica_json_add(&numbers, json_integer((json_int_t)++last));
    }
    (void)snprintf(position, sizeof position, "%" PRIu64, last);
    return ica_http_reply_value(request,
                                ica_http_page_end(json_pack("{s:o}", "numbers", numbers), list,
                                                  last < N_NUMBERS ? position : NULL));
}

static const struct ica_http_route routes[] = {
    {"GET", "/v1/things/{id}", .reply = reply_thing},
    {"PATCH", "/v1/things/{id}", .reply = change_thing, .json = ICA_HTTP_JSON_NEEDED},
    {"DELETE", "/v1/things/{id}", .reply = remove_thing},
    {"PUT", "/v1/small", .reply = remove_thing, .json = ICA_HTTP_JSON_NEEDED,
     .max_json_bytes = MAX_SMALL},
    {"POST", "/v1/members", .reply = read_members, .json = ICA_HTTP_JSON_NEEDED},
    {"POST", "/v1/perhaps", .reply = read_members, .json = ICA_HTTP_JSON_OPTIONAL},
    {"POST", "/v1/things", .reply = make_thing, .json = ICA_HTTP_JSON_OPTIONAL,
     .is_repeatable = true},
    {"GET", "/v1/numbers", .reply = list_numbers},
    {0},
};

static int open_server(void **state)
{
    revision = 1;
    (void)snprintf(thing_name, sizeof thing_name, "first");
    *state = served_open(routes);
    return 0;
}

static int close_server(void **state)
{
    served_close(*state);
    return 0;
}

/* ---- Tests ----------------------------------------------------------------------------------- */

static char reply[SERVED_MAX_REPLY];

/* Send a request, and expect this status and text. */
static void expect(void **state, const char *method, const char *path, const char *headers,
                   const char *body, int status, const char *words)
{
    int got = served_request(*state, method, path, headers, body, reply);
    if (got != status || !strstr(reply, words)) {
        fail_msg("%s %s %s: expected %d and %s, not: %s", method, path, body, status, words, reply);
    }
}

static void test_open_parts(void **state)
{
    expect(state, "GET", "/v1/things/a%20b", "", "", 200, "{\"id\":\"a b\",\"name\":\"first\"}");
    expect(state, "HEAD", "/v1/things/a", "", "", 200, "");
    expect(state, "GET", "/v1/things/a%2Fb", "", "", 404, "");
    expect(state, "DELETE", "/v1/things/a", "", "", 204, "");
}

static void test_what_is_not_there(void **state)
{
    expect(state, "GET", "/v1/things/a/b", "", "", 404,
           "Similar routes: GET /v1/things/{id}, PATCH /v1/things/{id}, DELETE /v1/things/{id}.");
    assert_null(strstr(reply, "/v1/numbers"));
    expect(state, "GET", "/v1/nothing", "", "", 404, "GET /v1/numbers");
    expect(state, "PUT", "/v1/things/a", "", "", 405,
           "Use one of GET, HEAD, PATCH, DELETE, OPTIONS.");
    char allowed[SERVED_MAX_HEADER];
    served_header(reply, "Allow", allowed);
    assert_string_equal(allowed, "GET, HEAD, PATCH, DELETE, OPTIONS");
    expect(state, "POST", "/v1/numbers", "", "", 405, "Use GET.");
}

static void test_revisions(void **state)
{
    char etag[SERVED_MAX_HEADER];
    char known[SERVED_MAX_HEADER + 64];
    expect(state, "GET", "/v1/things/a", "", "", 200, "first");
    served_header(reply, "ETag", etag);
    assert_string_equal(etag, "\"0000000000000001\"");
    (void)snprintf(known, sizeof known, "If-None-Match: \"x\", W/%s\r\n", etag);
    expect(state, "GET", "/v1/things/a", known, "", 304, etag);
    assert_string_equal(strstr(reply, "\r\n\r\n"), "\r\n\r\n");

    static const char change[] = "{\"name\":\"second\"}";
    expect(state, "PATCH", "/v1/things/a", JSON, change, 428, "If-Match");
    (void)snprintf(known, sizeof known, JSON "If-Match: W/%s\r\n", etag);
    expect(state, "PATCH", "/v1/things/a", known, change, 412, "Read it again");
    (void)snprintf(known, sizeof known, JSON "If-Match: %s\r\n", etag);
    expect(state, "PATCH", "/v1/things/a", known, change, 200, "second");
    served_header(reply, "ETag", etag);
    assert_string_equal(etag, "\"0000000000000002\"");
    expect(state, "PATCH", "/v1/things/a", known, "{\"name\":\"third\"}", 412, "Read it again");
    served_header(reply, "ETag", etag);
    assert_string_equal(etag, "");
    expect(state, "PATCH", "/v1/things/a", JSON "If-Match: *\r\n", "{}", 200, "second");
}

static void test_members(void **state)
{
    expect(state, "POST", "/v1/members", JSON,
           "{\"size\":10,\"real\":-1,\"flag\":true,\"colour\":\"blue\",\"sizes\":[9,0]}", 201,
           "{\"size\":10,\"real\":-1.0,\"flag\":true,\"colour\":2,\"sizes\":[9,0]}");
    char location[SERVED_MAX_HEADER];
    served_header(reply, "Location", location);
    assert_string_equal(location, "/v1/members/1");
    static const char *const wrong[][3] = {
        {"{}", "size", "is required"},
        {"{\"size\":11}", "size", "a whole number from 1 to 10"},
        {"{\"size\":1.5}", "size", "a whole number"},
        {"{\"size\":\"1\"}", "size", "a whole number"},
        {"{\"size\":1,\"real\":1.1}", "real", "a number from -1 to 1"},
        {"{\"size\":1,\"flag\":1}", "flag", "true or false"},
        {"{\"size\":1,\"colour\":\"green\"}", "colour", "red"},
        {"{\"size\":1,\"colour\":null}", "colour", "blue"},
        {"{\"size\":1,\"sizes\":[1,2,3,4]}", "sizes", "up to 3 whole numbers from 0 to 9"},
        {"{\"size\":1,\"sizes\":[-1]}", "sizes", "up to 3"},
        {"{\"size\":1,\"sizes\":1}", "sizes", "up to 3"},
        {"{\"size\":1,\"colours\":1}", "colours",
         "expected one of size, real, flag, colour, sizes."},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(wrong); i++) {
        char field[64];
        (void)snprintf(field, sizeof field, "\"field\":\"%s\"", wrong[i][1]);
        expect(state, "POST", "/v1/members", JSON, wrong[i][0], 422, field);
        expect(state, "POST", "/v1/members", JSON, wrong[i][0], 422, wrong[i][2]);
    }
}

static void test_bodies_that_are_no_json(void **state)
{
    static const char path[] = "/v1/members";
    expect(state, "POST", path, JSON, "{\"size\":1,\n}", 400, "line 2, column 1");
    expect(state, "POST", path, JSON, "{\"size\":1,\"size\":2}", 400, "duplicate");
    expect(state, "POST", path, JSON, "[1]", 400, "must be a JSON object");
    expect(state, "POST", path, JSON, "{\"size\":\"\xFF\"}", 400, "line 1");
    expect(state, "POST", path, JSON, "", 400, "no body");
    expect(state, "POST", path, "", "{}", 415, "application/json");
    expect(state, "POST", path, "Content-Type: text/plain\r\n", "{}", 415, "application/json");
    expect(state, "POST", path, "Content-Type: Application/JSON; charset=utf-8\r\n", "{\"size\":1}",
           201, "");
}

static void test_depth_of_json(void **state)
{
    for (size_t depth = ICA_MAX_HTTP_JSON_DEPTH; depth <= ICA_MAX_HTTP_JSON_DEPTH + 1; depth++) {
        char body[256] = "{\"[[[[\\\"[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[\":";
        size_t begin = strlen(body);
        memset(body + begin, '[', depth - 1);
        memset(body + begin + depth - 1, ']', depth - 1);
        body[begin + 2 * (depth - 1)] = '}';
        bool fits = depth <= ICA_MAX_HTTP_JSON_DEPTH;
        expect(state, "POST", "/v1/members", JSON, body, fits ? 422 : 400,
               fits ? "is required" : "more than 32 levels deep, at byte");
    }
}

static void test_size_of_json(void **state)
{
    char body[MAX_SMALL + 2];
    memset(body, ' ', sizeof body);
    body[0] = '{';
    body[MAX_SMALL - 1] = '}';
    body[MAX_SMALL] = 0;
    expect(state, "PUT", "/v1/small", JSON, body, 204, "");
    body[MAX_SMALL] = ' ';
    body[MAX_SMALL + 1] = 0;
    expect(state, "PUT", "/v1/small", JSON, body, 413, "\"limit\":64");
    static const char chunks[] =
        "PUT /v1/small HTTP/1.1\r\nHost: test\r\nConnection: close\r\n" JSON
        "Transfer-Encoding: chunked\r\n\r\n"
        "2\r\n{}\r\n46\r\n"
        "0123456789012345678901234567890123456789012345678901234567890123"
        "456789\r\n0\r\n\r\n";
    served_ask(*state, chunks, reply);
    served_assert_reply(reply, "413", "\"limit\":64");
}

/* The body is a valid object, but shorter than its Content-Length. */
static void test_half_a_body_changes_nothing(void **state)
{
    static const char half[] = "PATCH /v1/things/a HTTP/1.1\r\nHost: test\r\nIf-Match: *\r\n" JSON
                               "Content-Length: 100\r\n\r\n{\"name\":\"half\"}";
    char byte;
    int fd = served_dial(*state);
    assert_int_equal(send(fd, half, strlen(half), 0), strlen(half));
    (void)shutdown(fd, SHUT_WR);
    while (recv(fd, &byte, 1, 0) > 0) {
    }
    (void)close(fd);
    expect(state, "GET", "/v1/things/a", "", "", 200, "first");
}

static void test_body_that_may_be_missing(void **state)
{
    expect(state, "POST", "/v1/perhaps", "", "", 422, "is required");
    expect(state, "POST", "/v1/perhaps", "", "whatever", 422, "is required");
    expect(state, "POST", "/v1/perhaps", JSON, "{\"size\":1}", 201, "\"size\":1");
    expect(state, "POST", "/v1/perhaps", JSON, "{", 400, "line 1");
}

static void test_parameters(void **state)
{
    expect(state, "GET", "/v1/numbers?from=5", "", "", 200, "[6,7],\"next\":null");
    static const char *const wrong[][3] = {
        {"from=8", "from", "a whole number from 0 to 7"},
        {"from=", "from", "a whole number"},
        {"from", "from", "a whole number"},
        {"from=1&from=1", "from", "only once"},
        {"form=1", "form", "expected one of limit, cursor, from."},
        {"cursor=", "cursor", "a string"},
        {"limit=6", "limit", "from 1 to 5"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(wrong); i++) {
        char path[64];
        char field[64];
        (void)snprintf(path, sizeof path, "/v1/numbers?%s", wrong[i][0]);
        (void)snprintf(field, sizeof field, "\"field\":\"%s\"", wrong[i][1]);
        expect(state, "GET", path, "", "", 422, field);
        expect(state, "GET", path, "", "", 422, wrong[i][2]);
    }
}

/* Copy the reply's `next`. */
static void take_cursor(char cursor[SERVED_MAX_HEADER])
{
    const char *next = strstr(reply, "\"next\":\"");
    assert_non_null(next);
    (void)snprintf(cursor, SERVED_MAX_HEADER, "%.*s", (int)strcspn(next + 8, "\""), next + 8);
}

static void test_pages(void **state)
{
    char cursor[SERVED_MAX_HEADER];
    char path[SERVED_MAX_HEADER + 64];
    expect(state, "GET", "/v1/numbers", "", "", 200, "[1,2,3]");
    take_cursor(cursor);
    (void)snprintf(path, sizeof path, "/v1/numbers?limit=2&cursor=%s", cursor);
    expect(state, "GET", path, "", "", 200, "[4,5]");
    take_cursor(cursor);
    (void)snprintf(path, sizeof path, "/v1/numbers?cursor=%s", cursor);
    expect(state, "GET", path, "", "", 200, "[6,7],\"next\":null");
    (void)snprintf(path, sizeof path, "/v1/numbers?from=1&cursor=%s", cursor);
    expect(state, "GET", path, "", "", 422, "\"field\":\"cursor\"");
    cursor[strlen(cursor) - 1] ^= 1;
    (void)snprintf(path, sizeof path, "/v1/numbers?cursor=%s", cursor);
    expect(state, "GET", path, "", "", 422, "\"field\":\"cursor\"");
    expect(state, "GET", "/v1/numbers?cursor=12", "", "", 422, "\"field\":\"cursor\"");
    expect(state, "GET", "/v1/numbers?cursor=0123456789abcdef00", "", "", 422, "cursor");
}

static void test_a_request_that_is_sent_again(void **state)
{
    static const char path[] = "/v1/things";
    char location[SERVED_MAX_HEADER];
    char etag[SERVED_MAX_HEADER];
    expect(state, "POST", path, JSON KEY, "{\"number\":10}", 422, "\"field\":\"number\"");
    for (int i = 0; i < 2; i++) {
        expect(state, "POST", path, JSON KEY, i ? " { \"number\" : 1 } " : "{\"number\":1}", 202,
               "{\"made\":2}");
        served_header(reply, "Location", location);
        served_header(reply, "ETag", etag);
        assert_string_equal(location, "/v1/things/2");
        assert_string_equal(etag, "\"0000000000000002\"");
    }
    expect(state, "POST", path, JSON KEY, "{\"number\":2}", 422, "\"field\":\"Idempotency-Key\"");
    expect(state, "POST", "/v1/things?a=b", JSON KEY, "{\"number\":1}", 422, "a different request");
    expect(state, "POST", path, JSON, "{\"number\":1}", 202, "{\"made\":3}");
    expect(state, "POST", path, JSON "Idempotency-Key: b\r\n", "{\"number\":1}", 202,
           "{\"made\":4}");
    expect(state, "POST", path, "Idempotency-Key:\r\n", "", 422, "1 to 255 bytes");
}

static void test_a_request_that_is_sent_again_too_soon(void **state)
{
    static const char first[] =
        "POST /v1/things HTTP/1.1\r\nHost: test\r\nConnection: close\r\n" KEY "\r\n";
    const struct timespec pause = {.tv_nsec = MAKING_MS / 2 * 1000000L};
    int fd = served_dial(*state);
    assert_int_equal(send(fd, first, strlen(first), 0), strlen(first));
    (void)nanosleep(&pause, NULL);
    expect(state, "POST", "/v1/things", KEY, "", 409, "still in progress");
    while (recv(fd, reply, sizeof reply, 0) > 0) {
    }
    (void)close(fd);
    expect(state, "POST", "/v1/things", KEY, "", 202, "{\"made\":2}");
}

/* ---- The API's routes ------------------------------------------------------------------------ */

static json_t *read_document(void)
{
    const struct ica_embedded_file *file = ica_api_files;
    while (strcmp(file->name, "openapi.json") != 0) {
        file++;
    }
    return json_loadb((const char *)file->plain.bytes, file->plain.size, 0, NULL);
}

/* Take an operation out of the paths; whether it was there. */
static bool take_operation(json_t *paths, const char *method, const char *path)
{
    char key[16] = "";
    for (size_t i = 0; method[i]; i++) {
        key[i] = (char)tolower(method[i]);
    }
    return json_object_del(json_object_get(paths, path), key) == 0;
}

static void test_the_document_has_all_addresses_and_no_other(void **state)
{
    (void)state;
    json_t *document = read_document();
    json_t *paths = json_object_get(document, "paths");
    for (const struct ica_http_route *route = ica_http_api_routes; route->method; route++) {
        if (!take_operation(paths, route->method, route->path)) {
            fail_msg("openapi.json lacks %s %s", route->method, route->path);
        }
    }
    assert_true(take_operation(paths, "GET", "/docs"));
    assert_true(take_operation(paths, "GET", "/openapi.json"));
    const char *path;
    json_t *item;
    json_object_foreach(paths, path, item)
    {
        if (json_object_size(item) > 0) {
            fail_msg("openapi.json has more of %s than routes.c", path);
        }
    }
    json_decref(document);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_server, close_server)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(test_open_parts),
        TEST(test_what_is_not_there),
        TEST(test_revisions),
        TEST(test_members),
        TEST(test_bodies_that_are_no_json),
        TEST(test_depth_of_json),
        TEST(test_size_of_json),
        TEST(test_half_a_body_changes_nothing),
        TEST(test_body_that_may_be_missing),
        TEST(test_parameters),
        TEST(test_pages),
        TEST(test_a_request_that_is_sent_again),
        TEST(test_a_request_that_is_sent_again_too_soon),
        cmocka_unit_test(test_the_document_has_all_addresses_and_no_other),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
