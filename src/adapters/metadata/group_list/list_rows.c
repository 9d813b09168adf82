/* SPDX-License-Identifier: Apache-2.0 */
/* What the readers of tables and JSON share: recognising columns, and interpreting a row. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "adapters/metadata/group_list/list_kinds.h"
#include "base/text.h"

#define MAX_DIGITS 18

/* Recognised column titles, in order of preference. */
static const char *const known[ICA_N_LIST_COLUMNS][32] = {
    [ICA_COLUMN_PATH] = {"path", "file path", "image path", "img path", "relative path",
                         "file name", "image name", "image file", "source file", "fname", "file",
                         "image", "img", "photo", "picture", "url", "image url", "image id", "id"},
    [ICA_COLUMN_GROUP] = {"cluster",       "group",        "label",      "class",
                          "category",      "folder",       "album",      "tag",
                          "labels",        "choice",       "class name", "label name",
                          "category name", "cluster name", "group name", "cluster id",
                          "group id",      "class id",     "label id",   "category id",
                          "target",        "ground truth", "tags"},
    [ICA_COLUMN_NAME] = {"description", "name", "title"},
    [ICA_COLUMN_NOISE] = {"noise"},
};

static size_t find_title(const char *const titles[], size_t n, const char *const wanted[])
{
    for (; *wanted; wanted++) {
        for (size_t i = 0; i < n; i++) {
            if (ica_csv_is_title(titles[i], *wanted)) {
                return i;
            }
        }
    }
    return ICA_MAX_LIST_COLUMNS;
}

void ica_list_find_columns(const struct ica_list_reading *reading, const char *const titles[],
                           size_t n, size_t columns[ICA_N_LIST_COLUMNS])
{
    const char *const chosen[ICA_N_LIST_COLUMNS][2] = {{reading->path_column},
                                                       {reading->label_column}};
    for (size_t c = 0; c < ICA_N_LIST_COLUMNS; c++) {
        columns[c] = find_title(titles, n, chosen[c][0] && *chosen[c][0] ? chosen[c] : known[c]);
    }
    /* In this program's CSV, the description and the noise are about its own groups, not about a
     * column that a user has added. */
    static const char *const own[] = {"cluster", "description", "group id", "theme", NULL};
    size_t group = columns[ICA_COLUMN_GROUP];
    if (group < n && find_title(&titles[group], 1, own) != 0 &&
        find_title(titles, n, (const char *[]){"cluster", NULL}) < n) {
        columns[ICA_COLUMN_NAME] = columns[ICA_COLUMN_NOISE] = ICA_MAX_LIST_COLUMNS;
    }
    /* A column "name" serves as the path or the group, whichever is missing. */
    for (size_t c = ICA_COLUMN_PATH; c <= ICA_COLUMN_GROUP; c++) {
        bool is_chosen = chosen[c][0] && *chosen[c][0];
        if (!is_chosen && columns[c] == ICA_MAX_LIST_COLUMNS &&
            columns[1 - c] < ICA_MAX_LIST_COLUMNS) {
            columns[c] = columns[ICA_COLUMN_NAME];
            columns[ICA_COLUMN_NAME] = ICA_MAX_LIST_COLUMNS;
        }
    }
}

void ica_list_tell_column(const struct ica_list_reading *reading, const char *const titles[],
                          size_t n, size_t column)
{
    static const char *const usual[] = {"label", "class", "category", NULL};
    if (!reading->column || *reading->column || column == ICA_MAX_LIST_COLUMNS) {
        return;
    }
    if (column >= n) {
        (void)snprintf(reading->column, ICA_MAX_COLUMN_TITLE, "%zu", column + 1);
        return;
    }
    (void)snprintf(reading->column, ICA_MAX_COLUMN_TITLE, "\"%.*s\"",
                   (int)ica_text_cut(titles[column], ICA_MAX_COLUMN_TITLE - sizeof "\"\""),
                   titles[column]);
    bool is_chosen = reading->label_column && *reading->label_column;
    for (size_t i = 0; i < n && !is_chosen; i++) {
        if (i != column && find_title(&titles[i], 1, usual) == 0) {
            (void)ica_error_set(reading->warning, ICA_EINVALID,
                                "the labels are from the column %s, not from \"%s\"; "
                                "--label-column chooses another",
                                reading->column, titles[i]);
            return;
        }
    }
}

bool ica_list_number(const char *text, long long *out)
{
    const char *digits = text + (*text == '-');
    size_t n = strspn(digits, "0123456789");
    const char *rest = digits + n;
    if (*rest == '.' || (*rest == ',' && strlen(rest) < sizeof ",000" - 1)) {
        rest += 1 + strspn(rest + 1, "0");
    }
    bool is_plain =
        n > 0 && n <= MAX_DIGITS && !*rest && (*digits != '0' || n == 1); /* not "007" */
    *out = is_plain ? strtoll(text, NULL, 10) : 0;
    return is_plain;
}

enum ica_status ica_list_visit(const struct ica_list_reading *reading,
                               const char *const values[ICA_N_LIST_COLUMNS], struct ica_error *err)
{
    char digits[32];
    long long number = 0;
    const char *noise = values[ICA_COLUMN_NOISE];
    bool is_noise = (ica_list_number(noise, &number) && number == 1) ||
                    strcasecmp(noise, "true") == 0 || strcasecmp(noise, "yes") == 0;
    bool is_number = ica_list_number(values[ICA_COLUMN_GROUP], &number);
    (void)snprintf(digits, sizeof digits, "%lld", number);
    struct ica_listed_image image = {.path = values[ICA_COLUMN_PATH], .group = "", .name = ""};
    image.gap = !*image.path   ? ICA_GAP_PATH
                : is_noise     ? ICA_GAP_NOISE
                : number == -1 ? ICA_GAP_MINUS_ONE
                               : ICA_GAP_NONE;
    if (!image.gap) {
        image.group = is_number ? digits : values[ICA_COLUMN_GROUP];
        image.name = is_number && *values[ICA_COLUMN_NAME] ? values[ICA_COLUMN_NAME] : image.group;
    }
    return *image.path || *values[ICA_COLUMN_GROUP] ? reading->visit(reading->context, &image, err)
                                                    : ICA_OK;
}
