/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the `traceparent` header and pagination cursors. Any input gives a trace context
 * that can be propagated, and only cursors that the server would issue are accepted. */
#include <string.h>

#include "base/trace.h"
#include "fuzz.h"
#include "http/request/pages.h"

#define MAX_TEXT_BYTES 1024

static void check_trace(const char *text)
{
    struct ica_trace trace;
    struct ica_trace next;
    char header[ICA_TRACEPARENT_SIZE];
    ica_trace_begin(&trace, text);
    ica_fuzz_check(strlen(trace.trace_id) == ICA_TRACE_ID_SIZE - 1);
    ica_fuzz_check(strlen(trace.span_id) == ICA_SPAN_ID_SIZE - 1);
    ica_trace_header(&trace, header);
    ica_trace_begin(&next, header);
    ica_fuzz_check(strcmp(next.trace_id, trace.trace_id) == 0);
    ica_fuzz_check(strcmp(next.parent_id, trace.span_id) == 0);
    ica_fuzz_check(next.is_sampled == trace.is_sampled);
}

/* Whether the cursor is accepted. */
static bool read_cursor(const char *cursor, char position[ICA_MAX_HTTP_POSITION])
{
    static struct ica_http_request request; /* too large for the stack */
    const struct ica_http_page page = {.cursor = cursor};
    request.problem = (struct ica_http_problem){0};
    bool good = ica_http_page_begin(&request, &page, "images", position);
    ica_fuzz_check(good == (request.problem.status == 0));
    return good;
}

/* End a page at `position`, which gives the cursor of the next page. */
static json_t *end_page(const char *position)
{
    json_t *answer = ica_http_page_end(json_object(), "images", position);
    ica_fuzz_check(answer);
    return answer;
}

static void check_cursor(char *text)
{
    char position[ICA_MAX_HTTP_POSITION];
    if (read_cursor(text, position)) {
        json_t *answer = end_page(position);
        ica_fuzz_check(strcmp(json_string_value(json_object_get(answer, "next")), text) == 0);
        json_decref(answer);
    }
    text[strnlen(text, ICA_MAX_HTTP_POSITION - 1)] = 0;
    json_t *answer = end_page(text);
    ica_fuzz_check(read_cursor(json_string_value(json_object_get(answer, "next")), position));
    ica_fuzz_check(strcmp(position, text) == 0);
    json_decref(answer);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char text[MAX_TEXT_BYTES];
    size = size < sizeof text ? size : sizeof text - 1;
    memcpy(text, data, size);
    text[size] = 0;
    check_trace(text);
    check_cursor(text);
    return 0;
}
