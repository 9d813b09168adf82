/* SPDX-License-Identifier: Apache-2.0 */
/* Short, fixed lists of words, written as one text with spaces between them. */
#ifndef ICA_BASE_WORD_LIST_H
#define ICA_BASE_WORD_LIST_H

#include <string.h>
#include <strings.h>

/* Whether the `length` bytes at `word` are a word of `list`, in any ASCII case. */
static inline bool ica_word_list_has(const char *list, const char *word, size_t length)
{
    while (*list) {
        size_t n = strcspn(list, " ");
        if (n == length && strncasecmp(list, word, n) == 0) {
            return true;
        }
        list += n + strspn(list + n, " ");
    }
    return false;
}

static inline bool ica_word_is_listed(const char *word, const char *list)
{
    return ica_word_list_has(list, word, strlen(word));
}

#endif
