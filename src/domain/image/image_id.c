/* SPDX-License-Identifier: Apache-2.0 */
/* Ids of the images of one run. */
#include "domain/image/image_id.h"

#include <search.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/order.h"
#include "base/text.h"

/* Compares like a text, because that is its first member. */
struct given_id {
    char *id;      /* owned */
    size_t number; /* last number tried for another image of this name */
};

static struct given_id *find(const struct ica_image_ids *ids, const char *id)
{
    struct given_id **found = tfind((const void *)&id, &ids->tree, ica_compare_texts);
    return found ? *found : NULL;
}

static void free_entry(void *entry)
{
    free(((struct given_id *)entry)->id);
    free(entry);
}

/* False if out of memory. */
static bool remember(struct ica_image_ids *ids, const char *id)
{
    struct given_id *entry = calloc(1, sizeof *entry);
    if (!entry) {
        return false;
    }
    entry->id = ica_text_copy(id);
    if (!entry->id || !tsearch(entry, &ids->tree, ica_compare_texts)) {
        free_entry(entry);
        return false;
    }
    return true;
}

void ica_image_ids_clear(struct ica_image_ids *ids)
{
    tdestroy(ids->tree, free_entry);
    *ids = (struct ica_image_ids){0};
}

/* "photo.jpg", 2 -> "photo (2).jpg"; the extension is what follows the last dot of the last path
 * component, if that dot is not its first character. Owned. */
static char *numbered(const char *name, size_t number)
{
    size_t stem = ica_path_stem_length(name);
    char *text;
    return asprintf(&text, "%.*s (%zu)%s", (int)stem, name, number, name + stem) < 0 ? NULL : text;
}

/* A copy of `base`, or its first numbered form that is free. Owned; NULL when memory is short. */
static char *free_id(struct ica_image_ids *ids, const char *base)
{
    struct given_id *same = find(ids, base);
    if (!same) {
        return ica_text_copy(base);
    }
    /* Counting on from the last number keeps many images of one name cheap. */
    size_t number = same->number ? same->number : 1;
    char *id = NULL;
    do {
        free(id);
        id = numbered(base, ++number);
    } while (id && find(ids, id));
    same->number = number;
    return id;
}

char *ica_image_ids_add(struct ica_image_ids *ids, const char *name, size_t size)
{
    char *base = !size            ? ica_text_copy("image")
                 : ids->are_lines ? ica_text_copy_utf8(name, size)
                                  : ica_text_copy_exact(name, size);
    char *id = base ? free_id(ids, base) : NULL;
    free(base);
    if (id && !remember(ids, id)) {
        free(id);
        return NULL;
    }
    return id;
}
