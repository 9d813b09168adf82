/* SPDX-License-Identifier: Apache-2.0 */
/* The safetensors format (github.com/huggingface/safetensors): an 8-byte length, a JSON header that
 * gives type, shape and place of each tensor, then the data, little-endian and row-major. */
#ifndef ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_SAFETENSORS_H
#define ICA_ADAPTERS_MODEL_FORMATS_CHECKPOINT_SAFETENSORS_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

#define ICA_MAX_SAFETENSORS_HEADER  ((size_t)8 << 20)
#define ICA_MAX_SAFETENSORS_TENSORS 32768
#define ICA_MAX_WEIGHT_RANK         8

enum ica_weight_type {
    ICA_WEIGHT_OTHER, /* allowed in a file, but not as the weights of a layer */
    ICA_WEIGHT_F32,
    ICA_WEIGHT_F16,
    ICA_WEIGHT_BF16,
};

/* A tensor of the file, or some rows of one. */
struct ica_weight {
    const char *name; /* owned by the file */
    enum ica_weight_type type;
    size_t rank;
    int64_t shape[ICA_MAX_WEIGHT_RANK];
    uint64_t count;  /* number of elements */
    uint64_t offset; /* from the start of the file */
    uint64_t bytes;
};

struct ica_safetensors {
    int fd; /* -1 if only a header was parsed */
    json_t *header;
    struct ica_weight *weights; /* sorted by name; inside the file, and none overlaps another */
    size_t n_weights;
};

/* Parse the `size` bytes of the header of a file of `file_bytes`. `*out` must be closed, also after
 * a failure. ICA_EMODEL, ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_safetensors_parse(struct ica_safetensors *out, const char *header, size_t size,
                                      uint64_t file_bytes, struct ica_error *err) ICA_MUST_CHECK;

/* Open a file and parse its header; also ICA_ENOTFOUND, ICA_EIO. Messages do not name the file. */
enum ica_status ica_safetensors_open(struct ica_safetensors *out, const char *path,
                                     struct ica_error *err) ICA_MUST_CHECK;

void ica_safetensors_close(struct ica_safetensors *file);

/* NULL if there is no tensor of that name. */
const struct ica_weight *ica_safetensors_find(const struct ica_safetensors *file, const char *name);

/* `n` of the rows (slices of the first dimension) of a float tensor, from `first` on. */
struct ica_weight ica_weight_rows(const struct ica_weight *weight, size_t first, size_t n);

/* Read a float tensor into `weight->count` floats. ICA_EIO, ICA_EMODEL (NaN or infinity). */
enum ica_status ica_safetensors_read(const struct ica_safetensors *file,
                                     const struct ica_weight *weight, float *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
