/* SPDX-License-Identifier: Apache-2.0 */
/* The dates of the photos of the collections that needed them last. Inferring one date reads all
 * images, which a page of a list cannot afford each time. */
#ifndef ICA_APPLICATION_COLLECTIONS_DATE_CACHE_H
#define ICA_APPLICATION_COLLECTIONS_DATE_CACHE_H

#include <pthread.h>

#include "domain/events/photo_dates.h"
#include "ports/collection_reader.h"

#define ICA_DATED_COLLECTIONS 16

struct ica_date_cache {
    pthread_mutex_t mutex; /* guards `owners` and `next` */
    char owners[ICA_DATED_COLLECTIONS][ICA_COLLECTION_ID_SIZE];
    size_t next; /* the slot that a further collection takes */
    struct ica_date_slot {
        pthread_mutex_t mutex;
        struct ica_collection collection; /* its state when the dates were read */
        struct ica_photo_dates dates;     /* by image number */
    } slots[ICA_DATED_COLLECTIONS];
};

/* `cache` is all zero before. */
void ica_date_cache_init(struct ica_date_cache *cache);
void ica_date_cache_clear(struct ica_date_cache *cache);

typedef enum ica_status ica_use_dates(void *context, const struct ica_photo_dates *dates,
                                      struct ica_error *err);

/* Call `use` with the dates of the reader's collection; its other readers wait meanwhile. Fails
 * like `use` or the store, or with ICA_ENOMEM. */
enum ica_status ica_date_cache_use(struct ica_date_cache *cache,
                                   struct ica_collection_reader *reader, ica_use_dates *use,
                                   void *context, struct ica_error *err) ICA_MUST_CHECK;

#endif
