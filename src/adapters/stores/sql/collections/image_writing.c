/* SPDX-License-Identifier: Apache-2.0 */
/* Changing the images of one collection, within a transaction. Each kind of row is written for all
 * images in turn, so that the driver can send the statements in bulk. */
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/vector_rows.h"
#include "base/memory.h"
#include "support/sql/statement.h"

#define INSERT_IMAGE                                                                               \
    "INSERT INTO images (collection, number, path, sha256, size, mtime_ns, problem, is_gone,"      \
    "  format, width, height, orientation, taken_at, date_kind, utc_offset, camera, lens,"         \
    "  latitude, longitude, rating, notes, sharpness, tags, colours, sidecar, sidecar_naming,"     \
    "  ctime_ns, facts_stamp, quality, flags, seen_by, n_seen, traits, duration_ms)"               \
    " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, ?12, ?13, ?14, ?15, ?16, ?17, ?18,"    \
    "  ?19, ?20, ?21, ?22, ?23, ?24, ?25, ?26, ?27, ?28, ?29, ?30, ?31, ?32, ?33, ?34)"

/* A corrected date or place stays: see collection_writing.c. */
#define REPLACING_IMAGE                                                                            \
    " ON CONFLICT (collection, number) DO UPDATE SET path = ?3, sha256 = ?4, size = ?5,"           \
    "  mtime_ns = ?6, problem = ?7, is_gone = ?8, format = ?9, width = ?10, height = ?11,"         \
    "  orientation = ?12, camera = ?16, lens = ?17, rating = ?20, notes = ?21, sharpness = ?22,"   \
    "  taken_at = CASE WHEN images.own_taken_at IS NULL THEN ?13 ELSE images.taken_at END,"        \
    "  date_kind = CASE WHEN images.own_taken_at IS NULL THEN ?14 ELSE images.date_kind END,"      \
    "  utc_offset = CASE WHEN images.own_taken_at IS NULL THEN ?15 ELSE images.utc_offset END,"    \
    "  latitude = CASE WHEN images.is_placed THEN images.latitude ELSE ?18 END,"                   \
    "  longitude = CASE WHEN images.is_placed THEN images.longitude ELSE ?19 END,"                 \
    "  tags = ?23, colours = ?24, sidecar = ?25, sidecar_naming = ?26, ctime_ns = ?27,"            \
    "  facts_stamp = ?28, quality = ?29, flags = ?30, traits = ?33, duration_ms = ?34,"            \
    "  seen_by = CASE WHEN ?35 AND images.sha256 = ?4 THEN images.seen_by ELSE ?31 END,"           \
    "  n_seen = CASE WHEN ?35 AND images.sha256 = ?4 THEN images.n_seen ELSE ?32 END"

enum image_statement {
    ADD_IMAGE,
    PUT_IMAGE,
    PUT_MINIATURE,
    PUT_PREVIEW,
    DELETE_IMAGE,
    N_STATEMENTS
};

static const char *const image_statements[N_STATEMENTS] = {
    [ADD_IMAGE] = (INSERT_IMAGE),
    [PUT_IMAGE] = (INSERT_IMAGE REPLACING_IMAGE),
    [PUT_MINIATURE] = ("INSERT INTO miniatures (image, width, height, colours, samples)"
                       " VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (image)"
                       " DO UPDATE SET width = ?2, height = ?3, colours = ?4, samples = ?5"),
    [PUT_PREVIEW] = ("INSERT INTO previews (image, jpeg) VALUES (?1, ?2)"
                     " ON CONFLICT (image) DO UPDATE SET jpeg = ?2"),
    [DELETE_IMAGE] = "DELETE FROM images WHERE collection = ?1 AND number = ?2",
};

struct image_writer {
    const struct ica_database *database;
    const char *id; /* collection id */
    const struct ica_collection_change *change;
    struct ica_vector_writer vectors;
    struct ica_statement *statements[N_STATEMENTS];
    int64_t *numbers; /* image number of each image in the change */
    int64_t *rows;    /* row id of each image, once it is written */
    size_t n_rows;
};

/* One step of writing image `i` of the change. */
typedef enum ica_status image_step(struct image_writer *writer, size_t i, struct ica_error *err);

/* ---- Rows of `images` ------------------------------------------------------------------------ */

static void bind_metadata(struct ica_binder *binder, const struct ica_photo_facts *facts)
{
    ica_binder_int(binder, facts->date_kind);
    ica_binder_text(binder, facts->utc_offset);
    ica_binder_text(binder, facts->camera);
    ica_binder_text(binder, facts->lens);
    if (facts->has_place) {
        ica_binder_double(binder, facts->latitude);
        ica_binder_double(binder, facts->longitude);
    } else {
        binder->last += 2; /* NULL, as bindings are cleared */
    }
    ica_binder_int(binder, facts->rating);
}

static void bind_quality(struct ica_binder *binder, const struct ica_quality *quality)
{
    ica_bind_blob(binder->statement, ++binder->last, quality->is_measured ? quality->scores : NULL,
                  sizeof quality->scores);
    ica_binder_int(binder, ica_quality_flags(quality));
}

/* Delete the embeddings of all models if the content has changed or become unreadable. */
static enum ica_status drop_stale(struct image_writer *writer, size_t i, struct ica_error *err)
{
    const struct ica_image_entry *entry = &writer->change->images[i];
    if (entry->is_new) {
        return ICA_OK;
    }
    return ica_vector_writer_drop(&writer->vectors, entry->image.number,
                                  entry->image.problem ? NULL : entry->image.sha256, err);
}

static enum ica_status put_image(struct image_writer *writer, size_t i, struct ica_error *err)
{
    const struct ica_image_entry *entry = &writer->change->images[i];
    const struct ica_collection_image *image = &entry->image;
    struct ica_binder binder = {.statement =
                                    writer->statements[entry->is_new ? ADD_IMAGE : PUT_IMAGE]};
    ica_bind_clear(binder.statement);
    ica_binder_text(&binder, writer->id);
    ica_binder_int(&binder, writer->numbers[i]);
    ica_binder_blob(&binder, image->path, strlen(image->path));
    ica_binder_text(&binder, image->sha256);
    ica_binder_int(&binder, (int64_t)image->size_bytes);
    ica_binder_int(&binder, image->mtime_ns);
    ica_binder_text(&binder, image->problem);
    ica_binder_bool(&binder, image->is_gone);
    ica_binder_text(&binder, image->info.format);
    ica_binder_int(&binder, image->info.width);
    ica_binder_int(&binder, image->info.height);
    ica_binder_int(&binder, image->info.orientation);
    ica_binder_text(&binder, image->info.taken_at);
    bind_metadata(&binder, &image->info.facts);
    ica_binder_text(&binder, image->notes);
    ica_binder_double(&binder, image->sharpness);
    ica_binder_text(&binder, image->tags ? image->tags : "");
    ica_binder_int(&binder, image->colours);
    ica_binder_text(&binder, *image->sidecar.sha256 ? image->sidecar.sha256 : NULL);
    ica_binder_int(&binder, image->sidecar.naming);
    ica_binder_int(&binder, image->ctime_ns);
    ica_binder_int(&binder, image->facts_stamp);
    bind_quality(&binder, &image->quality);
    if (entry->features) {
        ica_binder_int(&binder, writer->vectors.model_row);
        ica_binder_int(&binder, (int64_t)entry->features->n_numbers);
    } else {
        binder.last += 2; /* NULL, as bindings are cleared */
    }
    ica_binder_int(&binder, image->info.facts.traits);
    ica_binder_int(&binder, image->info.duration_ms);
    ica_binder_bool(&binder, !entry->features && !image->problem); /* it stays embedded */
    if (writer->change->numbers) {
        writer->change->numbers[i] = writer->numbers[i];
    }
    return ica_database_enqueue(writer->database, binder.statement, err);
}

static enum ica_status add_row(void *context, struct ica_statement *row, struct ica_error *err)
{
    struct image_writer *writer = context;
    (void)err;
    writer->rows[writer->n_rows++] = ica_column_int64(row, 0);
    return ICA_OK;
}

static enum ica_status for_each_image(struct image_writer *writer, image_step *step,
                                      struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < writer->change->n_images && !status; i++) {
        status = step(writer, i, err);
    }
    return status;
}

static enum ica_status put_image_rows(struct image_writer *writer, struct ica_error *err)
{
    const struct ica_sql ids = {"SELECT id FROM images WHERE collection = ?1 AND number = ?2",
                                {ICA_AS_TEXT(writer->id)}};
    enum ica_status status = for_each_image(writer, put_image, err);
    status = status ? status
                    : ica_lookup_run(writer->database, &ids, 2, writer->numbers,
                                     writer->change->n_images, add_row, writer, err);
    if (status && ica_database_failure(writer->database) == ICA_SQL_FAILURE_CONSTRAINT) {
        return ica_error_set(
            err, ICA_ECONFLICT,
            "Another client added images to the collection at the same time: try again.");
    }
    return status;
}

/* ---- Rows that refer to images --------------------------------------------------------------- */

static enum ica_status put_embedding(struct image_writer *writer, size_t i, struct ica_error *err)
{
    const struct ica_image_features *features = writer->change->images[i].features;
    return features ? ica_vector_writer_put(&writer->vectors, writer->rows[i], features, err)
                    : ICA_OK;
}

static enum ica_status put_miniature(struct image_writer *writer, size_t i, struct ica_error *err)
{
    const struct ica_image_features *features = writer->change->images[i].features;
    struct ica_miniature miniature;
    if (!features || !features->miniature.width ||
        !ica_miniature_load(&features->miniature, &miniature)) {
        return ICA_OK; /* near-duplicates are then found by their embeddings alone */
    }
    struct ica_binder binder = {.statement = writer->statements[PUT_MINIATURE]};
    ica_binder_int(&binder, writer->rows[i]);
    ica_binder_int(&binder, miniature.width);
    ica_binder_int(&binder, miniature.height);
    ica_binder_blob(&binder, miniature.colours, sizeof miniature.colours);
    ica_binder_blob(&binder, miniature.samples, ica_miniature_size(&miniature));
    enum ica_status status = ica_database_enqueue(writer->database, binder.statement, err);
    ica_miniature_clear(&miniature);
    return status;
}

static enum ica_status put_preview(struct image_writer *writer, size_t i, struct ica_error *err)
{
    const struct ica_buffer *preview = writer->change->images[i].preview;
    if (!preview) {
        return ICA_OK;
    }
    struct ica_binder binder = {.statement = writer->statements[PUT_PREVIEW]};
    ica_binder_int(&binder, writer->rows[i]);
    ica_binder_blob(&binder, preview->data, preview->size);
    return ica_database_enqueue(writer->database, binder.statement, err);
}

/* ---- Numbering and counting ------------------------------------------------------------------ */

static bool needs_number(const struct ica_image_entry *entry)
{
    return entry->is_new && entry->image.number == 0;
}

/* New images without a number get the collection's next ones. */
static enum ica_status assign_numbers(struct image_writer *writer, struct ica_error *err)
{
    const struct ica_collection_change *change = writer->change;
    int64_t n = 0;
    int64_t next = 0;
    for (size_t i = 0; i < change->n_images; i++) {
        n += needs_number(&change->images[i]);
    }
    const struct ica_sql sql = {"UPDATE collections SET next_image = next_image + ?2 WHERE id = ?1"
                                " RETURNING next_image - ?2",
                                {ICA_AS_TEXT(writer->id), ICA_AS_INT(n)}};
    enum ica_status status = n ? ica_sql_number(writer->database, &sql, &next, err) : ICA_OK;
    for (size_t i = 0; i < change->n_images; i++) {
        writer->numbers[i] =
            needs_number(&change->images[i]) ? next++ : change->images[i].image.number;
    }
    return status;
}

static enum ica_status count_row(void *context, struct ica_statement *row, struct ica_error *err)
{
    (void)row;
    (void)err;
    ++*(int64_t *)context;
    return ICA_OK;
}

/* How many of the images that the change touches count towards `n_images` now. */
static enum ica_status count_shown(const struct image_writer *writer, int64_t *count,
                                   struct ica_error *err)
{
    const struct ica_collection_change *change = writer->change;
    const struct ica_sql sql = {
        "SELECT 1 FROM images WHERE collection = ?1 AND number = ?2 AND" ICA_SQL_IS_SHOWN,
        {ICA_AS_TEXT(writer->id)}};
    size_t n = change->n_images + change->n_gone;
    int64_t *touched = ica_array_new(n, sizeof *touched);
    *count = 0;
    if (!touched) {
        return ica_error_nomem(err, "a list of images");
    }
    for (size_t i = 0; i < n; i++) {
        touched[i] = i < change->n_images ? writer->numbers[i] : change->gone[i - change->n_images];
    }
    n = ica_numbers_sort_unique(touched, n);
    enum ica_status status =
        ica_lookup_run(writer->database, &sql, 2, touched, n, count_row, count, err);
    free(touched);
    return status;
}

/* ---- The whole change ------------------------------------------------------------------------ */

static enum ica_status delete_images(const struct image_writer *writer, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < writer->change->n_gone && !status; i++) {
        struct ica_binder binder = {.statement = writer->statements[DELETE_IMAGE]};
        ica_binder_text(&binder, writer->id);
        ica_binder_int(&binder, writer->change->gone[i]);
        status = ica_database_enqueue(writer->database, binder.statement, err);
    }
    return status;
}

static enum ica_status write_rows(struct image_writer *writer, struct ica_error *err)
{
    int64_t before = 0;
    int64_t after = 0;
    enum ica_status status = assign_numbers(writer, err);
    status = status ? status : count_shown(writer, &before, err);
    status = status ? status : for_each_image(writer, drop_stale, err);
    status = status ? status : put_image_rows(writer, err);
    status = status ? status : for_each_image(writer, put_embedding, err);
    status = status ? status : for_each_image(writer, put_miniature, err);
    status = status ? status : for_each_image(writer, put_preview, err);
    status = status ? status : delete_images(writer, err);
    status = status ? status : count_shown(writer, &after, err);
    const struct ica_sql recount = {"UPDATE collections SET n_images = n_images + ?2 WHERE id = ?1",
                                    {ICA_AS_TEXT(writer->id), ICA_AS_INT(after - before)}};
    return status ? status : ica_sql_execute(writer->database, &recount, err);
}

static enum ica_status put_images(const struct ica_database *database, const char *id,
                                  const struct ica_collection_change *change, struct ica_error *err)
{
    struct image_writer writer = {.database = database,
                                  .id = id,
                                  .change = change,
                                  .numbers = ica_array_new(change->n_images, sizeof(int64_t)),
                                  .rows = ica_array_new(change->n_images, sizeof(int64_t))};
    if (!writer.numbers || !writer.rows) {
        free(writer.numbers);
        free(writer.rows);
        return ica_error_nomem(err, "a list of images");
    }
    enum ica_status status = ica_vector_rows_invalidate(database, id, err);
    if (!status) {
        status = ica_vector_writer_open(&writer.vectors, database, id, change->model, err);
    }
    for (size_t i = 0; i < N_STATEMENTS && !status; i++) {
        status = ica_database_prepare(database, image_statements[i], &writer.statements[i], err);
    }
    status = status ? status : write_rows(&writer, err);
    for (size_t i = 0; i < N_STATEMENTS; i++) {
        ica_statement_free(writer.statements[i]);
    }
    ica_vector_writer_close(&writer.vectors);
    free(writer.numbers);
    free(writer.rows);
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
        struct ica_binder binder = {.statement = statement};
        ica_binder_text(&binder, id);
        ica_binder_int(&binder, change->qualities[i].image);
        bind_quality(&binder, &change->qualities[i].quality);
        status = ica_database_enqueue(database, statement, err);
    }
    ica_statement_free(statement);
    return status;
}

enum ica_status ica_collection_write_images(const struct ica_database *database, const char *id,
                                            const struct ica_collection_change *change,
                                            struct ica_error *err)
{
    enum ica_status status =
        change->n_images > 0 || change->n_gone > 0 ? put_images(database, id, change, err) : ICA_OK;
    return status || change->n_qualities == 0 ? status : put_qualities(database, id, change, err);
}
