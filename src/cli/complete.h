/* SPDX-License-Identifier: Apache-2.0 */
/* Shell completion. */
#ifndef ICA_CLI_COMPLETE_H
#define ICA_CLI_COMPLETE_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

/* Directives that tell the shell's script to complete paths itself. */
#define ICA_COMPLETE_FILES   ":files"
#define ICA_COMPLETE_FOLDERS ":folders"
/* Placeholders that the caller replaces with candidates. */
#define ICA_COMPLETE_MODELS  ":models"
#define ICA_COMPLETE_FORMATS ":formats " /* followed by the command's name */

/* Append the candidates for the last of the `n` words, which follow the program's name: a line
 * each, with a tab and a short explanation where there is one; or one of the lines above. */
enum ica_status ica_complete(char *const words[], size_t n, struct ica_buffer *buffer,
                             struct ica_error *err) ICA_MUST_CHECK;

/* The script for "bash", "zsh" or "fish"; NULL for another shell. */
const char *ica_completion_script(const char *shell);

#endif
