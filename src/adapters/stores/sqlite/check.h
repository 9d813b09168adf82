/* SPDX-License-Identifier: Apache-2.0 */
/* Reading databases from end to end, to know of damage before it is met. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_CHECK_H
#define ICA_ADAPTERS_STORES_SQLITE_CHECK_H

#include "base/error.h"

/* Whether the index or the collections in the file `path`, which must exist, are whole. Nothing is
 * written; others may go on working with it. ICA_ECORRUPT (damaged, or of another program),
 * ICA_EUNAVAILABLE (a newer version of the program wrote it), ICA_EBUSY, ICA_EDENIED, ICA_EIO,
 * ICA_ENOMEM. */
enum ica_status ica_sqlite_check_index(const char *path, struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sqlite_check_collections(const char *path,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
