/* SPDX-License-Identifier: Apache-2.0 */
#include "base/text.h"

#include <stdlib.h>

#include "base/memory.h"

enum ica_status ica_text_list_add(struct ica_text_list *list, const char *text,
                                  struct ica_error *err)
{
    char *copy = ica_text_copy(text);
    if (!copy || !ICA_RESERVE(list->items, list->capacity, list->n + 1)) {
        free(copy);
        return ica_error_nomem(err, "a list");
    }
    list->items[list->n++] = copy;
    return ICA_OK;
}

void ica_text_list_clear(struct ica_text_list *list)
{
    ica_texts_free(list->items, list->n);
    *list = (struct ica_text_list){0};
}
