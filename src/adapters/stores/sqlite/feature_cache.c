/* SPDX-License-Identifier: Apache-2.0 */
/* The feature cache in a SQLite file.
 *
 * A row holds an embedding, or a file's facts in their in-memory layout. The miniature (a tiny copy
 * for comparing near-duplicates) is most of the latter, and is read only on demand.
 *
 * Rows are buffered and written in batches, so that no process keeps the file locked while it
 * works. If another process keeps it locked nevertheless, batches are dropped with a warning. */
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
#include "base/deadline.h"
#include "base/file_io.h"
#include "base/locked_files.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/image/format.h"
#include "support/sql/rows.h"

#define VERSION     2
#define MAX_PENDING 64
#define MAX_TOUCHES 256 /* between two checkpoints */
#define KEEP_SHARE  0.9 /* eviction shrinks the cache to this share of its limit */
#define DAY_S       86400
#define RETRY_MS    10

/* The first two pragmas take the write lock, so they run only for a new file. */
static const char schema[] =
    "PRAGMA auto_vacuum = INCREMENTAL;"
    "PRAGMA journal_mode = WAL;"
    "CREATE TABLE IF NOT EXISTS entries ("
    "  id INTEGER PRIMARY KEY AUTOINCREMENT," /* never reused: runs hold on to ids */
    "  key TEXT NOT NULL UNIQUE,"
    "  day INTEGER NOT NULL,"     /* day of last use, plus the key's bonus */
    "  is_lent INTEGER NOT NULL," /* a run got the miniature's id on that day */
    "  size INTEGER NOT NULL,"
    "  checksum INTEGER NOT NULL,"
    "  content BLOB NOT NULL,"
    "  miniature_checksum INTEGER NOT NULL,"
    "  miniature BLOB NOT NULL);"
    "CREATE INDEX IF NOT EXISTS eviction_order ON entries (day, id DESC, is_lent, size);"
    "PRAGMA user_version = 2;";

static const struct ica_schema words = {.what = "cache", .option = "--cache-dir"};

enum statement_id { FIND, READ_MINIATURE, INSERT, TOUCH, N_STATEMENTS };

static const char *const questions[N_STATEMENTS] = {
    [FIND] = "SELECT id, day, checksum, content, is_lent FROM entries WHERE key = ?1",
    [READ_MINIATURE] = "SELECT miniature_checksum, miniature FROM entries WHERE id = ?1",
    /* A row whose miniature stays the same keeps its id, which runs may hold. */
    [INSERT] = "INSERT OR REPLACE INTO entries"
               " (id, key, day, checksum, content, miniature_checksum, miniature, is_lent, size)"
               " SELECT id, ?1, ?2, ?3, ?4, ?5, ?6, ifnull(is_lent, 0), length(?4) + length(?6)"
               " FROM (SELECT 1) LEFT JOIN entries ON key = ?1 AND miniature = ?6"
               " AND length(?6) > 0",
    [TOUCH] = "UPDATE entries SET day = ?2, is_lent = ?3 WHERE id = ?1",
};

/* The content of a row of facts; the notes follow, if any. */
struct row_header {
    struct ica_image_features features; /* without pointers */
    char format[16];
};

struct row {
    struct ica_feature_key key;
    uint8_t *content; /* owned; the samples of the miniature follow */
    size_t size;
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
    size_t n_touches;
    bool is_damaged;
    bool has_warned;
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

/* Lock the cache until end_lookup(). Returns the content of the key's row if it is intact, and
 * records its use; the day is precise enough. */
static const uint8_t *begin_lookup(struct feature_cache *cache, const struct ica_feature_key *key,
                                   bool lends, size_t *size)
{
    (void)pthread_mutex_lock(&cache->mutex);
    sqlite3_stmt *row = cache->statements[FIND];
    sqlite3_stmt *touch = cache->statements[TOUCH];
    int64_t day = today() + key->bonus_days;
    (void)sqlite3_bind_text(row, 1, key->text, -1, SQLITE_STATIC);
    if (!step_query(cache, FIND)) {
        return NULL;
    }
    if (sqlite3_column_int64(row, 1) != day || sqlite3_column_int(row, 4) != lends) {
        (void)sqlite3_bind_int64(touch, 1, sqlite3_column_int64(row, 0));
        (void)sqlite3_bind_int64(touch, 2, day);
        (void)sqlite3_bind_int(touch, 3, lends);
        (void)step_query(cache, TOUCH);
        (void)sqlite3_reset(touch);
        cache->n_touches++;
    }
    *size = (size_t)sqlite3_column_bytes(row, 3);
    return verified_column(row, 3, (uint32_t)sqlite3_column_int64(row, 2), *size);
}

/* A row's use is recorded while the row is being read, when SQLite cannot checkpoint by itself. Its
 * log would grow with each lookup, and slow down the next. */
static void end_lookup(struct feature_cache *cache)
{
    (void)sqlite3_reset(cache->statements[FIND]);
    if (cache->n_touches >= MAX_TOUCHES) {
        cache->n_touches = 0;
        (void)sqlite3_wal_checkpoint(cache->database.handle, NULL);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
}

static bool find_facts(struct ica_feature_cache *self, const struct ica_feature_key *key,
                       struct ica_image_features *out)
{
    struct feature_cache *cache = (struct feature_cache *)self;
    struct row_header header;
    size_t size = 0;
    const uint8_t *bytes = begin_lookup(cache, key, true, &size);
    bool found = bytes && size >= sizeof header;
    if (found) {
        memcpy(&header, bytes, sizeof header);
        const struct ica_format *format = ica_format_find(header.format);
        *out = header.features;
        out->info.format = format ? format->name : ""; /* the table's string outlives the row */
        out->notes =
            size > sizeof header ? ica_text_copy((const char *)bytes + sizeof header) : NULL;
        out->miniature.shelf = &cache->shelf;
        out->miniature.place = (uint64_t)sqlite3_column_int64(cache->statements[FIND], 0);
    }
    end_lookup(cache);
    return found;
}

static bool find_bytes(struct ica_feature_cache *self, const struct ica_feature_key *key,
                       size_t wanted_size, void *out)
{
    struct feature_cache *cache = (struct feature_cache *)self;
    size_t size = 0;
    const uint8_t *bytes = begin_lookup(cache, key, false, &size);
    bool found = bytes && size == wanted_size;
    if (found) {
        memcpy(out, bytes, size);
    }
    end_lookup(cache);
    return found;
}

static bool find_vector(struct ica_feature_cache *self, const struct ica_feature_key *key, size_t n,
                        float out[])
{
    return find_bytes(self, key, n * sizeof *out, out);
}

static bool find_hash(struct ica_feature_cache *self, const struct ica_feature_key *key,
                      char out[ICA_SHA256_TEXT_SIZE])
{
    return find_bytes(self, key, ICA_SHA256_TEXT_SIZE, out);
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
    const uint8_t *samples = row->content + row->size;
    (void)sqlite3_bind_text(statement, 1, row->key.text, -1, SQLITE_STATIC);
    (void)sqlite3_bind_int64(statement, 2, today() + row->key.bonus_days);
    (void)sqlite3_bind_int64(statement, 3, checksum(row->content, row->size));
    (void)sqlite3_bind_blob64(statement, 4, row->content, row->size, SQLITE_STATIC);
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

/* Among rows of one day the newest go first, so that a set that is larger than the cache finds its
 * first part again. Rows that were lent today stay: a run may still read their miniatures. */
static void evict_if_full(struct feature_cache *cache)
{
    double pages = (double)read_number(cache, "PRAGMA page_count") -
                   (double)read_number(cache, "PRAGMA freelist_count");
    double bytes = pages * (double)read_number(cache, "PRAGMA page_size");
    int64_t excess = (int64_t)(bytes - KEEP_SHARE * (double)cache->max_bytes);
    const struct ica_sql evict = {
        "DELETE FROM entries WHERE id IN (SELECT id FROM"
        " (SELECT id, sum(size) OVER (ORDER BY day, id DESC) - size AS freed FROM entries"
        " WHERE day < ?1 OR NOT is_lent) WHERE freed < ?2)",
        {ICA_AS_INT(today()), ICA_AS_INT(excess)}};
    if (bytes > (double)cache->max_bytes && !ica_sql_execute(&cache->database, &evict, NULL)) {
        (void)!ica_database_run(&cache->database, "PRAGMA incremental_vacuum", NULL);
    }
}

/* Once a wait for the lock was in vain, there is none until the lock has been free again. */
static bool begin_writing(struct feature_cache *cache)
{
    struct ica_error error = {0};
    bool has_begun = !ica_database_begin(&cache->database, &error);
    (void)sqlite3_busy_timeout(cache->database.handle, has_begun ? ICA_BUSY_TIMEOUT_MS : 0);
    if (!has_begun && !cache->has_warned) {
        cache->has_warned = true;
        ica_log(ICA_LOG_WARNING, "cache", "New embeddings are not kept. %s", error.text);
    }
    return has_begun;
}

/* Call with the mutex held. */
static void write_pending(struct feature_cache *cache)
{
    bool may_write = cache->n_pending > 0 && begin_writing(cache);
    for (size_t i = 0; i < cache->n_pending; i++) {
        if (may_write) {
            write_row(cache, &cache->pending[i]);
        }
        free(cache->pending[i].content);
    }
    cache->n_pending = 0;
    if (may_write) {
        evict_if_full(cache);
        (void)!ica_database_end(&cache->database, ICA_OK, NULL);
    }
}

/* Serialise an image's features into one allocation. False if out of memory. */
static bool pack(struct row *row, const struct ica_image_features *features)
{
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
    row->size = sizeof header + n_notes;
    row->n_samples = ica_miniature_size(&features->miniature);
    row->content = malloc(row->size + row->n_samples);
    if (!row->content) {
        return false;
    }
    memcpy(row->content, &header, sizeof header);
    if (n_notes) {
        memcpy(row->content + sizeof header, features->notes, n_notes);
    }
    if (row->n_samples) {
        memcpy(row->content + row->size, features->miniature.samples, row->n_samples);
    }
    return true;
}

static void insert(struct feature_cache *cache, struct row row)
{
    (void)pthread_mutex_lock(&cache->mutex);
    cache->pending[cache->n_pending++] = row;
    if (cache->n_pending == MAX_PENDING) {
        write_pending(cache);
    }
    (void)pthread_mutex_unlock(&cache->mutex);
}

static void keep_facts(struct ica_feature_cache *self, const struct ica_feature_key *key,
                       const struct ica_image_features *features)
{
    struct row row = {.key = *key};
    if (pack(&row, features)) {
        insert((struct feature_cache *)self, row);
    }
}

static void keep_bytes(struct ica_feature_cache *self, const struct ica_feature_key *key,
                       size_t size, const void *bytes)
{
    const struct row row = {.key = *key, .content = malloc(size), .size = size};
    if (row.content) {
        memcpy(row.content, bytes, size);
        insert((struct feature_cache *)self, row);
    }
}

static void keep_vector(struct ica_feature_cache *self, const struct ica_feature_key *key, size_t n,
                        const float vector[])
{
    keep_bytes(self, key, n * sizeof *vector, vector);
}

static void keep_hash(struct ica_feature_cache *self, const struct ica_feature_key *key,
                      const char sha256[ICA_SHA256_TEXT_SIZE])
{
    keep_bytes(self, key, ICA_SHA256_TEXT_SIZE, sha256);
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

/* SQLite does not wait by itself where two processes change the journal of one new file. */
static enum ica_status make_tables(struct feature_cache *cache, struct ica_error *err)
{
    const struct ica_database *database = &cache->database;
    const double end_s = ica_now_s() + ICA_BUSY_TIMEOUT_MS / 1e3;
    for (;;) {
        int64_t version = 0;
        enum ica_status status = ica_database_run(database, "PRAGMA synchronous = OFF", err);
        status =
            status ? status
                   : ica_sql_number(database, ICA_PLAIN_SQL("PRAGMA user_version"), &version, err);
        if (!status && version != VERSION) {
            status = version == 0 ? ica_database_run(database, schema, err)
                                  : ica_error_set(err, ICA_ECORRUPT,
                                                  "The cache has an unsupported format version.");
        }
        if (status != ICA_EBUSY || ica_now_s() > end_s) {
            return status;
        }
        (void)sqlite3_sleep(RETRY_MS);
    }
}

static enum ica_status open_database(struct feature_cache *cache, struct ica_error *err)
{
    struct ica_database *database = &cache->database;
    int code = ica_sqlite_connect(database, database->path, SQLITE_OPEN_READWRITE, NULL);
    (void)sqlite3_busy_timeout(database->handle, ICA_BUSY_TIMEOUT_MS);
    enum ica_status status =
        code == SQLITE_OK ? make_tables(cache, err) : ica_database_error(database, err);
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
    ica_file_release(fd);
}

static const struct ica_feature_cache_ops ops = {.find_facts = find_facts,
                                                 .keep_facts = keep_facts,
                                                 .find_vector = find_vector,
                                                 .keep_vector = keep_vector,
                                                 .find_hash = find_hash,
                                                 .keep_hash = keep_hash,
                                                 .flush = flush,
                                                 .destroy = destroy};

enum ica_status ica_sqlite_feature_cache_open(struct ica_feature_cache **out, const char *path,
                                              uint64_t max_bytes,
                                              const char build[ICA_SHA256_TEXT_SIZE],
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
    memcpy(cache->base.build, build, sizeof cache->base.build);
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
