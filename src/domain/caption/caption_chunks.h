/* SPDX-License-Identifier: Apache-2.0 */
/* A shallow parse of an English caption: its words, and the chunks of its first clause. "a group of
 * dogs running in the snow" has the chunks "dogs", "running" and "in the snow". */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_CHUNKS_H
#define ICA_DOMAIN_CAPTION_CAPTION_CHUNKS_H

#include <stdbool.h>
#include <stddef.h>

#include "domain/caption/english_words.h"

#define ICA_MAX_CAPTION_WORDS 48

/* Indices of words: [link, determiner) is a preposition or a verb, [determiner, noun) are
 * determiners, [noun, end) are modifiers and the head noun. Each of the three may be empty. */
struct ica_chunk {
    size_t link;
    size_t determiner;
    size_t noun;
    size_t end;
    bool is_verb;
};

struct ica_caption_chunks {
    char words[ICA_MAX_CAPTION_WORDS + 1][ICA_MAX_WORD]; /* "" after the last; a comma is a word */
    size_t n_words;
    struct ica_chunk chunks[ICA_MAX_CAPTION_WORDS]; /* without filler such as "a group of" */
    size_t n_chunks;
};

/* Words beyond the maximum are ignored, and overlong words are cut. */
void ica_caption_chunks_parse(const char *caption, struct ica_caption_chunks *out);

#endif
