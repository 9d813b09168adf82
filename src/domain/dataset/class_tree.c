/* SPDX-License-Identifier: Apache-2.0 */
/* A line's parent is the nearest line above it whose name begins further left. That holds for every
 * way to draw or indent a tree, so the drawing is only measured and never interpreted. */
#include "domain/dataset/class_tree.h"

#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"

#define DIGITS      "0123456789"
#define LETTERS     "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
#define MIN_INDENT  2 /* one blank is a slip, or aligns "9." with "10." */
#define TAB_COLUMNS 4
#define MAX_SUFFIX  5 /* letters and digits of a file's suffix */

struct line {
    const char *name;
    size_t column;
    const struct line *parent; /* NULL at the top */
    bool is_branch;
    bool has_children;
};

struct tree {
    struct line *lines;
    size_t n;
    bool is_drawn; /* it has branches, and not only indentation */
    bool has_other_syntax;
};

/* ---- One line ---- */

/* The length of the first of `marks` that `text` begins with, or 0. */
static size_t mark_size(const char *text, const char *const marks[])
{
    while (*marks && !ica_text_starts_with(text, *marks)) {
        marks++;
    }
    return *marks ? strlen(*marks) : 0;
}

static size_t count_characters(const char *text, size_t size)
{
    size_t n = 0;
    for (size_t i = 0; i < size; i++) {
        n += ((unsigned char)text[i] & 0xC0) != 0x80;
    }
    return n;
}

/* Windows saves the output of `tree` in the console's code page, which is read as Windows-1252. */
static size_t branch_size(const char *text)
{
    static const char *const branches[] = {"+---", "\\---", "|--", "`--", "+--",  "\\--", "├",
                                           "└",    "╰",     "┣",   "┗",   "ÃÄÄÄ", "ÀÄÄÄ", NULL};
    return mark_size(text, branches);
}

/* "1. ", "2) " or "1.2. " */
static size_t number_size(const char *text)
{
    size_t size = strspn(text, DIGITS) > 0 ? strspn(text, DIGITS ".)") : 0;
    return size > 0 && strchr(".)", text[size - 1]) && ica_text_space_size(text + size) ? size : 0;
}

static size_t decoration_size(const char *text)
{
    static const char *const marks[] = {"\t", "|",  "│",  "┃", "³", "─", "━", "┬",
                                        "- ", "* ", "+ ", "•", "◦", "▪", "‣", NULL};
    size_t size = branch_size(text);
    size = size ? size : mark_size(text, marks);
    return size ? size : ica_text_space_size(text);
}

/* Remove a comment, the target of a link, and the slash that marks a folder. */
static void trim_name(char *name)
{
    static const char *const remarks[] = {" # ", " -> "};
    ica_text_tidy_spaces(name);
    for (size_t i = 0; i < ICA_ARRAY_LEN(remarks); i++) {
        char *remark = strstr(name, remarks[i]);
        if (remark) {
            *remark = '\0';
        }
    }
    for (size_t n = strlen(name); n > 0 && strchr("/\\ \t\r", name[n - 1]); n--) {
        name[n - 1] = '\0';
    }
}

static bool is_file(const char *name)
{
    const char *dot = strrchr(name, '.');
    size_t n = dot ? strspn(dot + 1, LETTERS DIGITS) : 0;
    return n > 1 && n <= MAX_SUFFIX && !dot[1 + n] && strspn(dot + 1, DIGITS) < n;
}

/* "3 directories, 12 files" */
static bool is_summary(const char *name)
{
    size_t n_digits = strspn(name, DIGITS);
    return n_digits > 0 && ica_text_starts_with(name + n_digits, " director");
}

/* A comment, the fence of a Markdown block, or the command that printed the tree. */
static bool is_remark(const char *name)
{
    return ica_text_starts_with(name, "# ") || ica_text_starts_with(name, "```") ||
           strstr(name, "$ tree") || strstr(name, "% tree");
}

/* The root as Windows prints it, "C:." or "D:\PHOTOS", below a heading in the user's language. */
static bool is_drive(const char *name)
{
    return strspn(name, LETTERS) == 1 && name[1] == ':' && strchr(".\\", name[2]);
}

/* Tables, JSON, YAML and wrapped rows are indented too. */
static bool has_other_syntax(const char *name)
{
    return strpbrk(name, "\t|") || strchr("[{", *name) || strchr(",;:", name[strlen(name) - 1]);
}

static void add_line(struct tree *tree, char *text)
{
    size_t column = 0;
    bool is_branch = false;
    for (size_t size; (size = decoration_size(text)); text += size) {
        is_branch |= branch_size(text) > 0;
        column += *text == '\t' ? TAB_COLUMNS : count_characters(text, size);
    }
    text += number_size(text);
    trim_name(text);
    tree->is_drawn |= is_branch && *text != '-'; /* "|---|" rules a Markdown table */
    if (!*text || is_remark(text) || is_summary(text) || (column > 0 && is_file(text))) {
        return;
    }
    if (is_drive(text)) {
        tree->n = 0;
    }
    tree->has_other_syntax |= has_other_syntax(text);
    tree->lines[tree->n++] = (struct line){.name = text, .column = column, .is_branch = is_branch};
}

/* ---- The tree ---- */

/* Returns the number of lines at the top. */
static size_t link_lines(const struct tree *tree)
{
    size_t n_roots = 0;
    for (size_t i = 0; i < tree->n; i++) {
        struct line *line = &tree->lines[i];
        const struct line *parent = i > 0 ? line - 1 : NULL;
        while (parent && parent->column + MIN_INDENT > line->column) {
            parent = parent->parent;
        }
        line->parent = parent;
        if (parent) {
            tree->lines[parent - tree->lines].has_children = true;
        }
        n_roots += !parent;
    }
    return n_roots;
}

/* `path` is working memory. The path begins below `root`, which may be NULL. */
static enum ica_status append_path(struct ica_buffer *out, const struct line *line,
                                   const struct line *root, const char *path[],
                                   struct ica_error *err)
{
    size_t depth = 0;
    for (; line && line != root; line = line->parent) {
        path[depth++] = line->name;
    }
    enum ica_status status = ICA_OK;
    while (depth > 0 && !status) {
        depth--;
        status = ica_buffer_printf(out, err, "%s%s", path[depth],
                                   depth > 0 ? " " ICA_CLASS_TREE_SEPARATOR " " : "\n");
    }
    return status;
}

static enum ica_status append_paths(struct ica_buffer *out, const struct tree *tree,
                                    const char *path[], struct ica_error *err)
{
    size_t n_roots = link_lines(tree);
    bool is_tree = tree->is_drawn || (n_roots < tree->n && !tree->has_other_syntax);
    bool has_root = tree->is_drawn && n_roots == 1 && !tree->lines[0].is_branch;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < tree->n && is_tree && !status; i++) {
        if (!tree->lines[i].has_children) {
            status = append_path(out, &tree->lines[i], has_root ? tree->lines : NULL, path, err);
        }
    }
    return status;
}

enum ica_status ica_class_tree_read(const char *text, struct ica_buffer *out, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t size = strlen(text) + 1;
    size_t n_lines = 1;
    for (size_t i = 0; i < size; i++) {
        n_lines += text[i] == '\n';
    }
    char *copy = ica_scratch_array(&scratch, size, 1);
    const char **path = ica_scratch_array(&scratch, n_lines, sizeof *path);
    struct tree tree = {.lines = ica_scratch_array(&scratch, n_lines, sizeof *tree.lines)};
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the names");
    }
    char *rest = memcpy(copy, text, size);
    for (char *line; (line = strsep(&rest, "\n"));) {
        add_line(&tree, line);
    }
    enum ica_status status = append_paths(out, &tree, path, err);
    ica_scratch_clear(&scratch);
    return status;
}
