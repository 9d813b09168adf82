/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: JSON request bodies, and fields of each type. A route gets values within its limits,
 * or the request is rejected with a reason. */
#include <math.h>
#include <string.h>

#include "application/collections/grouping_settings.h"
#include "base/text.h"
#include "fuzz.h"
#include "http/request/body_members.h"
#include "http/request/json_body.h"
#include "http/routes/routes.h"
#include "http/server/service.h"

#define MAX_TEXT_BYTES 16
#define MAX_SIZES      4
#define MAX_NUMBER     100

/* Simulate the arrival of the whole body. */
static void bring(struct ica_http_exchange *exchange, const uint8_t *data, size_t size)
{
    *exchange = (struct ica_http_exchange){.is_whole = true};
    (void)pthread_mutex_init(&exchange->mutex, NULL);
    (void)pthread_cond_init(&exchange->changed, NULL);
    ica_buffer_init(&exchange->arrived, size + 1);
    ica_buffer_init(&exchange->piece, size + 1);
    ica_fuzz_check(ica_buffer_append(&exchange->arrived, data, size, NULL) == ICA_OK);
}

static void read_texts(struct ica_http_members *members)
{
    char text[MAX_TEXT_BYTES];
    const char *settings;
    struct ica_grouping_options options;
    if (ica_http_member_text(members, "text", text, sizeof text)) {
        size_t length = strnlen(text, sizeof text);
        ica_fuzz_check(length > 0 && length < sizeof text && ica_text_is_utf8(text, length));
    }
    if (ica_http_member_settings(members, &settings)) {
        const struct ica_grouping_options defaults = ica_grouping_options_default();
        (void)!ica_grouping_settings_read(settings, &defaults, &options, NULL);
    }
}

static void read_numbers(struct ica_http_members *members)
{
    uint64_t size;
    uint64_t sizes[MAX_SIZES];
    size_t n;
    double real;
    if (ica_http_member_size(members, "size", 1, MAX_NUMBER, &size)) {
        ica_fuzz_check(size >= 1 && size <= MAX_NUMBER);
    }
    if (ica_http_member_real(members, "real", -1, 1, &real)) {
        ica_fuzz_check(fabs(real) <= 1);
    }
    if (ica_http_member_sizes(members, "sizes", 0, MAX_NUMBER, MAX_SIZES, sizes, &n)) {
        ica_fuzz_check(n <= MAX_SIZES);
        for (size_t i = 0; i < n; i++) {
            ica_fuzz_check(sizes[i] <= MAX_NUMBER);
        }
    }
}

static void read_others(struct ica_http_members *members)
{
    static const struct ica_choice words[] = {{"red", 1}, {"blue", 2}, {0}};
    bool flag;
    int word = 0;
    (void)ica_http_member_flag(members, "flag", &flag);
    if (ica_http_member_word(members, "word", words, &word)) {
        ica_fuzz_check(word == 1 || word == 2);
    }
    const json_t *object = ica_http_member_object(members, "object");
    const json_t *list = ica_http_member_list(members, "list");
    ica_fuzz_check((!object || json_is_object(object)) && (!list || json_is_array(list)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct ica_http_route route = {.json = ICA_HTTP_JSON_NEEDED};
    static struct ica_http_request request; /* too large for the stack */
    static struct ica_http_shared shared;
    static struct ica_http_service service = {.shared = &shared};
    request = (struct ica_http_request){.route = &route, .service = &service};
    bring(&request.exchange, data, size);
    bool good = ica_http_json_read(&request);
    if (good) {
        struct ica_http_members members = ica_http_members_of(&request);
        read_texts(&members);
        read_numbers(&members);
        read_others(&members);
        good = ica_http_members_end(&members);
    }
    ica_fuzz_check(good == (request.problem.status == 0));
    ica_http_json_release(&request);
    ica_fuzz_check(atomic_load(&shared.json_bytes) == 0);
    ica_http_exchange_clear(&request.exchange);
    return 0;
}
