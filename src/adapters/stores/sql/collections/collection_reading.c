/* SPDX-License-Identifier: Apache-2.0 */
/* Reads a collection's rows: images, features, groupings (clusterings), the 2D map and decisions
 * (user edits). A miniature is a tiny copy of an image for comparing near-duplicates, which a
 * "shelf" loads on demand. */
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/sql/collections/collection_database.h"
#include "adapters/stores/sql/collections/vector_rows.h"
#include "base/memory.h"
#include "domain/image/exif.h"

enum ica_status ica_collection_damaged(const struct ica_database *database, struct ica_error *err)
{
    return ica_error_set(err, ICA_ECORRUPT, "The collection store %.200s contains invalid data.",
                         database->path);
}

/* The model has embedded the image. `seen_by`, the last model that did, mostly saves the lookup. */
#define OF_MODEL                                                                                   \
    " ((n_seen = ?5 AND seen_by = " ICA_SQL_MODEL                                                  \
    ") OR EXISTS (SELECT 1 FROM vectors WHERE" ICA_SQL_VECTOR_OF_IMAGE "))"

/* The collection is ?1, and the model, unless it is NULL, ?2 to ?5. */
static struct ica_sql with_model(const char *text, const char *id, const struct ica_model *model)
{
    return model ? (struct ica_sql){text, {ICA_AS_TEXT(id), ICA_AS_MODEL(model)}}
                 : (struct ica_sql){text, {ICA_AS_TEXT(id)}};
}

/* Copy a blob of 64-bit integers, which may be unaligned; `*n` gets their count. NULL if out of
 * memory or the size is not a multiple of 8. */
static int64_t *numbers_at(struct ica_statement *row, int column, size_t *n)
{
    const void *bytes = ica_column_blob(row, column);
    size_t size = ica_column_size(row, column);
    int64_t *numbers = size % sizeof *numbers ? NULL : malloc(size + 1);
    *n = size / sizeof *numbers;
    if (numbers && size) {
        memcpy(numbers, bytes, size);
    }
    return numbers;
}

/* ---- Images ---------------------------------------------------------------------------------- */

static void read_field(struct ica_statement *row, int column, const struct ica_field *field,
                       struct ica_collection_image *image)
{
    switch (field->type) {
    case ICA_FIELD_INTEGER:
    case ICA_FIELD_UNSIGNED:
    case ICA_FIELD_DURATION:
        ica_field_set_integer(field, image, ica_column_int64(row, column));
        break;
    case ICA_FIELD_FLAG:
        *(bool *)ica_field_in(field, image) = ica_column_int(row, column) != 0;
        break;
    case ICA_FIELD_DEGREES:
        image->info.facts.has_place = !ica_column_is_null(row, column);
        *(double *)ica_field_in(field, image) = ica_column_double(row, column);
        break;
    case ICA_FIELD_REAL:
        *(double *)ica_field_in(field, image) = ica_column_double(row, column);
        break;
    case ICA_FIELD_SCORES: {
        const uint8_t *scores = ica_column_blob(row, column);
        if (ica_column_size(row, column) == ICA_N_FAULTS) {
            image->quality = ica_quality_from_bytes(scores);
        }
        break;
    }
    case ICA_FIELD_FAULTS:
        ica_quality_keep_flags(&image->quality, (unsigned)ica_column_int(row, column));
        break;
    default:
        ica_field_set_text(field, image, ica_column_string(row, column));
    }
}

bool ica_collection_read_image(struct ica_statement *row, struct ica_collection_image *out)
{
    int column = 0;
    *out = (struct ica_collection_image){.path = ""};
    for (; ica_image_fields[column].column; column++) {
        read_field(row, column, &ica_image_fields[column], out);
    }
    out->is_hidden = ica_column_int(row, column) != 0;
    out->is_embedded = ica_column_int(row, column + 1) != 0;
    return *out->path && strlen(out->path) < ICA_MAX_COLLECTION_PATH;
}

#define SELECT_IMAGES ICA_SQL_SELECT_IMAGE
#define IN_COLLECTION " FROM images WHERE collection = ?1 ORDER BY number"

static enum ica_status visit_images(const struct ica_database *database, const struct ica_sql *sql,
                                    ica_visit_image *visit, void *context, struct ica_error *err)
{
    struct ica_cursor rows = ica_cursor_stream(database, sql, err);
    while (ica_cursor_next(&rows)) {
        struct ica_collection_image image;
        rows.status = ica_collection_read_image(rows.row, &image)
                          ? visit(context, &image, err)
                          : ica_collection_damaged(database, err);
    }
    return ica_cursor_close(&rows);
}

enum ica_status ica_collection_read_images(const struct ica_database *database, const char *id,
                                           const struct ica_model *model, ica_visit_image *visit,
                                           void *context, struct ica_error *err)
{
    const struct ica_sql sql = with_model(model ? SELECT_IMAGES " AND" OF_MODEL IN_COLLECTION
                                                : SELECT_IMAGES IN_COLLECTION,
                                          id, model);
    return visit_images(database, &sql, visit, context, err);
}

enum ica_status ica_collection_read_hidden(const struct ica_database *database, const char *id,
                                           ica_visit_image *visit, void *context,
                                           struct ica_error *err)
{
    const struct ica_sql sql = {
        SELECT_IMAGES " FROM images WHERE collection = ?1 AND number IN"
                      " (SELECT image FROM hidden_images WHERE collection = ?1) ORDER BY number",
        {ICA_AS_TEXT(id)}};
    return visit_images(database, &sql, visit, context, err);
}

void ica_collection_iso_date(const char *taken_at, char out[ICA_TAKEN_AT_SIZE])
{
    struct ica_image_info info = {0};
    memcpy(info.taken_at, taken_at, strnlen(taken_at, sizeof info.taken_at - 1));
    ica_image_date(&info, out);
}

enum ica_status ica_collection_read_preview(const struct ica_database *database, const char *id,
                                            int64_t image, struct ica_buffer *out,
                                            struct ica_error *err)
{
    const struct ica_sql sql = {"SELECT jpeg FROM previews WHERE image ="
                                " (SELECT id FROM images WHERE collection = ?1 AND number = ?2)",
                                {ICA_AS_TEXT(id), ICA_AS_INT(image)}};
    struct ica_cursor rows = ica_cursor_open(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        const void *bytes = ica_column_blob(rows.row, 0);
        rows.status = ica_buffer_append(out, bytes, ica_column_size(rows.row, 0), err);
    }
    return ica_cursor_close(&rows);
}

/* ---- Features -------------------------------------------------------------------------------- */

struct features_visit {
    const struct ica_model *model;
    const struct ica_miniature_source *shelf;
    ica_visit_features *visit;
    void *context;
    float *numbers;
};

/* Columns: number, id, vector, classes, colours, width, height and colours of the miniature, then
 * sharpness, duration and hash. */
static enum ica_status visit_features(void *context, struct ica_statement *row,
                                      struct ica_error *err)
{
    const struct features_visit *visit = context;
    const struct ica_model *model = visit->model;
    struct ica_image_features features = {
        .sharpness = ica_column_double(row, 8),
        .n_numbers = model->dim + model->n_classes,
        .numbers = visit->numbers,
        .miniature =
            {
                .shelf = visit->shelf,
                .place = (uint64_t)ica_column_int64(row, 1),
                .width = (uint16_t)ica_column_int(row, 5),
                .height = (uint16_t)ica_column_int(row, 6),
                .duration_ms = (uint32_t)ica_column_int64(row, 9),
                .file_hash = ica_sha256_prefix(ica_row_text(row, 10)),
            },
    };
    bool good =
        ica_column_copy(row, 2, visit->numbers, model->dim * sizeof(float)) &&
        ica_column_copy(row, 3, visit->numbers + model->dim, model->n_classes * sizeof(float)) &&
        (model->dim == 0 || ica_column_copy(row, 4, &features.colours, sizeof features.colours));
    if (!ica_column_copy(row, 7, features.miniature.colours, sizeof features.miniature.colours)) {
        features.miniature = (struct ica_miniature){0};
    }
    return good ? visit->visit(visit->context, ica_column_int64(row, 0), &features, err) : ICA_OK;
}

#define MINIATURE_COLUMNS "m.width, m.height, m.colours, sharpness, duration_ms, sha256 FROM images"
/* clang-format off */
#define SELECT_FEATURES(dialect)                                                                   \
    "SELECT number, images.id, vector, classes, l.colours, " MINIATURE_COLUMNS                     \
    ICA_SQL_JOIN(dialect, "vectors", "vectors", ICA_SQL_VECTOR_OF_IMAGE)                           \
    ICA_SQL_JOIN(dialect, "looks", "l", "l.image = images.id AND l.model = vectors.model")         \
    ICA_SQL_LEFT_JOIN(dialect, "miniatures", "m", "m.image = images.id")                           \
    " WHERE collection = ?1"
#define SELECT_MINIATURE(dialect)                                                                  \
    "SELECT number, images.id, NULL, NULL, NULL, " MINIATURE_COLUMNS                               \
    ICA_SQL_JOIN(dialect, "miniatures", "m", "m.image = images.id")                                \
    " WHERE collection = ?1 AND number = ?7"
/* clang-format on */
#define ALL_FEATURES(dialect)      SELECT_FEATURES(dialect) " ORDER BY number"
#define FEATURES_OF_IMAGE(dialect) SELECT_FEATURES(dialect) " AND number = ?7"

enum ica_status ica_collection_read_features(const struct ica_database *database, const char *id,
                                             const struct ica_model *model, const int64_t which[],
                                             size_t n, const struct ica_miniature_source *shelf,
                                             ica_visit_features *visit, void *context,
                                             struct ica_error *err)
{
    static const struct ica_model no_numbers = {0};
    struct features_visit rows = {
        .model = model ? model : &no_numbers, .shelf = shelf, .visit = visit, .context = context};
    rows.numbers = ica_array_new(rows.model->dim + rows.model->n_classes, sizeof *rows.numbers);
    if (!rows.numbers) {
        return ica_error_nomem(err, "an embedding");
    }
    const char *of_image =
        model ? ICA_SQL_FOR(database, FEATURES_OF_IMAGE) : ICA_SQL_FOR(database, SELECT_MINIATURE);
    const struct ica_sql sql =
        with_model(which ? of_image : ICA_SQL_FOR(database, ALL_FEATURES), id, model);
    enum ica_status status =
        which ? ica_lookup_run(database, &sql, 7, which, n, visit_features, &rows, err)
              : ica_sql_stream(database, &sql, visit_features, &rows, err);
    free(rows.numbers);
    return status;
}

/* ---- Groupings ------------------------------------------------------------------------------- */

struct texts {
    struct ica_group_text *items;
    size_t n;
    size_t capacity;
};

static void texts_clear(struct texts *texts)
{
    for (size_t i = 0; i < texts->n; i++) {
        free((void *)texts->items[i].text);
        free((void *)texts->items[i].theme);
    }
    free(texts->items);
}

/* Two columns: the size of the group, and some of its images. */
static struct ica_member_sample sample_at(struct ica_statement *row, int column)
{
    struct ica_member_sample sample = {.n_members = (size_t)ica_column_int64(row, column)};
    const void *images = ica_column_blob(row, column + 1);
    if (images) {
        size_t n = ica_column_size(row, column + 1) / sizeof *sample.images;
        sample.n = ica_size_min(n, ICA_MEMBER_SAMPLE_SIZE);
        memcpy(sample.images, images, sample.n * sizeof *sample.images);
    }
    return sample;
}

static enum ica_status read_texts(const struct ica_database *database, const char *id,
                                  int64_t grouping, struct texts *out, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT group_id, text, score, origin, decision, n_members, members, theme, label, is_broad"
        " FROM group_texts t"
        " WHERE collection = ?1 AND grouping = ?2 AND NOT EXISTS (SELECT 1 FROM decisions"
        "  WHERE collection = ?1 AND number = t.decision AND is_undone = 2)"
        " ORDER BY group_id, decision",
        {ICA_AS_TEXT(id), ICA_AS_INT(grouping)}};
    struct ica_cursor rows = ica_cursor_open(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        char *text = strdup(ica_row_text(rows.row, 1));
        char *theme = strdup(ica_row_text(rows.row, 7));
        if (!text || !theme || !ICA_RESERVE(out->items, out->capacity, out->n + 1)) {
            free(text);
            free(theme);
            rows.status = ica_error_nomem(err, "the groups' texts");
            break;
        }
        out->items[out->n++] = (struct ica_group_text){
            .group = ica_column_int64(rows.row, 0),
            .text = text,
            .theme = theme,
            .is_broad = ica_column_int(rows.row, 9) != 0,
            .score = ica_column_double(rows.row, 2),
            .origin = (enum ica_text_origin)ica_column_int(rows.row, 3),
            .decision = ica_column_int64(rows.row, 4),
            .members = sample_at(rows.row, 5),
        };
        ica_row_copy_text(rows.row, 8, out->items[out->n - 1].label, ICA_MAX_LABEL_KEY);
    }
    return ica_cursor_close(&rows);
}

/* Three numbers each: image, group, position. An image that was in no group comes last wherever it
 * is moved. */
static struct ica_assignment *places_at(struct ica_statement *row, int column, size_t *n)
{
    size_t n_numbers;
    int64_t *numbers = numbers_at(row, column, &n_numbers);
    *n = n_numbers / 3;
    struct ica_assignment *assignments = numbers ? ica_array_new(*n, sizeof *assignments) : NULL;
    for (size_t i = 0; i < *n && assignments; i++) {
        int64_t group = numbers[3 * i + 1];
        assignments[i] = (struct ica_assignment){
            .image = numbers[3 * i],
            .group = group,
            .position = group == ICA_NO_CLUSTER ? ICA_LAST_POSITION : (uint32_t)numbers[3 * i + 2]};
    }
    free(numbers);
    return assignments;
}

static enum ica_status visit_grouping(const struct ica_database *database, const char *id,
                                      struct ica_statement *row, ica_visit_grouping *visit,
                                      void *context, struct ica_error *err)
{
    struct texts texts = {0};
    struct ica_grouping grouping = {
        .id = ica_column_int64(row, 0),
        .name = ica_row_text(row, 1),
        .settings = ica_row_text(row, 2),
        .reason = ica_row_text(row, 3),
        .is_due = ica_column_int(row, 4) != 0,
        .captures_stamp = ica_column_int64(row, 6),
        .n_drafts = ica_column_size(row, 7) / sizeof *grouping.drafts,
        .answers_stamp = ica_column_int64(row, 8),
    };
    if (ica_column_size(row, 7) % sizeof *grouping.drafts) {
        return ica_collection_damaged(database, err);
    }
    void *drafts = numbers_at(row, 7, &(size_t){0});
    struct ica_assignment *assignments = places_at(row, 5, &grouping.n_assignments);
    enum ica_status status = assignments && drafts
                                 ? read_texts(database, id, grouping.id, &texts, err)
                                 : ica_error_nomem(err, "a grouping");
    if (!status) {
        grouping.assignments = assignments;
        grouping.drafts = drafts;
        grouping.texts = texts.items;
        grouping.n_texts = texts.n;
        status = visit(context, &grouping, err);
    }
    texts_clear(&texts);
    free(assignments);
    free(drafts);
    return status;
}

enum ica_status ica_collection_read_groupings(const struct ica_database *database, const char *id,
                                              int64_t grouping, ica_visit_grouping *visit,
                                              void *context, struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT id, name, settings, reason, is_due, places, captures_stamp, drafts, answers_stamp"
        " FROM groupings WHERE collection = ?1 AND ?2 IN (0, id) ORDER BY id",
        {ICA_AS_TEXT(id), ICA_AS_INT(grouping)}};
    struct ica_cursor rows = ica_cursor_open(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        rows.status = visit_grouping(database, id, rows.row, visit, context, err);
    }
    return ica_cursor_close(&rows);
}

enum ica_status ica_collection_is_by_event(const struct ica_database *database, const char *id,
                                           int64_t grouping, bool *out, struct ica_error *err)
{
    const struct ica_sql sql = {"SELECT settings FROM groupings WHERE collection = ?1 AND id = ?2",
                                {ICA_AS_TEXT(id), ICA_AS_INT(grouping)}};
    struct ica_cursor rows = ica_cursor_open(database, &sql, err);
    *out = ica_cursor_next(&rows) && ica_grouping_is_by_event(ica_row_text(rows.row, 0));
    return ica_cursor_close(&rows);
}

/* ---- The map --------------------------------------------------------------------------------- */

enum ica_status ica_collection_read_map(const struct ica_database *database, const char *id,
                                        ica_visit_map_place *visit, void *context,
                                        struct ica_error *err)
{
    const struct ica_sql sql = {"SELECT places FROM maps WHERE collection = ?1", {ICA_AS_TEXT(id)}};
    struct ica_cursor rows = ica_cursor_stream(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        struct ica_map_place place;
        const char *bytes = ica_column_blob(rows.row, 0);
        size_t n = ica_column_size(rows.row, 0) / sizeof place;
        for (size_t i = 0; i < n && !rows.status; i++) {
            memcpy(&place, bytes + i * sizeof place, sizeof place);
            rows.status = visit(context, &place, err);
        }
    }
    return ica_cursor_close(&rows);
}

/* ---- Decisions ------------------------------------------------------------------------------- */

static enum ica_status visit_decision(const struct ica_database *database,
                                      struct ica_statement *row, ica_visit_decision *visit,
                                      void *context, struct ica_error *err)
{
    int kind = ICA_DECISION_UNSET;
    (void)ica_choice_find(ica_decision_kinds, ica_row_text(row, 1), &kind);
    struct ica_decision decision = {
        .number = ica_column_int64(row, 0),
        .kind = (enum ica_decision_kind)kind,
        .is_undone = ica_column_int(row, 2) != 0,
        .is_past = ica_column_int(row, 2) > 1,
        .continues = ica_column_int(row, 17) != 0,
        .decided_s = ica_column_int64(row, 3),
        .group = ica_column_int64(row, 4),
        .last_image = ica_column_int64(row, 5),
        .group_size = (size_t)ica_column_int64(row, 6),
        .text = ica_row_text(row, 9),
        .holds = ica_column_int(row, 10) != 0,
        .scope = ica_column_int64(row, 11),
        .theme = ica_column_string(row, 12),
        .note = ica_column_string(row, 18),
        .may_be_merge = ica_column_int(row, 14) == 0,
    };
    int64_t *witnesses = numbers_at(row, 7, &decision.n_witnesses);
    int64_t *images = numbers_at(row, 8, &decision.n_images);
    int64_t *groups = numbers_at(row, 13, &decision.n_groups);
    int64_t *contents = numbers_at(row, 15, &decision.n_contents);
    size_t n_heirs;
    int64_t *heirs = numbers_at(row, 16, &n_heirs);
    /* the `witnesses` column holds its replacement images */
    bool is_cull = decision.kind == ICA_DECISION_CULL;
    enum ica_status status;
    if (!witnesses || !images || !groups || !contents || !heirs) {
        status = ica_error_nomem(err, "a decision");
    } else if (decision.kind == ICA_DECISION_UNSET ||
               (is_cull && decision.n_witnesses != decision.n_images) ||
               (n_heirs > 0 && n_heirs != decision.n_images)) {
        status = ica_collection_damaged(database, err);
    } else {
        decision.witnesses = witnesses;
        decision.n_witnesses = is_cull ? 0 : decision.n_witnesses;
        decision.instead = is_cull ? witnesses : NULL;
        decision.images = images;
        decision.groups = groups;
        decision.contents = contents;
        decision.heirs = n_heirs > 0 ? heirs : NULL;
        status = visit(context, &decision, err);
    }
    free(witnesses);
    free(groups);
    free(contents);
    free(heirs);
    free(images);
    return status;
}

enum ica_status ica_collection_read_decisions(const struct ica_database *database, const char *id,
                                              ica_visit_decision *visit, void *context,
                                              struct ica_error *err)
{
    const struct ica_sql sql = {
        "SELECT number, kind, is_undone, decided, group_id, last_image, group_size,"
        "  witnesses, images, text, is_undone = 0 AND number NOT IN"
        "  (SELECT number FROM void_decisions WHERE collection = ?1), scope,"
        "  theme, group_ids, tells_merges, contents, heirs, continues, note"
        " FROM decisions WHERE collection = ?1 ORDER BY number",
        {ICA_AS_TEXT(id)}};
    struct ica_cursor rows = ica_cursor_stream(database, &sql, err);
    while (ica_cursor_next(&rows)) {
        rows.status = visit_decision(database, rows.row, visit, context, err);
    }
    return ica_cursor_close(&rows);
}

static enum ica_status add_decision(void *context, const struct ica_decision *decision,
                                    struct ica_error *err)
{
    return ica_decisions_add(context, decision) ? ICA_OK : ica_error_nomem(err, "a decision");
}

enum ica_status ica_collection_load_decisions(const struct ica_database *database, const char *id,
                                              struct ica_decisions *out, struct ica_error *err)
{
    return ica_collection_read_decisions(database, id, add_decision, out, err);
}
