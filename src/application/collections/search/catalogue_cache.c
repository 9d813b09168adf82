/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the searchable metadata of a collection between searches. */
#include "application/collections/search/catalogue_cache.h"

#include <stdlib.h>

void ica_shared_catalogue_release(struct ica_shared_catalogue *catalogue)
{
    if (catalogue && atomic_fetch_sub(&catalogue->n_references, 1) == 1) {
        ica_search_catalogue_clear(&catalogue->catalogue);
        free(catalogue->numbers.items);
        free(catalogue);
    }
}

static enum ica_status add_image(void *context, const struct ica_collection_image *image,
                                 struct ica_error *err)
{
    struct ica_shared_catalogue *shared = context;
    if (image->problem) {
        return ICA_OK;
    }
    enum ica_status status = ica_number_list_add(&shared->numbers, image->number, err);
    return status ? status
                  : ica_search_catalogue_add(&shared->catalogue, image->path, image->notes,
                                             &image->info, err);
}

enum ica_status ica_catalogue_cache_refresh(struct ica_catalogue_cache *cache,
                                            struct ica_collection_reader *reader,
                                            struct ica_error *err)
{
    const struct ica_collection *now = &reader->collection;
    if (cache->last && ica_collection_has_same_images(&cache->last->collection, now)) {
        return ICA_OK;
    }
    ica_shared_catalogue_release(cache->last);
    struct ica_shared_catalogue *shared = cache->last = calloc(1, sizeof *shared);
    if (!shared) {
        return ica_error_nomem(err, "the labels of the images");
    }
    atomic_init(&shared->n_references, 1);
    ica_search_catalogue_init(&shared->catalogue);
    enum ica_status status = reader->ops->images(reader, add_image, shared, err);
    if (!status) {
        shared->collection = *now;
    }
    return status;
}
