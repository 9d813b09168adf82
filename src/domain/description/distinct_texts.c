/* SPDX-License-Identifier: Apache-2.0 */
/* Equal texts are neighbours once the descriptions are sorted by text; the sort is stable, so they
 * keep the order of their clusters. */
#include "domain/description/distinct_texts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scratch.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"

static int compare(const void *context, size_t a, size_t b)
{
    const struct ica_description *descriptions = context;
    return strcmp(descriptions[a].text, descriptions[b].text);
}

/* The texts as they were when numbering began. */
struct snapshot {
    const char (*texts)[ICA_MAX_DESCRIPTION]; /* sorted */
    size_t n;
};

static int compare_texts(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* Append the first number from `number` on that makes a text of its own; returns the next one.
 * Where there is no room for both, the text is cut. */
static size_t append_number(struct ica_description *description, const char *plain, size_t number,
                            const struct snapshot *taken)
{
    do {
        char suffix[32];
        size_t length = (size_t)snprintf(suffix, sizeof suffix, " (%zu)", number++);
        ica_text_store(description->text, sizeof description->text - length, plain);
        memcpy(description->text + strlen(description->text), suffix, length + 1);
    } while (
        bsearch(description->text, taken->texts, taken->n, ICA_MAX_DESCRIPTION, compare_texts));
    return number;
}

enum ica_status ica_texts_number(struct ica_description *descriptions, size_t n,
                                 struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const size_t *order = ica_index_order(n, compare, descriptions, &scratch);
    char (*texts)[ICA_MAX_DESCRIPTION] = ica_scratch_array(&scratch, n, ICA_MAX_DESCRIPTION);
    if (!texts) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t i = 0; i < n; i++) {
        memcpy(texts[i], descriptions[order[i]].text, ICA_MAX_DESCRIPTION);
    }
    const struct snapshot taken = {.texts = (const char (*)[ICA_MAX_DESCRIPTION])texts, .n = n};
    for (size_t i = 1, number = 2; i < n; i++) {
        bool is_repeat = *texts[i] && strcmp(texts[i - 1], texts[i]) == 0;
        number = is_repeat ? append_number(&descriptions[order[i]], texts[i], number, &taken) : 2;
    }
    ica_scratch_clear(&scratch);
    return ICA_OK;
}
