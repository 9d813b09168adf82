/* SPDX-License-Identifier: Apache-2.0 */
/* The text in which a grouping's options are stored. */
#include "support/cmocka_all.h"

#include <string.h>

#include "domain/collection/collection.h"
#include "domain/collection/settings_text.h"

static void test_a_value_cannot_become_another_option(void **state)
{
    static const char names[] = "R&D&strategy=events\n100% café %26 %";
    struct ica_buffer settings;
    ica_buffer_init(&settings, ICA_MAX_GROUPING_SETTINGS);
    const char *value = NULL;
    (void)state;
    assert_int_equal(ica_settings_text_add(&settings, "into", names, NULL), ICA_OK);
    assert_int_equal(ica_settings_text_add(&settings, "a&strategy", "events", NULL), ICA_EINVALID);
    assert_int_equal(ica_settings_text_add(&settings, "by", "colour", NULL), ICA_OK);
    char *rest = (char *)settings.data;
    assert_false(ica_grouping_is_by_event(rest));
    assert_string_equal(ica_settings_text_next(&rest, &value), "into");
    assert_string_equal(value, names);
    assert_string_equal(ica_settings_text_next(&rest, &value), "by");
    assert_null(ica_settings_text_next(&rest, &value));
    ica_buffer_clear(&settings);
}

static void test_the_longest_list_fits_once(void **state)
{
    static char list[ICA_MAX_VOCABULARY_BYTES + 1];
    static char value[sizeof list];
    struct ica_buffer settings;
    (void)state;
    ica_buffer_init(&settings, ICA_MAX_GROUPING_SETTINGS);
    memset(list, '&', ICA_MAX_OPTION_LIST - 1);
    assert_int_equal(ica_settings_text_add(&settings, "into", list, NULL), ICA_OK);
    memset(list, '&', sizeof list - 1);
    assert_int_equal(ica_settings_text_add(&settings, "vocabulary", list, NULL), ICA_OK);
    ica_settings_text_get(ica_buffer_text(&settings), "vocabulary", value, sizeof value);
    assert_string_equal(value, list);
    assert_int_equal(ica_settings_text_add(&settings, "vocabulary", list, NULL), ICA_ETOOLARGE);
    ica_buffer_clear(&settings);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_value_cannot_become_another_option),
        cmocka_unit_test(test_the_longest_list_fits_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
