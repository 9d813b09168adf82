/* SPDX-License-Identifier: Apache-2.0 */
/* Copying one table between two databases of any dialect, and comparing the copies. The columns
 * that both have are copied, each as the type that the target declares. */
#ifndef ICA_ADAPTERS_STORES_SQL_MIGRATION_TABLE_H
#define ICA_ADAPTERS_STORES_SQL_MIGRATION_TABLE_H

#include "base/parallel.h"
#include "base/sha256.h"
#include "support/sql/statement.h"

struct ica_table_pair {
    const struct ica_database *source; /* in a read transaction */
    const char *source_name;
    const struct ica_database *target;
    const char *target_name;
    const char *key;       /* columns that give the rows a stable order */
    const char *offloaded; /* a blob column whose values are stored as their SHA-256; or NULL */
    const struct ica_monitor *monitor; /* may be NULL */
};

/* The SHA-256 of a value of an offloaded column. A value as long as a hash is taken to be that
 * hash. */
void ica_offloaded_hash(struct ica_statement *row, int column, char out[ICA_SHA256_TEXT_SIZE]);

/* Insert the rows that the target lacks, in key order and in several transactions. ICA_ECONFLICT:
 * the target's rows are not the first rows of the source; nothing was written. ICA_ECANCELLED. */
enum ica_status ica_table_copy(const struct ica_table_pair *pair,
                               struct ica_error *err) ICA_MUST_CHECK;

/* Compare the number of rows and a checksum of all values. The target must be in a transaction.
 * ICA_ECORRUPT if they differ, ICA_ECANCELLED. */
enum ica_status ica_table_verify(const struct ica_table_pair *pair,
                                 struct ica_error *err) ICA_MUST_CHECK;

#endif
