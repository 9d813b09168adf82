/* SPDX-License-Identifier: Apache-2.0 */
/* A list of images with their quality, as a table, JSON or CSV: what `issues`, `collections
 * issues` and `collections outliers` print. */
#ifndef ICA_CLI_QUALITY_LIST_H
#define ICA_CLI_QUALITY_LIST_H

#include "base/error.h"
#include "cli/settings.h"
#include "domain/quality/quality.h"

extern const struct ica_choice ica_list_formats[];

/* Texts are borrowed. */
struct ica_quality_row {
    const char *path; /* any bytes */
    struct ica_quality quality;
    /* For outliers only */
    double outlier_score;
    double atypicality;
    const char *group;   /* NULL: none */
    const char *nearest; /* NULL: none */
};

/* Parse --flag into `*flags`. Fails with ICA_EINVALID. */
enum ica_status ica_quality_list_check(const struct ica_settings *settings, unsigned *flags,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Sort the `n` flagged images, the worst first, and print them; a summary goes to stderr.
 * `n_checked` images were measured. ICA_ENOMEM, ICA_EIO. */
enum ica_status ica_quality_list_print_issues(const struct ica_settings *settings,
                                              struct ica_quality_row rows[], size_t n,
                                              size_t n_checked,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Print the outliers in the given order. Fails with ICA_ENOMEM or ICA_EIO. */
enum ica_status ica_quality_list_print_outliers(const struct ica_settings *settings,
                                                const struct ica_quality_row rows[], size_t n,
                                                struct ica_error *err) ICA_MUST_CHECK;

#endif
