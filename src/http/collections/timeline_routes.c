/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/collections/{id}/timeline: the images by capture date, in days, months or years. */
#include <stdlib.h>
#include <string.h>

#include "application/runs/grouping_options.h"
#include "base/memory.h"
#include "domain/events/photo_dates.h"
#include "domain/places/gazetteer.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/routes/handlers.h"

struct timeline_parameters {
    int date_length; /* length of "2025-07-14", "2025-07" or "2025" */
    uint64_t grouping;
    uint64_t members; /* images to list per period */
    int hidden;
    int language;
};

static const struct ica_choice periods[] = {{"day", 10}, {"month", 7}, {"year", 4}, {0}};

#define INTO(member) .offset = offsetof(struct timeline_parameters, member)

/* clang-format off */
static const struct ica_option timeline_options[] = {
    {.name = "by", .type = ICA_OPTION_CHOICE, INTO(date_length),
     .fallback = "day", .choices = periods},
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "members", .type = ICA_OPTION_NUMBER, INTO(members), .max = ICA_MAX_COLLECTION_IMAGES},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(hidden), .choices = ica_http_truths},
    {.name = "language", .type = ICA_OPTION_CHOICE, INTO(language),
     .fallback = "en", .choices = ica_languages},
};
/* clang-format on */

struct dated_image {
    int64_t number;
    int64_t group; /* an id or ICA_NO_CLUSTER */
    struct ica_capture capture;
    bool has_own_date;
};

struct timeline {
    const struct timeline_parameters *wanted;
    struct ica_number_list aside; /* set-aside images, which are omitted */
    struct ica_photo_dates dates; /* hidden images too, since they may date others */
    struct dated_image *images;   /* owned */
    size_t n;
    size_t capacity;
};

/* The i-th index when walking outwards from the middle of `n` items. A period is described by the
 * photos in its middle, not by the breakfast at home before the flight. */
static size_t from_middle(size_t i, size_t n)
{
    return i % 2 ? n / 2 - (i + 1) / 2 : n / 2 + i / 2;
}

static json_t *group_json(const struct dated_image images[], size_t n)
{
    int64_t group = ICA_NO_CLUSTER;
    for (size_t i = 0; i < n && group == ICA_NO_CLUSTER; i++) {
        group = images[from_middle(i, n)].group;
    }
    return ica_json_id(group);
}

static json_t *place_json(const struct dated_image images[], size_t n, enum ica_language language)
{
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *capture = &images[from_middle(i, n)].capture;
        struct ica_location at;
        if (capture->has_position &&
            ica_gazetteer_locate(capture->position.latitude, capture->position.longitude, language,
                                 &at)) {
            return json_string(at.town.id     ? at.town.name
                               : at.region.id ? at.region.name
                                              : at.country.name);
        }
    }
    return json_null();
}

/* As much of the date as is known and wanted; "" for an undated image. */
static void write_period(const struct ica_capture *capture, int length, char out[ICA_TAKEN_AT_SIZE])
{
    ica_capture_write_date(capture, out);
    out[length] = '\0';
}

static json_t *periods_json(const struct dated_image images[], size_t n,
                            const struct timeline_parameters *wanted)
{
    json_t *all = json_array();
    for (size_t begin = 0, end = 0; begin < n; begin = end) {
        char date[ICA_TAKEN_AT_SIZE];
        json_t *members = json_array();
        json_t *inferred = json_array();
        write_period(&images[begin].capture, wanted->date_length, date);
        for (; end < n; end++) {
            char own[ICA_TAKEN_AT_SIZE];
            write_period(&images[end].capture, wanted->date_length, own);
            if (strcmp(own, date) != 0) {
                break;
            }
            if (end - begin < wanted->members) {
                ica_json_add(&members, json_integer(images[end].number));
                if (*date && !images[end].has_own_date) {
                    ica_json_add(&inferred, json_integer(images[end].number));
                }
            }
        }
        json_t *period =
            json_pack("{s:s?, s:I, s:o, s:o, s:o, s:o}", "date", *date ? date : NULL, "images",
                      (json_int_t)(end - begin), "group", group_json(images + begin, end - begin),
                      "place_name",
                      place_json(images + begin, end - begin, (enum ica_language)wanted->language),
                      "members", members, "inferred", inferred);
        ica_json_add(&all, period);
    }
    return all;
}

/* A month or a year follows its days, and undated images come last. */
static int newest_first(const void *left, const void *right)
{
    const struct dated_image *a = left;
    const struct dated_image *b = right;
    const int64_t keys[][2] = {
        {a->capture.has_date, b->capture.has_date},
        {a->capture.clock_s, b->capture.clock_s},
        {b->capture.precision, a->capture.precision},
        {(int64_t)a->capture.file_order, (int64_t)b->capture.file_order},
        {a->number, b->number},
    };
    for (size_t k = 0; k < ICA_ARRAY_LEN(keys); k++) {
        if (keys[k][0] != keys[k][1]) {
            return keys[k][0] > keys[k][1] ? -1 : 1;
        }
    }
    return 0;
}

static enum ica_status write_timeline(struct timeline *timeline, json_t **out,
                                      struct ica_error *err)
{
    size_t n = timeline->n;
    for (size_t i = 0; i < n; i++) {
        timeline->images[i].capture =
            ica_photo_dates_find(&timeline->dates, timeline->images[i].number);
    }
    if (n > 0) {
        qsort(timeline->images, n, sizeof *timeline->images, newest_first);
    }
    *out = json_pack("{s:I, s:o}", "total", (json_int_t)n, "periods",
                     periods_json(timeline->images, n, timeline->wanted));
    return *out ? ICA_OK : ica_error_nomem(err, "the timeline");
}

static enum ica_status add_image(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    struct timeline *timeline = context;
    if (image->problem) {
        return ICA_OK;
    }
    if (!ICA_RESERVE(timeline->images, timeline->capacity, timeline->n + 1)) {
        return ica_error_nomem(err, "the timeline");
    }
    bool is_aside =
        timeline->aside.n > 0 &&
        ica_number_find(timeline->aside.items, timeline->aside.n, image->number) != SIZE_MAX;
    if (timeline->wanted->hidden || !(image->is_hidden || is_aside)) {
        const struct ica_capture own = ica_capture_of(&image->info);
        timeline->images[timeline->n++] =
            (struct dated_image){.number = image->number,
                                 .group = assignment->group,
                                 .has_own_date = ica_capture_is_dated(&own)};
    }
    return ica_photo_dates_add(&timeline->dates, image->number, image->path, &image->info, err);
}

enum MHD_Result ica_http_timeline_reply(struct ica_http_request *request)
{
    struct timeline_parameters wanted = {0};
    struct ica_found_grouping grouping;
    struct ica_error error = {0};
    struct ica_collection_queries *queries =
        ica_http_parameters_read(request, timeline_options, ICA_ARRAY_LEN(timeline_options),
                                 &wanted)
            ? ica_http_open_grouping(request, wanted.grouping, &grouping)
            : NULL;
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    const struct ica_image_query all = {.grouping = grouping.id, .limit = SIZE_MAX};
    struct timeline timeline = {.wanted = &wanted};
    json_t *answer = NULL;
    enum ica_status status =
        wanted.hidden ? ICA_OK
                      : ica_lookup_marked(queries, ICA_MARKED_ASIDE, &timeline.aside, &error);
    status = status ? status : queries->ops->images(queries, &all, add_image, &timeline, &error);
    status = status ? status : ica_photo_dates_infer(&timeline.dates, &error);
    status = status ? status : write_timeline(&timeline, &answer, &error);
    free(timeline.images);
    free(timeline.aside.items);
    ica_photo_dates_clear(&timeline.dates);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}
