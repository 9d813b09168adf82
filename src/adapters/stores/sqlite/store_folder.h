/* SPDX-License-Identifier: Apache-2.0 */
/* The folder of a store of collections: its layout, its lock, and what an interrupted backup or
 * restore leaves in it. A backup is such a folder too. */
#ifndef ICA_ADAPTERS_STORES_SQLITE_STORE_FOLDER_H
#define ICA_ADAPTERS_STORES_SQLITE_STORE_FOLDER_H

#include "base/error.h"
#include "domain/collection/collection.h"

#define ICA_STORE_DATABASE   "collections.db"
#define ICA_STORE_FILES      "files"
#define ICA_STORE_LOG        ICA_STORE_DATABASE "-wal"
#define ICA_STORE_LOG_INDEX  ICA_STORE_DATABASE "-shm"
#define ICA_STORE_CHECKSUM   ICA_STORE_DATABASE ".sha256"     /* exists only in an unused backup */
#define ICA_STORE_INCOMPLETE ICA_STORE_DATABASE ".incomplete" /* while files are copied */
#define ICA_STORE_STATE      "server-state.db"                /* disposable: see server_state.h */
#define ICA_STORE_STAGING    ".restoring"

enum ica_store_access {
    ICA_STORE_INSPECT, /* shared; nothing is created, and a backup stays as it is */
    ICA_STORE_USE,     /* shared; the folder is created, and a backup becomes a live store */
    ICA_STORE_REPLACE, /* exclusive; the folder is created */
};

struct ica_store_folder {
    int fd; /* holds the lock; -1 if the folder does not exist */
    char path[ICA_MAX_COLLECTION_PATH - 64];
    char database[ICA_MAX_COLLECTION_PATH];
    char files[ICA_MAX_COLLECTION_PATH];
    char state[ICA_MAX_COLLECTION_PATH];
};

/* Lock the folder, and finish a restore that was interrupted. Must be called before this process
 * opens the database, and be closed whatever is returned. ICA_EBUSY, ICA_ECORRUPT (an incomplete
 * backup, unless it is to be replaced), ICA_EINVALID (the path is too long), ICA_EDENIED, ICA_EIO.
 */
enum ica_status ica_store_folder_open(struct ica_store_folder *folder, const char *path,
                                      enum ica_store_access access,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Accepts an all-zero one. */
void ica_store_folder_close(struct ica_store_folder *folder);

bool ica_store_folder_has(const struct ica_store_folder *folder, const char *name);

/* Whether it is on NFS, SMB, FUSE or the like, where SQLite's write-ahead log is only safe as long
 * as one machine uses it (sqlite.org/wal.html). */
bool ica_store_folder_is_remote(const struct ica_store_folder *folder);

/* Make ICA_STORE_INCOMPLETE the database, durably and with a checksum. */
enum ica_status ica_store_folder_seal(const struct ica_store_folder *folder,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ECORRUPT if the database has a checksum and differs from it. */
enum ica_status ica_store_folder_verify(const struct ica_store_folder *folder,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Put the sealed store in ICA_STORE_STAGING in the place of the folder's own, which is kept in a
 * subfolder; `replaced` gets its path, or "". Needs ICA_STORE_REPLACE. */
enum ica_status ica_store_folder_swap(const struct ica_store_folder *folder,
                                      char replaced[ICA_MAX_COLLECTION_PATH],
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
