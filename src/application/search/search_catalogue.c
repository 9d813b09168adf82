/* SPDX-License-Identifier: Apache-2.0 */
/* The searchable metadata of images: dates, positions and labels (folders, file names, captions,
 * keywords). Labels are normalised (folded) and interned in a hash table. */
#include "application/search/search_catalogue.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fnv.h"
#include "base/memory.h"
#include "domain/image/photo_notes.h"
#include "domain/search/folded_text.h"

#define MAX_TEXT_BYTES ((size_t)1 << 31)
#define MIN_SLOTS      1024

void ica_search_catalogue_init(struct ica_search_catalogue *self)
{
    *self = (struct ica_search_catalogue){0};
    ica_buffer_init(&self->texts, MAX_TEXT_BYTES);
    (void)pthread_mutex_init(&self->mutex, NULL);
}

/* The slot that has the label, or the free one for it. */
static uint32_t *find_slot(const struct ica_search_catalogue *self, const char *text, size_t size)
{
    const char *texts = ica_buffer_text(&self->texts);
    for (size_t at = ica_fnv(text, size);; at++) {
        uint32_t *slot = &self->slots[at & (self->n_slots - 1)];
        const char *known = *slot ? texts + self->starts[*slot - 1] : NULL;
        if (!known || (strncmp(known, text, size) == 0 && known[size] == 0)) {
            return slot;
        }
    }
}

static bool grow_slots(struct ica_search_catalogue *self)
{
    free(self->slots);
    self->n_slots = self->n_slots ? 4 * self->n_slots : MIN_SLOTS;
    self->slots = ica_array_new(self->n_slots, sizeof *self->slots);
    for (size_t i = 0; i < self->n_labels && self->slots; i++) {
        const char *text = ica_buffer_text(&self->texts) + self->starts[i];
        *find_slot(self, text, strlen(text)) = (uint32_t)i + 1;
    }
    return self->slots != NULL;
}

/* The label's index plus one; 0 if out of memory. */
static uint32_t intern(struct ica_search_catalogue *self, const char *text, size_t size)
{
    if (2 * self->n_labels >= self->n_slots && !grow_slots(self)) {
        return 0;
    }
    uint32_t *slot = find_slot(self, text, size);
    size_t start = self->texts.size;
    if (!*slot && ICA_RESERVE(self->starts, self->labels_capacity, self->n_labels + 1) &&
        !ica_buffer_append(&self->texts, text, size, NULL) &&
        !ica_buffer_append(&self->texts, "", 1, NULL)) {
        self->starts[self->n_labels++] = start;
        *slot = (uint32_t)self->n_labels;
    }
    return *slot;
}

/* Give the next row each of the labels in `list`. False if out of memory. */
static bool add_labels(struct ica_search_catalogue *self, const char *list, const char *separator)
{
    for (list += strspn(list, separator); *list; list += strspn(list, separator)) {
        char typed[ICA_MAX_FOLDED_LABEL];
        char folded[ICA_MAX_FOLDED_LABEL];
        size_t size = strcspn(list, separator);
        if (*separator == '\n' && ica_note_is_face(list)) { /* its name is a remark too */
            list += size;
            continue;
        }
        (void)snprintf(typed, sizeof typed, "%.*s", (int)size, list);
        uint32_t label = intern(self, folded, ica_text_fold(typed, folded, sizeof folded));
        if (!label || !ICA_RESERVE(self->uses, self->uses_capacity, self->n_uses + 1)) {
            return false;
        }
        self->uses[self->n_uses++] = (struct ica_label_use){(uint32_t)self->n_rows, label - 1};
        list += size;
    }
    return true;
}

enum ica_status ica_search_catalogue_add(struct ica_search_catalogue *self, const char *path,
                                         const char *notes, const struct ica_image_info *info,
                                         struct ica_error *err)
{
    return add_labels(self, path, "/") && add_labels(self, notes ? notes : "", "\n")
               ? ica_searched_photos_add(&self->photos, (int64_t)self->n_rows++, path, info, err)
               : ica_error_nomem(err, "the labels of the images");
}

enum ica_status ica_search_catalogue_photos(struct ica_search_catalogue *self,
                                            const struct ica_searched_photos **out,
                                            struct ica_error *err)
{
    (void)pthread_mutex_lock(&self->mutex);
    enum ica_status status = ica_searched_photos_prepare(&self->photos, err);
    (void)pthread_mutex_unlock(&self->mutex);
    *out = &self->photos;
    return status;
}

enum ica_status ica_search_catalogue_match(const struct ica_search_catalogue *self,
                                           const struct ica_label_query *query,
                                           struct ica_label_match matches[], struct ica_error *err)
{
    uint32_t *bits = ica_array_new(self->n_labels, sizeof *bits);
    if (!bits) {
        return ica_error_nomem(err, "a search");
    }
    for (size_t i = 0; i < self->n_labels; i++) {
        bits[i] = query->match(query->context, ica_buffer_text(&self->texts) + self->starts[i]);
    }
    for (size_t i = 0; i < self->n_uses; i++) {
        matches[self->uses[i].row].given |= bits[self->uses[i].label];
    }
    free(bits);
    return ICA_OK;
}

void ica_search_catalogue_clear(struct ica_search_catalogue *self)
{
    ica_buffer_clear(&self->texts);
    free(self->starts);
    free(self->uses);
    free(self->slots);
    ica_searched_photos_clear(&self->photos);
    (void)pthread_mutex_destroy(&self->mutex);
}
