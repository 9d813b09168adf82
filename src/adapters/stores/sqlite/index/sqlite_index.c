/* SPDX-License-Identifier: Apache-2.0 */
/* The image index port in one SQLite database. A mutex makes the calls take turns: what one call
 * asks of the connection is not to be mixed with what another does. */
#include "adapters/stores/sqlite/index/sqlite_index.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sqlite/connection.h"
#include "adapters/stores/sqlite/driver.h"
#include "adapters/stores/sqlite/index/damaged_index.h"
#include "adapters/stores/sqlite/index/index_schema.h"
#include "base/file_io.h"
#include "base/locked_files.h"
#include "base/text.h"

struct sqlite_index {
    struct ica_image_index base;
    struct ica_database database;
    struct ica_locked_file locked;
    pthread_mutex_t mutex;
};

static struct ica_database *lock(struct ica_image_index *self)
{
    struct sqlite_index *index = (struct sqlite_index *)self;
    (void)pthread_mutex_lock(&index->mutex);
    return &index->database;
}

/* Let others have the index, and return `status`. A call that found it damaged replaces it first,
 * so that the next one finds it empty. */
static enum ica_status unlock(struct ica_image_index *self, enum ica_status status,
                              struct ica_error *err)
{
    struct sqlite_index *index = (struct sqlite_index *)self;
    struct ica_database *database = &index->database;
    if (status == ICA_ECORRUPT && !database->is_read_only &&
        !ica_index_replace_damaged(database, err)) {
        (void)ica_error_set(err, ICA_ECORRUPT,
                            "The index %.200s was damaged and is now empty: the next update will "
                            "embed the images again.",
                            database->path);
    }
    (void)pthread_mutex_unlock(&index->mutex);
    return status;
}

/* What the tables cannot hold unless somebody else wrote it. */
static enum ica_status damaged(const struct ica_database *database, struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT, "The index %.200s contains invalid data.",
                         database->path);
}

/* ---- Generations ------------------------------------------------------------------------------
 */

/* Columns of a row: folder, id, model, version, weights_sha256, dim, is_current, images, failed. */
static bool read_generation(struct ica_statement *row, char folder[ICA_MAX_INDEX_PATH],
                            struct ica_index_generation *out)
{
    struct ica_model *model = &out->model;
    int64_t dim = ica_column_int64(row, 5);
    out->id = ica_column_int64(row, 1);
    out->is_current = ica_column_int64(row, 6) == 1;
    out->n_images = (size_t)ica_column_int64(row, 7);
    out->n_failed = (size_t)ica_column_int64(row, 8);
    model->dim = (size_t)dim;
    return dim > 0 && dim <= ICA_MAX_DIM && ica_column_text(row, 0, folder, ICA_MAX_INDEX_PATH) &&
           ica_column_text(row, 2, model->name, sizeof model->name) &&
           ica_column_text(row, 3, model->version, sizeof model->version) &&
           (ica_column_size(row, 4) == 0 || /* a model of tests may have no weights */
            ica_column_text(row, 4, model->weights_sha256, sizeof model->weights_sha256));
}

static enum ica_status visit_generations(const struct ica_database *database,
                                         struct ica_statement *statement,
                                         ica_index_visit_generation *visit, void *context,
                                         struct ica_error *err)
{
    bool row = true;
    enum ica_status status = ICA_OK;
    while (!status && row) {
        char folder[ICA_MAX_INDEX_PATH];
        struct ica_index_generation generation = {0};
        status = ica_database_step(database, statement, &row, err);
        if (status || !row) {
            break;
        }
        status = read_generation(statement, folder, &generation)
                     ? visit(context, folder, &generation, err)
                     : damaged(database, err);
    }
    return status;
}

static enum ica_status list(struct ica_image_index *self, const char *folder,
                            ica_index_visit_generation *visit, void *context, struct ica_error *err)
{
    static const char sql[] =
        "SELECT path, g.id, model, version, weights_sha256, dim, is_current,"
        "  (SELECT count(*) FROM files WHERE generation = g.id AND reason IS NULL),"
        "  (SELECT count(*) FROM files WHERE generation = g.id AND reason <> '')"
        " FROM folders JOIN generations AS g ON g.folder = folders.id"
        " WHERE ?1 IS NULL OR path = ?1 ORDER BY path, model, is_current DESC";
    struct ica_database *database = lock(self);
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status && folder) {
        ica_bind_bytes(statement, 1, folder);
    }
    if (!status) {
        status = visit_generations(database, statement, visit, context, err);
    }
    ica_statement_free(statement);
    return unlock(self, status, err);
}

/* Run one statement whose parameters are the folder, then the model's name, version, weights and
 * dimension, as many as it has; `*id` gets its answer's first column, or 0. */
static enum ica_status with_model(const struct ica_database *database, const char *sql,
                                  const char *folder, const struct ica_model *model, int64_t *id,
                                  struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_bytes(statement, 1, folder);
        ica_bind_bytes(statement, 2, model->name);
        ica_bind_bytes(statement, 3, model->version);
        ica_bind_bytes(statement, 4, model->weights_sha256);
        ica_bind_int(statement, 5, (int64_t)model->dim);
        status = ica_database_step(database, statement, &row, err);
    }
    *id = row ? ica_column_int64(statement, 0) : 0;
    ica_statement_free(statement);
    return status;
}

static enum ica_status begin_within(const struct ica_database *database, const char *folder,
                                    const struct ica_model *model, int64_t *generation,
                                    struct ica_error *err)
{
    static const char *const steps[] = {
        "INSERT INTO folders (path) VALUES (?1) ON CONFLICT DO NOTHING",
        "DELETE FROM generations WHERE folder = (SELECT id FROM folders WHERE path = ?1)"
        "  AND model = ?2 AND is_current = 0"
        "  AND (version <> ?3 OR weights_sha256 <> ?4 OR dim <> ?5)",
        "INSERT INTO generations (folder, model, version, weights_sha256, dim, is_current)"
        "  SELECT id, ?2, ?3, ?4, ?5, 0 FROM folders WHERE path = ?1 ON CONFLICT DO NOTHING",
        "SELECT id FROM generations WHERE folder = (SELECT id FROM folders WHERE path = ?1)"
        "  AND model = ?2 AND is_current = 0",
    };
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < sizeof steps / sizeof *steps && !status; i++) {
        status = with_model(database, steps[i], folder, model, generation, err);
    }
    return status;
}

static enum ica_status begin(struct ica_image_index *self, const char *folder,
                             const struct ica_model *model, int64_t *generation,
                             struct ica_error *err)
{
    struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    if (!status) {
        status =
            ica_database_end(database, begin_within(database, folder, model, generation, err), err);
    }
    return unlock(self, status, err);
}

/* Run a statement whose one parameter is a generation; `*n_changed` rows were changed. */
static enum ica_status with_generation(const struct ica_database *database, const char *sql,
                                       int64_t generation, int *n_changed, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_int(statement, 1, generation);
        status = ica_database_execute(database, statement, err);
    }
    *n_changed = sqlite3_changes(database->handle);
    ica_statement_free(statement);
    return status;
}

static enum ica_status gone(const struct ica_database *database, struct ica_error *err)
{
    return ica_error_set(
        err, ICA_ENOTFOUND,
        "Another process replaced or removed this update of the index %.200s: try again.",
        database->path);
}

static enum ica_status promote_within(const struct ica_database *database, int64_t generation,
                                      struct ica_error *err)
{
    static const char drop[] =
        "DELETE FROM generations WHERE is_current = 1 AND id <> ?1 AND (folder, model) ="
        "  (SELECT folder, model FROM generations WHERE id = ?1)";
    static const char raise[] = "UPDATE generations SET is_current = 1 WHERE id = ?1";
    int n;
    enum ica_status status = with_generation(database, drop, generation, &n, err);
    if (!status) {
        status = with_generation(database, raise, generation, &n, err);
    }
    return status || n == 1 ? status : gone(database, err);
}

static enum ica_status promote(struct ica_image_index *self, int64_t generation,
                               struct ica_error *err)
{
    struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    if (!status) {
        status = ica_database_end(database, promote_within(database, generation, err), err);
    }
    return unlock(self, status, err);
}

static enum ica_status remove_within(const struct ica_database *database, const char *folder,
                                     const char *model, size_t *n_removed, struct ica_error *err)
{
    static const char *const steps[] = {
        "DELETE FROM generations WHERE folder = (SELECT id FROM folders WHERE path = ?1)"
        "  AND (?2 IS NULL OR model = ?2)",
        "DELETE FROM folders WHERE path = ?1 AND id NOT IN (SELECT folder FROM generations)",
    };
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < sizeof steps / sizeof *steps && !status; i++) {
        struct ica_statement *statement = NULL;
        status = ica_database_prepare(database, steps[i], &statement, err);
        if (!status) {
            ica_bind_bytes(statement, 1, folder);
            if (model) {
                ica_bind_bytes(statement, 2, model);
            }
            status = ica_database_execute(database, statement, err);
        }
        if (i == 0) {
            *n_removed = (size_t)sqlite3_changes(database->handle);
        }
        ica_statement_free(statement);
    }
    return status;
}

static enum ica_status remove_folder(struct ica_image_index *self, const char *folder,
                                     const char *model, size_t *n_removed, struct ica_error *err)
{
    struct ica_database *database = lock(self);
    *n_removed = 0;
    enum ica_status status = ica_database_begin(database, err);
    if (!status) {
        status =
            ica_database_end(database, remove_within(database, folder, model, n_removed, err), err);
    }
    return unlock(self, status, err);
}

/* ---- Files ------------------------------------------------------------------------------------
 */

/* Where a file's path and vector are for the time of its visit; what the database lends is not
 * aligned for floats. */
struct file_room {
    char path[ICA_MAX_INDEX_PATH];
    float vector[ICA_MAX_DIM];
    struct ica_image_info info;
};

#define FILE_COLUMNS   "files.path, size, mtime_ns, reason, reading, notes"
#define N_FILE_COLUMNS 6

/* Columns: vector, dim. */
static bool read_vector(struct ica_statement *row, struct file_room *room,
                        struct ica_index_file *file)
{
    const void *bytes = ica_column_blob(row, N_FILE_COLUMNS);
    size_t n_bytes = ica_column_size(row, N_FILE_COLUMNS);
    int64_t dim = ica_column_int64(row, N_FILE_COLUMNS + 1);
    if (!bytes || dim <= 0 || dim > ICA_MAX_DIM || n_bytes != (size_t)dim * sizeof(float)) {
        return false;
    }
    memcpy(room->vector, bytes, n_bytes);
    file->vector = room->vector;
    return true;
}

/* Columns: taken_at, date_kind, latitude, longitude, facts_stamp. What makes no sense is left out.
 */
static void read_facts(struct ica_statement *row, struct file_room *room,
                       struct ica_index_file *file)
{
    const char *date = ica_column_string(row, N_FILE_COLUMNS);
    int kind = ica_column_int(row, N_FILE_COLUMNS + 1);
    room->info = (struct ica_image_info){0};
    if (date && kind > ICA_DATE_NONE && kind <= ICA_DATE_TAKEN) {
        ica_photo_take_date(&room->info, (enum ica_date_kind)kind, date, strlen(date), NULL, 0);
    }
    ica_photo_take_place(&room->info.facts, ica_column_double(row, N_FILE_COLUMNS + 2),
                         ica_column_double(row, N_FILE_COLUMNS + 3));
    file->info = &room->info;
    file->facts_stamp = ica_column_is_null(row, N_FILE_COLUMNS + 4)
                            ? ICA_NO_FACTS_STAMP
                            : ica_column_int64(row, N_FILE_COLUMNS + 4);
}

/* A row has FILE_COLUMNS, then the columns of a vector or of the facts. */
static enum ica_status visit_row(const struct ica_database *database, struct ica_statement *row,
                                 struct file_room *room, ica_index_visit_file *visit, void *context,
                                 struct ica_error *err)
{
    struct ica_index_file file = {
        .path = room->path,
        .size_bytes = (uint64_t)ica_column_int64(row, 1),
        .mtime_ns = ica_column_int64(row, 2),
        .reason = ica_column_string(row, 3),
        .reading = ica_column_int(row, 4),
        .notes = ica_column_string(row, 5),
    };
    bool good = ica_column_text(row, 0, room->path, sizeof room->path);
    if (ica_column_count(row) == N_FILE_COLUMNS + 2) {
        good = good && read_vector(row, room, &file);
    } else {
        read_facts(row, room, &file);
    }
    return good ? visit(context, &file, err) : damaged(database, err);
}

/* Parameters of `sql`: generation and, unless it is NULL, path. */
static enum ica_status visit_files(struct ica_image_index *self, const char *sql,
                                   int64_t generation, const char *path,
                                   ica_index_visit_file *visit, void *context,
                                   struct ica_error *err)
{
    struct file_room *room = malloc(sizeof *room);
    if (!room) {
        return ica_error_nomem(err, "a file of the index");
    }
    struct ica_database *database = lock(self);
    struct ica_statement *statement = NULL;
    bool row = true;
    enum ica_status status = ica_database_prepare(database, sql, &statement, err);
    if (!status) {
        ica_bind_int(statement, 1, generation);
        if (path) {
            ica_bind_bytes(statement, 2, path);
        }
    }
    while (!status && row) {
        status = ica_database_step(database, statement, &row, err);
        if (!status && row) {
            status = visit_row(database, statement, room, visit, context, err);
        }
    }
    ica_statement_free(statement);
    free(room);
    return unlock(self, status, err);
}

static enum ica_status files(struct ica_image_index *self, int64_t generation,
                             ica_index_visit_file *visit, void *context, struct ica_error *err)
{
    return visit_files(self,
                       "SELECT " FILE_COLUMNS
                       ", taken_at, date_kind, latitude, longitude, facts_stamp"
                       " FROM files WHERE generation = ?1 ORDER BY path",
                       generation, NULL, visit, context, err);
}

#define SELECT_VECTORS                                                                             \
    "SELECT " FILE_COLUMNS ", vector, dim FROM generations"                                        \
    " CROSS JOIN files ON generation = generations.id"                                             \
    " CROSS JOIN vectors ON vectors.file = files.id"                                               \
    " WHERE generations.id = ?1"

static enum ica_status vectors(struct ica_image_index *self, int64_t generation, const char *path,
                               ica_index_visit_file *visit, void *context, struct ica_error *err)
{
    const char *sql = path ? SELECT_VECTORS " AND files.path = ?2" : SELECT_VECTORS;
    return visit_files(self, sql, generation, path, visit, context, err);
}

/* The statements that write files, compiled once for all of them. */
struct writer {
    const struct ica_database *database;
    int64_t generation;
    struct ica_statement *take_out;
    struct ica_statement *keep;
    struct ica_statement *put_file;
    struct ica_statement *put_facts;
    struct ica_statement *put_vector;
};

static enum ica_status writer_open(struct writer *writer, struct ica_error *err)
{
    const struct ica_database *database = writer->database;
    enum ica_status status = ica_database_prepare(
        database, "DELETE FROM files WHERE generation = ?1 AND path = ?2", &writer->take_out, err);
    if (!status) {
        status = ica_database_prepare(
            database, "UPDATE files SET reading = ?3 WHERE generation = ?1 AND path = ?2",
            &writer->keep, err);
    }
    if (!status) {
        status = ica_database_prepare(
            database,
            "INSERT INTO files (generation, path, size, mtime_ns, reason, reading, notes)"
            " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            &writer->put_file, err);
    }
    if (!status) {
        status = ica_database_prepare(
            database,
            "UPDATE files SET notes = coalesce(?3, iif(facts_stamp IS NULL, notes, NULL)),"
            "  taken_at = ?4, date_kind = ?5, latitude = ?6, longitude = ?7, facts_stamp = ?8"
            " WHERE generation = ?1 AND path = ?2",
            &writer->put_facts, err);
    }
    if (!status) {
        status =
            ica_database_prepare(database,
                                 "INSERT INTO vectors (file, vector) SELECT ?1, ?2 FROM generations"
                                 " WHERE id = ?3 AND dim * 4 = length(?2)",
                                 &writer->put_vector, err);
    }
    return status;
}

static void writer_close(struct writer *writer)
{
    ica_statement_free(writer->take_out);
    ica_statement_free(writer->keep);
    ica_statement_free(writer->put_file);
    ica_statement_free(writer->put_facts);
    ica_statement_free(writer->put_vector);
}

static enum ica_status take_out(struct writer *writer, const char *path, struct ica_error *err)
{
    ica_bind_int(writer->take_out, 1, writer->generation);
    ica_bind_bytes(writer->take_out, 2, path);
    return ica_database_execute(writer->database, writer->take_out, err);
}

static enum ica_status put_vector(struct writer *writer, const struct ica_index_file *file,
                                  size_t dim, struct ica_error *err)
{
    ica_bind_int(writer->put_vector, 1, sqlite3_last_insert_rowid(writer->database->handle));
    ica_bind_blob(writer->put_vector, 2, file->vector, dim * sizeof(float));
    ica_bind_int(writer->put_vector, 3, writer->generation);
    return ica_database_execute(writer->database, writer->put_vector, err);
}

/* Notes from before there were facts stay unless there are new ones: a header has none. */
static enum ica_status put_facts(struct writer *writer, const struct ica_index_file *file,
                                 struct ica_error *err)
{
    struct ica_statement *statement = writer->put_facts;
    const struct ica_photo_facts *facts = &file->info->facts;
    ica_bind_clear(statement);
    ica_bind_int(statement, 1, writer->generation);
    ica_bind_bytes(statement, 2, file->path);
    ica_bind_text(statement, 3, file->notes);
    if (*file->info->taken_at) {
        ica_bind_text(statement, 4, file->info->taken_at);
        ica_bind_int(statement, 5, (int)facts->date_kind);
    }
    if (facts->has_place) {
        ica_bind_double(statement, 6, facts->latitude);
        ica_bind_double(statement, 7, facts->longitude);
    }
    ica_bind_int(statement, 8, file->facts_stamp);
    return ica_database_execute(writer->database, statement, err);
}

/* What is known of a file stays, and is of another reading. */
static enum ica_status keep(struct writer *writer, const struct ica_index_file *file,
                            struct ica_error *err)
{
    ica_bind_int(writer->keep, 1, writer->generation);
    ica_bind_bytes(writer->keep, 2, file->path);
    ica_bind_int(writer->keep, 3, file->reading);
    return ica_database_execute(writer->database, writer->keep, err);
}

static enum ica_status put(struct writer *writer, const struct ica_index_file *file, size_t dim,
                           struct ica_error *err)
{
    struct ica_statement *statement = writer->put_file;
    enum ica_status status = take_out(writer, file->path, err);
    if (status) {
        return status;
    }
    ica_bind_int(statement, 1, writer->generation);
    ica_bind_bytes(statement, 2, file->path);
    ica_bind_int(statement, 3, (int64_t)file->size_bytes);
    ica_bind_int(statement, 4, file->mtime_ns);
    ica_bind_text(statement, 5, file->reason);
    ica_bind_int(statement, 6, file->reading);
    ica_bind_text(statement, 7, file->notes);
    status = ica_database_execute(writer->database, statement, err);
    return status || file->reason ? status : put_vector(writer, file, dim, err);
}

/* The dimension of a generation; 0 if it is gone. */
static enum ica_status find_dim(const struct ica_database *database, int64_t generation,
                                size_t *dim, struct ica_error *err)
{
    struct ica_statement *statement = NULL;
    bool row = false;
    enum ica_status status = ica_database_prepare(
        database, "SELECT dim FROM generations WHERE id = ?1", &statement, err);
    if (!status) {
        ica_bind_int(statement, 1, generation);
        status = ica_database_step(database, statement, &row, err);
    }
    *dim = row ? (size_t)ica_column_int64(statement, 0) : 0;
    ica_statement_free(statement);
    return status || *dim > 0 ? status : gone(database, err);
}

static enum ica_status write_within(const struct ica_database *database, int64_t generation,
                                    size_t n, const struct ica_index_file to_put[], size_t n_gone,
                                    const char *const to_take_out[], struct ica_error *err)
{
    struct writer writer = {.database = database, .generation = generation};
    size_t dim;
    enum ica_status status = find_dim(database, generation, &dim, err);
    if (!status) {
        status = writer_open(&writer, err);
    }
    for (size_t i = 0; i < n_gone && !status; i++) {
        status = take_out(&writer, to_take_out[i], err);
    }
    for (size_t i = 0; i < n && !status; i++) {
        status = to_put[i].vector || to_put[i].reason ? put(&writer, &to_put[i], dim, err)
                                                      : keep(&writer, &to_put[i], err);
        status = status || !to_put[i].info ? status : put_facts(&writer, &to_put[i], err);
    }
    writer_close(&writer);
    return status;
}

static enum ica_status write_files(struct ica_image_index *self, int64_t generation, size_t n,
                                   const struct ica_index_file to_put[], size_t n_gone,
                                   const char *const to_take_out[], struct ica_error *err)
{
    struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    if (!status) {
        status = ica_database_end(
            database, write_within(database, generation, n, to_put, n_gone, to_take_out, err), err);
    }
    return unlock(self, status, err);
}

/* ---- Opening ----------------------------------------------------------------------------------
 */

static void destroy(struct ica_image_index *self)
{
    struct sqlite_index *index = (struct sqlite_index *)self;
    ica_database_close(&index->database);
    (void)pthread_mutex_destroy(&index->mutex);
    ica_locked_file_remove(&index->locked);
    free(index->database.path);
    free(index);
}

static const struct ica_image_index_ops ops = {
    .list = list,
    .begin = begin,
    .files = files,
    .vectors = vectors,
    .write = write_files,
    .promote = promote,
    .remove = remove_folder,
    .destroy = destroy,
};

static enum ica_status skip_generation(void *context, const char *folder,
                                       const struct ica_index_generation *generation,
                                       struct ica_error *err)
{
    (void)context;
    (void)folder;
    (void)generation;
    (void)err;
    return ICA_OK;
}

enum ica_status ica_sqlite_index_open(struct ica_image_index **out, const char *path,
                                      struct ica_error *err)
{
    *out = NULL;
    struct sqlite_index *index = calloc(1, sizeof *index);
    char *copy = ica_text_copy(path);
    if (!index || !copy || pthread_mutex_init(&index->mutex, NULL)) {
        free(copy);
        free(index);
        return ica_error_nomem(err, "the index");
    }
    index->base.ops = &ops;
    index->database.path = copy;
    index->database.driver = &ica_sqlite_driver;
    index->database.schema = &ica_index_schema;
    ica_file_make_folders(copy);
    struct ica_error reason = {0};
    enum ica_status status = ica_database_open(&index->database, &reason);
    if (status == ICA_ECORRUPT && !ica_index_replace_damaged(&index->database, NULL)) {
        status = ICA_OK;
    }
    if (status) {
        destroy(&index->base);
        return ica_error_set(err, status, "%s", reason.text);
    }
    ica_locked_file_add(&index->locked, copy);
    index->base.path = copy;
    index->base.is_read_only = index->database.is_read_only;
    /* What every command begins with: damage that it would find is handled here. */
    (void)!list(&index->base, NULL, skip_generation, NULL, NULL);
    *out = &index->base;
    return ICA_OK;
}
