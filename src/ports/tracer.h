/* SPDX-License-Identifier: Apache-2.0 */
/* Port: tracer. Records spans for distributed tracing. Thread-safe; never blocks. */
#ifndef ICA_PORTS_TRACER_H
#define ICA_PORTS_TRACER_H

#include <stddef.h>

#include "base/trace.h"

/* A completed request, or one stage of it. The strings contain no client input. */
struct ica_span {
    const struct ica_trace *trace; /* the request's trace context */
    const char *stage;             /* NULL: the whole request, with method, route and status */
    const char *method;
    const char *route;
    unsigned status;
    double began_s; /* seconds before now */
    double ended_s; /* seconds before now */
};

struct ica_tracer;

struct ica_tracer_ops {
    void (*record)(struct ica_tracer *self, const struct ica_span *span);

    /* Briefly tries to flush pending spans, then releases everything, `self` included. */
    void (*destroy)(struct ica_tracer *self);
};

struct ica_tracer {
    const struct ica_tracer_ops *ops;
};

/* Record the span if there is a tracer and the trace is sampled. */
static inline void ica_tracer_record(struct ica_tracer *self, const struct ica_span *span)
{
    if (self && span->trace && span->trace->is_sampled) {
        self->ops->record(self, span);
    }
}

static inline void ica_tracer_destroy(struct ica_tracer *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
