/* SPDX-License-Identifier: Apache-2.0 */
/* Where a store of collections keeps its files: in its own folder, or in the place that --blobs
 * names.
 *
 * There it uses nothing but PLACE/ID/, with a random id that its database records, so it can never
 * clean up another store's files. Markers in PLACE/ID/ show that it is the right place, and
 * whether copies of the database use it too. */
#ifndef ICA_PROGRAM_BLOBS_H
#define ICA_PROGRAM_BLOBS_H

#include "ports/blob_store.h"
#include "support/sql/pool.h"

struct ica_blobs_request {
    const char *place;                   /* an S3 URL or a folder; "": `own_folder` */
    const char *own_folder;              /* NULL: the database has none */
    const struct ica_database *database; /* outside a transaction */
    struct ica_sql_pool *pool; /* the database's; may be NULL if the caller removes no files */
    bool only_inspects;        /* write nothing, neither to the database nor to the place */
};

bool ica_blobs_are_in_s3(const char *place);

/* The first use of a place ties the store to it. ICA_EINVALID (its files are elsewhere),
 * ICA_ENOTFOUND (`only_inspects`, and it has not used a place yet); or fails like both stores. */
enum ica_status ica_program_open_blobs(const struct ica_blobs_request *request,
                                       struct ica_blob_store **out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ICA_ECONFLICT if clean-up is paused in the place, which the store must have used. */
enum ica_status ica_program_check_clean_up(const struct ica_blobs_request *request,
                                           struct ica_error *err) ICA_MUST_CHECK;

/* Write, read and remove a small file in the place. Fails like the blob store. */
enum ica_status ica_program_probe_blobs(const char *place, struct ica_error *err) ICA_MUST_CHECK;

#endif
