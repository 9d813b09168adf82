/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_ERROR_H
#define ICA_ADAPTERS_INFERENCE_OPENVINO_OPENVINO_ERROR_H

#include <openvino/c/openvino.h>

#include "base/error.h"

/* Log OpenVINO's error text (which OpenVINO owns) and set `err` to "WHAT failed". Returns
 * ICA_EMODEL. */
enum ica_status ica_openvino_error(struct ica_error *err, const char *what, ov_status_e code);

#endif
