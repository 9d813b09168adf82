/* SPDX-License-Identifier: Apache-2.0 */
/* Lossless file names in JSON and CSV. File systems allow any bytes in a name, these formats only
 * UTF-8, so a name that cannot be written exactly is accompanied by its bytes in base64. */
#ifndef ICA_BASE_PATH_BYTES_H
#define ICA_BASE_PATH_BYTES_H

#include <stddef.h>

#include "base/error.h"

/* Set `*out`, which the caller frees, to the `size` bytes of `path` in base64, or to NULL if
 * `shown` equals the path. Fails with ICA_ENOMEM. */
enum ica_status ica_path_bytes(const char *shown, const char *path, size_t size, char **out,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
