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
#include "support/sql/rows.h"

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

static enum ica_status list(struct ica_image_index *self, const char *folder,
                            ica_index_visit_generation *visit, void *context, struct ica_error *err)
{
    static const char sql[] =
        "SELECT path, g.id, model, version, weights_sha256, dim, is_current,"
        "  (SELECT count(*) FROM files WHERE generation = g.id AND reason IS NULL),"
        "  (SELECT count(*) FROM files WHERE generation = g.id AND reason <> '')"
        " FROM folders JOIN generations AS g ON g.folder = folders.id"
        " WHERE ?1 IS NULL OR path = ?1 ORDER BY path, model, is_current DESC";
    struct ica_cursor rows = ica_cursor_open(lock(self), ICA_SQL(sql, ICA_AS_BYTES(folder)), err);
    while (ica_cursor_next(&rows)) {
        char path[ICA_MAX_INDEX_PATH];
        struct ica_index_generation generation = {0};
        if (!read_generation(rows.row, path, &generation)) {
            rows.status = damaged(rows.database, err);
        } else if (visit) {
            rows.status = visit(context, path, &generation, err);
        }
    }
    return unlock(self, ica_cursor_close(&rows), err);
}

static enum ica_status begin(struct ica_image_index *self, const char *folder,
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
    const struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    for (size_t i = 0; i < sizeof steps / sizeof *steps && !status; i++) {
        const struct ica_sql sql = {steps[i],
                                    {ICA_AS_BYTES(folder), ICA_AS_BYTES(model->name),
                                     ICA_AS_BYTES(model->version),
                                     ICA_AS_BYTES(model->weights_sha256), ICA_AS_INT(model->dim)}};
        status = ica_sql_number(database, &sql, generation, err);
    }
    return unlock(self, ica_database_end(database, status, err), err);
}

static enum ica_status gone(const struct ica_database *database, struct ica_error *err)
{
    return ica_error_set(
        err, ICA_ENOTFOUND,
        "Another process replaced or removed this update of the index %.200s: try again.",
        database->path);
}

static enum ica_status promote(struct ica_image_index *self, int64_t generation,
                               struct ica_error *err)
{
    static const char drop[] =
        "DELETE FROM generations WHERE is_current = 1 AND id <> ?1 AND (folder, model) ="
        "  (SELECT folder, model FROM generations WHERE id = ?1)";
    static const char raise[] = "UPDATE generations SET is_current = 1 WHERE id = ?1";
    const struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    status =
        status ? status : ica_sql_execute(database, ICA_SQL(drop, ICA_AS_INT(generation)), err);
    status =
        status ? status : ica_sql_execute(database, ICA_SQL(raise, ICA_AS_INT(generation)), err);
    status = status || ica_database_changes(database) == 1 ? status : gone(database, err);
    return unlock(self, ica_database_end(database, status, err), err);
}

static enum ica_status remove_folder(struct ica_image_index *self, const char *folder,
                                     const char *model, size_t *n_removed, struct ica_error *err)
{
    const struct ica_sql generations = {
        "DELETE FROM generations WHERE folder = (SELECT id FROM folders WHERE path = ?1)"
        "  AND (?2 IS NULL OR model = ?2)",
        {ICA_AS_BYTES(folder), ICA_AS_BYTES(model)}};
    const struct ica_sql unused = {
        "DELETE FROM folders WHERE path = ?1 AND id NOT IN (SELECT folder FROM generations)",
        {ICA_AS_BYTES(folder)}};
    const struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    status = status ? status : ica_sql_execute(database, &generations, err);
    *n_removed = status ? 0 : (size_t)ica_database_changes(database);
    status = status ? status : ica_sql_execute(database, &unused, err);
    return unlock(self, ica_database_end(database, status, err), err);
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

#define FILE_COLUMNS                                                                               \
    "files.path, size, mtime_ns, reason, reading, notes, ctime_ns, inode, content_hash"
#define N_FILE_COLUMNS 9

/* Columns: vector, dim. */
static bool read_vector(struct ica_statement *row, struct file_room *room,
                        struct ica_index_file *file)
{
    int64_t dim = ica_column_int64(row, N_FILE_COLUMNS + 1);
    file->vector = room->vector;
    return dim > 0 && dim <= ICA_MAX_DIM &&
           ica_column_copy(row, N_FILE_COLUMNS, room->vector, (size_t)dim * sizeof(float));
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
static bool read_file(struct ica_statement *row, struct file_room *room,
                      struct ica_index_file *file)
{
    *file = (struct ica_index_file){
        .path = room->path,
        .size_bytes = (uint64_t)ica_column_int64(row, 1),
        .mtime_ns = ica_column_int64(row, 2),
        .reason = ica_column_string(row, 3),
        .reading = ica_column_int(row, 4),
        .notes = ica_column_string(row, 5),
        .ctime_ns = ica_column_int64(row, 6),
        .inode = (uint64_t)ica_column_int64(row, 7),
        .content_hash = ica_column_int64(row, 8),
    };
    bool good = ica_column_text(row, 0, room->path, sizeof room->path);
    if (ica_column_count(row) == N_FILE_COLUMNS + 2) {
        return good && read_vector(row, room, file);
    }
    read_facts(row, room, file);
    return good;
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
    struct ica_cursor rows =
        ica_cursor_open(lock(self), ICA_SQL(sql, ICA_AS_INT(generation), ICA_AS_BYTES(path)), err);
    while (ica_cursor_next(&rows)) {
        struct ica_index_file file;
        rows.status = read_file(rows.row, room, &file) ? visit(context, &file, err)
                                                       : damaged(rows.database, err);
    }
    free(room);
    return unlock(self, ica_cursor_close(&rows), err);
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

#define OF_FILE " WHERE generation = ?1 AND path = ?2"

static enum ica_status put_facts(const struct ica_database *database, int64_t generation,
                                 const struct ica_index_file *file, struct ica_error *err)
{
    const struct ica_photo_facts *facts = &file->info->facts;
    const struct ica_value null = {0};
    bool has_date = *file->info->taken_at != 0;
    const struct ica_sql sql = {
        "UPDATE files SET notes = ?3,"
        "  taken_at = ?4, date_kind = ?5, latitude = ?6, longitude = ?7, facts_stamp = ?8" OF_FILE,
        {ICA_AS_INT(generation), ICA_AS_BYTES(file->path), ICA_AS_TEXT(file->notes),
         has_date ? ICA_AS_TEXT(file->info->taken_at) : null,
         has_date ? ICA_AS_INT(facts->date_kind) : null,
         facts->has_place ? ICA_AS_DOUBLE(facts->latitude) : null,
         facts->has_place ? ICA_AS_DOUBLE(facts->longitude) : null, ICA_AS_INT(file->facts_stamp)}};
    return ica_sql_execute(database, &sql, err);
}

#define OUTDATED_SIBLINGS                                                                          \
    " WHERE path = ?2 AND reason IS NULL AND (content_hash = 0 OR reading < ?3)"                   \
    " AND generation IN (SELECT id FROM generations"                                               \
    "  WHERE folder = (SELECT folder FROM generations WHERE id = ?1))"

static enum ica_status put_verdict(const struct ica_database *database, int64_t generation,
                                   const struct ica_index_file *file, struct ica_error *err)
{
    const struct ica_sql confirmation = {
        "UPDATE files SET reading = ?3, content_hash = ?4" OUTDATED_SIBLINGS
        " AND (content_hash = ?4 OR (content_hash = 0 AND size = ?5 AND mtime_ns = ?6))",
        {ICA_AS_INT(generation), ICA_AS_BYTES(file->path), ICA_AS_INT(file->reading),
         ICA_AS_INT(file->content_hash), ICA_AS_INT(file->size_bytes), ICA_AS_INT(file->mtime_ns)}};
    const struct ica_sql removal = {
        "DELETE FROM files" OUTDATED_SIBLINGS,
        {ICA_AS_INT(generation), ICA_AS_BYTES(file->path), ICA_AS_INT(file->reading)}};
    return ica_sql_execute(database,
                           file->verdict == ICA_INDEX_CONFIRMED ? &confirmation : &removal, err);
}

static enum ica_status put(const struct ica_database *database, int64_t generation,
                           const struct ica_index_file *file, size_t dim, struct ica_error *err)
{
    /* A file that keeps its vector only gets the new reading and times. Any other is replaced,
     * which deletes its vector. */
    const char *text =
        !file->vector && !file->reason
            ? "UPDATE files SET reading = ?3, mtime_ns = ?5, ctime_ns = ?8, inode = ?9" OF_FILE
            : "INSERT OR REPLACE INTO files (generation, path, reading, size, "
              "mtime_ns, reason, notes, ctime_ns, inode, content_hash)"
              " VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10)";
    const struct ica_sql row = {text,
                                {ICA_AS_INT(generation), ICA_AS_BYTES(file->path),
                                 ICA_AS_INT(file->reading), ICA_AS_INT(file->size_bytes),
                                 ICA_AS_INT(file->mtime_ns), ICA_AS_TEXT(file->reason),
                                 ICA_AS_TEXT(file->notes), ICA_AS_INT(file->ctime_ns),
                                 ICA_AS_INT(file->inode), ICA_AS_INT(file->content_hash)}};
    const struct ica_sql vector = {
        "INSERT INTO vectors (file, vector) VALUES (last_insert_rowid(), ?1)",
        {ICA_AS_BLOB(file->vector, dim * sizeof(float))}};
    enum ica_status status = ica_sql_execute(database, &row, err);
    if (!status && file->vector && !file->reason) {
        status = ica_sql_execute(database, &vector, err);
    }
    if (!status && file->verdict != ICA_INDEX_UNCHECKED) {
        status = put_verdict(database, generation, file, err);
    }
    return status || !file->info ? status : put_facts(database, generation, file, err);
}

static enum ica_status write_files(struct ica_image_index *self, int64_t generation, size_t n,
                                   const struct ica_index_file to_put[], size_t n_gone,
                                   const char *const to_take_out[], struct ica_error *err)
{
    const struct ica_sql find_dim = {"SELECT dim FROM generations WHERE id = ?1",
                                     {ICA_AS_INT(generation)}};
    const struct ica_sql removal = {"DELETE FROM files" OF_FILE, {ICA_AS_INT(generation)}};
    struct ica_statement *take_out = NULL;
    int64_t dim = 0;
    const struct ica_database *database = lock(self);
    enum ica_status status = ica_database_begin(database, err);
    status = status ? status : ica_sql_number(database, &find_dim, &dim, err);
    status = status || dim > 0 ? status : gone(database, err);
    status = status ? status : ica_sql_prepare(database, &removal, &take_out, err);
    for (size_t i = 0; i < n_gone && !status; i++) {
        ica_bind_bytes(take_out, 2, to_take_out[i]);
        status = ica_database_execute(database, take_out, err);
    }
    ica_statement_free(take_out);
    for (size_t i = 0; i < n && !status; i++) {
        status = put(database, generation, &to_put[i], (size_t)dim, err);
    }
    return unlock(self, ica_database_end(database, status, err), err);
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
    index->base.is_read_only = index->database.is_read_only;
    /* What every command begins with: damage that it would find is handled here. */
    (void)!list(&index->base, NULL, NULL, NULL, NULL);
    *out = &index->base;
    return ICA_OK;
}
