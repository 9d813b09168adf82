/* SPDX-License-Identifier: Apache-2.0 */
/* `cluster --move-to`, `--move-back` and `--dry-run`: what they do with a plan, and what they
 * print. A file that cannot be moved is reported and stops no other, but sets the status. */
#ifndef ICA_CLI_SORTING_MOVING_H
#define ICA_CLI_SORTING_MOVING_H

#include <jansson.h>

#include "cli/progress.h"
#include "cli/settings.h"
#include "exports/folder_plan.h"

enum ica_status ica_moving_run(const struct ica_settings *settings, struct ica_folder_plan *plan,
                               struct ica_progress *progress, struct ica_error *err) ICA_MUST_CHECK;

/* Complete a move that was interrupted, if there is one: `*has_resumed`. */
enum ica_status ica_moving_resume(const struct ica_settings *settings, bool *has_resumed,
                                  struct ica_error *err) ICA_MUST_CHECK;

enum ica_status ica_moving_undo(const struct ica_settings *settings,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Print which files would be copied, linked or moved, and where to. */
enum ica_status ica_dry_run_print(const struct ica_settings *settings, struct ica_folder_plan *plan,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* ---- Lists of files, which a collection's moves print too ---- */

/* Add a file to the JSON array `*rows`, which becomes NULL when memory is short. */
void ica_file_rows_add(json_t **rows, const char *from, const char *to);

/* Print the rows if the settings ask for JSON or CSV, and release them. Fails like
 * ica_listing_print(). */
enum ica_status ica_file_rows_print(const struct ica_settings *settings, json_t *rows,
                                    size_t n_there, struct ica_error *err) ICA_MUST_CHECK;

#endif
