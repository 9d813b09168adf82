/* SPDX-License-Identifier: Apache-2.0 */
/* The text in which a grouping's options are stored. */
#include "support/cmocka_all.h"

#include <string.h>

#include "domain/collection/collection.h"
#include "domain/collection/settings_text.h"

static void test_a_value_cannot_become_another_option(void **state)
{
    static const char names[] = "R&D&strategy=events\n100% café %26 %";
    char settings[ICA_MAX_GROUPING_SETTINGS + 1] = "";
    char *rest = settings;
    const char *value = NULL;
    (void)state;
    assert_true(ica_settings_text_add(settings, "into", names));
    assert_false(ica_settings_text_add(settings, "a&strategy", "events"));
    assert_true(ica_settings_text_add(settings, "by", "colour"));
    assert_false(ica_grouping_is_by_event(settings));
    assert_string_equal(ica_settings_text_next(&rest, &value), "into");
    assert_string_equal(value, names);
    assert_string_equal(ica_settings_text_next(&rest, &value), "by");
    assert_null(ica_settings_text_next(&rest, &value));
}

static void test_the_longest_list_fits_once(void **state)
{
    char settings[ICA_MAX_GROUPING_SETTINGS + 1] = "";
    char list[ICA_MAX_OPTION_LIST] = "";
    char value[ICA_MAX_OPTION_LIST];
    (void)state;
    memset(list, '&', sizeof list - 1);
    assert_true(ica_settings_text_add(settings, "into", list));
    assert_false(ica_settings_text_add(settings, "into", list));
    ica_settings_text_get(settings, "into", value, sizeof value);
    assert_string_equal(value, list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_value_cannot_become_another_option),
        cmocka_unit_test(test_the_longest_list_fits_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
