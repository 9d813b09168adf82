/* SPDX-License-Identifier: Apache-2.0 */
/* Which databases use the files in PLACE/ID/. A restored or cloned database has the original's id
 * but not its images, so neither can tell which files are unused. Each database therefore leaves a
 * marker, a blob that holds its identity, and deletes files only while that is the only one.
 * All functions fail like the blob store and the database. */
#ifndef ICA_PROGRAM_BLOB_MARKERS_H
#define ICA_PROGRAM_BLOB_MARKERS_H

#include "ports/blob_store.h"
#include "support/sql/pool.h"

/* Add the database's marker unless it is there, and write its hash. */
enum ica_status ica_blob_markers_add(struct ica_blob_store *markers,
                                     const struct ica_database *database,
                                     char sha256[ICA_SHA256_TEXT_SIZE],
                                     struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ENOTFOUND if no database has left a marker. */
enum ica_status ica_blob_markers_find(struct ica_blob_store *markers,
                                      const struct ica_database *database,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ECONFLICT if another database has left a marker. Writes nothing. */
enum ica_status ica_blob_markers_check(struct ica_blob_store *markers, const char *markers_path,
                                       const struct ica_database *database,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Replace `*files` with a store whose `remove` fails with ICA_ECONFLICT while there is a marker of
 * another database than the pool's. On success it owns `*files` and `markers`, and keeps the pool.
 * `markers_path` (copied) is for its messages. */
enum ica_status ica_blob_markers_guard(struct ica_blob_store **files,
                                       struct ica_blob_store *markers, const char *markers_path,
                                       struct ica_sql_pool *pool,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
