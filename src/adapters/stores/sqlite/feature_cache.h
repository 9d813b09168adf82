/* SPDX-License-Identifier: Apache-2.0 */
/* The feature cache port in one SQLite database, which may be deleted at any time. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_FEATURE_CACHE_H
#define ICA_ADAPTERS_STORES_SQLITE_FEATURE_CACHE_H

#include "ports/feature_cache.h"

/* Open the cache in the file `path`, creating it if it is missing or damaged. Above about
 * `max_bytes`, cheap and long unused entries are evicted. `build` is copied.
 * Fails with ICA_EBUSY, ICA_EDENIED, ICA_EIO or ICA_ENOMEM. */
enum ica_status ica_sqlite_feature_cache_open(struct ica_feature_cache **out, const char *path,
                                              uint64_t max_bytes,
                                              const char build[ICA_SHA256_TEXT_SIZE],
                                              struct ica_error *err) ICA_MUST_CHECK;

#endif
