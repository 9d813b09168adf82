/* SPDX-License-Identifier: Apache-2.0 */
/* Combines the captions of some of a cluster's pictures into one description. */
#ifndef ICA_DOMAIN_CAPTION_CAPTION_PHRASE_H
#define ICA_DOMAIN_CAPTION_CAPTION_PHRASE_H

#include <stddef.h>

#define ICA_CAPTION_SEPARATOR " / "

/* Of `n` > 0 captions, write the one that shares the most words with the others (the first in a
 * tie), ignoring stop words. An opening such as "there is" or "a picture of" is dropped. At most
 * `size` - 1 bytes, cut after a word. Returns the mean fraction of its words that the captions
 * share: 1 for a single caption or identical ones, 1 / n if it shares none. */
double ica_captions_summarise(const char *const captions[], size_t n, char *text, size_t size);

/* Write all captions, separated by " / ": as the proof of concept described a cluster. At most
 * `size` - 1 bytes, cut after a word. */
void ica_captions_join(const char *const captions[], size_t n, char *text, size_t size);

#endif
