/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers the SHA-256 of large files, so that each is read once. A record is valid while the
 * file's device, inode, size, modification time and change time stay the same; damage that changes
 * none of them (a failing disk) is only found by ica_file_hash(). Records are small files in
 * `cache_dir`/hashes, and a NULL `cache_dir` keeps none. Safe across threads and processes. */
#ifndef ICA_BASE_HASH_CACHE_H
#define ICA_BASE_HASH_CACHE_H

#include <stdint.h>

#include "base/error.h"
#include "base/sha256.h"

#define ICA_HASH_CACHE_MIN_BYTES (1 << 20) /* smaller files are hashed every time */

/* Whether any later write will give a file another change time than this one. Waits some
 * milliseconds if that makes it so. */
bool ica_change_time_settles(int64_t ctime_ns);

/* As ica_file_hash(). For a file that was just written it may first wait some milliseconds. */
enum ica_status ica_hash_cache_get(const char *cache_dir, const char *path,
                                   char sha256[ICA_SHA256_TEXT_SIZE],
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Record the hash of a file that the caller has just written and that nobody else writes to. */
void ica_hash_cache_put(const char *cache_dir, const char *path,
                        const char sha256[ICA_SHA256_TEXT_SIZE]);

#endif
