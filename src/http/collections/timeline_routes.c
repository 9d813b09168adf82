/* SPDX-License-Identifier: Apache-2.0 */
/* GET /v1/collections/{id}/timeline: the images by capture date, in days, months or years. */
#include <stdlib.h>
#include <string.h>

#include "application/runs/grouping_options.h"
#include "base/memory.h"
#include "domain/places/gazetteer.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"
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
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping),
     .fallback = "0", .min = 0, .max = 1000000},
    {.name = "members", .type = ICA_OPTION_NUMBER, INTO(members),
     .fallback = "0", .min = 0, .max = ICA_MAX_COLLECTION_IMAGES},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(hidden),
     .fallback = "false", .choices = ica_http_truths},
    {.name = "language", .type = ICA_OPTION_CHOICE, INTO(language),
     .fallback = "en", .choices = ica_languages},
};
/* clang-format on */

struct timeline {
    const struct timeline_parameters *wanted;
    json_t *periods;
    size_t total;
    struct ica_number_list aside;   /* set-aside images, which are omitted */
    struct ica_dated_image *images; /* owned: images of the current period */
    size_t n;
    size_t capacity;
};

/* The i-th index when walking outwards from the middle of `n` items. A period is described by the
 * photos in its middle, not by the breakfast at home before the flight. */
static size_t from_middle(size_t i, size_t n)
{
    return i % 2 ? n / 2 - (i + 1) / 2 : n / 2 + i / 2;
}

static json_t *group_json(const struct timeline *timeline)
{
    int64_t group = ICA_NO_CLUSTER;
    for (size_t i = 0; i < timeline->n && group == ICA_NO_CLUSTER; i++) {
        group = timeline->images[from_middle(i, timeline->n)].group;
    }
    return ica_http_group_id(group);
}

static json_t *place_json(const struct timeline *timeline)
{
    for (size_t i = 0; i < timeline->n; i++) {
        const struct ica_dated_image *image = &timeline->images[from_middle(i, timeline->n)];
        struct ica_location at;
        if (image->has_place &&
            ica_gazetteer_locate(image->latitude, image->longitude,
                                 (enum ica_language)timeline->wanted->language, &at)) {
            return json_string(at.town.id     ? at.town.name
                               : at.region.id ? at.region.name
                                              : at.country.name);
        }
    }
    return json_null();
}

static enum ica_status end_period(struct timeline *timeline, struct ica_error *err)
{
    if (timeline->n == 0) {
        return ICA_OK;
    }
    const char *date = timeline->images[0].taken_at;
    json_t *members = json_array();
    for (size_t i = 0; i < timeline->n && i < timeline->wanted->members; i++) {
        members = ica_http_json_append(members, json_integer(timeline->images[i].number));
    }
    json_t *period =
        json_pack("{s:o, s:I, s:o, s:o, s:o}", "date",
                  *date ? json_stringn(date, strnlen(date, (size_t)timeline->wanted->date_length))
                        : json_null(),
                  "images", (json_int_t)timeline->n, "group", group_json(timeline), "place_name",
                  place_json(timeline), "members", members);
    timeline->periods = ica_http_json_append(timeline->periods, period);
    timeline->total += timeline->n;
    timeline->n = 0;
    return timeline->periods ? ICA_OK : ica_error_nomem(err, "the timeline");
}

static enum ica_status add_image(void *context, const struct ica_dated_image *image,
                                 struct ica_error *err)
{
    struct timeline *timeline = context;
    if (timeline->aside.n > 0 &&
        ica_number_find(timeline->aside.items, timeline->aside.n, image->number) != SIZE_MAX) {
        return ICA_OK;
    }
    bool is_same_period = timeline->n > 0 && strncmp(image->taken_at, timeline->images[0].taken_at,
                                                     (size_t)timeline->wanted->date_length) == 0;
    enum ica_status status = is_same_period ? ICA_OK : end_period(timeline, err);
    if (status) {
        return status;
    }
    if (!ica_array_reserve((void **)&timeline->images, &timeline->capacity, timeline->n + 1,
                           SIZE_MAX, sizeof *timeline->images)) {
        return ica_error_nomem(err, "the timeline");
    }
    timeline->images[timeline->n++] = *image;
    return ICA_OK;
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
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    if (ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_unchanged(request);
    }
    struct timeline timeline = {.wanted = &wanted, .periods = json_array()};
    enum ica_status status =
        wanted.hidden ? ICA_OK : ica_lookup_marked(queries, &timeline.aside, NULL, &error);
    status = status ? status
                    : queries->ops->by_date(queries, grouping.id, wanted.hidden, add_image,
                                            &timeline, &error);
    status = status ? status : end_period(&timeline, &error);
    free(timeline.images);
    free(timeline.aside.items);
    json_t *answer =
        json_pack("{s:I, s:o}", "total", (json_int_t)timeline.total, "periods", timeline.periods);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}
