/* SPDX-License-Identifier: Apache-2.0 */
/* The noun phrase that several captions share. */
#include "domain/caption/caption_text.h"

#include <string.h>

#include "base/memory.h"
#include "domain/caption/english_words.h"
#include "support/cmocka_all.h"

struct example {
    const char *expected;
    const char *captions[3];
};

static void check(const struct example examples[], size_t n_examples)
{
    for (size_t i = 0; i < n_examples; i++) {
        char text[128];
        size_t n = 0;
        while (n < 3 && examples[i].captions[n]) {
            n++;
        }
        double support = ica_captions_shared_phrase(examples[i].captions, n, text, sizeof text);
        assert_string_equal(text, examples[i].expected);
        assert_true(*text ? support > 0.5 && support <= 1 : support == 0);
    }
}

static void test_subject_needs_a_majority(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"dresses", {"a black tank top.", "a dress on a hanger.", "a red polka dot dress."}},
        {"watermelons", {"a display of fruit.", "a group of watermelons.", "a watermelon."}},
        {"saxophones", {"a man playing a saxophone.", "a saxophone. It is long", "a saxophone"}},
        {"desert scenes", {"a tree in a desert", "a dry desert scene", "a rock"}},
        {"", {"a cat on a table", "a bowl on a table", "a hat on a table"}},
        {"", {"a winter scene", "a city scene", "a scene"}},
        {"", {"", ". , .", "the"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_only_agreed_details_stay(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"black leather shoes",
         {"a pair of black leather shoes on a floor.", "black leather shoes.", "a black shoe."}},
        {"apples", {"green apples in a box", "green apples in a box", "red apples"}},
        {"black and white cats", {"a black and white cat", "two black and white cats"}},
        {"dogs in the snow", {"a brown dog running in the snow.", "two dogs playing in the snow."}},
        {"bicycles on a road", {"a bicycle parked on a wet road", "a bicycle on a road"}},
        {"bowls of soup", {"a bowl of soup", "a bowl of soup, which is hot", "a bowl"}},
        {"swimming pools", {"a large swimming pool", "a swimming pool", "a pool"}},
        {"ice cream cones",
         {"an ice cream cone held in a hand", "an ice cream cone held by a boy"}},
        {"temples", {"a large, ancient temple", "a vast, ruined temple made of stone"}},
        {"cheese", {"a piece of cheese", "pieces of cheese"}},
        {"mushrooms", {"a mushroom with its cap", "a mushroom with its cap"}},
        {"flowers", {"a flower with tiny flowers", "a flower in the foreground"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_people(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"people running", {"a person running on a field.", "a woman jumping", "a man running."}},
        {"people on the beach",
         {"a woman and a child on the beach", "people on a hill", "a beach"}},
        {"men holding a camera",
         {"a man holding a camera and taking a photo",
          "a man holding a camera and taking a picture"}},
        {"people", {"a man and a woman", "a man and a woman", "a person"}},
        {"children", {"a boy on a log", "a girl in a field", "a child"}},
        {"women", {"a woman walking down a street", "a woman dancing down a street"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_single_caption(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"an old bus on a road", {"a photograph of an old bus parked on a road. The bus is"}},
        {"a clock", {"a clock in the middle of the image"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_limits(void **state)
{
    (void)state;
    char text[12];
    char caption[512];
    const char *const captions[] = {caption, caption};
    memcpy(caption, "a hot air balloon", sizeof "a hot air balloon");
    (void)ica_captions_shared_phrase(captions, 2, text, sizeof text);
    assert_string_equal(text, "hot air");
    for (size_t period = 2; period < sizeof caption; period *= 4) { /* many words, then long ones */
        for (size_t i = 0; i < sizeof caption; i++) {
            caption[i] = i % period ? 'x' : ' ';
        }
        caption[sizeof caption - 1] = 0;
        (void)ica_captions_shared_phrase(captions, 2, text, sizeof text);
        assert_true(strlen(text) < sizeof text);
    }
}

static void test_plurals(void **state)
{
    (void)state;
    static const char *const pairs[][2] = {
        {"bus", "buses"},   {"city", "cities"},   {"toy", "toys"},      {"woman", "women"},
        {"sheep", "sheep"}, {"shelf", "shelves"}, {"beach", "beaches"}, {"tomato", "tomatoes"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(pairs); i++) {
        char plural[ICA_MAX_WORD];
        ica_word_plural(pairs[i][0], plural);
        assert_string_equal(plural, pairs[i][1]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_subject_needs_a_majority),
        cmocka_unit_test(test_only_agreed_details_stay),
        cmocka_unit_test(test_people),
        cmocka_unit_test(test_single_caption),
        cmocka_unit_test(test_limits),
        cmocka_unit_test(test_plurals),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
