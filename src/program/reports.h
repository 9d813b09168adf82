/* SPDX-License-Identifier: Apache-2.0 */
/* The registry of output formats for results. */
#ifndef ICA_PROGRAM_REPORTS_H
#define ICA_PROGRAM_REPORTS_H

#include "ports/report.h"

extern const struct ica_report *const ica_reports[]; /* NULL after the last */

#endif
