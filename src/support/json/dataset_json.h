/* SPDX-License-Identifier: Apache-2.0 */
/* The samples of a dataset, as the command line and the API list them. */
#ifndef ICA_SUPPORT_JSON_DATASET_JSON_H
#define ICA_SUPPORT_JSON_DATASET_JSON_H

#include <jansson.h>

#include "domain/dataset/dataset.h"

#define ICA_DATASET_COLUMNS "path,split,label,original_label,status,duplicate_set,target"

/* An array of the query's samples, sorted by path; leaks by their set first. NULL when memory is
 * short. */
json_t *ica_json_samples(const struct ica_dataset *dataset, const struct ica_dataset_query *query);

#endif
