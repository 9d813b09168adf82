/* SPDX-License-Identifier: Apache-2.0 */
/* Builds JSON values. */
#include "support/json/json_building.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"

static void drop_if_failed(json_t **container, int failed)
{
    if (failed) {
        json_decref(*container);
        *container = NULL;
    }
}

void ica_json_add(json_t **array, json_t *value)
{
    drop_if_failed(array, json_array_append_new(*array, value));
}

void ica_json_set(json_t **object, const char *name, json_t *value)
{
    drop_if_failed(object, json_object_set_new(*object, name, value));
}

void ica_json_merge_into(json_t **object, json_t *members)
{
    drop_if_failed(object, json_object_update_new(*object, members));
}

json_t *ica_json_text(const char *bytes)
{
    if (!bytes) {
        return json_null();
    }
    char *text = ica_text_copy_exact(bytes, strlen(bytes));
    json_t *value = json_string(text);
    free(text);
    return value;
}

json_t *ica_json_text_or_null(const char *bytes)
{
    return ica_json_text(bytes && *bytes ? bytes : NULL);
}

json_t *ica_json_id(int64_t id)
{
    return id < 0 ? json_null() : json_integer(id);
}

json_t *ica_json_time(int64_t seconds)
{
    char text[32] = "";
    struct tm parts;
    if (gmtime_r(&(time_t){(time_t)seconds}, &parts)) {
        (void)strftime(text, sizeof text, "%Y-%m-%dT%H:%M:%SZ", &parts);
    }
    return json_string(text);
}

json_t *ica_json_integers(const int64_t numbers[], size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&list, json_integer(numbers[i]));
    }
    return list;
}

json_t *ica_json_floats(const float numbers[], size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&list, json_real((double)numbers[i]));
    }
    return list;
}

json_t *ica_json_words(char *const words[], size_t n)
{
    json_t *list = json_array();
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&list, json_string(words[i]));
    }
    return list;
}

json_t *ica_json_bit_names(const struct ica_choice *choices, unsigned bits)
{
    json_t *names = json_array();
    for (; choices->name; choices++) {
        if (bits & (unsigned)choices->value) {
            ica_json_add(&names, json_string(choices->name));
        }
    }
    return names;
}
