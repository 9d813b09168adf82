/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/description/words/phrases.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "base/text_file.h"
#include "domain/dataset/class_list.h"

enum ica_status ica_phrases_add(struct ica_phrases *phrases, const char *text, size_t size,
                                struct ica_error *err)
{
    if (size == 0 || size >= ICA_MAX_NAME || !ica_text_is_utf8(text, size)) {
        return ica_error_set(err, ICA_EINVALID, "A phrase must have 1 to %d bytes of UTF-8.",
                             ICA_MAX_NAME - 1);
    }
    if (phrases->n >= ICA_MAX_PHRASES) {
        return ica_error_set(err, ICA_ETOOLARGE, "Too many phrases: the limit is %d.",
                             ICA_MAX_PHRASES);
    }
    char *copy = strndup(text, size);
    if (!copy || !ica_array_reserve((void **)&phrases->texts, &phrases->capacity, phrases->n + 1,
                                    ICA_MAX_PHRASES, sizeof *phrases->texts)) {
        free(copy);
        return ica_error_nomem(err, "the phrases");
    }
    phrases->texts[phrases->n++] = copy;
    return ICA_OK;
}

enum ica_status ica_phrases_parse(struct ica_phrases *phrases, char *text, struct ica_error *err)
{
    const struct ica_class_style style = ica_class_style_of(text);
    struct ica_text_lines lines = {.rest = text};
    enum ica_status status = ICA_OK;
    for (char *line; !status && (line = ica_text_lines_next(&lines));) {
        const char *phrase = ica_text_value(line);
        size_t size = ica_class_name(style, &phrase, strlen(phrase), ICA_MAX_NAME - 1);
        status = ica_phrases_add(phrases, phrase, size, err);
        if (status) {
            status = ica_error_prefix(err, status, "Line %zu: ", lines.number);
        }
    }
    if (!status && phrases->n == 0) {
        status = ica_error_set(err, ICA_EINVALID, "No phrases found: write one per line.");
    }
    return status;
}

void ica_phrases_clear(struct ica_phrases *phrases)
{
    ica_texts_free(phrases->texts, phrases->n);
    *phrases = (struct ica_phrases){0};
}
