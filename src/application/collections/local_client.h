/* SPDX-License-Identifier: Apache-2.0 */
/* The collection client for a store of this machine. */
#ifndef ICA_APPLICATION_COLLECTIONS_LOCAL_CLIENT_H
#define ICA_APPLICATION_COLLECTIONS_LOCAL_CLIENT_H

#include "application/jobs/jobs.h"
#include "ports/collection_client.h"

/* `jobs` is copied. ICA_ENOMEM. */
enum ica_status ica_local_client_open(struct ica_collection_client **out,
                                      const struct ica_jobs_config *jobs,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
