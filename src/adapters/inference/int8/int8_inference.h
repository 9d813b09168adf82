/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the int8 graphs of EfficientNet-Lite on processors with AVX2 or AVX-512 VNNI, without
 * compiling them (docs/adr/0002-inference.md). Everything else is passed on to a general engine. */
#ifndef ICA_ADAPTERS_INFERENCE_INT8_INT8_INFERENCE_H
#define ICA_ADAPTERS_INFERENCE_INT8_INT8_INFERENCE_H

#include "ports/inference.h"

/* Takes ownership of `general`, also on failure. ICA_ENOMEM. */
enum ica_status ica_int8_inference_open(struct ica_inference **out, struct ica_inference *general,
                                        struct ica_error *err) ICA_MUST_CHECK;

#endif
