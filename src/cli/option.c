/* SPDX-License-Identifier: Apache-2.0 */
/* Working with the tables of options: find one, set one. */
#include "cli/option.h"
#include "base/text.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "domain/file_names/file_names.h"

#define GROUPING_COMMANDS                                                                          \
    (1U << ICA_COMMAND_CLUSTER | 1U << ICA_COMMAND_COLLECTIONS | 1U << ICA_COMMAND_SERVE)
#define MAX_EXPECTATION 192

static_assert(offsetof(struct ica_settings, grouping) == 0,
              "the rows of grouping count from there");

const struct ica_option *ica_option_at(size_t i)
{
    size_t n_shared = ica_n_grouping_options();
    if (i < n_shared) {
        return ica_grouping_option_at(i);
    }
    return i - n_shared < ica_n_options ? &ica_options[i - n_shared] : NULL;
}

/* Options of grouping know nothing of commands. */
bool ica_option_is_for(const struct ica_option *option, enum ica_command command)
{
    unsigned commands = option->commands ? option->commands : GROUPING_COMMANDS;
    return commands >> command & 1;
}

/* The row for `command` where there is one, else the first of that name or letter. */
static const struct ica_option *find(enum ica_command command, const char *name, char letter)
{
    const struct ica_option *found = NULL;
    const struct ica_option *option;
    for (size_t i = 0; (option = ica_option_at(i)); i++) {
        bool same = name ? strcmp(option->name, name) == 0 : option->letter == letter;
        if (same && ica_option_is_for(option, command)) {
            return option;
        }
        found = same && !found ? option : found;
    }
    return found;
}

const struct ica_option *ica_option_find(enum ica_command command, const char *name)
{
    return find(command, name, 0);
}

const struct ica_option *ica_option_find_letter(enum ica_command command, char letter)
{
    return letter ? find(command, NULL, letter) : NULL;
}

void ica_option_variable(const struct ica_option *option, char name[ICA_MAX_OPTION_NAME])
{
    (void)snprintf(name, ICA_MAX_OPTION_NAME, "ICA_%s", option->name);
    for (char *c = name; *c; c++) {
        *c = *c == '-' ? '_' : *c >= 'a' && *c <= 'z' ? (char)(*c - 'a' + 'A') : *c;
    }
}

enum ica_status ica_option_set(const struct ica_option *option, const char *value,
                               const char *origin, bool store, struct ica_settings *settings,
                               struct ica_error *err)
{
    union {
        bool flag;
        uint64_t number;
        double real;
        int choice;
        const char *text;
        struct ica_path_patterns patterns;
        char list[ICA_MAX_OPTION_LIST];
    } unused = {0};
    void *place = store ? (void *)((char *)settings + option->offset) : &unused;
    if (option->type == ICA_OPTION_PATTERNS) {
        ((struct ica_path_patterns *)place)->compose = ica_name_compose;
    }
    if (ica_option_parse(option, value, place)) {
        return ICA_OK;
    }
    char expected[MAX_EXPECTATION];
    ica_option_expectation(option, expected, sizeof expected);
    return ica_error_set(err, ICA_EINVALID, "%s: \"%.80s\" is not %s.", origin, value, expected);
}

const char *ica_option_suggest(enum ica_command command, const char *name)
{
    const char *best = NULL;
    size_t least = strlen(name) / 3 + 1;
    const struct ica_option *option;
    for (size_t i = 0; (option = ica_option_at(i)); i++) {
        size_t d = ica_text_distance(name, option->name);
        if (d <= least && (command == ICA_COMMAND_UNSET || ica_option_is_for(option, command))) {
            best = d < least || !best ? option->name : best;
            least = d;
        }
    }
    return best;
}
