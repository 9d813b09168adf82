/* SPDX-License-Identifier: Apache-2.0 */
/* The contract of the feature cache. */
#include "ports/feature_cache.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "adapters/stores/sqlite/feature_cache.h"
#include "support/cmocka_all.h"

#define N_NUMBERS 768
#define SIDE      64
#define MAX_BYTES (UINT64_C(1) << 30)

static const char build[ICA_SHA256_TEXT_SIZE] = "somebody";

struct fixture {
    char folder[64];
    char path[96];
    struct ica_feature_cache *cache;
};

static void reopen(struct fixture *f, uint64_t max_bytes)
{
    ica_feature_cache_destroy(f->cache);
    assert_int_equal(ica_sqlite_feature_cache_open(&f->cache, f->path, max_bytes, build, NULL),
                     ICA_OK);
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    (void)snprintf(f->folder, sizeof f->folder, "/tmp/ica-features-XXXXXX");
    assert_non_null(mkdtemp(f->folder));
    (void)snprintf(f->path, sizeof f->path, "%s/images.db", f->folder);
    reopen(f, MAX_BYTES);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    ica_feature_cache_destroy(f->cache);
    (void)unlink(f->path);
    assert_int_equal(rmdir(f->folder), 0); /* nothing else is left there */
    free(f);
    return 0;
}

static struct ica_feature_key key_of(int number)
{
    struct ica_feature_key key = {0};
    (void)snprintf(key.text, sizeof key.text, "%064d", number);
    return key;
}

/* Store features that differ for each number. */
static void keep(struct fixture *f, int number)
{
    char notes[] = "\ndog\n";
    uint8_t samples[2 * SIDE * SIDE];
    struct ica_image_features features = {
        .info = {.format = "jpeg",
                 .width = (uint32_t)number,
                 .taken_at = "2026:01:02 03:04:05",
                 .facts = {.camera = "Canon EOS 80D"}},
        .notes = number % 2 ? notes : NULL,
        .file_bytes = 1234,
        .sha256 = "0123abcd",
        .sharpness = 0.5,
        .colours.share = {1},
        .miniature = {.samples = samples, .width = SIDE, .height = SIDE, .colours = {{{7}}}},
    };
    memset(samples, number % 256, sizeof samples);
    const struct ica_feature_key key = key_of(number);
    f->cache->ops->keep_facts(f->cache, &key, &features);
}

static bool has(struct fixture *f, int number)
{
    struct ica_image_features found = {0};
    struct ica_miniature miniature;
    const struct ica_feature_key key = key_of(number);
    if (!f->cache->ops->find_facts(f->cache, &key, &found)) {
        assert_null(found.notes);
        return false;
    }
    assert_string_equal(found.info.format, "jpeg");
    assert_string_equal(found.info.taken_at, "2026:01:02 03:04:05");
    assert_string_equal(found.info.facts.camera, "Canon EOS 80D");
    assert_string_equal(found.notes ? found.notes : "", number % 2 ? "\ndog\n" : "");
    assert_int_equal(found.info.width, number);
    assert_int_equal(found.file_bytes, 1234);
    assert_string_equal(found.sha256, "0123abcd");
    assert_true(found.sharpness == 0.5 && found.colours.share[0] == 1);
    assert_int_equal(found.miniature.colours[0][0][0], 7);
    bool is_whole = ica_miniature_load(&found.miniature, &miniature); /* stored separately */
    assert_true(!is_whole || miniature.samples[SIDE * SIDE] == number % 256);
    ica_miniature_clear(&miniature);
    free(found.notes);
    return is_whole;
}

static void test_remembers(void **state)
{
    struct fixture *f = *state;
    assert_false(has(f, 1));
    for (int i = 0; i < 100; i++) {
        keep(f, i);
    }
    keep(f, 7); /* once more */
    reopen(f, MAX_BYTES);
    for (int i = 0; i < 100; i++) {
        assert_true(has(f, i));
    }
    assert_false(has(f, 100));
}

static uint64_t file_bytes(const struct fixture *f)
{
    struct stat facts;
    assert_int_equal(stat(f->path, &facts), 0);
    return (uint64_t)facts.st_size;
}

/* Age all entries by a day. */
static void let_a_day_pass(struct fixture *f)
{
    sqlite3 *database;
    ica_feature_cache_destroy(f->cache);
    f->cache = NULL;
    assert_int_equal(sqlite3_open(f->path, &database), SQLITE_OK);
    assert_int_equal(sqlite3_exec(database, "UPDATE entries SET day = day - 1", NULL, NULL, NULL),
                     SQLITE_OK);
    assert_int_equal(sqlite3_close(database), SQLITE_OK);
}

/* Each lookup searches the write-ahead log, so a growing one makes a run quadratic. */
static void test_lookups_keep_the_log_short(void **state)
{
    enum { N = 2000 };
    struct fixture *f = *state;
    char log[sizeof f->path + sizeof "-wal"];
    struct stat facts;
    for (int i = 0; i < N; i++) {
        keep(f, i);
    }
    reopen(f, MAX_BYTES);
    for (int i = 0; i < N; i++) {
        struct ica_image_features found;
        const struct ica_feature_key key = key_of(i);
        assert_true(f->cache->ops->find_facts(f->cache, &key, &found));
        free(found.notes);
    }
    (void)snprintf(log, sizeof log, "%s-wal", f->path);
    assert_int_equal(stat(log, &facts), 0);
    assert_in_range(facts.st_size, 1, 5 << 20);
}

static void test_forgets_the_oldest(void **state)
{
    struct fixture *f = *state;
    for (int i = 0; i < 200; i++) {
        keep(f, i);
    }
    let_a_day_pass(f);
    reopen(f, UINT64_C(1) << 20);
    keep(f, 200);
    reopen(f, MAX_BYTES);
    assert_true(file_bytes(f) <= 1 << 20);
    assert_false(has(f, 199));
    assert_true(has(f, 200));
}

/* A set that is larger than the cache leaves its first part there, not nothing. */
static void test_is_full_for_today(void **state)
{
    struct fixture *f = *state;
    reopen(f, UINT64_C(1) << 20);
    for (int i = 0; i < 1000; i++) {
        keep(f, i);
    }
    reopen(f, MAX_BYTES);
    assert_true(file_bytes(f) <= 1 << 20);
    assert_true(has(f, 0));
    assert_false(has(f, 500));
}

static void test_damage_costs_time_only(void **state)
{
    struct fixture *f = *state;
    for (int i = 0; i < 100; i++) {
        keep(f, i);
    }
    reopen(f, MAX_BYTES);
    ica_feature_cache_destroy(f->cache);
    f->cache = NULL;
    FILE *file = fopen(f->path, "r+b");
    assert_non_null(file);
    assert_int_equal(fseek(file, 400000, SEEK_SET), 0);
    for (int i = 0; i < 200000; i++) {
        (void)fputc(i % 251, file);
    }
    assert_int_equal(fclose(file), 0);
    reopen(f, MAX_BYTES);
    for (int i = 0; i < 100; i++) {
        (void)has(f, i); /* correct or absent */
    }
    assert_int_equal(truncate(f->path, 5), 0);
    reopen(f, MAX_BYTES);
    keep(f, 1);
    reopen(f, MAX_BYTES);
    assert_true(has(f, 1));
}

#define CHEAP  20 /* bonus days */
#define COSTLY 90

static struct ica_feature_key vector_key(int number, unsigned bonus_days)
{
    struct ica_feature_key key = key_of(10000 * (int)bonus_days + number);
    key.bonus_days = bonus_days;
    return key;
}

static void keep_vectors(struct fixture *f, int n, unsigned bonus_days)
{
    for (int i = 0; i < n; i++) {
        const struct ica_feature_key key = vector_key(i, bonus_days);
        const float vector[N_NUMBERS] = {[N_NUMBERS - 1] = (float)i};
        f->cache->ops->keep_vector(f->cache, &key, N_NUMBERS, vector);
    }
    ica_feature_cache_flush(f->cache);
}

static int count_vectors(struct fixture *f, int n, unsigned bonus_days)
{
    int n_found = 0;
    for (int i = 0; i < n; i++) {
        const struct ica_feature_key key = vector_key(i, bonus_days);
        float vector[N_NUMBERS];
        assert_false(f->cache->ops->find_vector(f->cache, &key, N_NUMBERS - 1, vector));
        if (f->cache->ops->find_vector(f->cache, &key, N_NUMBERS, vector)) {
            assert_true(vector[N_NUMBERS - 1] == (float)i);
            n_found++;
        }
    }
    return n_found;
}

static void test_cheap_rows_make_room_for_costly_ones(void **state)
{
    struct fixture *f = *state;
    reopen(f, UINT64_C(1) << 20);
    for (int i = 0; i < 200; i++) {
        keep(f, i);
    }
    assert_true(has(f, 1));
    keep_vectors(f, 600, CHEAP);
    assert_false(has(f, 0));
    assert_true(has(f, 1)); /* a run may still need its miniature */
    keep_vectors(f, 150, COSTLY);
    let_a_day_pass(f);
    reopen(f, UINT64_C(1) << 20);
    keep_vectors(f, 600, CHEAP);
    assert_int_equal(count_vectors(f, 150, COSTLY), 150);
    assert_in_range(count_vectors(f, 600, CHEAP), 1, 300);
    assert_false(has(f, 1));
}

static void test_is_for_its_user_alone(void **state)
{
    struct fixture *f = *state;
    struct stat facts;
    assert_int_equal(stat(f->path, &facts), 0);
    assert_int_equal(facts.st_mode & 0777, 0600);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_remembers, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_cheap_rows_make_room_for_costly_ones, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(test_lookups_keep_the_log_short, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_forgets_the_oldest, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_is_full_for_today, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_damage_costs_time_only, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_is_for_its_user_alone, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
