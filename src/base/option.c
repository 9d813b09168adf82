/* SPDX-License-Identifier: Apache-2.0 */
/* Parses, validates and describes option values. */
#include "base/option.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/path_pattern.h"
#include "base/text.h"

#define MAX_RANGE 192

/* The accepted spellings of a boolean. */
static const struct ica_choice booleans[] = {
    {"true", true}, {"false", false}, {"yes", true}, {"no", false}, {"on", true},
    {"off", false}, {"1", true},      {"0", false},  {"", false},   {0},
};

void ica_option_field_name(const struct ica_option *option, char name[ICA_MAX_OPTION_NAME])
{
    (void)snprintf(name, ICA_MAX_OPTION_NAME, "%s", option->name);
    for (char *c = name; *c; c++) {
        *c = *c == '-' ? '_' : *c;
    }
}

/* Python writes "True", and spreadsheets "TRUE". */
static const char *spell_boolean(const char *value)
{
    const struct ica_choice *word = booleans;
    while (word->name && strcasecmp(word->name, value) != 0) {
        word++;
    }
    return word->name ? word->name : value;
}

static bool parse_size(const struct ica_option *option, const char *value, uint64_t *place)
{
    uint64_t size;
    if (!ica_text_parse_size(value, (uint64_t)option->max, &size) || (double)size < option->min) {
        return false;
    }
    *place = size;
    return true;
}

static bool parse_text(const struct ica_option *option, const char *value, const char **place)
{
    const struct ica_choice *choice = option->choices;
    while (choice && choice->name && strcmp(choice->name, value) != 0) {
        choice++;
    }
    if (choice && !choice->name) {
        return false;
    }
    *place = choice ? choice->name : value;
    return true;
}

size_t ica_option_list_next(const char *list, size_t *offset)
{
    *offset += strspn(list + *offset, ", \t\r\n");
    size_t length = strcspn(list + *offset, strchr(list, '\n') ? "\n" : ",");
    while (length > 0 && strchr(", \t\r", list[*offset + length - 1])) {
        length--;
    }
    return length;
}

bool ica_option_list_has_only(const char *list, const struct ica_choice *choices)
{
    bool is_known = true;
    for (size_t at = 0, n; is_known && (n = ica_option_list_next(list, &at)); at += n) {
        char item[ICA_MAX_OPTION_NAME];
        (void)snprintf(item, sizeof item, "%.*s", (int)n, list + at);
        is_known = ica_choice_find(choices, item, &(int){0});
    }
    return is_known;
}

static bool parse_list(const struct ica_option *option, const char *value, char *place)
{
    size_t size = strlen(value);
    bool is_valid = (double)size <= option->max && ica_text_is_utf8(value, size);
    if (is_valid) {
        memcpy(place, value, size + 1);
    }
    return is_valid;
}

/* An empty value, as from an empty environment variable, adds no pattern. */
static bool add_pattern(struct ica_path_patterns *patterns, const char *value)
{
    if (*value && patterns->n == ICA_MAX_PATH_PATTERNS) {
        return false;
    }
    if (*value) {
        patterns->items[patterns->n++] = value;
    }
    return true;
}

bool ica_option_parse(const struct ica_option *option, const char *value, void *place)
{
    int truth;
    switch (option->type) {
    case ICA_OPTION_FLAG:
        if (!ica_choice_find(booleans, spell_boolean(value), &truth)) {
            return false;
        }
        *(bool *)place = truth;
        return true;
    case ICA_OPTION_NUMBER:
        return ica_text_parse_uint(value, (uint64_t)option->min, (uint64_t)option->max, place);
    case ICA_OPTION_SIZE:
        return parse_size(option, value, place);
    case ICA_OPTION_REAL:
        return ica_text_parse_double(value, option->min, option->max, place);
    case ICA_OPTION_CHOICE:
        return ica_choice_find(option->choices, spell_boolean(value), place);
    case ICA_OPTION_TEXT:
        return parse_text(option, value, place);
    case ICA_OPTION_PATTERNS:
        return add_pattern(place, value);
    case ICA_OPTION_LIST:
        return parse_list(option, value, place);
    case ICA_OPTION_UNSET:
        break;
    }
    return false;
}

void ica_option_value(const struct ica_option *option, const void *place, char *text, size_t size)
{
    const char *word = NULL;
    text[0] = 0;
    switch (option->type) {
    case ICA_OPTION_NUMBER:
    case ICA_OPTION_SIZE:
        (void)snprintf(text, size, "%llu", (unsigned long long)*(const uint64_t *)place);
        return;
    case ICA_OPTION_REAL:
        (void)snprintf(text, size, "%.15g", *(const double *)place);
        return;
    case ICA_OPTION_FLAG:
        word = ica_choice_name(booleans, *(const bool *)place);
        break;
    case ICA_OPTION_CHOICE:
        word = ica_choice_name(option->choices, *(const int *)place);
        break;
    case ICA_OPTION_TEXT:
        word = *(const char *const *)place;
        break;
    case ICA_OPTION_LIST:
        word = place;
        break;
    case ICA_OPTION_PATTERNS:
    case ICA_OPTION_UNSET:
        break;
    }
    (void)snprintf(text, size, "%s", word ? word : "");
}

void ica_options_default(const struct ica_option table[], size_t n, void *options)
{
    for (size_t i = 0; i < n; i++) {
        const char *fallback = table[i].fallback;
        bool known =
            !fallback || ica_option_parse(&table[i], fallback, (char *)options + table[i].offset);
        assert(known);
        (void)known;
    }
}

bool ica_option_allows(const struct ica_option *option, const void *place)
{
    double number = 0;
    switch (option->type) {
    case ICA_OPTION_NUMBER:
    case ICA_OPTION_SIZE:
        number = (double)*(const uint64_t *)place;
        return number >= option->min && number <= option->max;
    case ICA_OPTION_REAL:
        number = *(const double *)place;
        return number >= option->min && number <= option->max; /* false for NaN */
    case ICA_OPTION_CHOICE:
        return ica_choice_name(option->choices, *(const int *)place) != NULL;
    case ICA_OPTION_FLAG:
    case ICA_OPTION_TEXT:
    case ICA_OPTION_LIST:
    case ICA_OPTION_PATTERNS:
    case ICA_OPTION_UNSET:
        break;
    }
    return true;
}

/* The largest unit that gives a whole number: 33554432 -> "32M". */
static void format_size(uint64_t bytes, char *text, size_t size)
{
    static const char *const units[] = {"", "K", "M", "G"};
    size_t unit = 0;
    while (unit < 3 && bytes && bytes % 1024 == 0) {
        bytes /= 1024;
        unit++;
    }
    (void)snprintf(text, size, "%" PRIu64 "%s", bytes, units[unit]);
}

static void list_choices(const struct ica_choice *choices, char *text, size_t size)
{
    size_t used = 0;
    for (const struct ica_choice *c = choices; c->name && used < size; c++) {
        int length = snprintf(text + used, size - used, "%s%s", c == choices ? "" : ", ", c->name);
        used += length > 0 ? (size_t)length : 0;
    }
}

void ica_option_range(const struct ica_option *option, char *text, size_t size)
{
    char min[32];
    char max[32];
    text[0] = 0;
    switch (option->type) {
    case ICA_OPTION_NUMBER:
    case ICA_OPTION_REAL:
        (void)snprintf(text, size, "%.15g to %.15g", option->min, option->max);
        break;
    case ICA_OPTION_SIZE:
        format_size((uint64_t)option->min, min, sizeof min);
        format_size((uint64_t)option->max, max, sizeof max);
        (void)snprintf(text, size, "%s to %s", min, max);
        break;
    case ICA_OPTION_CHOICE:
    case ICA_OPTION_TEXT:
        if (option->choices) {
            list_choices(option->choices, text, size);
        }
        break;
    case ICA_OPTION_FLAG:
        (void)snprintf(text, size, "true, false");
        break;
    case ICA_OPTION_LIST:
    case ICA_OPTION_PATTERNS:
    case ICA_OPTION_UNSET:
        break;
    }
}

void ica_option_expectation(const struct ica_option *option, char *text, size_t size)
{
    static const char *const formats[] = {
        [ICA_OPTION_UNSET] = "%s",
        [ICA_OPTION_FLAG] = "one of %s",
        [ICA_OPTION_NUMBER] = "a whole number from %s",
        [ICA_OPTION_SIZE] = "a size from %s, such as 500K, 32M or 2G",
        [ICA_OPTION_REAL] = "a number from %s",
        [ICA_OPTION_TEXT] = "a string%s",
        [ICA_OPTION_CHOICE] = "one of %s",
        [ICA_OPTION_PATTERNS] = "one of at most " ICA_TEXT_OF(ICA_MAX_PATH_PATTERNS) " patterns%s",
    };
    if (option->type == ICA_OPTION_LIST) {
        (void)snprintf(text, size, "a text in UTF-8 of under %.0f bytes", option->max + 1);
        return;
    }
    enum ica_option_type type = option->choices ? ICA_OPTION_CHOICE : option->type;
    char range[MAX_RANGE];
    ica_option_range(option, range, sizeof range);
    (void)snprintf(text, size, formats[type], range);
}
