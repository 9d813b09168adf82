/* SPDX-License-Identifier: Apache-2.0 */
/* Backups of a store of collections: a snapshot of its database, and the uploads that this needs.
 * The source is only read and never upgraded, so this works on a full or read-only disk. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_BACKUP_H
#define ICA_ADAPTERS_STORES_SQLITE_BACKUP_H

#include "ports/blob_store.h"
#include "ports/store_copy.h"

struct ica_sqlite_store {
    const char *folder;
    enum ica_status (*open_files)(struct ica_blob_store **out, const char *path,
                                  struct ica_error *err);
};

/* Others may go on using the store. ICA_ENOTFOUND (there is no store), ICA_EINVALID (the folder
 * holds a database already), ICA_ECORRUPT (the store is damaged; or it lacks uploads, and the rest
 * was backed up), ICA_EFULL, ICA_EBUSY, ICA_EDENIED, ICA_EIO, ICA_ECANCELLED. */
enum ica_status ica_sqlite_back_up(const struct ica_sqlite_store *store,
                                   const struct ica_backup_request *request,
                                   struct ica_backup_summary *summary,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Verify the backup, then make it the store; nobody else may have that open. The previous store is
 * kept. Fails like a backup, with nothing changed. */
enum ica_status ica_sqlite_restore(const struct ica_sqlite_store *store,
                                   const struct ica_backup_request *request,
                                   struct ica_backup_summary *summary,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Check the database from end to end, and that the uploads it needs exist. ICA_ENOTFOUND (there is
 * no store), ICA_ECORRUPT, or as check.h says. */
enum ica_status ica_sqlite_check_store(const struct ica_sqlite_store *store,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
