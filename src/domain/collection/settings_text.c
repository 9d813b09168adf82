/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes settings of the form "strategy=kmeans&clusters=12", escaping "%" and "&". */
#include "domain/collection/settings_text.h"

#include <stdio.h>
#include <string.h>

bool ica_settings_text_add(char settings[ICA_MAX_GROUPING_SETTINGS + 1], const char *name,
                           const char *value)
{
    const size_t size = ICA_MAX_GROUPING_SETTINGS + 1;
    const size_t before = strlen(settings);
    size_t used = before;
    used += (size_t)snprintf(settings + used, size - used, "%s%s=", used ? "&" : "", name);
    for (; *value && used < size; value++) {
        used += (size_t)(strchr("%&", *value)
                             ? snprintf(settings + used, size - used, "%%%X", (unsigned)*value)
                             : snprintf(settings + used, size - used, "%c", *value));
    }
    bool is_added = used < size && !strpbrk(name, "&=");
    settings[is_added ? used : before] = 0;
    return is_added;
}

/* Copy the value that begins at `from`. `to` may be the same place. */
static void unescape(const char *from, char *to, size_t size)
{
    for (; *from && *from != '&' && size > 1; size--) {
        bool is_ampersand = strncmp(from, "%26", 3) == 0;
        size_t length = is_ampersand || strncmp(from, "%25", 3) == 0 ? 3 : 1;
        *to++ = (char)(is_ampersand ? '&' : *from);
        from += length;
    }
    *to = 0;
}

const char *ica_settings_text_next(char **rest, const char **value)
{
    if (!*rest || !**rest) {
        return NULL;
    }
    char *text = strsep(rest, "&");
    const char *name = strsep(&text, "=");
    if (text) {
        unescape(text, text, strlen(text) + 1);
    }
    *value = text ? text : "";
    return name;
}

void ica_settings_text_get(const char *settings, const char *name, char *value, size_t size)
{
    size_t length = strlen(name);
    *value = 0;
    for (const char *at = settings; *at; at += *at == '&') {
        if (strncmp(at, name, length) == 0 && at[length] == '=') {
            unescape(at + length + 1, value, size);
        }
        at += strcspn(at, "&");
    }
}
