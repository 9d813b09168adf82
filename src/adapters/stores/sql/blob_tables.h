/* SPDX-License-Identifier: Apache-2.0 */
/* What a database knows about a blob store outside its own folder: its id, and the previews in it.
 * SQLite gets these tables only when it needs them, so other stores stay as they are. All functions
 * fail like the database. */
#ifndef ICA_ADAPTERS_STORES_SQL_BLOB_TABLES_H
#define ICA_ADAPTERS_STORES_SQL_BLOB_TABLES_H

#include "base/random_id.h"
#include "support/sql/database.h"

/* A row of `previews` that holds the hash of a blob in place of the JPEG. */
#define ICA_SQL_PREVIEW_IS_BLOB "length(jpeg) = 64"

/* A subquery with the `collection` and `hash` of each reference to a blob, in SQLITE or POSTGRES.
 */
#define ICA_SQL_BLOB_USES(dialect)                                                                 \
    " (SELECT collection, sha256 AS hash" ICA_SQL_FROM_UPLOADS                                     \
    " UNION ALL SELECT collection, sidecar" ICA_SQL_FROM_UPLOADS                                   \
    " UNION ALL SELECT collection, " ICA_SQL_PREVIEW_HASH_##dialect                                \
        " FROM previews JOIN images ON image = images.id WHERE " ICA_SQL_PREVIEW_IS_BLOB           \
        ") AS uses"
#define ICA_SQL_FROM_UPLOADS                                                                       \
    " FROM images JOIN collections ON collection = collections.id WHERE folder IS NULL"
#define ICA_SQL_PREVIEW_HASH_SQLITE   "CAST(jpeg AS TEXT)"
#define ICA_SQL_PREVIEW_HASH_POSTGRES "encode(jpeg, 'escape')"

/* Create the tables if they are missing. Call before writing a preview that is a blob. */
enum ica_status ica_sql_create_blob_tables(const struct ica_database *database,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* "" if none is recorded. */
enum ica_status ica_sql_blob_store_id(const struct ica_database *database,
                                      char id[ICA_RANDOM_ID_SIZE],
                                      struct ica_error *err) ICA_MUST_CHECK;

/* In a transaction of its own. Does nothing if the database already has an id, or files without
 * one. */
enum ica_status ica_sql_record_blob_store(const struct ica_database *database, const char *id,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Whether the blob is an image's preview. */
enum ica_status ica_sql_is_preview(const struct ica_database *database, const char *sha256,
                                   bool *is_preview, struct ica_error *err) ICA_MUST_CHECK;

#endif
