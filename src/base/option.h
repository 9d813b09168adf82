/* SPDX-License-Identifier: Apache-2.0 */
/* Named options. Each is a row of a table defined next to the struct that it sets. Flags,
 * environment variables, config keys, form fields, help and reference docs are all generated from
 * the rows. */
#ifndef ICA_BASE_OPTION_H
#define ICA_BASE_OPTION_H

#include <stddef.h>

#include "base/choice.h"

/* Stringify a numeric constant, for a row's default. */
#define ICA_TEXT_OF(number) ICA_TEXT(number)
#define ICA_TEXT(tokens)    #tokens

#define ICA_MAX_OPTION_LIST 4096 /* bytes with the final 0 */

enum ica_option_type {
    ICA_OPTION_UNSET,
    ICA_OPTION_FLAG,     /* bool; as a flag it needs no value */
    ICA_OPTION_NUMBER,   /* uint64_t */
    ICA_OPTION_SIZE,     /* uint64_t, bytes, with a suffix K, M, G */
    ICA_OPTION_REAL,     /* double */
    ICA_OPTION_TEXT,     /* const char *, borrowed; with `choices`, a static name from them */
    ICA_OPTION_CHOICE,   /* int or an enum */
    ICA_OPTION_PATTERNS, /* struct ica_path_patterns; each value adds one */
    ICA_OPTION_LIST,     /* char[max + 1], a copy of the text; see ica_option_list_next() */
};

struct ica_option {
    const char *name; /* "min-cluster-size": the flag without dashes, and the config key */
    char letter;      /* short flag, or 0 */
    enum ica_option_type type;
    size_t offset;        /* offsetof() the member that the option sets */
    unsigned commands;    /* CLI options: a bit for each command that accepts it */
    bool flag_only;       /* CLI options: the environment and the config file cannot set it */
    unsigned strategies;  /* clustering options: a bit for each strategy that uses it; 0: all */
    const char *group;    /* heading in lists */
    const char *argument; /* "N", "DIR"; NULL for a flag */
    const char *fallback; /* the default as one would type it; NULL: all zero or "" */
    double min;           /* NUMBER, SIZE, REAL */
    double max;
    /* for CHOICE, optional for TEXT; a LIST takes other items too. A NULL name ends it. */
    const struct ica_choice *choices;
    const char *help;    /* part of a sentence, without capital or full stop; `code` in backticks */
    const char *details; /* extra sentences for the reference docs, or NULL */
};

#define ICA_MAX_OPTION_NAME 40

/* The option's name with underscores: "min_cluster_size". */
void ica_option_field_name(const struct ica_option *option, char name[ICA_MAX_OPTION_NAME]);

/* Parse `value` into the member at `place`. False, and nothing is changed, if it is not allowed. */
bool ica_option_parse(const struct ica_option *option, const char *value, void *place);

/* Find the item of `list` at or after `*offset`, and return its length; 0 at the end. Items are
 * separated by commas, or by line breaks if there are any. Blanks around them do not count. */
size_t ica_option_list_next(const char *list, size_t *offset);

/* Whether every item of `list` is one of the choices. */
bool ica_option_list_has_only(const char *list, const struct ica_choice *choices);

/* Format the value at `place`: the inverse of ica_option_parse(). Truncated to `size`. */
void ica_option_value(const struct ica_option *option, const void *place, char *text, size_t size);

/* Set `options` to the defaults of the `n` rows of `table`. */
void ica_options_default(const struct ica_option table[], size_t n, void *options);

/* Whether the value at `place` is valid for the option. */
bool ica_option_allows(const struct ica_option *option, const void *place);

/* The allowed values in short: "0 to 65535", "eom, leaf"; "" for any text. Truncated to `size`. */
void ica_option_range(const struct ica_option *option, char *text, size_t size);

/* The allowed values as a phrase: "a whole number from 0 to 65535", "one of eom, leaf". */
void ica_option_expectation(const struct ica_option *option, char *text, size_t size);

#endif
