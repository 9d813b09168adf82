/* SPDX-License-Identifier: Apache-2.0 */
/* Lists as arrays of JSON objects, which can also be written as CSV. */
#include "support/json/listing_rows.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/writer.h"
#include "support/json/json_building.h"

/* ---- Rows ---- */

#define MAX_TEXT_BYTES  ((size_t)1 << 30)
#define MAX_COLUMN_NAME 64

static void write_words(struct ica_writer *out, const json_t *words)
{
    struct ica_buffer joined = {.max_bytes = MAX_TEXT_BYTES};
    for (size_t i = 0; i < json_array_size(words); i++) {
        const json_t *word = json_array_get(words, i);
        const char *space = i ? " " : "";
        ICA_WRITE_WITH(out, json_is_integer(word)
                                ? ica_buffer_printf(&joined, out->err, "%s%lld", space,
                                                    (long long)json_integer_value(word))
                                : ica_buffer_printf(&joined, out->err, "%s%s", space,
                                                    json_string_value(word)));
    }
    ica_write_csv_field(out, ica_buffer_text(&joined));
    ica_buffer_clear(&joined);
}

/* A missing member and null are empty fields. */
static void write_field(struct ica_writer *out, const json_t *value)
{
    if (json_is_string(value)) {
        ica_write_csv_field(out, json_string_value(value));
    } else if (json_is_integer(value)) {
        ica_write(out, "%lld", (long long)json_integer_value(value));
    } else if (json_is_real(value)) {
        ica_write(out, "%.9g", json_real_value(value));
    } else if (json_is_boolean(value)) {
        ica_write_text(out, json_is_true(value) ? "true" : "false");
    } else if (json_is_array(value)) {
        write_words(out, value);
    }
}

static void write_record(struct ica_writer *out, const json_t *row, const char *columns)
{
    while (*columns) {
        char name[MAX_COLUMN_NAME];
        size_t length = strcspn(columns, ",");
        (void)snprintf(name, sizeof name, "%.*s", (int)length, columns);
        columns += length + (columns[length] == ',');
        write_field(out, json_object_get(row, name));
        ica_write_text(out, *columns ? "," : "\r\n");
    }
}

enum ica_status ica_listing_append_csv(struct ica_buffer *out, const json_t *rows,
                                       const char *columns, struct ica_error *err)
{
    struct ica_writer *csv = ICA_WRITER(out, err);
    ica_write(csv, "%s\r\n", columns);
    for (size_t i = 0; i < json_array_size(rows) && !csv->status; i++) {
        write_record(csv, json_array_get(rows, i), columns);
    }
    return csv->status;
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
