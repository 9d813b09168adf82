/* SPDX-License-Identifier: Apache-2.0 */
/* Parts of a result as JSON values. Each function returns a new reference, or NULL when memory is
 * short. */
#ifndef ICA_ADAPTERS_REPORTS_JSON_JSON_VALUES_H
#define ICA_ADAPTERS_REPORTS_JSON_JSON_VALUES_H

#include <jansson.h>

#include "base/writer.h"
#include "domain/events/capture.h"
#include "domain/result.h"
#include "domain/themes/contents.h"
#include "ports/report.h"

/* A result with what is derived from it for a report. */
struct ica_json_source {
    const struct ica_result *result;
    const struct ica_report_options *options;
    struct ica_contents contents;
    const struct ica_capture *captures; /* when and where each image was taken */
};

/* {"name", "image_ids", "description", ...} of cluster `c`. */
json_t *ica_json_cluster(const struct ica_json_source *source, size_t c);

/* {"description", "clusters": [number, ...]} of theme `t`. */
json_t *ica_json_theme(const struct ica_json_source *source, size_t t);

/* {"id", "cluster", "probability", ...} of image `i`; with its thumbnail if that is wanted and
 * there is one. */
json_t *ica_json_image(const struct ica_json_source *source, size_t i);

/* [id, ...] of set `s` of the near-duplicates. */
json_t *ica_json_duplicate_set(const struct ica_json_source *source, size_t s);

/* {"id", "because": [...]} of the best image of set `s`. */
json_t *ica_json_best_copy(const struct ica_json_source *source, size_t s);

/* {"file", "reason", "code"} of error `e`. */
json_t *ica_json_error(const struct ica_json_source *source, size_t e);
json_t *ica_json_skipped(const struct ica_json_source *source, size_t i);

/* {"option", "message"} */
json_t *ica_json_unused_option(const struct ica_json_source *source, size_t i);

/* [left, right, height, size] of merge `m` of the hierarchy. */
json_t *ica_json_merge(const struct ica_json_source *source, size_t m);

/* {"node", "medoid", "description"} of node `i` of the hierarchy. */
json_t *ica_json_node(const struct ica_json_source *source, size_t i);

json_t *ica_json_timings(const struct ica_timings *timings);

/* A number; null for NaN and infinity. */
json_t *ica_json_real(double value);

/* Append `value`, which may be NULL for lack of memory and is released, as compact JSON. */
void ica_write_json(struct ica_writer *out, json_t *value);

/* If the result describes its images, add that text as `key`, and the attributes that are sure. */
void ica_json_add_image_description(json_t **json, const struct ica_result *result, size_t i,
                                    const char *key);

#endif
