/* SPDX-License-Identifier: Apache-2.0 */
/* Port: migration. Copies all collections, their files and the keys into an empty store, which may
 * be of another kind. The source is only read. The target cannot be used until the copy has been
 * verified, and an interrupted migration continues when it is run again. */
#ifndef ICA_PORTS_MIGRATION_H
#define ICA_PORTS_MIGRATION_H

#include <stdbool.h>
#include <stdint.h>

#include "base/parallel.h"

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
