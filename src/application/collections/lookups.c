/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/lookups.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/collection/decision.h"

enum ica_status ica_number_list_add(struct ica_number_list *list, int64_t number,
                                    struct ica_error *err)
{
    if (!ica_array_reserve((void **)&list->items, &list->capacity, list->n + 1, SIZE_MAX,
                           sizeof *list->items)) {
        return ica_error_nomem(err, "a list of images");
    }
    list->items[list->n++] = number;
    return ICA_OK;
}

struct grouping_search {
    int64_t wanted;
    struct ica_found_grouping *found;
};

static enum ica_status note_grouping(void *context, const struct ica_grouping_summary *summary,
                                     struct ica_error *err)
{
    const struct grouping_search *search = context;
    struct ica_found_grouping *found = search->found;
    (void)err;
    if (search->wanted ? summary->grouping.id == search->wanted : found->n_groupings == 0) {
        found->id = summary->grouping.id;
        found->n_groups = summary->n_groups;
        found->scope = ica_grouping_scope(&summary->grouping);
    }
    found->n_groupings++;
    found->last_id = summary->grouping.id;
    return ICA_OK;
}

enum ica_status ica_lookup_grouping(struct ica_collection_queries *queries, int64_t id,
                                    struct ica_found_grouping *out, struct ica_error *err)
{
    struct grouping_search search = {id, out};
    *out = (struct ica_found_grouping){0};
    return queries->ops->groupings(queries, note_grouping, &search, err);
}

static enum ica_status add_member(void *context, const struct ica_assignment *assignment,
                                  struct ica_error *err)
{
    return ica_number_list_add(context, assignment->image, err);
}

enum ica_status ica_lookup_members(struct ica_collection_queries *queries, int64_t grouping,
                                   int64_t group, size_t limit, struct ica_number_list *out,
                                   struct ica_error *err)
{
    return queries->ops->members(queries, grouping, group, limit, add_member, out, err);
}

static enum ica_status add_image(void *context, const struct ica_collection_image *image,
                                 const struct ica_assignment *assignment, struct ica_error *err)
{
    (void)image;
    return add_member(context, assignment, err);
}

enum ica_status ica_lookup_images(struct ica_collection_queries *queries,
                                  const struct ica_image_query *query, struct ica_number_list *out,
                                  struct ica_error *err)
{
    return queries->ops->images(queries, query, add_image, out, err);
}

struct marking {
    struct ica_decisions decisions;
    struct ica_number_list images; /* the images that the decisions refer to */
};

static enum ica_status add_marking(void *context, const struct ica_decision *decision,
                                   struct ica_error *err)
{
    struct marking *marking = context;
    if (!ica_decision_marks_images(decision)) {
        return ICA_OK;
    }
    enum ica_status status = ica_decisions_add(&marking->decisions, decision)
                                 ? ICA_OK
                                 : ica_error_nomem(err, "a decision");
    for (size_t i = 0; i < decision->n_images && !status; i++) {
        status = ica_number_list_add(&marking->images, decision->images[i], err);
    }
    return status;
}

enum ica_status ica_lookup_marked(struct ica_collection_queries *queries,
                                  struct ica_number_list *aside, struct ica_number_list *fine,
                                  struct ica_error *err)
{
    struct marking marking = {0};
    enum ica_status status =
        queries->reader.ops->decisions(&queries->reader, add_marking, &marking, err);
    int64_t *images = marking.images.items;
    size_t n = images ? ica_numbers_sort_unique(images, marking.images.n) : 0;
    struct ica_cull_mark *marks = ica_array_new(n, sizeof *marks);
    if (!status && !marks) {
        status = ica_error_nomem(err, "the decisions");
    } else if (!status) {
        ica_cull_marks_make(&marking.decisions, images, n, marks);
    }
    for (size_t i = 0; marks && i < n && !status; i++) {
        status = aside && marks[i].is_aside ? ica_number_list_add(aside, images[i], err) : ICA_OK;
        if (!status && fine && marks[i].is_fine) {
            status = ica_number_list_add(fine, images[i], err);
        }
    }
    free(marks);
    free(images);
    ica_decisions_clear(&marking.decisions);
    return status;
}

static enum ica_status add_grouping_id(void *context, const struct ica_grouping_summary *summary,
                                       struct ica_error *err)
{
    return ica_number_list_add(context, summary->grouping.id, err);
}

enum ica_status ica_lookup_grouping_ids(struct ica_collection_queries *queries,
                                        struct ica_number_list *out, struct ica_error *err)
{
    return queries->ops->groupings(queries, add_grouping_id, out, err);
}
