/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the videos among the photos, and assigns each to an event by its date. Videos that belong
 * to a photo (companions) are left out. */
#include "exports/video_files.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "base/order.h"
#include "base/scratch.h"
#include "domain/events/calendar.h"
#include "domain/image/format.h"
#include "domain/image/local_time.h"
#include "exports/sidecars.h"
#include "support/files/video_facts.h"

#define COMPANION 0 /* temporary `event` of a video that belongs to a photo */

static int by_path(const void *a, const void *b)
{
    return strcmp(((const struct ica_video_file *)a)->path,
                  ((const struct ica_video_file *)b)->path);
}

static int by_event(const void *a, const void *b)
{
    const struct ica_video_file *x = a;
    const struct ica_video_file *y = b;
    return x->event != y->event ? (x->event > y->event) - (x->event < y->event) : by_path(a, b);
}

void ica_video_files_drop_companions(struct ica_video_files *videos,
                                     const struct ica_companions *companions,
                                     const char *const images[], size_t n_images)
{
    for (size_t i = 0; i < n_images && videos->n > 0; i++) {
        const struct ica_photo_set set = ica_related_files_of(companions, images[i]);
        for (size_t f = 0; f < set.n; f++) {
            const struct ica_video_file key = {.path = set.paths[f]};
            struct ica_video_file *video =
                bsearch(&key, videos->items, videos->n, sizeof key, by_path);
            if (video) {
                video->event = COMPANION;
            }
        }
    }
    size_t n_kept = 0;
    for (size_t i = 0; i < videos->n; i++) {
        if (videos->items[i].event != COMPANION) {
            videos->items[n_kept++] = videos->items[i];
        }
    }
    videos->n = n_kept;
}

enum ica_status ica_video_files_find(struct ica_video_files *videos,
                                     const struct ica_found_list *found, struct ica_error *err)
{
    videos->items = ica_array_new(found->n_items, sizeof *videos->items);
    if (!videos->items) {
        return ica_error_nomem(err, "the list of videos");
    }
    for (size_t i = 0; i < found->n_items; i++) {
        if (!found->items[i].is_ignored && ica_is_video_name(found->items[i].path)) {
            videos->items[videos->n++] =
                (struct ica_video_file){found->items[i].path, ICA_NO_EVENT};
        }
    }
    qsort(videos->items, videos->n, sizeof *videos->items, by_path);
    return ICA_OK;
}

static void read_date(const char *path, struct ica_image_info *info)
{
    struct stat file_stat;
    int fd = -1;
    uint64_t size;
    if (!ica_file_open(path, &fd, &size, NULL)) { /* else copying it will report why */
        ica_video_read_date(fd, info);
        if (!*info->taken_at && fstat(fd, &file_stat) == 0) {
            ica_photo_set_moment(info, ICA_DATE_CHANGED, file_stat.st_mtime);
        }
    }
    ica_file_release(fd);
}

/* `info` has the date from the name or from Takeout, if there is one. */
static size_t find_event(const char *path, struct ica_image_info info,
                         const struct ica_video_matcher *matcher)
{
    bool is_from_takeout = info.facts.date_kind == ICA_DATE_DIGITIZED;
    if (!is_from_takeout) {
        read_date(path, &info);
    }
    const struct ica_capture capture = ica_capture_of(&info);
    if (!capture.has_date || capture.precision) {
        return ICA_NO_EVENT;
    }
    bool has_offset = *info.facts.utc_offset;
    struct ica_video_time video = {
        .time_s = capture.clock_s,
        .has_time = capture.has_time || has_offset,
        .is_utc = has_offset && capture.offset_s == 0 && info.facts.date_kind != ICA_DATE_TAKEN,
        .may_be_local = !is_from_takeout && info.facts.date_kind == ICA_DATE_DIGITIZED,
    };
    video.time_s += video.has_time ? 0 : ICA_DAY_S / 2;
    struct tm here;
    if (localtime_r(&(time_t){(time_t)video.time_s}, &here)) {
        video.home_offset_s = (int32_t)here.tm_gmtoff;
    }
    return ica_video_event(matcher, video);
}

enum ica_status ica_video_files_match(struct ica_video_files *videos,
                                      const struct ica_event_photos *photos,
                                      ica_takeout_read *takeout, const struct ica_monitor *monitor,
                                      struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const char **paths = ica_scratch_array(&scratch, videos->n, sizeof *paths);
    struct ica_result_image *facts = ica_scratch_array(&scratch, videos->n, sizeof *facts);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the list of videos");
    }
    for (size_t i = 0; i < videos->n; i++) {
        paths[i] = videos->items[i].path;
        facts[i].source = i;
    }
    const struct ica_sidecars sidecars = {{.takeout = takeout}, paths};
    struct ica_video_matcher matcher;
    enum ica_status status = ica_video_matcher_init(&matcher, photos, err);
    status = status ? status : ica_sidecars_read(&sidecars, facts, videos->n, err);
    size_t n_kept = 0;
    for (size_t i = 0; i < videos->n && !status; i++) {
        if (!(facts[i].info.facts.traits & ICA_TRAIT_PRIVATE)) {
            videos->items[n_kept++] =
                (struct ica_video_file){paths[i], find_event(paths[i], facts[i].info, &matcher)};
        }
        if (!ica_monitor_step(monitor, "dating videos", i, videos->n)) {
            status = ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.");
        }
    }
    for (size_t i = 0; i < videos->n; i++) {
        free(facts[i].notes);
    }
    ica_scratch_clear(&scratch);
    ica_video_matcher_clear(&matcher);
    videos->n = n_kept;
    qsort(videos->items, videos->n, sizeof *videos->items, by_event);
    return status;
}

size_t ica_video_files_first(const struct ica_video_files *videos, size_t event)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, videos->n, k, videos->items[k].event < event);
    return first;
}

void ica_video_files_clear(struct ica_video_files *videos)
{
    free(videos->items);
    *videos = (struct ica_video_files){0};
}
