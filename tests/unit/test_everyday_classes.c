/* SPDX-License-Identifier: Apache-2.0 */
/* A layer on top of a model's vectors, and its classes among those of the model. */
#include "domain/description/concepts/everyday_classes.h"

#include <math.h>
#include <string.h>

#include "domain/model.h"
#include "support/cmocka_all.h"

#define DIM       3
#define N_CLASSES 4
#define N_ROWS    2

static struct ica_weight_rows make_rows(float weights[N_ROWS * DIM], float biases[N_ROWS])
{
    return (struct ica_weight_rows){
        .model_name = "eye",
        .weights_sha256 = "abc",
        .n = N_ROWS,
        .dim = DIM,
        .weights = weights,
        .biases = biases,
    };
}

static void test_rows_see_the_direction_alone(void **state)
{
    (void)state;
    float weights[N_ROWS * DIM] = {1, 0, 0, 0, 2, 2};
    float biases[N_ROWS] = {0.5F, -1};
    const struct ica_weight_rows rows = make_rows(weights, biases);
    const float vectors[][DIM] = {{3, 4, 0}, {30, 40, 0}, {0, 0, 0}};
    const float expected[][N_ROWS] = {{1.1F, 0.6F}, {1.1F, 0.6F}, {0.5F, -1}};
    for (size_t i = 0; i < 3; i++) {
        float out[N_ROWS];
        ica_weight_rows_apply(&rows, vectors[i], out);
        for (size_t k = 0; k < N_ROWS; k++) {
            assert_float_equal(out[k], expected[i][k], 1e-6);
        }
    }
}

/* The odds of an added class against all of the model's together are exp(score), whatever the
 * model's logits add up to, and the model's classes keep their proportions. */
static void test_classes_compete_fairly(void **state)
{
    (void)state;
    float weights[N_ROWS * DIM] = {0};
    float biases[N_ROWS] = {logf(3), -20};
    const struct ica_weight_rows rows = make_rows(weights, biases);
    const float vector[DIM] = {1, 0, 0};
    for (int shift = -50; shift <= 50; shift += 50) {
        float logits[N_CLASSES + N_ROWS] = {0, logf(2), 0, 0};
        for (size_t i = 0; i < N_CLASSES; i++) {
            logits[i] += (float)shift;
        }
        ica_everyday_classes_add(&rows, vector, logits, N_CLASSES);
        ica_probabilities_from_logits(logits, N_CLASSES + N_ROWS);
        assert_float_equal(logits[N_CLASSES], 0.75F, 1e-4);
        assert_float_equal(logits[N_CLASSES + 1], 0, 1e-6);
        assert_float_equal(logits[0], 0.05F, 1e-4);
        assert_float_equal(logits[1], 0.1F, 1e-4);
    }
}

static void test_rows_are_for_one_model(void **state)
{
    (void)state;
    const struct ica_weight_rows rows = make_rows(NULL, NULL);
    struct ica_model model = {.name = "eye", .weights_sha256 = "abc", .dim = DIM};
    assert_true(ica_weight_rows_fit(&rows, &model));
    model.dim++;
    assert_false(ica_weight_rows_fit(&rows, &model));
    model.dim--;
    model.weights_sha256[0] = 'b';
    assert_false(ica_weight_rows_fit(&rows, &model));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_rows_see_the_direction_alone),
        cmocka_unit_test(test_classes_compete_fairly),
        cmocka_unit_test(test_rows_are_for_one_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
