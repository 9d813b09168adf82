/* SPDX-License-Identifier: Apache-2.0 */
/* The JSON form of domain values that reports, the API and the command line share. */
#ifndef ICA_SUPPORT_JSON_DOMAIN_JSON_H
#define ICA_SUPPORT_JSON_DOMAIN_JSON_H

#include <jansson.h>

#include "domain/agreement/agreement.h"
#include "domain/collection/decision.h"
#include "domain/collection/image_fields.h"
#include "domain/collection/settings_text.h"
#include "domain/collection/theme_list.h"
#include "domain/description/description.h"
#include "domain/image/image.h"
#include "domain/model.h"
#include "domain/places/gazetteer.h"
#include "domain/quality/quality.h"
#include "domain/search/search_filters.h"

/* ---- Results ---- */

/* {"rand_index", "precision", "recall", "purity"}. To be released; NULL when memory is short. */
json_t *ica_json_agreement(const struct ica_agreement *agreement);

/* The next best names, as an array; NULL when out of memory. */
json_t *ica_json_suggestions(const struct ica_description *description);

/* Add an image's description as `key`, and each attribute that is sure; see ica_json_set(). */
void ica_json_add_description(json_t **json, const struct ica_image_description *description,
                              const char *key);

/* {"id", "name", "version", "weights_sha256"} */
json_t *ica_json_model(const struct ica_model *model);

/* The names of the merits that are bits of `because`: see struct ica_best_copy. */
json_t *ica_json_merits(unsigned because);

/* [{"description", "n_images", "groups"}, ...] */
json_t *ica_json_themes(const struct ica_theme_list *themes);

/* A list of texts. */
json_t *ica_json_criteria(const struct ica_criteria *criteria);

/* ---- A collection's image ---- */

/* An object of the fields that have a JSON name in ica_image_fields; NULL when memory is short. */
json_t *ica_json_image_fields(const struct ica_collection_image *image);

/* Read those fields; a missing one is 0 or empty. Strings point into `json`. */
void ica_json_read_image_fields(const json_t *json, struct ica_collection_image *out);

/* ---- Place names ---- */

/* {town, region, country, country_code}, each null if there is none. NULL when out of memory. */
json_t *ica_json_location(const struct ica_location *location);

/* ---- Quality ----
 * The quality of an image as JSON: {"flags": ["dark"], "scores": {"blurred": 0.1, ...}}. */

/* A new reference: JSON null if the quality is unknown, NULL if out of memory. */
json_t *ica_json_quality(const struct ica_quality *quality);

/* The inverse of ica_json_quality(). Invalid input gives an unknown quality. */
struct ica_quality ica_json_read_quality(const json_t *json);

/* {"aside", "suggested", "certain"}; NULL when memory is short. */
json_t *ica_json_clean_up_summary(const struct ica_clean_up_summary *summary);

/* ---- Search filters ---- */

/* Add `filters`, `content` and `matching` to `answer`, unless there are no filters. Takes `answer`,
 * which may be NULL, and returns it; NULL when memory is short. */
json_t *ica_json_with_search_filters(json_t *answer, const struct ica_search_filters *filters);

/* Fill the all-zero `out`, which the caller clears. False when memory is short. */
bool ica_json_read_search_filters(const json_t *answer, struct ica_search_filters *out);

/* ---- Grouping options ----
 * Converts a grouping's options between their stored text form and a JSON object. */

/* Convert "strategy=kmeans&clusters=12" to {"strategy": "kmeans", "clusters": "12"}. A new
 * reference; NULL if out of memory. */
json_t *ica_json_settings(const char *settings);

/* The inverse of ica_json_settings(). Values may also be numbers or booleans, and "into" and
 * "vocabulary" arrays of strings, which become their lines. False for any other value, or if the
 * text would be too long. Initialises `settings`, which is to be cleared in any case. */
bool ica_json_settings_text(const json_t *object, struct ica_buffer *settings);

#endif
