/* SPDX-License-Identifier: Apache-2.0 */
/* The queries of the collection store: each set is a read transaction on a pooled connection. */
#include "adapters/stores/sql/collections/store_parts.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "base/memory.h"

#define MAX_PREFETCHED 256 /* members of each group */

/* The first members of the group that is being visited. PostgreSQL sends them with the group,
 * which saves a round trip for each one. */
struct prefetched {
    int64_t grouping;
    int64_t group;
    size_t limit;       /* most members that were requested */
    const char *images; /* big-endian 64-bit numbers, borrowed from the row; NULL: none */
    size_t n;
};

struct queries {
    struct ica_collection_queries base;
    struct ica_sql_pool *pool;
    const struct ica_database *database;
    struct prefetched prefetched;
};

/* `self` is the queries or their reader. */
static const struct ica_database *database_of(const void *self)
{
    return ((const struct queries *)self)->database;
}

static const char *id_of(const void *self)
{
    return ((const struct ica_collection_reader *)self)->collection.id;
}

/* The caller's callback; the kind of query selects the union's member. */
struct visit {
    const struct ica_database *database;
    void *context;
    union {
        ica_visit_image *image;
        ica_visit_assigned_image *assigned_image;
    };
};

/* ---- Images ---------------------------------------------------------------------------------- */

static enum ica_status visit_image(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct visit *visit = context;
    struct ica_collection_image image;
    return ica_collection_read_image(row, &image) ? visit->image(visit->context, &image, err)
                                                  : ica_collection_damaged(visit->database, err);
}

static enum ica_status all_images(struct ica_collection_reader *self, ica_visit_image *visit,
                                  void *context, struct ica_error *err)
{
    const struct ica_image_query all = {.limit = SIZE_MAX};
    struct visit rows = {.database = database_of(self), .context = context, .image = visit};
    return ica_image_filter_run(rows.database, id_of(self), ICA_SQL_SELECT_IMAGE " FROM images",
                                &all, visit_image, &rows, err);
}

static enum ica_status visit_assigned_image(void *context, struct ica_statement *row,
                                            struct ica_error *err)
{
    const struct visit *visit = context;
    int last = ica_column_count(row) - 1;
    struct ica_collection_image image;
    if (!ica_collection_read_image(row, &image)) {
        return ica_collection_damaged(visit->database, err);
    }
    const struct ica_assignment assignment = {image.number, ica_column_int64(row, last - 1),
                                              (uint32_t)ica_column_int64(row, last)};
    return visit->assigned_image(visit->context, &image, &assignment, err);
}

#define SELECT_ASSIGNED_IMAGES(dialect)                                                            \
    ICA_SQL_SELECT_IMAGE                                                                           \
    ", coalesce(a.group_id, -1), a.position FROM images" ICA_SQL_WITH_ASSIGNMENT(dialect)

static enum ica_status images(struct ica_collection_queries *self,
                              const struct ica_image_query *query, ica_visit_assigned_image *visit,
                              void *context, struct ica_error *err)
{
    struct visit rows = {
        .database = database_of(self), .context = context, .assigned_image = visit};
    return ica_image_filter_run(rows.database, id_of(self),
                                ICA_SQL_FOR(rows.database, SELECT_ASSIGNED_IMAGES), query,
                                visit_assigned_image, &rows, err);
}

struct tally {
    size_t n;
    struct ica_facets *facets;
};

static enum ica_status count_image(void *context, struct ica_statement *row, struct ica_error *err)
{
    struct tally *tally = context;
    tally->n++;
    if (!tally->facets) {
        return ICA_OK;
    }

    struct ica_photo_facts facts = {.has_place = !ica_column_is_null(row, 4),
                                    .latitude = ica_column_double(row, 4),
                                    .longitude = ica_column_double(row, 5)};
    ica_row_copy_text(row, 3, facts.camera, sizeof facts.camera);
    return ica_facets_add(tally->facets, ica_column_int64(row, 0), ica_row_text(row, 1),
                          (uint32_t)ica_column_int(row, 2), &facts)
               ? ICA_OK
               : ica_error_nomem(err, "the facets");
}

static enum ica_status count_all(struct ica_collection_queries *self, bool only_visible, size_t *n,
                                 struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT count((SELECT 1 FROM images WHERE collection = ?1 AND number = image"
        " AND" ICA_SQL_IS_SHOWN ")) FROM hidden_images WHERE collection = ?1",
        {ICA_AS_TEXT(id_of(self))}};
    int64_t n_hidden = 0;
    enum ica_status status =
        only_visible ? ica_sql_number(database_of(self), &sql, &n_hidden, err) : ICA_OK;
    *n = self->reader.collection.n_images - (size_t)n_hidden;
    return status;
}

static enum ica_status count(struct ica_collection_queries *self,
                             const struct ica_image_query *query, size_t *n,
                             struct ica_facets *facets, struct ica_error *err)
{
    const struct ica_image_query all = {
        .grouping = query->grouping, .filter = query->filter, .limit = SIZE_MAX};
    struct tally tally = {.facets = facets};
    struct ica_image_filter rest = query->filter;
    rest.is_visible = false;
    if (!facets && ica_image_filter_is_empty(&rest)) {
        return count_all(self, query->filter.is_visible, n, err);
    }
    enum ica_status status = ica_image_filter_run(
        database_of(self), id_of(self),
        facets ? "SELECT number, tags, colours, camera, latitude, longitude FROM images"
               : "SELECT number FROM images",
        &all, count_image, &tally, err);
    *n = tally.n;
    return status;
}

static enum ica_status preview(struct ica_collection_queries *self, int64_t image,
                               struct ica_buffer *out, struct ica_error *err)
{
    return ica_collection_read_preview(database_of(self), id_of(self), image, out, err);
}

static enum ica_status analysis_state(struct ica_collection_queries *self, const char *analyser,
                                      enum ica_analysis_state *out, struct ica_error *err)
{
    return ica_sql_analysis_state(database_of(self), id_of(self), analyser, out, err);
}

static enum ica_status annotations(struct ica_collection_queries *self,
                                   const struct ica_annotation_query *query,
                                   ica_visit_stored_annotation *visit, void *context,
                                   struct ica_error *err)
{
    return ica_sql_annotations(database_of(self), id_of(self), query, visit, context, err);
}

static enum ica_status find_phrase(struct ica_collection_queries *self, const char *phrase,
                                   bool may_be_start, ica_visit_text *visit, void *context,
                                   struct ica_error *err)
{
    return ica_sql_find_phrase(database_of(self), id_of(self), phrase, may_be_start, visit, context,
                               err);
}

/* ---- Groupings and groups -------------------------------------------------------------------- */

static enum ica_status all_groupings(struct ica_collection_reader *self, ica_visit_grouping *visit,
                                     void *context, struct ica_error *err)
{
    return ica_collection_read_groupings(database_of(self), id_of(self), 0, visit, context, err);
}

static enum ica_status groupings(struct ica_collection_queries *self,
                                 ica_visit_grouping_summary *visit, void *context,
                                 struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT id, name, settings, reason, is_due,"
        "  (SELECT count(*) FROM groups WHERE collection = ?1 AND grouping = groupings.id),"
        "  captures_stamp FROM groupings WHERE collection = ?1 ORDER BY id",
        {ICA_AS_TEXT(id_of(self))}};
    struct ica_cursor rows = ica_cursor_open(database_of(self), &sql, err);
    while (ica_cursor_next(&rows)) {
        const struct ica_grouping_summary summary = {
            .grouping = {.id = ica_column_int64(rows.row, 0),
                         .name = ica_row_text(rows.row, 1),
                         .settings = ica_row_text(rows.row, 2),
                         .reason = ica_row_text(rows.row, 3),
                         .is_due = ica_column_int(rows.row, 4) != 0,
                         .captures_stamp = ica_column_int64(rows.row, 6)},
            .n_groups = (size_t)ica_column_int64(rows.row, 5)};
        rows.status = visit(context, &summary, err);
    }
    return ica_cursor_close(&rows);
}

static enum ica_status visit_group(struct ica_statement *row, ica_visit_group *visit, void *context,
                                   struct ica_error *err)
{
    struct ica_group group = {.id = ica_column_int64(row, 0),
                              .n_images = (size_t)ica_column_int64(row, 1),
                              .name = ica_column_string(row, 2),
                              .description = ica_column_string(row, 3),
                              .is_hidden = ica_column_int(row, 4) != 0,
                              .is_pinned = ica_column_int(row, 5) != 0,
                              .text = ica_column_string(row, 7),
                              .score = ica_column_double(row, 8),
                              .cover = ica_column_int64(row, 9),
                              .n_flagged = (size_t)ica_column_int64(row, 11),
                              .theme = ica_column_string(row, 12),
                              .is_broad = ica_column_int(row, 13) != 0};
    ica_collection_iso_date(ica_row_text(row, 6), group.last_taken_at);
    ica_collection_iso_date(ica_row_text(row, 10), group.first_taken_at);
    return visit(context, &group, err);
}

#define FIRST_MEMBERS_SQLITE "NULL"
#define FIRST_MEMBERS_POSTGRES                                                                     \
    "(SELECT string_agg(int8send(image), '' ORDER BY position) FROM assignments WHERE ?4 > 0"      \
    " AND collection = ?1 AND grouping = ?2 AND group_id = g.id AND position < ?4)"

/* The chosen cover counts while it is in the group. */
#define MEMBERS "SELECT image FROM assignments WHERE collection = ?1 AND grouping = ?2 AND"
/* clang-format off */
#define SELECT_GROUPS(dialect, groups)                                                             \
    "SELECT id, size, name, description, is_hidden, is_pinned, last_taken_at, text, score,"        \
    "  coalesce((" MEMBERS " image = g.cover AND +group_id = g.id),"                               \
    "   (" MEMBERS " group_id = g.id AND position = 0 LIMIT 1)), first_taken_at,"                  \
    "  size - coalesce((SELECT position + 1 FROM assignments"                                      \
    "   WHERE collection = ?1 AND grouping = ?2 AND group_id = g.id"                               \
    "   AND (SELECT flags FROM images WHERE collection = ?1 AND number = image) = 0"               \
    "   ORDER BY position DESC LIMIT 1), 0), g.theme, is_broad, " FIRST_MEMBERS_##dialect           \
    " FROM " groups " g"                                                                           \
    ICA_SQL_LEFT_JOIN(dialect, "group_texts", "t",                                                 \
        "t.collection = ?1 AND t.grouping = ?2 AND t.group_id = g.id"                              \
        " AND t.decision = (SELECT max(decision) FROM group_texts x"                               \
        "  WHERE x.collection = ?1 AND x.grouping = ?2 AND x.group_id = g.id AND NOT EXISTS"       \
        "  (SELECT 1 FROM decisions"                                                               \
        "   WHERE collection = ?1 AND number = x.decision AND is_undone <> 0))")
/* clang-format on */
#define OF_GROUPING        " WHERE g.collection = ?1 AND g.grouping = ?2"
#define ONE_GROUP(dialect) SELECT_GROUPS(dialect, "groups") OF_GROUPING " AND id = ?3"
#define BY_SIZE            "is_pinned DESC, size DESC, id"
#define BY_DATE            "is_pinned DESC, first_taken_at = '', first_taken_at, id"

/* PostgreSQL would compute the columns of the rows that OFFSET skips, unless a subquery skips them.
 */
#define GROUPS_FROM_OFFSET(database, order)                                                        \
    ica_database_choose(                                                                           \
        database,                                                                                  \
        SELECT_GROUPS(SQLITE, "groups") OF_GROUPING " ORDER BY " order " LIMIT -1 OFFSET ?3",      \
        SELECT_GROUPS(POSTGRES, "(SELECT * FROM groups g" OF_GROUPING " ORDER BY " order           \
                                " OFFSET ?3)") " ORDER BY " order)

/* All groups of a grouping from the offset on, in their order. */
static enum ica_status list_groups(struct queries *self, const struct ica_group_query *query,
                                   ica_visit_group *visit, void *context, struct ica_error *err)
{
    bool is_by_event = false;
    enum ica_status status =
        ica_collection_is_by_event(self->database, id_of(self), query->grouping, &is_by_event, err);
    if (status) {
        return status;
    }
    size_t n_members = ica_size_min(query->n_members, MAX_PREFETCHED);
    const struct ica_sql sql = {is_by_event ? GROUPS_FROM_OFFSET(self->database, BY_DATE)
                                            : GROUPS_FROM_OFFSET(self->database, BY_SIZE),
                                {ICA_AS_TEXT(id_of(self)), ICA_AS_INT(query->grouping),
                                 ICA_AS_INT(ica_size_min(query->offset, INT64_MAX)),
                                 ICA_AS_INT(n_members)}};
    const struct prefetched outer = self->prefetched;
    struct ica_cursor rows = ica_cursor_stream(self->database, &sql, err);
    while (ica_cursor_next(&rows)) {
        self->prefetched = (struct prefetched){query->grouping, ica_column_int64(rows.row, 0),
                                               n_members, ica_column_blob(rows.row, 14),
                                               ica_column_size(rows.row, 14) / sizeof(int64_t)};
        rows.status = visit_group(rows.row, visit, context, err);
    }
    self->prefetched = outer;
    return ica_cursor_close(&rows);
}

static enum ica_status one_group(struct queries *self, const struct ica_group_query *query,
                                 ica_visit_group *visit, void *context, struct ica_error *err)
{
    const struct ica_sql sql = {
        ICA_SQL_FOR(self->database, ONE_GROUP),
        {ICA_AS_TEXT(id_of(self)), ICA_AS_INT(query->grouping), ICA_AS_INT(*query->group)}};
    struct ica_cursor rows = ica_cursor_open(self->database, &sql, err);
    while (ica_cursor_next(&rows)) {
        rows.status = visit_group(rows.row, visit, context, err);
    }
    return ica_cursor_close(&rows);
}

static enum ica_status groups(struct ica_collection_queries *self,
                              const struct ica_group_query *query, ica_visit_group *visit,
                              void *context, struct ica_error *err)
{
    struct queries *queries = (struct queries *)self;
    enum ica_status status = query->group ? one_group(queries, query, visit, context, err)
                                          : list_groups(queries, query, visit, context, err);
    return status == ICA_ECANCELLED ? ICA_OK : status;
}

static enum ica_status all_groups(struct ica_collection_reader *self, int64_t grouping,
                                  ica_visit_group *visit, void *context, struct ica_error *err)
{
    const struct ica_group_query all = {.grouping = grouping};
    return list_groups((struct queries *)self, &all, visit, context, err);
}

static enum ica_status group_counts(struct ica_collection_queries *self,
                                    ica_visit_group_count *visit, void *context,
                                    struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT grouping, id, size FROM groups WHERE collection = ?1 ORDER BY grouping, id",
        {ICA_AS_TEXT(id_of(self))}};
    struct ica_cursor rows = ica_cursor_open(database_of(self), &sql, err);
    while (ica_cursor_next(&rows)) {
        const struct ica_group_count group = {ica_column_int64(rows.row, 0),
                                              ica_column_int64(rows.row, 1),
                                              (size_t)ica_column_int64(rows.row, 2)};
        rows.status = visit(context, group, err);
    }
    return ica_cursor_close(&rows);
}

/* Closes `rows`. */
static enum ica_status visit_assignments(struct ica_cursor rows, ica_visit_assignment *visit,
                                         void *context)
{
    while (ica_cursor_next(&rows)) {
        const struct ica_assignment assignment = {ica_column_int64(rows.row, 0),
                                                  ica_column_int64(rows.row, 1),
                                                  (uint32_t)ica_column_int64(rows.row, 2)};
        rows.status = visit(context, &assignment, rows.err);
    }
    return ica_cursor_close(&rows);
}

#define SELECT_ASSIGNMENTS                                                                         \
    "SELECT image, group_id, position FROM assignments WHERE collection = ?1 AND grouping = ?2"

static enum ica_status visit_prefetched(const struct prefetched *first, size_t limit,
                                        ica_visit_assignment *visit, void *context,
                                        struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ica_size_min(first->n, limit) && !status; i++) {
        uint64_t bits;
        memcpy(&bits, first->images + i * sizeof bits, sizeof bits);
        const struct ica_assignment member = {(int64_t)be64toh(bits), first->group, (uint32_t)i};
        status = visit(context, &member, err);
    }
    return status;
}

static enum ica_status members(struct ica_collection_queries *self, int64_t grouping, int64_t group,
                               size_t limit, ica_visit_assignment *visit, void *context,
                               struct ica_error *err)
{
    const struct prefetched *first = &((struct queries *)self)->prefetched;
    if (first->images && first->grouping == grouping && first->group == group &&
        limit <= first->limit) {
        return visit_prefetched(first, limit, visit, context, err);
    }
    const struct ica_sql sql = {SELECT_ASSIGNMENTS
                                " AND group_id = ?3 ORDER BY position, image LIMIT ?4",
                                {ICA_AS_TEXT(id_of(self)), ICA_AS_INT(grouping), ICA_AS_INT(group),
                                 ICA_AS_INT(ica_size_min(limit, INT64_MAX))}};
    return visit_assignments(ica_cursor_open(database_of(self), &sql, err), visit, context);
}

static enum ica_status all_assignments(struct ica_collection_reader *self, int64_t grouping,
                                       ica_visit_assignment *visit, void *context,
                                       struct ica_error *err)
{
    const struct ica_sql sql = {SELECT_ASSIGNMENTS " ORDER BY image",
                                {ICA_AS_TEXT(id_of(self)), ICA_AS_INT(grouping)}};
    return visit_assignments(ica_cursor_stream(database_of(self), &sql, err), visit, context);
}

/* clang-format off */
#define SELECT_HIDDEN(dialect)                                                                     \
    "SELECT h.image, group_id, position FROM hidden_images h"                                      \
    ICA_SQL_JOIN(dialect, "assignments", "a",                                                      \
                 "a.collection = ?1 AND a.grouping = ?2 AND a.image = h.image")                    \
    " WHERE h.collection = ?1 ORDER BY h.image"
/* clang-format on */

static enum ica_status hidden(struct ica_collection_queries *self, int64_t grouping,
                              ica_visit_assignment *visit, void *context, struct ica_error *err)
{
    const struct ica_sql sql = {
        grouping ? ICA_SQL_FOR(database_of(self), SELECT_HIDDEN)
                 : "SELECT image, -1, 0 FROM hidden_images WHERE collection = ?1 ORDER BY image",
        {ICA_AS_TEXT(id_of(self)), ICA_AS_INT(grouping)}};
    return visit_assignments(ica_cursor_open(database_of(self), &sql, err), visit, context);
}

/* ---- Decisions ------------------------------------------------------------------------------- */

static enum ica_status all_decisions(struct ica_collection_reader *self, ica_visit_decision *visit,
                                     void *context, struct ica_error *err)
{
    return ica_collection_read_decisions(database_of(self), id_of(self), visit, context, err);
}

static enum ica_status history(struct ica_collection_queries *self,
                               struct ica_collection_history *out, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT (SELECT number FROM images WHERE collection = ?1 AND" ICA_SQL_IS_SHOWN
        "   ORDER BY number DESC LIMIT 1),"
        "  (SELECT max(number) FROM decisions WHERE collection = ?1),"
        "  (SELECT max(number) FROM decisions WHERE collection = ?1 AND is_undone = 0"
        "   AND kind = 'gather')",
        {ICA_AS_TEXT(id_of(self))}};
    int64_t row[3];
    enum ica_status status = ica_sql_numbers(database_of(self), &sql, row, 3, err);
    *out = (struct ica_collection_history){row[0], row[1], row[2]};
    return status;
}

/* ---- Opening --------------------------------------------------------------------------------- */

static void close_queries(struct ica_collection_reader *self)
{
    struct queries *queries = (struct queries *)self;
    (void)ica_pool_give_back(queries->pool, queries->database, ICA_OK);
    free(queries);
}

static const struct ica_collection_reader_ops reader_ops = {
    .images = all_images,
    .groupings = all_groupings,
    .groups = all_groups,
    .assignments = all_assignments,
    .decisions = all_decisions,
    .close = close_queries,
};

static const struct ica_collection_queries_ops ops = {
    .images = images,
    .count = count,
    .groupings = groupings,
    .groups = groups,
    .group_counts = group_counts,
    .members = members,
    .hidden = hidden,
    .history = history,
    .analysis_state = analysis_state,
    .find_phrase = find_phrase,
    .annotations = annotations,
    .preview = preview,
};

static enum ica_status copy_collection(void *context, const struct ica_collection *collection,
                                       struct ica_error *err)
{
    (void)err;
    *(struct ica_collection *)context = *collection;
    return ICA_OK;
}

enum ica_status ica_sql_queries_open(struct ica_collection_queries **out, struct ica_sql_pool *pool,
                                     const char *id, struct ica_error *err)
{
    struct queries *queries = calloc(1, sizeof *queries);
    *out = NULL;
    if (!queries) {
        return ica_error_nomem(err, "a collection");
    }
    enum ica_status status = ica_pool_take(pool, ICA_CONNECTION_READ, &queries->database, err);
    if (status) {
        free(queries);
        return status;
    }
    struct ica_collection *collection = &queries->base.reader.collection;
    queries->base.reader.ops = &reader_ops;
    queries->base.ops = &ops;
    queries->pool = pool;
    status = ica_collection_list(queries->database, id, copy_collection, collection, err);
    if (!status && !*collection->id) {
        status = ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
    }
    if (status) {
        close_queries(&queries->base.reader);
        return status;
    }
    *out = &queries->base;
    return ICA_OK;
}
