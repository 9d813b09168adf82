/* SPDX-License-Identifier: Apache-2.0 */
/* Collects and prints a summary of the files that were copied or linked. */
#include "cli/copies/copy_report.h"

#include <limits.h>
#include <string.h>

#include "base/text.h"
#include "cli/console.h"

#define MAX_LISTED     10 /* files listed by name */
#define MAX_LINE_BYTES (3 * PATH_MAX)

void ica_copy_report_init(struct ica_copy_report *report)
{
    *report = (struct ica_copy_report){0};
    ica_buffer_init(&report->renamed, (size_t)MAX_LISTED * MAX_LINE_BYTES);
    ica_buffer_init(&report->failed, (size_t)MAX_LISTED * MAX_LINE_BYTES);
}

void ica_copy_report_clear(struct ica_copy_report *report)
{
    ica_buffer_clear(&report->renamed);
    ica_buffer_clear(&report->failed);
}

enum ica_status ica_copy_report_name(struct ica_copy_report *report, const char *path,
                                     const char *folder, const char *name, struct ica_error *err)
{
    if (strcmp(ica_path_name(path), name) == 0 || report->n_renamed++ >= MAX_LISTED) {
        return ICA_OK;
    }
    return ica_buffer_printf(&report->renamed, err, "%s -> %s%s%s%c", path, folder,
                             *folder ? "/" : "", name, 0);
}

enum ica_status ica_copy_report_failure(struct ica_copy_report *report, const char *path,
                                        const struct ica_error *failure, struct ica_error *err)
{
    if (report->n_failed == 0) {
        report->failure = *failure;
        (void)ica_error_prefix(&report->failure, failure->status, "%.300s: ", path);
    }
    return report->n_failed++ >= MAX_LISTED
               ? ICA_OK
               : ica_buffer_printf(&report->failed, err, "%s: %s%c", path, failure->text, 0);
}

/* Each of `lines` ends with a 0 byte, because file names may contain newlines. */
static void print_lines(const struct ica_buffer *lines, size_t n)
{
    const char *text = ica_buffer_text(lines);
    const char *end = text + lines->size;
    for (; text < end; text += strlen(text) + 1) {
        ica_complain("  %s", text);
    }
    if (n > MAX_LISTED) {
        ica_complain("  and %zu more", n - MAX_LISTED);
    }
}

enum ica_status ica_copy_report_tell(const struct ica_copy_report *report, const char *target,
                                     bool quiet, struct ica_error *err)
{
    if (report->n_of_before > 0 && !quiet) {
        ica_complain("%zu of %zu files were already in %.300s", report->n_of_before,
                     report->n_files, target);
    }
    if (report->n_renamed > 0 && !quiet) {
        ica_complain("%zu %s renamed in %.300s to keep names portable and unique:",
                     report->n_renamed, report->n_renamed == 1 ? "file was" : "files were", target);
        print_lines(&report->renamed, report->n_renamed);
    }
    if (report->n_failed == 0) {
        return ICA_OK;
    }
    if (report->n_failed > 1) {
        ica_complain("%zu of %zu files are missing in %.300s:", report->n_failed, report->n_files,
                     target);
        print_lines(&report->failed, report->n_failed);
    }
    return ica_error_set(err, report->failure.status, "%s Run the same command again to resume.",
                         report->failure.text);
}
