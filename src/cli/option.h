/* SPDX-License-Identifier: Apache-2.0 */
/* The command line's options, as flags, environment variables and config keys. */
#ifndef ICA_CLI_OPTION_H
#define ICA_CLI_OPTION_H

#include <stddef.h>

#include "base/error.h"
#include "base/option.h"
#include "cli/settings.h"

/* The CLI-only options, by group. An option whose default or limit depends on the command has a row
 * for each, with the same member and type. */
extern const struct ica_option ica_options[];
extern const size_t ica_n_options;

/* Option `i`, or NULL past the end: first the grouping options, then `ica_options`. Offsets refer
 * to struct ica_settings. */
const struct ica_option *ica_option_at(size_t i);

/* Whether `command` accepts the option. */
bool ica_option_is_for(const struct ica_option *option, enum ica_command command);

/* Find an option by name, preferring the row for `command`; NULL if no command has it. */
const struct ica_option *ica_option_find(enum ica_command command, const char *name);

/* Like ica_option_find(), by short flag. */
const struct ica_option *ica_option_find_letter(enum ica_command command, char letter);

/* Name of its environment variable: "ICA_MIN_CLUSTER_SIZE". */
void ica_option_variable(const struct ica_option *option, char name[ICA_MAX_OPTION_NAME]);

/* Check `value` and, if `store`, put it into `settings`, which borrows it. ICA_EINVALID with a
 * message that begins with `origin` and says what is allowed. */
enum ica_status ica_option_set(const struct ica_option *option, const char *value,
                               const char *origin, bool store, struct ica_settings *settings,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Suggest an option of `command` (of any, for ICA_COMMAND_UNSET) for the misspelt `name`; NULL if
 * none is close. */
const char *ica_option_suggest(enum ica_command command, const char *name);

#endif
