/* SPDX-License-Identifier: Apache-2.0 */
/* OpenVINO 2026.4 sets up the streams of a graph in parallel, and now and then one of them computes
 * garbage from then on, without an error: in up to one load of five for ViT-B in float32. */
#include "adapters/inference/openvino/openvino_internal.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"

/* A view of a tensor that a request owns; empty if it is missing or its shape is dynamic. */
struct contents {
    ov_element_type_e type;
    void *data;
    size_t size;
};

static struct contents contents_of(const ov_infer_request_t *request, bool is_input, size_t i)
{
    struct contents found = {0};
    ov_tensor_t *tensor = NULL;
    ov_status_e code = is_input ? ov_infer_request_get_input_tensor_by_index(request, i, &tensor)
                                : ov_infer_request_get_output_tensor_by_index(request, i, &tensor);
    bool is_read = code == OK && ov_tensor_get_element_type(tensor, &found.type) == OK &&
                   ov_tensor_get_byte_size(tensor, &found.size) == OK && found.size > 0 &&
                   ov_tensor_data(tensor, &found.data) == OK;
    ov_tensor_free(tensor);
    return is_read ? found : (struct contents){0};
}

/* Pixels get a pattern; anything else gets zeros, which are valid token ids. */
static bool fill(struct contents input)
{
    if (!input.data) {
        return false;
    }
    memset(input.data, 0, input.size);
    for (size_t i = 0; input.type == U8 && i < input.size; i++) {
        ((uint8_t *)input.data)[i] = (uint8_t)(i % 251);
    }
    for (size_t i = 0; input.type == F32 && i < input.size / sizeof(float); i++) {
        ((float *)input.data)[i] = (float)(i % 251) / 251;
    }
    return true;
}

static bool prepare(const ov_compiled_model_t *compiled, ov_infer_request_t **request)
{
    size_t n_inputs = 0;
    bool is_ready = ov_compiled_model_inputs_size(compiled, &n_inputs) == OK &&
                    ov_compiled_model_create_infer_request(compiled, request) == OK;
    for (size_t i = 0; i < n_inputs && is_ready; i++) {
        is_ready = fill(contents_of(*request, true, i));
    }
    return is_ready;
}

/* Requests that are started together go to different streams. */
static bool run_together(ov_infer_request_t *const requests[], size_t n)
{
    size_t n_started = 0;
    while (n_started < n && ov_infer_request_start_async(requests[n_started]) == OK) {
        n_started++;
    }
    bool have_run = n_started == n;
    for (size_t i = 0; i < n_started; i++) {
        have_run &= ov_infer_request_wait(requests[i]) == OK;
    }
    return have_run;
}

static bool have_same_outputs(const ov_infer_request_t *a, const ov_infer_request_t *b,
                              size_t n_outputs)
{
    bool are_same = true;
    for (size_t i = 0; i < n_outputs && are_same; i++) {
        struct contents x = contents_of(a, false, i);
        struct contents y = contents_of(b, false, i);
        are_same = x.size == y.size && (!x.data || !y.data || memcmp(x.data, y.data, x.size) == 0);
    }
    return are_same;
}

bool ica_openvino_streams_agree(const ov_compiled_model_t *compiled, size_t n_streams)
{
    size_t n_outputs = 0;
    ov_infer_request_t **requests = ica_array_new(n_streams, sizeof(ov_infer_request_t *));
    bool can_try =
        requests && n_streams > 1 && ov_compiled_model_outputs_size(compiled, &n_outputs) == OK;
    for (size_t i = 0; i < n_streams && can_try; i++) {
        can_try = prepare(compiled, &requests[i]);
    }
    can_try = can_try && run_together(requests, n_streams);
    bool agree = true;
    for (size_t i = 1; i < n_streams && can_try && agree; i++) {
        agree = have_same_outputs(requests[0], requests[i], n_outputs);
    }
    for (size_t i = 0; requests && i < n_streams; i++) {
        ov_infer_request_free(requests[i]);
    }
    free(requests);
    return agree;
}
