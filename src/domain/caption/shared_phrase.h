/* SPDX-License-Identifier: Apache-2.0 */
/* A short noun phrase for what the English captions of a group's pictures have in common. */
#ifndef ICA_DOMAIN_CAPTION_SHARED_PHRASE_H
#define ICA_DOMAIN_CAPTION_SHARED_PHRASE_H

#include <stddef.h>

#define ICA_MAX_SHARED_CAPTIONS 8

/* Write the subject that most of the `n` captions (1 to ICA_MAX_SHARED_CAPTIONS, the most typical
 * first) name, in the plural and with the details they agree on: "a brown dog running in the snow"
 * and "two dogs playing in the snow" give "dogs in the snow". A single caption gives its first noun
 * phrase, in the singular. At most `size` - 1 bytes of whole words. Returns the fraction of
 * captions that name the subject; 0, with an empty text, if there is no such subject. */
double ica_captions_shared_phrase(const char *const captions[], size_t n, char *text, size_t size);

#endif
