/* SPDX-License-Identifier: Apache-2.0 */
#include "support/json/settings_json.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

json_t *ica_json_settings(const char *settings)
{
    json_t *json = json_object();
    char *text = ica_text_copy(settings);
    char *rest = text;
    for (const char *name, *value; json && (name = ica_settings_text_next(&rest, &value));) {
        (void)json_object_set_new(json, name, json_string(value));
    }
    free(text);
    return json;
}

/* The last item ends with a line break too, so that a single one may contain commas. */
static bool write_list(const json_t *array, char text[ICA_MAX_OPTION_LIST])
{
    size_t used = 0;
    text[0] = 0;
    for (size_t i = 0; i < json_array_size(array) && used < ICA_MAX_OPTION_LIST; i++) {
        const char *item = json_string_value(json_array_get(array, i));
        if (!item || strchr(item, '\n')) {
            return false;
        }
        used += (size_t)snprintf(text + used, ICA_MAX_OPTION_LIST - used, "%s\n", item);
    }
    return used < ICA_MAX_OPTION_LIST;
}

/* The value as option text, using `room` as storage if needed; NULL if it has no text form. */
static const char *value_text(const json_t *value, char room[ICA_MAX_OPTION_LIST])
{
    if (json_is_array(value)) {
        return write_list(value, room) ? room : NULL;
    }
    if (json_is_integer(value)) {
        (void)snprintf(room, ICA_MAX_OPTION_LIST, "%lld", (long long)json_integer_value(value));
        return room;
    }
    if (json_is_real(value)) {
        (void)snprintf(room, ICA_MAX_OPTION_LIST, "%.15g", json_real_value(value));
        return room;
    }
    return json_is_boolean(value) ? (json_is_true(value) ? "true" : "false")
                                  : json_string_value(value);
}

bool ica_json_settings_text(const json_t *object, char settings[ICA_MAX_GROUPING_SETTINGS + 1])
{
    const char *name;
    json_t *value;
    settings[0] = 0;
    json_object_foreach((json_t *)(uintptr_t)object, name, value)
    {
        char room[ICA_MAX_OPTION_LIST];
        const char *text = value_text(value, room);
        if (!text || (json_is_array(value) && strcmp(name, "into") != 0) ||
            !ica_settings_text_add(settings, name, text)) {
            return false;
        }
    }
    return true;
}
