/* SPDX-License-Identifier: Apache-2.0 */
/* Each thread's trace context (W3C Trace Context). It appears in log lines and is propagated to
 * other servers. */
#ifndef ICA_BASE_TRACE_H
#define ICA_BASE_TRACE_H

#define ICA_TRACE_ID_SIZE    33 /* 32 hex digits and the final 0 */
#define ICA_SPAN_ID_SIZE     17
#define ICA_TRACEPARENT_SIZE 56

/* A span: one unit of work within a trace. */
struct ica_trace {
    const char *request_id;           /* borrowed */
    char trace_id[ICA_TRACE_ID_SIZE]; /* shared by all related spans, across machines */
    char span_id[ICA_SPAN_ID_SIZE];
    char parent_id[ICA_SPAN_ID_SIZE]; /* id of the parent span; "" = none */
    bool is_sampled;                  /* the span should be recorded */
};

/* Begin a span in the trace of a `traceparent` header, or in a new trace if the header is NULL or
 * malformed. */
void ica_trace_begin(struct ica_trace *trace, const char *traceparent);

/* Format the `traceparent` header for an outgoing request. */
void ica_trace_header(const struct ica_trace *trace, char traceparent[ICA_TRACEPARENT_SIZE]);

/* Make `trace`, which is borrowed, this thread's current span. NULL clears it. */
void ica_trace_enter(const struct ica_trace *trace);

/* This thread's current span, or NULL. */
const struct ica_trace *ica_trace_current(void);

#endif
