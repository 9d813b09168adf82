/* SPDX-License-Identifier: Apache-2.0 */
/* The tracer port: sends spans to an OpenTelemetry collector, as JSON over HTTP. A background
 * thread sends batches and retries as OTLP specifies. Spans are dropped if the collector is too
 * slow. */
#ifndef ICA_ADAPTERS_NETWORK_OTLP_OTLP_TRACER_H
#define ICA_ADAPTERS_NETWORK_OTLP_OTLP_TRACER_H

#include <stdint.h>

#include "base/error.h"
#include "ports/tracer.h"

/* Texts are copied. */
struct ica_otlp_config {
    const char *url;        /* "http://localhost:4318/v1/traces" */
    const char *headers;    /* "name=value,name=value", values percent-encoded; "" = none */
    const char *attributes; /* resource attributes, in the format of `headers` */
    const char *service;    /* service name; "" = from the attributes, else the program's name */
    const char *version;
    double drop_share;   /* share of traces dropped, chosen by id: 0 sends all, 1 none */
    bool follows_parent; /* a trace that the caller has sampled is never dropped */
    uint32_t delay_ms;   /* batching delay; > 0 */
    uint32_t timeout_ms; /* for the collector's answer; > 0 */
};

/* ICA_EINVALID (the headers or attributes), ICA_ENOMEM. */
enum ica_status ica_otlp_tracer_open(struct ica_tracer **out, const struct ica_otlp_config *config,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
