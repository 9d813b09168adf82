/* SPDX-License-Identifier: Apache-2.0 */
/* Loads the image-to-group assignments of one grouping (a clustering of a collection), applies the
 * user's edits ("decisions") in memory, and writes back the rows that changed. */
#include "adapters/stores/sql/collections/assignment_rows.h"

#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "base/memory.h"
#include "domain/events/period.h"
#include "domain/events/photo_dates.h"

#define COLUMNS                                                                                    \
    "SELECT number, coalesce(group_id, -1), coalesce(position, -1), found_position, taken_at, "    \
    "flags,"                                                                                       \
    " camera <> '', latitude IS NOT NULL"
#define OF_IMAGES(dialect)                                                                         \
    COLUMNS " FROM images" ICA_SQL_WITH_ASSIGNMENT(                                                \
        dialect) " WHERE images.collection = ?1 AND" ICA_SQL_IS_SHOWN
#define ALL_IMAGES(dialect) OF_IMAGES(dialect) " ORDER BY number"
#define ONE_IMAGE(dialect)  OF_IMAGES(dialect) " AND number = ?3"
/* clang-format off */
#define OF_GROUP(dialect, hint)                                                                    \
    COLUMNS " FROM assignments a" hint                                                             \
    ICA_SQL_JOIN(dialect, "images", "i", "i.collection = ?1 AND number = image")                   \
    " WHERE a.collection = ?1 AND grouping = ?2 AND group_id = ?3 AND" ICA_SQL_IS_SHOWN
/* clang-format on */

static enum ica_status add_row(void *context, struct ica_statement *row, struct ica_error *err)
{
    struct ica_assignment_rows *rows = context;
    if (!ICA_RESERVE(rows->items, rows->capacity, rows->n + 1)) {
        return ica_error_nomem(err, "the groups");
    }
    struct ica_assignment_row *item = &rows->items[rows->n++];

    *item = (struct ica_assignment_row){.image = ica_column_int64(row, 0),
                                        .group = ica_column_int64(row, 1),
                                        .position = ica_column_int64(row, 2),
                                        .found_position = (uint32_t)ica_column_int64(row, 3),
                                        .is_flagged = ica_column_int(row, 5) != 0,
                                        .has_camera = ica_column_int(row, 6) != 0,
                                        .has_position = ica_column_int(row, 7) != 0};
    ica_row_copy_text(row, 4, item->taken_at, sizeof item->taken_at);
    return ICA_OK;
}

static enum ica_status list_numbers(struct ica_assignment_rows *rows, struct ica_error *err)
{
    rows->numbers = ica_array_new(rows->n, sizeof *rows->numbers);
    if (!rows->numbers) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < rows->n; i++) {
        rows->numbers[i] = rows->items[i].image;
    }
    return ICA_OK;
}

enum ica_status ica_assignment_rows_read_all(struct ica_assignment_rows *rows,
                                             struct ica_error *err)
{
    const struct ica_sql sql = {ICA_SQL_FOR(rows->database, ALL_IMAGES),
                                {ICA_AS_TEXT(rows->collection), ICA_AS_INT(rows->grouping)}};
    enum ica_status status = ica_sql_stream(rows->database, &sql, add_row, rows, err);
    return status ? status : list_numbers(rows, err);
}

/* Run the query with each of the numbers as ?3. */
static enum ica_status read_each(struct ica_assignment_rows *rows, const char *text,
                                 const int64_t numbers[], size_t n, struct ica_error *err)
{
    const struct ica_sql sql = {text, {ICA_AS_TEXT(rows->collection), ICA_AS_INT(rows->grouping)}};
    return ica_lookup_run(rows->database, &sql, 3, numbers, n, add_row, rows, err);
}

/* Note the groups of the rows so far, and `own`. */
static enum ica_status list_groups(struct ica_assignment_rows *rows, int64_t own,
                                   struct ica_error *err)
{
    size_t n = 0;
    rows->groups = ica_array_new(rows->n + 1, sizeof *rows->groups);
    if (!rows->groups) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i <= rows->n; i++) {
        int64_t group = i < rows->n ? rows->items[i].group : own;
        if (group != ICA_NO_CLUSTER) {
            rows->groups[n++] = group;
        }
    }
    rows->n_groups = ica_numbers_sort_unique(rows->groups, n);
    return ICA_OK;
}

static int compare_rows(const void *a, const void *b)
{
    return ica_number_compare(&((const struct ica_assignment_row *)a)->image,
                              &((const struct ica_assignment_row *)b)->image);
}

static void sort_unique(struct ica_assignment_rows *rows)
{
    size_t n = 0;
    if (rows->items) {
        qsort(rows->items, rows->n, sizeof *rows->items, compare_rows);
    }
    for (size_t i = 0; rows->items && i < rows->n; i++) {
        if (n == 0 || rows->items[i].image != rows->items[n - 1].image) {
            rows->items[n++] = rows->items[i];
        }
    }
    rows->n = n;
}

enum ica_status ica_assignment_rows_read_affected(struct ica_assignment_rows *rows,
                                                  const struct ica_decision *decision,
                                                  struct ica_error *err)
{
    const char *of_image = ICA_SQL_FOR(rows->database, ONE_IMAGE);
    const char *of_group =
        ica_database_choose(rows->database, OF_GROUP(SQLITE, " INDEXED BY assignments_by_group"),
                            OF_GROUP(POSTGRES, ""));
    enum ica_status status = read_each(rows, of_image, decision->images, decision->n_images, err);
    if (!status) {
        status = read_each(rows, of_image, decision->witnesses, decision->n_witnesses, err);
    }
    status = status ? status : list_groups(rows, decision->group, err);
    status = status ? status : read_each(rows, of_group, rows->groups, rows->n_groups, err);
    sort_unique(rows);
    return status ? status : list_numbers(rows, err);
}

enum ica_status ica_assignment_rows_decide(const struct ica_assignment_rows *rows,
                                           const struct ica_grouping *found,
                                           const struct ica_decision decisions[],
                                           size_t n_decisions, struct ica_decided_groups *outcome,
                                           struct ica_error *err)
{
    bool *is_flagged = ica_array_new(rows->n, sizeof *is_flagged);
    if (!is_flagged) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t i = 0; i < rows->n; i++) {
        is_flagged[i] = rows->items[i].is_flagged;
    }
    enum ica_status status = ica_decided_groups_make(outcome, rows->numbers, rows->n, found,
                                                     decisions, n_decisions, err);
    status = status ? status : ica_decided_groups_put_flagged_last(outcome, is_flagged, err);
    free(is_flagged);
    return status;
}

static enum ica_status write_assignments(const struct ica_assignment_rows *rows,
                                         const struct ica_assignment found[], size_t n_found,
                                         const struct ica_decided_groups *outcome,
                                         struct ica_error *err)
{
    const struct ica_sql sql = {
        "INSERT INTO assignments (collection, grouping, image, group_id, position,"
        " found_position) VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT (collection, grouping, image)"
        " DO UPDATE SET group_id = ?4, position = ?5, found_position = ?6",
        {ICA_AS_TEXT(rows->collection), ICA_AS_INT(rows->grouping)}};
    size_t next = 0;
    struct ica_cursor upsert = ica_cursor_open(rows->database, &sql, err);
    for (size_t i = 0; i < rows->n; i++) {
        const struct ica_assignment_row *row = &rows->items[i];
        while (next < n_found && found[next].image < row->image) {
            next++;
        }
        bool is_found = next < n_found && found[next].image == row->image;
        uint32_t found_position = is_found ? found[next].position : ICA_LAST_POSITION;
        int64_t group = outcome->groups[i];
        int64_t position = group == ICA_NO_CLUSTER ? 0 : (int64_t)outcome->positions[i];
        if (group != row->group || position != row->position ||
            found_position != row->found_position) {
            ICA_ENQUEUE(&upsert, 3, ICA_AS_INT(row->image), ICA_AS_INT(group), ICA_AS_INT(position),
                        ICA_AS_INT(found_position));
        }
    }
    return ica_cursor_close(&upsert);
}

/* In the form of `taken_at`; "" without any date. */
struct dates {
    char first[ICA_TAKEN_AT_SIZE];
    char last[ICA_TAKEN_AT_SIZE];
};

static struct dates group_date_range(const struct ica_assignment_rows *rows,
                                     const struct ica_decided_group *group)
{
    struct dates dates = {0};
    for (size_t m = 0; m < group->n_members; m++) {
        const char *taken_at = rows->items[group->members[m]].taken_at;
        if (*taken_at && (!*dates.first || strcmp(taken_at, dates.first) < 0)) {
            memcpy(dates.first, taken_at, sizeof dates.first);
        }
        if (strcmp(taken_at, dates.last) > 0) {
            memcpy(dates.last, taken_at, sizeof dates.last);
        }
    }
    return dates;
}

/* A photo from a camera with a wrong clock must not move its event to another year. */
static struct dates event_date_range(const struct ica_capture captures[],
                                     const struct ica_decided_group *group)
{
    struct dates dates = {0};
    struct ica_period period;
    if (ica_period_find(captures, group->members, group->n_members, &period)) {
        ica_clock_write(period.start_s, false, dates.first);
        ica_clock_write(period.end_s, false, dates.last);
    }
    return dates;
}

/* A missing date is inferred from all images, of which the rows may be only a few. */
static enum ica_status infer_dates(const struct ica_assignment_rows *rows,
                                   struct ica_capture captures[], struct ica_error *err)
{
    const struct ica_sql sql = {ICA_SQL_SELECT_IMAGE
                                " FROM images WHERE collection = ?1 AND" ICA_SQL_IS_SHOWN
                                " ORDER BY number",
                                {ICA_AS_TEXT(rows->collection)}};
    struct ica_photo_dates dates = {0};
    struct ica_cursor images = ica_cursor_stream(rows->database, &sql, err);
    while (ica_cursor_next(&images)) {
        struct ica_collection_image image;
        if (ica_collection_read_image(images.row, &image) && !image.problem) {
            images.status = ica_photo_dates_add(&dates, image.number, image.path, &image.info, err);
        }
    }
    enum ica_status status = ica_cursor_close(&images);
    status = status ? status : ica_photo_dates_infer(&dates, err);
    for (size_t i = 0; i < rows->n && !status; i++) {
        captures[i] = ica_photo_dates_find(&dates, rows->items[i].image);
        captures[i].album = NULL;
    }
    ica_photo_dates_clear(&dates);
    return status;
}

/* Collect the metadata that shows how reliable each row's date is; `*out` stays NULL unless the
 * groups are events. */
static enum ica_status make_captures(const struct ica_assignment_rows *rows,
                                     struct ica_capture **out, struct ica_error *err)
{
    bool is_by_event = false;
    enum ica_status status = ica_collection_is_by_event(rows->database, rows->collection,
                                                        rows->grouping, &is_by_event, err);
    if (status || !is_by_event) {
        return status;
    }
    *out = ica_array_new(rows->n, sizeof **out);
    for (size_t i = 0; i < rows->n && *out; i++) {
        const struct ica_assignment_row *row = &rows->items[i];
        struct ica_image_info info = {.facts.has_place = row->has_position,
                                      .facts.date_kind =
                                          row->has_camera ? ICA_DATE_TAKEN : ICA_DATE_CHANGED};
        memcpy(info.taken_at, row->taken_at, sizeof info.taken_at);
        (*out)[i] = ica_capture_of(&info);
        if (!ica_capture_is_dated(&(*out)[i])) {
            return infer_dates(rows, *out, err);
        }
    }
    return *out ? ICA_OK : ica_error_nomem(err, "the groups");
}

static enum ica_status write_groups(const struct ica_assignment_rows *rows,
                                    const struct ica_decided_groups *outcome, struct ica_error *err)
{
    const struct ica_sql sql = {
        "INSERT INTO groups (collection, grouping, id, size, first_taken_at, last_taken_at)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT (collection, grouping, id)"
        " DO UPDATE SET size = ?4, first_taken_at = ?5, last_taken_at = ?6",
        {ICA_AS_TEXT(rows->collection), ICA_AS_INT(rows->grouping)}};
    struct ica_statement *statement = NULL;
    struct ica_capture *captures = NULL;
    enum ica_status status = make_captures(rows, &captures, err);
    status = status ? status : ica_sql_prepare(rows->database, &sql, &statement, err);
    for (size_t g = 0; g < outcome->n_groups && !status; g++) {
        const struct ica_decided_group *group = &outcome->items[g];
        const struct dates dates =
            captures ? event_date_range(captures, group) : group_date_range(rows, group);
        ICA_BIND(statement, 3, ICA_AS_INT(group->id), ICA_AS_INT(group->n_members),
                 ICA_AS_TEXT(dates.first), ICA_AS_TEXT(dates.last));
        status = ica_database_enqueue(rows->database, statement, err);
    }
    ica_statement_free(statement);
    free(captures);
    return status;
}

enum ica_status ica_assignment_rows_write(const struct ica_assignment_rows *rows,
                                          const struct ica_assignment found[], size_t n_found,
                                          const struct ica_decided_groups *outcome,
                                          struct ica_error *err)
{
    enum ica_status status = write_assignments(rows, found, n_found, outcome, err);
    return status ? status : write_groups(rows, outcome, err);
}

void ica_assignment_rows_clear(struct ica_assignment_rows *rows)
{
    free(rows->items);
    free(rows->numbers);
    free(rows->groups);
}
