/* SPDX-License-Identifier: Apache-2.0 */
/* The help of every command and subcommand in the command table. */
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "cli/commands.h"
#include "cli/help.h"
#include "cli/option.h"
#include "support/cmocka_all.h"

#define MAX_LINES   80
#define MAX_COLUMNS 96
#define MAX_TEXT    128

static void for_each_topic(void (*check)(struct ica_help_topic))
{
    for (int c = ICA_COMMAND_UNSET + 1; c < ICA_COMMAND_COUNT; c++) {
        struct ica_help_topic topic = {.command = (enum ica_command)c};
        if (ica_commands[c].summary) {
            check(topic);
        }
        for (const struct ica_command_info *s = ica_commands[c].subcommands; s && s->name; s++) {
            topic.subcommand = s;
            check(topic);
        }
    }
}

static const struct ica_command_info *info_of(struct ica_help_topic topic)
{
    return topic.subcommand ? topic.subcommand : &ica_commands[topic.command];
}

/* `prefix`, then the topic as it is typed: "models pull". */
static void write_name(const char *prefix, struct ica_help_topic topic, char text[MAX_TEXT])
{
    (void)snprintf(text, MAX_TEXT, "%s%s%s%s", prefix, ica_command_name(topic.command),
                   topic.subcommand ? " " : "", topic.subcommand ? topic.subcommand->name : "");
}

static void assert_contains(const char *text, const char *part)
{
    if (!strstr(text, part)) {
        fail_msg("\"%s\" is missing from:\n%.400s", part, text);
    }
}

/* Also checks the width of each line. */
static size_t count_lines(const char *text)
{
    size_t n = 0;
    for (; *text; text += strcspn(text, "\n") + 1, n++) {
        if (strcspn(text, "\n") > MAX_COLUMNS) {
            fail_msg("This line is too long: %.120s", text);
        }
    }
    return n;
}

static void assert_lists(const struct ica_buffer *help, const struct ica_option *option)
{
    char flag[MAX_TEXT];
    (void)snprintf(flag, sizeof flag, " --%s %s", option->name,
                   option->argument ? option->argument : "");
    assert_contains(ica_buffer_text(help), flag);
}

static void check_short_help(struct ica_help_topic topic)
{
    const struct ica_command_info *info = info_of(topic);
    char invocation[MAX_TEXT];
    write_name("image-cluster-ai ", topic, invocation);
    assert_contains(info->examples, invocation);

    for (size_t i = 0; i < ICA_MAX_COMMON_OPTIONS && info->options[i].name; i++) {
        const struct ica_option *option = ica_option_find(topic.command, info->options[i].name);
        if (!option || !ica_option_is_for(option, topic.command)) {
            fail_msg("%s does not accept --%s", invocation, info->options[i].name);
        }
    }

    struct ica_buffer help;
    ica_buffer_init(&help, SIZE_MAX);
    assert_int_equal(ica_help_write(topic, &help, NULL), ICA_OK);
    assert_in_range(count_lines(ica_buffer_text(&help)), 1, MAX_LINES);
    assert_contains(ica_buffer_text(&help), info->examples);
    assert_lists(&help, ica_option_find(topic.command, "help-all"));
    for (size_t i = 0; i < ICA_MAX_COMMON_OPTIONS && info->options[i].name; i++) {
        assert_lists(&help, ica_option_find(topic.command, info->options[i].name));
    }
    ica_buffer_clear(&help);
}

static void test_short_help_has_own_examples_and_fits(void **state)
{
    (void)state;
    for_each_topic(check_short_help);

    struct ica_buffer help;
    ica_buffer_init(&help, SIZE_MAX);
    assert_int_equal(ica_help_write((struct ica_help_topic){0}, &help, NULL), ICA_OK);
    assert_in_range(count_lines(ica_buffer_text(&help)), 1, MAX_LINES);
    ica_buffer_clear(&help);
}

/* The topic's options and examples are in its own full help, its command's and the program's. */
static void check_full_help(struct ica_help_topic topic)
{
    const struct ica_help_topic levels[] = {topic, {.command = topic.command}, {0}};
    for (size_t level = 0; level < ICA_ARRAY_LEN(levels); level++) {
        struct ica_buffer help;
        ica_buffer_init(&help, SIZE_MAX);
        assert_int_equal(ica_help_write_all(levels[level], &help, NULL), ICA_OK);
        assert_true(count_lines(ica_buffer_text(&help)) > 0);
        assert_contains(ica_buffer_text(&help), info_of(topic)->examples);
        const struct ica_option *option;
        for (size_t i = 0; (option = ica_option_at(i)); i++) {
            if (ica_option_is_for(option, topic.command)) {
                assert_lists(&help, option);
            }
        }
        ica_buffer_clear(&help);
    }
}

static void test_full_help_has_everything(void **state)
{
    (void)state;
    for_each_topic(check_full_help);
}

static void check_manual(struct ica_help_topic topic)
{
    char heading[MAX_TEXT];
    write_name("\n.SS ", topic, heading);
    struct ica_buffer page;
    ica_buffer_init(&page, SIZE_MAX);
    assert_int_equal(ica_manual_write("1.0.0", &page, NULL), ICA_OK);
    assert_contains(ica_buffer_text(&page), heading);
    ica_buffer_clear(&page);
}

static void test_manual_has_every_topic(void **state)
{
    (void)state;
    for_each_topic(check_manual);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_short_help_has_own_examples_and_fits),
        cmocka_unit_test(test_full_help_has_everything),
        cmocka_unit_test(test_manual_has_every_topic),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
