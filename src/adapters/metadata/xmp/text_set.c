/* SPDX-License-Identifier: Apache-2.0 */
/* A set of strings in insertion order, such as the keywords of one photo. */
#include "adapters/metadata/xmp/text_set.h"

#include <string.h>

void ica_text_set_clear(struct ica_text_set *set)
{
    set->n = 0;
    ica_buffer_clear(&set->bytes);
}

const char *ica_text_set_next(const struct ica_text_set *set, const char *text)
{
    const char *begin = (const char *)set->bytes.data;
    const char *next = text ? text + strlen(text) + 1 : begin;
    return next && next < begin + set->bytes.size ? next : NULL;
}

bool ica_text_set_has(const struct ica_text_set *set, const char *text, size_t size)
{
    const char *item = NULL;
    while ((item = ica_text_set_next(set, item))) {
        if (strlen(item) == size && memcmp(item, text, size) == 0) {
            return true;
        }
    }
    return false;
}

enum ica_status ica_text_set_add(struct ica_text_set *set, const char *text, size_t size,
                                 struct ica_error *err)
{
    if (size == 0 || ica_text_set_has(set, text, size)) {
        return ICA_OK;
    }
    size_t before = set->bytes.size;
    set->bytes.max_bytes = ICA_MAX_TEXT_SET_BYTES;
    enum ica_status status = ica_buffer_append(&set->bytes, text, size, err);
    if (!status && (status = ica_buffer_append(&set->bytes, "", 1, err))) {
        set->bytes.size = before;
    }
    set->n += !status;
    return status;
}

bool ica_text_set_equals(const struct ica_text_set *set, const struct ica_text_set *other)
{
    const char *item = NULL;
    bool is_equal = set->n == other->n;
    while (is_equal && (item = ica_text_set_next(set, item))) {
        is_equal = ica_text_set_has(other, item, strlen(item));
    }
    return is_equal;
}
