/* SPDX-License-Identifier: Apache-2.0 */
#include "http/collections/settings_member.h"

#include <stdio.h>
#include <string.h>

#define MEMBER     "settings"
#define MAX_NUMBER 32

/* The value as one would type it; NULL if it is no single word or number. */
static const char *value_text(const json_t *value, char number[MAX_NUMBER])
{
    if (json_is_string(value) && !strpbrk(json_string_value(value), "&=")) {
        return json_string_value(value);
    }
    if (json_is_integer(value)) {
        (void)snprintf(number, MAX_NUMBER, "%lld", (long long)json_integer_value(value));
        return number;
    }
    if (json_is_real(value)) {
        (void)snprintf(number, MAX_NUMBER, "%.15g", json_real_value(value));
        return number;
    }
    return json_is_boolean(value) ? (json_is_true(value) ? "true" : "false") : NULL;
}

bool ica_http_member_settings(struct ica_http_members *members,
                              char settings[ICA_MAX_GROUPING_SETTINGS + 1])
{
    const json_t *object = ica_http_member_object(members, MEMBER);
    const char *name;
    json_t *value;
    size_t used = 0;
    settings[0] = 0;
    json_object_foreach((json_t *)(uintptr_t)object, name, value)
    {
        char number[MAX_NUMBER];
        const char *text = value_text(value, number);
        if (!text || strpbrk(name, "&=") ||
            used + strlen(name) + strlen(text) + 2 > ICA_MAX_GROUPING_SETTINGS) {
            ica_http_member_refuse(members, MEMBER,
                                   "an object whose values are strings or numbers");
            return false;
        }
        used += (size_t)snprintf(settings + used, ICA_MAX_GROUPING_SETTINGS + 1 - used, "%s%s=%s",
                                 used ? "&" : "", name, text);
    }
    return object != NULL;
}
