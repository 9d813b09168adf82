/* SPDX-License-Identifier: Apache-2.0 */
/* A file beside a database that holds a little room on the disk. SQLite needs some even to read
 * (the index of its log) and to delete (the log itself). All calls are best effort. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_RESERVE_H
#define ICA_ADAPTERS_STORES_SQLITE_RESERVE_H

#include <stddef.h>

#define ICA_RESERVE_BYTES ((size_t)1 << 20)

/* Fill the reserve of the database at `path`, if the disk can spare it. */
void ica_reserve_fill(const char *path);

/* Give up to `bytes` of it back to the disk; false if there was nothing left. */
bool ica_reserve_release(const char *path, size_t bytes);

#endif
