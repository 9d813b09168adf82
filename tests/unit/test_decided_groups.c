/* SPDX-License-Identifier: Apache-2.0 */
/* Applying users' decisions to the groups that a strategy finds. */
#include "support/cmocka_all.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/collection/decided_groups.h"
#include "domain/collection/theme_list.h"

#define N 10 /* images 1 to 10 */

static const int64_t numbers[N] = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10};

/* A letter for each image: its group, 'a' is 0; '-' is in none. */
static struct ica_decided_groups apply_to(struct ica_grouping found, const char *groups,
                                          const struct ica_decision *decisions, size_t n_decisions)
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
    found.assignments = assignments;
    found.n_assignments = n;
    assert_int_equal(
        ica_decided_groups_make(&out, numbers, n, &found, decisions, n_decisions, NULL), ICA_OK);
    return out;
}

static struct ica_decided_groups apply(const char *groups, const struct ica_decision *decisions,
                                       size_t n_decisions)
{
    return apply_to((struct ica_grouping){0}, groups, decisions, n_decisions);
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

/* The edits that shared-rules/corrections.txt describes. */
static void expect_replay(const char *edit, const char *before, const char *after)
{
    const char *const names[] = {"merge", "move", "split", "ungroup", "name"};
    struct ica_decision edits[] = {
        {ABOUT(0, 8, 1, 2, 3), IMAGES(1, 2, 3, 4, 5, 6)},
        {ABOUT(0, 8, 1, 2, 3), IMAGES(4)},
        {.group = 'z' - 'a', .last_image = 8, .text = "", IMAGES(1, 2)},
        {.group = ICA_NO_CLUSTER, .last_image = 8, .text = "", IMAGES(3)},
        {ABOUT(0, 8, 1, 2, 3)},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        if (strcmp(edit, names[i]) == 0) {
            edits[i].number = 1;
            edits[i].kind = edits[i].n_images > 0 ? ICA_DECISION_GATHER : ICA_DECISION_NAME;
            edits[i].text = edits[i].n_images > 0 ? "" : "Mine";
            struct ica_decided_groups found = apply(before, &edits[i], 1);
            char letters[N + 1] = "";
            for (size_t k = 0; k < found.n; k++) {
                const struct ica_decided_group *group =
                    ica_decided_groups_find(&found, found.groups[k]);
                letters[k] = group ? (char)((group->name ? 'A' : 'a') + group->id) : '-';
            }
            assert_string_equal(letters, after);
            ica_decided_groups_clear(&found);
            return;
        }
    }
    fail_msg("unknown edit: %s", edit);
}

static void test_cases_shared_with_the_page(void **state)
{
    (void)state;
    FILE *cases = fopen(ICA_TEST_DATA "/shared-rules/corrections.txt", "r");
    assert_non_null(cases);
    for (char line[128]; fgets(line, sizeof line, cases);) {
        char words[3][N + 1];
        if (line[0] != '#') {
            assert_int_equal(sscanf(line, "%10s %10s %10s", words[0], words[1], words[2]), 3);
            expect_replay(words[0], words[1], words[2]);
        }
    }
    assert_int_equal(fclose(cases), 0);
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
    /* Image 7 joined the new group afterwards. */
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
    /* The name no longer applies if its images are scattered, or a small part of a group. */
    struct ica_decided_groups spread = apply("ddeebbbb", &name, 1);
    assert_false(spread.holds[0]);
    ica_decided_groups_clear(&spread);
    name.group_size = 2;
    name.n_witnesses = 2;
    struct ica_decided_groups swallowed = apply("dddddddd", &name, 1);
    assert_false(swallowed.holds[0]);
    ica_decided_groups_clear(&swallowed);
    /* Images added later do not change a group's identity. */
    name.last_image = 2;
    struct ica_decided_groups grown = apply("dddddddd", &name, 1);
    assert_true(grown.holds[0]);
    assert_string_equal(grown.items[0].name, "Anna");
    ica_decided_groups_clear(&grown);
}

static void test_a_name_outlives_some_of_its_images(void **state)
{
    (void)state;
    /* Image 11 has been deleted, and images 2 and 3 have joined since the group was named. */
    struct ica_decision name = {.number = 1, .kind = ICA_DECISION_NAME, ABOUT(0, 11, 1, 11)};
    name.text = "Anna";
    struct ica_decided_groups same = apply("aaabb", &name, 1);
    assert_true(same.holds[0]);
    ica_decided_groups_clear(&same);
    struct ica_decided_groups swallowed = apply("aaaaa", &name, 1);
    assert_false(swallowed.holds[0]);
    ica_decided_groups_clear(&swallowed);
    /* What is left of the group does not name another one. */
    struct ica_decided_groups other = apply("dddbb", &name, 1);
    assert_false(other.holds[0]);
    ica_decided_groups_clear(&other);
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

/* Groups from 'd' on have no text. The later text of 'a' leaves its theme alone. */
static const struct ica_group_text texts[] = {
    {.group = 0, .theme = "Dogs"},
    {.group = 0, .theme = "", .decision = 1},
    {.group = 1, .theme = "Dogs"},
    {.group = 2, .theme = "Cats"},
};
static const struct ica_grouping themed = {.settings = "", .texts = texts, .n_texts = 4};

#define RENAME(from, to)                                                                           \
    {.kind = ICA_DECISION_THEME, .group = ICA_NO_CLUSTER, .theme = (from), .text = (to)}
#define FOUND(id, ...) {.kind = ICA_DECISION_GATHER, .group = (id), .text = "", IMAGES(__VA_ARGS__)}

/* `themes` has the first letter of each image's theme. Clears `found`. */
static void expect_themes(struct ica_decided_groups found, const char *themes)
{
    char text[N + 1] = "";
    for (size_t i = 0; i < found.n; i++) {
        const struct ica_decided_group *group = ica_decided_groups_find(&found, found.groups[i]);
        text[i] = *(group && group->theme ? group->theme : "-");
    }
    ica_decided_groups_clear(&found);
    assert_string_equal(text, themes);
}

static void test_themes_are_renamed_and_merged_in_order(void **state)
{
    (void)state;
    struct ica_decision decisions[] = {RENAME("Dogs", "Pets"), RENAME("Dogs", "Wolves"),
                                       RENAME("Cats", "Pets"), RENAME("Pets", "Animals")};
    expect_themes(apply_to(themed, "aabbccd-", decisions, 0), "DDDDCCO-");
    expect_themes(apply_to(themed, "aabbccd-", decisions, 2), "PPPPCCO-");
    struct ica_decided_groups all = apply_to(themed, "aabbccd-", decisions, 4);
    assert_memory_equal(all.holds, ((bool[]){true, false, true, true}), 4 * sizeof(bool));
    expect_themes(all, "AAAAAAO-");
    decisions[0].is_undone = true;
    expect_themes(apply_to(themed, "aabbccd-", decisions, 4), "WWWWAAO-");
}

static void test_a_moved_group_follows_its_images_and_later_renames(void **state)
{
    (void)state;
    struct ica_decision decisions[] = {RENAME("Dogs", "Pets"),
                                       {.kind = ICA_DECISION_THEME, ABOUT(0, 6, 1, 2)},
                                       RENAME("Dogs", "Wolves")};
    decisions[1].text = "Dogs";
    expect_themes(apply_to(themed, "aabbcc", decisions, 2), "DDPPCC");
    expect_themes(apply_to(themed, "aabbcc", decisions, 3), "WWPPCC");
    expect_themes(apply_to(themed, "ccaabb", decisions, 3), "WWPPPP");

    struct ica_decided_groups plain = apply("aabbcc", decisions, 3);
    assert_memory_equal(plain.holds, ((bool[]){false, false, false}), 3 * sizeof(bool));
    expect_themes(plain, "------");
}

static void test_a_new_group_takes_the_theme_of_most_images(void **state)
{
    (void)state;
    const struct ica_decision decisions[] = {RENAME("Dogs", "Pets"), FOUND(7, 1, 2, 3, 5, 6),
                                             FOUND(8, 9, 10)};
    expect_themes(apply_to(themed, "ccaccbba--", decisions, 3), "CCCCCCPPOO");
    expect_themes(apply_to(themed, "ccacabba--", decisions, 3), "PPPCPPPPOO");
    expect_themes(apply("ccacabba--", decisions, 3), "----------");

    struct ica_grouping in_spanish = themed;
    in_spanish.settings = "strategy=auto&language=es";
    assert_string_equal(ica_grouping_other_theme(&in_spanish), "Otras fotos");
}

static void test_the_list_of_themes(void **state)
{
    (void)state;
    static const char *const themes[] = {"Other photos", "Cats", "Dogs", NULL, "Dogs"};
    static const size_t sizes[] = {9, 4, 3, 3, 2};
    struct ica_theme_list list = {0};
    for (size_t g = 0; g < 5; g++) {
        assert_int_equal(ica_theme_list_add(&list, themes[g], (int64_t)g, sizes[g], NULL), ICA_OK);
    }
    ica_theme_list_sort(&list);
    assert_int_equal(list.n, 3);
    assert_int_equal(list.items[0].n_images, 5);
    assert_memory_equal(list.items[0].groups, ((int64_t[]){2, 4}), 2 * sizeof(int64_t));
    assert_string_equal(list.items[2].name, "Other photos");
    ica_theme_list_clear(&list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_merge_holds_in_other_groupings),
        cmocka_unit_test(test_cases_shared_with_the_page),
        cmocka_unit_test(test_new_group_and_undo),
        cmocka_unit_test(test_taken_out_of_a_group),
        cmocka_unit_test(test_names_follow_their_images),
        cmocka_unit_test(test_a_name_outlives_some_of_its_images),
        cmocka_unit_test(test_order_cover_and_hidden),
        cmocka_unit_test(test_themes_are_renamed_and_merged_in_order),
        cmocka_unit_test(test_a_moved_group_follows_its_images_and_later_renames),
        cmocka_unit_test(test_a_new_group_takes_the_theme_of_most_images),
        cmocka_unit_test(test_the_list_of_themes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
