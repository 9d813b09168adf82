/* SPDX-License-Identifier: Apache-2.0 */
/* The port of tracers: sends spans to a collector with OpenTelemetry's protocol, as JSON over HTTP.
 * A thread of its own does so now and then; it retries where the protocol says so. What the
 * collector is too slow for is lost. */
#ifndef ICA_ADAPTERS_NETWORK_OTLP_OTLP_TRACER_H
#define ICA_ADAPTERS_NETWORK_OTLP_OTLP_TRACER_H

#include <stdint.h>

#include "base/error.h"
#include "ports/tracer.h"

/* Texts are copied. */
struct ica_otlp_config {
    const char *url;        /* "http://localhost:4318/v1/traces" */
    const char *headers;    /* "name=value,name=value", values percent-encoded; "" = none */
    const char *attributes; /* of this service, likewise */
    const char *service;    /* its name; "" = as the attributes say, or the program's */
    const char *version;
    double drop_share;   /* of traces, chosen by their id: 0 sends all, 1 none */
    bool follows_parent; /* a trace that the caller has sampled is never dropped */
    uint32_t delay_ms;   /* spans wait so long for others; > 0 */
    uint32_t timeout_ms; /* for the collector's answer; > 0 */
};

/* ICA_EINVALID (the headers or attributes), ICA_ENOMEM. */
enum ica_status ica_otlp_tracer_open(struct ica_tracer **out, const struct ica_otlp_config *config,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
