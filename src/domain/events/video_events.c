/* SPDX-License-Identifier: Apache-2.0 */
/* Assigns a video to the event of the photos nearest to it in time. */
#include "domain/events/video_events.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/events/calendar.h"

#define MAX_GAP_S       (6 * ICA_HOUR_S)
#define MAX_PAUSE_S     (7 * ICA_DAY_S) /* longest pause within an event, unless a user merged it */
#define UTC_BONUS_S     (30 * ICA_MINUTE_S) /* Most videos are from phones, which do write UTC. */
#define ZONE_NEIGHBOURS 256 /* photos on each side that are searched for a time zone */

struct ica_dated_photo {
    int64_t clock_s;
    size_t event;
    bool has_offset;
    int32_t offset_s;
};

static struct ica_dated_photo photo_from_capture(const struct ica_capture *capture, size_t event)
{
    /* Solar time is within about two hours of any zone, which is close enough here. */
    bool has_own = capture->has_offset && !capture->is_secondhand;
    return (struct ica_dated_photo){
        .clock_s = ica_capture_time_s(capture),
        .event = event,
        .has_offset = has_own || capture->has_position,
        .offset_s = has_own ? capture->offset_s : ica_capture_solar_offset_s(capture),
    };
}

static int by_time(const void *a, const void *b)
{
    const struct ica_dated_photo *x = a;
    const struct ica_dated_photo *y = b;
    if (x->clock_s != y->clock_s) {
        return x->clock_s < y->clock_s ? -1 : 1;
    }
    if (x->event != y->event) {
        return x->event < y->event ? -1 : 1;
    }
    return x->offset_s != y->offset_s ? x->offset_s - y->offset_s : x->has_offset - y->has_offset;
}

enum ica_status ica_video_matcher_init(struct ica_video_matcher *matcher,
                                       const struct ica_event_photos *photos, struct ica_error *err)
{
    const struct ica_clustering *events = photos->events;
    const struct ica_capture *captures = photos->captures;
    size_t n = photos->n_hidden;
    for (size_t c = 0; c < events->n_clusters; c++) {
        n += events->clusters[c].n_members;
    }
    *matcher = (struct ica_video_matcher){.photos = ica_array_new(n, sizeof *matcher->photos)};
    if (!matcher->photos) {
        return ica_error_nomem(err, "the dates of the photos");
    }
    for (size_t c = 0; c < events->n_clusters; c++) {
        const struct ica_cluster *event = &events->clusters[c];
        for (size_t m = 0; m < event->n_members && !event->unclustered; m++) {
            if (captures[event->members[m]].has_date && !captures[event->members[m]].precision) {
                matcher->photos[matcher->n++] = photo_from_capture(&captures[event->members[m]], c);
            }
        }
    }
    for (size_t i = 0; i < photos->n_hidden; i++) {
        if (photos->hidden[i].has_date && !photos->hidden[i].precision) {
            matcher->photos[matcher->n++] = photo_from_capture(&photos->hidden[i], ICA_NO_EVENT);
        }
    }
    qsort(matcher->photos, matcher->n, sizeof *matcher->photos, by_time);
    return ICA_OK;
}

static size_t first_not_before(const struct ica_video_matcher *matcher, int64_t clock_s)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, matcher->n, k, matcher->photos[k].clock_s < clock_s);
    return first;
}

/* The offset of the photo that is nearest in UTC, among those within a day that have one. */
static int32_t offset_at(const struct ica_video_matcher *matcher, struct ica_video_time video)
{
    size_t middle = first_not_before(matcher, video.time_s);
    size_t end = ica_size_min(middle + ZONE_NEIGHBOURS, matcher->n);
    int32_t offset_s = video.home_offset_s;
    int64_t least_s = ICA_DAY_S;
    for (size_t i = middle - ica_size_min(middle, ZONE_NEIGHBOURS); i < end; i++) {
        const struct ica_dated_photo *photo = &matcher->photos[i];
        int64_t gap_s = photo->clock_s - photo->offset_s - video.time_s;
        gap_s = gap_s < 0 ? -gap_s : gap_s;
        if (photo->has_offset && gap_s < least_s) {
            least_s = gap_s;
            offset_s = photo->offset_s;
        }
    }
    return offset_s;
}

/* The nearest photo, or NULL if it is out of reach. */
static const struct ica_dated_photo *photo_near(const struct ica_video_matcher *matcher,
                                                int64_t clock_s, bool has_time)
{
    size_t next = first_not_before(matcher, clock_s);
    const struct ica_dated_photo *before = next > 0 ? &matcher->photos[next - 1] : NULL;
    const struct ica_dated_photo *after = next < matcher->n ? &matcher->photos[next] : NULL;
    int64_t since_s = before ? clock_s - before->clock_s : INT64_MAX;
    int64_t until_s = after ? after->clock_s - clock_s : INT64_MAX;
    const struct ica_dated_photo *nearest = since_s <= until_s ? before : after;
    int64_t reach_s = has_time ? MAX_GAP_S : ICA_DAY_S / 2;
    if (before && after && before->event == after->event) {
        reach_s = MAX_PAUSE_S;
    }
    return since_s <= reach_s || until_s <= reach_s ? nearest : NULL;
}

size_t ica_video_event(const struct ica_video_matcher *matcher, struct ica_video_time video)
{
    int64_t clock_s = video.time_s + (video.is_utc ? offset_at(matcher, video) : 0);
    const struct ica_dated_photo *photo = photo_near(matcher, clock_s, video.has_time);
    const struct ica_dated_photo *local =
        video.may_be_local ? photo_near(matcher, video.time_s, video.has_time) : NULL;
    if (!photo) {
        return local ? local->event : ICA_NO_EVENT;
    }
    /* A guess must not reveal a video of a hidden event. */
    bool is_local =
        local && photo->event != ICA_NO_EVENT &&
        llabs(local->clock_s - video.time_s) + UTC_BONUS_S < llabs(photo->clock_s - clock_s);
    return is_local ? local->event : photo->event;
}

void ica_video_matcher_clear(struct ica_video_matcher *matcher)
{
    free(matcher->photos);
    *matcher = (struct ica_video_matcher){0};
}
