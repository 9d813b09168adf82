/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a list of class names: splits it into cells, keeps those that are names, and removes what
 * decorates them. */
#include "domain/dataset/class_list.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/option.h"
#include "base/text.h"
#include "base/text_file.h"
#include "domain/dataset/class_tree.h"
#include "domain/dataset/csv_reader.h"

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

/* "3", "0.25", "n01440764", or a price such as "R$ 9,90" */
static bool is_code(const struct cell *cell)
{
    size_t n_others = 0;
    for (size_t i = 0; i < cell->length; i++) {
        n_others += !strchr(DIGITS " .,", cell->text[i]);
    }
    const char *digits = strpbrk(cell->text, DIGITS);
    bool is_price = digits && strcspn(digits, " ") > 3 && strpbrk(digits, ".,") && n_others <= 3;
    return digits && (is_price || !strchr(cell->text, ' '));
}

/* What tables have in place of a number. */
static bool is_gap(const struct cell *cell)
{
    static const char *const gaps[] = {"?", "-", "n/a", "na", "nan", "null"};
    bool is_found = false;
    for (size_t i = 0; i < ICA_ARRAY_LEN(gaps); i++) {
        is_found |= strcasecmp(cell->text, gaps[i]) == 0;
    }
    return is_found;
}

/* Whether the column is empty from `row` on, or has a code in each of those rows. Below a header,
 * half of them may be gaps. */
static bool lacks_names(const struct grid *grid, size_t column, size_t row)
{
    size_t n = 0;
    size_t n_codes = 0;
    for (const struct cell *cell = grid->cells; cell < grid->cells + grid->n; cell++) {
        if (cell->column == column && cell->row >= row && !is_gap(cell)) {
            n++;
            n_codes += is_code(cell);
        }
    }
    return n == 0 || (n_codes == n && (row > 0 ? 2 * n : n) >= grid->n_rows - row);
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

/* Headers of a column of names, the best first. In a table of species, "class" is a rank. */
static const char *const name_titles[] = {"class name",
                                          "category name",
                                          "label name",
                                          "display name",
                                          "name",
                                          "common name",
                                          "vernacular name",
                                          "english name",
                                          "nome comum",
                                          "nome popular",
                                          "nombre común",
                                          "species",
                                          "species name",
                                          "scientific name",
                                          "class",
                                          "category",
                                          "label",
                                          "class names",
                                          "names",
                                          "classes",
                                          "categories",
                                          "labels",
                                          "product name",
                                          "product type",
                                          "nome",
                                          "nombre",
                                          "nom",
                                          "espécie",
                                          "especie",
                                          "categoria",
                                          "categoría",
                                          "catégorie",
                                          "kategorie",
                                          NULL};

/* Not every species has a common name. */
static const char *const latin_titles[] = {"scientific name", "nome científico",
                                           "nombre científico", NULL};

/* The header's cell with one of these titles, or NULL. "label" may also be a class, so a header
 * must be the first row, the first with several cells, or follow a gap below a one-line title. */
static const struct cell *find_title(const struct grid *grid, const char *const titles[])
{
    size_t wide_row = 0;
    for (size_t i = grid->n; i-- > 1;) {
        wide_row = grid->cells[i].row == grid->cells[i - 1].row ? grid->cells[i].row : wide_row;
    }
    for (size_t t = 0; titles[t]; t++) {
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

/* Whether the first row is a header such as "Animal,Count": it has a word above a column of codes.
 */
static bool has_title_of_codes(const struct grid *grid)
{
    bool is_found = false;
    for (const struct cell *top = grid->cells; top < grid->cells + grid->n && top->row == 0;
         top++) {
        bool is_title = false;
        for (size_t i = 0; i < grid->n && !is_title; i++) {
            is_title = grid->cells[i].row > 0 && grid->cells[i].column == top->column;
        }
        is_found |= is_title && !is_code(top) && !is_gap(top) && lacks_names(grid, top->column, 1);
    }
    return is_found;
}

/* Keep only the column of names; false if no column stands out. */
static bool keep_column(struct grid *grid)
{
    const struct cell *title = find_title(grid, name_titles);
    const struct cell *latin = find_title(grid, latin_titles);
    size_t fallback = latin ? latin->column : NO_COLUMN;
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
        const struct cell cell = grid->cells[i];
        bool has_name = n > 0 && grid->cells[n - 1].row == cell.row;
        if (cell.row >= row && (cell.column == column || (cell.column == fallback && !has_name))) {
            n -= has_name;
            grid->cells[n++] = cell;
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
    const char *start = text;
    char delimiter = ica_csv_find_delimiter(&text);
    bool is_declared = text != start;
    enum ica_status status = split(grid, text, delimiter, err);
    if (status || grid->n_rows == 0) {
        return status;
    }
    if (grid->n_rows == 1) {
        bool is_mixed = !is_declared && delimiter != ',' && ica_csv_count_votes(text, ',') > 0;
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

static enum ica_status read_cells(const char *text, struct ica_buffer *out, struct ica_error *err)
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

enum ica_status ica_class_list_read(const char *text, struct ica_buffer *out, struct ica_error *err)
{
    size_t before = out->size;
    enum ica_status status = ica_class_tree_read(text, out, err);
    return status || out->size > before ? status : read_cells(text, out, err);
}

enum ica_status ica_class_option_read(const char *value, struct ica_buffer *out,
                                      struct ica_error *err)
{
    if (!strchr(value, '\n')) {
        return read_cells(value, out, err);
    }
    size_t before = out->size;
    enum ica_status status = ica_class_tree_read(value, out, err);
    return status || out->size > before ? status : ica_buffer_append_text(out, value, err);
}

enum ica_status ica_class_list_decode(struct ica_buffer *file, struct ica_error *err)
{
    struct ica_buffer text = {0};
    enum ica_status status = ica_text_decode(file, err);
    ica_buffer_move(&text, file);
    if (!status) {
        status = ica_class_list_read(ica_buffer_text(&text), file, err);
    }
    ica_buffer_clear(&text);
    return status || file->size > 0 ? status
                                    : ica_error_set(err, ICA_EINVALID, "The file is empty.");
}

/* ---- The name in an entry ---- */

#define MIN_CODE_DIGITS 5 /* fewer may be a year or a model: "1957 Chevrolet", "A380 cabin" */

static bool is_comment(struct cell entry)
{
    return strncmp(entry.text, "# ", 2) == 0;
}

/* The bytes before the name in "n01440764 tench", "21 - Mugs" and "gid://shop/ap : Pets", or 0. */
static size_t code_length(struct cell entry)
{
    size_t word = 0;
    size_t n_digits = 0;
    for (; word < entry.length && !strchr(" \t", entry.text[word]); word++) {
        n_digits += strchr(DIGITS, entry.text[word]) != NULL;
    }
    size_t gap = strspn(entry.text + word, " \t-:");
    bool is_marked = n_digits > 0 && gap > 2 && !strchr(DIGITS, entry.text[word + gap]);
    bool is_found = is_marked || n_digits >= MIN_CODE_DIGITS || memmem(entry.text, word, "://", 3);
    return is_found && word + gap < entry.length ? word + gap : 0;
}

/* Where the second part of a path begins, or NULL. */
static const char *second_part(struct cell entry, const char *separator)
{
    const char *at = memmem(entry.text, entry.length, separator, strlen(separator));
    if (!at || at == entry.text) {
        return NULL;
    }
    at += strlen(separator);
    at += strspn(at, " ");
    return at < entry.text + entry.length ? at : NULL;
}

/* An arrow makes a path, except in "size > 10". Other marks also occur in names, as in
 * "tv/monitor", so most entries must have them, and two neighbours the same first part. */
static bool has_paths(const char *list, const char *separator)
{
    bool is_arrow = !strchr("/\\|:", *separator);
    bool may_compare = strcmp(separator, ICA_CLASS_TREE_SEPARATOR) != 0;
    bool has_siblings = false;
    const char *previous = "";
    size_t n = 0;
    size_t n_paths = 0;
    for (size_t at = 0, length; (length = ica_option_list_next(list, &at)); at += length, n++) {
        struct cell entry = {.text = list + at, .length = length};
        entry = cut(entry, code_length(entry), 0);
        const char *part = is_comment(entry) ? NULL : second_part(entry, separator);
        if (part && !(may_compare && strchr(DIGITS "=", *part))) {
            has_siblings |= strncmp(previous, entry.text, (size_t)(part - entry.text)) == 0;
            previous = entry.text;
            n_paths++;
        }
    }
    return is_arrow ? n_paths > 0 : has_siblings && 2 * n_paths > n;
}

struct ica_class_style ica_class_style_of(const char *list)
{
    static const char *const separators[] = {
        ICA_CLASS_TREE_SEPARATOR, ">>", ">", "»", "→", "::", "|", "/", "\\"};
    struct ica_class_style style = {0};
    size_t n = 0;
    size_t n_codes = 0;
    for (size_t at = 0, length; (length = ica_option_list_next(list, &at)); at += length) {
        const struct cell entry = {.text = list + at, .length = length};
        n += !is_comment(entry);
        n_codes += code_length(entry) > 0;
    }
    style.has_codes = 2 * n_codes > n;
    for (size_t i = 0; i < ICA_ARRAY_LEN(separators) && !style.separator; i++) {
        style.separator = has_paths(list, separators[i]) ? separators[i] : NULL;
    }
    return style;
}

size_t ica_class_name(struct ica_class_style style, const char **entry, size_t length,
                      size_t max_bytes)
{
    struct cell name = {.text = *entry, .length = length};
    if (is_comment(name)) {
        return 0;
    }
    bool is_synset = *name.text == 'n' && strspn(name.text + 1, DIGITS) == 8;
    name = cut(name, style.has_codes || is_synset ? code_length(name) : 0, 0);
    for (const char *part; style.separator && (part = second_part(name, style.separator));) {
        name = cut(name, (size_t)(part - name.text), 0);
    }
    const char *comma = memchr(name.text, ',', name.length);
    *entry = name.text;
    return comma && (is_synset || name.length > max_bytes) ? (size_t)(comma - name.text)
                                                           : name.length;
}

/* ---- The folders of an entry ---- */

/* "Kitchen/Mugs, Clocks" is too little to tell that "Mugs" is the name, but its slash is common
 * enough to mean a folder. That of one "tv/monitor" among many names is not. */
static const char *folder_separator(const char *list, struct ica_class_style style)
{
    size_t n = 0;
    size_t n_paths = 0;
    for (size_t at = 0, length; (length = ica_option_list_next(list, &at)); at += length, n++) {
        const char *part = second_part((struct cell){.text = list + at, .length = length}, "/");
        n_paths += part && !strchr(DIGITS, *part);
    }
    return style.separator || 2 * n_paths < n ? style.separator : "/";
}

static bool is_called(const char *text, size_t length, const char *name)
{
    return length == strlen(name) && strncasecmp(text, name, length) == 0;
}

static void add_parent(struct ica_class_path *path, const char *text, size_t length)
{
    while (length > 0 && text[length - 1] == ' ') {
        length--;
    }
    if (!is_called(text, length, ".") && path->n_parents < ICA_MAX_CLASS_PARENTS) {
        path->parents[path->n_parents++] = (struct ica_class_part){text, length};
    }
}

struct ica_class_path ica_class_list_find_path(const char *list, const char *name, size_t max_bytes)
{
    const struct ica_class_style style = ica_class_style_of(list);
    const char *separator = folder_separator(list, style);
    struct ica_class_path path = {0};
    for (size_t at = 0, length; separator && (length = ica_option_list_next(list, &at));
         at += length) {
        struct cell entry = {.text = list + at, .length = length};
        const char *own = entry.text;
        size_t size = ica_class_name(style, &own, length, max_bytes);
        if (!is_called(own, size, name) && !is_called(entry.text, length, name)) {
            continue;
        }
        entry = cut(entry, style.has_codes ? code_length(entry) : 0, 0);
        for (const char *part; (part = second_part(entry, separator));) {
            const char *end = memmem(entry.text, entry.length, separator, strlen(separator));
            add_parent(&path, entry.text, (size_t)(end - entry.text));
            entry = cut(entry, (size_t)(part - entry.text), 0);
        }
        path.name = (struct ica_class_part){entry.text, entry.length};
        break;
    }
    return path;
}
