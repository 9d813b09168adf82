/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a list of class names: splits it into cells, keeps those that are names, and removes what
 * decorates them. */
#include "domain/dataset/class_list.h"

#include <stdlib.h>
#include <string.h>

#include "base/csv_reader.h"
#include "base/memory.h"
#include "base/text.h"
#include "base/text_file.h"

#define DIGITS       "0123456789"
#define NUMBER_MARKS " .,:)=-"
#define NO_DELIMITER '\x1f' /* splits nothing, so that each line is one cell */
#define NO_COLUMN    SIZE_MAX

struct cell {
    const char *text; /* not empty */
    size_t length;
    size_t row; /* among the rows that have a cell */
    size_t column;
    bool follows_gap; /* an empty row or a comment is above */
};

struct grid {
    char *text;         /* owned; the cells point into it */
    struct cell *cells; /* owned, row by row */
    size_t n;
    size_t n_rows;
    size_t n_columns;
    size_t n_open_rows; /* rows that end with a delimiter */
};

/* ---- Cells ---- */

/* The number of lines that have the delimiter outside quotes. */
static size_t count_lines_with(const char *text, char delimiter)
{
    size_t n = 0;
    bool is_quoted = false;
    bool is_counted = false;
    for (; *text; text++) {
        is_quoted = *text != '\n' && is_quoted != (*text == '"');
        is_counted &= *text != '\n';
        if (*text == delimiter && !is_quoted && !is_counted) {
            is_counted = true;
            n++;
        }
    }
    return n;
}

/* The one on the most lines. Names have commas more often than the others, so these win a tie. */
static char find_delimiter(const char *text)
{
    char best = ',';
    size_t most = 1;
    for (const char *delimiter = ICA_CSV_DELIMITERS; *delimiter; delimiter++) {
        size_t n = count_lines_with(text, *delimiter);
        if (n >= most) {
            best = *delimiter;
            most = n;
        }
    }
    return best;
}

/* Fill the grid, whose arrays have room for `text`. */
static enum ica_status split(struct grid *grid, const char *text, char delimiter,
                             struct ica_error *err)
{
    *grid = (struct grid){.text = grid->text, .cells = grid->cells};
    struct ica_csv_reader row = {.at = memcpy(grid->text, text, strlen(text) + 1),
                                 .delimiter = delimiter};
    for (bool follows_gap = false; ica_csv_read_row(&row);) {
        size_t before = grid->n;
        bool is_comment = strncmp(row.fields[0], "# ", 2) == 0;
        for (size_t i = 0; i < row.n_fields && !is_comment; i++) {
            if (*row.fields[i]) {
                grid->cells[grid->n++] = (struct cell){row.fields[i], strlen(row.fields[i]),
                                                       grid->n_rows, i, follows_gap};
                grid->n_columns = i < grid->n_columns ? grid->n_columns : i + 1;
            }
        }
        follows_gap = grid->n == before;
        grid->n_rows += !follows_gap;
        grid->n_open_rows += !follows_gap && !*row.fields[row.n_fields - 1];
    }
    return row.has_open_quote ? ica_error_set(err, ICA_EINVALID, "A quote is not closed.") : ICA_OK;
}

/* ---- The column of names ---- */

/* "3", "0.25", "n01440764" */
static bool is_code(const struct cell *cell)
{
    return strpbrk(cell->text, DIGITS) && !strchr(cell->text, ' ');
}

/* Whether the column is empty from `row` on, or has a code in each of those rows. */
static bool lacks_names(const struct grid *grid, size_t column, size_t row)
{
    size_t n = 0;
    size_t n_codes = 0;
    for (const struct cell *cell = grid->cells; cell < grid->cells + grid->n; cell++) {
        if (cell->column == column && cell->row >= row) {
            n++;
            n_codes += is_code(cell);
        }
    }
    return n == 0 || n_codes == grid->n_rows - row;
}

/* The only column with names from `row` on, or NO_COLUMN. */
static size_t find_only_column(const struct grid *grid, size_t row)
{
    size_t found = NO_COLUMN;
    size_t n = 0;
    for (size_t column = 0; column < grid->n_columns && n < 2; column++) {
        if (!lacks_names(grid, column, row)) {
            found = column;
            n++;
        }
    }
    return n == 1 ? found : NO_COLUMN;
}

/* The header's cell above the names, or NULL. "label" may also be a class, so a header must be
 * the first row, the first with several cells, or follow a gap below a one-line title. */
static const struct cell *find_title(const struct grid *grid)
{
    static const char *const titles[] = {
        "class name", "category name", "label name", "display name", "name",
        "class",      "category",      "label",      "class names",  "names",
        "classes",    "categories",    "labels"};
    size_t wide_row = 0;
    for (size_t i = grid->n; i-- > 1;) {
        wide_row = grid->cells[i].row == grid->cells[i - 1].row ? grid->cells[i].row : wide_row;
    }
    for (size_t t = 0; t < ICA_ARRAY_LEN(titles); t++) {
        for (const struct cell *cell = grid->cells; cell < grid->cells + grid->n; cell++) {
            bool may_be_header =
                cell->row == 0 || cell->row == wide_row || (cell->row == 1 && cell->follows_gap);
            if (may_be_header && ica_csv_is_title(cell->text, titles[t]) &&
                !lacks_names(grid, cell->column, cell->row + 1)) {
                return cell;
            }
        }
    }
    return NULL;
}

/* Whether the first row is a header such as "id,animal", which gives the names no known title. */
static bool has_title_of_codes(const struct grid *grid)
{
    static const char *const titles[] = {"#",      "id",       "no",       "nr",
                                         "number", "index",    "code",     "class",
                                         "label",  "class id", "label id", "category id"};
    bool is_found = false;
    for (size_t i = 0; i < grid->n && grid->cells[i].row == 0; i++) {
        for (size_t t = 0; t < ICA_ARRAY_LEN(titles); t++) {
            is_found |= ica_csv_is_title(grid->cells[i].text, titles[t]);
        }
    }
    return is_found;
}

/* Keep only the column of names; false if no column stands out. */
static bool keep_column(struct grid *grid)
{
    const struct cell *title = find_title(grid);
    size_t row = title ? title->row + 1 : 0;
    size_t column = title ? title->column : find_only_column(grid, 0);
    if (column == NO_COLUMN && has_title_of_codes(grid)) {
        row = 1;
        column = find_only_column(grid, row);
    }
    if (column == NO_COLUMN) {
        return false;
    }
    size_t n = 0;
    for (size_t i = 0; i < grid->n; i++) {
        if (grid->cells[i].column == column && grid->cells[i].row >= row) {
            grid->cells[n++] = grid->cells[i];
        }
    }
    grid->n = n;
    return true;
}

/* Whether each comma has a blank after it, as in "tench, Tinca tinca" and unlike in CSV. */
static bool is_prose(const char *text)
{
    const char *comma = strchr(text, ',');
    while (comma && (comma[1] == ' ' || comma[1] == '\n' || !comma[1])) {
        comma = strchr(comma + 1, ',');
    }
    return !comma;
}

/* Leave only the names in the grid. */
static enum ica_status find_names(struct grid *grid, char *text, struct ica_error *err)
{
    char declared = ica_csv_declared_delimiter(&text);
    char delimiter = (char)(declared ? declared : find_delimiter(text));
    enum ica_status status = split(grid, text, delimiter, err);
    if (status || grid->n_rows == 0) {
        return status;
    }
    if (grid->n_rows == 1) {
        bool is_mixed = !declared && delimiter != ',' && count_lines_with(text, ',') > 0;
        return is_mixed ? ica_error_set(err, ICA_EINVALID,
                                        "The names are separated by both commas and %s. Use one "
                                        "of them, and put a name that has the other in quotes.",
                                        delimiter == ';'   ? "semicolons"
                                        : delimiter == '|' ? "pipes"
                                                           : "tabs")
                        : ICA_OK;
    }
    if (keep_column(grid) || grid->n == grid->n_rows) {
        return ICA_OK;
    }
    if (delimiter == ',' && is_prose(text)) {
        bool is_wrapped = grid->n_open_rows + 1 >= grid->n_rows;
        return is_wrapped ? ICA_OK : split(grid, text, NO_DELIMITER, err);
    }
    return ica_error_set(err, ICA_EINVALID,
                         "The table has several columns that could be the names. Put the header "
                         "\"name\" above the right one, or write one name on each line.");
}

/* ---- Decoration ---- */

static struct cell cut(struct cell cell, size_t front, size_t back)
{
    cell.text += front;
    cell.length -= front + back;
    return cell;
}

/* The name without a bullet, single quotes or a leftover delimiter. */
static struct cell trim(struct cell cell)
{
    if (cell.length > 2 && strchr("-*", *cell.text) && cell.text[1] == ' ') {
        cell = cut(cell, 2, 0);
    }
    while (cell.length > 1 && strchr(ICA_CSV_DELIMITERS " ", cell.text[cell.length - 1])) {
        cell.length--;
    }
    bool is_quoted = cell.length > 2 && *cell.text == '\'' && cell.text[cell.length - 1] == '\'';
    return is_quoted ? cut(cell, 1, 1) : cell;
}

/* The name in "1. mugs" or, with `is_after`, in "mugs 1"; of length 0 if there is no number. */
static struct cell without_number(struct cell cell, bool is_after, long *number)
{
    size_t n = 0;
    size_t n_digits = 0;
    for (; n < cell.length; n++) {
        char byte = cell.text[is_after ? cell.length - 1 - n : n];
        if (n == n_digits && strchr(DIGITS, byte)) {
            n_digits++;
        } else if (!strchr(NUMBER_MARKS, byte)) {
            break;
        }
    }
    *number = strtol(cell.text + (is_after ? cell.length - n_digits : 0), NULL, 10);
    n = n_digits > 0 && n > n_digits ? n : cell.length;
    return is_after ? cut(cell, 0, n) : cut(cell, n, 0);
}

/* Numbering has a 0 or a 1, and the names differ without it: "1 euro" and "2 euro" stay. */
static void remove_numbering(struct grid *grid, bool is_after)
{
    bool has_start = false;
    long number;
    for (size_t i = 0; i < grid->n; i++) {
        struct cell name = without_number(grid->cells[i], is_after, &number);
        struct cell next = without_number(grid->cells[(i + 1) % grid->n], is_after, &(long){0});
        if (name.length == 0 ||
            (name.length == next.length && memcmp(name.text, next.text, name.length) == 0)) {
            return;
        }
        has_start |= number <= 1;
    }
    for (size_t i = 0; i < grid->n && has_start; i++) {
        grid->cells[i] = trim(without_number(grid->cells[i], is_after, &number));
    }
}

static enum ica_status append_name(struct ica_buffer *out, const struct cell *name,
                                   struct ica_error *err)
{
    if (*name->text == '{' || name->text[name->length - 1] == ':' || strstr(name->text, ": [")) {
        return ica_error_set(err, ICA_EINVALID,
                             "\"%.*s\" looks like YAML or JSON. Give only the list of names.",
                             (int)ica_text_cut(name->text, 40), name->text);
    }
    size_t begin = out->size;
    enum ica_status status = ica_buffer_printf(out, err, "%.*s\n", (int)name->length, name->text);
    for (size_t i = begin; !status && i + 1 < out->size; i++) {
        out->data[i] = out->data[i] == '\n' ? ' ' : out->data[i];
    }
    return status;
}

/* Remove delimiters after the last name, and the brackets of a list from JSON or Python. */
static void trim_list(char *text)
{
    size_t length = strlen(text);
    while (length > 0 && strchr(ICA_CSV_DELIMITERS " \n", text[length - 1])) {
        text[--length] = 0;
    }
    char *open = text + strspn(text, " \n");
    char *close = strchr(open, ']');
    if (*open == '[' && close && !close[1]) {
        *open = *close = ' ';
    }
}

enum ica_status ica_class_list_read(const char *text, struct ica_buffer *out, struct ica_error *err)
{
    char *list = ica_text_copy(text);
    struct grid grid = {.text = ica_text_copy(text),
                        .cells = ica_array_new(strlen(text) / 2 + 1, sizeof *grid.cells)};
    enum ica_status status = ICA_OK;
    if (list && grid.text && grid.cells) {
        ica_text_tidy_spaces(list);
        trim_list(list);
        status = find_names(&grid, list, err);
    } else {
        status = ica_error_nomem(err, "the names");
    }
    for (size_t i = 0; i < grid.n; i++) {
        grid.cells[i] = trim(grid.cells[i]);
    }
    remove_numbering(&grid, false);
    remove_numbering(&grid, true);
    for (size_t i = 0; i < grid.n && !status; i++) {
        status = append_name(out, &grid.cells[i], err);
    }
    free(list);
    free(grid.text);
    free(grid.cells);
    return status;
}

enum ica_status ica_class_list_decode(struct ica_buffer *file, struct ica_error *err)
{
    enum ica_status status = ica_text_decode(file, err);
    char *text = ica_text_copy_legacy(ica_buffer_text(file), file->size);
    ica_buffer_clear(file);
    if (!status) {
        status = text ? ica_class_list_read(text, file, err) : ica_error_nomem(err, "the names");
    }
    free(text);
    return status || file->size > 0 ? status
                                    : ica_error_set(err, ICA_EINVALID, "The file is empty.");
}
