/* SPDX-License-Identifier: Apache-2.0 */
/* Prints images with their quality flags or outlier scores, as a table, JSON or CSV. */
#include "cli/quality_list.h"

#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/console.h"
#include "domain/quality/quality.h"
#include "support/json/domain_json.h"

#define MAX_SUMMARY_BYTES 1024
#define FLAGS_COLUMNS     24
#define JSON_DIGITS       9

enum format { TABLE, JSON, CSV };

const struct ica_choice ica_list_formats[] = {{"table", TABLE}, {"json", JSON}, {"csv", CSV}, {0}};

struct list {
    struct ica_writer *text;
    bool has_outliers;
};

enum ica_status ica_quality_list_check(const struct ica_settings *settings, unsigned *flags,
                                       struct ica_error *err)
{
    *flags = ICA_ALL_FLAGS;
    return !*settings->flag || ica_quality_read_flags(settings->flag, flags)
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID, "--flag must be " ICA_FLAGS_SYNTAX ".");
}

/* ---- One row ---- */

/* "blurred 0.93             a.jpg" */
static void append_issue_line(struct ica_writer *out, const struct ica_quality_row *row)
{
    size_t begin = out->buffer->size;
    ICA_WRITE_WITH(out, ica_quality_append_flags(out->buffer, &row->quality, out->err));
    int padding = FLAGS_COLUMNS - (int)ica_size_min(out->buffer->size - begin, FLAGS_COLUMNS);
    ica_write(out, "%*s  ", padding, "");
    ica_write_cut(out, row->path, SIZE_MAX);
}

/* "1.000  a.jpg  in Ants (foreign 0.93)" */
static void append_outlier_line(struct ica_writer *out, const struct ica_quality_row *row)
{
    ica_write(out, "%.3f  ", row->outlier_score);
    ica_write_cut(out, row->path, SIZE_MAX);
    ica_write_text(out, "  in ");
    ica_write_cut(out, row->group ? row->group : "no group", SIZE_MAX);
    if (!ica_quality_flags(&row->quality)) {
        return;
    }
    ica_write_text(out, " (");
    ICA_WRITE_WITH(out, ica_quality_append_flags(out->buffer, &row->quality, out->err));
    ica_write_text(out, ")");
}

static void append_csv(struct ica_writer *out, const struct list *list,
                       const struct ica_quality_row *row, const char *name)
{
    ica_write_csv_field(out, name);
    if (list->has_outliers) {
        ica_write(out, ",%.9g,", row->outlier_score);
        ica_write_csv_field(out, row->group ? row->group : "");
        ica_write_text(out, ",");
        ica_write_csv_field(out, row->nearest ? row->nearest : "");
    }
    ica_write_text(out, ",");
    ICA_WRITE_WITH(out, ica_quality_append_csv(out->buffer, &row->quality, out->err));
    if (list->has_outliers) {
        ica_write(out, ",%.9g", row->atypicality);
    }
}

static enum ica_status append_json(const struct list *list, const struct ica_quality_row *row,
                                   const char *name, struct ica_error *err)
{
    char *bytes = NULL;
    enum ica_status status = ica_path_bytes(name, row->path, strlen(row->path), &bytes, err);
    if (status) {
        return status;
    }
    json_t *quality = ica_json_quality(&row->quality);
    json_t *json =
        list->has_outliers
            ? json_pack("{s:s, s:s*, s:f, s:s?, s:s?, s:o, s:f}", "path", name, "path_bytes", bytes,
                        "outlier_score", row->outlier_score, "group", row->group, "nearest_group",
                        row->nearest, "quality", quality, "atypicality", row->atypicality)
            : json_pack("{s:s, s:s*, s:o}", "path", name, "path_bytes", bytes, "quality", quality);
    char *text = json ? json_dumps(json, JSON_REAL_PRECISION(JSON_DIGITS)) : NULL;
    status = text ? ica_buffer_printf(list->text->buffer, err, "  %s", text)
                  : ica_error_nomem(err, "the list");
    free(text);
    json_decref(json);
    free(bytes);
    return status;
}

static void append_row(const struct list *list, enum format format,
                       const struct ica_quality_row *row)
{
    struct ica_writer *out = list->text;
    if (format == TABLE) {
        (list->has_outliers ? append_outlier_line : append_issue_line)(out, row);
        return;
    }
    char *name = ica_text_copy_exact(row->path, strlen(row->path));
    if (!name) {
        ICA_WRITE_WITH(out, ica_error_nomem(out->err, "the list"));
    } else if (format == CSV) {
        append_csv(out, list, row, name);
    } else {
        ICA_WRITE_WITH(out, append_json(list, row, name, out->err));
    }
    free(name);
}

/* ---- The list ---- */

static enum ica_status print(const struct ica_settings *settings, bool has_outliers,
                             const struct ica_quality_row rows[], size_t n, struct ica_error *err)
{
    const char *const heads[] = {
        [TABLE] = "",
        [JSON] = "{\"images\": [\n",
        [CSV] = has_outliers ? "path,outlier_score,group,nearest_group," ICA_QUALITY_COLUMNS
                               ",atypicality\r\n"
                             : "path," ICA_QUALITY_COLUMNS "\r\n"};
    const struct list list = {ICA_OUTPUT(err), has_outliers};
    int format = TABLE;
    (void)ica_choice_find(ica_list_formats, settings->format, &format);
    ica_write_text(list.text, heads[format]);
    for (size_t i = 0; i < n; i++) {
        const char *end = format == CSV ? "\r\n" : format == JSON && i + 1 < n ? ",\n" : "\n";
        append_row(&list, (enum format)format, &rows[i]);
        ica_write_text(list.text, end);
    }
    ica_write_text(list.text, format == JSON ? "]}\n" : "");
    return ica_console_finish_data(list.text, ICA_OK);
}

static int worst_score(const struct ica_quality *quality)
{
    int worst = 0;
    for (size_t i = 0; i < ICA_N_FAULTS; i++) {
        worst = quality->scores[i] > worst ? quality->scores[i] : worst;
    }
    return worst;
}

static int compare_worst_first(const void *a, const void *b)
{
    const struct ica_quality_row *left = a;
    const struct ica_quality_row *right = b;
    int order = worst_score(&right->quality) - worst_score(&left->quality);
    return order ? order : strcmp(left->path, right->path);
}

/* "3 of 250 images flagged: 2 blurred, 1 dark" */
static void print_summary(const struct ica_quality_row rows[], size_t n, size_t n_checked)
{
    struct ica_buffer counts = {.max_bytes = MAX_SUMMARY_BYTES};
    for (enum ica_fault fault = 0; fault < ICA_N_FAULTS; fault++) {
        size_t count = 0;
        for (size_t i = 0; i < n; i++) {
            count += ica_quality_has(&rows[i].quality, fault);
        }
        if (count > 0 && ica_buffer_printf(&counts, NULL, "%s %zu %s", counts.size ? "," : ":",
                                           count, ica_faults[fault].name)) {
            break;
        }
    }
    ica_complain("%zu of %zu image%s flagged%s", n, n_checked, ica_plural(n_checked),
                 ica_buffer_text(&counts));
    ica_buffer_clear(&counts);
}

enum ica_status ica_quality_list_print_issues(const struct ica_settings *settings,
                                              struct ica_quality_row rows[], size_t n,
                                              size_t n_checked, struct ica_error *err)
{
    qsort(rows, n, sizeof *rows, compare_worst_first);
    size_t n_shown = settings->has_limit ? ica_size_min(n, (size_t)settings->limit) : n;
    enum ica_status status = print(settings, false, rows, n_shown, err);
    if (!status && !settings->quiet) {
        print_summary(rows, n, n_checked);
    }
    return status;
}

enum ica_status ica_quality_list_print_outliers(const struct ica_settings *settings,
                                                const struct ica_quality_row rows[], size_t n,
                                                struct ica_error *err)
{
    return print(settings, true, rows, n, err);
}
