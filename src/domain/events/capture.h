/* SPDX-License-Identifier: Apache-2.0 */
/* When, where and with which camera an image was taken: what events are made from. */
#ifndef ICA_DOMAIN_EVENTS_CAPTURE_H
#define ICA_DOMAIN_EVENTS_CAPTURE_H

#include <stddef.h>
#include <stdint.h>

#include "domain/image/photo_date.h"

#define ICA_NO_EVENT   SIZE_MAX
#define ICA_RESET_DAYS 45 /* dates this soon after a clock's reset date are suspect */

struct ica_position {
    double latitude; /* degrees */
    double longitude;
};

/* All zero: nothing is known. */
struct ica_capture {
    bool has_date;
    bool has_time; /* false for a date alone, as in IMG-20250712-WA0001 */
    enum ica_date_precision precision;
    int n_later_years; /* how many more years a partial date covers: 9 in the folder "1980s" */
    bool has_offset;
    bool has_position;
    bool is_secondhand; /* a screenshot or a received picture: its date is not that of a shot */
    int32_t offset_s;   /* the clock's offset from UTC */
    int64_t clock_s;    /* what the camera's clock showed, as seconds since the epoch */
    struct ica_position position;
    uint64_t camera;               /* hash of the camera's name; 0 = unknown */
    const struct ica_album *album; /* borrowed; NULL unless ica_albums_find() sets it */
    size_t file_order;             /* orders equal dates that ica_albums_find() gave; else 0 */
};

struct ica_capture ica_capture_of(const struct ica_image_info *info);

/* A hash of the name of a camera or a file; 0 for an empty one. */
uint64_t ica_capture_hash(const char *name);

/* `clock_s`, or noon for a date without a time. */
int64_t ica_capture_time_s(const struct ica_capture *capture);

/* The offset from UTC of solar time at the capture's position. */
int32_t ica_capture_solar_offset_s(const struct ica_capture *capture);

/* Whether the date is in the first weeks of 1970, 1980 or 2000, where clocks restart. */
bool ica_capture_has_default_date(const struct ica_capture *capture);

/* Whether it has a date, and not that of a reset clock. Otherwise one may be inferred. */
bool ica_capture_is_dated(const struct ica_capture *capture);

/* A total order, by date first; 0 only for equal captures. */
int ica_capture_compare(const struct ica_capture *a, const struct ica_capture *b);

/* Great-circle distance. */
double ica_position_distance_km(struct ica_position a, struct ica_position b);

#endif
