/* SPDX-License-Identifier: Apache-2.0 */
/* Builds JSON values. Functions take over the values that they are given, and return new
 * references. NULL stands for a failure and spreads to the container, as in json_pack(), so only
 * the finished document needs to be checked. */
#ifndef ICA_SUPPORT_JSON_JSON_BUILDING_H
#define ICA_SUPPORT_JSON_JSON_BUILDING_H

#include <jansson.h>
#include <stdint.h>

#include "base/choice.h"

/* Append to an array, set a member of an object, or set all that `members` has. On failure, the
 * container is released and becomes NULL. */
void ica_json_add(json_t **array, json_t *value);
void ica_json_set(json_t **object, const char *name, json_t *value);
void ica_json_merge_into(json_t **object, json_t *members);

/* A string of any bytes, such as a path; null for NULL. */
json_t *ica_json_text(const char *bytes);

/* Like ica_json_text(), but null for "" too. */
json_t *ica_json_text_or_null(const char *bytes);

/* The number of a group or a set; null if it is negative, which stands for none. */
json_t *ica_json_id(int64_t id);

/* "2024-05-01T10:20:30Z" */
json_t *ica_json_time(int64_t seconds);

json_t *ica_json_integers(const int64_t numbers[], size_t n);
json_t *ica_json_floats(const float numbers[], size_t n);
json_t *ica_json_words(char *const words[], size_t n);

/* The names of the choices whose values are bits of `bits`. */
json_t *ica_json_bit_names(const struct ica_choice *choices, unsigned bits);

#endif
