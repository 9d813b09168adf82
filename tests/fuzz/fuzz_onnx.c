/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: what an ONNX file says of itself. Whatever it says, the names are ended texts and as
 * many as there is room for; and what is cut out of it is not cut any more by the same cut. */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/model_formats/onnx/onnx_graph.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void cut_twice(const uint8_t *data, size_t size)
{
    struct ica_buffer whole = {.data = (uint8_t *)data, .size = size};
    struct ica_buffer part;
    struct ica_buffer again;
    ica_buffer_init(&part, 2 * size + 16);
    ica_buffer_init(&again, 2 * size + 16);
    if (!ica_onnx_cut(&whole, "image_embeds", &part, NULL)) {
        if (ica_onnx_cut(&part, "image_embeds", &again, NULL) || again.size != part.size) {
            abort();
        }
    }
    ica_buffer_clear(&part);
    ica_buffer_clear(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_onnx_summary summary;
    struct ica_error err = {0};
    enum ica_status status =
        ica_onnx_scan((struct ica_onnx_span){data, data + size}, &summary, &err);
    if (summary.n_files > ICA_MAX_ONNX_FILES || (status && !err.text[0])) {
        abort();
    }
    for (size_t i = 0; i < summary.n_files; i++) {
        size_t length = strnlen(summary.files[i].location, ICA_MAX_ONNX_LOCATION);
        if (length == 0 || length == ICA_MAX_ONNX_LOCATION) {
            abort();
        }
    }
    cut_twice(data, size);
    return 0;
}
