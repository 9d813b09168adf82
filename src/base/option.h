/* SPDX-License-Identifier: Apache-2.0 */
/* Options: what users may set by name. Each is one row of a table that stands beside the struct
 * that it sets. Flags, environment variables, config keys, form fields, help and references are all
 * made from the rows. */
#ifndef ICA_BASE_OPTION_H
#define ICA_BASE_OPTION_H

#include <stdbool.h>
#include <stddef.h>

#include "base/choice.h"

/* The text of a constant that is a plain number, for a row's default. */
#define ICA_TEXT_OF(number) ICA_TEXT(number)
#define ICA_TEXT(tokens)    #tokens

#define ICA_MAX_OPTION_LIST 4096 /* bytes with the final 0 */

enum ica_option_type {
    ICA_OPTION_UNSET,
    ICA_OPTION_FLAG,     /* bool; as a flag it needs no value */
    ICA_OPTION_NUMBER,   /* uint64_t */
    ICA_OPTION_SIZE,     /* uint64_t, bytes, with a suffix K, M, G */
    ICA_OPTION_REAL,     /* double */
    ICA_OPTION_TEXT,     /* const char *, borrowed; one of the choices, static, if there are any */
    ICA_OPTION_CHOICE,   /* int or an enum */
    ICA_OPTION_PATTERNS, /* struct ica_path_patterns; each value adds one */
    ICA_OPTION_LIST,     /* char[max + 1], a copy of the text; see ica_option_list_next() */
};

struct ica_option {
    const char *name; /* "min-cluster-size": the flag without dashes, and the config key */
    char letter;      /* short flag, or 0 */
    enum ica_option_type type;
    size_t offset;        /* of the member that it sets, in the table's struct */
    unsigned commands;    /* of the command line's own: a bit for each command that knows it */
    unsigned strategies;  /* of clustering: a bit for each strategy that takes it; 0: all do */
    const char *group;    /* heading in lists */
    const char *argument; /* "N", "DIR"; NULL for a flag */
    const char *fallback; /* the default as one would type it; NULL: all zero or "" */
    double min;           /* NUMBER, SIZE, REAL */
    double max;
    const struct ica_choice *choices; /* CHOICE, perhaps TEXT or LIST; the last has no name */
    const char *help;    /* part of a sentence, without capital or full stop; `code` in backticks */
    const char *details; /* whole sentences that references have besides; or NULL */
};

#define ICA_MAX_OPTION_NAME 40

/* What the option is called where names have underscores: "min_cluster_size". */
void ica_option_field_name(const struct ica_option *option, char name[ICA_MAX_OPTION_NAME]);

/* Parse `value` into the member at `place`. False, and nothing is changed, if it is not allowed. */
bool ica_option_parse(const struct ica_option *option, const char *value, void *place);

/* Find the item of `list` at or after `*offset`, and return its length; 0 at the end. Items are
 * separated by commas, or by line breaks if there are any. Blanks around them do not count. */
size_t ica_option_list_next(const char *list, size_t *offset);

/* Write the value at `place` as one would type it: the opposite of the above. Cut at `size`. */
void ica_option_value(const struct ica_option *option, const void *place, char *text, size_t size);

/* Give each member that the `n` rows of `table` set its default. */
void ica_options_default(const struct ica_option table[], size_t n, void *options);

/* Whether the member at `place` holds what the option allows. */
bool ica_option_allows(const struct ica_option *option, const void *place);

/* What is allowed, in short: "0 to 65535", "eom, leaf"; "" for any text. Cut at `size`. */
void ica_option_range(const struct ica_option *option, char *text, size_t size);

/* The same as one would say it: "a whole number from 0 to 65535", "one of eom, leaf". */
void ica_option_expectation(const struct ica_option *option, char *text, size_t size);

#endif
