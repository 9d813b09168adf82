/* SPDX-License-Identifier: Apache-2.0 */
/* Changes one collection, within a transaction. */
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/assignments.h"
#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/jobs/job_tables.h"
#include "base/memory.h"
#include "domain/collection/decision.h"

/* ---- Corrected dates and places -------------------------------------------------------------- */

/* The ordinary columns of `images` hold the corrected values, so every query uses them. The `own_`
 * columns keep the earlier values for undo. Updates change neither while a correction applies;
 * otherwise an exported sidecar would have its date shifted again. */

#define OF_IMAGE " WHERE collection = ?1 AND number = ?2"

/* The stamp matches no files, so the next update rereads their metadata. */
#define RESTORE                                                                                    \
    "UPDATE images SET facts_stamp = CASE WHEN facts_stamp < 0 THEN facts_stamp ELSE 1 END,"

static const char restore_date[] =
    RESTORE " taken_at = own_taken_at, date_kind = own_date_kind, utc_offset = own_utc_offset,"
            " own_taken_at = NULL" OF_IMAGE " AND own_taken_at IS NOT NULL";
static const char restore_place[] =
    RESTORE " latitude = own_latitude, longitude = own_longitude, is_placed = false" OF_IMAGE
            " AND is_placed";
static const char correct_date[] =
    "UPDATE images SET own_taken_at = taken_at, own_date_kind = date_kind,"
    " own_utc_offset = utc_offset, taken_at = ?3, date_kind = ?4,"
    " utc_offset = CASE WHEN ?5 THEN utc_offset ELSE '' END" OF_IMAGE;
static const char correct_place[] =
    "UPDATE images SET own_latitude = latitude, own_longitude = longitude, is_placed = true,"
    " latitude = ?3, longitude = ?4" OF_IMAGE;

struct replay {
    const struct ica_database *database;
    const char *id;
    struct ica_decisions corrections;
    const struct ica_decision *changed;
    char (*dates)[ICA_TAKEN_AT_SIZE]; /* one per image of the changed decision */
};

static enum ica_status add_correction(void *context, const struct ica_decision *decision,
                                      struct ica_error *err)
{
    return !ica_decision_is_correction(decision->kind) || ica_decisions_add(context, decision)
               ? ICA_OK
               : ica_error_nomem(err, "a decision");
}

static enum ica_status read_date(void *context, struct ica_statement *row, struct ica_error *err)
{
    const struct replay *replay = context;
    size_t i = ica_number_find(replay->changed->images, replay->changed->n_images,
                               ica_column_int64(row, 0));
    if (i == SIZE_MAX) {
        return ica_collection_damaged(replay->database, err);
    }
    ica_row_copy_text(row, 1, replay->dates[i], ICA_TAKEN_AT_SIZE);
    return ICA_OK;
}

/* Returns false if no correction holds for image `i` of the changed decision. */
static bool bind_corrected(const struct replay *replay, size_t i, struct ica_statement *statement)
{
    const struct ica_decision *changed = replay->changed;
    struct ica_image_info info = {.facts.utc_offset = "+00:00"}; /* shows whether a zone survives */
    bool is_corrected = false;
    memcpy(info.taken_at, replay->dates[i], sizeof info.taken_at);
    for (size_t d = 0; d < replay->corrections.n; d++) {
        const struct ica_decision *one = &replay->corrections.items[d];
        if (one->kind == changed->kind && !one->is_undone &&
            ica_decision_names(one, changed->images[i])) {
            is_corrected |= ica_correction_apply(one->kind, one->text, &info);
        }
    }
    if (changed->kind == ICA_DECISION_DATE) {
        memcpy(replay->dates[i], info.taken_at, sizeof info.taken_at);
        ica_bind_text(statement, 3, replay->dates[i]);
        ica_bind_int(statement, 4, info.facts.date_kind);
        ica_bind_bool(statement, 5, *info.facts.utc_offset != 0);
    } else {
        ica_bind_double(statement, 3, info.facts.latitude);
        ica_bind_double(statement, 4, info.facts.longitude);
    }
    return is_corrected;
}

static enum ica_status write_images(const struct replay *replay, const char *text, bool corrects,
                                    struct ica_error *err)
{
    const struct ica_sql sql = {text, {ICA_AS_TEXT(replay->id)}};
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_sql_prepare(replay->database, &sql, &statement, err);
    for (size_t i = 0; i < replay->changed->n_images && !status; i++) {
        ica_bind_int(statement, 2, replay->changed->images[i]);
        if (!corrects || bind_corrected(replay, i, statement)) {
            status = ica_database_enqueue(replay->database, statement, err);
        }
    }
    ica_statement_free(statement);
    return status;
}

static enum ica_status replay_images(struct replay *replay, struct ica_error *err)
{
    const struct ica_decision *changed = replay->changed;
    const struct ica_sql dates = {"SELECT number, taken_at FROM images" OF_IMAGE,
                                  {ICA_AS_TEXT(replay->id)}};
    bool is_date = changed->kind == ICA_DECISION_DATE;
    replay->dates = ica_array_new(changed->n_images, sizeof *replay->dates);
    if (!replay->dates) {
        return ica_error_nomem(err, "the dates");
    }
    enum ica_status status =
        write_images(replay, is_date ? restore_date : restore_place, false, err);
    if (!status && is_date) {
        status = ica_lookup_run(replay->database, &dates, 2, changed->images, changed->n_images,
                                read_date, replay, err);
    }
    status =
        status ? status : write_images(replay, is_date ? correct_date : correct_place, true, err);
    free(replay->dates);
    return status;
}

/* Update the images of the corrections among the decisions `first` to `last`, which this
 * transaction has added, undone or redone. */
static enum ica_status update_corrections(const struct ica_database *database, const char *id,
                                          int64_t first, int64_t last, bool *has_correction,
                                          struct ica_error *err)
{
    const struct ica_sql count = {"SELECT count(*) FROM decisions WHERE collection = ?1 AND number "
                                  "BETWEEN ?2 AND ?3 AND kind IN ('date', 'place')",
                                  {ICA_AS_TEXT(id), ICA_AS_INT(first), ICA_AS_INT(last)}};
    struct replay replay = {.database = database, .id = id};
    int64_t n = 0;
    enum ica_status status = ica_sql_number(database, &count, &n, err);
    *has_correction = n > 0;
    if (!status && n > 0) {
        status =
            ica_collection_read_decisions(database, id, add_correction, &replay.corrections, err);
    }
    for (size_t d = 0; d < replay.corrections.n && !status; d++) {
        replay.changed = &replay.corrections.items[d];
        if (replay.changed->number >= first && replay.changed->number <= last) {
            status = replay_images(&replay, err);
        }
    }
    ica_decisions_clear(&replay.corrections);
    return status;
}

/* ---- Changes ---- */

/* Run a statement with `number` as ?2. */
static enum ica_status run(const struct ica_database *database, const char *text, const char *id,
                           int64_t number, struct ica_error *err)
{
    const struct ica_sql sql = {text, {ICA_AS_TEXT(id), ICA_AS_INT(number)}};
    return ica_sql_execute(database, &sql, err);
}

/* ---- Groupings ---- */

static enum ica_status put_texts(const struct ica_database *database, const char *id,
                                 const struct ica_grouping *grouping, struct ica_error *err)
{
    const struct ica_sql sql = {
        "INSERT INTO group_texts (collection, grouping, group_id, text, score,"
        "  origin, decision, n_members, members, theme, label, is_broad)"
        " SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12 FROM groupings"
        " WHERE collection = ?1 AND id = ?2"
        " ON CONFLICT (collection, grouping, group_id, decision)"
        " DO UPDATE SET text = ?4, score = ?5, origin = ?6, n_members = ?8, members = ?9,"
        "  label = ?11, is_broad = ?12,"
        "  theme = coalesce(nullif(excluded.theme, ''), group_texts.theme)",
        {ICA_AS_TEXT(id), ICA_AS_INT(grouping->id)}};
    struct ica_cursor upsert = ica_cursor_open(database, &sql, err);
    for (size_t i = 0; i < grouping->n_texts; i++) {
        const struct ica_group_text *text = &grouping->texts[i];
        ICA_ENQUEUE(
            &upsert, 3, ICA_AS_INT(text->group), ICA_AS_TEXT(text->text),
            ICA_AS_DOUBLE(text->score), ICA_AS_INT(text->origin), ICA_AS_INT(text->decision),
            ICA_AS_INT(text->members.n_members),
            ICA_AS_BLOB(text->members.images, text->members.n * sizeof *text->members.images),
            ICA_AS_TEXT(text->theme ? text->theme : ""), ICA_AS_TEXT(text->label),
            ICA_AS_BOOL(text->is_broad));
    }
    return ica_cursor_close(&upsert);
}

/* An upsert, as a replacement would delete all assignment rows. */
static enum ica_status put_grouping(const struct ica_database *database, const char *id,
                                    const struct ica_grouping *grouping, struct ica_error *err)
{
    int64_t *assignments = ica_array_new(3 * grouping->n_assignments, sizeof *assignments);
    if (!assignments) {
        return ica_error_nomem(err, "a grouping");
    }
    for (size_t i = 0; i < grouping->n_assignments; i++) {
        assignments[3 * i] = grouping->assignments[i].image;
        assignments[3 * i + 1] = grouping->assignments[i].group;
        assignments[3 * i + 2] = grouping->assignments[i].position;
    }
    const struct ica_sql sql = {
        "INSERT INTO groupings (collection, id, name, settings, reason, is_due, places,"
        "  captures_stamp, drafts, answers_stamp)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10) ON CONFLICT (collection, id) DO UPDATE"
        " SET name = ?3, settings = ?4, reason = ?5, is_due = ?6, places = ?7, captures_stamp = ?8,"
        "  drafts = ?9, answers_stamp = ?10",
        {ICA_AS_TEXT(id), ICA_AS_INT(grouping->id), ICA_AS_TEXT(grouping->name),
         ICA_AS_TEXT(grouping->settings), ICA_AS_TEXT(grouping->reason),
         ICA_AS_BOOL(grouping->is_due),
         ICA_AS_BLOB(assignments, 3 * grouping->n_assignments * sizeof *assignments),
         ICA_AS_INT(grouping->captures_stamp),
         ICA_AS_BLOB(grouping->drafts, grouping->n_drafts * sizeof *grouping->drafts),
         ICA_AS_INT(grouping->answers_stamp)}};
    enum ica_status status = ica_sql_execute(database, &sql, err);
    free(assignments);
    if (!status) {
        status = run(database, "DELETE FROM group_texts WHERE collection = ?1 AND grouping = ?2",
                     id, grouping->id, err);
    }
    return status ? status : put_texts(database, id, grouping, err);
}

static enum ica_status put_grouping_settings(const struct ica_database *database, const char *id,
                                             const struct ica_grouping *grouping,
                                             struct ica_error *err)
{
    const struct ica_sql sql = {"UPDATE groupings SET name = ?3, settings = ?4, is_due = ?5"
                                " WHERE collection = ?1 AND id = ?2",
                                {ICA_AS_TEXT(id), ICA_AS_INT(grouping->id),
                                 ICA_AS_TEXT(grouping->name), ICA_AS_TEXT(grouping->settings),
                                 ICA_AS_BOOL(grouping->is_due)}};
    return ica_sql_execute(database, &sql, err);
}

/* ---- The map ---- */

static enum ica_status put_map(const struct ica_database *database, const char *id,
                               const struct ica_map_place map[], size_t n, struct ica_error *err)
{
    /* The struct has no padding. */
    const struct ica_sql sql = {"INSERT INTO maps (collection, places) VALUES (?1, ?2)"
                                " ON CONFLICT (collection) DO UPDATE SET places = ?2",
                                {ICA_AS_TEXT(id), ICA_AS_BLOB(map, n * sizeof *map)}};
    return ica_sql_execute(database, &sql, err);
}

/* ---- Decisions ---- */

/* A cull has no witnesses (images that identify a group), so its replacements use that column. */
static struct ica_value witnesses_value(const struct ica_decision *decision)
{
    return decision->instead
               ? ICA_AS_BLOB(decision->instead, decision->n_images * sizeof(int64_t))
               : ICA_AS_BLOB(decision->witnesses, decision->n_witnesses * sizeof(int64_t));
}

/* Adding a decision (a user's edit) clears the redo history. */
static enum ica_status add_decision(const struct ica_database *database, const char *id,
                                    const struct ica_collection_change *change,
                                    struct ica_error *err)
{
    const struct ica_decision *decision = change->decision;
    const struct ica_sql close_undone = {
        "UPDATE decisions SET is_undone = 2 WHERE collection = ?1 AND is_undone = 1"
        " AND (?2 = 0 OR kind NOT LIKE 'person-%')",
        {ICA_AS_TEXT(id), ICA_AS_INT(change->keeps_people_redo)}};
    const struct ica_sql insert = {
        "INSERT INTO decisions (collection, number, kind, is_undone, decided, group_id,"
        "  last_image, group_size, witnesses, images, text, scope, theme, group_ids, tells_merges,"
        "  contents, continues, note)"
        " VALUES (?1, ?2, ?3, 0, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, true, ?14, ?15, ?16)",
        {ICA_AS_TEXT(id), ICA_AS_INT(decision->number),
         ICA_AS_TEXT(ica_choice_name(ica_decision_kinds, (int)decision->kind)),
         ICA_AS_INT(decision->decided_s), ICA_AS_INT(decision->group),
         ICA_AS_INT(decision->last_image), ICA_AS_INT(decision->group_size),
         witnesses_value(decision),
         ICA_AS_BLOB(decision->images, decision->n_images * sizeof *decision->images),
         ICA_AS_TEXT(decision->text), ICA_AS_INT(decision->scope), ICA_AS_TEXT(decision->theme),
         ICA_AS_BLOB(decision->groups, decision->n_groups * sizeof *decision->groups),
         ICA_AS_BLOB(decision->contents, decision->n_contents * sizeof *decision->contents),
         ICA_AS_BOOL(decision->continues), ICA_AS_TEXT(decision->note)}};
    enum ica_status status = ica_sql_execute(database, &close_undone, err);
    return status ? status : ica_sql_execute(database, &insert, err);
}

/* Undo or redo the step that begins with the decision `first`. It ends with `*last`. */
static enum ica_status toggle_step(const struct ica_database *database, const char *id,
                                   int64_t first, int64_t *last, struct ica_error *err)
{
    const struct ica_sql next_step = {
        "SELECT min(number) FROM decisions WHERE collection = ?1 AND number > ?2 AND NOT continues",
        {ICA_AS_TEXT(id), ICA_AS_INT(first)}};
    int64_t next = 0;
    enum ica_status status = ica_sql_number(database, &next_step, &next, err);
    *last = next ? next - 1 : INT64_MAX;
    const struct ica_sql toggle = {
        "UPDATE decisions SET is_undone = 1 - is_undone"
        " WHERE collection = ?1 AND number BETWEEN ?2 AND ?3 AND is_undone < 2",
        {ICA_AS_TEXT(id), ICA_AS_INT(first), ICA_AS_INT(*last)}};
    return status ? status : ica_sql_execute(database, &toggle, err);
}

struct rewriting {
    const struct ica_database *database;
    const char *id;
};

static enum ica_status rewrite_decision(void *context, const struct ica_decision *decision,
                                        struct ica_error *err)
{
    const struct rewriting *in = context;
    size_t n_heirs = decision->heirs ? decision->n_images : 0;
    const struct ica_sql sql = {
        "UPDATE decisions SET witnesses = ?3, images = ?4, heirs = ?5"
        " WHERE collection = ?1 AND number = ?2",
        {ICA_AS_TEXT(in->id), ICA_AS_INT(decision->number), witnesses_value(decision),
         ICA_AS_BLOB(decision->images, decision->n_images * sizeof *decision->images),
         ICA_AS_BLOB(decision->heirs, n_heirs * sizeof *decision->heirs)}};
    bool corrects = false;
    enum ica_status status = ica_sql_execute(in->database, &sql, err);
    return status ? status
                  : update_corrections(in->database, in->id, decision->number, decision->number,
                                       &corrects, err);
}

/* Give the heirs the decisions of their images, and the traits that hide one without a decision. */
static enum ica_status pass_on(const struct ica_database *database, const char *id,
                               const struct ica_collection_change *change, struct ica_error *err)
{
    const struct ica_sql sql = {"UPDATE images SET traits = traits |"
                                " coalesce((SELECT traits & ?4 FROM images WHERE collection = ?1 "
                                "AND number = ?3), 0)" OF_IMAGE,
                                {ICA_AS_TEXT(id)}};
    struct ica_cursor update = ica_cursor_open(database, &sql, err);
    for (size_t i = 0; i < change->n_successions; i++) {
        ICA_ENQUEUE(&update, 2, ICA_AS_INT(change->successions[i].heir),
                    ICA_AS_INT(change->successions[i].image), ICA_AS_INT(ICA_HIDING_TRAITS));
    }
    struct ica_decisions decisions = {0};
    enum ica_status status = ica_cursor_close(&update);
    status = status ? status : ica_collection_load_decisions(database, id, &decisions, err);
    if (!status) {
        status = ica_decisions_pass_on(&decisions, change->successions, change->n_successions,
                                       rewrite_decision, &(struct rewriting){database, id}, err);
    }
    ica_decisions_clear(&decisions);
    return status;
}

/* ---- The whole change ---- */

#define SELECT_REVISION                                                                            \
    "SELECT 1, revision, revision - n_text_revisions FROM collections WHERE id = ?1"

static enum ica_status lock_revision(const struct ica_database *database, const char *id,
                                     int64_t expected, int64_t *now, struct ica_error *err)
{
    const struct ica_sql sql = {
        ica_database_choose(database, SELECT_REVISION, SELECT_REVISION " FOR NO KEY UPDATE"),
        {ICA_AS_TEXT(id)}};
    enum { EXISTS, NOW, OLDEST, N_COLUMNS };
    int64_t row[N_COLUMNS];
    enum ica_status status = ica_sql_numbers(database, &sql, row, N_COLUMNS, err);
    *now = row[NOW];
    if (status) {
        return status;
    }
    if (!row[EXISTS]) {
        return ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.", id);
    }
    return expected == 0 || (expected >= row[OLDEST] && expected <= *now)
               ? ICA_OK
               : ica_error_set(
                     err, ICA_ECONFLICT,
                     "The collection was changed by another client: reload it and try again.");
}

static enum ica_status put_head(const struct ica_database *database, const char *id,
                                const struct ica_collection_change *change, bool corrects,
                                int64_t revision, struct ica_error *err)
{
    bool has_images = change->n_images > 0 || change->n_qualities > 0 || change->n_gone > 0;
    bool images = corrects || change->ends_quiet || (has_images && !change->is_quiet);
    bool groupings = change->grouping || change->grouping_settings || change->removed_grouping;
    bool decisions = change->decision || change->toggled_decision || change->n_successions > 0;
    const struct ica_sql sql = {
        "UPDATE collections SET name = coalesce(?2, name), revision = ?3,"
        "  images_revision = CASE WHEN ?4 THEN ?3 ELSE images_revision END,"
        "  groupings_revision = CASE WHEN ?5 THEN ?3 ELSE groupings_revision END,"
        "  decisions_revision = CASE WHEN ?6 THEN ?3 ELSE decisions_revision END,"
        "  next_image = CASE WHEN next_image < ?7 THEN ?7 ELSE next_image END,"
        "  next_group = CASE WHEN next_group < ?8 THEN ?8 ELSE next_group END,"
        "  has_videos = CASE WHEN ?11 THEN ?12 ELSE has_videos END,"
        "  chosen_grouping = CASE WHEN ?13 > 0 THEN ?13 WHEN chosen_grouping = ?14 THEN 0"
        "   ELSE chosen_grouping END,"
        "  has_news = (NOT ?4 AND (has_news OR ?9)),"
        "  n_text_revisions = CASE WHEN ?10 THEN n_text_revisions + 1"
        "   WHEN revision = ?3 THEN n_text_revisions ELSE 0 END"
        " WHERE id = ?1",
        {ICA_AS_TEXT(id), ICA_AS_TEXT(change->name), ICA_AS_INT(revision), ICA_AS_BOOL(images),
         ICA_AS_BOOL(groupings), ICA_AS_BOOL(decisions), ICA_AS_INT(change->next_image),
         ICA_AS_INT(change->next_group), ICA_AS_BOOL(has_images),
         ICA_AS_BOOL(change->grouping_texts || change->keeps_groups || change->chosen_grouping),
         ICA_AS_BOOL(change->has_videos != NULL),
         ICA_AS_BOOL(change->has_videos && *change->has_videos),
         ICA_AS_INT(change->chosen_grouping), ICA_AS_INT(change->removed_grouping)}};
    return ica_sql_execute(database, &sql, err);
}

static enum ica_status put_folder(const struct ica_database *database, const char *id,
                                  const char *folder, struct ica_error *err)
{
    const struct ica_sql sql = {"UPDATE collections SET folder = ?2 WHERE id = ?1",
                                {ICA_AS_TEXT(id), ICA_AS_BYTES(folder)}};
    enum ica_status status = ica_sql_execute(database, &sql, err);
    return status && ica_database_failure(database) == ICA_SQL_FAILURE_CONSTRAINT
               ? ica_error_set(err, ICA_EINVALID, "A collection for %.200s already exists.", folder)
               : status;
}

enum ica_status ica_collection_write(const struct ica_database *database, const char *id,
                                     int64_t revision, const struct ica_collection_change *change,
                                     int64_t *now, struct ica_error *err)
{
    enum ica_status status = lock_revision(database, id, revision, now, err);
    if (!status && change->batch) {
        status = ica_job_batches_finish(database, change->batch, err);
    }
    if (!status && change->folder) {
        status = put_folder(database, id, change->folder, err);
    }
    status = status ? status : ica_collection_write_images(database, id, change, err);
    if (!status && change->n_successions > 0) {
        status = pass_on(database, id, change, err);
    }
    if (!status && change->removed_grouping) {
        status = run(database, "DELETE FROM groupings WHERE collection = ?1 AND id = ?2", id,
                     change->removed_grouping, err);
    }
    if (!status && change->grouping) {
        status = put_grouping(database, id, change->grouping, err);
    }
    if (!status && change->grouping_settings) {
        status = put_grouping_settings(database, id, change->grouping_settings, err);
    }
    if (!status && change->grouping_texts) {
        status = put_texts(database, id, change->grouping_texts, err);
    }
    if (!status && change->grant) {
        status = ica_collection_write_grant(database, id, change->grant, err);
    }
    if (!status && change->map) {
        status = put_map(database, id, change->map, change->n_map, err);
    }
    int64_t first = change->decision ? change->decision->number : change->toggled_decision;
    int64_t last = first;
    if (!status && change->toggled_decision) {
        status = toggle_step(database, id, change->toggled_decision, &last, err);
    }
    if (!status && change->decision) {
        status = add_decision(database, id, change, err);
    }
    bool corrects = false;
    if (!status && first) {
        status = update_corrections(database, id, first, last, &corrects, err);
    }
    status = status ? status : ica_assignments_update(database, id, change, err);
    *now += !change->is_quiet;
    return status ? status : put_head(database, id, change, corrects, *now, err);
}
