/* SPDX-License-Identifier: Apache-2.0 */
/* An LRU cache of image features in a SQLite file.
 *
 * A row holds an image's features in their in-memory layout: the key ensures that only the same
 * program reads them back. The miniature (a tiny copy for comparing near-duplicates) is most of the
 * row, and is read only on demand.
 *
 * Rows are buffered and written in batches, so that no process keeps the file locked while it
 * works. If another process holds the lock, the batch is dropped: this is only a cache. */
#include "adapters/stores/sqlite/feature_cache.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <zlib.h>

#include "adapters/stores/sqlite/driver.h"
#include "base/locked_files.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/image/format.h"
#include "support/sql/rows.h"

#define VERSION     1
#define MAX_PENDING 64
#define KEEP_SHARE  0.9 /* eviction shrinks the cache to this share of its limit */
#define DAY_S       86400

static const char settings[] = "PRAGMA page_size = 16384;"
                               "PRAGMA auto_vacuum = INCREMENTAL;"
                               "PRAGMA journal_mode = WAL;"
                               "PRAGMA synchronous = OFF;";

static const char schema[] =
    "CREATE TABLE IF NOT EXISTS images ("
    "  id INTEGER PRIMARY KEY AUTOINCREMENT," /* never reused: runs hold on to ids */
    "  key TEXT NOT NULL UNIQUE,"
    "  day INTEGER NOT NULL," /* day of last use */
    "  checksum INTEGER NOT NULL,"
    "  facts BLOB NOT NULL,"
    "  miniature_checksum INTEGER NOT NULL,"
    "  miniature BLOB NOT NULL);"
    "CREATE INDEX IF NOT EXISTS images_by_day ON images (day);"
    "PRAGMA user_version = 1;";

static const struct ica_schema words = {.what = "cache", .option = "--cache-dir"};

enum statement_id { FIND, READ_MINIATURE, INSERT, TOUCH, N_STATEMENTS };

static const char *const questions[N_STATEMENTS] = {
    [FIND] = "SELECT id, day, checksum, facts FROM images WHERE key = ?1",
    [READ_MINIATURE] = "SELECT miniature_checksum, miniature FROM images WHERE id = ?1",
    [INSERT] = "INSERT OR REPLACE INTO images"
               " (key, day, checksum, facts, miniature_checksum, miniature)"
               " VALUES (?1, ?2, ?3, ?4, ?5, ?6)",
    [TOUCH] = "UPDATE images SET day = ?2 WHERE id = ?1",
};

/* Header of a row's `facts` blob; the model's output follows, then the notes, if any. */
struct row_header {
    struct ica_image_features features; /* without pointers */
    char format[16];
};

struct row {
    struct ica_feature_key key;
    uint8_t *facts; /* owned; the samples of the miniature follow */
    size_t n_facts;
    size_t n_samples;
};

struct feature_cache {
    struct ica_feature_cache base;
    struct ica_miniature_source shelf;
    struct ica_database database;
    struct ica_locked_file locked;
    uint64_t max_bytes;
    pthread_mutex_t mutex; /* guards the members below */
    sqlite3_stmt *statements[N_STATEMENTS];
    struct row pending[MAX_PENDING];
    size_t n_pending;
    bool is_damaged;
};

static uint32_t checksum(const void *bytes, size_t size)
{
    return (uint32_t)crc32_z(0, bytes, size);
}

static int64_t today(void)
{
    return (int64_t)time(NULL) / DAY_S;
}

/* Step a prepared query; true if it returned a row. The caller resets the statement. */
static bool step_query(struct feature_cache *cache, enum statement_id statement_id)
{
    int code = sqlite3_step(cache->statements[statement_id]);
    cache->is_damaged |= code == SQLITE_CORRUPT || code == SQLITE_NOTADB;
    return code == SQLITE_ROW;
}

/* ---- Lookup ---------------------------------------------------------------------------------- */

/* A column's bytes if their size and checksum match, else NULL. */
static const void *verified_column(sqlite3_stmt *statement, int column, uint32_t expected,
                                   size_t size)
{
    const void *bytes = sqlite3_column_blob(statement, column);
    bool is_intact = bytes && (size_t)sqlite3_column_bytes(statement, column) == size &&
                     checksum(bytes, size) == expected;
    return is_intact ? bytes : NULL;
}

static bool unpack_row(struct feature_cache *cache, size_t n_numbers,
                       struct ica_image_features *out)
{
    sqlite3_stmt *row = cache->statements[FIND];
    struct row_header header;
    size_t n_bytes = n_numbers * sizeof(float);
    size_t size = (size_t)sqlite3_column_bytes(row, 3);
    const uint8_t *bytes = verified_column(row, 3, (uint32_t)sqlite3_column_int64(row, 2), size);
    if (!bytes || size < sizeof header + n_bytes) {
        return false;
    }
    memcpy(&header, bytes, sizeof header);
    if (header.features.n_numbers != n_numbers) {
        return false;
    }
    *out = header.features;
    const struct ica_format *format = ica_format_find(header.format);
    out->numbers = malloc(n_bytes);
    if (!out->numbers) {
        *out = (struct ica_image_features){0};
        return false;
    }
    /* The format table's string outlives the row. A second model's row has no format. */
    out->info.format = format ? format->name : NULL;
    memcpy(out->numbers, bytes + sizeof header, n_bytes);
    if (size > sizeof header + n_bytes) {
        out->notes = ica_text_copy((const char *)bytes + sizeof header + n_bytes);
    }
    out->miniature.shelf = &cache->shelf;
    out->miniature.place = (uint64_t)sqlite3_column_int64(row, 0);
    return true;
}

/* Record the row's use for LRU eviction; the day is precise enough. */
static void touch(struct feature_cache *cache)
{
    sqlite3_stmt *row = cache->statements[FIND];
    sqlite3_stmt *statement = cache->statements[TOUCH];
    if (sqlite3_column_int64(row, 1) < today()) {
        (void)sqlite3_bind_int64(statement, 1, sqlite3_column_int64(row, 0));
        (void)sqlite3_bind_int64(statement, 2, today());
        (void)step_query(cache, TOUCH);
        (void)sqlite3_reset(statement);
    }
}

static bool find(struct ica_feature_cache *self, const struct ica_feature_key *key,
                 size_t n_numbers, struct ica_image_features *out)
{
    struct feature_cache *cache = (struct feature_cache *)self;
    (void)pthread_mutex_lock(&cache->mutex);
    (void)sqlite3_bind_text(cache->statements[FIND], 1, key->text, -1, SQLITE_STATIC);
    bool found = step_query(cache, FIND) && unpack_row(cache, n_numbers, out);
    if (found) {
        touch(cache);
    }
    (void)sqlite3_reset(cache->statements[FIND]);
    (void)pthread_mutex_unlock(&cache->mutex);
    return found;
}

static bool read_miniature(const struct ica_miniature_source *self, uint64_t place,
                           uint8_t *samples, size_t size)
{
    struct feature_cache *cache =
        (struct feature_cache *)((uintptr_t)self - offsetof(struct feature_cache, shelf));
    sqlite3_stmt *row = cache->statements[READ_MINIATURE];
    const void *found = NULL;
    (void)pthread_mutex_lock(&cache->mutex);
    (void)sqlite3_bind_int64(row, 1, (sqlite3_int64)place);
    if (step_query(cache, READ_MINIATURE)) {
        found = verified_column(row, 1, (uint32_t)sqlite3_column_int64(row, 0), size);
    }
    if (found) {
        memcpy(samples, found, size);
    }
    (void)sqlite3_reset(row);
    (void)pthread_mutex_unlock(&cache->mutex);
    return found != NULL;
}

/* ---- Insertion ------------------------------------------------------------------------------- */

static void write_row(struct feature_cache *cache, const struct row *row)
{
    sqlite3_stmt *statement = cache->statements[INSERT];
    const uint8_t *samples = row->facts + row->n_facts;
    (void)sqlite3_bind_text(statement, 1, row->key.text, -1, SQLITE_STATIC);
    (void)sqlite3_bind_int64(statement, 2, today());
    (void)sqlite3_bind_int64(statement, 3, checksum(row->facts, row->n_facts));
    (void)sqlite3_bind_blob64(statement, 4, row->facts, row->n_facts, SQLITE_STATIC);
    (void)sqlite3_bind_int64(statement, 5, checksum(samples, row->n_samples));
    (void)sqlite3_bind_blob64(statement, 6, samples, row->n_samples, SQLITE_STATIC);
    (void)step_query(cache, INSERT);
    (void)sqlite3_reset(statement);
}

static int64_t read_number(struct feature_cache *cache, const char *sql)
{
    int64_t number = 0;
    return ica_sql_number(&cache->database, ICA_PLAIN_SQL(sql), &number, NULL) ? 0 : number;
}

/* Evict the least recently used rows if needed; returns whether there is room. Rows used today
 * stay: a run may still read their miniatures. */
static bool evict_if_full(struct feature_cache *cache)
{
    char command[240];
    double pages = (double)read_number(cache, "PRAGMA page_count") -
                   (double)read_number(cache, "PRAGMA freelist_count");
    double bytes = pages * (double)read_number(cache, "PRAGMA page_size");
    if (bytes <= (double)cache->max_bytes) {
        return true;
    }
    double share = 1 - KEEP_SHARE * (double)cache->max_bytes / bytes;
    int64_t n = (int64_t)(share * (double)read_number(cache, "SELECT count(*) FROM images")) + 1;
    int before = sqlite3_total_changes(cache->database.handle);
    (void)snprintf(command, sizeof command,
                   "DELETE FROM images WHERE id IN"
                   " (SELECT id FROM images WHERE day < %lld ORDER BY day, id LIMIT %lld);"
                   "PRAGMA incremental_vacuum;",
                   (long long)today(), (long long)n);
    return !ica_database_run(&cache->database, command, NULL) &&
           sqlite3_total_changes(cache->database.handle) - before >= n;
}

/* Write the buffered rows, unless another process is writing. Call with the mutex held. */
static void write_pending(struct feature_cache *cache)
{
    bool may_write =
        cache->n_pending > 0 && evict_if_full(cache) && !ica_database_begin(&cache->database, NULL);
    for (size_t i = 0; i < cache->n_pending; i++) {
        if (may_write) {
            write_row(cache, &cache->pending[i]);
        }
        free(cache->pending[i].facts);
    }
    cache->n_pending = 0;
    if (may_write) {
        (void)!ica_database_end(&cache->database, ICA_OK, NULL);
    }
}

/* Serialise an image's features into one allocation. False if out of memory. */
static bool pack(struct row *row, const struct ica_image_features *features)
{
    size_t n_bytes = features->n_numbers * sizeof(float);
    size_t n_notes = features->notes ? strlen(features->notes) + 1 : 0;
    struct row_header header;
    memset(&header, 0, sizeof header); /* zeroes the padding too */
    header.features = *features;
    header.features.numbers = NULL;
    header.features.notes = NULL;
    header.features.info.format = NULL;
    header.features.miniature.samples = NULL;
    (void)snprintf(header.format, sizeof header.format, "%s",
                   features->info.format ? features->info.format : "");
    row->n_facts = sizeof header + n_bytes + n_notes;
    row->n_samples = ica_miniature_size(&features->miniature);
    row->facts = malloc(row->n_facts + row->n_samples);
    if (!row->facts) {
        return false;
    }
    memcpy(row->facts, &header, sizeof header);
    memcpy(row->facts + sizeof header, features->numbers, n_bytes);
    if (n_notes) {
        memcpy(row->facts + sizeof header + n_bytes, features->notes, n_notes);
    }
    if (row->n_samples) {
        memcpy(row->facts + row->n_facts, features->miniature.samples, row->n_samples);
    }
    return true;
}

static void insert(struct ica_feature_cache *self, const struct ica_feature_key *key,
                   const struct ica_image_features *features)
{
    struct feature_cache *cache = (struct feature_cache *)self;
    struct row row = {.key = *key};
    if (!pack(&row, features)) {
        return;
    }
    (void)pthread_mutex_lock(&cache->mutex);
    cache->pending[cache->n_pending++] = row;
    if (cache->n_pending == MAX_PENDING) {
        write_pending(cache);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
}

static void flush(struct ica_feature_cache *self)
{
    struct feature_cache *cache = (struct feature_cache *)self;
    (void)pthread_mutex_lock(&cache->mutex);
    write_pending(cache);
    (void)pthread_mutex_unlock(&cache->mutex);
}

/* ---- Opening and closing --------------------------------------------------------------------- */

static void remove_files(const char *path)
{
    static const char *const endings[] = {"", "-wal", "-shm"};
    for (size_t i = 0; i < ICA_ARRAY_LEN(endings); i++) {
        char name[4200];
        (void)snprintf(name, sizeof name, "%s%s", path, endings[i]);
        (void)unlink(name);
    }
}

static void close_database(struct feature_cache *cache)
{
    for (size_t i = 0; i < N_STATEMENTS; i++) {
        (void)sqlite3_finalize(cache->statements[i]);
        cache->statements[i] = NULL;
    }
    (void)sqlite3_close(cache->database.handle);
    cache->database.handle = NULL;
}

static void destroy(struct ica_feature_cache *self)
{
    struct feature_cache *cache = (struct feature_cache *)self;
    write_pending(cache);
    close_database(cache);
    if (cache->is_damaged) {
        remove_files(cache->database.path);
    }
    (void)pthread_mutex_destroy(&cache->mutex);
    ica_locked_file_remove(&cache->locked);
    free(cache->database.path);
    free(cache);
}

static enum ica_status open_database(struct feature_cache *cache, struct ica_error *err)
{
    struct ica_database *database = &cache->database;
    int code = ica_sqlite_connect(database, database->path, SQLITE_OPEN_READWRITE, NULL);
    enum ica_status status = code == SQLITE_OK ? ica_database_run(database, settings, err)
                                               : ica_database_error(database, err);
    int64_t version = status ? 0 : read_number(cache, "PRAGMA user_version");
    if (!status && version != 0 && version != VERSION) {
        return ica_error_set(err, ICA_ECORRUPT, "The cache has an unsupported format version.");
    }
    if (!status && version == 0) {
        status = ica_database_run(database, schema, err);
    }
    for (size_t i = 0; i < N_STATEMENTS && !status; i++) {
        code = sqlite3_prepare_v2(database->handle, questions[i], -1, &cache->statements[i], NULL);
        status = code == SQLITE_OK ? ICA_OK : ica_database_error(database, err);
    }
    return status;
}

/* Only the owner may read the cache, since it reveals the photos' content. */
static void make_file(const char *path)
{
    int fd = open(path, O_CREAT | O_EXCL | O_RDWR | O_CLOEXEC, 0600);
    if (fd >= 0) {
        (void)close(fd);
    }
}

static const struct ica_feature_cache_ops ops = {
    .find = find, .keep = insert, .flush = flush, .destroy = destroy};

enum ica_status ica_sqlite_feature_cache_open(struct ica_feature_cache **out, const char *path,
                                              uint64_t max_bytes,
                                              const char maker[ICA_SHA256_TEXT_SIZE],
                                              struct ica_error *err)
{
    *out = NULL;
    struct feature_cache *cache = calloc(1, sizeof *cache);
    char *copy = ica_text_copy(path);
    if (!cache || !copy || pthread_mutex_init(&cache->mutex, NULL)) {
        free(copy);
        free(cache);
        return ica_error_nomem(err, "the image cache");
    }
    cache->base.ops = &ops;
    memcpy(cache->base.maker, maker, sizeof cache->base.maker);
    cache->shelf.read = read_miniature;
    cache->database.path = copy;
    cache->database.driver = &ica_sqlite_driver;
    cache->database.schema = &words;
    cache->max_bytes = max_bytes;
    make_file(path);
    enum ica_status status = open_database(cache, err);
    if (status == ICA_ECORRUPT) {
        close_database(cache);
        remove_files(path);
        make_file(path);
        status = open_database(cache, err);
    }
    if (status) {
        destroy(&cache->base);
        return status;
    }
    ica_locked_file_add(&cache->locked, path);
    *out = &cache->base;
    return ICA_OK;
}
