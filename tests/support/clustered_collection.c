/* SPDX-License-Identifier: Apache-2.0 */
#include "support/clustered_collection.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/vectors/dot.h"
#include "support/sql/rows.h"
#include "support/test_random.h"

#define MEAN_CLUSTER_SIZE 300
#define N_TOPICS          20

enum level { TOPIC, CLUSTER, IMAGE, CHOICE, N_LEVELS };

static struct test_random seeded(enum level level, uint64_t number)
{
    struct test_random mixer = {.state = number * N_LEVELS + level + 1};
    return (struct test_random){.state = test_random_next(&mixer)};
}

static void add_noise(struct test_random random, double weight, float *out, size_t dim)
{
    for (size_t i = 0; i < dim; i++) {
        out[i] += (float)(weight * (test_random_double(&random) - 0.5));
    }
}

void test_clustered_vector(const struct test_clustered *collection, int64_t number, float *out)
{
    const size_t dim = collection->model->dim;
    const size_t n_clusters = collection->n_images / MEAN_CLUSTER_SIZE + 1;
    struct test_random choice = seeded(CHOICE, (uint64_t)number);
    const double draw = test_random_double(&choice);
    const uint64_t cluster = (uint64_t)(draw * draw * (double)n_clusters);
    memset(out, 0, dim * sizeof *out);
    add_noise(seeded(TOPIC, cluster % N_TOPICS), 0.55, out, dim);
    add_noise(seeded(CLUSTER, cluster), 0.63, out, dim);
    add_noise(seeded(IMAGE, (uint64_t)number), 0.55, out, dim);
    (void)ica_unit_length(out, dim, out);
}

static enum ica_status insert_images(const struct ica_database *database,
                                     const struct test_clustered *collection, int64_t *model,
                                     int64_t *first_row, struct ica_error *err)
{
    static const char images_sql[] =
        "WITH added AS (INSERT INTO images (collection, number, path, sha256, size, mtime_ns,"
        "  is_gone, format, width, height, orientation, taken_at, date_kind, utc_offset, camera,"
        "  lens, rating, sharpness, tags, seen_by, n_seen)"
        " SELECT ?1, n, n::text::bytea, 'original', 1, 0, false, 'png', 1, 1, 1, '', 0, '', '', '',"
        "  0, 0, '', ?3, ?4 FROM generate_series(1, ?2) n RETURNING id),"
        " used AS (INSERT INTO collection_models VALUES (?1, ?3, 1)),"
        " counted AS (UPDATE collections SET n_images = ?2, next_image = ?2 + 1 WHERE id = ?1)"
        " SELECT min(id) FROM added";
    char model_sql[1024];
    (void)snprintf(model_sql, sizeof model_sql,
                   "INSERT INTO models (name, version, weights_sha256) VALUES ('%s', '%s', '%s')"
                   " RETURNING id",
                   collection->model->name, collection->model->version,
                   collection->model->weights_sha256);
    enum ica_status status = ica_sql_number(database, ICA_PLAIN_SQL(model_sql), model, err);
    const struct ica_sql images = {images_sql,
                                   {ICA_AS_TEXT(collection->id), ICA_AS_INT(collection->n_images),
                                    ICA_AS_INT(*model), ICA_AS_INT(collection->model->dim)}};
    return status ? status : ica_sql_number(database, &images, first_row, err);
}

static enum ica_status insert_rows(const struct ica_database *database, void *context,
                                   struct ica_error *err)
{
    const struct test_clustered *collection = context;
    const size_t dim = collection->model->dim;
    float *vector = ica_array_new(dim, sizeof *vector);
    struct ica_statement *insert = NULL;
    int64_t model = 0;
    int64_t first_row = 0;
    enum ica_status status = vector ? insert_images(database, collection, &model, &first_row, err)
                                    : ica_error_nomem(err, "a vector");
    const struct ica_sql sql = {
        "INSERT INTO vectors (model, n_numbers, image, vector) VALUES (?2, ?3, ?4, ?5)",
        {ICA_AS_TEXT(NULL), ICA_AS_INT(model), ICA_AS_INT(dim)}};
    status = status ? status : ica_database_run(database, "ANALYZE images", err);
    status = status ? status : ica_sql_prepare(database, &sql, &insert, err);
    for (int64_t i = 0; i < (int64_t)collection->n_images && !status; i++) {
        test_clustered_vector(collection, i + 1, vector);
        ica_bind_int(insert, 4, first_row + i);
        ica_bind_blob(insert, 5, vector, dim * sizeof *vector);
        status = ica_database_enqueue(database, insert, err);
    }
    ica_statement_free(insert);
    free(vector);
    return status;
}

enum ica_status test_clustered_load(const struct test_clustered *collection,
                                    struct ica_collection_store *store, struct ica_sql_pool *pool,
                                    struct ica_error *err)
{
    struct ica_collection row = {.name = "Clustered"};
    const struct ica_grouping grouping = {.id = 1, .name = "", .settings = "", .reason = ""};
    struct test_clustered copy = *collection;
    (void)snprintf(row.id, sizeof row.id, "%s", collection->id);
    enum ica_status status = store->ops->create(store, &row, &grouping, err);
    return status ? status : ica_pool_write(pool, insert_rows, &copy, err);
}
