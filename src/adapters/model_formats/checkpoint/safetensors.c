/* SPDX-License-Identifier: Apache-2.0 */
/* Reads safetensors files: an 8-byte length, a JSON header with each tensor's type, shape and
 * offsets, then the data. */
#include "adapters/model_formats/checkpoint/safetensors.h"

#include <errno.h>
#include <fcntl.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"

#define LENGTH_BYTES 8
#define LFS_POINTER  "version " /* start of a file that was cloned without Git LFS */

static const struct {
    const char *name;
    size_t bytes;
} types[] = {
    [ICA_WEIGHT_OTHER] = {"", 0},
    [ICA_WEIGHT_F32] = {"F32", 4},
    [ICA_WEIGHT_F16] = {"F16", 2},
    [ICA_WEIGHT_BF16] = {"BF16", 2},
};

/* ---- The header ---- */

static enum ica_weight_type find_type(const char *name)
{
    for (size_t i = 0; i < ICA_ARRAY_LEN(types); i++) {
        if (strcmp(types[i].name, name) == 0) {
            return (enum ica_weight_type)i;
        }
    }
    return ICA_WEIGHT_OTHER;
}

static bool is_size(const json_t *value)
{
    return json_is_integer(value) && json_integer_value(value) >= 0;
}

static bool read_shape(const json_t *shape, struct ica_weight *weight)
{
    weight->rank = json_array_size(shape);
    weight->count = 1;
    if (!json_is_array(shape) || weight->rank > ICA_MAX_WEIGHT_RANK) {
        return false;
    }
    for (size_t i = 0; i < weight->rank; i++) {
        const json_t *side = json_array_get(shape, i);
        weight->shape[i] = json_integer_value(side);
        if (!is_size(side) ||
            __builtin_mul_overflow(weight->count, weight->shape[i], &weight->count)) {
            return false;
        }
    }
    return true;
}

static bool read_range(const json_t *range, uint64_t data_offset, struct ica_weight *weight)
{
    const json_t *begin = json_array_get(range, 0);
    const json_t *end = json_array_get(range, 1);
    if (json_array_size(range) != 2 || !is_size(begin) || !is_size(end) ||
        json_integer_value(end) < json_integer_value(begin)) {
        return false;
    }
    weight->offset = data_offset + (uint64_t)json_integer_value(begin);
    weight->bytes = (uint64_t)(json_integer_value(end) - json_integer_value(begin));
    size_t element = types[weight->type].bytes;
    return !element || (weight->bytes % element == 0 && weight->bytes / element == weight->count);
}

static enum ica_status read_entry(const json_t *entry, uint64_t data_offset, uint64_t file_bytes,
                                  struct ica_weight *weight, struct ica_error *err)
{
    const char *type = json_string_value(json_object_get(entry, "dtype"));
    weight->type = type ? find_type(type) : ICA_WEIGHT_OTHER;
    if (!type || !read_shape(json_object_get(entry, "shape"), weight) ||
        !read_range(json_object_get(entry, "data_offsets"), data_offset, weight)) {
        return ica_error_set(err, ICA_EMODEL,
                             "Tensor \"%.120s\" has an invalid dtype, shape or data_offsets.",
                             weight->name);
    }
    uint64_t end = weight->offset + weight->bytes;
    if (end > file_bytes) {
        return ica_error_set(err, ICA_EMODEL,
                             "The file is truncated: it has %llu bytes, but tensor \"%.120s\" ends "
                             "at byte %llu.",
                             (unsigned long long)file_bytes, weight->name, (unsigned long long)end);
    }
    return ICA_OK;
}

static int compare_offsets(const void *a, const void *b)
{
    const struct ica_weight *one = a;
    const struct ica_weight *other = b;
    return one->offset != other->offset ? (one->offset > other->offset ? 1 : -1)
                                        : (one->bytes > other->bytes) - (one->bytes < other->bytes);
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(((const struct ica_weight *)a)->name, ((const struct ica_weight *)b)->name);
}

/* With overlaps, a small file could describe a model of any size. */
static enum ica_status check_overlaps(struct ica_safetensors *file, struct ica_error *err)
{
    qsort(file->weights, file->n_weights, sizeof *file->weights, compare_offsets);
    for (size_t i = 1; i < file->n_weights; i++) {
        const struct ica_weight *before = &file->weights[i - 1];
        if (before->offset + before->bytes > file->weights[i].offset) {
            return ica_error_set(err, ICA_EMODEL, "Tensors \"%.120s\" and \"%.120s\" overlap.",
                                 before->name, file->weights[i].name);
        }
    }
    return ICA_OK;
}

static enum ica_status read_entries(struct ica_safetensors *file, uint64_t data_offset,
                                    uint64_t file_bytes, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (void *at = json_object_iter(file->header); at && !status;
         at = json_object_iter_next(file->header, at)) {
        struct ica_weight *weight = &file->weights[file->n_weights++];
        weight->name = json_object_iter_key(at);
        status = read_entry(json_object_iter_value(at), data_offset, file_bytes, weight, err);
    }
    status = status ? status : check_overlaps(file, err);
    qsort(file->weights, file->n_weights, sizeof *file->weights, compare_names);
    return status;
}

enum ica_status ica_safetensors_parse(struct ica_safetensors *out, const char *header, size_t size,
                                      uint64_t file_bytes, struct ica_error *err)
{
    json_error_t syntax;
    *out = (struct ica_safetensors){
        .fd = -1, .header = json_loadb(header, size, JSON_REJECT_DUPLICATES, &syntax)};
    if (!json_is_object(out->header)) {
        return ica_error_set(err, ICA_EMODEL, "Invalid safetensors header: %s.",
                             out->header ? "expected a JSON object" : syntax.text);
    }
    (void)json_object_del(out->header, "__metadata__");
    size_t n = json_object_size(out->header);
    if (n > ICA_MAX_SAFETENSORS_TENSORS) {
        return ica_error_set(err, ICA_ETOOLARGE, "The file has %zu tensors; the limit is %d.", n,
                             ICA_MAX_SAFETENSORS_TENSORS);
    }
    out->weights = ica_array_new(n, sizeof *out->weights);
    return out->weights ? read_entries(out, LENGTH_BYTES + size, file_bytes, err)
                        : ica_error_nomem(err, "a list of tensors");
}

/* ---- The file ---- */

static enum ica_status read_at(int fd, uint64_t offset, void *out, size_t size,
                               struct ica_error *err)
{
    for (size_t done = 0; done < size;) {
        ssize_t n = pread(fd, (char *)out + done, size - done, (off_t)(offset + done));
        if (n == 0) {
            return ica_error_set(err, ICA_EMODEL, "The file is truncated.");
        }
        if (n < 0 && errno != EINTR) {
            return ica_error_set_errno(err, errno);
        }
        done += n > 0 ? (size_t)n : 0;
    }
    return ICA_OK;
}

static enum ica_status check_length(uint64_t length, uint64_t file_bytes, struct ica_error *err)
{
    if (memcmp(&length, LFS_POINTER, LENGTH_BYTES) == 0) {
        return ica_error_set(err, ICA_EMODEL,
                             "This is a Git LFS pointer, not the weights: run `git lfs pull`.");
    }
    if (length > file_bytes - LENGTH_BYTES) {
        return ica_error_set(err, ICA_EMODEL,
                             "Not a safetensors file, or truncated: it has %llu bytes, but "
                             "declares a header of %llu.",
                             (unsigned long long)file_bytes, (unsigned long long)length);
    }
    return length <= ICA_MAX_SAFETENSORS_HEADER
               ? ICA_OK
               : ica_error_set(err, ICA_ETOOLARGE, "The header has %llu bytes; the limit is %zu.",
                               (unsigned long long)length, ICA_MAX_SAFETENSORS_HEADER);
}

static enum ica_status read_header(struct ica_safetensors *out, int fd, struct ica_error *err)
{
    struct stat info;
    uint64_t length = 0;
    enum ica_status status = fstat(fd, &info) ? ica_error_set_errno(err, errno)
                                              : read_at(fd, 0, &length, LENGTH_BYTES, err);
    status = status ? status : check_length(length, (uint64_t)info.st_size, err);
    if (status) {
        return status;
    }
    char *header = ica_array_new(length, 1);
    status = header ? read_at(fd, LENGTH_BYTES, header, length, err)
                    : ica_error_nomem(err, "a safetensors header");
    if (!status) {
        status = ica_safetensors_parse(out, header, length, (uint64_t)info.st_size, err);
    }
    free(header);
    return status;
}

enum ica_status ica_safetensors_open(struct ica_safetensors *out, const char *path,
                                     struct ica_error *err)
{
    *out = (struct ica_safetensors){0};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    enum ica_status status = fd < 0 ? ica_error_set_errno(err, errno) : read_header(out, fd, err);
    out->fd = fd;
    return status;
}

void ica_safetensors_close(struct ica_safetensors *file)
{
    ica_file_release(file->fd);
    json_decref(file->header);
    free(file->weights);
    *file = (struct ica_safetensors){.fd = -1};
}

const struct ica_weight *ica_safetensors_find(const struct ica_safetensors *file, const char *name)
{
    const struct ica_weight key = {.name = name};
    return bsearch(&key, file->weights, file->n_weights, sizeof key, compare_names);
}

/* ---- Tensors ---- */

struct ica_weight ica_weight_rows(const struct ica_weight *weight, size_t first, size_t n)
{
    struct ica_weight rows = *weight;
    uint64_t row_count = weight->shape[0] > 0 ? weight->count / (uint64_t)weight->shape[0] : 0;
    rows.shape[0] = (int64_t)n;
    rows.count = n * row_count;
    rows.offset += first * row_count * types[weight->type].bytes;
    rows.bytes = rows.count * types[weight->type].bytes;
    return rows;
}

static float from_bfloat16(uint16_t half)
{
    uint32_t bits = (uint32_t)half << 16;
    float value;
    memcpy(&value, &bits, sizeof value);
    return value;
}

static float from_float16(uint16_t half)
{
    int exponent = half >> 10 & 0x1F;
    int fraction = half & 0x3FF;
    float size = exponent == 0x1F ? INFINITY
                 : exponent == 0  ? ldexpf((float)fraction, -24)
                                  : ldexpf((float)(fraction | 0x400), exponent - 25);
    return half >> 15 ? -size : size;
}

/* From the end, so that no value is overwritten before it is read. */
static void widen_in_place(const struct ica_weight *weight, float *values)
{
    for (size_t i = weight->count; i-- > 0;) {
        uint16_t half;
        memcpy(&half, (const char *)values + i * sizeof half, sizeof half);
        values[i] = weight->type == ICA_WEIGHT_BF16 ? from_bfloat16(half) : from_float16(half);
    }
}

enum ica_status ica_safetensors_read(const struct ica_safetensors *file,
                                     const struct ica_weight *weight, float *out,
                                     struct ica_error *err)
{
    enum ica_status status = read_at(file->fd, weight->offset, out, weight->bytes, err);
    if (!status && weight->type != ICA_WEIGHT_F32) {
        widen_in_place(weight, out);
    }
    for (size_t i = 0; i < weight->count && !status; i++) {
        if (!isfinite(out[i])) {
            status = ica_error_set(err, ICA_EMODEL, "Tensor \"%.120s\" contains NaN or infinity.",
                                   weight->name);
        }
    }
    return status;
}
