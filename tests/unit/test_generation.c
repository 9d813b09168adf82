/* SPDX-License-Identifier: Apache-2.0 */
/* Greedy decoding over a language of five tokens whose probabilities depend on the token
 * before: small enough to work out the answer. */
#include "domain/caption/generation.h"

#include <math.h>

#include "support/cmocka_all.h"

enum { BEGIN, END, A, B, C, N_TOKENS };

#define MAX_ROWS 16

/* Checks that it is asked for one position after the other. */
struct table {
    struct ica_token_model base;
    const double (*next)[N_TOKENS]; /* probabilities after each token */
    size_t n_rows;
    float logits[MAX_ROWS * N_TOKENS];
    size_t n_steps;
    enum ica_status status; /* of the step number `failing_step`, if that is not 0 */
    size_t failing_step;
    float poison; /* instead of a score of that step */
};

static enum ica_status step(struct ica_token_model *self, size_t position, const uint32_t *tokens,
                            const float **logits, struct ica_error *err)
{
    struct table *table = (struct table *)self;
    assert_int_equal(position, table->n_steps);
    for (size_t i = 0; i < table->n_rows; i++) {
        assert_true(tokens[i] < N_TOKENS);
        for (size_t token = 0; token < N_TOKENS; token++) {
            /* A constant more: these are scores, no probabilities yet. */
            table->logits[i * N_TOKENS + token] =
                (float)(log(table->next[tokens[i]][token]) + 3.5 + (double)i);
        }
    }
    table->n_steps++;
    if (table->failing_step == table->n_steps) {
        table->logits[N_TOKENS * table->n_rows - 1] = table->poison;
        if (table->status) {
            return ica_error_set(err, table->status, "Asked to fail.");
        }
    }
    *logits = table->logits;
    return ICA_OK;
}

static void table_init(struct table *table, const double next[][N_TOKENS], size_t n_rows)
{
    *table = (struct table){
        .base = {.step = step, .n_tokens = N_TOKENS}, .next = next, .n_rows = n_rows};
}

static void check_row(const struct ica_token_row *row, const uint32_t *ids, size_t n)
{
    assert_int_equal(row->n, n);
    assert_memory_equal(row->ids, ids, n * sizeof *ids);
}

#define CHECK(row, ...)                                                                            \
    do {                                                                                           \
        const uint32_t ids[] = {__VA_ARGS__};                                                      \
        check_row(row, ids, sizeof ids / sizeof *ids);                                             \
    } while (0)

/* A is likelier than B at first, but leads nowhere; B ends at once. */
static const double trap[][N_TOKENS] = {
    [BEGIN] = {1e-9, 1e-9, 0.55, 0.44, 0.01}, [END] = {0.2, 0.2, 0.2, 0.2, 0.2},
    [A] = {1e-9, 0.20, 0.26, 0.27, 0.27},     [B] = {1e-9, 0.96, 0.01, 0.02, 0.01},
    [C] = {1e-9, 0.30, 0.20, 0.20, 0.30},
};

static void test_greedy_takes_the_best_each_time(void **state)
{
    (void)state;
    struct table table;
    struct ica_token_row rows[2];
    const struct ica_generation_options options = {.max_length = 20, .begin = BEGIN, .end = END};
    table_init(&table, trap, 2);
    assert_int_equal(ica_generate(&table.base, &options, 2, rows, NULL), ICA_OK);
    CHECK(&rows[0], BEGIN, A, B, END); /* of the equal B and C the first */
    CHECK(&rows[1], BEGIN, A, B, END);
    assert_int_equal(table.n_steps, 3); /* and no further */
}

/* Nothing ends by itself: the longest length does it. */
static void test_longest_length_ends(void **state)
{
    (void)state;
    static const double endless[][N_TOKENS] = {
        [BEGIN] = {1e-9, 1e-9, 0.5, 0.4, 0.1}, [END] = {0.2, 0.2, 0.2, 0.2, 0.2},
        [A] = {1e-9, 1e-9, 0.3, 0.3, 0.4},     [B] = {1e-9, 1e-9, 0.04, 0.95, 0.01},
        [C] = {1e-9, 1e-9, 0.3, 0.4, 0.3},
    };
    struct ica_token_row row;
    for (size_t length = 2; length <= 6; length++) {
        struct table table;
        struct ica_generation_options options = {.max_length = length, .begin = BEGIN, .end = END};
        table_init(&table, endless, 1);
        assert_int_equal(ica_generate(&table.base, &options, 1, &row, NULL), ICA_OK);
        assert_int_equal(row.n, length);
        assert_int_equal(row.ids[1], A);
        assert_int_equal(table.n_steps, length - 1);
    }
}

/* A caption that has ended stays as it is while the others go on. */
static void test_captions_end_on_their_own(void **state)
{
    (void)state;
    struct table table;
    struct ica_token_row rows[2];
    const struct ica_generation_options options = {.max_length = 20, .begin = BEGIN, .end = END};
    table_init(&table, trap, 2);
    table.failing_step = 1;
    table.poison = 100; /* the last row begins with C */
    assert_int_equal(ica_generate(&table.base, &options, 2, rows, NULL), ICA_OK);
    CHECK(&rows[0], BEGIN, A, B, END);
    CHECK(&rows[1], BEGIN, C, END);
}

static void test_failures(void **state)
{
    (void)state;
    static const float poisons[] = {NAN, INFINITY, -INFINITY};
    struct ica_token_row rows[4];
    struct table table;
    struct ica_error err = {0};
    const struct ica_generation_options options = {.max_length = 20, .begin = BEGIN, .end = END};
    table_init(&table, trap, 2);
    table.failing_step = 2;
    table.status = ICA_ECANCELLED;
    assert_int_equal(ica_generate(&table.base, &options, 2, rows, &err), ICA_ECANCELLED);
    assert_string_equal(err.text, "Asked to fail.");
    for (size_t i = 0; i < 3; i++) {
        table_init(&table, trap, 2);
        table.failing_step = 2;
        table.poison = poisons[i];
        assert_int_equal(ica_generate(&table.base, &options, 2, rows, &err), ICA_EMODEL);
    }
}

static void test_impossible_options(void **state)
{
    (void)state;
    static const struct ica_generation_options wrong[] = {
        {.max_length = 1},
        {.max_length = ICA_MAX_CAPTION_TOKENS + 1},
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        struct table table;
        struct ica_token_row row;
        table_init(&table, trap, MAX_ROWS);
        assert_int_equal(ica_generate(&table.base, &wrong[i], 1, &row, NULL), ICA_EINVALID);
        assert_int_equal(table.n_steps, 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_greedy_takes_the_best_each_time),
        cmocka_unit_test(test_longest_length_ends),
        cmocka_unit_test(test_captions_end_on_their_own),
        cmocka_unit_test(test_failures),
        cmocka_unit_test(test_impossible_options),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
