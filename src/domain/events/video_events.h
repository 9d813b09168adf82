/* SPDX-License-Identifier: Apache-2.0 */
/* Which event a video belongs to, by its date alone. */
#ifndef ICA_DOMAIN_EVENTS_VIDEO_EVENTS_H
#define ICA_DOMAIN_EVENTS_VIDEO_EVENTS_H

#include "domain/clustering/clustering.h"
#include "domain/events/capture.h"

struct ica_video_time {
    int64_t time_s; /* since the epoch; noon if only the day is known */
    bool has_time;
    bool is_utc;           /* otherwise local time */
    bool may_be_local;     /* Many cameras write local time where the format asks for UTC. */
    int32_t home_offset_s; /* UTC offset to assume where the photos do not reveal their time zone */
};

struct ica_video_matcher {
    struct ica_dated_photo *photos; /* owned; the dated ones, oldest first */
    size_t n;
};

/* The photos that videos are matched with. All borrowed. */
struct ica_event_photos {
    const struct ica_clustering *events;
    const struct ica_capture *captures; /* per row of `events` */
    /* photos of hidden events, whose videos must join no other event */
    const struct ica_capture *hidden;
    size_t n_hidden;
};

/* Fails with ICA_ENOMEM; clear `matcher` even then. */
enum ica_status ica_video_matcher_init(struct ica_video_matcher *matcher,
                                       const struct ica_event_photos *photos,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* The cluster that has photos just before and just after the video, else that of the nearest photo
 * within 6 hours (on the same day, for a video without a time), else ICA_NO_EVENT, as for a hidden
 * event. A time that may be local is read so if that brings it clearly closer to a photo. O(log n).
 */
size_t ica_video_event(const struct ica_video_matcher *matcher, struct ica_video_time video);

void ica_video_matcher_clear(struct ica_video_matcher *matcher);

#endif
