/* SPDX-License-Identifier: Apache-2.0 */
/* Captions are pruned by the classes of three images: dogs, one of them with a ball. */
#include "domain/description/concepts/caption_check.h"

#include <stdio.h>

#include "base/memory.h"
#include "support/cmocka_all.h"

enum { DOG, BALL, HOT_DOG, ORANGE, TABLE, KNOWN_CLASSES, PERSON = KNOWN_CLASSES, N_CLASSES };

static const struct ica_wordnet_row classes[N_CLASSES] = {
    {"c0", "", DOG},    {"c1", "", BALL},  {"c2", "", HOT_DOG},
    {"c3", "", ORANGE}, {"c4", "", TABLE}, {"c5", "", PERSON},
};

static const struct ica_name_row names[] = {
    {"c0", "dog", "dogs", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c1", "ball", "balls", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c2", "hot dog", "hot dogs", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c3", "orange", "oranges", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c4", "table", "tables", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c5", "person", "people", "", ICA_CONCEPT_BASIC, false, NULL, false},
};

static const float probabilities[][KNOWN_CLASSES] = {
    {[DOG] = 0.99F, [TABLE] = 0.002F}, {[DOG] = 0.7F, [BALL] = 0.2F}, {[DOG] = 1}, {[TABLE] = 1}};

static void test_what_is_left(void **state)
{
    static const char *const captions[][2] = {
        {"a black dog with a ball", "a black dog with a ball"},
        {"A dog.", "A dog."},
        {"a dog sitting on a table", "a dog"},
        {"Dogs, balls and tables", "Dogs, balls"},
        {"a dog, a table", "a dog"},
        {"a table with a dog", ""},
        {"two hot dogs", ""},
        {"an orange dog on top of grass", "an orange dog on top of grass"},
        {"a dog beside an orange", "a dog"},
        {"a dog and people", "a dog and people"}, /* no class covers people */
        {"", ""},
    };
    struct ica_taxonomy taxonomy = {0};
    size_t members[] = {0, 1, 2, 3};
    const struct ica_cluster cluster = {
        .members = members, .n_members = 4, .representatives = {0, 1, 2}, .n_representatives = 3};
    const struct ica_features features = {
        .n = 4, .probabilities = probabilities[0], .n_classes = KNOWN_CLASSES};
    (void)state;
    assert_int_equal(
        ica_taxonomy_init(&taxonomy, classes, N_CLASSES, names, ICA_ARRAY_LEN(names), NULL),
        ICA_OK);
    for (size_t i = 0; i < ICA_ARRAY_LEN(captions); i++) {
        char text[64];
        (void)snprintf(text, sizeof text, "%s", captions[i][0]);
        ica_caption_check(&taxonomy, &features, &cluster, text);
        assert_string_equal(text, captions[i][1]);
    }
    ica_taxonomy_clear(&taxonomy);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_what_is_left)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
