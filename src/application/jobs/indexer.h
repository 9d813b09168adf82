/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the vector index up to date. It has its own thread, because it mostly waits for the
 * database, for minutes at times, and jobs should not wait with it. */
#ifndef ICA_APPLICATION_JOBS_INDEXER_H
#define ICA_APPLICATION_JOBS_INDEXER_H

#include "application/collections/collections.h"
#include "application/ingest/scheduler.h"

struct ica_indexer {
    struct ica_collections *collections; /* borrowed */
    struct ica_scheduler *scheduler;     /* to be stopped by the owner; NULL: there is no index */
    bool has_warned;                     /* a failure was logged since the last success */
};

/* Fails with ICA_ENOMEM. */
enum ica_status ica_indexer_start(struct ica_indexer *indexer, struct ica_collections *collections,
                                  struct ica_error *err) ICA_MUST_CHECK;

#endif
