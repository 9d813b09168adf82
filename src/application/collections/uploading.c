/* SPDX-License-Identifier: Apache-2.0 */
/* Adds uploaded files to a collection. */
#include "application/collections/optimistic_change.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/memory.h"
#include "base/text.h"

#define MAX_TEXTS 3

struct upload {
    struct ica_change_maker base;
    const struct ica_uploaded_file *files;
    size_t n;
    int64_t *numbers;
    int64_t
        first_new; /* the first number that the previous attempt gave out; 0 if there was none */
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
struct upload_item {
    struct upload *upload;
    const struct ica_uploaded_file *file;
    struct ica_collection_change *change;
    int64_t number; /* image number; 0 until found */
    bool is_absent; /* the collection is known to lack the file */
};

static const char *retain_string(struct upload *upload, const char *text, bool *ok)
{
    char *copy = upload->texts[upload->n_texts++] = text ? ica_text_copy(text) : NULL;
    *ok &= copy || !text;
    return copy;
}

/* A known image changes only if the file brings another sidecar. */
static enum ica_status match_known(void *context, const struct ica_collection_image *image,
                                   const struct ica_assignment *assignment, struct ica_error *err)
{
    struct upload_item *upload_item = context;
    const struct ica_uploaded_file *file = upload_item->file;
    bool ok = true;
    if (upload_item->number || !is_image_of(image, file)) {
        return ICA_OK;
    }
    upload_item->number = assignment->image;
    if (*file->sidecar.sha256 && strcmp(image->sidecar.sha256, file->sidecar.sha256) != 0) {
        struct ica_collection_image *copy =
            &upload_item->upload->entries[upload_item->change->n_images++].image;
        *copy = *image;
        copy->path = file->name;
        copy->sidecar = file->sidecar;
        copy->problem = retain_string(upload_item->upload, image->problem, &ok);
        copy->notes = retain_string(upload_item->upload, image->notes, &ok);
        copy->tags = retain_string(upload_item->upload, image->tags, &ok);
    }
    return ok ? ICA_OK : ica_error_nomem(err, "the images");
}

/* Add the file to the change, unless the change or the collection already has it unchanged. */
static enum ica_status add_file(struct upload_item *upload_item,
                                struct ica_collection_queries *queries, struct ica_error *err)
{
    const struct ica_uploaded_file *file = upload_item->file;
    struct ica_collection_change *change = upload_item->change;
    const struct ica_image_query query = {.filter.sha256 = file->sha256, .limit = SIZE_MAX};
    for (size_t i = 0; i < change->n_images; i++) {
        struct ica_collection_image *image = &upload_item->upload->entries[i].image;
        if (is_image_of(image, file)) {
            image->sidecar = *file->sidecar.sha256 ? file->sidecar : image->sidecar;
            upload_item->number = image->number;
            return ICA_OK;
        }
    }
    enum ica_status status =
        upload_item->is_absent
            ? ICA_OK
            : queries->ops->images(queries, &query, match_known, upload_item, err);
    if (!status && !upload_item->number) {
        upload_item->number = change->next_image++;
        upload_item->upload->entries[change->n_images++] = new_entry(file, upload_item->number);
    }
    return status;
}

/* A file that another client has added since the previous attempt must be looked up again. */
static enum ica_status forget_added(void *context, const struct ica_collection_image *image,
                                    const struct ica_assignment *assignment, struct ica_error *err)
{
    const struct upload *upload = context;
    (void)assignment;
    (void)err;
    for (size_t i = 0; i < upload->n; i++) {
        upload->numbers[i] = is_image_of(image, &upload->files[i]) ? 0 : upload->numbers[i];
    }
    return ICA_OK;
}

/* A retry reads only the images that were added meanwhile. With a query per file, a large upload
 * would lose every race against small ones. */
static enum ica_status make_entries(struct ica_change_maker *base,
                                    struct ica_collection_queries *queries,
                                    struct ica_collection_change *change, struct ica_error *err)
{
    struct upload *upload = (struct upload *)base;
    const struct ica_collection *collection = &queries->reader.collection;
    enum ica_status status = ICA_OK;
    if (*collection->folder) {
        return ica_error_set(
            err, ICA_EINVALID,
            "This collection mirrors the folder %.200s: copy the images there instead.",
            collection->folder);
    }
    upload->entries = ica_array_new(upload->n, sizeof *upload->entries);
    upload->texts = ica_array_new(MAX_TEXTS * upload->n, sizeof *upload->texts);
    if (!upload->entries || !upload->texts) {
        return ica_error_nomem(err, "the images");
    }
    change->images = upload->entries;
    change->next_image = collection->next_image;
    if (upload->first_new > 0) {
        const struct ica_image_query added = {.after = upload->first_new - 1, .limit = SIZE_MAX};
        status = queries->ops->images(queries, &added, forget_added, upload, err);
    }
    for (size_t i = 0; i < upload->n && !status; i++) {
        bool is_absent = upload->first_new > 0 && upload->numbers[i] >= upload->first_new;
        struct upload_item upload_item = {upload, &upload->files[i], change, 0, is_absent};
        status = add_file(&upload_item, queries, err);
        upload->numbers[i] = upload_item.number;
    }
    upload->first_new = collection->next_image;
    size_t n_new = (size_t)(change->next_image - collection->next_image);
    return !status && collection->n_images + n_new > ICA_MAX_COLLECTION_IMAGES
               ? ica_error_set(err, ICA_EINVALID, "A collection can have at most %d images.",
                               ICA_MAX_COLLECTION_IMAGES)
               : status;
}

static void clear_entries(struct ica_change_maker *base)
{
    struct upload *upload = (struct upload *)base;
    while (upload->n_texts > 0) {
        free(upload->texts[--upload->n_texts]);
    }
    free((void *)upload->texts);
    upload->texts = NULL;
    free(upload->entries);
    upload->entries = NULL;
}

enum ica_status ica_collections_upload(struct ica_collections *self, const char *id,
                                       const struct ica_uploaded_file files[], size_t n,
                                       int64_t numbers[], struct ica_error *err)
{
    struct upload upload = {
        .base = {.make = make_entries, .clear = clear_entries},
        .files = files,
        .n = n,
        .numbers = numbers,
    };
    enum ica_status status = ica_optimistic_change(self, id, 0, &upload.base, err);
    return status == ICA_ECONFLICT
               ? ica_error_set(err, ICA_EBUSY, "The collection is busy: send the images again.")
               : status;
}
