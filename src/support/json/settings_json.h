/* SPDX-License-Identifier: Apache-2.0 */
/* Converts a grouping's options between their stored text form and a JSON object. */
#ifndef ICA_SUPPORT_JSON_SETTINGS_JSON_H
#define ICA_SUPPORT_JSON_SETTINGS_JSON_H

#include <jansson.h>

#include "domain/collection/settings_text.h"

/* Convert "strategy=kmeans&clusters=12" to {"strategy": "kmeans", "clusters": "12"}. A new
 * reference; NULL if out of memory. */
json_t *ica_json_settings(const char *settings);

/* The inverse of ica_json_settings(). Values may also be numbers or booleans, and "into" an array
 * of strings, which become its lines. False for any other value, or if the text would be too
 * long. */
bool ica_json_settings_text(const json_t *object, char settings[ICA_MAX_GROUPING_SETTINGS + 1]);

#endif
