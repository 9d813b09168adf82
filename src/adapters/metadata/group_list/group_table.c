/* SPDX-License-Identifier: Apache-2.0 */
/* Reads image-to-group lists from CSV, delimited by commas, semicolons, tabs or bars. A header,
 * perhaps below a few lines of other text, identifies the columns; without one, the first two are
 * used. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "adapters/metadata/group_list/list_kinds.h"
#include "base/memory.h"

#define MAX_LINES_ABOVE  32 /* lines that may precede the header */
#define MAX_HEADER_BYTES 16384
#define MAX_SHOWN        200 /* bytes of the header quoted in a message */
#define NOWHERE          ICA_MAX_LIST_COLUMNS

struct table {
    char *at;
    char delimiter;
    const char *fields[ICA_MAX_LIST_COLUMNS]; /* the current row */
    size_t n_fields;
    size_t columns[ICA_N_LIST_COLUMNS];
    bool has_open_quote;
};

/* ---- Rows ---- */

/* The bytes of the blank that `text` begins with; 0 if there is none. */
static size_t blank_length(const char *text, char delimiter)
{
    bool is_blank = *text == ' ' || (*text == '\t' && delimiter != '\t');
    return is_blank ? 1 : strncmp(text, "\xC2\xA0", 2) == 0 ? 2 : 0;
}

/* The next field, without its quotes and the blanks around it; `*end` gets what ended it. */
static const char *read_field(struct table *table, char *end)
{
    char *from = table->at;
    for (size_t n; (n = blank_length(from, table->delimiter));) {
        from += n;
    }
    char *field = from;
    char *to = field;
    char *trimmed = field; /* end of the field without trailing blanks */
    bool is_quoted = *from == '"';
    size_t n_blank = 0;
    for (from += is_quoted; *from && (is_quoted || (*from != table->delimiter && *from != '\n'));
         from++) {
        if (is_quoted && *from == '"' && from[1] != '"') {
            is_quoted = false; /* the rest of the field is literal */
            continue;
        }
        from += is_quoted && *from == '"';
        n_blank = n_blank > 1 ? n_blank - 1 : blank_length(from, table->delimiter);
        *to++ = *from;
        trimmed = n_blank ? trimmed : to;
    }
    table->has_open_quote |= is_quoted;
    *end = *from;
    table->at = from + (*end != 0);
    *trimmed = 0;
    return field;
}

/* Read a row; false at the end. */
static bool read_row(struct table *table)
{
    table->n_fields = 0;
    if (!*table->at) {
        return false;
    }
    char end;
    do {
        const char *field = read_field(table, &end);
        if (table->n_fields < ICA_MAX_LIST_COLUMNS) {
            table->fields[table->n_fields++] = field;
        }
    } while (end == table->delimiter);
    return true;
}

/* Text that a spreadsheet might take for a formula has an apostrophe before it: csv_report.c. */
static const char *strip_formula_guard(const char *text)
{
    return *text == '\'' && text[1] && strchr("=+-@\t\r\n", text[1]) ? text + 1 : text;
}

static enum ica_status visit_rows(struct table *table, const struct ica_list_reading *reading,
                                  struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    while (!status && read_row(table)) {
        const char *values[ICA_N_LIST_COLUMNS];
        for (size_t c = 0; c < ICA_N_LIST_COLUMNS; c++) {
            size_t i = table->columns[c];
            values[c] = i < table->n_fields ? strip_formula_guard(table->fields[i]) : "";
        }
        status = table->has_open_quote
                     ? ica_error_set(err, ICA_EINVALID, "Unclosed quote in the row for \"%.80s\".",
                                     table->fields[0])
                     : ica_list_visit(reading, values, err);
    }
    return status;
}

/* ---- The header ---- */

/* A candidate header line, split at `delimiter`. */
struct line {
    char *start;
    char delimiter;
    size_t n_filled; /* non-empty fields */
    size_t columns[ICA_N_LIST_COLUMNS];
    int rank; /* 3: the header; 2: a header without groups; 1: a row; 0: other text */
};

static struct line try_line(char *start, char delimiter, const struct ica_list_reading *reading)
{
    char copy[MAX_HEADER_BYTES];
    size_t length = strcspn(start, "\n");
    struct table row = {.at = copy, .delimiter = delimiter};
    struct line line = {.start = start, .delimiter = delimiter};
    (void)snprintf(copy, sizeof copy, "%.*s", (int)ica_size_min(length, sizeof copy), start);
    (void)read_row(&row);
    for (size_t i = 0; i < row.n_fields; i++) {
        line.n_filled += *row.fields[i] != 0;
    }
    ica_list_find_columns(reading, row.fields, row.n_fields, line.columns);
    bool has_path = line.columns[ICA_COLUMN_PATH] != NOWHERE;
    line.rank = line.n_filled < 2                           ? 0
                : !has_path                                 ? 1
                : line.columns[ICA_COLUMN_GROUP] == NOWHERE ? 2
                                                            : 3;
    return line;
}

/* The first of the best lines near the top, with the delimiter that splits it most. */
static struct line find_header(char *text, const char *delimiters,
                               const struct ica_list_reading *reading)
{
    struct line best = {0};
    for (size_t i = 0; i <= MAX_LINES_ABOVE && *text && best.rank < 3; i++) {
        for (const char *delimiter = delimiters; *delimiter; delimiter++) {
            struct line line = try_line(text, *delimiter, reading);
            bool is_same = line.rank == best.rank && line.start == best.start;
            best =
                line.rank > best.rank || (is_same && line.n_filled > best.n_filled) ? line : best;
        }
        text += strcspn(text, "\n");
        text += *text != 0;
    }
    return best;
}

static enum ica_status check_header(const struct line *header,
                                    const struct ica_list_reading *reading, struct ica_error *err)
{
    bool is_chosen = (reading->path_column && *reading->path_column) ||
                     (reading->label_column && *reading->label_column);
    if (header->rank == 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "Expected a table with a path column and a group column, separated by "
                             "commas, semicolons, tabs or pipes.");
    }
    if (header->rank == 3 || (header->rank == 1 && !is_chosen)) {
        return ICA_OK;
    }
    return ica_error_set(err, ICA_EINVALID,
                         "None of the columns (%.*s) is recognised as the %s: specify it with %s.",
                         (int)ica_size_min(strcspn(header->start, "\n"), MAX_SHOWN), header->start,
                         header->rank == 2 ? "label" : "path",
                         header->rank == 2 ? "--label-column" : "--path-column");
}

enum ica_status ica_group_table_read(struct ica_buffer *text,
                                     const struct ica_list_reading *reading, struct ica_error *err)
{
    char none[] = "";
    char delimiters[] = ",;\t|";
    char *start = text->size ? (char *)text->data : none;
    /* some spreadsheets declare the delimiter */
    if (strncasecmp(start, "sep=", 4) == 0 && start[4]) {
        (void)snprintf(delimiters, sizeof delimiters, "%c", start[4]);
        start += 4 + strcspn(start + 4, "\n");
    }
    const struct line header = find_header(start, delimiters, reading);
    enum ica_status status = check_header(&header, reading, err);
    if (status) {
        return status;
    }
    struct table table = {
        .at = header.start, .delimiter = header.delimiter, .columns = {0, 1, NOWHERE, NOWHERE}};
    if (header.rank == 3) {
        memcpy(table.columns, header.columns, sizeof table.columns);
        (void)read_row(&table);
    }
    return visit_rows(&table, reading, err);
}
