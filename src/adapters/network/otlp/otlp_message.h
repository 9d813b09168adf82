/* SPDX-License-Identifier: Apache-2.0 */
/* What is sent to a collector: ExportTraceServiceRequest as JSON. A message is its head, spans with
 * a comma between them, and ICA_OTLP_END. */
#ifndef ICA_ADAPTERS_NETWORK_OTLP_OTLP_MESSAGE_H
#define ICA_ADAPTERS_NETWORK_OTLP_OTLP_MESSAGE_H

#include <stdbool.h>

#include "adapters/network/otlp/otlp_tracer.h"
#include "base/buffer.h"

#define ICA_MAX_OTLP_BYTES                                                                         \
    ((size_t)1 << 20) /* limit for a message's spans: about 3,000 of them                          \
                       */
#define ICA_OTLP_END "]}]}]}"

/* Call `add` for each pair of "name=value,name=value" with the value decoded. False if a pair is
 * malformed, or `add` says so. */
bool ica_otlp_read_pairs(const char *text,
                         bool (*add)(void *context, const char *name, const char *value),
                         void *context);

/* The message head, which identifies this service; the caller frees it. NULL if out of memory or
 * the attributes are malformed. */
char *ica_otlp_head(const struct ica_otlp_config *config);

/* Append a span with a comma behind it. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_otlp_append_span(struct ica_buffer *out,
                                     const struct ica_span *span) ICA_MUST_CHECK;

#endif
