/* SPDX-License-Identifier: Apache-2.0 */
/* Turns captions into the description of a group. */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_TEXT_H
#define ICA_DOMAIN_CAPTION_CAPTION_TEXT_H

#include <stddef.h>

#include "domain/description/description.h"

/* ---- Cleaning model output (caption_text.c) ---- */

/* Write the first meaningful line of the `size` bytes at `said` to `out`. Strips reasoning
 * (<think>...</think> and the like), a model's special tokens, fences, headings, bullets, quotation
 * marks, emphasis, the full stop, control and invisible characters and invalid UTF-8, and collapses
 * spaces. A line that ends in a colon only introduces the next. Long lines are cut between words.
 * `out` is "" if nothing is left. */
void ica_caption_text_clean(const char *said, size_t size, char out[ICA_MAX_DESCRIPTION]);

/* Whether a cleaned line can be a group's name. A refusal, a placeholder, a number, a model's
 * markup and a phrase that repeats itself cannot. */
bool ica_caption_is_name(const char *text);

/* Whether two names differ at most in case and accents. */
bool ica_captions_are_same(const char *one, const char *other);

/* ---- Shared phrase (shared_phrase.c) ----
 * A short noun phrase for what the English captions of a group's pictures have in common. */

#define ICA_MAX_SHARED_CAPTIONS 8

/* Write the subject that most of the `n` captions (1 to ICA_MAX_SHARED_CAPTIONS, the most typical
 * first) name, in the plural unless there is only one: "a brown dog running in the snow" and "two
 * dogs playing" give "dogs". Returns the fraction of captions that name it; 0, with an empty text,
 * if there is no such subject. */
double ica_captions_shared_phrase(const char *const texts[], size_t n,
                                  char out[ICA_MAX_DESCRIPTION]);

#endif
