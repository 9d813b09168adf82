/* SPDX-License-Identifier: Apache-2.0 */
/* Reads and searches a collection on another server. */
#include "adapters/network/remote_collections/remote_queries.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/network/remote_collections/remote_json.h"
#include "base/memory.h"
#include "base/percent_encoding.h"
#include "base/text.h"
#include "base/writer.h"
#include "domain/image/photo_date.h"
#include "support/json/domain_json.h"
#include "support/json/json_members.h"

/* ---- Paginated lists ------------------------------------------------------------------------- */

struct remote_reader {
    struct ica_collection_reader base;
    struct ica_api_client *api;
    json_t *collection; /* owned; has the groupings */
};

/* The caller's callback; the kind of list selects the union's member. */
struct visit {
    void *context;
    union {
        ica_visit_image *image;
        ica_visit_group *group;
        ica_visit_assignment *assignment;
        ica_visit_decision *decision;
    };
};

static enum ica_status visit_list(struct ica_collection_reader *self, const char *rest,
                                  const char *list, ica_visit_remote *convert, struct visit *visit,
                                  struct ica_error *err)
{
    return ica_remote_visit_pages(((struct remote_reader *)self)->api, self->collection.id, rest,
                                  list, convert, visit, err);
}

static enum ica_status visit_image(void *context, const json_t *json, struct ica_error *err)
{
    const struct visit *visit = context;
    struct ica_collection_image image = {
        .is_embedded = json_is_null(json_object_get(json, "problem")),
        .is_hidden = json_is_true(json_object_get(json, "hidden")),
        .info.orientation = ICA_ORIENTATION_UPRIGHT,
        .quality = ica_json_read_quality(json_object_get(json, "quality")),
        .tags = "",
    };
    ica_json_read_image_fields(json, &image);
    const char *date = ica_member_string(json, "taken_at");
    const char *known = ica_member_string(json, "date_precision");
    enum ica_date_precision partial =
        strcmp(known, "year") == 0 ? ICA_PRECISION_YEAR : ICA_PRECISION_MONTH;
    size_t length = strnlen(date, (size_t)ica_date_length(*known ? partial : ICA_PRECISION_FULL));
    ica_photo_take_date(&image.info, ICA_DATE_TAKEN, date, length, NULL, 0);
    const json_t *place = json_object_get(json, "place");
    ica_photo_take_place(&image.info.facts, json_number_value(json_object_get(place, "latitude")),
                         json_number_value(json_object_get(place, "longitude")));
    return visit->image(visit->context, &image, err);
}

static enum ica_status images(struct ica_collection_reader *self, ica_visit_image *visit,
                              void *context, struct ica_error *err)
{
    struct visit each = {.context = context, .image = visit};
    return visit_list(self, "/images?hidden=true&limit=" ICA_REMOTE_PAGE, "images", visit_image,
                      &each, err);
}

static enum ica_status groupings(struct ica_collection_reader *self, ica_visit_grouping *visit,
                                 void *context, struct ica_error *err)
{
    const json_t *all = json_object_get(((struct remote_reader *)self)->collection, "groupings");
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < json_array_size(all) && !status; i++) {
        const json_t *json = json_array_get(all, i);
        struct ica_buffer settings;
        (void)ica_json_settings_text(json_object_get(json, "settings"), &settings);
        const struct ica_grouping grouping = {.id = ica_remote_number(json, "id"),
                                              .name = ica_member_string(json, "name"),
                                              .settings = ica_buffer_text(&settings),
                                              .reason = ica_member_string(json, "reason"),
                                              .is_due = json_is_true(json_object_get(json, "due"))};
        status = visit(context, &grouping, err);
        ica_buffer_clear(&settings);
    }
    return status;
}

static enum ica_status visit_group(void *context, const json_t *json, struct ica_error *err)
{
    const struct visit *visit = context;
    const char *name = json_string_value(json_object_get(json, "name"));
    bool is_named_by_user = json_is_true(json_object_get(json, "named_by_user"));
    struct ica_group group = {
        .id = ica_remote_number(json, "id"),
        .n_images = (size_t)ica_remote_number(json, "images"),
        .cover = ica_remote_number(json, "cover"),
        .name = is_named_by_user ? name : NULL,
        .description = json_string_value(json_object_get(json, "description")),
        .text = is_named_by_user ? NULL : name,
        .score = json_number_value(json_object_get(json, "score")),
        .is_broad = json_is_true(json_object_get(json, "broad")),
        .theme = json_string_value(json_object_get(json, "theme")),
        .is_hidden = json_is_true(json_object_get(json, "hidden")),
        .is_pinned = json_is_true(json_object_get(json, "pinned")),
    };
    (void)snprintf(group.first_taken_at, sizeof group.first_taken_at, "%s",
                   ica_member_string(json, "first_taken_at"));
    (void)snprintf(group.last_taken_at, sizeof group.last_taken_at, "%s",
                   ica_member_string(json, "last_taken_at"));
    return visit->group(visit->context, &group, err);
}

static enum ica_status groups(struct ica_collection_reader *self, int64_t grouping,
                              ica_visit_group *visit, void *context, struct ica_error *err)
{
    char rest[ICA_MAX_REMOTE_ADDRESS / 2];
    struct visit each = {.context = context, .group = visit};
    (void)snprintf(rest, sizeof rest, "/groups?limit=1000&members=0&hidden=true&grouping=%lld",
                   (long long)grouping);
    return visit_list(self, rest, "groups", visit_group, &each, err);
}

static enum ica_status visit_assignment(void *context, const json_t *image, struct ica_error *err)
{
    const struct visit *visit = context;
    const struct ica_assignment assignment = {.image = ica_remote_number(image, "id"),
                                              .group = ica_remote_number(image, "group"),
                                              .position =
                                                  (uint32_t)ica_remote_number(image, "position")};
    return visit->assignment(visit->context, &assignment, err);
}

static enum ica_status assignments(struct ica_collection_reader *self, int64_t grouping,
                                   ica_visit_assignment *visit, void *context,
                                   struct ica_error *err)
{
    char rest[ICA_MAX_REMOTE_ADDRESS / 2];
    struct visit each = {.context = context, .assignment = visit};
    (void)snprintf(rest, sizeof rest, "/images?hidden=true&limit=" ICA_REMOTE_PAGE "&grouping=%lld",
                   (long long)grouping);
    return visit_list(self, rest, "images", visit_assignment, &each, err);
}

static enum ica_status visit_decision(void *context, const json_t *json, struct ica_error *err)
{
    const struct visit *visit = context;
    const json_t *list = json_object_get(json, "images");
    size_t n = json_array_size(list);
    const json_t *instead = json_object_get(json, "instead");
    int64_t *numbers = ica_array_new(2 * n, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "a decision");
    }
    for (size_t i = 0; i < n; i++) {
        numbers[i] = json_integer_value(json_array_get(list, i));
        numbers[n + i] = json_integer_value(json_array_get(instead, i));
    }
    int kind = ICA_DECISION_UNSET;
    (void)ica_choice_find(ica_decision_kinds, ica_member_string(json, "kind"), &kind);
    const int64_t before = ica_remote_number(json, "before");
    const struct ica_decision decision = {
        .number = ica_remote_number(json, "id"),
        .kind = (enum ica_decision_kind)kind,
        .is_undone = json_is_true(json_object_get(json, "undone")),
        .continues = json_is_true(json_object_get(json, "continues")),
        .group = ica_remote_number(json, json_object_get(json, "album") ? "album" : "group"),
        .witnesses = &before,
        .n_witnesses = before > 0,
        .images = numbers,
        .n_images = n,
        .instead = kind == ICA_DECISION_CULL ? numbers + n : NULL,
        .text = ica_member_string(json, "text"),
        .theme = json_string_value(json_object_get(json, "theme")),
        .holds = json_is_true(json_object_get(json, "holds")),
    };
    enum ica_status status = visit->decision(visit->context, &decision, err);
    free(numbers);
    return status;
}

static enum ica_status decisions(struct ica_collection_reader *self, ica_visit_decision *visit,
                                 void *context, struct ica_error *err)
{
    struct visit each = {.context = context, .decision = visit};
    return visit_list(self, "/decisions", "decisions", visit_decision, &each, err);
}

static void close_reader(struct ica_collection_reader *self)
{
    json_decref(((struct remote_reader *)self)->collection);
    free(self);
}

static const struct ica_collection_reader_ops ops = {
    .images = images,
    .groupings = groupings,
    .groups = groups,
    .assignments = assignments,
    .decisions = decisions,
    .close = close_reader,
};

enum ica_status ica_remote_reader_open(struct ica_collection_reader **out,
                                       struct ica_api_client *api, const char *id,
                                       struct ica_error *err)
{
    struct remote_reader *reader = calloc(1, sizeof *reader);
    *out = NULL;
    if (!reader) {
        return ica_error_nomem(err, "a collection");
    }
    enum ica_status status = ica_remote_get(api, id, "", &reader->collection, err);
    if (status) {
        close_reader(&reader->base);
        return status;
    }
    reader->base.ops = &ops;
    reader->api = api;
    ica_remote_read_collection(reader->collection, &reader->base.collection);
    *out = &reader->base;
    return ICA_OK;
}

/* ---- Bursts: photos taken in quick succession ------------------------------------------------ */

static bool has_number(const json_t *list, int64_t number)
{
    size_t i = 0;
    while (i < json_array_size(list) && json_integer_value(json_array_get(list, i)) != number) {
        i++;
    }
    return i < json_array_size(list);
}

static uint16_t read_merits(const json_t *names)
{
    uint16_t merits = 0;
    for (size_t i = 0; i < json_array_size(names); i++) {
        const char *name = json_string_value(json_array_get(names, i));
        int merit = 0;
        (void)ica_choice_find(ica_shot_merits, name ? name : "", &merit);
        merits |= (uint16_t)merit;
    }
    return merits;
}

/* False when out of memory. */
static bool read_burst(const json_t *burst, struct ica_bursts *out, size_t *capacity)
{
    const json_t *shots = json_object_get(burst, "shots");
    size_t first = out->n;
    for (size_t s = 0; s < json_array_size(shots); s++) {
        const json_t *shot = json_array_get(shots, s);
        bool is_best = has_number(shot, ica_remote_number(burst, "best"));
        for (size_t i = 0; i < json_array_size(shot); i++, out->n++) {
            if (!ICA_RESERVE(out->files, *capacity, out->n + 1)) {
                return false;
            }
            int64_t image = json_integer_value(json_array_get(shot, i));
            out->files[out->n] = (struct ica_burst_file){
                .image = image,
                .begins_burst = out->n == first,
                .begins_shot = i == 0,
                .is_best = is_best,
                .is_suggested = has_number(json_object_get(burst, "suggested"), image),
                .because = is_best ? read_merits(json_object_get(burst, "because")) : 0,
            };
        }
    }
    return true;
}

enum ica_status ica_remote_bursts(struct ica_api_client *api, const char *id,
                                  struct ica_bursts *out, struct ica_error *err)
{
    json_t *answer = NULL;
    size_t capacity = 0;
    enum ica_status status = ica_remote_get(api, id, "/bursts", &answer, err);
    const json_t *bursts = json_object_get(answer, "bursts");
    for (size_t i = 0; i < json_array_size(bursts) && !status; i++) {
        status = read_burst(json_array_get(bursts, i), out, &capacity)
                     ? ICA_OK
                     : ica_error_nomem(err, "bursts");
    }
    json_decref(answer);
    return status;
}

/* ---- Search ---------------------------------------------------------------------------------- */

#define MAX_PATH_BYTES 8192

static void write_parameter(struct ica_writer *out, const char *name, const char *text)
{
    if (text) {
        ica_write(out, "&%s=", name);
        ICA_WRITE_WITH(out, ica_percent_encode(out->buffer, text, false, out->err));
    }
}

static enum ica_status write_path(struct ica_buffer *path, const char *id,
                                  const struct ica_collection_query *query, struct ica_error *err)
{
    char route[64] = "search";
    if (query->album) {
        (void)snprintf(route, sizeof route, "albums/%lld/suggestions", (long long)query->album);
    }
    struct ica_writer *out = ICA_WRITER(path, err);
    ica_write(out, "/v1/collections/%s/%s?limit=%zu&threshold=%.6f&language=%s", id, route,
              query->limit, query->threshold, ica_language_code(query->language));
    if (query->words && query->reach != ICA_REACH_CONFIDENT) {
        write_parameter(out, "weaker", ica_search_reaches[query->reach].name);
    }
    if (query->among && query->among->filter.media) {
        write_parameter(out, "media", ica_media_names[query->among->filter.media].name);
    }
    write_parameter(out, "favourite", query->only_favourites ? "true" : NULL);
    write_parameter(out, "text", query->words);
    write_parameter(out, "filter", query->filter);
    for (size_t i = 0; !query->words && i < query->n_images; i++) {
        ica_write(out, "%s%lld", i ? "," : "&images=", (long long)query->images[i]);
    }
    return out->status == ICA_ETOOLARGE ? ica_error_set(err, ICA_EINVALID, "The query is too long.")
                                        : out->status;
}

static enum ica_match read_match(const json_t *image)
{
    const char *name = json_string_value(json_object_get(image, "match"));
    enum ica_match match = ICA_MATCH_CONFIDENT;
    while (name && match < ICA_MATCH_WEAK && strcmp(name, ica_match_names[match]) != 0) {
        match++;
    }
    return match;
}

static bool read_hits(const json_t *answer, bool is_by_text, struct ica_collection_hits *hits)
{
    const json_t *images = json_object_get(answer, "images");
    const json_t *unknown = json_object_get(answer, "unknown_words");
    int64_t n_pending = ica_remote_number(answer, "pending");
    hits->n_pending = n_pending > 0 ? (size_t)n_pending : 0;
    hits->items = ica_array_new(json_array_size(images), sizeof *hits->items);
    hits->unknown_words = ica_array_new(json_array_size(unknown), sizeof *hits->unknown_words);
    hits->matches =
        is_by_text ? ica_array_new(json_array_size(images), sizeof *hits->matches) : NULL;
    hits->lines = is_by_text ? ica_array_new(json_array_size(images), sizeof *hits->lines) : NULL;
    hits->has_more = json_is_true(json_object_get(answer, "has_more"));
    hits->has_weaker = json_is_true(json_object_get(answer, "has_weaker"));
    bool is_read =
        hits->items && hits->unknown_words && ((hits->matches && hits->lines) || !is_by_text);
    for (; is_read && hits->n < json_array_size(images); hits->n++) {
        const json_t *image = json_array_get(images, hits->n);
        hits->items[hits->n] = (struct ica_vector_hit){
            ica_remote_number(image, "id"), json_number_value(json_object_get(image, "score"))};
        if (is_by_text) {
            const char *line = json_string_value(json_object_get(image, "line"));
            hits->matches[hits->n] = read_match(image);
            hits->lines[hits->n] = line ? ica_text_copy(line) : NULL;
        }
    }
    for (size_t i = 0; is_read && i < json_array_size(unknown); i++) {
        const char *word = json_string_value(json_array_get(unknown, i));
        hits->unknown_words[i] = ica_text_copy(word ? word : "");
        is_read = hits->unknown_words[hits->n_unknown_words++] != NULL;
    }
    return is_read && ica_json_read_search_filters(answer, &hits->filters);
}

enum ica_status ica_remote_search(struct ica_api_client *api, const char *id,
                                  const struct ica_collection_query *query,
                                  struct ica_collection_hits *hits, struct ica_error *err)
{
    struct ica_buffer path = {.max_bytes = MAX_PATH_BYTES};
    json_t *answer = NULL;
    enum ica_status status = write_path(&path, id, query, err);
    if (!status) {
        status = ica_api_client_ask(api, "GET", ica_buffer_text(&path), NULL, 0, &answer, err);
    }
    if (!status && !read_hits(answer, query->words != NULL, hits)) {
        status = ica_error_nomem(err, "the search results");
    }
    json_decref(answer);
    ica_buffer_clear(&path);
    return status;
}
