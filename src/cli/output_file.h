/* SPDX-License-Identifier: Apache-2.0 */
/* Checks an output path early, so that a command fails before doing its work. */
#ifndef ICA_CLI_OUTPUT_FILE_H
#define ICA_CLI_OUTPUT_FILE_H

#include "base/error.h"

/* Check that a file can be put at `path`: it is not a folder, and its parent, which is created if
 * it is missing, can be written to. The message does not name it. */
enum ica_status ica_output_file_check(const char *path, struct ica_error *err) ICA_MUST_CHECK;

#endif
