/* SPDX-License-Identifier: Apache-2.0 */
/* The quality of an image as JSON: {"flags": ["dark"], "scores": {"blurred": 0.1, ...}}. */
#ifndef ICA_SUPPORT_JSON_QUALITY_JSON_H
#define ICA_SUPPORT_JSON_QUALITY_JSON_H

#include <jansson.h>

#include "domain/collection/culling.h"
#include "domain/quality/quality.h"

/* A new reference: JSON null if the quality is unknown, NULL if out of memory. */
json_t *ica_json_quality(const struct ica_quality *quality);

/* The inverse of ica_json_quality(). Invalid input gives an unknown quality. */
struct ica_quality ica_json_read_quality(const json_t *json);

/* {"aside", "suggested", "certain"}; NULL when memory is short. */
json_t *ica_json_clean_up_summary(const struct ica_clean_up_summary *summary);

#endif
