/* SPDX-License-Identifier: Apache-2.0 */
/* Stores annotations. An analyser is on while it has a row in `embedding_passes`. An analysed image
 * has an empty row in `vectors`, which owns its annotations, so the triggers of the embedding queue
 * serve analysers unchanged. In all statements, ?1 is the collection and ?2 the analyser's name.
 * The text of an image is also stored folded, as `words`, so that the full-text indexes of both
 * databases ignore case and accents exactly as the rest of the search does. */
#include "adapters/stores/sql/collections/store_parts.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/vector_rows.h"
#include "domain/search/folded_text.h"

#define MAX_DIM     2048
#define OF_ANALYSER " model IN " ICA_SQL_ANALYSER("?2")
#define OF_PASS     " WHERE collection = ?1 AND" OF_ANALYSER
#define OF_IMAGE                                                                                   \
    OF_ANALYSER " AND image = (SELECT id FROM images WHERE collection = ?1 AND number = ?3)"

#define AS_ANALYSIS(analysis)                                                                      \
    ICA_AS_TEXT((analysis).collection), ICA_AS_TEXT((analysis).analyser->name)

static struct ica_sql_pool *pool_of(struct ica_annotation_store *self)
{
    return ((struct ica_sql_annotation_store *)self)->pool;
}

/* ---- Reading ---- */

enum ica_status ica_sql_analysis_state(const struct ica_database *database, const char *id,
                                       const char *analyser, enum ica_analysis_state *out,
                                       struct ica_error *err)
{
    const struct ica_sql sql = {"SELECT is_shared, is_selective FROM embedding_passes" OF_PASS,
                                {ICA_AS_TEXT(id), ICA_AS_TEXT(analyser)}};
    struct ica_cursor pass = ica_cursor_open(database, &sql, err);
    bool is_on = ica_cursor_next(&pass);
    *out = !is_on                        ? ICA_ANALYSIS_OFF
           : ica_column_int(pass.row, 1) ? ICA_ANALYSIS_SELECTIVE
           : ica_column_int(pass.row, 0) ? ICA_ANALYSIS_SHARED
                                         : ICA_ANALYSIS_PRIVATE;
    return ica_cursor_close(&pass);
}

static enum ica_status visit_row(const struct ica_cursor *rows, ica_visit_stored_annotation *visit,
                                 void *context)
{
    struct ica_statement *row = rows->row;
    float vector[MAX_DIM];
    size_t size = ica_column_size(row, 9);
    struct ica_stored_annotation stored = {
        .id = ica_annotation_id(ica_column_int64(row, 0), (size_t)ica_column_int(row, 1)),
        .cluster = ica_column_int64(row, 2),
        .annotation = {.time_ms = ica_column_int64(row, 4),
                       .text = ica_row_text(row, 5),
                       .score = (float)ica_column_double(row, 6),
                       .dim = size / sizeof *vector},
        .taken_at = ica_row_text(row, 7),
        .is_hidden = ica_column_int(row, 8) != 0,
        .is_former = ica_column_int(row, 10) != 0};
    if (size > sizeof vector ||
        !ica_column_copy(row, 3, &stored.annotation.box, sizeof(struct ica_box))) {
        return ica_collection_damaged(rows->database, rows->err);
    }
    stored.annotation.vector = size ? memcpy(vector, ica_column_blob(row, 9), size) : NULL;
    return visit(context, &stored, rows->err);
}

/* clang-format off */
#define SELECT_ANNOTATIONS(dialect)                                                                \
    "SELECT number, cell, cluster, box, time_ms, text, score, taken_at,"                           \
    "  is_gone OR" ICA_SQL_IS_HIDDEN ", CASE WHEN ?5 THEN vector END,"                             \
    "  model IN " ICA_SQL_FORMER_FACES " FROM images"                                              \
    ICA_SQL_JOIN(dialect, "annotations", "a", "a.image = images.id AND" OF_ANALYSER)               \
    " WHERE collection = ?1 AND number BETWEEN ?3 AND ?4 ORDER BY number, cell"
/* clang-format on */

enum ica_status ica_sql_annotations(const struct ica_database *database, const char *id,
                                    const struct ica_annotation_query *query,
                                    ica_visit_stored_annotation *visit, void *context,
                                    struct ica_error *err)
{
    const struct ica_sql sql = {
        ICA_SQL_FOR(database, SELECT_ANNOTATIONS),
        {ICA_AS_TEXT(id), ICA_AS_TEXT(query->analyser), ICA_AS_INT(query->image),
         ICA_AS_INT(query->image ? query->image : INT64_MAX), ICA_AS_BOOL(query->with_vectors)}};
    struct ica_cursor rows = ica_cursor_stream(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        rows.status = visit_row(&rows, visit, context);
    }
    return ica_cursor_close(&rows);
}

/* Whether the index has the phrase's words as they are. It splits "1,043" in two, and has a whole
 * run of Chinese characters as one word. */
static bool is_indexed(const char *phrase)
{
    for (struct ica_text_word word; ica_text_next_word(&phrase, &word);) {
        if (isdigit((unsigned char)*word.folded) || ica_text_is_unspaced(word.folded)) {
            return false;
        }
    }
    return true;
}

#define SELECT_TEXTS "SELECT number, text FROM annotations JOIN images ON images.id = image"
#define OF_TEXTS     " WHERE collection = ?1 AND words <> '' AND "

/* Folded words have no punctuation, so they cannot be taken for the syntax of a pattern. */
enum ica_status ica_sql_find_phrase(const struct ica_database *database, const char *id,
                                    const char *phrase, bool may_be_start, ica_visit_text *visit,
                                    void *context, struct ica_error *err)
{
    const char *sql =
        is_indexed(phrase)
            ? ica_database_choose(
                  database,
                  "SELECT number, text FROM word_index"
                  " CROSS JOIN images ON images.id = word_index.rowid"
                  " CROSS JOIN annotations a ON a.image = images.id AND a.words <> ''"
                  " WHERE collection = ?1 AND word_index MATCH '\"' || ?3 || '\"' || ?4",
                  SELECT_TEXTS OF_TEXTS
                  "to_tsvector('simple', words) @@"
                  " to_tsquery('simple', replace(?3, ' ', ' <-> ') || replace(?4, '*', ':*'))")
            : SELECT_TEXTS OF_TEXTS
            "replace(words, ' ', '') LIKE '%' || replace(?3, ' ', '') || '%'";
    const struct ica_sql select = {sql,
                                   {ICA_AS_TEXT(id), ICA_AS_TEXT(ICA_TEXT_ANALYSER),
                                    ICA_AS_TEXT(phrase), ICA_AS_TEXT(may_be_start ? "*" : "")}};
    struct ica_cursor rows = ica_cursor_stream(database, &select, err);
    while (ica_cursor_next(&rows)) {
        rows.status = visit(context, ica_column_int64(rows.row, 0), ica_row_text(rows.row, 1), err);
    }
    return ica_cursor_close(&rows);
}

static enum ica_status find_ungrouped(struct ica_annotation_store *self,
                                      const struct ica_analyser *analyser,
                                      char id[ICA_COLLECTION_ID_SIZE], struct ica_error *err)
{
    static const char sql[] =
        "SELECT (SELECT collection FROM images WHERE id = image) FROM annotations"
        " WHERE cluster = 0 AND" OF_ANALYSER " LIMIT 1";
    struct ica_cursor rows = ica_pool_cursor(
        pool_of(self), ICA_SQL(sql, ICA_AS_TEXT(""), ICA_AS_TEXT(analyser->name)), err);
    id[0] = 0;
    if (ica_cursor_next(&rows)) {
        ica_row_copy_text(rows.row, 0, id, ICA_COLLECTION_ID_SIZE);
    }
    return ica_cursor_close(&rows);
}

/* ---- Writing ---- */

struct write {
    struct ica_analysis analysis;
    enum ica_analysis_state state;
    int64_t revision;
    const struct ica_analysed_image *images;
    const struct ica_stored_annotation *changed;
    size_t n;
};

/* Run a statement with the further parameters ?3 and ?4. */
static enum ica_status run(const struct ica_database *database, const struct write *write,
                           const char *sql, int64_t number, const char *text, struct ica_error *err)
{
    return ica_sql_execute(
        database, ICA_SQL(sql, AS_ANALYSIS(write->analysis), ICA_AS_INT(number), ICA_AS_TEXT(text)),
        err);
}

/* Announce a change that conflicts with no edit. This also locks the collection. */
#define NEXT_REVISION                                                                              \
    "UPDATE collections SET revision = revision + 1,"                                              \
    " n_text_revisions = n_text_revisions + 1 WHERE id = ?1"

static_assert(ICA_ANALYSIS_SHARED == 2 && ICA_ANALYSIS_SELECTIVE == 3, "write_state() has these");

static enum ica_status run_all(const struct ica_database *database, const struct write *write,
                               const char *const *sql, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (; *sql && !status; sql++) {
        status = run(database, write, *sql, write->state, write->analysis.analyser->version, err);
    }
    return status;
}

static enum ica_status write_state(const struct ica_database *database, void *context,
                                   struct ica_error *err)
{
    static const char *const on[] = {
        (NEXT_REVISION),
        ("INSERT INTO models (name, version, weights_sha256) VALUES (?2, ?4, '')"
         " ON CONFLICT DO NOTHING"),
        ("INSERT INTO embedding_passes (collection, model, is_shared, is_selective)"
         " SELECT ?1, id, ?3 >= 2, ?3 = 3"
         " FROM models WHERE name = ?2 AND version = ?4 AND weights_sha256 = ''"
         " ON CONFLICT (collection, model) DO UPDATE"
         " SET is_shared = excluded.is_shared, is_selective = excluded.is_selective"),
        NULL};
    static const char *const off[] = {
        "UPDATE collections SET revision = revision + 1, n_text_revisions = 0 WHERE id = ?1",
        ("DELETE FROM embedding_passes" OF_PASS),
        ("DELETE FROM embedding_queue" OF_PASS),
        ("DELETE FROM vectors WHERE image IN (SELECT id FROM images WHERE collection = ?1)"
         " AND" OF_ANALYSER),
        ("DELETE FROM decisions WHERE collection = ?1 AND kind LIKE 'person-%'"
         " AND ?2 = '" ICA_FACES "'"),
        NULL};
    /* The new pass that follows enqueues the images that were skipped. */
    static const char *const forget_skipped[] = {
        (NEXT_REVISION), ("DELETE FROM embedding_passes" OF_PASS),
        ("DELETE FROM embedding_queue" OF_PASS),
        ("DELETE FROM vectors WHERE image IN (SELECT id FROM images WHERE collection = ?1)"
         " AND NOT EXISTS (SELECT 1 FROM annotations a"
         "  WHERE a.image = vectors.image AND a.model = vectors.model) AND" OF_ANALYSER),
        NULL};
    const struct write *write = context;
    enum ica_analysis_state before = ICA_ANALYSIS_OFF;
    /* Lock the collection, which may have been deleted while the analyser was prepared. */
    enum ica_status status = run(
        database, write, "UPDATE collections SET revision = revision WHERE id = ?1", 0, "", err);
    if (!status && ica_database_changes(database) == 0) {
        return ica_error_set(err, ICA_ENOTFOUND, "Collection %.16s not found.",
                             write->analysis.collection);
    }
    status = status ? status
                    : ica_sql_analysis_state(database, write->analysis.collection,
                                             write->analysis.analyser->name, &before, err);
    if (!status && before == ICA_ANALYSIS_SELECTIVE && write->state == ICA_ANALYSIS_SHARED) {
        status = run_all(database, write, forget_skipped, err);
    }
    status = status ? status : run_all(database, write, write->state ? on : off, err);
    return status || write->state || ica_database_dialect(database) != ICA_SQL_SQLITE
               ? status
               : ica_database_run(database, ICA_SQLITE_PURGE_WORDS, err);
}

static enum ica_status set_state(struct ica_annotation_store *self, struct ica_analysis analysis,
                                 enum ica_analysis_state state, struct ica_error *err)
{
    enum ica_status status =
        ica_pool_write(pool_of(self), write_state, &(struct write){analysis, .state = state}, err);
    if (status || state != ICA_ANALYSIS_OFF) {
        return status;
    }
    /* SQLite has overwritten the deleted rows, but its log still holds the old pages. */
    const struct ica_database *database = NULL;
    status = ica_pool_take(pool_of(self), ICA_CONNECTION_WRITE, &database, err);
    if (!status && ica_database_dialect(database) == ICA_SQL_SQLITE) {
        status = ica_database_run(database, "PRAGMA wal_checkpoint(TRUNCATE)", err);
    }
    return ica_pool_give_back(pool_of(self), database, status);
}

/* The column `words`, to be freed: empty unless the analyser reads text. NULL if memory is short.
 */
static char *fold_words(const struct ica_analyser *analyser, const char *text)
{
    /* Folding adds spaces, and makes three letters of a Korean syllable. */
    size_t size = strcmp(analyser->name, ICA_TEXT_ANALYSER) == 0 ? 4 * strlen(text) + 1 : 1;
    char *words = malloc(size);
    if (words) {
        (void)ica_text_fold(text, words, size);
    }
    return words;
}

static enum ica_status mark_taken(void *context, const struct ica_stored_annotation *stored,
                                  struct ica_error *err)
{
    bool *is_taken = context;
    (void)err;
    is_taken[(uint64_t)stored->id % ICA_ANNOTATION_CELLS] = true;
    return ICA_OK;
}

/* Take the first free cell from `wanted` on; -1 if there is none. */
static int64_t take_cell(bool is_taken[ICA_ANNOTATION_CELLS], size_t wanted)
{
    for (size_t i = 0; i < ICA_ANNOTATION_CELLS; i++) {
        size_t cell = (wanted + i) % ICA_ANNOTATION_CELLS;
        if (!is_taken[cell]) {
            is_taken[cell] = true;
            return (int64_t)cell;
        }
    }
    return -1;
}

static enum ica_status write_images(const struct ica_database *database, void *context,
                                    struct ica_error *err)
{
    static const char add[] =
        "INSERT INTO annotations (image, model, cell, box, time_ms, text, score, vector, words)"
        " SELECT image, model, ?4, ?5, ?6, ?7, ?8, ?9, ?10 FROM vectors WHERE" OF_IMAGE
        " AND ?4 >= 0 AND model NOT IN " ICA_SQL_FORMER_FACES;
#define MARK(empty)                                                                                \
    "INSERT INTO vectors (image, model, n_numbers, vector) SELECT image, model, 0, " empty         \
    " FROM embedding_queue WHERE (SELECT sha256 FROM images WHERE id = image) = ?4 AND" OF_IMAGE
    const char *mark = ica_database_choose(database, MARK("x''"), MARK("''::bytea"));
#undef MARK
    const char *lock = ica_database_choose(
        database, "SELECT 1", "SELECT 1 FROM collections WHERE id = ?1 FOR NO KEY UPDATE");
    const struct write *write = context;
    struct ica_statement *statement = NULL;
    enum ica_status status = run(database, write, lock, 0, "", err);
    status = status ? status
                    : ica_sql_prepare(database, ICA_SQL(add, AS_ANALYSIS(write->analysis)),
                                      &statement, err);
    for (size_t i = 0; i < write->n && !status; i++) {
        const struct ica_analysed_image *image = &write->images[i];
        status = run(database, write, mark, image->number, image->sha256, err);
        size_t n = !status && ica_database_changes(database) > 0 ? image->annotations.n : 0;
        bool is_taken[ICA_ANNOTATION_CELLS] = {0};
        if (n > 0) {
            const struct ica_annotation_query former = {write->analysis.analyser->name,
                                                        .image = image->number};
            status = ica_sql_annotations(database, write->analysis.collection, &former, mark_taken,
                                         is_taken, err);
        }
        for (size_t k = 0; k < n && !status; k++) {
            const struct ica_annotation *one = &image->annotations.items[k].annotation;
            char *words = fold_words(write->analysis.analyser, one->text);
            int64_t cell = take_cell(is_taken, image->annotations.items[k].cell);
            ICA_BIND(statement, 3, ICA_AS_INT(image->number), ICA_AS_INT(cell),
                     ICA_AS_BLOB(&one->box, sizeof one->box), ICA_AS_INT(one->time_ms),
                     ICA_AS_TEXT(one->text), ICA_AS_DOUBLE((double)one->score),
                     ICA_AS_BLOB(one->vector, one->dim * sizeof *one->vector), ICA_AS_TEXT(words));
            status = words ? ica_database_enqueue(database, statement, err)
                           : ica_error_nomem(err, "the text of an image");
            free(words);
        }
    }
    ica_statement_free(statement);
    return status;
}

static enum ica_status put(struct ica_annotation_store *self, struct ica_analysis analysis,
                           const struct ica_analysed_image images[], size_t n,
                           struct ica_error *err)
{
    return ica_pool_write(pool_of(self), write_images,
                          &(struct write){analysis, .images = images, .n = n}, err);
}

/* Run a statement for each changed annotation that has `same_as`, or for each that has not. */
static enum ica_status run_for_changed(const struct ica_database *database,
                                       const struct write *write, const char *sql, bool has_same,
                                       struct ica_error *err)
{
    struct ica_cursor rows =
        ica_cursor_open(database, ICA_SQL(sql, AS_ANALYSIS(write->analysis)), err);
    for (size_t i = 0; i < write->n; i++) {
        const struct ica_stored_annotation *one = &write->changed[i];
        if ((one->same_as != 0) == has_same) {
            ICA_ENQUEUE(&rows, 3, ICA_AS_INT(ica_annotation_image(one->id)),
                        ICA_AS_INT(one->id % ICA_ANNOTATION_CELLS), ICA_AS_INT(one->cluster),
                        ICA_AS_TEXT(one->annotation.text),
                        ICA_AS_INT(one->same_as % ICA_ANNOTATION_CELLS));
        }
    }
    return ica_cursor_close(&rows);
}

static enum ica_status write_clusters(const struct ica_database *database, void *context,
                                      struct ica_error *err)
{
#define OF_CELL " WHERE cell = ?4 AND" OF_IMAGE
    static const char set[] = "UPDATE annotations SET cluster = ?5, text = ?6" OF_CELL;
    /* The face keeps its first vector, so that a series of edits cannot drift to another face. */
    static const char restore[] =
        "UPDATE annotations AS a SET model = b.model, box = b.box, time_ms = b.time_ms,"
        " score = b.score FROM (SELECT * FROM annotations" OF_CELL ") b"
        " WHERE a.image = b.image AND a.cell = ?7 AND a.model = " ICA_SQL_FORMER_FACES;
    static const char drop[] = "DELETE FROM annotations" OF_CELL;
#undef OF_CELL
    const struct write *write = context;
    enum ica_status status =
        run(database, write, NEXT_REVISION " AND revision = ?3", write->revision, "", err);
    if (!status && ica_database_changes(database) == 0) {
        return ica_error_set(err, ICA_ECONFLICT, "The collection has changed meanwhile.");
    }
    status = status ? status : run_for_changed(database, write, set, false, err);
    status = status ? status : run_for_changed(database, write, restore, true, err);
    return status ? status : run_for_changed(database, write, drop, true, err);
}

static enum ica_status assign(struct ica_annotation_store *self, struct ica_analysis analysis,
                              int64_t revision, const struct ica_stored_annotation changed[],
                              size_t n, struct ica_error *err)
{
    struct write write = {analysis, .revision = revision, .changed = changed, .n = n};
    return ica_pool_write(pool_of(self), write_clusters, &write, err);
}

void ica_sql_annotation_store_init(struct ica_sql_annotation_store *store,
                                   struct ica_sql_pool *pool)
{
    static const struct ica_annotation_store_ops ops = {
        .set_state = set_state, .put = put, .assign = assign, .find_ungrouped = find_ungrouped};
    *store = (struct ica_sql_annotation_store){.base = {&ops}, .pool = pool};
}
