/* SPDX-License-Identifier: Apache-2.0 */
/* Lists as arrays of JSON objects, which can also be written as CSV. */
#include "support/json/listing_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/csv_field.h"
#include "base/memory.h"
#include "support/json/json_building.h"

/* ---- Rows ---- */

#define MAX_TEXT_BYTES  ((size_t)1 << 30)
#define MAX_COLUMN_NAME 64

static enum ica_status append_words(struct ica_buffer *out, const json_t *words,
                                    struct ica_error *err)
{
    struct ica_buffer joined = {.max_bytes = MAX_TEXT_BYTES};
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < json_array_size(words) && !status; i++) {
        const json_t *word = json_array_get(words, i);
        const char *space = i ? " " : "";
        status = json_is_integer(word)
                     ? ica_buffer_printf(&joined, err, "%s%lld", space,
                                         (long long)json_integer_value(word))
                     : ica_buffer_printf(&joined, err, "%s%s", space, json_string_value(word));
    }
    status = status ? status : ica_csv_append_field(out, ica_buffer_text(&joined), err);
    ica_buffer_clear(&joined);
    return status;
}

/* A missing member and null are empty fields. */
static enum ica_status append_field(struct ica_buffer *out, const json_t *value,
                                    struct ica_error *err)
{
    switch (value ? json_typeof(value) : JSON_NULL) {
    case JSON_STRING:
        return ica_csv_append_field(out, json_string_value(value), err);
    case JSON_INTEGER:
        return ica_buffer_printf(out, err, "%lld", (long long)json_integer_value(value));
    case JSON_REAL:
        return ica_buffer_printf(out, err, "%.9g", json_real_value(value));
    case JSON_TRUE:
        return ica_buffer_append_text(out, "true", err);
    case JSON_FALSE:
        return ica_buffer_append_text(out, "false", err);
    case JSON_ARRAY:
        return append_words(out, value, err);
    case JSON_OBJECT:
    case JSON_NULL:
        break;
    }
    return ICA_OK;
}

static enum ica_status append_record(struct ica_buffer *out, const json_t *row, const char *columns,
                                     struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (*columns && !status) {
        char name[MAX_COLUMN_NAME];
        size_t length = strcspn(columns, ",");
        (void)snprintf(name, sizeof name, "%.*s", (int)length, columns);
        columns += length + (columns[length] == ',');
        status = append_field(out, json_object_get(row, name), err);
        status = status ? status : ica_buffer_append_text(out, *columns ? "," : "\r\n", err);
    }
    return status;
}

enum ica_status ica_listing_append_csv(struct ica_buffer *out, const json_t *rows,
                                       const char *columns, struct ica_error *err)
{
    enum ica_status status = ica_buffer_printf(out, err, "%s\r\n", columns);
    for (size_t i = 0; i < json_array_size(rows) && !status; i++) {
        status = append_record(out, json_array_get(rows, i), columns, err);
    }
    return status;
}

/* ---- Dataset samples ---- */

static int compare_paths(const void *a, const void *b)
{
    return strcmp((*(const struct ica_sample *const *)a)->image->path,
                  (*(const struct ica_sample *const *)b)->image->path);
}

static int compare_sets(const void *a, const void *b)
{
    size_t left = (*(const struct ica_sample *const *)a)->duplicate_set;
    size_t right = (*(const struct ica_sample *const *)b)->duplicate_set;
    return left == right ? compare_paths(a, b) : (left > right) - (left < right);
}

static json_t *sample_json(const struct ica_sample *sample)
{
    json_t *set =
        sample->duplicate_set ? json_integer((json_int_t)sample->duplicate_set) : json_null();
    return json_pack("{s:I, s:o, s:o, s:o, s:o, s:s, s:o, s:s?}",                     //
                     "image", (json_int_t)sample->image->number,                      //
                     "path", ica_json_text(sample->image->path),                      //
                     "split", ica_json_text_or_null(sample->split),                   //
                     "label", ica_json_text_or_null(sample->label),                   //
                     "original_label", ica_json_text_or_null(sample->original_label), //
                     "status", ica_sample_status(sample),                             //
                     "duplicate_set", set, "target", sample->target);
}

json_t *ica_json_samples(const struct ica_dataset *dataset, const struct ica_dataset_query *query)
{
    const struct ica_sample **selected = ica_array_new(dataset->n, sizeof *selected);
    size_t n = 0;
    if (!selected) {
        return NULL;
    }
    for (size_t i = 0; i < dataset->n; i++) {
        if (ica_sample_is_selected(&dataset->samples[i], query)) {
            selected[n++] = &dataset->samples[i];
        }
    }
    qsort(selected, n, sizeof *selected,
          query->rows == ICA_ROWS_LEAKS ? compare_sets : compare_paths);
    json_t *rows = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&rows, sample_json(selected[i]));
    }
    free(selected);
    return rows;
}
