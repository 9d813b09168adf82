/* SPDX-License-Identifier: Apache-2.0 */
/* Files that are sent to a collection. */
#include "application/collections/snapshot_change.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/memory.h"

struct sending {
    struct ica_change_maker base;
    const struct ica_sent_file *files;
    size_t n;
    int64_t *numbers;
    struct ica_image_entry *entries; /* owned while a change is made */
};

static bool is_image_of(const struct ica_collection_image *image, const struct ica_sent_file *file)
{
    return image->size_bytes == file->size_bytes && strcmp(image->sha256, file->sha256) == 0 &&
           strcmp(image->path, file->name) == 0;
}

static struct ica_image_entry new_entry(const struct ica_sent_file *file, int64_t number)
{
    struct timespec now;
    (void)clock_gettime(CLOCK_REALTIME, &now);
    struct ica_image_entry entry = {
        .is_new = true,
        .image =
            {
                .number = number,
                .path = file->name,
                .size_bytes = file->size_bytes,
                .mtime_ns = now.tv_sec * INT64_C(1000000000) + now.tv_nsec,
                .info = {.format = "", .orientation = ICA_ORIENTATION_UPRIGHT},
                .tags = "",
                .sidecar = file->sidecar,
            },
    };
    memcpy(entry.image.sha256, file->sha256, sizeof entry.image.sha256);
    return entry;
}

/* Add the file to the change, unless that or the snapshot has it as it is. Returns its number. */
static int64_t add_file(struct sending *sending, const struct ica_snapshot *snapshot,
                        const struct ica_sent_file *file, struct ica_collection_change *change)
{
    bool has_sidecar = *file->sidecar.sha256;
    for (size_t i = 0; i < change->n_images; i++) {
        struct ica_collection_image *image = &sending->entries[i].image;
        if (is_image_of(image, file)) {
            image->sidecar = has_sidecar ? file->sidecar : image->sidecar;
            return image->number;
        }
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        const struct ica_collection_image *image = &snapshot->images->items[i];
        if (!is_image_of(image, file)) {
            continue;
        }
        if (has_sidecar && strcmp(image->sidecar.sha256, file->sidecar.sha256) != 0) {
            sending->entries[change->n_images].image = *image;
            sending->entries[change->n_images++].image.sidecar = file->sidecar;
        }
        return image->number;
    }
    sending->entries[change->n_images++] = new_entry(file, change->next_image);
    return change->next_image++;
}

static enum ica_status make_entries(struct ica_change_maker *base,
                                    const struct ica_snapshot *snapshot,
                                    struct ica_collection_change *change, struct ica_error *err)
{
    struct sending *sending = (struct sending *)base;
    if (*snapshot->collection.folder) {
        return ica_error_set(err, ICA_EINVALID,
                             "This collection is the folder %.200s: put the images there.",
                             snapshot->collection.folder);
    }
    sending->entries = ica_array_new(sending->n, sizeof *sending->entries);
    if (!sending->entries) {
        return ica_error_nomem(err, "the images");
    }
    change->images = sending->entries;
    change->next_image = snapshot->collection.next_image;
    for (size_t i = 0; i < sending->n; i++) {
        sending->numbers[i] = add_file(sending, snapshot, &sending->files[i], change);
    }
    size_t n_new = (size_t)(change->next_image - snapshot->collection.next_image);
    return snapshot->images->n + n_new > ICA_MAX_COLLECTION_IMAGES
               ? ica_error_set(err, ICA_EINVALID, "A collection has up to %d images.",
                               ICA_MAX_COLLECTION_IMAGES)
               : ICA_OK;
}

static void clear_entries(struct ica_change_maker *base)
{
    struct sending *sending = (struct sending *)base;
    free(sending->entries);
    sending->entries = NULL;
}

enum ica_status ica_collections_send(struct ica_collections *self, const char *id,
                                     const struct ica_sent_file files[], size_t n,
                                     int64_t numbers[], struct ica_error *err)
{
    struct sending sending = {
        .base = {.make = make_entries, .clear = clear_entries},
        .files = files,
        .n = n,
        .numbers = numbers,
    };
    return ica_snapshot_change(self, id, 0, &sending.base, err);
}
