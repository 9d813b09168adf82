/* SPDX-License-Identifier: Apache-2.0 */
/* Serialises collections and their contents as JSON. All functions return NULL if out of memory. */
#ifndef ICA_HTTP_COLLECTIONS_COLLECTION_JSON_H
#define ICA_HTTP_COLLECTIONS_COLLECTION_JSON_H

#include <jansson.h>

#include "application/collections/lookups.h"
#include "http/server/service.h"
#include "ports/job_store.h"

json_t *ica_http_collection_json(const struct ica_collection *collection);

json_t *ica_http_background_json(const char *model, const struct ica_queue_progress *progress);
json_t *ica_http_grouping_json(const struct ica_grouping_summary *summary);

/* Includes the numbers of the group's first images. */
json_t *ica_http_group_json(const struct ica_group *group, const struct ica_number_list *members);

/* The first 200 values of each facet, which must be sorted. */
json_t *ica_http_facets_json(const struct ica_facets *facets);

/* Place names are given in `language`. */
json_t *ica_http_image_json(const struct ica_collection_image *image,
                            const struct ica_assignment *assignment, enum ica_language language);

/* Fill in the "inferred_date" of an array of such images. Fails like the store. */
enum ica_status ica_http_infer_dates(const struct ica_http_service *service,
                                     struct ica_collection_queries *queries, json_t *images,
                                     struct ica_error *err) ICA_MUST_CHECK;

json_t *ica_http_decision_json(const struct ica_decision *decision);

/* The job's message does not reveal the store's file paths. */
json_t *ica_http_job_json(const struct ica_http_service *service, const struct ica_job *job);

#endif
