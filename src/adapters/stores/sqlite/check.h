/* SPDX-License-Identifier: Apache-2.0 */
/* Full integrity checks of SQLite databases. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_CHECK_H
#define ICA_ADAPTERS_STORES_SQLITE_CHECK_H

#include "base/error.h"

/* Check the index or collections in the existing file `path`. Nothing is written, and others may
 * keep using it. Fails with ICA_ECORRUPT (damaged, or another program's), ICA_EUNAVAILABLE (written
 * by a newer version), ICA_EBUSY, ICA_EDENIED, ICA_EIO or ICA_ENOMEM. */
enum ica_status ica_sqlite_check_index(const char *path, struct ica_error *err) ICA_MUST_CHECK;
enum ica_status ica_sqlite_check_collections(const char *path,
                                             struct ica_error *err) ICA_MUST_CHECK;

#endif
