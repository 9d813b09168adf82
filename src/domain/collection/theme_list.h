/* SPDX-License-Identifier: Apache-2.0 */
/* The themes (parent categories) of a grouping, collected from its groups. */
#ifndef ICA_DOMAIN_COLLECTION_THEME_LIST_H
#define ICA_DOMAIN_COLLECTION_THEME_LIST_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct ica_collection_theme {
    char *name; /* owned */
    size_t n_images;
    int64_t *groups; /* owned; ids in insertion order */
    size_t n_groups;
    size_t capacity;
};

/* Starts all zero. */
struct ica_theme_list {
    struct ica_collection_theme *items;
    size_t n;
    size_t capacity;
};

/* Add a group to `theme`; does nothing if that is NULL. ICA_ENOMEM. */
enum ica_status ica_theme_list_add(struct ica_theme_list *list, const char *theme, int64_t group,
                                   size_t n_images, struct ica_error *err) ICA_MUST_CHECK;

/* The largest first, but "Other photos" last. */
void ica_theme_list_sort(struct ica_theme_list *list);

void ica_theme_list_clear(struct ica_theme_list *list);

#endif
