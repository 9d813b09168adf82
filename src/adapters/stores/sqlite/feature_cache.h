/* SPDX-License-Identifier: Apache-2.0 */
/* The feature cache port in one SQLite database, which may be deleted at any time. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_FEATURE_CACHE_H
#define ICA_ADAPTERS_STORES_SQLITE_FEATURE_CACHE_H

#include "ports/feature_cache.h"

/* Open the cache in the file `path`, made if it is missing and made anew if it is damaged. With
 * more than about `max_bytes` what was not asked for longest is forgotten, and where all was asked
 * for today nothing more is kept. `maker` is copied. ICA_EBUSY, ICA_EDENIED, ICA_EIO, ICA_ENOMEM.
 */
enum ica_status ica_sqlite_feature_cache_open(struct ica_feature_cache **out, const char *path,
                                              uint64_t max_bytes,
                                              const char maker[ICA_SHA256_TEXT_SIZE],
                                              struct ica_error *err) ICA_MUST_CHECK;

#endif
