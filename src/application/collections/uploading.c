/* SPDX-License-Identifier: Apache-2.0 */
/* Adds uploaded files to a collection. */
#include "application/collections/optimistic_change.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/memory.h"
#include "base/text.h"

#define MAX_TEXTS 3

struct sending {
    struct ica_change_maker base;
    const struct ica_uploaded_file *files;
    size_t n;
    int64_t *numbers;
    struct ica_image_entry *entries; /* owned while a change is made */
    char **texts; /* strings for entries of known images, MAX_TEXTS each; owned like `entries` */
    size_t n_texts;
};

static bool is_image_of(const struct ica_collection_image *image,
                        const struct ica_uploaded_file *file)
{
    return image->size_bytes == file->size_bytes && strcmp(image->sha256, file->sha256) == 0 &&
           strcmp(image->path, file->name) == 0;
}

static struct ica_image_entry new_entry(const struct ica_uploaded_file *file, int64_t number)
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

/* One upload that is being added to the change. */
struct arrival {
    struct sending *sending;
    const struct ica_uploaded_file *file;
    struct ica_collection_change *change;
    int64_t number; /* image number; 0 until found */
};

static const char *keep_text(struct sending *sending, const char *text, bool *good)
{
    char *copy = sending->texts[sending->n_texts++] = text ? ica_text_copy(text) : NULL;
    *good &= copy || !text;
    return copy;
}

/* A known image changes only if the file brings another sidecar. */
static enum ica_status match_known(void *context, const struct ica_collection_image *image,
                                   const struct ica_assignment *assignment, struct ica_error *err)
{
    struct arrival *arrival = context;
    const struct ica_uploaded_file *file = arrival->file;
    bool good = true;
    if (arrival->number || !is_image_of(image, file)) {
        return ICA_OK;
    }
    arrival->number = assignment->image;
    if (*file->sidecar.sha256 && strcmp(image->sidecar.sha256, file->sidecar.sha256) != 0) {
        struct ica_collection_image *copy =
            &arrival->sending->entries[arrival->change->n_images++].image;
        *copy = *image;
        copy->path = file->name;
        copy->sidecar = file->sidecar;
        copy->problem = keep_text(arrival->sending, image->problem, &good);
        copy->notes = keep_text(arrival->sending, image->notes, &good);
        copy->tags = keep_text(arrival->sending, image->tags, &good);
    }
    return good ? ICA_OK : ica_error_nomem(err, "the images");
}

/* Add the file to the change, unless the change or the collection already has it unchanged. */
static enum ica_status add_file(struct arrival *arrival, struct ica_collection_queries *queries,
                                struct ica_error *err)
{
    const struct ica_uploaded_file *file = arrival->file;
    struct ica_collection_change *change = arrival->change;
    const struct ica_image_query query = {.filter.sha256 = file->sha256, .limit = SIZE_MAX};
    for (size_t i = 0; i < change->n_images; i++) {
        struct ica_collection_image *image = &arrival->sending->entries[i].image;
        if (is_image_of(image, file)) {
            image->sidecar = *file->sidecar.sha256 ? file->sidecar : image->sidecar;
            arrival->number = image->number;
            return ICA_OK;
        }
    }
    enum ica_status status = queries->ops->images(queries, &query, match_known, arrival, err);
    if (!status && !arrival->number) {
        arrival->number = change->next_image++;
        arrival->sending->entries[change->n_images++] = new_entry(file, arrival->number);
    }
    return status;
}

static enum ica_status make_entries(struct ica_change_maker *base,
                                    struct ica_collection_queries *queries,
                                    struct ica_collection_change *change, struct ica_error *err)
{
    struct sending *sending = (struct sending *)base;
    const struct ica_collection *collection = &queries->reader.collection;
    enum ica_status status = ICA_OK;
    if (*collection->folder) {
        return ica_error_set(
            err, ICA_EINVALID,
            "This collection mirrors the folder %.200s: copy the images there instead.",
            collection->folder);
    }
    sending->entries = ica_array_new(sending->n, sizeof *sending->entries);
    sending->texts = ica_array_new(MAX_TEXTS * sending->n, sizeof *sending->texts);
    if (!sending->entries || !sending->texts) {
        return ica_error_nomem(err, "the images");
    }
    change->images = sending->entries;
    change->next_image = collection->next_image;
    for (size_t i = 0; i < sending->n && !status; i++) {
        struct arrival arrival = {sending, &sending->files[i], change, 0};
        status = add_file(&arrival, queries, err);
        sending->numbers[i] = arrival.number;
    }
    size_t n_new = (size_t)(change->next_image - collection->next_image);
    return !status && collection->n_images + n_new > ICA_MAX_COLLECTION_IMAGES
               ? ica_error_set(err, ICA_EINVALID, "A collection can have at most %d images.",
                               ICA_MAX_COLLECTION_IMAGES)
               : status;
}

static void clear_entries(struct ica_change_maker *base)
{
    struct sending *sending = (struct sending *)base;
    while (sending->n_texts > 0) {
        free(sending->texts[--sending->n_texts]);
    }
    free((void *)sending->texts);
    sending->texts = NULL;
    free(sending->entries);
    sending->entries = NULL;
}

enum ica_status ica_collections_upload(struct ica_collections *self, const char *id,
                                       const struct ica_uploaded_file files[], size_t n,
                                       int64_t numbers[], struct ica_error *err)
{
    struct sending sending = {
        .base = {.make = make_entries, .clear = clear_entries},
        .files = files,
        .n = n,
        .numbers = numbers,
    };
    return ica_optimistic_change(self, id, 0, &sending.base, err);
}
