/* SPDX-License-Identifier: Apache-2.0 */
/* Tab-separated tables. */
#include "adapters/describers/concepts/table.h"

#include <stdio.h>
#include <string.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"

#define MAX_FILE_BYTES ((size_t)8 * 1024 * 1024)

static enum ica_status read_file(struct ica_buffer *buffer, const char *path, struct ica_error *err)
{
    struct ica_error failure = {0};
    enum ica_status status = ica_file_read(path, buffer, &failure);
    if (status == ICA_ENOMEM) {
        return ica_error_nomem(err, "the tables");
    }
    if (status) {
        return ica_error_set(err, ICA_EMODEL, "Cannot read the table %s: %s", path, failure.text);
    }
    if (buffer->size == 0) {
        return ica_error_set(err, ICA_EMODEL, "The table %s is empty.", path);
    }
    if (strlen((const char *)buffer->data) != buffer->size ||
        !ica_text_is_utf8((const char *)buffer->data, buffer->size)) {
        return ica_error_set(err, ICA_EMODEL, "The table %s is not a text file.", path);
    }
    return ICA_OK;
}

enum ica_status ica_table_open(struct ica_table *table, const char *data_dir, const char *file,
                               struct ica_error *err)
{
    *table = (struct ica_table){0};
    ica_buffer_init(&table->text, MAX_FILE_BYTES);
    int length = snprintf(table->path, sizeof table->path, "%s/%s", data_dir, file);
    if (length >= (int)sizeof table->path) {
        return ica_error_set(err, ICA_EMODEL, "The path of the concept tables is too long.");
    }
    enum ica_status status = read_file(&table->text, table->path, err);
    table->rest = (char *)table->text.data;
    return status;
}

void ica_table_clear(struct ica_table *table)
{
    ica_buffer_clear(&table->text);
}

/* Cut `line` at its tabs. False when it has too many fields. */
static bool cut_fields(struct ica_table *table, char *line)
{
    static char nothing[] = "";
    for (size_t i = 0; i < ICA_TABLE_COLUMNS; i++) {
        table->fields[i] = line ? strsep(&line, "\t") : nothing;
    }
    return !line;
}

bool ica_table_next(struct ica_table *table, enum ica_status *status, struct ica_error *err)
{
    while (table->rest && !*status) {
        char *line = table->rest;
        size_t n_left = table->text.size - (size_t)(line - (char *)table->text.data);
        char *end = memchr(line, '\n', n_left);
        table->rest = end ? end + 1 : NULL;
        table->line_number++;
        if (end) {
            *end = '\0';
        }
        if (*line == '\0' || *line == '#') {
            continue;
        }
        if (cut_fields(table, line)) {
            return true;
        }
        *status = ica_error_set(err, ICA_EMODEL, "%s, line %zu: more than %d columns.", table->path,
                                table->line_number, ICA_TABLE_COLUMNS);
    }
    return false;
}

bool ica_table_next_item(const char **list, char *item, size_t size)
{
    size_t length = strcspn(*list, ",");
    (void)snprintf(item, size, "%.*s", (int)length, *list);
    *list += length;
    *list += strspn(*list, ", ");
    return length > 0;
}

enum ica_status ica_table_wrong(const struct ica_table *table, const char *what,
                                struct ica_error *err)
{
    return ica_error_set(err, ICA_EMODEL, "%s, line %zu: %s.", table->path, table->line_number,
                         what);
}

enum ica_status ica_table_parse(struct ica_table *table,
                                enum ica_status (*parse)(const struct ica_table *table, void *row,
                                                         struct ica_error *err),
                                size_t row_bytes, void **rows, size_t *n, struct ica_error *err)
{
    size_t capacity = *n;
    enum ica_status status = ICA_OK;
    while (ica_table_next(table, &status, err)) {
        if (*n == ICA_MAX_TABLE_ROWS) {
            return ica_table_wrong(table, "too many rows", err);
        }
        if (!ica_array_reserve(rows, &capacity, *n + 1, ICA_MAX_TABLE_ROWS, row_bytes)) {
            return ica_error_nomem(err, "the tables");
        }
        status = parse(table, (char *)*rows + (*n)++ * row_bytes, err);
    }
    return status;
}
