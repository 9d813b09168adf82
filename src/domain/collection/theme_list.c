/* SPDX-License-Identifier: Apache-2.0 */
/* Collects and sorts the themes (parent categories) of a grouping's groups. */
#include "domain/collection/theme_list.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/collection.h"
#include "domain/themes/contents.h"

/* NULL when out of memory. */
static struct ica_collection_theme *find_or_append(struct ica_theme_list *list, const char *name)
{
    for (size_t i = 0; i < list->n; i++) {
        if (strcmp(list->items[i].name, name) == 0) {
            return &list->items[i];
        }
    }
    char *copy = ica_text_copy(name);
    if (!copy || !ICA_RESERVE(list->items, list->capacity, list->n + 1)) {
        free(copy);
        return NULL;
    }
    list->items[list->n] = (struct ica_collection_theme){.name = copy};
    return &list->items[list->n++];
}

enum ica_status ica_theme_list_add(struct ica_theme_list *list, const char *theme, int64_t group,
                                   size_t n_images, struct ica_error *err)
{
    if (!theme) {
        return ICA_OK;
    }
    struct ica_collection_theme *item = find_or_append(list, theme);
    if (!item || !ICA_RESERVE(item->groups, item->capacity, item->n_groups + 1)) {
        return ica_error_nomem(err, "the themes");
    }
    item->groups[item->n_groups++] = group;
    item->n_images += n_images;
    return ICA_OK;
}

/* Ties go by group and not by name, so that renaming a theme does not move it. */
static int compare_themes(const void *left, const void *right)
{
    const struct ica_collection_theme *a = left;
    const struct ica_collection_theme *b = right;
    int order = (int)ica_theme_is_other(a->name) - (int)ica_theme_is_other(b->name);
    if (order == 0 && a->n_images != b->n_images) {
        order = a->n_images > b->n_images ? -1 : 1;
    }
    return order ? order : ica_number_compare(a->groups, b->groups);
}

void ica_theme_list_sort(struct ica_theme_list *list)
{
    if (list->n > 0) {
        qsort(list->items, list->n, sizeof *list->items, compare_themes);
    }
}

void ica_theme_list_clear(struct ica_theme_list *list)
{
    for (size_t i = 0; i < list->n; i++) {
        free(list->items[i].name);
        free(list->items[i].groups);
    }
    free(list->items);
    *list = (struct ica_theme_list){0};
}
