/* SPDX-License-Identifier: Apache-2.0 */
/* One text out of a few captions. */
#include "domain/caption/caption_text.h"

#include <string.h>

#include "support/cmocka_all.h"

static void test_texts_are_cut_after_a_word(void **state)
{
    (void)state;
    const char *const captions[] = {"a black dog"};
    char text[32];
    ica_captions_join(captions, 1, text, 12);
    assert_string_equal(text, "a black dog");
    ica_captions_join(captions, 1, text, 11);
    assert_string_equal(text, "a black");
    ica_captions_join(captions, 1, text, 4);
    assert_string_equal(text, "a");
    const char *const one_word[] = {"d\xC3\xA9j\xC3\xA0vu"};
    ica_captions_join(one_word, 1, text, 3);
    assert_string_equal(text, "d");
}

static void test_captions_are_joined(void **state)
{
    (void)state;
    const char *const captions[] = {"there is a dog", "a cat", "a cat"};
    char text[64];
    ica_captions_join(captions, 3, text, sizeof text);
    assert_string_equal(text, "there is a dog / a cat / a cat");
    ica_captions_join(captions, 1, text, sizeof text);
    assert_string_equal(text, "there is a dog");
    static const struct {
        size_t size;
        const char *expected;
    } cut[] = {
        {31, "there is a dog / a cat / a cat"},
        {30, "there is a dog / a cat / a"},
        {26, "there is a dog / a cat"},
        {25, "there is a dog / a cat"},
        {23, "there is a dog / a cat"},
        {22, "there is a dog / a"},
        {18, "there is a dog"},
        {16, "there is a dog"},
        {14, "there is a"},
    };
    for (size_t i = 0; i < sizeof cut / sizeof *cut; i++) {
        ica_captions_join(captions, 3, text, cut[i].size);
        assert_string_equal(text, cut[i].expected);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_texts_are_cut_after_a_word),
        cmocka_unit_test(test_captions_are_joined),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
