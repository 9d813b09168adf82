/* SPDX-License-Identifier: Apache-2.0 */
/* Analysis routes of a collection: label errors, suggestions, descriptions, comparison of
 * groupings, and the 2D map. */
#include <stdlib.h>

#include "application/collections/derived/folder_labels.h"
#include "application/collections/derived/suggested_criteria.h"
#include "application/collections/naming/image_descriptions.h"
#include "base/memory.h"
#include "domain/agreement/agreement.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"
#include "support/json/domain_json.h"

#define MAX_GROUPING 1000000

static const char no_grouping[] = "Grouping not found in this collection.";

/* ---- GET /v1/collections/{id}/labels --------------------------------------------------------- */

struct labels_parameters {
    uint64_t grouping;
    uint64_t limit; /* possibly mislabelled images to list */
};

#define INTO(member) .offset = offsetof(struct labels_parameters, member)

/* clang-format off */
static const struct ica_option labels_options[] = {
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = MAX_GROUPING},
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit), .fallback = "100", .min = 1, .max = 10000},
};
/* clang-format on */

#undef INTO

static json_t *label_name(const struct ica_folder_labels *labels, int64_t label)
{
    return ica_json_text(label < 0 ? NULL : labels->classes.names[label]);
}

static json_t *classes_json(const struct ica_dataset *dataset)
{
    struct ica_classes classes;
    json_t *names =
        ica_classes_find(&classes, dataset, ICA_CLASSES_ALL, NULL) ? NULL : json_array();
    for (size_t c = 0; c < classes.n; c++) {
        ica_json_add(&names, ica_json_text(classes.names[c]));
    }
    ica_classes_clear(&classes);
    return names;
}

static json_t *label_error_json(const struct ica_folder_labels *labels,
                                const struct ica_label_error *doubt)
{
    const struct ica_sample *sample = &labels->dataset.samples[doubt->image];
    return json_pack("{s:I, s:o, s:o, s:o, s:f, s:o, s:b}",                            //
                     "image", (json_int_t)sample->image->number,                       //
                     "path", ica_json_text(sample->image->path),                       //
                     "label", label_name(labels, doubt->label),                        //
                     "likely", label_name(labels, doubt->likely),                      //
                     "certainty", doubt->certainty,                                    //
                     "decided", ica_json_text(sample->verdict ? sample->label : NULL), //
                     "excluded", sample->omission == ICA_OMIT_EXCLUDED);
}

/* `examples` may be NULL. */
static json_t *examples_json(const struct ica_folder_labels *labels,
                             const struct ica_class_examples examples[])
{
    json_t *list = json_array();
    for (size_t label = 0; examples && label < labels->classes.n; label++) {
        json_t *images = json_array();
        for (size_t i = 0; i < examples[label].n; i++) {
            const struct ica_sample *sample =
                &labels->dataset.samples[examples[label].items[i].image];
            ica_json_add(&images, json_integer(sample->image->number));
        }
        ica_json_add(&list, json_pack("{s:o, s:o}", "label", label_name(labels, (int64_t)label),
                                      "images", images));
    }
    return list;
}

static json_t *labels_json(const struct ica_folder_labels *labels,
                           const struct ica_class_examples examples[], size_t limit)
{
    json_t *groups = json_array();
    json_t *doubts = json_array();
    for (size_t i = 0; i < labels->agreement.n_groups; i++) {
        const struct ica_group_purity *group = &labels->agreement.groups[i];
        ica_json_add(&groups,
                     json_pack("{s:I, s:o, s:I, s:I}", "group", (json_int_t)group->group, "label",
                               label_name(labels, group->label), "images",
                               (json_int_t)group->n_images, "alike", (json_int_t)group->n_alike));
    }
    for (size_t i = 0; i < labels->doubts.n && i < limit; i++) {
        ica_json_add(&doubts, label_error_json(labels, &labels->doubts.items[i]));
    }
    return json_pack(
        "{s:I, s:o, s:o, s:I, s:o, s:o, s:b, s:o}", "labels", (json_int_t)labels->classes.n,
        "agreement", ica_json_agreement(&labels->agreement), "groups", groups, "doubtful",
        (json_int_t)labels->doubts.n, "doubts", doubts, "classes", classes_json(&labels->dataset),
        "has_splits", labels->dataset.has_splits, "examples", examples_json(labels, examples));
}

enum MHD_Result ica_http_labels_reply(struct ica_http_request *request)
{
    struct labels_parameters wanted = {0};
    struct ica_folder_labels labels = {0};
    struct ica_error error = {0};
    const struct ica_snapshot *snapshot =
        ica_http_begin_snapshot(request, labels_options, ICA_ARRAY_LEN(labels_options), &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    size_t grouping = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.grouping);
    if (grouping == SIZE_MAX) {
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND, no_grouping);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    enum ica_status status = ica_folder_labels_find(&labels, request->service->config.collections,
                                                    snapshot, grouping, &monitor, &error);
    struct ica_class_examples *examples = NULL;
    if (!status && labels.doubts.n > 0) {
        status = ica_class_examples_find(&examples, &labels, request->service->config.collections,
                                         snapshot, &error);
    }
    json_t *answer = status ? NULL : labels_json(&labels, examples, (size_t)wanted.limit);
    free(examples);
    ica_folder_labels_clear(&labels);
    return ica_http_reply_outcome(request, answer, status, &error);
}

/* ---- GET /v1/collections/{id}/suggested-by --------------------------------------------------- */

enum MHD_Result ica_http_suggested_by_reply(struct ica_http_request *request)
{
    struct ica_criteria criteria = {0};
    struct ica_error error = {0};
    const struct ica_snapshot *snapshot = ica_http_begin_snapshot(request, NULL, 0, NULL);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    enum ica_status status = ica_suggested_criteria_find(
        &criteria, request->service->config.collections, snapshot, &monitor, &error);
    json_t *answer =
        status ? NULL : json_pack("{s:o}", "suggested_by", ica_json_criteria(&criteria));
    return ica_http_reply_outcome(request, answer, status, &error);
}

/* ---- GET /v1/collections/{id}/images/{image}/description ------------------------------------- */

enum MHD_Result ica_http_image_description_reply(struct ica_http_request *request)
{
    struct ica_image_description description = {0};
    struct ica_error error = {0};
    const struct ica_snapshot *snapshot = ica_http_begin_snapshot(request, NULL, 0, NULL);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    const struct ica_monitor monitor = ica_http_client_monitor(request);
    enum ica_status status =
        ica_collection_describe_image(&description, request->service->config.collections, snapshot,
                                      ica_http_path_number(request, "image"), &monitor, &error);
    json_t *answer = json_object();
    ica_json_add_description(&answer, &description, "description");
    return ica_http_reply_outcome(request, answer, status, &error);
}

/* ---- GET /v1/collections/{id}/comparison ----------------------------------------------------- */

struct comparison_parameters {
    uint64_t before;
    uint64_t after;
};

#define INTO(member) .offset = offsetof(struct comparison_parameters, member)

/* clang-format off */
static const struct ica_option comparison_options[] = {
    {.name = "before", .type = ICA_OPTION_NUMBER, INTO(before), .max = MAX_GROUPING},
    {.name = "after", .type = ICA_OPTION_NUMBER, INTO(after), .max = MAX_GROUPING},
};
/* clang-format on */

#undef INTO

static json_t *image_numbers_json(const struct ica_snapshot *snapshot, const size_t images[],
                                  size_t n)
{
    json_t *numbers = json_array();
    for (size_t i = 0; i < n; i++) {
        if (!snapshot->images->items[images[i]].is_hidden) {
            ica_json_add(&numbers, json_integer(snapshot->images->numbers[images[i]]));
        }
    }
    return numbers;
}

static json_t *comparison_json(const struct ica_snapshot *snapshot,
                               const struct ica_agreement *agreement,
                               const struct ica_regrouped *regrouped)
{
    json_t *matches = json_array();
    for (size_t i = 0; i < regrouped->n_matches; i++) {
        const struct ica_group_match *match = &regrouped->matches[i];
        ica_json_add(&matches, json_pack("{s:o, s:o, s:I, s:o, s:I}",                    //
                                         "before", ica_json_id(match->before),           //
                                         "after", ica_json_id(match->after),             //
                                         "images", (json_int_t)match->n_shared,          //
                                         "merged_into", ica_json_id(match->merged_into), //
                                         "merged_images", (json_int_t)match->n_merged));
    }
    return json_pack("{s:o, s:o, s:o, s:o}", "agreement", ica_json_agreement(agreement), "groups",
                     matches, "moved",
                     image_numbers_json(snapshot, regrouped->moved, regrouped->n_moved), "merged",
                     image_numbers_json(snapshot, regrouped->merged, regrouped->n_merged));
}

enum MHD_Result ica_http_comparison_reply(struct ica_http_request *request)
{
    struct comparison_parameters wanted = {0};
    struct ica_agreement agreement = {0};
    struct ica_regrouped regrouped = {0};
    struct ica_error error = {0};
    const struct ica_snapshot *snapshot = ica_http_begin_snapshot(
        request, comparison_options, ICA_ARRAY_LEN(comparison_options), &wanted);
    if (!snapshot) {
        return ica_http_reply_problem(request);
    }
    size_t before = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.before);
    size_t after = ica_snapshot_find_grouping(snapshot, (int64_t)wanted.after);
    if (before == SIZE_MAX || after == SIZE_MAX) {
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND, no_grouping);
    }
    const int64_t *from = snapshot->groups[before].groups;
    const int64_t *to = snapshot->groups[after].groups;
    enum ica_status status = ica_agreement_find(from, to, snapshot->images->n, &agreement, &error);
    if (!status) {
        status = ica_regrouped_find(from, to, snapshot->images->n, &regrouped, &error);
    }
    json_t *answer = status ? NULL : comparison_json(snapshot, &agreement, &regrouped);
    ica_agreement_clear(&agreement);
    ica_regrouped_clear(&regrouped);
    return ica_http_reply_outcome(request, answer, status, &error);
}

/* ---- GET /v1/collections/{id}/map ------------------------------------------------------------ */

struct map_list {
    json_t *places;
    struct ica_number_list images; /* ascending */
    struct ica_number_list groups; /* the group of each image */
    struct ica_hidden_images hidden;
};

static enum ica_status note_group(void *context, const struct ica_assignment *assignment,
                                  struct ica_error *err)
{
    struct map_list *list = context;
    enum ica_status status = ica_number_list_add(&list->groups, assignment->group, err);
    return status ? status : ica_number_list_add(&list->images, assignment->image, err);
}

/* [image, x, y, group] */
static enum ica_status append_place(void *context, const struct ica_map_place *place,
                                    struct ica_error *err)
{
    struct map_list *list = context;
    size_t image = ica_number_find(list->images.items, list->images.n, place->image);
    if (image == SIZE_MAX || ica_is_hidden_image(&list->hidden, place->image)) {
        return ICA_OK;
    }
    ica_json_add(&list->places, json_pack("[I, f, f, o]", (json_int_t)place->image, place->x,
                                          place->y, ica_json_id(list->groups.items[image])));
    return list->places ? ICA_OK : ica_error_nomem(err, "the map");
}

enum MHD_Result ica_http_map_reply(struct ica_http_request *request)
{
    struct ica_error error = {0};
    uint64_t wanted = 0;
    struct ica_found_grouping grouping;
    struct ica_collection_queries *queries =
        ica_http_parameters_read(request, &ica_http_grouping_option, 1, &wanted)
            ? ica_http_open_grouping(request, wanted, &grouping)
            : NULL;
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct ica_collection_store *store = ica_http_stores(request)->store;
    struct ica_collection_reader *reader = &queries->reader;
    struct map_list list = {.places = json_array()};
    enum ica_status status =
        reader->ops->assignments(reader, grouping.id, note_group, &list, &error);
    status = status ? status : ica_lookup_hidden(queries, grouping.id, &list.hidden, &error);
    status = status ? status
                    : store->ops->map(store, reader->collection.id, append_place, &list, &error);
    free(list.images.items);
    free(list.groups.items);
    free(list.hidden.items);
    return ica_http_reply_queried(request, queries, json_pack("{s:o}", "places", list.places),
                                  status, &error);
}
