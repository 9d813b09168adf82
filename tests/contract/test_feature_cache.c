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

#define N_NUMBERS 500
#define SIDE      64
#define MAX_BYTES (UINT64_C(1) << 30)

static const char maker[ICA_SHA256_TEXT_SIZE] = "somebody";

struct fixture {
    char folder[64];
    char path[96];
    struct ica_feature_cache *cache;
};

static void reopen(struct fixture *f, uint64_t max_bytes)
{
    ica_feature_cache_destroy(f->cache);
    assert_int_equal(ica_sqlite_feature_cache_open(&f->cache, f->path, max_bytes, maker, NULL),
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
    struct ica_feature_key key;
    (void)snprintf(key.text, sizeof key.text, "%064d", number);
    return key;
}

/* Store features that differ for each number. */
static void keep(struct fixture *f, int number)
{
    char notes[] = "\ndog\n";
    float numbers[N_NUMBERS];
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
        .n_numbers = N_NUMBERS,
        .numbers = numbers,
    };
    for (size_t i = 0; i < N_NUMBERS; i++) {
        numbers[i] = (float)number + (float)i / N_NUMBERS;
    }
    memset(samples, number % 256, sizeof samples);
    const struct ica_feature_key key = key_of(number);
    ica_feature_cache_keep(f->cache, &key, &features);
}

static bool has(struct fixture *f, int number)
{
    struct ica_image_features found = {0};
    struct ica_miniature miniature;
    const struct ica_feature_key key = key_of(number);
    if (!ica_feature_cache_find(f->cache, &key, N_NUMBERS, &found)) {
        assert_null(found.numbers);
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
    assert_true(found.numbers[N_NUMBERS - 1] == (float)number + (N_NUMBERS - 1.F) / N_NUMBERS);
    assert_int_equal(found.miniature.colours[0][0][0], 7);
    bool is_whole = ica_miniature_load(&found.miniature, &miniature); /* stored separately */
    assert_true(!is_whole || miniature.samples[SIDE * SIDE] == number % 256);
    ica_miniature_clear(&miniature);
    free(found.numbers);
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
    struct ica_image_features found = {0};
    const struct ica_feature_key key = key_of(1);
    assert_false(ica_feature_cache_find(f->cache, &key, N_NUMBERS + 1, &found));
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
    assert_int_equal(sqlite3_exec(database, "UPDATE images SET day = day - 1", NULL, NULL, NULL),
                     SQLITE_OK);
    assert_int_equal(sqlite3_close(database), SQLITE_OK);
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
    assert_false(has(f, 0));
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
    assert_true(file_bytes(f) <= 3 << 19); /* Pending writes add to the limit. */
    assert_true(has(f, 0));
    assert_false(has(f, 999));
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

/* SigLIP's rows have neither a format nor a miniature. */
static void test_remembers_a_bare_embedding(void **state)
{
    struct fixture *f = *state;
    float numbers[] = {1, 2, 3};
    const struct ica_image_features bare = {.n_numbers = 3, .numbers = numbers};
    const struct ica_feature_key key = key_of(1);
    struct ica_image_features found = {0};
    ica_feature_cache_keep(f->cache, &key, &bare);
    reopen(f, MAX_BYTES);
    assert_true(ica_feature_cache_find(f->cache, &key, 3, &found));
    assert_memory_equal(found.numbers, numbers, sizeof numbers);
    free(found.numbers);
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
        cmocka_unit_test_setup_teardown(test_remembers_a_bare_embedding, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_forgets_the_oldest, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_is_full_for_today, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_damage_costs_time_only, set_up, tear_down),
        cmocka_unit_test_setup_teardown(test_is_for_its_user_alone, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
