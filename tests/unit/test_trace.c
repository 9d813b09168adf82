/* SPDX-License-Identifier: Apache-2.0 */
/* Headers of W3C Trace Context. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "base/trace.h"

#define TRACE  "4bf92f3577b34da6a3ce929d0e0e4736"
#define PARENT "00f067aa0ba902b7"

static void test_a_trace_goes_on(void **state)
{
    (void)state;
    static const struct {
        const char *header;
        bool is_sampled;
    } rows[] = {
        {"00-" TRACE "-" PARENT "-01", true},
        {"00-" TRACE "-" PARENT "-00", false},
        {"00-" TRACE "-" PARENT "-fb", true},
        {"cc-" TRACE "-" PARENT "-01-what comes later", true},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(rows); i++) {
        struct ica_trace trace;
        char header[ICA_TRACEPARENT_SIZE];
        char expected[ICA_TRACEPARENT_SIZE];
        ica_trace_begin(&trace, rows[i].header);
        assert_string_equal(trace.trace_id, TRACE);
        assert_string_equal(trace.parent_id, PARENT);
        assert_int_equal(trace.is_sampled, rows[i].is_sampled);
        assert_int_equal(strlen(trace.span_id), 16);
        ica_trace_header(&trace, header);
        (void)snprintf(expected, sizeof expected, "00-" TRACE "-%s-0%d", trace.span_id,
                       rows[i].is_sampled);
        assert_string_equal(header, expected);
    }
}

static void test_what_is_malformed_begins_a_new_one(void **state)
{
    (void)state;
    static const char *const headers[] = {
        NULL,
        "",
        "00",
        "00-" TRACE,
        "00-" TRACE "-" PARENT,
        "00-" TRACE "-" PARENT "-1",
        "00-" TRACE "-" PARENT "-011",
        "00-" TRACE "-" PARENT "-01-more",
        "ff-" TRACE "-" PARENT "-01",
        "0-" TRACE "-" PARENT "-01",
        "00-" PARENT "-" TRACE "-01",
        "00-4BF92F3577B34DA6A3CE929D0E0E4736-" PARENT "-01",
        "00-00000000000000000000000000000000-" PARENT "-01",
        "00-" TRACE "-0000000000000000-01",
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(headers); i++) {
        struct ica_trace trace;
        ica_trace_begin(&trace, headers[i]);
        assert_string_not_equal(trace.trace_id, TRACE);
        assert_int_equal(strlen(trace.trace_id), 32);
        assert_string_equal(trace.parent_id, "");
        assert_true(trace.is_sampled);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_trace_goes_on),
        cmocka_unit_test(test_what_is_malformed_begins_a_new_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
