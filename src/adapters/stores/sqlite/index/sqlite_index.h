/* SPDX-License-Identifier: Apache-2.0 */
/* The image index port in one SQLite database (sqlite.org/lang.html). */
#ifndef ICA_ADAPTERS_STORES_SQLITE_INDEX_SQLITE_INDEX_H
#define ICA_ADAPTERS_STORES_SQLITE_INDEX_SQLITE_INDEX_H

#include "ports/image_index.h"

/* Open the index in the file `path` (copied), creating it and its parent folders if needed. A
 * damaged index is set aside for an empty one; an unwritable one is opened read-only. Errors name
 * the file: ICA_EUNAVAILABLE (written by a newer version), ICA_ECORRUPT (not an index), ICA_EBUSY,
 * ICA_EDENIED, ICA_EIO, ICA_ENOMEM. */
enum ica_status ica_sqlite_index_open(struct ica_image_index **out, const char *path,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
