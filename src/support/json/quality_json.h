/* SPDX-License-Identifier: Apache-2.0 */
/* The quality of an image as JSON: {"flags": ["dark"], "scores": {"blurred": 0.1, ...}}. */
#ifndef ICA_SUPPORT_JSON_QUALITY_JSON_H
#define ICA_SUPPORT_JSON_QUALITY_JSON_H

#include <jansson.h>

#include "domain/collection/culling.h"
#include "domain/quality/quality.h"

/* To be released; JSON's null if it is unknown, NULL when memory is short. */
json_t *ica_json_quality(const struct ica_quality *quality);

/* The reverse. Anything else gives an unknown quality. */
struct ica_quality ica_json_read_quality(const json_t *json);

/* {"aside", "suggested", "certain"}; NULL when memory is short. */
json_t *ica_json_clean_up_summary(const struct ica_clean_up_summary *summary);

#endif
