/* SPDX-License-Identifier: Apache-2.0 */
/* Writes and deletes rows of embeddings for the collection and vector stores, within the caller's
 * transaction. */
#include "adapters/stores/sql/collections/vector_rows.h"

#include "adapters/stores/sql/collections/collection_database.h"
#include "base/memory.h"
#include "support/sql/rows.h"

#define INTO_VECTORS " INTO vectors (image, model, vector, n_numbers) VALUES (?1, ?2, ?3, ?4)"
#define OF_STALE_IMAGE                                                                             \
    " WHERE image = (SELECT id FROM images WHERE collection = ?1 AND number = ?2"                  \
    " AND (?3 IS NULL OR sha256 <> ?3 OR orientation <> ?4 OR (traits & ?5) <> ?6))"
#define STALE_FACES                                                                                \
    OF_STALE_IMAGE " AND cluster <> 0 AND model IN " ICA_SQL_ANALYSER("'" ICA_FACES "'")
#define ONCE_IF_STALE_FACES " FROM annotations" STALE_FACES " LIMIT 1 ON CONFLICT DO NOTHING"

enum ica_status ica_vector_rows_invalidate(const struct ica_database *database, const char *id,
                                           struct ica_error *err)
{
    const struct ica_sql sql = {
        "UPDATE collection_models SET revision = revision + 1 WHERE collection = ?1",
        {ICA_AS_TEXT(id)}};
    return ica_sql_execute(database, &sql, err);
}

enum ica_status ica_vector_writer_open(struct ica_vector_writer *writer,
                                       const struct ica_database *database, const char *id,
                                       const struct ica_model *model, struct ica_error *err)
{
    static const char *const steps[] = {
        ("INSERT INTO models (name, version, weights_sha256) VALUES (?2, ?3, ?4)"
         " ON CONFLICT DO NOTHING"),
        ("INSERT INTO collection_models (collection, model, revision)"
         " SELECT id, " ICA_SQL_MODEL ", 1 FROM collections WHERE id = ?1 ON CONFLICT DO NOTHING"),
        ("SELECT " ICA_SQL_MODEL),
    };
    const struct {
        const char *sql;
        struct ica_statement **out;
    } statements[] = {
        /* A replaced embedding gets a new id, which tells it from a cached or indexed copy. */
        {ica_database_choose(database, "INSERT OR REPLACE" INTO_VECTORS,
                             "INSERT" INTO_VECTORS " ON CONFLICT (image, model) DO UPDATE SET"
                             " id = excluded.id, vector = ?3, n_numbers = ?4"),
         &writer->put_vector},
        {"INSERT INTO looks (image, model, classes, colours) VALUES (?1, ?2, ?3, ?4)"
         " ON CONFLICT (image, model) DO UPDATE SET classes = ?3, colours = ?4",
         &writer->put_look},
        {"INSERT INTO models (name, version, weights_sha256)"
         " SELECT " ICA_SQL_FORMER_FACES_KEY ONCE_IF_STALE_FACES,
         &writer->drop[0]},
        /* substr() gives an empty blob in both dialects. */
        {"INSERT INTO vectors (image, model, n_numbers, vector)"
         " SELECT image, " ICA_SQL_FORMER_FACES ", 0, substr(box, 1, 0)" ONCE_IF_STALE_FACES,
         &writer->drop[1]},
        {"UPDATE annotations SET model = " ICA_SQL_FORMER_FACES STALE_FACES, &writer->drop[2]},
        {"DELETE FROM vectors" OF_STALE_IMAGE " AND model NOT IN " ICA_SQL_FORMER_FACES,
         &writer->drop[3]},
    };
    *writer = (struct ica_vector_writer){.database = database, .model = model};
    size_t n_steps = model ? ICA_ARRAY_LEN(steps) : 0;
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < n_steps && !status; i++) {
        status = ica_sql_number(database, ICA_SQL(steps[i], ICA_AS_TEXT(id), ICA_AS_MODEL(model)),
                                &writer->model_row, err);
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(statements) && !status; i++) {
        status = ica_database_prepare(database, statements[i].sql, statements[i].out, err);
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(writer->drop) && !status; i++) {
        ica_bind_text(writer->drop[i], 1, id);
    }
    return status;
}

static void bind_row(struct ica_statement *statement, int64_t image, int64_t model,
                     const float *numbers, size_t n)
{
    ica_bind_int(statement, 1, image);
    ica_bind_int(statement, 2, model);
    ica_bind_blob(statement, 3, numbers, n * sizeof *numbers);
}

enum ica_status ica_vector_writer_put(struct ica_vector_writer *writer, int64_t image,
                                      const struct ica_image_features *features,
                                      struct ica_error *err)
{
    size_t dim = writer->model->dim;
    bind_row(writer->put_vector, image, writer->model_row, features->numbers, dim);
    ica_bind_int(writer->put_vector, 4, (int64_t)features->n_numbers);
    bind_row(writer->put_look, image, writer->model_row, features->numbers + dim,
             features->n_numbers - dim);
    ica_bind_blob(writer->put_look, 4, &features->colours, sizeof features->colours);
    enum ica_status status = ica_database_enqueue(writer->database, writer->put_vector, err);
    return status ? status : ica_database_enqueue(writer->database, writer->put_look, err);
}

enum ica_status ica_vector_writer_drop(struct ica_vector_writer *writer,
                                       const struct ica_collection_image *image,
                                       struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < ICA_ARRAY_LEN(writer->drop) && !status; i++) {
        ICA_BIND(writer->drop[i], 2, ICA_AS_INT(image->number),
                 ICA_AS_TEXT(image->problem ? NULL : image->sha256),
                 ICA_AS_INT(image->info.orientation), ICA_AS_INT(ICA_TRAIT_STRETCHED),
                 ICA_AS_INT(image->info.facts.traits & ICA_TRAIT_STRETCHED));
        status = ica_database_enqueue(writer->database, writer->drop[i], err);
    }
    return status;
}

void ica_vector_writer_close(struct ica_vector_writer *writer)
{
    ica_statement_free(writer->put_vector);
    ica_statement_free(writer->put_look);
    for (size_t i = 0; i < ICA_ARRAY_LEN(writer->drop); i++) {
        ica_statement_free(writer->drop[i]);
    }
    *writer = (struct ica_vector_writer){0};
}
