/* SPDX-License-Identifier: Apache-2.0 */
/* Fuzz target: the header of a safetensors file. Every tensor that is accepted can be found, lies
 * inside the data, and has as many bytes as its shape needs. */
#include <stdint.h>
#include <stdlib.h>

#include "adapters/model_formats/checkpoint/safetensors.h"

#define DATA_BYTES 4096

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool is_sound(const struct ica_weight *weight, uint64_t data_offset)
{
    uint64_t element_bytes = weight->type == ICA_WEIGHT_F32 ? 4 : 2;
    bool is_whole = weight->type == ICA_WEIGHT_OTHER ||
                    (weight->count <= DATA_BYTES && weight->count * element_bytes == weight->bytes);
    return is_whole && weight->rank <= ICA_MAX_WEIGHT_RANK && weight->offset >= data_offset &&
           weight->bytes <= DATA_BYTES &&
           weight->offset - data_offset <= DATA_BYTES - weight->bytes;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct ica_safetensors file;
    struct ica_error err = {0};
    uint64_t data_offset = 8 + size;
    uint64_t total_bytes = 0;
    enum ica_status status =
        ica_safetensors_parse(&file, (const char *)data, size, data_offset + DATA_BYTES, &err);
    for (size_t i = 0; i < file.n_weights && !status; i++) {
        const struct ica_weight *weight = &file.weights[i];
        total_bytes += weight->bytes;
        if (!is_sound(weight, data_offset) || ica_safetensors_find(&file, weight->name) != weight) {
            abort();
        }
    }
    if (total_bytes > DATA_BYTES || (status && !err.text[0])) {
        abort();
    }
    ica_safetensors_close(&file);
    return 0;
}
