/* SPDX-License-Identifier: Apache-2.0 */
/* Port: backup. Copies a whole store of collections to a folder and back. If the process is killed,
 * a partial copy is always recognisable as such. */
#ifndef ICA_PORTS_BACKUP_H
#define ICA_PORTS_BACKUP_H

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "base/parallel.h"
#include "domain/collection/collection.h"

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

#endif
