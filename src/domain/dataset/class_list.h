/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a list of class names as people type it and as datasets ship it. */
#ifndef ICA_DOMAIN_DATASET_CLASS_LIST_H
#define ICA_DOMAIN_DATASET_CLASS_LIST_H

#include "base/buffer.h"

/* Append each name of `text` to `out` as a line. The names are in one row, on a line each, or in a
 * column of a table; headers, numbering and quotes are removed. Fails with ICA_EINVALID if the
 * list is ambiguous, and like ica_buffer_append(). */
enum ica_status ica_class_list_read(const char *text, struct ica_buffer *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Replace the bytes of such a file, in any usual encoding, with its names. Fails in the same ways,
 * and with ICA_EINVALID if it has none. */
enum ica_status ica_class_list_decode(struct ica_buffer *file,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
