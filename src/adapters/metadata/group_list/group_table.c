/* SPDX-License-Identifier: Apache-2.0 */
/* Reads image-to-group lists from tables. A header, perhaps below a few lines of other text,
 * identifies the columns. Where it does not, what the columns contain decides. */
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "adapters/metadata/group_list/list_kinds.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/image/format.h"

#define MAX_LINES_ABOVE  32 /* lines that may precede the header */
#define MAX_HEADER_BYTES 16384
#define MAX_SHOWN        200 /* bytes of the header quoted in a message */
#define NOWHERE          ICA_MAX_LIST_COLUMNS

/* ---- Fields ---- */

/* A column has the last of these that one of its fields has. */
enum content { EMPTY, FLAG, WHOLE_NUMBER, FRACTION, TEXT };

static bool is_set(const char *field)
{
    long long number;
    return ica_list_number(field, &number) ? number == 1 : strcasecmp(field, "true") == 0;
}

static enum content content_of(const char *field)
{
    long long number;
    if (ica_list_number(field, &number)) {
        return llabs(number) <= 1 ? FLAG : WHOLE_NUMBER;
    }
    if (is_set(field) || strcasecmp(field, "false") == 0) {
        return FLAG;
    }
    if (!field[strspn(field, "0123456789")]) {
        return *field ? WHOLE_NUMBER : EMPTY;
    }
    return field[strspn(field, "0123456789.,+-eE")] || !strpbrk(field, ".,") ? TEXT : FRACTION;
}

/* Text that a spreadsheet might take for a formula has an apostrophe before it: csv_report.c. */
static const char *field_at(const struct ica_csv_reader *row, size_t column)
{
    const char *text = column < row->n_fields ? row->fields[column] : "";
    return *text == '\'' && text[1] && strchr("=+-@\t\r\n", text[1]) ? text + 1 : text;
}

static char *next_line(char *text)
{
    text += strcspn(text, "\n");
    return text + (*text != 0);
}

/* ---- The first line of the table ---- */

enum rank { OTHER_TEXT, ROW, ROW_WITH_IMAGE, HEADER_WITHOUT_GROUP, HEADER };

/* A line, split at `delimiter`. */
struct line {
    char *start;
    char delimiter;
    size_t n_filled; /* non-empty fields */
    size_t columns[ICA_N_LIST_COLUMNS];
    enum rank rank;
};

static struct line try_line(char *start, char delimiter, const struct ica_list_reading *reading)
{
    char copy[MAX_HEADER_BYTES];
    size_t length = strcspn(start, "\n");
    struct ica_csv_reader row = {.at = copy, .delimiter = delimiter};
    struct line line = {start, delimiter, .columns = {0, NOWHERE, NOWHERE, NOWHERE}, .rank = ROW};
    (void)snprintf(copy, sizeof copy, "%.*s", (int)ica_size_min(length, sizeof copy), start);
    (void)ica_csv_read_row(&row);
    for (size_t i = row.n_fields; i-- > 0;) {
        line.n_filled += *row.fields[i] != 0;
        if (ica_is_image_name(row.fields[i])) {
            line.columns[ICA_COLUMN_PATH] = i;
            line.rank = ROW_WITH_IMAGE;
        }
    }
    size_t titled[ICA_N_LIST_COLUMNS];
    ica_list_find_columns(reading, row.fields, row.n_fields, titled);
    if (line.n_filled < 2) {
        line.rank = OTHER_TEXT;
    } else if (line.rank == ROW && titled[ICA_COLUMN_PATH] != NOWHERE) {
        memcpy(line.columns, titled, sizeof titled);
        line.rank = titled[ICA_COLUMN_GROUP] == NOWHERE ? HEADER_WITHOUT_GROUP : HEADER;
    }
    return line;
}

/* The first of the best lines near the top. */
static struct line find_best_line(char *text, char delimiter,
                                  const struct ica_list_reading *reading)
{
    struct line best = {0};
    for (size_t i = 0; i <= MAX_LINES_ABOVE && *text && best.rank < HEADER; i++) {
        struct line line = try_line(text, delimiter, reading);
        best = line.rank > best.rank ? line : best;
        text = next_line(text);
    }
    return best;
}

/* In "my dog.jpg golden retriever", only the blank after the image's suffix separates columns, and
 * in "a.jpg 10 20 dog" those after numbers do too. Turn them into tabs; false if there are none. */
static bool separate_at_blanks(char *text)
{
    bool has_columns = false;
    bool is_after_path = false;
    for (char *word = text; *word;) {
        char *end = word + strcspn(word, " \n");
        char ending = *end;
        *end = 0;
        bool ends_field =
            is_after_path ? *word && content_of(word) != TEXT : ica_is_image_name(word);
        *end = ends_field && ending == ' ' ? '\t' : ending;
        has_columns |= *end == '\t';
        is_after_path = ending == ' ' && (ends_field || (is_after_path && !*word));
        word = end + (ending != 0);
    }
    return has_columns;
}

/* ---- Columns without a known title ---- */

/* What each column but that of the paths contains, in the rows after any header. A few
 * words among numbers, such as "n/a", do not make a column of text. */
static enum ica_status survey(const struct line *line, enum content contents[NOWHERE],
                              struct ica_error *err)
{
    char *copy = ica_text_copy(line->rank > ROW_WITH_IMAGE ? next_line(line->start) : line->start);
    if (!copy) {
        return ica_error_nomem(err, "the table");
    }
    struct ica_csv_reader row = {.at = copy, .delimiter = line->delimiter};
    size_t path = line->columns[ICA_COLUMN_PATH];
    int64_t lead_of_texts[NOWHERE] = {0};
    while (ica_csv_read_row(&row)) {
        for (size_t i = 0; i < row.n_fields && *field_at(&row, path); i++) {
            enum content content = i == path ? EMPTY : content_of(row.fields[i]);
            contents[i] = content > contents[i] ? content : contents[i];
            lead_of_texts[i] += content == TEXT ? 1 : -(content != EMPTY);
        }
    }
    for (size_t i = 0; i < NOWHERE; i++) {
        contents[i] = contents[i] == TEXT && lead_of_texts[i] < 0 ? WHOLE_NUMBER : contents[i];
    }
    free(copy);
    return ICA_OK;
}

/* How many columns have a content in this range; `*first` gets the first of them, if any. */
static size_t count_columns(const enum content contents[NOWHERE], enum content least,
                            enum content most, size_t *first)
{
    size_t n = 0;
    for (size_t i = NOWHERE; i-- > 0;) {
        if (contents[i] >= least && contents[i] <= most) {
            *first = i;
            n++;
        }
    }
    return n;
}

static int shown_length(const struct line *line)
{
    return (int)ica_size_min(strcspn(line->start, "\n"), MAX_SHOWN);
}

/* Numbers beside a text are boxes, sizes or scores, and so are fractions beside a whole number. */
static enum ica_status choose_label(struct line *line, const enum content contents[NOWHERE],
                                    struct ica_error *warning, struct ica_error *err)
{
    size_t *label = &line->columns[ICA_COLUMN_GROUP];
    size_t n_texts = count_columns(contents, TEXT, TEXT, label);
    size_t n = n_texts ? n_texts : count_columns(contents, FLAG, WHOLE_NUMBER, label);
    n = n ? n : count_columns(contents, FRACTION, FRACTION, label);
    if (n > 1 && (n_texts == 0 || *label != line->columns[ICA_COLUMN_PATH] + 1)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The table has no known header, and %zu columns of \"%.*s\" could be "
                             "the label: give its number with --label-column.",
                             n, shown_length(line), line->start);
    }
    if (n > 1) {
        (void)ica_error_set(warning, ICA_EINVALID,
                            "the table has no known header, so column %zu is taken as the label; "
                            "--label-column chooses another",
                            *label + 1);
    }
    return ICA_OK;
}

/* Apply a column that the user chose by its number. False if the choice is still not found. */
static bool take_choice(struct line *line, enum ica_list_column column, const char *choice)
{
    uint64_t number;
    if (!choice || !*choice || (line->rank > ROW_WITH_IMAGE && line->columns[column] != NOWHERE)) {
        return true;
    }
    bool is_number = ica_text_parse_uint(choice, 1, NOWHERE, &number);
    line->columns[column] = is_number ? (size_t)number - 1 : NOWHERE;
    return is_number;
}

static enum ica_status reject_columns(const struct line *line, const char *missing,
                                      struct ica_error *err)
{
    return ica_error_set(
        err, ICA_EINVALID,
        "None of the columns (%.*s) is recognised as the %s: specify it with --%s-column.",
        shown_length(line), line->start, missing, missing);
}

/* Complete `line->columns`. A one-hot table gets no group column: its classes are the columns
 * whose content is FLAG. */
static enum ica_status find_columns(struct line *line, const struct ica_list_reading *reading,
                                    enum content contents[NOWHERE], struct ica_error *err)
{
    if (!take_choice(line, ICA_COLUMN_PATH, reading->path_column)) {
        return reject_columns(line, "path", err);
    }
    if (!take_choice(line, ICA_COLUMN_GROUP, reading->label_column)) {
        return reject_columns(line, "label", err);
    }
    if (line->columns[ICA_COLUMN_GROUP] != NOWHERE) {
        return ICA_OK;
    }
    enum ica_status status = survey(line, contents, err);
    if (status || line->rank <= ROW_WITH_IMAGE) {
        return status ? status : choose_label(line, contents, reading->warning, err);
    }
    size_t first;
    if (count_columns(contents, FLAG, FLAG, &first) < 2 || line->n_filled == NOWHERE) {
        return reject_columns(line, "label", err);
    }
    for (size_t i = 0; i < NOWHERE; i++) {
        bool is_row_number = contents[i] == WHOLE_NUMBER && i < line->columns[ICA_COLUMN_PATH];
        if (contents[i] > FLAG && !is_row_number) {
            (void)reject_columns(line, "label", err);
            return ica_error_prefix(err, ICA_EINVALID,
                                    "Column %zu has values other than 0 and 1, so the table is not "
                                    "one-hot. ",
                                    i + 1);
        }
    }
    (void)ica_error_set(reading->warning, ICA_EINVALID,
                        "the table has no label column, so each column of 0 and 1 is a class");
    return ICA_OK;
}

/* ---- Rows ---- */

/* `classes` has the title of each one-hot column, and NULL for any other. */
static enum ica_status visit_row(const struct ica_csv_reader *row, const size_t columns[],
                                 const char *const classes[NOWHERE],
                                 const struct ica_list_reading *reading, struct ica_error *err)
{
    if (row->has_open_quote) {
        return ica_error_set(err, ICA_EINVALID, "Unclosed quote in the row for \"%.80s\".",
                             row->fields[0]);
    }
    const char *values[ICA_N_LIST_COLUMNS];
    for (size_t c = 0; c < ICA_N_LIST_COLUMNS; c++) {
        values[c] = field_at(row, columns[c]);
    }
    enum ica_status status = ICA_OK;
    bool has_class = false;
    for (size_t i = 0; i < row->n_fields && !status; i++) {
        if (classes[i] && is_set(row->fields[i])) {
            has_class = true;
            status = ica_list_visit(
                reading, (const char *[]){values[ICA_COLUMN_PATH], classes[i], "", ""}, err);
        }
    }
    return has_class ? status : ica_list_visit(reading, values, err);
}

enum ica_status ica_group_table_read(struct ica_buffer *text,
                                     const struct ica_list_reading *reading, struct ica_error *err)
{
    char none[] = "";
    char *start = text->size ? (char *)text->data : none;
    char delimiter = ica_csv_find_delimiter(&start);
    struct line line = find_best_line(start, delimiter, reading);
    if (line.rank <= ROW && separate_at_blanks(start)) {
        line = find_best_line(start, '\t', reading);
    }
    if (line.rank == OTHER_TEXT) {
        return ica_error_set(err, ICA_EINVALID,
                             "Expected a table with a path column and a group column, separated by "
                             "commas, semicolons, tabs, pipes or blanks.");
    }
    enum content contents[NOWHERE] = {EMPTY};
    const char *classes[NOWHERE] = {0};
    enum ica_status status = find_columns(&line, reading, contents, err);
    struct ica_csv_reader row = {.at = line.start, .delimiter = line.delimiter};
    if (line.rank > ROW_WITH_IMAGE) {
        (void)ica_csv_read_row(&row);
        for (size_t i = 0; i < row.n_fields; i++) {
            classes[i] = contents[i] == FLAG && *row.fields[i] ? row.fields[i] : NULL;
        }
    } else { /* earlier rows may name their images without a suffix */
        row.at = start;
        while (row.at < line.start && try_line(row.at, row.delimiter, reading).rank == OTHER_TEXT) {
            row.at = next_line(row.at);
        }
    }
    ica_list_tell_column(reading, row.fields, row.n_fields, line.columns[ICA_COLUMN_GROUP]);
    while (!status && ica_csv_read_row(&row)) {
        status = visit_row(&row, line.columns, classes, reading, err);
    }
    return status;
}
