/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a list of choices, such as "blurred,dark", into a bit set. */
#ifndef ICA_BASE_CHOICE_LIST_H
#define ICA_BASE_CHOICE_LIST_H

#include "base/choice.h"

/* `text` is a comma-separated list of names from `choices`, or the word in `every`, which selects
 * all. `*bits` gets 1 << value for each. False if a name is unknown or empty. */
bool ica_choice_list_read(const struct ica_choice *choices, const char *every, const char *text,
                          unsigned *bits);

#endif
