/* SPDX-License-Identifier: Apache-2.0 */
/* Few-shot classification of made-up images: each kind is scattered around its own axis. */
#include <string.h>

#include "base/random.h"
#include "domain/agreement/classifier.h"
#include "support/cmocka_all.h"

enum { DIM = 24, MAX_IMAGES = 300, N_KINDS = 4 };

struct set {
    size_t n;
    float rows[MAX_IMAGES][DIM];
    int32_t kinds[MAX_IMAGES];
    int32_t labels[MAX_IMAGES];
    float chances[MAX_IMAGES];
};

static struct set examples, fresh;

static void draw(struct set *set, const size_t sizes[N_KINDS], double noise)
{
    struct ica_random random = {set == &fresh ? 1 : 2};
    set->n = 0;
    for (int32_t kind = 0; kind < N_KINDS; kind++) {
        for (size_t i = 0; i < sizes[kind]; i++) {
            for (int32_t k = 0; k < DIM; k++) {
                set->rows[set->n][k] =
                    (float)((k == kind) + noise * (ica_random_real(&random) - 0.5));
            }
            set->kinds[set->n++] = kind;
        }
    }
}

/* Learn from `examples`, and label `n` images of `fresh`. */
static enum ica_status sort(size_t n_classes, size_t first, size_t n)
{
    const struct ica_features known = {.n = examples.n, .dim = DIM, .embeddings = examples.rows[0]};
    const struct ica_features unknown = {.n = n, .dim = DIM, .embeddings = fresh.rows[first]};
    struct ica_classifier classifier = {0};
    struct ica_scratch memory = {0};
    enum ica_status status =
        ica_classifier_learn(&classifier, &(struct ica_classifier_images){.features = &known},
                             examples.kinds, n_classes, ICA_WORK_ALONE, &memory, NULL);
    if (!status) {
        status =
            ica_classifier_apply(&classifier, &(struct ica_classifier_images){.features = &unknown},
                                 ICA_WORK_ALONE, fresh.labels + first, fresh.chances + first, NULL);
    }
    ica_scratch_clear(&memory);
    return status;
}

static void test_classes_of_any_size_get_their_images_and_no_others(void **state)
{
    (void)state;
    static const struct {
        int32_t n_classes;
        size_t examples[N_KINDS], fresh[N_KINDS];
    } cases[] = {
        {3, {5, 5, 5}, {20, 20, 20, 20}},
        {3, {1, 1, 1}, {9, 9, 9, 9}},
        {3, {250, 2, 1}, {9, 9, 9, 9}},
        {3, {5, 5, 5}, {250, 1, 0, 1}},
        {1, {1}, {5, 5}},
        {2, {5, 5}, {0, 0, 3}},
    };
    for (size_t c = 0; c < sizeof cases / sizeof *cases; c++) {
        draw(&examples, cases[c].examples, 0.2);
        draw(&fresh, cases[c].fresh, 0.2);
        assert_int_equal(sort((size_t)cases[c].n_classes, 0, fresh.n), ICA_OK);
        for (size_t i = 0; i < fresh.n; i++) {
            bool is_known = fresh.kinds[i] < cases[c].n_classes;
            assert_int_equal(fresh.labels[i], is_known ? fresh.kinds[i] : ICA_NONE_OF_THESE);
            assert_true(is_known ? fresh.chances[i] > 0.8F : fresh.chances[i] == 0);
        }
    }
}

static size_t count_right(void)
{
    size_t n = 0;
    for (size_t i = 0; i < fresh.n; i++) {
        n += fresh.labels[i] == fresh.kinds[i];
    }
    return n;
}

static void test_new_images_help_each_other(void **state)
{
    (void)state;
    draw(&examples, (size_t[N_KINDS]){2, 2, 2}, 1.1);
    draw(&fresh, (size_t[N_KINDS]){100, 100, 100}, 1.1);
    for (size_t i = 0; i < fresh.n; i++) {
        assert_int_equal(sort(3, i, 1), ICA_OK);
    }
    size_t one_by_one = count_right();
    assert_int_equal(sort(3, 0, fresh.n), ICA_OK);
    assert_true(count_right() > one_by_one);
}

static void reverse(struct set *set)
{
    const struct set old = *set;
    for (size_t i = 0; i < set->n; i++) {
        memcpy(set->rows[i], old.rows[set->n - 1 - i], sizeof set->rows[i]);
        set->kinds[i] = old.kinds[set->n - 1 - i];
        set->chances[i] = old.chances[set->n - 1 - i];
    }
}

static void test_order_does_not_matter(void **state)
{
    (void)state;
    draw(&examples, (size_t[N_KINDS]){4, 7, 3}, 1);
    draw(&fresh, (size_t[N_KINDS]){30, 30, 30, 9}, 1);
    assert_int_equal(sort(3, 0, fresh.n), ICA_OK);
    reverse(&examples);
    reverse(&fresh);
    const struct set before = fresh;
    assert_int_equal(sort(3, 0, fresh.n), ICA_OK);
    assert_memory_equal(fresh.chances, before.chances, sizeof fresh.chances);
}

static void test_a_class_needs_an_example(void **state)
{
    (void)state;
    draw(&examples, (size_t[N_KINDS]){1, 1}, 0);
    for (size_t i = 0; i < examples.n; i++) {
        examples.kinds[i] = ICA_NONE_OF_THESE;
        assert_int_equal(sort(2, 0, 0), ICA_EINVALID);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_classes_of_any_size_get_their_images_and_no_others),
        cmocka_unit_test(test_new_images_help_each_other),
        cmocka_unit_test(test_order_does_not_matter),
        cmocka_unit_test(test_a_class_needs_an_example),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
