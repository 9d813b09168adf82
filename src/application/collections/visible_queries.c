/* SPDX-License-Identifier: Apache-2.0 */
/* A decorator of a collection's queries that leaves out the hidden images. */
#include "application/collections/visible_queries.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "base/memory.h"
#include "domain/image/exif.h"

struct visible_queries {
    struct ica_collection_queries base;
    struct ica_hidden_images hidden; /* its `queries` are the unfiltered ones */
};

/* `self` is the queries or their reader. */
static struct ica_collection_queries *whole(const void *self)
{
    return ((const struct visible_queries *)self)->hidden.queries;
}

static bool is_hidden(const void *self, int64_t image)
{
    return ica_is_hidden_image(&((const struct visible_queries *)self)->hidden, image);
}

/* One query in progress, with the caller's visitor. */
struct filter {
    void *self;
    void *context;
    union {
        ica_visit_image *image;
        ica_visit_text *text;
        ica_visit_grouping_summary *grouping;
        ica_visit_group *group;
        ica_visit_group_count *group_count;
        ica_visit_assignment *assignment;
        ica_visit_decision *decision;
    };
    size_t offset;                   /* groups still to skip */
    size_t limit;                    /* assignments still to visit */
    struct ica_hidden_images hidden; /* with their groups in the current grouping */
};

/* ---- Images ---- */

static enum ica_status filter_image(void *context, const struct ica_collection_image *image,
                                    struct ica_error *err)
{
    const struct filter *filter = context;
    return image->is_hidden ? ICA_OK : filter->image(filter->context, image, err);
}

static enum ica_status all_images(struct ica_collection_reader *self, ica_visit_image *visit,
                                  void *context, struct ica_error *err)
{
    struct filter filter = {self, context, .image = visit};
    return whole(self)->reader.ops->images(&whole(self)->reader, filter_image, &filter, err);
}

static enum ica_status images(struct ica_collection_queries *self,
                              const struct ica_image_query *query, ica_visit_assigned_image *visit,
                              void *context, struct ica_error *err)
{
    struct ica_image_query visible = *query;
    visible.filter.is_visible = true;
    return whole(self)->ops->images(whole(self), &visible, visit, context, err);
}

static enum ica_status count(struct ica_collection_queries *self,
                             const struct ica_image_query *query, size_t *n,
                             struct ica_facets *facets, struct ica_error *err)
{
    struct ica_image_query visible = *query;
    visible.filter.is_visible = true;
    return whole(self)->ops->count(whole(self), &visible, n, facets, err);
}

static enum ica_status preview(struct ica_collection_queries *self, int64_t image,
                               struct ica_buffer *out, struct ica_error *err)
{
    return is_hidden(self, image) ? ICA_OK
                                  : whole(self)->ops->preview(whole(self), image, out, err);
}

static enum ica_status analysis_state(struct ica_collection_queries *self, const char *analyser,
                                      enum ica_analysis_state *out, struct ica_error *err)
{
    return whole(self)->ops->analysis_state(whole(self), analyser, out, err);
}

static enum ica_status annotations(struct ica_collection_queries *self,
                                   const struct ica_annotation_query *query,
                                   ica_visit_stored_annotation *visit, void *context,
                                   struct ica_error *err)
{
    return is_hidden(self, query->image)
               ? ICA_OK
               : whole(self)->ops->annotations(whole(self), query, visit, context, err);
}

static enum ica_status filter_text(void *context, int64_t image, const char *text,
                                   struct ica_error *err)
{
    const struct filter *filter = context;
    return is_hidden(filter->self, image) ? ICA_OK
                                          : filter->text(filter->context, image, text, err);
}

static enum ica_status find_phrase(struct ica_collection_queries *self, const char *phrase,
                                   bool may_be_start, ica_visit_text *visit, void *context,
                                   struct ica_error *err)
{
    struct filter filter = {self, context, .text = visit};
    return whole(self)->ops->find_phrase(whole(self), phrase, may_be_start, filter_text, &filter,
                                         err);
}

/* ---- Assignments ---- */

static enum ica_status filter_assignment(void *context, const struct ica_assignment *assignment,
                                         struct ica_error *err)
{
    struct filter *filter = context;
    if (filter->limit == 0 || is_hidden(filter->self, assignment->image)) {
        return ICA_OK;
    }
    filter->limit--;
    return filter->assignment(filter->context, assignment, err);
}

static enum ica_status all_assignments(struct ica_collection_reader *self, int64_t grouping,
                                       ica_visit_assignment *visit, void *context,
                                       struct ica_error *err)
{
    struct filter filter = {self, context, .assignment = visit, .limit = SIZE_MAX};
    return whole(self)->reader.ops->assignments(&whole(self)->reader, grouping, filter_assignment,
                                                &filter, err);
}

static enum ica_status members(struct ica_collection_queries *self, int64_t grouping, int64_t group,
                               size_t limit, ica_visit_assignment *visit, void *context,
                               struct ica_error *err)
{
    struct filter filter = {self, context, .assignment = visit, .limit = limit};
    size_t enough =
        limit + ica_size_min(((struct visible_queries *)self)->hidden.n, SIZE_MAX - limit);
    return whole(self)->ops->members(whole(self), grouping, group, enough, filter_assignment,
                                     &filter, err);
}

static enum ica_status no_hidden(struct ica_collection_queries *self, int64_t grouping,
                                 ica_visit_assignment *visit, void *context, struct ica_error *err)
{
    (void)self;
    (void)grouping;
    (void)visit;
    (void)context;
    (void)err;
    return ICA_OK;
}

/* ---- Groups: one without visible images does not exist ---- */

static enum ica_status widen_period(void *context, const struct ica_collection_image *image,
                                    const struct ica_assignment *assignment, struct ica_error *err)
{
    struct ica_group *group = context;
    char date[ICA_TAKEN_AT_SIZE];
    (void)assignment;
    (void)err;
    ica_image_date(&image->info, date);
    if (*date && (!*group->first_taken_at || strcmp(date, group->first_taken_at) < 0)) {
        memcpy(group->first_taken_at, date, sizeof date);
    }
    if (strcmp(date, group->last_taken_at) > 0) {
        memcpy(group->last_taken_at, date, sizeof date);
    }
    return ICA_OK;
}

static enum ica_status filter_group(void *context, const struct ica_group *group,
                                    struct ica_error *err)
{
    struct filter *filter = context;
    struct ica_group shown = *group;
    enum ica_status status = ica_lookup_visible_part(&filter->hidden, &shown, 0, NULL, err);
    if (status || shown.n_images == 0) {
        return status;
    }
    if (filter->offset > 0) {
        filter->offset--;
        return ICA_OK;
    }
    if (shown.n_images < group->n_images) {
        const struct ica_image_query rest = {
            .grouping = filter->hidden.grouping, .filter.group = &group->id, .limit = SIZE_MAX};
        *shown.first_taken_at = *shown.last_taken_at = 0;
        status = images(filter->self, &rest, widen_period, &shown, err);
    }
    return status ? status : filter->group(filter->context, &shown, err);
}

static enum ica_status groups(struct ica_collection_queries *self,
                              const struct ica_group_query *query, ica_visit_group *visit,
                              void *context, struct ica_error *err)
{
    struct filter filter = {self, context, .group = visit, .offset = query->offset};
    struct ica_group_query from_start = *query;
    from_start.offset = 0;
    enum ica_status status = ica_lookup_hidden(whole(self), query->grouping, &filter.hidden, err);
    status = status
                 ? status
                 : whole(self)->ops->groups(whole(self), &from_start, filter_group, &filter, err);
    free(filter.hidden.items);
    return status;
}

static enum ica_status all_groups(struct ica_collection_reader *self, int64_t grouping,
                                  ica_visit_group *visit, void *context, struct ica_error *err)
{
    const struct ica_group_query all = {.grouping = grouping};
    return groups((struct ica_collection_queries *)self, &all, visit, context, err);
}

static enum ica_status filter_group_count(void *context, struct ica_group_count group,
                                          struct ica_error *err)
{
    struct filter *filter = context;
    enum ica_status status = ICA_OK;
    if (filter->hidden.grouping != group.grouping) {
        free(filter->hidden.items);
        status = ica_lookup_hidden(whole(filter->self), group.grouping, &filter->hidden, err);
    }
    for (size_t i = 0; i < filter->hidden.n; i++) {
        group.n_images -= filter->hidden.items[i].group == group.group;
    }
    return status || group.n_images == 0 ? status
                                         : filter->group_count(filter->context, group, err);
}

static enum ica_status group_counts(struct ica_collection_queries *self,
                                    ica_visit_group_count *visit, void *context,
                                    struct ica_error *err)
{
    struct filter filter = {self, context, .group_count = visit};
    enum ica_status status =
        whole(self)->ops->group_counts(whole(self), filter_group_count, &filter, err);
    free(filter.hidden.items);
    return status;
}

static enum ica_status count_group(void *context, struct ica_group_count group,
                                   struct ica_error *err)
{
    struct ica_grouping_summary *summary = context;
    (void)err;
    summary->n_groups += group.grouping == summary->grouping.id;
    return ICA_OK;
}

static enum ica_status filter_grouping(void *context, const struct ica_grouping_summary *summary,
                                       struct ica_error *err)
{
    const struct filter *filter = context;
    struct ica_grouping_summary shown = {.grouping = summary->grouping};
    shown.grouping.reason = ""; /* it describes all images */
    enum ica_status status = group_counts(filter->self, count_group, &shown, err);
    return status ? status : filter->grouping(filter->context, &shown, err);
}

static enum ica_status groupings(struct ica_collection_queries *self,
                                 ica_visit_grouping_summary *visit, void *context,
                                 struct ica_error *err)
{
    struct filter filter = {self, context, .grouping = visit};
    return whole(self)->ops->groupings(whole(self), filter_grouping, &filter, err);
}

static enum ica_status all_groupings(struct ica_collection_reader *self, ica_visit_grouping *visit,
                                     void *context, struct ica_error *err)
{
    return whole(self)->reader.ops->groupings(&whole(self)->reader, visit, context, err);
}

/* ---- Decisions ---- */

/* Only what was decided about visible images remains. A group's former name, for example, may
 * describe hidden ones. */
static enum ica_status filter_decision(void *context, const struct ica_decision *decision,
                                       struct ica_error *err)
{
    const struct filter *filter = context;
    if (ica_decision_is_about_people(decision->kind) ||
        ica_decision_is_about_album(decision->kind)) {
        return filter->decision(filter->context, decision, err);
    }
    int64_t *numbers = ica_array_new(decision->n_images, 2 * sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "a decision");
    }
    int64_t *instead = numbers + decision->n_images;
    struct ica_decision shown = *decision;
    shown.images = numbers;
    shown.instead = decision->instead ? instead : NULL;
    shown.n_images = shown.n_witnesses = 0;
    for (size_t i = 0; i < decision->n_images; i++) {
        if (!is_hidden(filter->self, decision->images[i])) {
            int64_t keeper = decision->instead ? decision->instead[i] : 0;
            instead[shown.n_images] = is_hidden(filter->self, keeper) ? 0 : keeper;
            numbers[shown.n_images++] = decision->images[i];
        }
    }
    enum ica_status status =
        shown.n_images > 0 ? filter->decision(filter->context, &shown, err) : ICA_OK;
    free(numbers);
    return status;
}

static enum ica_status all_decisions(struct ica_collection_reader *self, ica_visit_decision *visit,
                                     void *context, struct ica_error *err)
{
    struct filter filter = {self, context, .decision = visit};
    return whole(self)->reader.ops->decisions(&whole(self)->reader, filter_decision, &filter, err);
}

static enum ica_status history(struct ica_collection_queries *self,
                               struct ica_collection_history *out, struct ica_error *err)
{
    return whole(self)->ops->history(whole(self), out, err);
}

/* ---- Opening ---- */

static void close_queries(struct ica_collection_reader *self)
{
    ica_collection_queries_close(whole(self));
    free(((struct visible_queries *)self)->hidden.items);
    free(self);
}

/* Without designators, so that a new query does not compile until it is filtered here. */
static const struct ica_collection_reader_ops reader_ops = {
    all_images, all_groupings, all_groups, all_assignments, all_decisions, close_queries};
static const struct ica_collection_queries_ops ops = {
    images,    count,   groupings,      groups,      group_counts, members,
    no_hidden, history, analysis_state, annotations, find_phrase,  preview};

enum ica_status ica_visible_queries_wrap(struct ica_collection_queries **queries,
                                         struct ica_error *err)
{
    struct ica_collection_queries *all = *queries;
    struct visible_queries *self = calloc(1, sizeof *self);
    *queries = NULL;
    if (!self) {
        ica_collection_queries_close(all);
        return ica_error_nomem(err, "a collection");
    }
    self->base = (struct ica_collection_queries){{&reader_ops, all->reader.collection}, &ops};
    size_t *n_images = &self->base.reader.collection.n_images;
    enum ica_status status = ica_lookup_hidden(all, 0, &self->hidden, err);
    status =
        status ? status : count(&self->base, &(struct ica_image_query){0}, n_images, NULL, err);
    /* Caches go by this revision, and here any edit may add or remove images. */
    if (self->hidden.n > 0) {
        self->base.reader.collection.images_revision = all->reader.collection.revision;
    }
    if (status) {
        close_queries(&self->base.reader);
    } else {
        *queries = &self->base;
    }
    return status;
}
