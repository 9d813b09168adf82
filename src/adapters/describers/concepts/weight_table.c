/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a linear layer from a TSV file. The first line identifies the model; each further line has
 * a name, a bias, a scale and int8 weights in base64. */
#include "adapters/describers/concepts/weight_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/describers/concepts/table.h"
#include "base/base64.h"
#include "base/memory.h"
#include "base/text.h"

#define MAX_NUMBER 1e6

static bool copy(char *to, size_t size, const char *from)
{
    int length = snprintf(to, size, "%s", from);
    return length > 0 && (size_t)length < size;
}

/* The first line: which model the rows are for. */
static enum ica_status read_model(struct ica_weight_rows *rows, struct ica_table *table,
                                  struct ica_error *err)
{
    uint64_t dim = 0;
    enum ica_status status = ICA_OK;
    bool more = ica_table_next(table, &status, err);
    if (status) {
        return status;
    }
    if (!more || strcmp(table->fields[0], "model") != 0 ||
        !copy(rows->model_name, sizeof rows->model_name, table->fields[1]) ||
        !copy(rows->weights_sha256, sizeof rows->weights_sha256, table->fields[2]) ||
        !ica_text_parse_uint(table->fields[3], 1, ICA_MAX_DIM, &dim)) {
        return ica_table_wrong(table, "the model name is missing", err);
    }
    rows->dim = (size_t)dim;
    return ICA_OK;
}

/* The columns of a row after its name. */
struct weight_row {
    const char *name;
    double bias;
    double scale;
    const char *weights;
};

static enum ica_status parse_row(const struct ica_table *table, void *out, struct ica_error *err)
{
    struct weight_row *row = out;
    row->name = table->fields[0];
    row->weights = table->fields[3];
    if (!ica_text_parse_double(table->fields[1], -MAX_NUMBER, MAX_NUMBER, &row->bias) ||
        !ica_text_parse_double(table->fields[2], 0, MAX_NUMBER, &row->scale)) {
        return ica_table_wrong(table, "the bias or the scale is not a number", err);
    }
    return ICA_OK;
}

/* Unpack the weights of row `i`; `bytes` is working memory. */
static enum ica_status unpack(struct ica_weight_rows *rows, size_t i, const struct weight_row *row,
                              struct ica_buffer *bytes, struct ica_error *err)
{
    float *weights = rows->weights + i * rows->dim;
    ica_buffer_clear(bytes);
    enum ica_status status = ica_base64_read(bytes, row->weights, strlen(row->weights), err);
    if (status == ICA_ENOMEM) {
        return status;
    }
    if (status || bytes->size != rows->dim) {
        return ica_error_set(err, ICA_EMODEL,
                             "The row \"%.60s\" must have %zu base64-encoded weights.", row->name,
                             rows->dim);
    }
    for (size_t k = 0; k < rows->dim; k++) {
        weights[k] = (float)row->scale * (float)(int8_t)bytes->data[k];
    }
    rows->biases[i] = (float)row->bias;
    rows->names[i] = ica_text_copy(row->name);
    return rows->names[i] ? ICA_OK : ica_error_nomem(err, "the weights");
}

static enum ica_status unpack_all(struct ica_weight_rows *rows, const struct weight_row *packed,
                                  size_t n, struct ica_error *err)
{
    if (n == 0 || n > ICA_MAX_WEIGHT_ROWS) {
        return ica_error_set(err, ICA_EMODEL, "The table has %zu rows; expected 1 to %d.", n,
                             ICA_MAX_WEIGHT_ROWS);
    }
    rows->names = ica_array_new(n, sizeof *rows->names);
    rows->biases = ica_array_new(n, sizeof *rows->biases);
    rows->weights = ica_array_new(n, rows->dim * sizeof *rows->weights);
    if (!rows->names || !rows->biases || !rows->weights) {
        return ica_error_nomem(err, "the weights");
    }
    rows->n = n;
    struct ica_buffer bytes = {.max_bytes = rows->dim + 2};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        status = unpack(rows, i, &packed[i], &bytes, err);
    }
    ica_buffer_clear(&bytes);
    return status;
}

enum ica_status ica_weight_table_read(struct ica_weight_rows *rows, const char *data_dir,
                                      const char *file, struct ica_error *err)
{
    struct ica_table table;
    void *packed = NULL;
    size_t n = 0;
    enum ica_status status = ica_table_open(&table, data_dir, file, err);
    if (!status) {
        status = read_model(rows, &table, err);
    }
    if (!status) {
        status = ica_table_parse(&table, parse_row, sizeof(struct weight_row), &packed, &n, err);
    }
    if (!status) {
        status = unpack_all(rows, packed, n, err);
        if (status == ICA_EMODEL) {
            ica_error_prefix(err, status, "%s: ", table.path);
        }
    }
    free(packed);
    ica_table_clear(&table);
    return status;
}
