/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a list of choices, such as "blurred,dark", into a bit set. */
#include "base/choice.h"

#include <string.h>

bool ica_choice_list_read(const struct ica_choice *choices, const char *every, const char *text,
                          unsigned *bits)
{
    bool wants_all = strcmp(text, every) == 0;
    *bits = 0;
    do {
        size_t length = strcspn(text, ",");
        unsigned named = 0;
        for (const struct ica_choice *choice = choices; choice->name; choice++) {
            bool is_named =
                strlen(choice->name) == length && strncmp(choice->name, text, length) == 0;
            named |= (unsigned)(wants_all || is_named) << choice->value;
        }
        if (!named) {
            return false;
        }
        *bits |= named;
        text += length;
    } while (*text++);
    return true;
}
