/* SPDX-License-Identifier: Apache-2.0 */
/* The text in which a grouping's options are stored: "strategy=kmeans&clusters=12". In a value, "%"
 * is written as "%25" and "&" as "%26". */
#ifndef ICA_DOMAIN_COLLECTION_SETTINGS_TEXT_H
#define ICA_DOMAIN_COLLECTION_SETTINGS_TEXT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/option.h"

/* Bytes. There is room for a list in which every character is escaped. */
#define ICA_MAX_GROUPING_SETTINGS (1000 + 3 * ICA_MAX_OPTION_LIST)

/* Append an option. False, and nothing is appended, if it does not fit or `name` has "&" or "=". */
bool ica_settings_text_add(char settings[ICA_MAX_GROUPING_SETTINGS + 1], const char *name,
                           const char *value);

/* Split the next option off `*rest`, in place, as strsep() does. Returns its name, or NULL at the
 * end. */
const char *ica_settings_text_next(char **rest, const char **value);

/* Copy the value of an option, cut at `size`; "" if the option is not there. */
void ica_settings_text_get(const char *settings, const char *name, char *value, size_t size);

#endif
