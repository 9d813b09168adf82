/* SPDX-License-Identifier: Apache-2.0 */
/* Parses and writes the traceparent header of https://www.w3.org/TR/trace-context/:
 * "00-TRACE-SPAN-FLAGS" in lower-case hex digits. Later versions may append more fields. */
#include "base/trace.h"

#include <stdio.h>
#include <string.h>

#include "base/random_id.h"

#define SAMPLED   1
#define TRACE_AT  3
#define PARENT_AT (TRACE_AT + ICA_TRACE_ID_SIZE)
#define FLAGS_AT  (PARENT_AT + ICA_SPAN_ID_SIZE)

static const char digits[] = "0123456789abcdef";

static thread_local const struct ica_trace *current;

/* Copy `size - 1` digits that end in a dash; false if there are more or fewer, or all are 0. */
static bool read_id(const char *text, char *id, size_t size)
{
    size_t n = size - 1;
    if (strspn(text, digits) != n || text[n] != '-' || strspn(text, "0") == n) {
        return false;
    }
    memcpy(id, text, n);
    id[n] = 0;
    return true;
}

static bool read_header(struct ica_trace *trace, const char *text)
{
    if (strncmp(text, "ff", 2) == 0 || strspn(text, digits) != 2 || text[2] != '-' ||
        !read_id(text + TRACE_AT, trace->trace_id, sizeof trace->trace_id) ||
        !read_id(text + PARENT_AT, trace->parent_id, sizeof trace->parent_id) ||
        strspn(text + FLAGS_AT, digits) != 2) {
        return false;
    }
    bool is_first_version = strncmp(text, "00", 2) == 0;
    const char *last_digit = text + FLAGS_AT + 1;
    trace->is_sampled = (strchr(digits, *last_digit) - digits) & SAMPLED;
    return !last_digit[1] || (last_digit[1] == '-' && !is_first_version);
}

void ica_trace_begin(struct ica_trace *trace, const char *traceparent)
{
    *trace = (struct ica_trace){0};
    if (!traceparent || !read_header(trace, traceparent)) {
        *trace = (struct ica_trace){.is_sampled = true};
        ica_unique_id(trace->trace_id);
        ica_unique_id(trace->trace_id + ICA_RANDOM_ID_SIZE - 1);
    }
    ica_unique_id(trace->span_id);
}

void ica_trace_header(const struct ica_trace *trace, char traceparent[ICA_TRACEPARENT_SIZE])
{
    (void)snprintf(traceparent, ICA_TRACEPARENT_SIZE, "00-%s-%s-%02x", trace->trace_id,
                   trace->span_id, trace->is_sampled ? SAMPLED : 0);
}

void ica_trace_enter(const struct ica_trace *trace)
{
    current = trace;
}

const struct ica_trace *ica_trace_current(void)
{
    return current;
}
