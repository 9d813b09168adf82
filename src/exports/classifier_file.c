/* SPDX-License-Identifier: Apache-2.0 */
#include "exports/classifier_file.h"

#include <arpa/inet.h>
#include <math.h>
#include <string.h>

#include "base/base64.h"
#include "base/byte_order.h"
#include "base/memory.h"
#include "base/sha256.h"
#include "support/json/json_building.h"
#include "support/json/json_members.h"

#define FORMAT     1
#define MAX_VALUES ((size_t)100 * ICA_MAX_LEARNT_CLASSES) /* commas in names count too */
#define MAX_DIM    65536
#define MAX_NUMBER 1e9F /* no sum of products with a unit vector can overflow */

/* Of the numbers alone, so that users can rename a class. */
static void checksum(const json_t *classes, char text[ICA_SHA256_TEXT_SIZE])
{
    struct ica_sha256 hash;
    ica_sha256_init(&hash);
    for (size_t c = 0; c < json_array_size(classes); c++) {
        const char *numbers = ica_member_string(json_array_get(classes, c), "numbers");
        ica_sha256_add(&hash, numbers, strlen(numbers));
    }
    ica_sha256_text(&hash, text);
}

static void write_floats(struct ica_writer *out, const float numbers[], size_t n)
{
    for (size_t i = 0; i < n; i++) {
        uint32_t bits;
        memcpy(&bits, &numbers[i], sizeof bits);
        ica_write_bytes(out, &(uint32_t){htonl(bits)}, sizeof bits);
    }
}

static json_t *numbers_of(const struct ica_learnt_class *learnt, size_t dim)
{
    struct ica_buffer bytes = {.max_bytes = ICA_MAX_CLASSIFIER_BYTES};
    struct ica_buffer text = bytes;
    struct ica_writer *out = ICA_WRITER(&bytes, NULL);
    write_floats(out, learnt->weights, dim);
    write_floats(out, learnt->mean, dim);
    write_floats(out, (float[]){learnt->bias, learnt->reach}, 2);
    ICA_WRITE_WITH(out, ica_base64_append(&text, bytes.data, bytes.size, NULL));
    json_t *numbers = out->status ? NULL : json_string(ica_buffer_text(&text));
    ica_buffer_clear(&bytes);
    ica_buffer_clear(&text);
    return numbers;
}

char *ica_classifier_file_text(const struct ica_learnt_classes *classes)
{
    const struct ica_classifier *classifier = &classes->classifier;
    json_t *models = json_array();
    json_t *items = json_array();
    for (size_t i = 0; i < classes->n_models; i++) {
        ica_json_add(&models, json_pack("{s:s, s:s}", "name", classes->models[i].name,
                                        "weights_sha256", classes->models[i].weights_sha256));
    }
    for (size_t c = 0; c < classifier->n_classes; c++) {
        ica_json_add(&items,
                     json_pack("{s:o, s:o}", "name", ica_json_text(classes->names[c]), "numbers",
                               numbers_of(&classifier->classes[c], classifier->dim)));
    }
    char sum[ICA_SHA256_TEXT_SIZE];
    checksum(items, sum);
    json_t *root =
        json_pack("{s:i, s:o, s:I, s:s, s:o}", "format", FORMAT, "models", models, "dimensions",
                  (json_int_t)classifier->dim, "sha256", sum, "classes", items);
    char *text = json_dumps(root, JSON_INDENT(1));
    json_decref(root);
    return text;
}

static bool read_numbers(const char *text, size_t dim, struct ica_learnt_class *out,
                         struct ica_scratch *memory)
{
    size_t n = 2 * dim + 2;
    struct ica_buffer bytes = {.max_bytes = ICA_MAX_CLASSIFIER_BYTES};
    float *numbers = ica_scratch_array(memory, n, sizeof *numbers);
    bool is_valid = numbers && !ica_base64_read(&bytes, text, strlen(text), NULL) &&
                    bytes.size == n * sizeof *numbers;
    for (size_t i = 0; i < n && is_valid; i++) {
        uint32_t bits = (uint32_t)ica_big_endian(bytes.data + i * sizeof bits, sizeof bits);
        memcpy(&numbers[i], &bits, sizeof bits);
        is_valid = fabsf(numbers[i]) <= MAX_NUMBER; /* false for NaN */
    }
    if (is_valid) {
        *out = (struct ica_learnt_class){.weights = numbers,
                                         .mean = numbers + dim,
                                         .bias = numbers[n - 2],
                                         .reach = numbers[n - 1]};
    }
    ica_buffer_clear(&bytes);
    return is_valid;
}

static enum ica_status read_name(const struct ica_json_document *file, const json_t *item, size_t c,
                                 char out[ICA_MAX_CLASS_NAME + 1])
{
    enum ica_status status = ica_class_name_read(ica_member_string(item, "name"), out, file->err);
    return status ? ica_error_prefix(file->err, status, "Class %zu: ", c + 1) : ICA_OK;
}

static enum ica_status read_members(struct ica_learnt_classes *out,
                                    const struct ica_json_document *file)
{
    const json_t *models = json_object_get(file->root, "models");
    const json_t *items = json_object_get(file->root, "classes");
    size_t n = json_array_size(items);
    char sum[ICA_SHA256_TEXT_SIZE];
    checksum(items, sum);
    out->n_models = json_array_size(models);
    if (n == 0 || n > ICA_MAX_LEARNT_CLASSES || out->n_models == 0 ||
        out->n_models > ICA_ARRAY_LEN(out->models) ||
        strcmp(sum, ica_member_string(file->root, "sha256")) != 0) {
        return ica_error_set(file->err, ICA_EINVALID,
                             "This file is not a saved classifier, or it is damaged.");
    }
    uint64_t dim = 0;
    struct ica_learnt_class *classes = ica_scratch_array(&out->memory, n, sizeof *classes);
    out->names = ica_scratch_array(&out->memory, n, sizeof *out->names);
    enum ica_status status =
        out->names ? ica_member_size(file, file->root, "dimensions", 1, MAX_DIM, &dim) : ICA_ENOMEM;
    out->classifier =
        (struct ica_classifier){.classes = classes, .n_classes = n, .dim = (size_t)dim};
    for (size_t i = 0; i < out->n_models && !status; i++) {
        const json_t *model = json_array_get(models, i);
        status = ica_member_text(file, model, "name", out->models[i].name, ICA_MAX_MODEL_NAME);
        status = status ? status
                        : ica_member_text(file, model, "weights_sha256",
                                          out->models[i].weights_sha256, ICA_SHA256_HEX_SIZE);
    }
    for (size_t c = 0; c < n && !status; c++) {
        const json_t *item = json_array_get(items, c);
        status =
            read_numbers(ica_member_string(item, "numbers"), (size_t)dim, &classes[c], &out->memory)
                ? read_name(file, item, c, out->names[c])
                : ica_member_wrong(file, "numbers",
                                   "2 * dimensions + 2 numbers between -1e9 and 1e9");
    }
    return out->memory.failed ? ica_error_nomem(file->err, "the classifier") : status;
}

/* A parsed value takes up to fifty times the bytes of its text. */
static bool has_few_values(const char *text, size_t size)
{
    size_t n = 0;
    for (size_t i = 0; i < size; i++) {
        n += text[i] == ',' || text[i] == '[' || text[i] == '{';
    }
    return n <= MAX_VALUES;
}

enum ica_status ica_classifier_file_parse(struct ica_learnt_classes *out, const char *text,
                                          size_t size, struct ica_error *err)
{
    const struct ica_json_document file = {
        .root = has_few_values(text, size) ? json_loadb(text, size, 0, NULL) : NULL, .err = err};
    enum ica_status status = ica_member_format(&file, FORMAT);
    status = status ? status : read_members(out, &file);
    json_decref(file.root);
    return status;
}
