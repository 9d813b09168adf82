/* SPDX-License-Identifier: Apache-2.0 */
/* The ports that copy a whole store of collections. */
#ifndef ICA_PORTS_STORE_COPY_H
#define ICA_PORTS_STORE_COPY_H

#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/collection/collection.h"

/* ---- Backup ----
 * Copies a whole store of collections to a folder and back. If the process is killed, a partial
 * copy is always recognisable as such. */

struct ica_backup_request {
    const char *folder; /* location of the backup */
    /* Backing up: replace the earlier backup there. Restoring: accept one that fails its checksum
     * or lacks files. */
    bool force;
    const struct ica_monitor *monitor; /* may be NULL */
};

struct ica_backup_summary {
    bool is_written; /* the copy is in place; it may lack files if the call failed nevertheless */
    size_t n_collections;
    size_t n_images;
    size_t n_files;   /* uploaded files in the copy */
    size_t n_missing; /* missing or damaged files; each is logged */
    uint64_t bytes;
    char replaced[ICA_MAX_COLLECTION_PATH]; /* where a restore kept the previous store; or "" */
};

/* ---- Migration ----
 * Copies all collections, their files and the keys into an empty store, which may be of another
 * kind. The source is only read. The target cannot be used until the copy has been verified, and an
 * interrupted migration continues when it is run again. */

struct ica_migration_side {
    const char *collections; /* a folder or a PostgreSQL URL */
    const char *blobs;       /* a folder or an S3 URL; "": the default */
};

struct ica_migration_request {
    struct ica_migration_side from;
    struct ica_migration_side to;
    const struct ica_monitor *monitor; /* may be NULL */
};

struct ica_migration_summary {
    bool is_complete; /* the target can be used; it lacks files if the call failed nevertheless */
    bool is_resumed;
    size_t n_collections;
    size_t n_images;
    size_t n_keys;
    size_t n_files;   /* files in the target */
    size_t n_missing; /* missing or damaged in the source; each is named in the log */
    uint64_t file_bytes;
};

#endif
