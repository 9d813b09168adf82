/* SPDX-License-Identifier: Apache-2.0 */
/* Collections and what is in them as JSON. All return NULL when memory is short. */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_JSON_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_JSON_H

#include <jansson.h>

#include "application/collections/snapshot.h"
#include "http/server/service.h"
#include "ports/job_store.h"

json_t *ica_http_collection_json(const struct ica_collection *collection);

json_t *ica_http_grouping_json(const struct ica_snapshot *snapshot, size_t grouping);

/* With the numbers of its first `n_members` images. */
json_t *ica_http_group_json(const struct ica_snapshot *snapshot, size_t grouping,
                            const struct ica_decided_group *group, size_t n_members);

/* The number of a group; null for ICA_NO_CLUSTER. */
json_t *ica_http_group_id(int64_t id);

/* With its group in that grouping. */
json_t *ica_http_image_json(const struct ica_snapshot *snapshot, size_t grouping, size_t image);

/* `holds` is whether it makes sense of the first grouping. */
json_t *ica_http_decision_json(const struct ica_decision *decision, bool holds);

/* Its message names no file of the store. */
json_t *ica_http_job_json(const struct ica_http_service *service, const struct ica_job *job);

#endif
