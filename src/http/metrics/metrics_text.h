/* SPDX-License-Identifier: Apache-2.0 */
/* The text format of Prometheus. Names and units follow
 * https://prometheus.io/docs/practices/naming/. */
#ifndef ICA_HTTP_METRICS_METRICS_TEXT_H
#define ICA_HTTP_METRICS_METRICS_TEXT_H

#include "base/buffer.h"

#define ICA_METRICS_PREFIX "image_cluster_ai_"
#define ICA_US_PER_S       1e6

struct ica_metrics_text {
    struct ica_buffer out;
    enum ica_status status; /* the first error; nothing is written after it */
};

/* Append formatted lines. */
#define ICA_METRICS_WRITE(text, ...)                                                               \
    ((text)->status =                                                                              \
         (text)->status ? (text)->status : ica_buffer_printf(&(text)->out, NULL, __VA_ARGS__))

/* Write a metric's HELP and TYPE lines. */
void ica_metrics_head(struct ica_metrics_text *text, const char *name, const char *type,
                      const char *help);

#endif
