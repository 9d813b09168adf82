/* SPDX-License-Identifier: Apache-2.0 */
/* The little English grammar that is needed to take captions apart. ASCII case is ignored. */
#ifndef ICA_DOMAIN_CAPTION_ENGLISH_WORDS_H
#define ICA_DOMAIN_CAPTION_ENGLISH_WORDS_H

#include <stdbool.h>

#define ICA_MAX_WORD 40 /* bytes, the final 0 included */

enum ica_word_list {
    ICA_WORDS_ARTICLE,     /* a, an: the noun is countable and singular */
    ICA_WORDS_DETERMINER,  /* articles, numbers, possessives */
    ICA_WORDS_POSSESSIVE,  /* its, their */
    ICA_WORDS_PREPOSITION, /* includes conjunctions */
    ICA_WORDS_PLACE,       /* prepositions that need no verb */
    ICA_WORDS_CLAUSE,      /* that, is: the noun phrase ends here */
    ICA_WORDS_POSTURE,     /* standing, held: verbs that add nothing */
    ICA_WORDS_QUANTITY,    /* a "group" of, a "photo" of: the subject follows */
    ICA_WORDS_VAGUE,       /* scene, background: no subject on their own */
    ICA_WORDS_SCENE,       /* in "desert scene" the first word is the subject */
    ICA_WORDS_APPEARANCE,  /* colours and sizes */
    ICA_WORDS_PERSON,
    ICA_WORDS_CHILD,
};

bool ica_word_is(const char *word, enum ica_word_list list);

/* Whether `word`, which follows a noun and precedes `next` (may be ""), is a verb in -ing. */
bool ica_word_is_participle(const char *word, const char *next);

/* Write the plural of a singular noun, or the noun itself if the plural would not fit. */
void ica_word_plural(const char *noun, char out[ICA_MAX_WORD]);

/* Whether two words are equal, or one is the plural of the other. */
bool ica_words_match(const char *a, const char *b);

#endif
