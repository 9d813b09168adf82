/* SPDX-License-Identifier: Apache-2.0 */
/* The result as a table for people. */
#ifndef ICA_CLI_TABLE_H
#define ICA_CLI_TABLE_H

#include "base/buffer.h"
#include "base/error.h"
#include "cli/console.h"
#include "domain/best_copy.h"

/* Append the table, as wide as the console: a table of contents if the result has themes and
 * `all_groups` is not set, otherwise a line per group. */
enum ica_status ica_table_write(const struct ica_result *result, bool all_groups,
                                const struct ica_console *console, struct ica_buffer *out,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Append why a copy is the best, " (sharper, more pixels)"; nothing if all are alike. */
void ica_table_append_merits(const struct ica_best_copy *best, struct ica_writer *out);

#endif
