/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for the groups of a collection, and for their themes (broad categories of groups). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/naming/group_names.h"
#include "application/collections/naming/single_themes.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/collection/theme_list.h"
#include "http/collections/collection_json.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/pages.h"
#include "http/request/parameters.h"
#include "http/request/validators.h"
#include "http/routes/handlers.h"
#include "support/json/domain_json.h"

static const char no_group[] = "Group not found in this grouping.";

/* ---- GET /v1/collections/{id}/groups --------------------------------------------------------- */

struct groups_parameters {
    struct ica_http_page page;
    uint64_t grouping;
    uint64_t members; /* images to list per group */
    int hidden;
    const char *theme; /* NULL: any */
};

#define INTO(member) .offset = offsetof(struct groups_parameters, member)

/* clang-format off */
static const struct ica_option groups_options[] = {
    ICA_HTTP_PAGE_OPTIONS(struct groups_parameters, page, "100", 1000),
    {.name = "grouping", .type = ICA_OPTION_NUMBER, INTO(grouping), .max = 1000000},
    {.name = "members", .type = ICA_OPTION_NUMBER, INTO(members),
     .fallback = "12", .max = ICA_MAX_COLLECTION_IMAGES},
    {.name = "hidden", .type = ICA_OPTION_CHOICE, INTO(hidden), .choices = ica_http_truths},
    {.name = "theme", .type = ICA_OPTION_TEXT, INTO(theme)},
};
/* clang-format on */

struct group_page {
    struct ica_collection_queries *queries;
    int64_t grouping;
    const struct groups_parameters *parameters;
    json_t *items;
    size_t n_visited; /* includes groups that were filtered out */
    struct ica_hidden_images hidden;
    bool is_by_id; /* asking for a hidden group by its id is asking to see it */
};

static enum ica_status add_to_page(void *context, const struct ica_group *group,
                                   struct ica_error *err)
{
    struct group_page *page = context;
    const struct groups_parameters *wanted = page->parameters;
    struct ica_number_list members = {0};
    page->n_visited++;
    bool is_in_theme = !wanted->theme || (group->theme && strcmp(group->theme, wanted->theme) == 0);
    bool is_whole = wanted->hidden || (page->is_by_id && group->is_hidden);
    if (!is_in_theme || (group->is_hidden && !is_whole)) {
        return ICA_OK;
    }
    struct ica_group shown = *group;
    size_t limit = (size_t)wanted->members;
    enum ica_status status =
        is_whole
            ? ica_lookup_members(page->queries, page->grouping, group->id, limit, &members, err)
            : ica_lookup_visible_part(&page->hidden, &shown, limit, &members, err);
    if (shown.n_images > 0) {
        ica_json_add(&page->items, ica_http_group_json(&shown, &members));
    }
    free(members.items);
    if (status || !page->items) {
        return status ? status : ica_error_nomem(err, "the answer");
    }
    return json_array_size(page->items) < wanted->page.limit ? ICA_OK : ICA_ECANCELLED;
}

static enum ica_status fill_page(struct group_page *page, const struct ica_group_query *query,
                                 struct ica_error *err)
{
    enum ica_status status = ica_lookup_hidden(page->queries, page->grouping, &page->hidden, err);
    return status ? status
                  : page->queries->ops->groups(page->queries, query, add_to_page, page, err);
}

static json_t *hidden_json(const struct ica_hidden_images *hidden)
{
    json_t *numbers = json_array();
    for (size_t i = 0; i < hidden->n; i++) {
        ica_json_add(&numbers, json_integer(hidden->items[i].image));
    }
    return numbers;
}

/* The groups of one page. A position is the offset of its first group in the list. */
static enum ica_status list_groups(struct group_page *page, size_t n_groups, const char *list,
                                   size_t first, json_t **answer, struct ica_error *err)
{
    static const int64_t no_group_id = ICA_NO_CLUSTER;
    struct ica_collection_queries *queries = page->queries;
    const struct ica_group_query groups = {.grouping = page->grouping,
                                           .offset = first,
                                           .n_members = (size_t)page->parameters->members};
    bool lists_ungrouped = first == 0 && !page->parameters->theme;
    const struct ica_image_query alone = {
        .grouping = page->grouping,
        .filter = {.group = &no_group_id,
                   .is_embedded = true,
                   .is_visible = !page->parameters->hidden},
        .limit = lists_ungrouped ? (size_t)page->parameters->members : 0};
    struct ica_number_list ungrouped = {0};
    char next[32];
    enum ica_status status = fill_page(page, &groups, err);
    status = status ? status : ica_lookup_images(queries, &alone, &ungrouped, err);
    (void)snprintf(next, sizeof next, "%zu", first + page->n_visited);
    *answer = ica_http_page_end(json_pack("{s:I, s:o, s:o}", "total", (json_int_t)n_groups,
                                          "groups", page->items, "ungrouped",
                                          ica_json_integers(ungrouped.items, ungrouped.n)),
                                list, first + page->n_visited < n_groups ? next : NULL);
    if (first == 0 && page->parameters->hidden) {
        (void)json_object_set_new(*answer, "hidden_images", hidden_json(&page->hidden));
    }
    free(page->hidden.items);
    free(ungrouped.items);
    return status;
}

enum MHD_Result ica_http_groups_reply(struct ica_http_request *request)
{
    struct groups_parameters parameters = {0};
    struct ica_found_grouping grouping;
    struct ica_error error = {0};
    char position[ICA_MAX_HTTP_POSITION];
    char list[64];
    uint64_t first = 0;
    json_t *answer;
    if (!ica_http_parameters_read(request, groups_options, ICA_ARRAY_LEN(groups_options),
                                  &parameters)) {
        return ica_http_reply_problem(request);
    }
    (void)snprintf(list, sizeof list, "%s/groups/%llu", ica_http_path_part(&request->parts, "id"),
                   (unsigned long long)parameters.grouping);
    struct ica_collection_queries *queries =
        ica_http_page_begin(request, &parameters.page, list, position)
            ? ica_http_open_grouping(request, parameters.grouping, &grouping)
            : NULL;
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    (void)ica_text_parse_uint(position, 0, SIZE_MAX, &first);
    struct group_page page = {queries, grouping.id, &parameters, .items = json_array()};
    enum ica_status status =
        list_groups(&page, grouping.n_groups, list, (size_t)first, &answer, &error);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}

/* ---- GET /v1/collections/{id}/groups/{group} ------------------------------------------------- */

enum MHD_Result ica_http_group_reply(struct ica_http_request *request)
{
    struct groups_parameters whole = {.page.limit = 1, .members = SIZE_MAX};
    struct ica_found_grouping grouping;
    struct ica_error error = {0};
    int64_t id = ica_http_path_number(request, "group");
    struct ica_collection_queries *queries =
        ica_http_parameter_read(request, &ica_http_grouping_option, &whole.grouping) &&
                ica_http_parameter_read(request, &ica_http_hidden_option, &whole.hidden)
            ? ica_http_open_grouping(request, whole.grouping, &grouping)
            : NULL;
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const struct ica_group_query query = {.grouping = grouping.id, .group = &id};
    struct group_page page = {queries, grouping.id, &whole, json_array(), .is_by_id = true};
    enum ica_status status = fill_page(&page, &query, &error);
    free(page.hidden.items);
    json_t *group = json_incref(json_array_get(page.items, 0));
    json_decref(page.items);
    if (!status && !group) {
        ica_collection_queries_close(queries);
        return ica_http_reply_refusal(request, MHD_HTTP_NOT_FOUND, no_group);
    }
    if (!status && ica_http_close_if_unchanged(request, queries)) {
        json_decref(group);
        return ica_http_reply_unchanged(request);
    }
    return ica_http_reply_queried(request, queries, group, status, &error);
}

/* ---- Descriptions that are computed on request ----------------------------------------------- */

#define MAX_DESCRIBED_IMAGES 500

static struct ica_collection_queries *open_grouping(struct ica_http_request *request,
                                                    struct ica_found_grouping *grouping)
{
    uint64_t wanted = 0;
    return ica_http_parameter_read(request, &ica_http_grouping_option, &wanted)
               ? ica_http_open_grouping(request, wanted, grouping)
               : NULL;
}

static enum ica_status copy_name(void *context, const struct ica_group *group,
                                 struct ica_error *err)
{
    return ica_buffer_append_text(context,
                                  group->name   ? group->name
                                  : group->text ? group->text
                                                : "",
                                  err);
}

enum MHD_Result ica_http_suggestions_reply(struct ica_http_request *request)
{
    struct ica_found_grouping grouping;
    struct ica_collection_queries *queries = open_grouping(request, &grouping);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    int64_t id = ica_http_path_number(request, "group");
    const struct ica_group_query query = {.grouping = grouping.id, .group = &id};
    struct ica_error error = {0};
    struct ica_number_list members = {0};
    struct ica_description description = {0};
    struct ica_buffer name = {.max_bytes = SIZE_MAX};
    enum ica_status status =
        id < 0 ? ICA_OK : ica_lookup_members(queries, grouping.id, id, SIZE_MAX, &members, &error);
    status = status ? status : queries->ops->groups(queries, &query, copy_name, &name, &error);
    ica_collection_queries_close(queries);
    if (!status && members.n == 0) {
        status = ica_error_set(&error, ICA_ENOTFOUND, "%s", no_group);
    } else if (!status) {
        const struct ica_member_sample sample = ica_member_sample_take(
            members.items, ica_numbers_sort_unique(members.items, members.n));
        status = ica_samples_describe(request->service->config.collections,
                                      ica_http_path_part(&request->parts, "id"), grouping.id,
                                      &sample, 1, &description, &error);
    }
    ica_description_rename(&description, ica_buffer_text(&name));
    ica_buffer_clear(&name);
    free(members.items);
    return ica_http_reply_outcome(
        request, json_pack("{s:o}", "suggestions", ica_json_suggestions(&description)), status,
        &error);
}

enum MHD_Result ica_http_ungrouped_reply(struct ica_http_request *request)
{
    struct ica_found_grouping grouping;
    struct ica_collection_queries *queries = open_grouping(request, &grouping);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const struct ica_image_query query = {
        .grouping = grouping.id,
        .filter = {.group = &(int64_t){ICA_NO_CLUSTER}, .is_embedded = true, .is_visible = true},
        .limit = MAX_DESCRIBED_IMAGES};
    struct ica_error error = {0};
    struct ica_number_list images = {0};
    struct ica_member_sample *samples = ica_array_new(query.limit, sizeof *samples);
    struct ica_description *descriptions = ica_array_new(query.limit, sizeof *descriptions);
    enum ica_status status = samples && descriptions
                                 ? ica_lookup_images(queries, &query, &images, &error)
                                 : ica_error_nomem(&error, "the descriptions");
    ica_collection_queries_close(queries);
    for (size_t i = 0; i < images.n; i++) {
        samples[i] = ica_member_sample_take(&images.items[i], 1);
    }
    struct ica_collections *collections = request->service->config.collections;
    const char *id = ica_http_path_part(&request->parts, "id");
    status = status ? status
                    : ica_samples_describe(collections, id, grouping.id, samples, images.n,
                                           descriptions, &error);
    status = status ? status
                    : ica_single_themes_write(collections, id, grouping.id, images.items, images.n,
                                              descriptions, &error);
    json_t *list = json_array();
    for (size_t i = 0; i < images.n; i++) {
        ica_json_add(&list, json_pack("{s:I, s:s, s:s?}", "id", (json_int_t)images.items[i],
                                      "description", descriptions[i].text, "theme",
                                      *descriptions[i].theme ? descriptions[i].theme : NULL));
    }
    free(images.items);
    free(samples);
    free(descriptions);
    return ica_http_reply_outcome(request, json_pack("{s:o}", "images", list), status, &error);
}

/* ---- GET /v1/collections/{id}/themes --------------------------------------------------------- */

enum MHD_Result ica_http_themes_reply(struct ica_http_request *request)
{
    struct ica_found_grouping grouping;
    struct ica_error error = {0};
    struct ica_collection_queries *queries = open_grouping(request, &grouping);
    if (!queries || ica_http_close_if_unchanged(request, queries)) {
        return ica_http_reply_early(request);
    }
    struct ica_theme_list themes = {0};
    enum ica_status status = ica_lookup_themes(queries, grouping.id, &themes, &error);
    json_t *answer = NULL;
    if (!status) {
        ica_theme_list_sort(&themes);
        answer = json_pack("{s:o}", "themes", ica_json_themes(&themes));
    }
    ica_theme_list_clear(&themes);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}
