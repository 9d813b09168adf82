/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the dates of a collection's photos until its images change. */
#include "application/collections/date_cache.h"

static enum ica_status add_image(void *dates, const struct ica_collection_image *image,
                                 struct ica_error *err)
{
    return image->problem
               ? ICA_OK
               : ica_photo_dates_add(dates, image->number, image->path, &image->info, err);
}

enum ica_status ica_date_cache_use(struct ica_date_cache *cache,
                                   struct ica_collection_reader *reader, ica_use_dates *use,
                                   void *context, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&cache->mutex);
    if (!ica_collection_has_same_images(&cache->collection, &reader->collection)) {
        ica_photo_dates_clear(&cache->dates);
        status = reader->ops->images(reader, add_image, &cache->dates, err);
        status = status ? status : ica_photo_dates_infer(&cache->dates, err);
        cache->collection = status ? (struct ica_collection){0} : reader->collection;
    }
    status = status ? status : use(context, &cache->dates, err);
    (void)pthread_mutex_unlock(&cache->mutex);
    return status;
}
