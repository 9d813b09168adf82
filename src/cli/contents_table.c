/* SPDX-License-Identifier: Apache-2.0 */
/* Prints a table of contents for the terminal: each theme (a broad category of groups), with as
 * many of its groups as fit beside it. */
#include "cli/contents_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/description.h"

#define MAX_LINES         72 /* the whole table fits on two screens of 40 lines */
#define MIN_THEME_LINES   2
#define MAX_THEME_LINES   8
#define COUNT_COLUMNS     7
#define GAP               2
#define SEPARATOR         " \xC2\xB7 "
#define SEPARATOR_COLUMNS 3
#define MAX_LABEL         40 /* bytes of a number and the words around it */

struct table {
    const struct ica_console *console;
    struct ica_writer *out;
    size_t theme_columns;
    size_t group_columns;
};

/* The text before and after a group's name: "[12] " and " 310". */
struct labels {
    char number[MAX_LABEL];
    char size[MAX_LABEL];
};

/* The end of the text that was laid out so far beside one theme. */
struct position {
    size_t line;
    size_t column;
};

/* Untrusted text, cut at `columns`. */
static void write_styled(struct table *table, const char *style, const char *s, size_t columns)
{
    bool has_style = table->console->colours && *style && *s;
    ica_write_text(table->out, has_style ? style : "");
    ica_write_cut(table->out, s, columns);
    ica_write_text(table->out, has_style ? ICA_CONSOLE_PLAIN : "");
}

/* Returns the columns that the labels take. */
static size_t make_labels(const struct ica_contents_entry *entry, struct labels *out)
{
    *out = (struct labels){0};
    if (entry->number >= 0) {
        (void)snprintf(out->number, MAX_LABEL, "[%lld] ", (long long)entry->number);
    }
    (void)snprintf(out->size, MAX_LABEL, " %zu", entry->n_images);
    return strlen(out->number) + strlen(out->size);
}

static size_t entry_columns(const struct ica_contents_entry *entry)
{
    struct labels labels;
    return make_labels(entry, &labels) + ica_text_columns(entry->name);
}

static size_t format_more(size_t n_left, char out[MAX_LABEL])
{
    return (size_t)snprintf(out, MAX_LABEL, "and %zu more", n_left);
}

/* The position after an item of `columns`, which starts a new line unless it fits on this one. */
static struct position advance(const struct table *table, struct position at, size_t columns)
{
    if (at.column == 0) {
        return (struct position){at.line, columns};
    }
    size_t end = at.column + SEPARATOR_COLUMNS + columns;
    return end <= table->group_columns ? (struct position){at.line, end}
                                       : (struct position){at.line + 1, columns};
}

/* How many of the `n` groups fit in `max_lines`, together with "and N more" for the others. */
static size_t count_fitting(const struct table *table, const struct ica_contents_entry groups[],
                            size_t n, size_t max_lines, size_t *n_lines)
{
    struct position at = {0};
    size_t n_fitting = 0;
    *n_lines = 1;
    for (size_t i = 0; i < n && at.line < max_lines; i++) {
        char more[MAX_LABEL];
        at = advance(table, at, entry_columns(&groups[i]));
        struct position end = i + 1 < n ? advance(table, at, format_more(n - i - 1, more)) : at;
        if (end.line < max_lines) {
            n_fitting = i + 1;
            *n_lines = end.line + 1;
        }
    }
    return n_fitting;
}

/* The number of entries that have the theme of the first. */
static size_t theme_size(const struct ica_contents_entry entries[], size_t n)
{
    size_t size = 1;
    while (size < n && strcmp(entries[size].theme, entries[0].theme) == 0) {
        size++;
    }
    return size;
}

static size_t count_lines(const struct table *table, const struct ica_contents_entry entries[],
                          size_t n, size_t max_theme_lines)
{
    size_t total = 0;
    for (size_t i = 0, size; i < n; i += size) {
        size_t n_lines;
        size = theme_size(&entries[i], n - i);
        (void)count_fitting(table, &entries[i], size, max_theme_lines, &n_lines);
        total += n_lines;
    }
    return total;
}

/* Write the separator or the line break before an item of `columns`. */
static void start_item(struct table *table, struct position *at, size_t columns)
{
    struct position next = advance(table, *at, columns);
    if (next.line > at->line) {
        ica_write_text(table->out, "\n");
        ica_write(table->out, "%*s", (int)(COUNT_COLUMNS + GAP + table->theme_columns + GAP), "");
    } else if (at->column > 0) {
        write_styled(table, ICA_CONSOLE_DIM, SEPARATOR, SEPARATOR_COLUMNS);
    }
    *at = next;
}

/* The two columns on the left. */
static void start_line(struct table *table, const char *style, const char *count, const char *theme)
{
    ica_write(table->out, "%*s", (int)(COUNT_COLUMNS - ica_size_min(strlen(count), COUNT_COLUMNS)),
              "");
    write_styled(table, style, count, MAX_LABEL);
    ica_write(table->out, "%*s", GAP, "");
    write_styled(table, style, theme, table->theme_columns);
    size_t used = ica_size_min(ica_text_columns(theme), table->theme_columns);
    ica_write(table->out, "%*s", (int)(table->theme_columns - used + GAP), "");
}

static void write_theme(struct table *table, const struct ica_contents_entry groups[], size_t n,
                        size_t max_lines)
{
    size_t n_images = 0;
    for (size_t i = 0; i < n; i++) {
        n_images += groups[i].n_images;
    }
    char label[MAX_LABEL];
    (void)snprintf(label, sizeof label, "%zu", n_images);
    char heading[ICA_MAX_THEME];
    (void)snprintf(heading, sizeof heading, "%s", groups[0].theme);
    char *examples = strchr(heading, ':');
    if (examples && ica_text_columns(heading) > table->theme_columns) {
        examples[strcspn(examples, ",")] = '\0'; /* one whole example reads better than a cut one */
    }
    start_line(table, ICA_CONSOLE_BOLD, label, heading);
    size_t n_lines;
    size_t n_shown = count_fitting(table, groups, n, max_lines, &n_lines);
    struct position at = {0};
    for (size_t i = 0; i < n_shown; i++) {
        struct labels labels;
        size_t used = ica_size_min(make_labels(&groups[i], &labels), table->group_columns);
        start_item(table, &at, entry_columns(&groups[i]));
        write_styled(table, ICA_CONSOLE_DIM, labels.number, MAX_LABEL);
        write_styled(table, "", groups[i].name, table->group_columns - used);
        write_styled(table, ICA_CONSOLE_DIM, labels.size, MAX_LABEL);
    }
    if (n_shown < n) {
        start_item(table, &at, format_more(n - n_shown, label));
        write_styled(table, ICA_CONSOLE_DIM, label, MAX_LABEL);
    }
    ica_write_text(table->out, "\n");
}

static int largest_first(const void *left, const void *right)
{
    const struct ica_contents_entry *a = left;
    const struct ica_contents_entry *b = right;
    if (a->n_images != b->n_images) {
        return a->n_images > b->n_images ? -1 : 1;
    }
    return a->number == b->number ? strcmp(a->name, b->name) : a->number < b->number ? -1 : 1;
}

enum ica_status ica_contents_table_write(struct ica_contents_entry entries[], size_t n,
                                         const struct ica_console *console, struct ica_buffer *out,
                                         struct ica_error *err)
{
    size_t widest = strlen("theme");
    bool has_numbers = false;
    for (size_t i = 0; i < n; i++) {
        size_t columns = ica_text_columns(entries[i].theme);
        widest = columns > widest ? columns : widest;
        has_numbers = has_numbers || entries[i].number >= 0;
    }
    for (size_t i = 0, size; i < n; i += size) {
        size = theme_size(&entries[i], n - i);
        qsort(&entries[i], size, sizeof *entries, largest_first);
    }
    struct table table = {.console = console, .out = ICA_WRITER(out, err)};
    table.theme_columns = ica_size_min(widest, console->columns * 3 / 10);
    table.group_columns = console->columns - (COUNT_COLUMNS + GAP + table.theme_columns + GAP);
    size_t max_lines = MAX_THEME_LINES;
    while (max_lines > MIN_THEME_LINES && count_lines(&table, entries, n, max_lines) > MAX_LINES) {
        max_lines--;
    }
    start_line(&table, ICA_CONSOLE_DIM, "images", "theme");
    write_styled(&table, ICA_CONSOLE_DIM,
                 has_numbers ? "groups: [number], name and size" : "groups and their sizes",
                 table.group_columns);
    ica_write_text(table.out, "\n");
    for (size_t i = 0, size; i < n; i += size) {
        size = theme_size(&entries[i], n - i);
        write_theme(&table, &entries[i], size, max_lines);
    }
    return table.out->status;
}
