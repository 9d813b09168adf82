/* SPDX-License-Identifier: Apache-2.0 */
/* Every report whose file a user names is checked and written here. Messages do not name it. */
#ifndef ICA_CLI_OUTPUT_FILE_H
#define ICA_CLI_OUTPUT_FILE_H

#include <stddef.h>

#include "base/error.h"

/* What a report in `format` may replace. ICA_EINVALID if `path` is, or links to, an image, a video,
 * a sidecar, a store, other binary data, or one of the `n` paths in `inputs`. Changes nothing. */
enum ica_status ica_output_file_may_replace(const char *path, const char *format,
                                            const char *const inputs[], size_t n,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Check before the work that a gallery can be written to `path`, and create its folder. The run's
 * inputs are checked by ica_settings_read(). */
enum ica_status ica_output_file_check(const char *path, struct ica_error *err) ICA_MUST_CHECK;

/* Check again, then replace the file in one step, or write to the pipe or terminal. */
enum ica_status ica_output_file_write(const char *path, const void *bytes, size_t size,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
