/* SPDX-License-Identifier: Apache-2.0 */
/* The noun phrase that several captions share. */
#include "domain/caption/caption_text.h"

#include <string.h>

#include "base/memory.h"
#include "support/cmocka_all.h"

struct example {
    const char *expected;
    const char *captions[3];
};

static void check(const struct example examples[], size_t n_examples)
{
    for (size_t i = 0; i < n_examples; i++) {
        char text[ICA_MAX_DESCRIPTION];
        size_t n = 0;
        while (n < 3 && examples[i].captions[n]) {
            n++;
        }
        double support = ica_captions_shared_phrase(examples[i].captions, n, text);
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
        {"street scenes", {"a busy street scene in Rome", "a street scene", "a rock"}},
        {"", {"a cat on a table", "a bowl on a table", "a hat on a table"}},
        {"", {"a winter scene", "a city scene", "a scene"}},
        {"", {"", ". , .", "the"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_only_agreed_words_before_the_noun_stay(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"black leather shoes",
         {"a pair of black leather shoes on a floor.", "black leather shoes.", "a hat."}},
        {"apples", {"green apples in a box", "green apples in a box", "red apples"}},
        {"black and white cats", {"a black and white cat", "two black and white cats"}},
        {"white cats", {"a black and white cat", "a brown and white cat"}},
        {"dogs", {"a brown dog running in the snow.", "two dogs playing in the snow."}},
        {"bicycles", {"a bicycle parked on a wet road", "a bicycle on a road"}},
        {"carrots", {"a tray of carrots", "a tray of carrots, which are long", "a crate"}},
        {"swimming pools", {"a large swimming pool", "a swimming pool"}},
        {"ice cream cones",
         {"an ice cream cone held in a hand", "an ice cream cone held by a boy"}},
        {"temples", {"a large, ancient temple", "a large, ruined temple made of stone"}},
        {"roads", {"a dark, foggy, quiet road", "a foggy, wet road, which bends"}},
        {"cheese", {"a piece of cheese", "pieces of cheese"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_people_are_left_to_the_vocabulary(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"", {"a man and a woman", "a man and a woman", "a man running."}},
        {"", {"a boy on a log", "a boy in a field", "a group of boys"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_single_caption(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"old bus", {"a photograph of an old bus parked on a road. The bus is"}},
        {"clock", {"a clock in the middle of the image"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

static void test_limits(void **state)
{
    (void)state;
    char text[ICA_MAX_DESCRIPTION];
    char caption[512];
    const char *const captions[] = {caption, caption};
    for (size_t period = 2; period < sizeof caption; period *= 4) { /* many words, then long ones */
        for (size_t i = 0; i < sizeof caption; i++) {
            caption[i] = i % period ? 'x' : ' ';
        }
        caption[sizeof caption - 1] = 0;
        (void)ica_captions_shared_phrase(captions, 2, text);
        assert_true(strlen(text) < sizeof text);
    }
}

static void test_plurals(void **state)
{
    (void)state;
    static const struct example examples[] = {
        {"buses", {"a bus", "a bus"}},          {"cities", {"a city", "cities"}},
        {"toys", {"a toy", "a toy"}},           {"sheep", {"a sheep", "sheep"}},
        {"shelves", {"a shelf", "shelves"}},    {"beaches", {"a beach", "a beach"}},
        {"tomatoes", {"a tomato", "tomatoes"}},
    };
    check(examples, ICA_ARRAY_LEN(examples));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_subject_needs_a_majority),
        cmocka_unit_test(test_only_agreed_words_before_the_noun_stay),
        cmocka_unit_test(test_people_are_left_to_the_vocabulary),
        cmocka_unit_test(test_single_caption),
        cmocka_unit_test(test_limits),
        cmocka_unit_test(test_plurals),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
