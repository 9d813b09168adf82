/* SPDX-License-Identifier: Apache-2.0 */
/* What a JSON text would cost to parse, found out without allocating anything. */
#ifndef ICA_HTTP_REQUEST_JSON_MEASURE_H
#define ICA_HTTP_REQUEST_JSON_MEASURE_H

#include "base/buffer.h"

struct ica_json_measure {
    size_t tree_bytes;  /* an upper estimate of the parser's memory */
    size_t too_deep_at; /* offset of the first bracket beyond the depth; else the text's size */
};

/* The text need not be valid: that is for the parser to find out. */
struct ica_json_measure ica_json_measure(const struct ica_buffer *text, size_t max_depth);

#endif
