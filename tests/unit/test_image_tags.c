/* SPDX-License-Identifier: Apache-2.0 */
/* Tags of single images, from a small tree of made-up classes. */
#include "domain/description/concepts/image_tags.h"

#include <string.h>

#include "base/memory.h"
#include "support/cmocka_all.h"

enum { PUG, TABBY, PORTRAIT, BEACH, KITCHEN, RECEIPT, N_CLASSES };

static const struct ica_wordnet_row classes[] = {
    {"c0", "", PUG},   {"c1", "", TABBY},   {"c2", "", PORTRAIT},
    {"c3", "", BEACH}, {"c4", "", KITCHEN}, {"c5", "", RECEIPT},
};

static const struct ica_name_row names[] = {
    {"c0", "dog", "dogs", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c1", "cat", "cats", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"+", "animal", "animals", "dog, cat", ICA_CONCEPT_VAGUE, false, NULL, false},
    {"+", "dog or cat", "dogs and cats", "dog, cat", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c2", "portrait", "portraits", "", ICA_CONCEPT_FINE, false, NULL, false},
    {"+", "person", "people", "portrait, dog", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c3", "beach", "beaches", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c4", "kitchen", "kitchens", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"c5", "receipt", "receipts", "", ICA_CONCEPT_BASIC, false, NULL, false},
    {"+", "document", "documents", "receipt, kitchen", ICA_CONCEPT_BASIC, false, NULL, false},
    {"+", "outdoors", "outdoors", "beach, dog", ICA_CONCEPT_TRAIT, false, NULL, false},
    {"+", "indoors", "indoors", "kitchen, cat", ICA_CONCEPT_TRAIT, false, NULL, false},
};

static int set_up(void **state)
{
    static struct ica_taxonomy taxonomy;
    *state = &taxonomy;
    return ica_taxonomy_init(&taxonomy, classes, N_CLASSES, names, ICA_ARRAY_LEN(names), NULL) !=
           ICA_OK;
}

static int tear_down(void **state)
{
    ica_taxonomy_clear(*state);
    return 0;
}

static float certainty_of(const struct ica_image_tags *tags, const char *name)
{
    for (size_t i = 0; i < tags->n; i++) {
        if (strcmp(tags->items[i].name, name) == 0) {
            return tags->items[i].certainty;
        }
    }
    return 0;
}

static struct ica_image_tags tag(const struct ica_taxonomy *taxonomy,
                                 const float probabilities[N_CLASSES])
{
    struct ica_image_tags tags;
    const struct ica_features features = {
        .n = 1, .probabilities = probabilities, .n_classes = N_CLASSES};
    ica_image_tags_find(taxonomy, &features, &tags);
    assert_true(tags.n <= ICA_MAX_IMAGE_TAGS);
    return tags;
}

static void test_what_it_shows_comes_first(void **state)
{
    const struct ica_image_tags tags = tag(*state, (const float[N_CLASSES]){[BEACH] = 0.9F});
    assert_string_equal(tags.items[0].name, "beach");
    assert_float_equal(tags.items[0].certainty, 0.9F, 1e-6);
    assert_float_equal(certainty_of(&tags, "outdoors"), 1, 1e-6);
    assert_float_equal(certainty_of(&tags, "photo"), 1, 1e-6);
    assert_float_equal(certainty_of(&tags, "indoors"), 0, 0);
}

/* "dog or cat" adds nothing to "dog"; where it is torn between the two it is all that is certain.
 */
static void test_wider_concepts_only_where_they_add_something(void **state)
{
    const struct ica_image_tags sure = tag(*state, (const float[N_CLASSES]){[TABBY] = 0.9F});
    assert_float_equal(certainty_of(&sure, "cat"), 0.9F, 1e-6);
    assert_float_equal(certainty_of(&sure, "dog or cat"), 0, 0);
    const struct ica_image_tags torn =
        tag(*state, (const float[N_CLASSES]){[TABBY] = 0.3F, [PUG] = 0.3F});
    assert_float_equal(certainty_of(&torn, "dog or cat"), 0.6F, 1e-6);
    assert_float_equal(certainty_of(&torn, "cat"), 0, 0);
}

static void test_documents_are_no_photos(void **state)
{
    const struct ica_image_tags tags = tag(*state, (const float[N_CLASSES]){[RECEIPT] = 0.95F});
    assert_float_equal(certainty_of(&tags, "receipt"), 0.95F, 1e-6);
    assert_float_equal(certainty_of(&tags, "document"), 0.95F, 1e-6);
    assert_float_equal(certainty_of(&tags, "photo"), 0, 0);
}

static void test_nothing_certain(void **state)
{
    const struct ica_image_tags tags = tag(*state, (const float[N_CLASSES]){[BEACH] = 0.1F});
    assert_int_equal(tags.n, 1);
    assert_string_equal(tags.items[0].name, "photo");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_what_it_shows_comes_first),
        cmocka_unit_test(test_wider_concepts_only_where_they_add_something),
        cmocka_unit_test(test_documents_are_no_photos),
        cmocka_unit_test(test_nothing_certain),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
