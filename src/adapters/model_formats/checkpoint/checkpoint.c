/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the config and weights of a Hugging Face checkpoint. Errors are sticky: after the first
 * failure, calls return harmless values, so the caller checks only once. */
#include "adapters/model_formats/checkpoint/checkpoint.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text_file.h"
#include "domain/stages.h"
#include "ports/checkpoint.h"
#include "support/json/json_members.h"

#define MAX_CONFIG_BYTES ((size_t)16 << 20) /* a classifier lists all its labels there */
#define MAX_REAL         1e12
#define MAX_SHAPE_TEXT   (ICA_MAX_WEIGHT_RANK * 24)

enum ica_status ica_checkpoint_read_json(const char *folder, const char *name, json_t **out,
                                         struct ica_error *err)
{
    struct ica_buffer text = {.max_bytes = MAX_CONFIG_BYTES};
    json_error_t syntax;
    char *path = ica_file_path(folder, name);
    enum ica_status status =
        path ? ica_text_file_read(path, &text, err) : ica_error_nomem(err, "a path");
    free(path);
    *out = status ? NULL : json_loadb(ica_buffer_text(&text), text.size, 0, &syntax);
    ica_buffer_clear(&text);
    if (!status && !json_is_object(*out)) {
        status = ica_error_set(err, ICA_EINVALID, "Invalid JSON in line %d: %s.", syntax.line,
                               *out ? "expected an object" : syntax.text);
        json_decref(*out);
        *out = NULL;
    }
    return status ? ica_error_prefix(err, status, "%s: ", name) : ICA_OK;
}

void ica_checkpoint_open(struct ica_checkpoint *checkpoint, const char *folder,
                         const struct ica_monitor *monitor, struct ica_error *err)
{
    *checkpoint =
        (struct ica_checkpoint){.folder = folder, .file.fd = -1, .monitor = monitor, .err = err};
    char *weights = ica_file_path(folder, ICA_CHECKPOINT_WEIGHTS);
    enum ica_status status =
        weights ? ica_checkpoint_read_json(folder, ICA_CHECKPOINT_CONFIG, &checkpoint->config, err)
                : ica_error_nomem(err, "a path");
    if (!status) {
        status = ica_safetensors_open(&checkpoint->file, weights, err);
        status = status ? ica_error_prefix(err, status, ICA_CHECKPOINT_WEIGHTS ": ") : ICA_OK;
    }
    checkpoint->status = status;
    free(weights);
}

void ica_checkpoint_close(struct ica_checkpoint *checkpoint)
{
    ica_safetensors_close(&checkpoint->file);
    json_decref(checkpoint->config);
    checkpoint->config = NULL;
}

void *ica_checkpoint_array(struct ica_checkpoint *checkpoint, size_t count, size_t element_size)
{
    void *array = checkpoint->status ? NULL : ica_array_new(count, element_size);
    if (!array && !checkpoint->status) {
        checkpoint->status = ica_error_nomem(checkpoint->err, "the model's weights");
    }
    return array;
}

/* ---- The config ---- */

void ica_checkpoint_require(struct ica_checkpoint *checkpoint, bool holds, const char *requirement)
{
    if (!holds && !checkpoint->status) {
        checkpoint->status =
            ica_error_set(checkpoint->err, ICA_EMODEL, ICA_CHECKPOINT_CONFIG ": %s.", requirement);
    }
}

static bool is_given(const struct ica_checkpoint *checkpoint, const json_t *section,
                     const char *member)
{
    const json_t *value = json_object_get(section, member);
    return !checkpoint->status && value && !json_is_null(value);
}

static struct ica_json_document config_document(const struct ica_checkpoint *checkpoint)
{
    return (struct ica_json_document){.path = ICA_CHECKPOINT_CONFIG, .err = checkpoint->err};
}

int64_t ica_config_integer(struct ica_checkpoint *checkpoint, const json_t *section,
                           const char *member, int64_t fallback, int64_t max)
{
    const struct ica_json_document config = config_document(checkpoint);
    uint64_t value = (uint64_t)fallback;
    if (is_given(checkpoint, section, member)) {
        checkpoint->status = ica_member_size(&config, section, member, 1, (uint64_t)max, &value);
    }
    return (int64_t)value;
}

float ica_config_real(struct ica_checkpoint *checkpoint, const json_t *section, const char *member,
                      float fallback)
{
    const struct ica_json_document config = config_document(checkpoint);
    double value = fallback;
    if (is_given(checkpoint, section, member)) {
        checkpoint->status = ica_member_real(&config, section, member, 0, MAX_REAL, &value);
    }
    return (float)value;
}

int ica_config_choice(struct ica_checkpoint *checkpoint, const json_t *section, const char *member,
                      const struct ica_choice *choices, int fallback)
{
    const struct ica_json_document config = config_document(checkpoint);
    int value = fallback;
    if (is_given(checkpoint, section, member)) {
        checkpoint->status = ica_member_word(&config, section, member, choices, true, &value);
    }
    return value;
}

/* ---- The weights ---- */

void ica_checkpoint_enter(struct ica_checkpoint *checkpoint, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(checkpoint->scope, sizeof checkpoint->scope, format, args);
    va_end(args);
}

static const struct ica_weight *find(const struct ica_checkpoint *checkpoint, const char *name,
                                     const char *suffix)
{
    char full[2 * ICA_MAX_WEIGHT_NAME];
    (void)snprintf(full, sizeof full, "%s%s%s", checkpoint->scope, name, suffix);
    return checkpoint->status ? NULL : ica_safetensors_find(&checkpoint->file, full);
}

bool ica_checkpoint_has(const struct ica_checkpoint *checkpoint, const char *name,
                        const char *suffix)
{
    return find(checkpoint, name, suffix) != NULL;
}

static bool has_shape(const struct ica_weight *weight, struct ica_shape shape)
{
    bool is_same = weight->rank == shape.rank && weight->count > 0;
    for (size_t i = 0; i < shape.rank && is_same; i++) {
        is_same = shape.sides[i] == ICA_ANY_SIDE || shape.sides[i] == weight->shape[i];
    }
    return is_same;
}

static const char *format_shape(char text[MAX_SHAPE_TEXT], size_t rank, const int64_t sides[])
{
    size_t used = 0;
    text[0] = 0;
    for (size_t i = 0; i < rank; i++) {
        used += (size_t)snprintf(text + used, MAX_SHAPE_TEXT - used, sides[i] ? "%s%lld" : "%sn",
                                 i ? ", " : "", (long long)sides[i]);
    }
    return text;
}

static enum ica_status check_weight(const struct ica_weight *weight, struct ica_shape shape,
                                    struct ica_error *err)
{
    char found[MAX_SHAPE_TEXT];
    char expected[MAX_SHAPE_TEXT];
    if (weight->type == ICA_WEIGHT_OTHER) {
        return ica_error_set(err, ICA_EMODEL,
                             "Tensor \"%s\" must be F32, F16 or BF16: use the model's unquantized "
                             "weights.",
                             weight->name);
    }
    return has_shape(weight, shape)
               ? ICA_OK
               : ica_error_set(err, ICA_EMODEL,
                               "Tensor \"%s\" has the shape [%s], but " ICA_CHECKPOINT_CONFIG
                               " implies [%s].",
                               weight->name, format_shape(found, weight->rank, weight->shape),
                               format_shape(expected, shape.rank, shape.sides));
}

struct ica_weight ica_checkpoint_weight(struct ica_checkpoint *checkpoint, const char *name,
                                        const char *suffix, struct ica_shape shape)
{
    const struct ica_weight *weight = find(checkpoint, name, suffix);
    if (checkpoint->status) {
        return (struct ica_weight){0};
    }
    enum ica_status status =
        weight ? check_weight(weight, shape, checkpoint->err)
               : ica_error_set(checkpoint->err, ICA_EMODEL, "Tensor \"%s%s%s\" is missing.",
                               checkpoint->scope, name, suffix);
    if (status || !weight) {
        checkpoint->status = ica_error_prefix(checkpoint->err, status, ICA_CHECKPOINT_WEIGHTS ": ");
        return (struct ica_weight){0};
    }
    return *weight;
}

static uint64_t total_bytes(const struct ica_safetensors *file)
{
    uint64_t total = 0;
    for (size_t i = 0; i < file->n_weights; i++) {
        total += file->weights[i].bytes;
    }
    return total;
}

float *ica_checkpoint_read(struct ica_checkpoint *checkpoint, const struct ica_weight *weight)
{
    float *values = ica_checkpoint_array(checkpoint, weight->count, sizeof *values);
    if (!values) {
        return NULL;
    }
    checkpoint->bytes_read += weight->bytes;
    enum ica_status status =
        ica_safetensors_read(&checkpoint->file, weight, values, checkpoint->err);
    if (status) {
        checkpoint->status = ica_error_prefix(checkpoint->err, status, ICA_CHECKPOINT_WEIGHTS ": ");
    } else if (!ica_monitor_step(checkpoint->monitor, ICA_STAGE_CONVERTING, checkpoint->bytes_read,
                                 total_bytes(&checkpoint->file))) {
        checkpoint->status =
            ica_error_set(checkpoint->err, ICA_ECANCELLED, "The installation was cancelled.");
    }
    if (checkpoint->status) {
        free(values);
        return NULL;
    }
    return values;
}
