/* SPDX-License-Identifier: Apache-2.0 */
/* Base64 (RFC 4648, section 4) and data: URLs (RFC 2397). */
#ifndef ICA_BASE_BASE64_H
#define ICA_BASE_BASE64_H

#include <stddef.h>
#include <stdint.h>

#include "base/buffer.h"
#include "base/error.h"

/* Append `size` bytes in base64, padded. */
enum ica_status ica_base64_append(struct ica_buffer *out, const uint8_t *bytes, size_t size,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Decode `size` characters of padded base64 and append the bytes. Fails with ICA_EINVALID. */
enum ica_status ica_base64_read(struct ica_buffer *out, const char *text, size_t size,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Append a data: URL of `size` bytes of that media type. */
enum ica_status ica_base64_append_url(struct ica_buffer *out, const char *media_type,
                                      const uint8_t *bytes, size_t size,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* File systems allow any bytes in a name, JSON and CSV only UTF-8. Set `*out`, which the caller
 * frees, to the `size` bytes of `path` in base64, or to NULL if `shown` equals the path. */
enum ica_status ica_path_bytes(const char *shown, const char *path, size_t size, char **out,
                               struct ica_error *err) ICA_MUST_CHECK;

#endif
