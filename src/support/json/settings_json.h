/* SPDX-License-Identifier: Apache-2.0 */
/* The options of a grouping, which are kept as a text, as a JSON object. */
#ifndef ICA_SUPPORT_JSON_SETTINGS_JSON_H
#define ICA_SUPPORT_JSON_SETTINGS_JSON_H

#include <jansson.h>

#include "domain/collection/settings_text.h"

/* {"strategy": "kmeans", "clusters": "12"} of "strategy=kmeans&clusters=12"; to be released. NULL
 * when memory is short. */
json_t *ica_json_settings(const char *settings);

/* The opposite. Values may also be numbers or booleans, and "into" an array of strings, which
 * become its lines. False for any other value, and if the text would be too long. */
bool ica_json_settings_text(const json_t *object, char settings[ICA_MAX_GROUPING_SETTINGS + 1]);

#endif
