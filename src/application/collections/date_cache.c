/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the dates of a collection's photos until its images change. */
#include "application/collections/date_cache.h"

#include <string.h>

void ica_date_cache_init(struct ica_date_cache *cache)
{
    (void)pthread_mutex_init(&cache->mutex, NULL);
    for (size_t i = 0; i < ICA_DATED_COLLECTIONS; i++) {
        (void)pthread_mutex_init(&cache->slots[i].mutex, NULL);
    }
}

void ica_date_cache_clear(struct ica_date_cache *cache)
{
    (void)pthread_mutex_destroy(&cache->mutex);
    for (size_t i = 0; i < ICA_DATED_COLLECTIONS; i++) {
        (void)pthread_mutex_destroy(&cache->slots[i].mutex);
        ica_photo_dates_clear(&cache->slots[i].dates);
    }
}

static struct ica_date_slot *slot_of(struct ica_date_cache *cache,
                                     const struct ica_collection *collection)
{
    size_t i = 0;
    (void)pthread_mutex_lock(&cache->mutex);
    while (i < ICA_DATED_COLLECTIONS && strcmp(cache->owners[i], collection->id) != 0) {
        i++;
    }
    if (i == ICA_DATED_COLLECTIONS) {
        i = cache->next++ % ICA_DATED_COLLECTIONS;
        memcpy(cache->owners[i], collection->id, sizeof collection->id);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
    return &cache->slots[i];
}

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
    struct ica_date_slot *slot = slot_of(cache, &reader->collection);
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&slot->mutex);
    if (!ica_collection_has_same_images(&slot->collection, &reader->collection)) {
        ica_photo_dates_clear(&slot->dates);
        status = reader->ops->images(reader, add_image, &slot->dates, err);
        status = status ? status : ica_photo_dates_infer(&slot->dates, err);
        slot->collection = status ? (struct ica_collection){0} : reader->collection;
    }
    status = status ? status : use(context, &slot->dates, err);
    (void)pthread_mutex_unlock(&slot->mutex);
    return status;
}
