/* SPDX-License-Identifier: Apache-2.0 */
/* Tables that map the allowed names of a setting to enum values. */
#ifndef ICA_BASE_CHOICE_H
#define ICA_BASE_CHOICE_H

/* ---- One choice (choice.c) ---- */

/* A table ends with an entry whose name is NULL. */
struct ica_choice {
    const char *name;
    int value;
};

/* Look up the value of `name`. False, with `*out` unchanged, if it is not in the table. */
bool ica_choice_find(const struct ica_choice *choices, const char *name, int *out);

/* The name of `value`; NULL if it is not in the table. */
const char *ica_choice_name(const struct ica_choice *choices, int value);

/* ---- Lists of choices (choice_list.c) ---- */

/* `text` is a comma-separated list of names from `choices`, or the word in `every`, which selects
 * all. `*bits` gets 1 << value for each. False if a name is unknown or empty. */
bool ica_choice_list_read(const struct ica_choice *choices, const char *every, const char *text,
                          unsigned *bits);

#endif
