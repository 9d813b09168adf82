/* SPDX-License-Identifier: Apache-2.0 */
/* The findings of the `doctor` command, by part of the installation. */
#ifndef ICA_CLI_CHECKUP_H
#define ICA_CLI_CHECKUP_H

#include <stddef.h>

#include "base/error.h"

#define ICA_MAX_CHECKS 64

enum ica_check_state {
    ICA_CHECK_OK,
    ICA_CHECK_NOTE,    /* works, but not as well as it could */
    ICA_CHECK_PROBLEM, /* must be fixed */
};

struct ica_check {
    const char *part; /* static: "model" */
    enum ica_check_state state;
    char text[ICA_MAX_ERROR_TEXT]; /* the finding, and for a problem its remedy */
};

/* Starts all zero. Checks beyond the maximum are dropped. */
struct ica_checkup {
    size_t n;
    struct ica_check items[ICA_MAX_CHECKS];
};

void ica_checkup_add(struct ica_checkup *checkup, const char *part, enum ica_check_state state,
                     const char *format, ...) __attribute__((format(printf, 4, 5)));

#endif
