/* SPDX-License-Identifier: Apache-2.0 */
/* A summary, for the user, of the files that were copied or linked. */
#ifndef ICA_CLI_COPIES_COPY_REPORT_H
#define ICA_CLI_COPIES_COPY_REPORT_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

struct ica_copy_report {
    size_t n_files;
    size_t n_of_before; /* files already placed by an earlier run */
    size_t n_renamed;
    size_t n_failed;
    struct ica_buffer renamed; /* the first few renamed files, one per line */
    struct ica_buffer failed;
    struct ica_error failure; /* the first error */
};

void ica_copy_report_init(struct ica_copy_report *report);

/* Record that `path` was stored as `name` in `folder`; "" means the target folder itself. */
enum ica_status ica_copy_report_name(struct ica_copy_report *report, const char *path,
                                     const char *folder, const char *name,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_copy_report_failure(struct ica_copy_report *report, const char *path,
                                        const struct ica_error *failure,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Print the summary on stderr; with `quiet`, only failures. Returns the first failure, with a
 * message that names its file. */
enum ica_status ica_copy_report_tell(const struct ica_copy_report *report, const char *target,
                                     bool quiet, struct ica_error *err);

void ica_copy_report_clear(struct ica_copy_report *report);

#endif
