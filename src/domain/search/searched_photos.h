/* SPDX-License-Identifier: Apache-2.0 */
/* When and where the images of a search were taken. */
#ifndef ICA_DOMAIN_SEARCH_SEARCHED_PHOTOS_H
#define ICA_DOMAIN_SEARCH_SEARCHED_PHOTOS_H

#include "base/error.h"
#include "domain/image/image.h"
#include "domain/image/photo_date.h"
#include "domain/places/gazetteer.h"
#include "domain/search/date_span.h"

#define ICA_UNDATED INT64_MAX

struct ica_searched_photo {
    int64_t id;     /* chosen by the caller */
    int64_t time_s; /* by the camera's clock; or ICA_UNDATED */
    double latitude;
    double longitude;
    enum ica_date_precision precision;
    bool has_position;
    bool has_capture_time; /* not a date from a file name or a scan */
    /* Set by ica_searched_photos_prepare(): */
    enum ica_hemisphere hemisphere;
    uint32_t places[ICA_MAX_PLACES_AT]; /* like the ids of an ica_location */
};

/* Starts all zero. */
struct ica_searched_photos {
    struct ica_searched_photo *items; /* owned */
    size_t n;
    size_t capacity;
    size_t n_dated;
    size_t n_positioned;
    bool is_prepared;
};

/* ICA_ENOMEM. */
enum ica_status ica_searched_photos_add(struct ica_searched_photos *photos, int64_t id,
                                        const struct ica_image_info *info,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* After the last photo was added: sort them by date, undated ones last, and look up their places.
 * Later calls do nothing.
 *
 * A photo without a position, as from a second camera, gets the place of one taken within an hour,
 * or the place that the photos before and after it share, if both are within twelve hours. Its
 * hemisphere is otherwise that of most photos. */
void ica_searched_photos_prepare(struct ica_searched_photos *photos);

void ica_searched_photos_clear(struct ica_searched_photos *photos);

#endif
