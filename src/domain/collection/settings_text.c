/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and writes settings of the form "strategy=kmeans&clusters=12", escaping "%" and "&". */
#include "domain/collection/settings_text.h"

#include <string.h>

enum ica_status ica_settings_text_add(struct ica_buffer *settings, const char *name,
                                      const char *value, struct ica_error *err)
{
    enum ica_status status =
        strpbrk(name, "&=")
            ? ica_error_set(err, ICA_EINVALID, "Unknown grouping option.")
            : ica_buffer_printf(settings, err, "%s%s=", settings->size ? "&" : "", name);
    for (; *value && !status; value++) {
        status = strchr("%&", *value) ? ica_buffer_printf(settings, err, "%%%X", (unsigned)*value)
                                      : ica_buffer_append(settings, value, 1, err);
    }
    return status;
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
