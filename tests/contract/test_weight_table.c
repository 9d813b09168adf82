/* SPDX-License-Identifier: Apache-2.0 */
/* Learnt weight tables: the shipped ones match the classes, and errors in a table are reported. */
#include "adapters/describers/concepts/weight_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/describers/concepts/table.h"
#include "base/memory.h"
#include "support/cmocka_all.h"
#include "support/test_random.h"

#define CONCEPTS ICA_DATA_DIR "/concepts"
#define GOOD     "model\teye\tabc\t3\nrow\t0.5\t0.25\tAQL/\n"

/* Row i is class 1000 + i. */
static void test_the_shipped_rows_are_the_classes(void **state)
{
    (void)state;
    struct ica_weight_rows rows = {0};
    struct ica_table classes;
    enum ica_status status = ICA_OK;
    size_t n = 0;
    assert_int_equal(ica_weight_table_read(&rows, CONCEPTS, "efficientnet-lite2.weights.tsv", NULL),
                     ICA_OK);
    assert_int_equal(ica_table_open(&classes, CONCEPTS, "everyday-classes.tsv", NULL), ICA_OK);
    while (ica_table_next(&classes, &status, NULL)) {
        assert_true(n < rows.n);
        assert_string_equal(classes.fields[0], rows.names[n]);
        assert_int_equal(strtol(classes.fields[1], NULL, 10), 1000 + n);
        n++;
    }
    assert_int_equal(n, rows.n);
    assert_int_equal(rows.dim, 1280);
    ica_table_clear(&classes);
    ica_weight_rows_clear(&rows);
}

static enum ica_status read_text(const char *text, size_t size, struct ica_weight_rows *rows,
                                 struct ica_error *err)
{
    char path[] = "/tmp/ica-weights-XXXXXX";
    int fd = mkstemp(path);
    assert_true(fd >= 0);
    assert_int_equal(write(fd, text, size), size);
    (void)close(fd);
    enum ica_status status = ica_weight_table_read(rows, "/tmp", path + strlen("/tmp/"), err);
    (void)unlink(path);
    return status;
}

static void test_weights_are_unpacked(void **state)
{
    (void)state;
    struct ica_weight_rows rows = {0};
    assert_int_equal(read_text(GOOD, strlen(GOOD), &rows, NULL), ICA_OK);
    assert_int_equal(rows.n, 1);
    assert_float_equal(rows.biases[0], 0.5F, 0);
    assert_float_equal(rows.weights[0], 0.25F, 0);
    assert_float_equal(rows.weights[1], 0.5F, 0);
    assert_float_equal(rows.weights[2], -0.25F, 0);
    ica_weight_rows_clear(&rows);
}

static void test_what_is_wrong_is_named(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        const char *reason;
    } cases[] = {
        {"row\t0\t1\tAQL/\n", "model name is missing"},
        {"model\teye\tabc\t0\n", "model name is missing"},
        {"model\teye\tabc\t3\n", "0 rows"},
        {"model\teye\tabc\t3\nrow\tx\t1\tAQL/\n", "line 2: the bias or the scale"},
        {"model\teye\tabc\t3\nrow\t0\t1\tAQI=\n", "must have 3 base64-encoded weights"},
        {"model\teye\tabc\t3\nrow\t0\t1\t!!!!\n", "must have 3 base64-encoded weights"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(cases); i++) {
        struct ica_weight_rows rows = {0};
        struct ica_error err = {0};
        assert_int_equal(read_text(cases[i].text, strlen(cases[i].text), &rows, &err), ICA_EMODEL);
        if (!strstr(err.text, cases[i].reason)) {
            fail_msg("\"%s\" does not say \"%s\"", err.text, cases[i].reason);
        }
        ica_weight_rows_clear(&rows);
    }
}

/* A table with a few wrong bytes is read or refused, nothing else. */
static void test_damaged_tables(void **state)
{
    (void)state;
    struct test_random random = {.state = 5};
    for (int round = 0; round < 2000; round++) {
        char text[] = GOOD;
        for (size_t i = 0; i < 1 + test_random_below(&random, 3); i++) {
            text[test_random_below(&random, strlen(GOOD))] =
                (char)(1 + test_random_below(&random, 126));
        }
        struct ica_weight_rows rows = {0};
        enum ica_status status = read_text(text, strlen(GOOD), &rows, NULL);
        assert_true(status == ICA_OK || status == ICA_EMODEL);
        ica_weight_rows_clear(&rows);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_the_shipped_rows_are_the_classes),
        cmocka_unit_test(test_weights_are_unpacked),
        cmocka_unit_test(test_what_is_wrong_is_named),
        cmocka_unit_test(test_damaged_tables),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
