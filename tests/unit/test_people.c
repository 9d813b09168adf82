/* SPDX-License-Identifier: Apache-2.0 */
/* Grouping faces, naming them from metadata, and replaying corrections. A face here is a direction
 * in a plane, so two faces have the cosine of the angle between them. */
#include "base/memory.h"
#include "domain/people/people.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "domain/image/photo_notes.h"
#include "support/cmocka_all.h"

static struct ica_people people;

static int clear(void **state)
{
    (void)state;
    ica_people_clear(&people);
    return 0;
}

/* Returns the face's id. */
static int64_t add(int64_t image, float degrees, const char *date)
{
    const float vector[] = {cosf(degrees / 57.2958F), sinf(degrees / 57.2958F)};
    const struct ica_face_range photo = ica_faces_of_image(&people.faces, image);
    size_t cell = photo.end - photo.first;
    const struct ica_annotation found = {
        .box = {0.3F * (float)cell, 0, 0.2F, 0.2F}, .vector = vector, .dim = 2};
    const struct ica_face face = {.id = ica_annotation_id(image, cell)};
    assert_int_equal(ica_faces_add(&people.faces, face, &found, date, NULL), ICA_OK);
    return face.id;
}

/* `wanted` has the last digit of each face's cluster. */
static void assert_grouped(const char *wanted)
{
    char found[64] = "";
    float vectors[128];
    size_t size = people.faces.n * 2 * sizeof(float);
    memcpy(vectors, people.faces.vectors, size);
    assert_int_equal(ica_faces_group(&people.faces, ICA_WORK_ALONE, NULL), ICA_OK);
    memcpy(people.faces.vectors, vectors, size);
    for (size_t i = 0; i < people.faces.n; i++) {
        found[i] = (char)('0' + people.faces.items[i].cluster % 10);
    }
    assert_string_equal(found, wanted);
}

static void decide(enum ica_decision_kind kind, int64_t witness, int64_t face, const char *text)
{
    const struct ica_decision decision = {.kind = kind,
                                          .witnesses = &witness,
                                          .n_witnesses = 1,
                                          .images = &face,
                                          .n_images = 1,
                                          .text = text};
    assert_true(ica_decisions_add(&people.decisions, &decision));
}

static void test_lookalikes_in_one_photo_stay_apart_but_a_collage_joins(void **state)
{
    (void)state;
    for (int64_t image = 1; image <= 2; image++) {
        add(image, 0, "");
        add(image, 55, "");
    }
    add(3, 0, "");
    add(3, 5, "");
    assert_grouped("121211");
}

static void test_years_between_photos_allow_more_change(void **state)
{
    (void)state;
    add(1, 0, "2020:05:01");
    add(2, 64, "2020:05:01");
    add(3, -64, "2010:05:01");
    assert_grouped("121");
}

static void test_long_bursts_of_one_person_are_joined(void **state)
{
    (void)state;
    for (int64_t image = 1; image <= 30; image++) {
        add(image, image <= 15 ? 0 : 40, "");
    }
    assert_grouped("111111111111111111111111111111");
}

static void test_new_faces_never_merge_two_corrected_people(void **state)
{
    (void)state;
    add(1, 0, "");
    add(2, 70, "");
    assert_grouped("12");
    people.faces.items[0].is_decided = people.faces.items[1].is_decided = true;
    add(3, 30, "");
    add(4, 200, "");
    assert_grouped("1213");
}

static void edit_photo(int64_t image)
{
    const struct ica_face_range photo = ica_faces_of_image(&people.faces, image);
    for (size_t i = photo.first; i < photo.end; i++) {
        people.faces.items[i].is_former = true;
    }
}

static void test_a_face_that_changed_too_much_still_joins_its_former_self(void **state)
{
    (void)state;
    add(1, 0, "");
    assert_grouped("1");
    edit_photo(1);
    add(1, 60, "");
    assert_int_equal(ica_faces_recognise(&people.faces, NULL), ICA_OK);
    assert_int_equal(people.faces.items[1].same_as, 0);
    assert_grouped("11");
}

static void test_equal_faces_of_a_collage_are_told_apart_by_place(void **state)
{
    /* Where each of three faces is afterwards; negative if it is cut off. */
    static const struct {
        float x[3];
        float width;
    } edits[] = {{{0, 0.3F, 0.6F}, 0.2F},
                 {{0, 0.6F, -1}, 0.4F},
                 {{-1, 0, 0.43F}, 0.29F},
                 {{0.8F, 0.5F, 0.2F}, 0.2F}};
    for (size_t e = 0; e < sizeof edits / sizeof *edits; e++) {
        const int64_t ids[] = {add(1, 0, ""), add(1, 2, ""), add(1, 4, "")};
        people.faces.items[0].cluster = people.faces.items[1].cluster =
            people.faces.items[2].cluster = 1;
        edit_photo(1);
        for (size_t i = 0; i < 3; i++) {
            add(1, edits[e].x[i] < 0 ? 90 : 4 - 2 * (float)i, "");
            people.faces.items[3 + i].box =
                (struct ica_box){edits[e].x[i], 0, edits[e].width, 0.2F};
        }
        assert_int_equal(ica_faces_recognise(&people.faces, NULL), ICA_OK);
        for (size_t i = 0; i < 3; i++) {
            assert_int_equal(people.faces.items[3 + i].same_as, edits[e].x[i] < 0 ? 0 : ids[i]);
        }
        clear(state);
    }
}

static void test_a_removed_face_draws_its_likes(void **state)
{
    (void)state;
    int64_t right = add(1, 0, "");
    int64_t wrong = add(2, 50, "");
    assert_grouped("11");
    decide(ICA_DECISION_PERSON_REMOVE, right, wrong, "");
    add(3, 45, "");
    assert_int_equal(ica_people_replay(&people, NULL), ICA_OK);
    assert_grouped("188");
}

static void test_a_face_can_leave_the_person_that_it_founded(void **state)
{
    (void)state;
    int64_t first = add(1, 0, "");
    int64_t founder = add(2, 10, "");
    int64_t other = add(3, 180, "");
    assert_grouped("112");
    decide(ICA_DECISION_PERSON_REMOVE, first, founder, "");
    decide(ICA_DECISION_PERSON_MERGE, founder, other, "");
    decide(ICA_DECISION_PERSON_NAME, other, 0, "Guest");
    decide(ICA_DECISION_PERSON_REMOVE, other, founder, "");
    assert_int_equal(ica_people_replay(&people, NULL), ICA_OK);
    assert_int_equal(people.n, 3);
    assert_string_equal(ica_people_of_face(&people, 2)->name, "Guest");
    assert_true(ica_people_of_face(&people, 1)->is_stranger);
}

static void test_an_answered_question_is_not_asked_again(void **state)
{
    struct ica_merge_question questions[ICA_MAX_MERGE_QUESTIONS];
    size_t n = 0;
    (void)state;
    int64_t known = add(1, 0, "");
    add(2, 0, "");
    int64_t doubtful = add(3, 69, "");
    add(4, 180, "");
    assert_grouped("1123");
    assert_int_equal(ica_people_replay(&people, NULL), ICA_OK);
    assert_int_equal(ica_merge_questions_find(&people, questions, &n, NULL), ICA_OK);
    assert_int_equal(n, 1);
    assert_int_equal(questions[0].other->id, 2);
    decide(ICA_DECISION_PERSON_DISTINCT, doubtful, known, "");
    assert_int_equal(ica_merge_questions_find(&people, questions, &n, NULL), ICA_OK);
    assert_int_equal(n, 0);
}

static void test_names_without_boxes_need_a_photo_that_tells_a_couple_apart(void **state)
{
    static struct ica_note_lines lines;
    (void)state;
    ica_note_lines_add_face(&lines, (struct ica_named_face){.name = {"Bride", 5}});
    char *one = ica_notes_new("", lines.text);
    ica_note_lines_add_face(&lines, (struct ica_named_face){.name = {"Groom", 5}});
    char *both = ica_notes_new("", lines.text);
    const struct ica_image_notes notes[] = {{1, both}, {2, one}};
    add(1, 0, "");
    add(1, 120, "");
    add(2, 120, "");
    assert_grouped("122");
    assert_int_equal(ica_faces_name(&people.faces, notes, 1, NULL), ICA_OK);
    assert_true(!people.faces.items[0].name && !people.faces.items[1].name);
    assert_int_equal(ica_faces_name(&people.faces, notes, 2, NULL), ICA_OK);
    assert_string_equal(people.faces.items[0].name, "Groom");
    assert_string_equal(people.faces.items[1].name, "Bride");
    free(one);
    free(both);
}

static void test_a_name_may_have_an_article(void **state)
{
    static const char *const names[] = {"Ana", "Rui", "La Toya", "Toya", "De Niro"};
    /* The images 1 to 5 show one person each, and image 6 Ana and Rui. */
    static const char *const cases[][2] = {
        {"sem o Rui", "1345"},
        {"Ana sem o Rui", "1"},
        {"a Ana e o Rui", "6"},
        {"a Ana, o Rui", "6"},
        {"a Ana ou o Rui", "126"},
        {"fotos da Ana e do Rui", "6"},
        {"sem a Ana e o Rui", "345"},
        {"sem a Ana e com o Rui", "2"},
        {"Ana o Rui", "126"},
        {"la Ana sin el Rui", "1"},
        {"a Ana o a Rui", "126"},
        {"Ana without the Rui", "1"},
        {"La Toya", "3"},
        {"sin La Toya", "12456"},
        {"a Toya", "4"},
        {"De Niro", "5"},
        {"sem o De Niro", "12346"},
    };
    (void)state;
    for (size_t p = 0; p < ICA_ARRAY_LEN(names); p++) {
        decide(ICA_DECISION_PERSON_NAME, add((int64_t)p + 1, 72 * (float)p, ""), 0, names[p]);
    }
    add(6, 0, "");
    add(6, 72, "");
    assert_grouped("1234512");
    assert_int_equal(ica_people_replay(&people, NULL), ICA_OK);
    for (size_t c = 0; c < ICA_ARRAY_LEN(cases); c++) {
        bool is_admitted[] = {true, true, true, true, true, true};
        char *rest = NULL;
        assert_int_equal(ica_people_filter(&people, cases[c][0], (int64_t[]){1, 2, 3, 4, 5, 6},
                                           is_admitted, 6, &rest, NULL),
                         ICA_OK);
        for (int i = 0; i < 6; i++) {
            if (is_admitted[i] != (strchr(cases[c][1], '1' + i) != NULL) || !rest || *rest) {
                fail_msg("%s: image %d", cases[c][0], i + 1);
            }
        }
        free(rest);
    }
}

static void test_any_search_text_keeps_its_other_words(void **state)
{
    static const char *const pieces[] = {"Zoë ", "zoe", " ",  "and ",   "or ", "without ",
                                         "-",    "\"",  ", ", "beach ", "\xff"};
    uint32_t seed = 1;
    size_t n_named = 0;
    (void)state;
    decide(ICA_DECISION_PERSON_NAME, add(1, 0, ""), 0, "Zoë");
    assert_grouped("1");
    assert_int_equal(ica_people_replay(&people, NULL), ICA_OK);
    for (int round = 0; round < 2000; round++) {
        char text[512] = "";
        for (int i = 0, length = 0; i < round % 60; i++) {
            seed = seed * 1664525U + 1013904223U;
            length += snprintf(text + length, 9, "%s",
                               pieces[(seed >> 16) % (sizeof pieces / sizeof *pieces)]);
        }
        bool is_admitted[] = {true, true};
        char *rest = NULL;
        assert_int_equal(
            ica_people_filter(&people, text, (int64_t[]){1, 2}, is_admitted, 2, &rest, NULL),
            ICA_OK);
        assert_int_equal(is_admitted[0] && is_admitted[1], rest == NULL);
        assert_true(!rest || !*rest || !strstr(rest, "beach") == !strstr(text, "beach"));
        n_named += rest != NULL;
        free(rest);
    }
    assert_true(n_named > 500);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(test_a_name_may_have_an_article, clear),
        cmocka_unit_test_teardown(test_any_search_text_keeps_its_other_words, clear),
        cmocka_unit_test_teardown(test_lookalikes_in_one_photo_stay_apart_but_a_collage_joins,
                                  clear),
        cmocka_unit_test_teardown(test_years_between_photos_allow_more_change, clear),
        cmocka_unit_test_teardown(test_long_bursts_of_one_person_are_joined, clear),
        cmocka_unit_test_teardown(test_new_faces_never_merge_two_corrected_people, clear),
        cmocka_unit_test_teardown(test_a_face_that_changed_too_much_still_joins_its_former_self,
                                  clear),
        cmocka_unit_test_teardown(test_equal_faces_of_a_collage_are_told_apart_by_place, clear),
        cmocka_unit_test_teardown(test_a_removed_face_draws_its_likes, clear),
        cmocka_unit_test_teardown(test_a_face_can_leave_the_person_that_it_founded, clear),
        cmocka_unit_test_teardown(test_an_answered_question_is_not_asked_again, clear),
        cmocka_unit_test_teardown(test_names_without_boxes_need_a_photo_that_tells_a_couple_apart,
                                  clear),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
