/* SPDX-License-Identifier: Apache-2.0 */
/* Derives image-to-group assignments by replaying the user's edits (decisions) over a clustering. A
 * new decision comes last, so it is applied only to the rows that it affects. Any other change
 * replays all decisions, and writes the rows that differ. */
#include "adapters/stores/sql/collections/assignments.h"

#include <stdlib.h>

#include "adapters/stores/sql/collections/assignment_rows.h"
#include "adapters/stores/sql/collections/collection_database.h"
#include "base/memory.h"

#define OF_GROUPING " WHERE collection = ?1 AND grouping = ?2"

struct update {
    const struct ica_database *database;
    const char *id;
    int64_t first_grouping; /* the grouping that determines whether a decision applies */
    const struct ica_decision *decision; /* the new decision, or NULL */
    struct ica_decisions decisions;      /* all decisions, loaded by the first replay */
    bool has_decisions;
};

static enum ica_status run(const struct update *update, const char *text, int64_t first,
                           int64_t second, struct ica_error *err)
{
    const struct ica_sql sql = {text,
                                {ICA_AS_TEXT(update->id), ICA_AS_INT(first), ICA_AS_INT(second)}};
    return ica_sql_execute(update->database, &sql, err);
}

static enum ica_status mark_void(const struct update *update, const struct ica_decision *decision,
                                 struct ica_error *err)
{
    return run(
        update,
        "INSERT INTO void_decisions (collection, number) VALUES (?1, ?2) ON CONFLICT DO NOTHING",
        decision->number, 0, err);
}

/* ---- Replaying all decisions ----------------------------------------------------------------- */

/* Write each group's theme and user-set attributes. */
static enum ica_status write_attributes(const struct ica_assignment_rows *rows,
                                        const struct ica_decided_groups *outcome,
                                        struct ica_error *err)
{
    const struct ica_sql sql = {"UPDATE groups SET is_hidden = ?4, is_pinned = ?5, name = ?6,"
                                " description = ?7, cover = ?8, theme = ?9" OF_GROUPING
                                " AND id = ?3",
                                {ICA_AS_TEXT(rows->collection), ICA_AS_INT(rows->grouping)}};
    struct ica_cursor update = ica_cursor_open(rows->database, &sql, err);
    for (size_t g = 0; g < outcome->n_groups; g++) {
        const struct ica_decided_group *group = &outcome->items[g];
        if (group->is_hidden || group->is_pinned || group->name || group->description ||
            group->chosen_cover || group->theme) {
            ICA_ENQUEUE(&update, 3, ICA_AS_INT(group->id), ICA_AS_BOOL(group->is_hidden),
                        ICA_AS_BOOL(group->is_pinned), ICA_AS_TEXT(group->name),
                        ICA_AS_TEXT(group->description), ICA_AS_INT(group->chosen_cover),
                        ICA_AS_TEXT(group->theme));
        }
    }
    return ica_cursor_close(&update);
}

static enum ica_status write_void_decisions(const struct update *update,
                                            const struct ica_decided_groups *outcome,
                                            struct ica_error *err)
{
    enum ica_status status =
        run(update, "DELETE FROM void_decisions WHERE collection = ?1", 0, 0, err);
    for (size_t i = 0; i < update->decisions.n && !status; i++) {
        if (!outcome->holds[i] && !update->decisions.items[i].is_undone) {
            status = mark_void(update, &update->decisions.items[i], err);
        }
    }
    return status;
}

/* Every image has its row by now, so there are more rows only if images have left. */
static enum ica_status drop_stale_rows(const struct update *update,
                                       const struct ica_assignment_rows *rows,
                                       struct ica_error *err)
{
    const struct ica_sql count = {"SELECT count(*) FROM assignments" OF_GROUPING,
                                  {ICA_AS_TEXT(update->id), ICA_AS_INT(rows->grouping)}};
    int64_t n;
    enum ica_status status = ica_sql_number(update->database, &count, &n, err);
    return status || (size_t)n == rows->n
               ? status
               : run(update,
                     "DELETE FROM assignments" OF_GROUPING " AND (SELECT 1 FROM images"
                     " WHERE collection = ?1 AND number = image AND" ICA_SQL_IS_SHOWN ") IS NULL",
                     rows->grouping, 0, err);
}

static enum ica_status write_replay(const struct update *update,
                                    const struct ica_assignment_rows *rows,
                                    const struct ica_grouping *grouping,
                                    const struct ica_decided_groups *outcome, struct ica_error *err)
{
    enum ica_status status = run(update,
                                 "INSERT INTO replays (collection, grouping, has_followers)"
                                 " VALUES (?1, ?2, ?3 <> 0) ON CONFLICT (collection, grouping)"
                                 " DO UPDATE SET has_followers = excluded.has_followers",
                                 grouping->id, outcome->has_followers, err);
    status = status ? status : run(update, "DELETE FROM groups" OF_GROUPING, grouping->id, 0, err);
    if (!status) {
        status = ica_assignment_rows_write(rows, grouping->assignments, grouping->n_assignments,
                                           outcome, err);
    }
    status = status ? status : drop_stale_rows(update, rows, err);
    status = status ? status : write_attributes(rows, outcome, err);
    return status || grouping->id != update->first_grouping
               ? status
               : write_void_decisions(update, outcome, err);
}

static enum ica_status load_decisions(struct update *update, struct ica_error *err)
{
    bool are_loaded = update->has_decisions;
    update->has_decisions = true;
    return are_loaded ? ICA_OK
                      : ica_collection_load_decisions(update->database, update->id,
                                                      &update->decisions, err);
}

static enum ica_status replay_grouping(void *context, const struct ica_grouping *grouping,
                                       struct ica_error *err)
{
    struct update *update = context;
    struct ica_assignment_rows rows = {
        .database = update->database, .collection = update->id, .grouping = grouping->id};
    struct ica_decided_groups outcome = {0};
    enum ica_status status = ica_assignment_rows_read_all(&rows, err);
    status = status ? status : load_decisions(update, err);
    size_t n = update->decisions.n;
    struct ica_decision *own = ica_array_new(n, sizeof *own);
    if (!status) {
        status = own && ica_decisions_for_grouping(update->decisions.items, n, grouping, own)
                     ? ica_assignment_rows_decide(&rows, grouping, own, n, &outcome, err)
                     : ica_error_nomem(err, "the groups");
    }
    status = status ? status : write_replay(update, &rows, grouping, &outcome, err);
    free(own);
    ica_decided_groups_clear(&outcome);
    ica_assignment_rows_clear(&rows);
    return status;
}

/* One grouping, or all of them for 0. */
static enum ica_status replay(struct update *update, int64_t grouping, struct ica_error *err)
{
    return ica_collection_read_groupings(update->database, update->id, grouping, replay_grouping,
                                         update, err);
}

/* ---- Applying a new decision ----------------------------------------------------------------- */

static enum ica_status set_attribute(const struct update *update, int64_t grouping, int64_t group,
                                     struct ica_error *err)
{
#define SET(assignment) "UPDATE groups SET " assignment OF_GROUPING " AND id = ?3"
    static const char *const statements[ICA_DECISION_DIFFER + 1] = {
        [ICA_DECISION_NAME] = SET("name = nullif(?5, '')"),
        [ICA_DECISION_DESCRIBE] = SET("description = nullif(?5, '')"),
        [ICA_DECISION_HIDE] = SET("is_hidden = (?5 <> '')"),
        [ICA_DECISION_PIN] = SET("is_pinned = (?5 <> '')"),
        [ICA_DECISION_COVER] = SET("cover = ?4"),
    };
#undef SET
    const struct ica_decision *decision = update->decision;
    const struct ica_sql sql = {statements[decision->kind],
                                {ICA_AS_TEXT(update->id), ICA_AS_INT(grouping), ICA_AS_INT(group),
                                 ICA_AS_INT(decision->n_images ? decision->images[0] : 0),
                                 ICA_AS_TEXT(decision->text)}};
    return sql.text ? ica_sql_execute(update->database, &sql, err) : ICA_OK;
}

static enum ica_status write_gathering(const struct update *update,
                                       const struct ica_assignment_rows *rows,
                                       const struct ica_assignment before[],
                                       const struct ica_decided_groups *outcome,
                                       struct ica_error *err)
{
    enum ica_status status = ica_assignment_rows_write(rows, before, rows->n, outcome, err);
    for (size_t g = 0; g < rows->n_groups && !status; g++) {
        if (!ica_decided_groups_find(outcome, rows->groups[g])) {
            status = run(update, "DELETE FROM groups" OF_GROUPING " AND id = ?3", rows->grouping,
                         rows->groups[g], err);
        }
    }
    return status;
}

/* Whether the decision refills an emptied group, whose attributes only a replay can restore. */
static bool revives_group(const struct ica_assignment_rows *rows,
                          const struct ica_decision *decision, int64_t target)
{
    bool has_members = false;
    for (size_t i = 0; i < rows->n && !has_members; i++) {
        has_members = rows->items[i].group == target;
    }
    return target != ICA_NO_CLUSTER && !has_members && decision->group_size > 0;
}

static enum ica_status write_decision(struct update *update, const struct ica_assignment_rows *rows,
                                      const struct ica_assignment before[],
                                      const struct ica_decided_groups *outcome,
                                      struct ica_error *err)
{
    if (!outcome->holds[0]) {
        return rows->grouping == update->first_grouping ? mark_void(update, update->decision, err)
                                                        : ICA_OK;
    }
    if (update->decision->kind != ICA_DECISION_GATHER) {
        return set_attribute(update, rows->grouping, outcome->last_target, err);
    }
    return revives_group(rows, update->decision, outcome->last_target)
               ? replay(update, rows->grouping, err)
               : write_gathering(update, rows, before, outcome, err);
}

static enum ica_status apply_decision(struct update *update, int64_t grouping,
                                      struct ica_error *err)
{
    struct ica_assignment_rows rows = {
        .database = update->database, .collection = update->id, .grouping = grouping};
    struct ica_decided_groups outcome = {0};
    enum ica_status status = ica_assignment_rows_read_affected(&rows, update->decision, err);
    struct ica_assignment *before = ica_array_new(rows.n, sizeof *before);
    for (size_t i = 0; i < rows.n && before; i++) {
        const struct ica_assignment_row *row = &rows.items[i];
        before[i] = (struct ica_assignment){
            row->image, row->group, row->position < 0 ? ICA_LAST_POSITION : row->found_position};
    }
    if (!status) {
        const struct ica_grouping now = {.assignments = before, .n_assignments = rows.n};
        status = before
                     ? ica_assignment_rows_decide(&rows, &now, update->decision, 1, &outcome, err)
                     : ica_error_nomem(err, "the groups");
    }
    status =
        status || !outcome.holds ? status : write_decision(update, &rows, before, &outcome, err);
    free(before);
    ica_decided_groups_clear(&outcome);
    ica_assignment_rows_clear(&rows);
    return status;
}

/* A decision reaches a grouping of another scope only if it is about a hidden group. */
static enum ica_status decide_in_other_scope(struct update *update, int64_t grouping,
                                             struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT count(*) FROM decisions WHERE collection = ?1 AND kind = 'hide' AND group_id = ?2",
        {ICA_AS_TEXT(update->id), ICA_AS_INT(update->decision->group)}};
    int64_t n_hidings = 0;
    enum ica_status status = ica_sql_number(update->database, &sql, &n_hidings, err);
    if (status || n_hidings > 0) {
        return status ? status : replay(update, grouping, err);
    }
    return grouping == update->first_grouping ? mark_void(update, update->decision, err) : ICA_OK;
}

/* Columns: the grouping, whether its rows show more than the decisions in their order, its
 * settings, and whether it has themes. */
static enum ica_status decide_in_grouping(void *context, struct ica_statement *row,
                                          struct ica_error *err)
{
    struct update *update = context;
    int64_t grouping = ica_column_int64(row, 0);
    const struct ica_grouping head = {.id = grouping, .settings = ica_row_text(row, 2)};
    if (ica_grouping_scope(&head) != update->decision->scope) {
        return decide_in_other_scope(update, grouping, err);
    }
    /* Only a replay works out themes, and names a new group. */
    bool sets_texts = update->decision->kind == ICA_DECISION_THEME ||
                      (ica_decision_creates_group(update->decision) &&
                       (ica_column_int(row, 3) || *update->decision->text));
    return ica_column_int(row, 1) || sets_texts ? replay(update, grouping, err)
                                                : apply_decision(update, grouping, err);
}

/* ---- Changes --------------------------------------------------------------------------------- */

static enum ica_status add_new_images(void *context, struct ica_statement *row,
                                      struct ica_error *err)
{
    return run(context,
               "INSERT INTO assignments (collection, grouping, image, group_id, position,"
               "  found_position) SELECT ?1, ?2, number, -1, 0, ?3 FROM images"
               " WHERE collection = ?1 AND" ICA_SQL_IS_SHOWN
               "  AND number > (SELECT coalesce(max(image), 0) FROM assignments" OF_GROUPING ")",
               ica_column_int64(row, 0), ICA_LAST_POSITION, err);
}

static enum ica_status for_each_grouping(struct update *update, ica_visit_row *visit,
                                         struct ica_error *err)
{
    const struct ica_sql sql = {"SELECT id, (SELECT has_followers FROM replays"
                                "  WHERE collection = ?1 AND grouping = groupings.id), settings,"
                                "  EXISTS (SELECT 1 FROM group_texts WHERE collection = ?1"
                                "   AND grouping = groupings.id AND theme <> '')"
                                " FROM groupings WHERE collection = ?1 ORDER BY id",
                                {ICA_AS_TEXT(update->id)}};
    return ica_sql_run(update->database, &sql, visit, update, err);
}

/* Quiet image changes (not yet announced to readers) take effect when they are published. */
static bool needs_full_replay(const struct ica_collection_change *change)
{
    bool changes_images =
        change->ends_quiet || change->n_gone > 0 || (change->n_qualities > 0 && !change->is_quiet);
    for (size_t i = 0; i < change->n_images && !change->is_quiet; i++) {
        changes_images |= !change->images[i].is_new;
    }
    return changes_images || change->removed_grouping || change->toggled_decision ||
           (change->decision &&
            (change->grouping || ica_decision_is_correction(change->decision->kind)));
}

static enum ica_status apply_change(struct update *update,
                                    const struct ica_collection_change *change,
                                    struct ica_error *err)
{
    if (needs_full_replay(change)) {
        return replay(update, 0, err);
    }
    enum ica_status status =
        change->n_images > 0 ? for_each_grouping(update, add_new_images, err) : ICA_OK;
    if (!status && change->grouping) {
        status = replay(update, change->grouping->id, err);
    }
    if (!status && change->grouping_texts && ica_grouping_has_themes(change->grouping_texts)) {
        status = replay(update, change->grouping_texts->id, err);
    }
    if (!status && change->decision && ica_decision_affects_groups(change->decision)) {
        status = for_each_grouping(update, decide_in_grouping, err);
    }
    return status;
}

static enum ica_status update_hidden(struct update *update,
                                     const struct ica_collection_change *change,
                                     struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT count(*) FROM decisions WHERE collection = ?1 AND kind = 'hide'",
        {ICA_AS_TEXT(update->id)}};
    enum ica_decision_kind kind = update->decision ? update->decision->kind : ICA_DECISION_UNSET;
    bool may_change =
        update->has_decisions || kind == ICA_DECISION_HIDE || kind == ICA_DECISION_GATHER;
    /* Traits hide a photo at once, even in the middle of an import. */
    bool hides = change->n_successions > 0;
    for (size_t i = 0; i < change->n_images; i++) {
        const struct ica_collection_image *image = &change->images[i].image;
        hides |= (image->info.facts.traits & ICA_HIDING_TRAITS) && !image->is_hidden;
    }
    int64_t n_hidings = 0;
    enum ica_status status =
        may_change ? ica_sql_number(update->database, &sql, &n_hidings, err) : ICA_OK;
    if (status || (n_hidings == 0 && !hides)) {
        return status;
    }
    status = load_decisions(update, err);
    return status ? status
                  : ica_hidden_images_update(update->database, update->id, &update->decisions, err);
}

enum ica_status ica_assignments_update(const struct ica_database *database, const char *id,
                                       const struct ica_collection_change *change,
                                       struct ica_error *err)
{
    struct update update = {.database = database, .id = id, .decision = change->decision};
    const struct ica_sql first = {"SELECT min(id) FROM groupings WHERE collection = ?1",
                                  {ICA_AS_TEXT(id)}};
    enum ica_status status = ica_sql_number(database, &first, &update.first_grouping, err);
    status = status ? status : apply_change(&update, change, err);
    status = status ? status : update_hidden(&update, change, err);
    ica_decisions_clear(&update.decisions);
    return status;
}

enum ica_status ica_assignments_build(const struct ica_database *database, struct ica_error *err)
{
    const struct ica_collection_change all_images = {.ends_quiet = true};
    struct ica_cursor rows =
        ica_cursor_open(database, ICA_PLAIN_SQL("SELECT id FROM collections"), err);
    while (ica_cursor_next(&rows)) {
        rows.status = ica_assignments_update(database, ica_row_text(rows.row, 0), &all_images, err);
    }
    return ica_cursor_close(&rows);
}
