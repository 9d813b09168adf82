/* SPDX-License-Identifier: Apache-2.0 */
/* Searches in a large collection on PostgreSQL. With the argument "pgvector" the server has that
 * extension and the searches use its index; without, the same searches are exact scans. */
#include "support/cmocka_all.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/stores/postgres/connection.h"
#include "adapters/stores/postgres/driver.h"
#include "adapters/stores/postgres/pgvector/index_tables.h"
#include "base/top_k.h"
#include "domain/vectors/dot.h"
#include "ports/vector_index.h"
#include "support/clustered_collection.h"
#include "support/sql/rows.h"
#include "support/sql/test_stores.h"
#include "support/test_random.h"

#define ID        "0123456789abcdef"
#define DATABASE  "vector_index"
#define DIM       24
#define N_IMAGES  7000
#define LIMIT     20
#define MAX_LIMIT 1500

static const struct ica_model model = {
    .name = "clustered", .version = "1", .weights_sha256 = "w", .dim = DIM};
static const struct test_clustered collection = {ID, &model, N_IMAGES};

/* Loading takes too long to repeat, so the tests share the collection and run in order. */
static struct {
    bool has_pgvector;
    struct ica_sql_pool *pool;
    struct ica_collection_store *store;
    float rows[N_IMAGES + 2][DIM]; /* expected embeddings, by image number */
    bool is_shown[N_IMAGES + 2];
    struct ica_error err;
} f;

static void require(enum ica_status status)
{
    if (status) {
        fail_msg("%s", f.err.text);
    }
}

static int64_t sql(const char *text)
{
    const struct ica_database *database = NULL;
    int64_t number = 0;
    require(ica_pool_take(f.pool, ICA_CONNECTION_WRITE, &database, &f.err));
    require(ica_sql_number(database, ICA_PLAIN_SQL(text), &number, &f.err));
    return ica_pool_give_back(f.pool, database, ICA_OK) ? 0 : number;
}

static void update_index(void)
{
    const atomic_bool never = false;
    struct ica_vector_index *index = f.store->vectors->index;
    require(index->ops->update(index, &model, &never, &f.err));
}

static int set_up(void **state)
{
    (void)state;
    f.pool = test_pool_open(DATABASE);
    f.store = test_collection_store_open(DATABASE);
    require(test_clustered_load(&collection, f.store, f.pool, &f.err));
    for (int64_t image = 1; image <= N_IMAGES; image++) {
        test_clustered_vector(&collection, image, f.rows[image]);
        f.is_shown[image] = true;
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    ica_collection_store_destroy(f.store);
    ica_pool_release(f.pool);
    return 0;
}

static double score_of(const float *wanted, int64_t image)
{
    float row[DIM];
    (void)ica_unit_length(f.rows[image], DIM, row);
    return ica_dot(wanted, row, DIM);
}

static bool passes(const struct ica_vector_query *query, int64_t image)
{
    return f.is_shown[image] &&
           (!query->among || ica_number_find(query->among, query->n_among, image) != SIZE_MAX);
}

/* As many hits as an exact scan finds, in order, with exact scores, and nearly all the same. */
static void assert_good_hits(const struct ica_vector_query *query)
{
    static struct ica_vector_hit hits[MAX_LIMIT];
    static struct ica_vector_hit best[MAX_LIMIT];
    struct ica_top_k top = {best, 0, query->limit, sizeof *best, ica_vector_hit_compare};
    for (int64_t image = 1; image <= N_IMAGES + 1; image++) {
        const struct ica_vector_hit hit = {image, score_of(query->vector, image)};
        if (passes(query, image) && hit.score >= query->threshold) {
            ica_top_k_offer(&top, &hit);
        }
    }
    ica_top_k_sort(&top);
    size_t n = 0;
    size_t n_best = 0;
    require(f.store->vectors->ops->nearest(f.store->vectors, ID, &model, query, hits, &n, &f.err));
    assert_int_equal(n, top.n);
    for (size_t i = 0; i < n; i++) {
        assert_true(passes(query, hits[i].image));
        assert_true(hits[i].score == score_of(query->vector, hits[i].image));
        assert_true(i == 0 || ica_vector_hit_compare(&hits[i - 1], &hits[i]) < 0);
        n_best += hits[i].score >= best[n - 1].score;
    }
    assert_true(n_best * 100 >= n * (f.has_pgvector ? 95 : 100));
}

static void search_around(int64_t image, size_t limit)
{
    float wanted[DIM];
    test_clustered_vector(&collection, image, wanted);
    assert_good_hits(&(struct ica_vector_query){.vector = wanted, .limit = limit, .threshold = -1});
}

static enum ica_status count(void *context, int64_t image, const float *vector,
                             struct ica_error *err)
{
    (void)image;
    (void)vector;
    (void)err;
    ++*(size_t *)context;
    return ICA_OK;
}

static bool is_indexed(void)
{
    struct ica_vector_index *index = f.store->vectors->index;
    const struct ica_vector_query query = {.vector = f.rows[1], .limit = LIMIT};
    size_t n = 0;
    bool is = false;
    require(index->ops->candidates(index, ID, &model, &query, count, &n, &is, &f.err));
    assert_in_range(n, is ? LIMIT : 0, 2 * LIMIT);
    return is;
}

static void test_an_update_builds_the_index_where_there_is_pgvector(void **state)
{
    (void)state;
    assert_false(is_indexed());
    search_around(N_IMAGES + 10, LIMIT);
    update_index();
    assert_int_equal(is_indexed(), f.has_pgvector);
}

static void test_searches_find_the_nearest(void **state)
{
    (void)state;
    for (int64_t i = 0; i < 10; i++) {
        search_around(N_IMAGES + 10 + i, LIMIT);
    }
    search_around(5, 1);
    search_around(5, MAX_LIMIT);
    assert_good_hits(
        &(struct ica_vector_query){.vector = f.rows[5], .limit = LIMIT, .threshold = 0.99});
}

static void search_with_filters(void)
{
    static int64_t among[N_IMAGES];
    struct ica_vector_query query = {
        .vector = f.rows[7], .limit = LIMIT, .threshold = -1, .among = among};
    assert_good_hits(&query);
    for (int64_t image = 1; image <= N_IMAGES; image += 500) {
        among[query.n_among++] = image;
    }
    assert_good_hits(&query);
    /* The worst case: too wide for an exact scan, but without the nearest. */
    query.n_among = 0;
    for (int64_t image = 1; image <= N_IMAGES; image++) {
        if (score_of(query.vector, image) < 0.2) {
            among[query.n_among++] = image;
        }
    }
    assert_in_range(query.n_among, 5001, N_IMAGES - 500);
    assert_good_hits(&query);
}

static void test_filtered_searches_return_enough_rows(void **state)
{
    (void)state;
    search_with_filters();
    /* As with pgvector 0.7, which has no iterative scans. */
    (void)sql("UPDATE pg_extension SET extversion = '0.7.4' WHERE extname = 'vector'");
    search_with_filters();
}

static void change(const struct ica_collection_change *wanted)
{
    require(f.store->ops->change(f.store, ID, 0, wanted, NULL, &f.err));
}

static void test_searches_see_changes_before_and_after_they_are_indexed(void **state)
{
    (void)state;
    struct ica_image_features features = {
        .sha256 = "original", .n_numbers = DIM, .numbers = f.rows[1]};
    struct ica_image_entry entries[] = {
        {.image = {.number = N_IMAGES + 1, .path = "new", .sha256 = "new", .is_embedded = true},
         .is_new = true,
         .features = &features},
        {.image = {.number = 3, .path = "3", .sha256 = "original", .is_gone = true}},
    };
    entries[0].image.info.format = entries[1].image.info.format = "png";
    entries[1].image.info.orientation = 1; /* as stored: another would drop its embedding */
    change(&(struct ica_collection_change){.model = &model, .images = entries, .n_images = 2});
    change(&(struct ica_collection_change){.gone = (const int64_t[]){4}, .n_gone = 1});
    require(f.store->vectors->ops->put(f.store->vectors, ID, &model,
                                       &(struct ica_vector_entry){2, &features}, 1, &f.err));
    memcpy(f.rows[2], f.rows[1], sizeof f.rows[1]);
    memcpy(f.rows[N_IMAGES + 1], f.rows[1], sizeof f.rows[1]);
    f.is_shown[N_IMAGES + 1] = true;
    f.is_shown[3] = f.is_shown[4] = false;
    for (int round = 0; round < 2; round++) {
        for (int64_t image = 1; image <= 4; image++) {
            search_around(image, 3);
        }
        update_index();
    }
    if (f.has_pgvector) {
        assert_int_equal(sql("SELECT count(*) FROM vector_index_1"), N_IMAGES);
    }
}

static void test_a_long_statement_can_be_stopped(void **state)
{
    (void)state;
    const atomic_bool stop = true;
    const struct ica_database *database = NULL;
    require(ica_pool_take(f.pool, ICA_CONNECTION_READ, &database, &f.err));
    assert_int_equal(ica_postgres_run_until(database, "SELECT pg_sleep(3600)", &stop, NULL),
                     ICA_ECANCELLED);
    (void)ica_pool_give_back(f.pool, database, ICA_OK);
}

static void test_half_precision_is_rounded_as_pgvector_does(void **state)
{
    (void)state;
    struct test_random random = {.state = 1};
    float numbers[1000] = {0, 1, -1, 0x1p-14F, 0x1.ffcp-15F, 0x1p-25F, 0x1.002p-1F, 0x1.006p-1F};
    struct ica_buffer text;
    ica_buffer_init(&text, SIZE_MAX);
    for (int i = 0; i < 1000; i++) {
        if (i >= 8) {
            numbers[i] = (float)ldexp(2 * test_random_double(&random) - 1, -(i % 28));
        }
        require(ica_buffer_printf(&text, &f.err, "%s%.9g", i ? "," : "", numbers[i]));
    }
    struct ica_halfvec half;
    const struct ica_database *database = NULL;
    struct ica_statement *select = NULL;
    bool row = false;
    ica_halfvec_encode(&half, numbers, 1000);
    require(ica_pool_take(f.pool, ICA_CONNECTION_READ, &database, &f.err));
    require(ica_database_prepare(database, "SELECT ?1::halfvec = ('[' || ?2 || ']')::halfvec",
                                 &select, &f.err));
    ica_postgres_bind_binary(select, 1, half.bytes, half.size);
    ica_bind_text(select, 2, ica_buffer_text(&text));
    require(ica_database_step(database, select, &row, &f.err));
    assert_true(row && ica_column_int(select, 0));
    ica_statement_free(select);
    ica_buffer_clear(&text);
    (void)ica_pool_give_back(f.pool, database, ICA_OK);
}

static void test_the_index_is_rebuilt_after_the_extension_was_dropped(void **state)
{
    (void)state;
    (void)sql("DROP EXTENSION vector CASCADE");
    assert_false(is_indexed());
    search_around(9, LIMIT);
    update_index();
    assert_true(is_indexed());
}

static void test_the_extension_may_be_outside_the_search_path(void **state)
{
    (void)state;
    (void)sql("DROP EXTENSION vector CASCADE");
    (void)sql("CREATE SCHEMA \"Our extensions\"");
    (void)sql("CREATE EXTENSION vector SCHEMA \"Our extensions\"");
    update_index();
    assert_true(is_indexed());
    search_around(9, LIMIT);
}

static void test_the_index_goes_with_its_collection(void **state)
{
    (void)state;
    require(f.store->ops->remove(f.store, ID, &f.err));
    update_index();
    assert_int_equal(sql("SELECT count(*) FROM pg_tables WHERE tablename ~ '^vector_index_'"), 0);
}

int main(int argc, char *argv[])
{
    const struct CMUnitTest exact_tests[] = {
        cmocka_unit_test(test_an_update_builds_the_index_where_there_is_pgvector),
        cmocka_unit_test(test_searches_find_the_nearest),
        cmocka_unit_test(test_filtered_searches_return_enough_rows),
        cmocka_unit_test(test_searches_see_changes_before_and_after_they_are_indexed),
        cmocka_unit_test(test_a_long_statement_can_be_stopped),
    };
    const struct CMUnitTest index_tests[] = {
        cmocka_unit_test(test_an_update_builds_the_index_where_there_is_pgvector),
        cmocka_unit_test(test_searches_find_the_nearest),
        cmocka_unit_test(test_filtered_searches_return_enough_rows),
        cmocka_unit_test(test_searches_see_changes_before_and_after_they_are_indexed),
        cmocka_unit_test(test_half_precision_is_rounded_as_pgvector_does),
        cmocka_unit_test(test_the_index_is_rebuilt_after_the_extension_was_dropped),
        cmocka_unit_test(test_the_extension_may_be_outside_the_search_path),
        cmocka_unit_test(test_the_index_goes_with_its_collection),
    };
    f.has_pgvector = argc > 1 && strcmp(argv[1], "pgvector") == 0;
    return f.has_pgvector ? cmocka_run_group_tests(index_tests, set_up, tear_down)
                          : cmocka_run_group_tests(exact_tests, set_up, tear_down);
}
