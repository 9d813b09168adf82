/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/stores/sql/collections/corrections.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/collection/correction.h"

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
    " own_utc_offset = utc_offset, taken_at = ?3, date_kind = ?4, utc_offset = ''" OF_IMAGE;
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

static enum ica_status take_date(void *context, struct ica_statement *row, struct ica_error *err)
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
    struct ica_image_info info = {0};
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
    } else {
        ica_bind_double(statement, 3, info.facts.latitude);
        ica_bind_double(statement, 4, info.facts.longitude);
    }
    return is_corrected;
}

static enum ica_status write_images(const struct replay *replay, const char *text, bool corrects,
                                    struct ica_error *err)
{
    const struct ica_sql sql = {text, replay->id, {0}};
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
    const struct ica_sql dates = {"SELECT number, taken_at FROM images" OF_IMAGE, replay->id, {0}};
    bool is_date = changed->kind == ICA_DECISION_DATE;
    replay->dates = ica_array_new(changed->n_images, sizeof *replay->dates);
    if (!replay->dates) {
        return ica_error_nomem(err, "the dates");
    }
    enum ica_status status =
        write_images(replay, is_date ? restore_date : restore_place, false, err);
    if (!status && is_date) {
        status = ica_lookup_run(replay->database, &dates, 2, changed->images, changed->n_images,
                                take_date, replay, err);
    }
    status =
        status ? status : write_images(replay, is_date ? correct_date : correct_place, true, err);
    free(replay->dates);
    return status;
}

enum ica_status ica_corrections_update(const struct ica_database *database, const char *id,
                                       int64_t decision, bool *is_correction, struct ica_error *err)
{
    const struct ica_sql count = {"SELECT count(*) FROM decisions WHERE collection = ?1 AND number "
                                  "= ?2 AND kind IN ('date', 'place')",
                                  id,
                                  {decision}};
    struct replay replay = {.database = database, .id = id};
    int64_t n = 0;
    enum ica_status status = ica_sql_number(database, &count, &n, err);
    *is_correction = n > 0;
    if (!status && n > 0) {
        status =
            ica_collection_read_decisions(database, id, add_correction, &replay.corrections, err);
    }
    for (size_t d = 0; d < replay.corrections.n && !status; d++) {
        if (replay.corrections.items[d].number == decision) {
            replay.changed = &replay.corrections.items[d];
            status = replay_images(&replay, err);
        }
    }
    ica_decisions_clear(&replay.corrections);
    return status;
}
