/* SPDX-License-Identifier: Apache-2.0 */
/* Every output that a user names is checked here, and files are written here. Messages do not
 * name the path. */
#ifndef ICA_CLI_OUTPUT_FILE_H
#define ICA_CLI_OUTPUT_FILE_H

#include <stddef.h>

#include "base/error.h"

#define ICA_OUTPUT_FOLDER "folder" /* the format of copies, sidecars and backups */

/* What a report in `format` may replace. ICA_EINVALID if `path` is, or links to, an image, a video,
 * a sidecar, a store, other binary data, or one of the `n` paths in `inputs`. Changes nothing. */
enum ica_status ica_output_file_may_replace(const char *path, const char *format,
                                            const char *const inputs[], size_t n,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Check before the work that `path` may be written, and create a file's folder. The run's inputs
 * are checked by ica_settings_read(). */
enum ica_status ica_output_check(const char *path, const char *format,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Check again, then replace the file in one step, or write to the pipe or terminal. */
enum ica_status ica_output_file_write(const char *path, const char *format, const void *bytes,
                                      size_t size, struct ica_error *err) ICA_MUST_CHECK;

#endif
