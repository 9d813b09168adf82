/* SPDX-License-Identifier: Apache-2.0 */
/* `cluster --move-to`, `--move-back` and `--dry-run`: what they do with a plan, and what they
 * print. A file that stays is reported and stops no other, but sets the status. */
#ifndef ICA_CLI_SORTING_MOVING_H
#define ICA_CLI_SORTING_MOVING_H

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

#endif
