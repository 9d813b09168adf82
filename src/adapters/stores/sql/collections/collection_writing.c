/* SPDX-License-Identifier: Apache-2.0 */
/* Changing one collection, within a transaction. */
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/assignments.h"
#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/vector_rows.h"
#include "adapters/stores/sql/jobs/job_batches.h"
#include "base/memory.h"
#include "support/sql/rows.h"

/* ---- Statements with many parameters
   --------------------------------------------------------- */

/* Binds values one after the other, from parameter 1 on; what fails shows when the statement is
 * stepped. Nothing is copied. */
struct binder {
    struct ica_statement *statement;
    int next;
};

static void bind_text(struct binder *binder, const char *text)
{
    ica_bind_text(binder->statement, ++binder->next, text);
}

static void bind_number(struct binder *binder, int64_t number)
{
    ica_bind_int(binder->statement, ++binder->next, number);
}

static void bind_real(struct binder *binder, double number)
{
    ica_bind_double(binder->statement, ++binder->next, number);
}

static void bind_blob(struct binder *binder, const void *bytes, size_t size)
{
    ica_bind_blob(binder->statement, ++binder->next, size ? bytes : "", size);
}

/* ---- Images ---------------------------------------------------------------------------------- */

enum image_statement {
    TAKE_NUMBER,
    COUNT_IMAGE,
    ADD_IMAGE,
    PUT_IMAGE,
    PUT_MINIATURE,
    PUT_PREVIEW,
    N_STATEMENTS
};

/* Adjusts n_images before image ?2 is replaced or removed; ?3 says whether it counts afterwards. */
static const char recount_image[] =
    "UPDATE collections SET n_images = n_images + ifnull(?3, 0) - (SELECT count(*) FROM images"
    "  WHERE collection = ?1 AND number = ?2 AND NOT is_gone AND problem IS NOT '')"
    " WHERE id = ?1";

#define INSERT_IMAGE                                                                               \
    "INSERT INTO images (collection, number, path, sha256, size, mtime_ns, problem, is_gone,"      \
    "  format, width, height, orientation, taken_at, date_kind, utc_offset, camera, lens,"         \
    "  latitude, longitude, rating, notes, sharpness, tags, colours, sidecar, sidecar_naming,"     \
    "  ctime_ns, facts_stamp, quality, flags, seen_by, n_seen)"                                    \
    " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18,"    \
    "  ?19, ?20, ?21, ?22, ?23, ?24, ?25, ?26, ?27, ?28, ?29, ?30, ?31, ?32)"

#define REPLACING_IMAGE                                                                            \
    " ON CONFLICT (collection, number) DO UPDATE SET path = ?3, sha256 = ?4, size = ?5,"           \
    "  mtime_ns = ?6, problem = ?7, is_gone = ?8, format = ?9, width = ?10, height = ?11,"         \
    "  orientation = ?12, taken_at = ?13, date_kind = ?14, utc_offset = ?15, camera = ?16,"        \
    "  lens = ?17, latitude = ?18, longitude = ?19, rating = ?20, notes = ?21, sharpness = ?22,"   \
    "  tags = ?23, colours = ?24, sidecar = ?25, sidecar_naming = ?26, ctime_ns = ?27,"            \
    "  facts_stamp = ?28, quality = ?29, flags = ?30,"                                             \
    "  seen_by = iif(?33 AND sha256 = ?4, seen_by, ?31),"                                          \
    "  n_seen = iif(?33 AND sha256 = ?4, n_seen, ?32)"

static const char *const image_statements[N_STATEMENTS] = {
    [TAKE_NUMBER] = ("UPDATE collections SET next_image = next_image + 1 WHERE id = ?1"
                     " RETURNING next_image - 1"),
    [COUNT_IMAGE] = recount_image,
    [ADD_IMAGE] = (INSERT_IMAGE " RETURNING id"),
    [PUT_IMAGE] = (INSERT_IMAGE REPLACING_IMAGE " RETURNING id"),
    [PUT_MINIATURE] = "INSERT OR REPLACE INTO miniatures (image, width, height, colours, samples)"
                      " VALUES (?1, ?2, ?3, ?4, ?5)",
    [PUT_PREVIEW] = "INSERT OR REPLACE INTO previews (image, jpeg) VALUES (?1, ?2)",
};

struct image_writer {
    const struct ica_database *database;
    const char *id; /* of the collection */
    struct ica_vector_writer vectors;
    struct ica_statement *statements[N_STATEMENTS];
};

static void bind_facts(struct binder *binder, const struct ica_photo_facts *facts)
{
    bind_number(binder, facts->date_kind);
    bind_text(binder, facts->utc_offset);
    bind_text(binder, facts->camera);
    bind_text(binder, facts->lens);
    if (facts->has_place) {
        bind_real(binder, facts->latitude);
        bind_real(binder, facts->longitude);
    } else {
        binder->next += 2; /* NULL, as bindings are cleared */
    }
    bind_number(binder, facts->rating);
}

static void bind_quality(struct binder *binder, const struct ica_quality *quality)
{
    ica_bind_blob(binder->statement, ++binder->next, quality->is_measured ? quality->scores : NULL,
                  sizeof quality->scores);
    bind_number(binder, ica_quality_flags(quality));
}

/* Who has seen it, and whether that stays as it is. */
static void bind_seen(struct binder *binder, const struct image_writer *writer,
                      const struct ica_image_entry *entry)
{
    if (entry->features) {
        bind_number(binder, writer->vectors.model_row);
        bind_number(binder, (int64_t)entry->features->n_numbers);
    } else {
        binder->next += 2; /* NULL, as bindings are cleared */
    }
    if (!entry->is_new) {
        bind_number(binder, !entry->features && !entry->image.problem);
    }
}

static enum ica_status put_image(struct image_writer *writer, const struct ica_image_entry *entry,
                                 int64_t *row, struct ica_error *err)
{
    const struct ica_collection_image *image = &entry->image;
    struct ica_statement *statement = writer->statements[entry->is_new ? ADD_IMAGE : PUT_IMAGE];
    struct binder binder = {.statement = statement};
    bool has_row = false;
    ica_bind_clear(statement);
    bind_text(&binder, writer->id);
    bind_number(&binder, image->number);
    bind_blob(&binder, image->path, strlen(image->path));
    bind_text(&binder, image->sha256);
    bind_number(&binder, (int64_t)image->size_bytes);
    bind_number(&binder, image->mtime_ns);
    bind_text(&binder, image->problem);
    bind_number(&binder, image->is_gone);
    bind_text(&binder, image->info.format);
    bind_number(&binder, image->info.width);
    bind_number(&binder, image->info.height);
    bind_number(&binder, image->info.orientation);
    bind_text(&binder, image->info.taken_at);
    bind_facts(&binder, &image->info.facts);
    bind_text(&binder, image->notes);
    bind_real(&binder, image->sharpness);
    bind_text(&binder, image->tags ? image->tags : "");
    bind_number(&binder, image->colours);
    bind_text(&binder, *image->sidecar.sha256 ? image->sidecar.sha256 : NULL);
    bind_number(&binder, image->sidecar.naming);
    bind_number(&binder, image->ctime_ns);
    bind_number(&binder, image->facts_stamp);
    bind_quality(&binder, &image->quality);
    bind_seen(&binder, writer, entry);
    enum ica_status status = ica_database_step(writer->database, statement, &has_row, err);
    *row = has_row ? ica_column_int64(statement, 0) : 0;
    ica_statement_reset(statement);
    if (status && ica_database_failure(writer->database) == ICA_SQL_FAILURE_CONSTRAINT) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "Somebody else has added images to the collection meanwhile.");
    }
    return status;
}

static enum ica_status put_miniature(struct image_writer *writer, int64_t row,
                                     const struct ica_miniature *miniature, struct ica_error *err)
{
    struct ica_miniature at_hand;
    if (!miniature->width || !ica_miniature_take(miniature, &at_hand)) {
        return ICA_OK; /* copies are told by their vectors alone then */
    }
    struct binder binder = {.statement = writer->statements[PUT_MINIATURE]};
    bind_number(&binder, row);
    bind_number(&binder, at_hand.width);
    bind_number(&binder, at_hand.height);
    bind_blob(&binder, at_hand.colours, sizeof at_hand.colours);
    bind_blob(&binder, at_hand.samples, ica_miniature_size(&at_hand));
    enum ica_status status =
        ica_database_execute(writer->database, writer->statements[PUT_MINIATURE], err);
    ica_miniature_clear(&at_hand);
    return status;
}

/* Embeddings of all models go when the content changes, or can no longer be read. */
static enum ica_status drop_stale(struct image_writer *writer, const struct ica_image_entry *entry,
                                  struct ica_error *err)
{
    if (entry->is_new) {
        return ICA_OK;
    }
    return ica_vector_writer_drop(&writer->vectors, entry->image.number,
                                  entry->image.problem ? NULL : entry->image.sha256, err);
}

static enum ica_status put_entry(struct image_writer *writer, const struct ica_image_entry *entry,
                                 struct ica_error *err)
{
    int64_t row = 0;
    enum ica_status status = drop_stale(writer, entry, err);
    status = status ? status : put_image(writer, entry, &row, err);
    if (!status && entry->features) {
        status = ica_vector_writer_put(&writer->vectors, row, entry->features, err);
        status = status ? status : put_miniature(writer, row, &entry->features->miniature, err);
    }
    if (!status && entry->preview) {
        struct binder binder = {.statement = writer->statements[PUT_PREVIEW]};
        bind_number(&binder, row);
        bind_blob(&binder, entry->preview->data, entry->preview->size);
        status = ica_database_execute(writer->database, writer->statements[PUT_PREVIEW], err);
    }
    return status;
}

/* Give a new image the collection's next number. */
static enum ica_status take_number(const struct image_writer *writer, int64_t *number,
                                   struct ica_error *err)
{
    struct binder binder = {.statement = writer->statements[TAKE_NUMBER]};
    bool has_row = false;
    bind_text(&binder, writer->id);
    enum ica_status status = ica_database_step(writer->database, binder.statement, &has_row, err);
    *number = has_row ? ica_column_int64(binder.statement, 0) : 0;
    ica_statement_reset(binder.statement);
    return status;
}

static enum ica_status count_image(const struct image_writer *writer,
                                   const struct ica_collection_image *image, struct ica_error *err)
{
    struct binder binder = {.statement = writer->statements[COUNT_IMAGE]};
    bind_text(&binder, writer->id);
    bind_number(&binder, image->number);
    bind_number(&binder, !image->is_gone && (!image->problem || *image->problem));
    return ica_database_execute(writer->database, binder.statement, err);
}

static enum ica_status put_images(const struct ica_database *database, const char *id,
                                  const struct ica_collection_change *change, struct ica_error *err)
{
    struct image_writer writer = {.database = database, .id = id};
    enum ica_status status = ica_vector_rows_invalidate(database, id, err);
    if (!status) {
        status = ica_vector_writer_open(&writer.vectors, database, id, change->model, err);
    }
    for (size_t i = 0; i < N_STATEMENTS && !status; i++) {
        status = ica_database_prepare(database, image_statements[i], &writer.statements[i], err);
    }
    for (size_t i = 0; i < change->n_images && !status; i++) {
        struct ica_image_entry entry = change->images[i];
        if (entry.is_new && entry.image.number == 0) {
            status = take_number(&writer, &entry.image.number, err);
        }
        status = status ? status : count_image(&writer, &entry.image, err);
        status = status ? status : put_entry(&writer, &entry, err);
    }
    for (size_t i = 0; i < N_STATEMENTS; i++) {
        ica_statement_free(writer.statements[i]);
    }
    ica_vector_writer_close(&writer.vectors);
    return status;
}

static enum ica_status put_qualities(const struct ica_database *database, const char *id,
                                     const struct ica_collection_change *change,
                                     struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(
        database,
        "UPDATE images SET quality = ?3, flags = ?4 WHERE collection = ?1 AND number = ?2",
        &statement, err);
    for (size_t i = 0; i < change->n_qualities && !status; i++) {
        struct binder binder = {.statement = statement};
        bind_text(&binder, id);
        bind_number(&binder, change->qualities[i].image);
        bind_quality(&binder, &change->qualities[i].quality);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

/* Run a statement for each of the numbers, which is its second parameter. */
static enum ica_status run_for_each(const struct ica_database *database, const char *sql,
                                    const char *id, const int64_t numbers[], size_t n,
                                    struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status = n ? ica_database_prepare(database, sql, &statement, err) : ICA_OK;
    for (size_t i = 0; i < n && !status; i++) {
        struct binder binder = {.statement = statement};
        bind_text(&binder, id);
        bind_number(&binder, numbers[i]);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

/* ---- Groupings ------------------------------------------------------------------------------- */

static enum ica_status put_texts(const struct ica_database *database, const char *id,
                                 const struct ica_grouping *grouping, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(
        database,
        "INSERT OR REPLACE INTO group_texts (collection, grouping, group_id, text, score,"
        "  origin, decision, n_members, members) SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9"
        " FROM groupings WHERE collection = ?1 AND id = ?2",
        &statement, err);
    for (size_t i = 0; i < grouping->n_texts && !status; i++) {
        const struct ica_group_text *text = &grouping->texts[i];
        struct binder binder = {.statement = statement};
        bind_text(&binder, id);
        bind_number(&binder, grouping->id);
        bind_number(&binder, text->group);
        bind_text(&binder, text->text);
        bind_real(&binder, text->score);
        bind_number(&binder, text->origin);
        bind_number(&binder, text->decision);
        bind_number(&binder, (int64_t)text->members.n_members);
        bind_blob(&binder, text->members.images, text->members.n * sizeof *text->members.images);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

/* An upsert, as a replacement would delete all assignment rows. */
static enum ica_status put_grouping(const struct ica_database *database, const char *id,
                                    const struct ica_grouping *grouping, struct ica_error *err)
{
    int64_t *assignments = ica_array_new(3 * grouping->n_assignments, sizeof *assignments);
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(
        database,
        "INSERT INTO groupings"
        " (collection, id, name, settings, reason, is_due, places, captures_stamp)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8) ON CONFLICT (collection, id) DO UPDATE"
        " SET name = ?3, settings = ?4, reason = ?5, is_due = ?6, places = ?7, captures_stamp = ?8",
        &statement, err);
    if (!status && !assignments) {
        status = ica_error_nomem(err, "a grouping");
    }
    for (size_t i = 0; i < grouping->n_assignments && !status; i++) {
        assignments[3 * i] = grouping->assignments[i].image;
        assignments[3 * i + 1] = grouping->assignments[i].group;
        assignments[3 * i + 2] = grouping->assignments[i].position;
    }
    if (!status) {
        struct binder binder = {.statement = statement};
        bind_text(&binder, id);
        bind_number(&binder, grouping->id);
        bind_text(&binder, grouping->name);
        bind_text(&binder, grouping->settings);
        bind_text(&binder, grouping->reason);
        bind_number(&binder, grouping->is_due);
        bind_blob(&binder, assignments, 3 * grouping->n_assignments * sizeof *assignments);
        bind_number(&binder, grouping->captures_stamp);
        status = ica_database_execute(database, statement, err);
    }
    ica_statement_free(statement);
    free(assignments);
    if (!status) {
        status = run_for_each(database,
                              "DELETE FROM group_texts WHERE collection = ?1 AND grouping = ?2", id,
                              &grouping->id, 1, err);
    }
    return status ? status : put_texts(database, id, grouping, err);
}

static enum ica_status put_grouping_settings(const struct ica_database *database, const char *id,
                                             const struct ica_grouping *grouping,
                                             struct ica_error *err)
{
    struct binder binder = {0};
    enum ica_status status =
        ica_database_prepare(database,
                             "UPDATE groupings SET name = ?3, settings = ?4, is_due = ?5"
                             " WHERE collection = ?1 AND id = ?2",
                             &binder.statement, err);
    if (!status) {
        bind_text(&binder, id);
        bind_number(&binder, grouping->id);
        bind_text(&binder, grouping->name);
        bind_text(&binder, grouping->settings);
        bind_number(&binder, grouping->is_due);
        status = ica_database_execute(database, binder.statement, err);
    }
    ica_statement_free(binder.statement);
    return status;
}

/* ---- The map --------------------------------------------------------------------------------- */

static enum ica_status put_map(const struct ica_database *database, const char *id,
                               const struct ica_map_place map[], size_t n, struct ica_error *err)
{
    struct binder binder = {0};
    enum ica_status status = ica_database_prepare(
        database, "INSERT OR REPLACE INTO maps (collection, places) VALUES (?1, ?2)",
        &binder.statement, err);
    if (!status) {
        bind_text(&binder, id);
        bind_blob(&binder, map, n * sizeof *map); /* has nothing between its members */
        status = ica_database_execute(database, binder.statement, err);
    }
    ica_statement_free(binder.statement);
    return status;
}

/* ---- Decisions ------------------------------------------------------------------------------- */

/* Decisions that are undone now can be redone no more. */
static enum ica_status add_decision(const struct ica_database *database, const char *id,
                                    const struct ica_decision *decision, struct ica_error *err)
{
    const struct ica_sql close_undone = {
        "UPDATE decisions SET is_undone = 2 WHERE collection = ?1 AND is_undone = 1", id, {0}};
    struct binder binder = {0};
    enum ica_status status = ica_sql_run(database, &close_undone, NULL, NULL, err);
    if (!status) {
        status = ica_database_prepare(
            database,
            "INSERT INTO decisions (collection, number, kind, is_undone, decided, group_id,"
            "  last_image, group_size, witnesses, images, text, is_by_event)"
            " VALUES (?1, ?2, ?3, 0, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11)",
            &binder.statement, err);
    }
    if (!status) {
        bind_text(&binder, id);
        bind_number(&binder, decision->number);
        bind_text(&binder, ica_choice_name(ica_decision_kinds, (int)decision->kind));
        bind_number(&binder, decision->decided_s);
        bind_number(&binder, decision->group);
        bind_number(&binder, decision->last_image);
        bind_number(&binder, (int64_t)decision->group_size);
        /* A cull has no witnesses, so its replacements take their column. */
        bind_blob(&binder, decision->instead ? decision->instead : decision->witnesses,
                  (decision->instead ? decision->n_images : decision->n_witnesses) *
                      sizeof(int64_t));
        bind_blob(&binder, decision->images, decision->n_images * sizeof *decision->images);
        bind_text(&binder, decision->text);
        bind_number(&binder, decision->is_by_event);
        status = ica_database_execute(database, binder.statement, err);
    }
    ica_statement_free(binder.statement);
    return status;
}

/* ---- All of it ------------------------------------------------------------------------------- */

static enum ica_status check_revision(const struct ica_database *database, const char *id,
                                      int64_t expected, int64_t *now, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status = ica_database_prepare(
        database, "SELECT revision, n_text_revisions FROM collections WHERE id = ?1", &statement,
        err);
    if (!status) {
        ica_bind_text(statement, 1, id);
        status = ica_database_step(database, statement, &row, err);
    }
    *now = row ? ica_column_int64(statement, 0) : 0;
    int64_t oldest = row ? *now - ica_column_int64(statement, 1) : 0;
    ica_statement_free(statement);
    if (status) {
        return status;
    }
    if (!row) {
        return ica_error_set(err, ICA_ENOTFOUND, "There is no collection %.16s.", id);
    }
    return expected == 0 || (expected >= oldest && expected <= *now)
               ? ICA_OK
               : ica_error_set(err, ICA_ECONFLICT,
                               "Somebody else has changed the collection meanwhile: look at it "
                               "again, and repeat what is still wanted.");
}

static enum ica_status put_head(const struct ica_database *database, const char *id,
                                const struct ica_collection_change *change, int64_t revision,
                                struct ica_error *err)
{
    bool has_images = change->n_images > 0 || change->n_qualities > 0 || change->n_gone > 0;
    bool images = change->ends_quiet || (has_images && !change->is_quiet);
    bool groupings = change->grouping || change->grouping_settings || change->removed_grouping;
    bool decisions = change->decision || change->toggled_decision;
    struct binder binder = {0};
    enum ica_status status =
        ica_database_prepare(database,
                             "UPDATE collections SET name = coalesce(?2, name), revision = ?3,"
                             "  images_revision = iif(?4, ?3, images_revision),"
                             "  groupings_revision = iif(?5, ?3, groupings_revision),"
                             "  decisions_revision = iif(?6, ?3, decisions_revision),"
                             "  next_image = max(next_image, ?7), next_group = max(next_group, ?8),"
                             "  has_news = iif(?4, 0, has_news OR ?9),"
                             "  n_text_revisions = iif(?10, n_text_revisions + 1, iif(revision = "
                             "?3, n_text_revisions, 0))"
                             " WHERE id = ?1",
                             &binder.statement, err);
    if (!status) {
        bind_text(&binder, id);
        bind_text(&binder, change->name);
        bind_number(&binder, revision);
        bind_number(&binder, images);
        bind_number(&binder, groupings);
        bind_number(&binder, decisions);
        bind_number(&binder, change->next_image);
        bind_number(&binder, change->next_group);
        bind_number(&binder, has_images);
        bind_number(&binder, change->grouping_texts != NULL);
        status = ica_database_execute(database, binder.statement, err);
    }
    ica_statement_free(binder.statement);
    return status;
}

static enum ica_status put_folder(const struct ica_database *database, const char *id,
                                  const char *folder, struct ica_error *err)
{
    struct binder binder = {0};
    enum ica_status status = ica_database_prepare(
        database, "UPDATE collections SET folder = ?2 WHERE id = ?1", &binder.statement, err);
    if (!status) {
        bind_text(&binder, id);
        bind_blob(&binder, folder, strlen(folder));
        status = ica_database_execute(database, binder.statement, err);
    }
    if (status && ica_database_failure(database) == ICA_SQL_FAILURE_CONSTRAINT) {
        status =
            ica_error_set(err, ICA_EINVALID, "There is a collection of %.200s already.", folder);
    }
    ica_statement_free(binder.statement);
    return status;
}

enum ica_status ica_collection_write(const struct ica_database *database, const char *id,
                                     int64_t revision, const struct ica_collection_change *change,
                                     int64_t *now, struct ica_error *err)
{
    enum ica_status status = check_revision(database, id, revision, now, err);
    if (!status && change->batch) {
        status = ica_job_batches_finish(database, change->batch, err);
    }
    if (!status && change->folder) {
        status = put_folder(database, id, change->folder, err);
    }
    if (!status && (change->n_images > 0 || change->n_gone > 0)) {
        status = put_images(database, id, change, err);
    }
    if (!status && change->n_qualities > 0) {
        status = put_qualities(database, id, change, err);
    }
    if (!status) {
        status = run_for_each(database, recount_image, id, change->gone, change->n_gone, err);
    }
    if (!status) {
        status = run_for_each(database, "DELETE FROM images WHERE collection = ?1 AND number = ?2",
                              id, change->gone, change->n_gone, err);
    }
    if (!status) {
        status = run_for_each(database, "DELETE FROM groupings WHERE collection = ?1 AND id = ?2",
                              id, &change->removed_grouping, change->removed_grouping != 0, err);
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
    if (!status) {
        status = run_for_each(database,
                              "UPDATE decisions SET is_undone = 1 - is_undone"
                              " WHERE collection = ?1 AND number = ?2 AND is_undone < 2",
                              id, &change->toggled_decision, change->toggled_decision != 0, err);
    }
    if (!status && change->decision) {
        status = add_decision(database, id, change->decision, err);
    }
    status = status ? status : ica_assignments_update(database, id, change, err);
    *now += !change->is_quiet;
    return status ? status : put_head(database, id, change, *now, err);
}
