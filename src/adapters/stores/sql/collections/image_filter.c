/* SPDX-License-Identifier: Apache-2.0 */
/* Turns an image filter into a SQL query. Users' texts are bound as parameters; only fixed
 * conditions go into the SQL. What SQL cannot test (distances, place names, folded paths, a long
 * list of exceptions) is tested in a first pass over the index. */
#include "adapters/stores/sql/collections/store_parts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "base/memory.h"
#include "base/writer.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/places/photo_place.h"
#include "domain/search/folded_text.h"

#define MAX_SQL_BYTES 4096

#define FROM_ASSIGNMENTS " FROM assignments WHERE collection = ?1 AND grouping = ?2 AND"

/* ---- The statement --------------------------------------------------------------------------- */

static void write_conditions(struct ica_writer *sql, enum ica_sql_dialect dialect,
                             const struct ica_image_filter *filter)
{
    const struct {
        bool applies;
        const char *text;
        const char *postgres; /* NULL: same as `text` */
    } conditions[] = {
        {filter->numbers != NULL, "number = ?5", NULL},
        {filter->group && filter->numbers,
         "(SELECT group_id" FROM_ASSIGNMENTS " image = number) = ?6", NULL},
        /* An array is computed once, however few rows the planner expects. */
        {filter->group && !filter->numbers,
         "number IN (SELECT image" FROM_ASSIGNMENTS " group_id = ?6)",
         "images.id = ANY (ARRAY(SELECT (SELECT id FROM images WHERE collection = ?1"
         " AND number = image)" FROM_ASSIGNMENTS " group_id = ?6 AND image > ?3))"},
        {filter->theme != NULL,
         "(SELECT theme FROM groups g WHERE collection = ?1 AND grouping = ?2"
         " AND g.id = (SELECT group_id" FROM_ASSIGNMENTS " image = number)) = ?19",
         NULL},
        {filter->sha256 != NULL, "images.id IN (SELECT id FROM images WHERE sha256 = ?7)",
         "sha256 = ?7"},
        {filter->colour != NULL, "(colours & ?8) <> 0", NULL},
        {filter->camera != NULL, "camera = ?9", NULL},
        {filter->media == ICA_MEDIA_PHOTO, "duration_ms = 0", NULL},
        {filter->media == ICA_MEDIA_VIDEO, "duration_ms > 0", NULL},
        {filter->min_size_bytes > 0, "size >= ?10", NULL},
        {filter->max_size_bytes != NULL, "size <= ?11", NULL},
        /* The first term selects the index flagged_images. */
        {filter->flags != 0, "flags > 0 AND (flags & ?12) <> 0", NULL},
        {filter->is_unmeasured, "quality IS NULL AND problem IS NULL", NULL},
        {filter->is_visible, "NOT" ICA_SQL_IS_HIDDEN, NULL},
        {filter->awaits != NULL,
         "EXISTS (SELECT 1 FROM embedding_queue q WHERE q.image = images.id"
         " AND model IN " ICA_SQL_ANALYSER("?20") ")",
         NULL},
        {filter->has_problem, "problem IS NOT NULL", NULL},
        {filter->is_embedded, "problem IS NULL AND" ICA_SQL_IS_EMBEDDED, NULL},
        /* The first term spares SQLite the concatenation for most rows. */
        {filter->tag != NULL,
         "instr(tags, ?13) > 0 AND instr(', ' || tags || ',', ', ' || ?13 || ',') > 0",
         "position(', ' || ?13 || ',' IN ', ' || tags || ',') > 0"},
        {filter->folder != NULL && strlen(filter->folder) > (*filter->folder == '/'),
         "substr(path, 1, length(?15)) = ?15 AND substr(path, length(?15) + 1, 1) = ?16", NULL},
        /* A partial date counts as the first day of its period. */
        {filter->taken_from != NULL,
         "taken_at <> '' AND replace(substr(taken_at, 1, 10), ':00', ':01') || substr(taken_at, "
         "11) >= ?17",
         NULL},
        {filter->taken_to != NULL, "taken_at <> '' AND substr(taken_at, 1, length(?18)) <= ?18",
         NULL},
        {filter->near || filter->place, "latitude IS NOT NULL", NULL},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(conditions); i++) {
        bool differs = dialect == ICA_SQL_POSTGRES && conditions[i].postgres;
        if (conditions[i].applies) {
            ica_write(sql, " AND %s", differs ? conditions[i].postgres : conditions[i].text);
        }
    }
}

bool ica_image_filter_is_empty(const struct ica_image_filter *filter)
{
    struct ica_buffer sql = {.max_bytes = MAX_SQL_BYTES};
    struct ica_writer *out = ICA_WRITER(&sql, NULL);
    write_conditions(out, ICA_SQL_SQLITE, filter);
    bool is_empty = !out->status && sql.size == 0;
    ica_buffer_clear(&sql);
    return is_empty && filter->n_except == 0 && !filter->name;
}

static int64_t colour_bit(const char *colour)
{
    for (unsigned i = 0; i < ICA_COLOUR_COUNT && colour; i++) {
        if (strcmp(ica_colour_term_text(i), colour) == 0) {
            return INT64_C(1) << i;
        }
    }
    return 0;
}

/* The start of an ISO date in the form of the column: "2024-05" becomes "2024:05". */
static const char *exif_date(const char *iso, char out[ICA_TAKEN_AT_SIZE])
{
    (void)snprintf(out, ICA_TAKEN_AT_SIZE, "%s", iso ? iso : "");
    for (char *c = out; *c; c++) {
        if (*c == '-' || *c == 'T') {
            *c = *c == '-' ? ':' : ' ';
        }
    }
    return out;
}

static void bind_filter(struct ica_statement *statement, const struct ica_image_filter *filter,
                        char dates[2][ICA_TAKEN_AT_SIZE])
{
    /* Both "2019" and "2019/" match 2019/summer/a.jpg, but not 2019.jpg. */
    size_t n_folder = filter->folder ? strlen(filter->folder) : 0;
    n_folder -= n_folder > 0 && filter->folder[n_folder - 1] == '/';
    /* An empty tag or a comma-separated list matches no image. */
    bool is_tag = filter->tag && *filter->tag && !strchr(filter->tag, ',');

    ica_bind_int(statement, 6, filter->group ? *filter->group : 0);
    ica_bind_text(statement, 7, filter->sha256);
    ica_bind_int(statement, 8, colour_bit(filter->colour));
    ica_bind_text(statement, 9, filter->camera);
    ica_bind_int(statement, 10, (int64_t)filter->min_size_bytes);
    ica_bind_int(statement, 11, filter->max_size_bytes ? (int64_t)*filter->max_size_bytes : 0);
    ica_bind_int(statement, 12, filter->flags);
    ica_bind_text(statement, 13, is_tag ? filter->tag : NULL);
    ica_bind_blob(statement, 15, filter->folder, n_folder);
    ica_bind_bytes(statement, 16, "/");
    ica_bind_text(statement, 17, exif_date(filter->taken_from, dates[0]));
    ica_bind_text(statement, 18, exif_date(filter->taken_to, dates[1]));
    ica_bind_text(statement, 19, filter->theme);
    ica_bind_text(statement, 20, filter->awaits);
}

struct page {
    ica_visit_row *visit;
    void *context;
    size_t remaining;
    bool is_full; /* the lookups were cancelled because the page is full */
};

static enum ica_status visit_row(void *context, struct ica_statement *row, struct ica_error *err)
{
    struct page *page = context;
    if (page->remaining == 0) {
        page->is_full = true;
        return ICA_ECANCELLED;
    }
    page->remaining--;
    return page->visit(page->context, row, err);
}

/* One lookup for each number: a list may be longer than SQL allows. */
static enum ica_status visit_numbers(const struct ica_lookup *lookup,
                                     const struct ica_image_filter *filter, struct page *page,
                                     struct ica_error *err)
{
    int64_t *numbers = ica_array_new(filter->n_numbers, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "a list of images");
    }
    memcpy(numbers, filter->numbers, filter->n_numbers * sizeof *numbers);
    size_t n = ica_numbers_sort_unique(numbers, filter->n_numbers);
    enum ica_status status = ica_lookup_visit(lookup, numbers, n, visit_row, page, err);
    free(numbers);
    return page->is_full ? ICA_OK : status;
}

/* A hash or a group finds its images faster than a scan of the collection. An expression on a
 * column keeps the planner off its index. */
static const char *page_range(const struct ica_database *database,
                              const struct ica_image_filter *filter)
{
    if (filter->numbers || (!filter->sha256 && !filter->group)) {
        return "images.collection = ?1 AND number > ?3";
    }
    return filter->sha256 || ica_database_dialect(database) == ICA_SQL_POSTGRES
               ? "images.collection || '' = ?1 AND +number > ?3"
               : "images.collection = ?1 AND +number > ?3";
}

/* Applies the conditions that SQL can test. */
static enum ica_status run_query(const struct ica_database *database, const char *collection,
                                 const char *select, const struct ica_image_query *query,
                                 ica_visit_row *visit, void *context, struct ica_error *err)
{
    const struct ica_image_filter *filter = &query->filter;
    struct page page = {visit, context, ica_size_min(query->limit, INT64_MAX), false};
    struct ica_lookup lookup = {0};
    char dates[2][ICA_TAKEN_AT_SIZE]; /* bound to the statement */
    struct ica_buffer text = {.max_bytes = MAX_SQL_BYTES};

    struct ica_writer *out = ICA_WRITER(&text, err);
    ica_write(out, "%s WHERE %s AND" ICA_SQL_IS_SHOWN, select, page_range(database, filter));
    write_conditions(out, ica_database_dialect(database), filter);
    ica_write_text(out, " ORDER BY number LIMIT ?4");
    enum ica_status status = out->status;
    if (!status) {
        const struct ica_sql sql = {ica_buffer_text(&text),
                                    {ICA_AS_TEXT(collection), ICA_AS_INT(query->grouping),
                                     ICA_AS_INT(query->after), ICA_AS_INT(page.remaining)}};
        status = filter->numbers ? ica_lookup_prepare(database, &sql, 5, &lookup, err)
                                 : ica_sql_prepare(database, &sql, &lookup.statement, err);
    }
    if (!status) {
        bind_filter(lookup.statement, filter, dates);
        if (query->limit == SIZE_MAX && !filter->numbers) {
            ica_statement_stream(lookup.statement);
        }
        status = filter->numbers ? visit_numbers(&lookup, filter, &page, err)
                                 : ica_rows_visit(database, lookup.statement, visit, context, err);
    }
    ica_statement_free(lookup.statement);
    ica_buffer_clear(&text);
    return status;
}

/* ---- Conditions that SQL cannot test --------------------------------------------------------- */

struct first_pass {
    const struct ica_image_query *query;
    struct ica_place_filter place;
    char name[ICA_MAX_COLLECTION_PATH]; /* folded */
    int64_t *numbers;                   /* the matching images */
    size_t n;
    size_t capacity;
};

static bool has_name(struct ica_statement *row, const char *name)
{
    char path[ICA_MAX_COLLECTION_PATH];
    char folded[ICA_MAX_COLLECTION_PATH] = "";
    if (ica_column_text(row, 3, path, sizeof path)) {
        ica_text_fold_case(path, folded, sizeof folded);
    }
    return strstr(folded, name) != NULL;
}

/* Columns: number, latitude, longitude, path. Returns ICA_ECANCELLED once the page is full. */
static enum ica_status test_image(void *context, struct ica_statement *row, struct ica_error *err)
{
    struct first_pass *pass = context;
    const struct ica_image_filter *filter = &pass->query->filter;
    int64_t number = ica_column_int64(row, 0);
    const struct ica_photo_facts facts = {.has_place = true,
                                          .latitude = ica_column_double(row, 1),
                                          .longitude = ica_column_double(row, 2)};
    if (ica_number_find(filter->except, filter->n_except, number) != SIZE_MAX ||
        (filter->name && !has_name(row, pass->name)) ||
        (filter->near &&
         ica_photo_distance_km(&facts, filter->near[0], filter->near[1]) > ICA_NEAR_KM) ||
        (filter->place &&
         !ica_place_filter_matches(&pass->place, facts.latitude, facts.longitude))) {
        return ICA_OK;
    }
    if (!ICA_RESERVE(pass->numbers, pass->capacity, pass->n + 1)) {
        return ica_error_nomem(err, "a list of images");
    }
    pass->numbers[pass->n++] = number;
    return pass->n < pass->query->limit ? ICA_OK : ICA_ECANCELLED;
}

enum ica_status ica_image_filter_run(const struct ica_database *database, const char *collection,
                                     const char *select, const struct ica_image_query *query,
                                     ica_visit_row *visit, void *context, struct ica_error *err)
{
    const struct ica_image_filter *filter = &query->filter;
    if (!filter->near && !filter->place && !filter->name && filter->n_except == 0) {
        return run_query(database, collection, select, query, visit, context, err);
    }
    struct first_pass pass = {.query = query};
    ica_text_fold_case(filter->name ? filter->name : "", pass.name, sizeof pass.name);
    if (filter->place && !ica_place_filter_init(&pass.place, filter->place)) {
        return ICA_OK;
    }
    struct ica_image_query all = *query;
    all.limit = SIZE_MAX;
    enum ica_status status =
        run_query(database, collection, "SELECT number, latitude, longitude, path FROM images",
                  &all, test_image, &pass, err);
    status = status == ICA_ECANCELLED ? ICA_OK : status;
    if (!status && pass.n > 0) {
        const struct ica_image_query matches = {
            .grouping = query->grouping,
            .filter = {.numbers = pass.numbers, .n_numbers = pass.n},
            .limit = query->limit};
        status = run_query(database, collection, select, &matches, visit, context, err);
    }
    free(pass.numbers);
    return status;
}
