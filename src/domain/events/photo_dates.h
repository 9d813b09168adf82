/* SPDX-License-Identifier: Apache-2.0 */
/* The one date of each photo that every view uses: its own, or else the one that its album or
 * folder gives it (albums.h). That depends on the other photos, so all of them must be added. */
#ifndef ICA_DOMAIN_EVENTS_PHOTO_DATES_H
#define ICA_DOMAIN_EVENTS_PHOTO_DATES_H

#include "base/error.h"
#include "base/scratch.h"
#include "domain/events/capture.h"

/* Starts all zero; all is owned. The arrays are in the order in which the photos were added. */
struct ica_photo_dates {
    int64_t *ids;
    struct ica_capture *captures;
    char **paths; /* until the dates are inferred */
    size_t n;
    size_t n_inferred; /* photos without a date of their own that got one */
    size_t capacities[3];
    struct ica_scratch albums;
};

/* ICA_ENOMEM. */
enum ica_status ica_photo_dates_add(struct ica_photo_dates *self, int64_t id, const char *path,
                                    const struct ica_image_info *info,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Call once, after the last photo was added. ICA_ENOMEM. */
enum ica_status ica_photo_dates_infer(struct ica_photo_dates *self,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The ids must ascend. An unknown photo has no date. */
struct ica_capture ica_photo_dates_find(const struct ica_photo_dates *self, int64_t id);

void ica_photo_dates_clear(struct ica_photo_dates *self);

/* As much of the date as is known: "2016", "2016-10", "2016-10-23T05:30:44" or "". */
void ica_capture_write_date(const struct ica_capture *capture, char out[ICA_TAKEN_AT_SIZE]);

/* For ica_index_sort() over an array of captures: the oldest first, and undated ones last. */
int ica_captures_by_date(const void *captures, size_t a, size_t b);

#endif
