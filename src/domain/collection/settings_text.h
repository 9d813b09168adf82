/* SPDX-License-Identifier: Apache-2.0 */
/* The text in which a grouping's options are stored: "strategy=kmeans&clusters=12". In a value, "%"
 * is written as "%25" and "&" as "%26". */
#ifndef ICA_DOMAIN_COLLECTION_SETTINGS_TEXT_H
#define ICA_DOMAIN_COLLECTION_SETTINGS_TEXT_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/option.h"

#define ICA_MAX_VOCABULARY_BYTES ((size_t)1 << 20)

/* Bytes. There is room for lists in which every character is escaped. */
#define ICA_MAX_GROUPING_SETTINGS (1000 + 3 * (ICA_MAX_OPTION_LIST + ICA_MAX_VOCABULARY_BYTES))

/* Append an option. Fails with ICA_EINVALID if `name` has "&" or "=", and like ica_buffer_append().
 */
enum ica_status ica_settings_text_add(struct ica_buffer *settings, const char *name,
                                      const char *value, struct ica_error *err) ICA_MUST_CHECK;

/* Split the next option off `*rest`, in place, as strsep() does. Returns its name, or NULL at the
 * end. */
const char *ica_settings_text_next(char **rest, const char **value);

/* Copy the value of an option, cut at `size`; "" if the option is not there. */
void ica_settings_text_get(const char *settings, const char *name, char *value, size_t size);

#endif
