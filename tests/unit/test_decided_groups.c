/* SPDX-License-Identifier: Apache-2.0 */
/* What users decided about groups, applied to groups as a strategy finds them. */
#include "support/cmocka_all.h"

#include <string.h>

#include "domain/collection/decided_groups.h"

#define N 10 /* images 1 to 10 */

static const int64_t numbers[N] = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10};

/* A letter for each image: its group, 'a' is 0; '-' is in none. */
static struct ica_decided_groups apply(const char *groups, const struct ica_decision *decisions,
                                       size_t n_decisions)
{
    struct ica_assignment assignments[N];
    struct ica_decided_groups out;
    size_t n = strlen(groups);
    for (size_t i = 0; i < n; i++) {
        assignments[i] =
            (struct ica_assignment){.image = numbers[i],
                                    .group = groups[i] == '-' ? ICA_NO_CLUSTER : groups[i] - 'a',
                                    .position = (uint32_t)i};
    }
    assert_int_equal(
        ica_decided_groups_make(&out, numbers, n, assignments, n, decisions, n_decisions, NULL),
        ICA_OK);
    return out;
}

static void expect(struct ica_decided_groups *found, const char *groups)
{
    char text[N + 1] = "";
    for (size_t i = 0; i < found->n; i++) {
        text[i] = found->groups[i] == ICA_NO_CLUSTER ? '-' : (char)('a' + found->groups[i]);
    }
    assert_string_equal(text, groups);
}

/* A decision about the group of some images, made when all of `n_images` were there. */
#define ABOUT(group_id, last, ...)                                                                 \
    .group = (group_id), .last_image = (last), .text = "",                                         \
    .witnesses = (const int64_t[]){__VA_ARGS__},                                                   \
    .n_witnesses = sizeof(int64_t[]){__VA_ARGS__} / sizeof(int64_t),                               \
    .group_size = sizeof(int64_t[]){__VA_ARGS__} / sizeof(int64_t)
#define IMAGES(...)                                                                                \
    .images = (const int64_t[]){__VA_ARGS__},                                                      \
    .n_images = sizeof(int64_t[]){__VA_ARGS__} / sizeof(int64_t)

static void test_merge_holds_in_other_groupings(void **state)
{
    (void)state;
    const struct ica_decision merge = {
        .number = 1, .kind = ICA_DECISION_GATHER, ABOUT(0, 8, 1, 2, 3), IMAGES(1, 2, 3, 4, 5, 6)};
    struct ica_decided_groups same = apply("aaabbbcc", &merge, 1);
    expect(&same, "aaaaaacc");
    assert_int_equal(same.n_groups, 2);
    ica_decided_groups_clear(&same);
    struct ica_decided_groups finer = apply("ddefghcc", &merge, 1);
    expect(&finer, "ddddddcc");
    ica_decided_groups_clear(&finer);
    struct ica_decided_groups coarser = apply("dddccccc", &merge, 1);
    expect(&coarser, "ddddddcc");
    ica_decided_groups_clear(&coarser);
}

static void test_new_group_and_undo(void **state)
{
    (void)state;
    struct ica_decision split = {.number = 1,
                                 .kind = ICA_DECISION_GATHER,
                                 .group = 5,
                                 .last_image = 6,
                                 .text = "",
                                 IMAGES(1, 2)};
    /* Image 7 came to the new group afterwards. */
    struct ica_decided_groups split_up = apply("aaaabbf", &split, 1);
    expect(&split_up, "ffaabbf");
    ica_decided_groups_clear(&split_up);
    split.is_undone = true;
    struct ica_decided_groups undone = apply("aaaabbf", &split, 1);
    expect(&undone, "aaaabba");
    assert_false(undone.holds[0]);
    ica_decided_groups_clear(&undone);
}

static void test_taken_out_of_a_group(void **state)
{
    (void)state;
    const struct ica_decision release = {.number = 1,
                                         .kind = ICA_DECISION_GATHER,
                                         .group = ICA_NO_CLUSTER,
                                         .last_image = 5,
                                         .text = "",
                                         IMAGES(3)};
    struct ica_decided_groups found = apply("aaabb", &release, 1);
    expect(&found, "aa-bb");
    ica_decided_groups_clear(&found);
}

static void test_names_follow_their_images(void **state)
{
    (void)state;
    struct ica_decision name = {.number = 1, .kind = ICA_DECISION_NAME, ABOUT(0, 8, 1, 2, 3, 4)};
    name.text = "Anna";
    struct ica_decided_groups other = apply("dddebbbb", &name, 1);
    assert_true(other.holds[0]);
    assert_string_equal(ica_decided_groups_find(&other, 3)->name, "Anna");
    assert_null(ica_decided_groups_find(&other, 4)->name);
    ica_decided_groups_clear(&other);
    /* Spread out, or one of many: it is said that the name does not hold. */
    struct ica_decided_groups spread = apply("ddeebbbb", &name, 1);
    assert_false(spread.holds[0]);
    ica_decided_groups_clear(&spread);
    name.group_size = 2;
    name.n_witnesses = 2;
    struct ica_decided_groups swallowed = apply("dddddddd", &name, 1);
    assert_false(swallowed.holds[0]);
    ica_decided_groups_clear(&swallowed);
    /* What came later makes a group no other one. */
    name.last_image = 2;
    struct ica_decided_groups grown = apply("dddddddd", &name, 1);
    assert_true(grown.holds[0]);
    assert_string_equal(grown.items[0].name, "Anna");
    ica_decided_groups_clear(&grown);
}

static void test_order_cover_and_hidden(void **state)
{
    (void)state;
    struct ica_decision decisions[] = {
        {.number = 1, .kind = ICA_DECISION_PIN, ABOUT(1, 8, 6, 7, 8)},
        {.number = 2, .kind = ICA_DECISION_COVER, ABOUT(0, 8, 1, 2, 3, 4, 5), IMAGES(4)},
        {.number = 3, .kind = ICA_DECISION_HIDE, ABOUT(0, 8, 1, 2, 3, 4, 5)},
    };
    decisions[0].text = decisions[2].text = "yes";
    struct ica_decided_groups found = apply("aaaaabbb", decisions, 3);
    assert_int_equal(found.items[0].id, 1);
    assert_true(found.items[0].is_pinned);
    assert_int_equal(found.items[0].cover, 5);
    assert_int_equal(found.items[1].cover, 3);
    assert_true(found.items[1].is_hidden);
    ica_decided_groups_clear(&found);
    decisions[0].text = decisions[2].text = "";
    found = apply("aaaaabbb", decisions, 3);
    assert_int_equal(found.items[0].id, 0);
    assert_false(found.items[0].is_hidden);
    ica_decided_groups_clear(&found);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_merge_holds_in_other_groupings),
        cmocka_unit_test(test_new_group_and_undo),
        cmocka_unit_test(test_taken_out_of_a_group),
        cmocka_unit_test(test_names_follow_their_images),
        cmocka_unit_test(test_order_cover_and_hidden),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
