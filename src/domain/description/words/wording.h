/* SPDX-License-Identifier: Apache-2.0 */
/* The words of one language that descriptions are made of, and how they agree with one another. The
 * names of concepts are in the taxonomy. Pure data, read from words.LANGUAGE.tsv. */
#ifndef ICA_DOMAIN_DESCRIPTION_WORDS_WORDING_H
#define ICA_DOMAIN_DESCRIPTION_WORDS_WORDING_H

#include <stddef.h>

#include "domain/description/colours/colour_shares.h"

#define ICA_MAX_CONCEPT_NAME 40 /* bytes with the final 0 */
#define ICA_MORE_COLOURS     4  /* beige, gold, silver and multicoloured, which only `--by` has */

enum ica_gender {
    ICA_GENDER_NONE, /* as masculine, where a language has genders */
    ICA_GENDER_MASCULINE,
    ICA_GENDER_FEMININE,
};

struct ica_noun {
    char singular[ICA_MAX_CONCEPT_NAME];
    char plural[ICA_MAX_CONCEPT_NAME]; /* or the mass noun */
    enum ica_gender gender;
};

/* The inflected forms of an adjective. */
struct ica_forms {
    char masculine[ICA_MAX_CONCEPT_NAME];
    char feminine[ICA_MAX_CONCEPT_NAME];
    char masculine_plural[ICA_MAX_CONCEPT_NAME];
    char feminine_plural[ICA_MAX_CONCEPT_NAME];
};

struct ica_wording {
    bool adjectives_before; /* adjectives precede the noun */
    char and_[ICA_MAX_CONCEPT_NAME];
    char and_before_i[ICA_MAX_CONCEPT_NAME]; /* "and" before an i sound; "" = same as `and_` */
    char more[ICA_MAX_CONCEPT_NAME];
    char other[ICA_MAX_CONCEPT_NAME];   /* "other photos" */
    char unnamed[ICA_MAX_CONCEPT_NAME]; /* "unnamed group" */
    struct ica_forms blank;
    struct ica_forms colours[ICA_COLOUR_COUNT + ICA_MORE_COLOURS];
    struct ica_noun picture;
};

/* The noun's singular or plural. */
const char *ica_noun_text(const struct ica_noun *noun, bool single);

/* Whether its adjectives take the plural. */
bool ica_noun_is_plural(const struct ica_noun *noun, bool single);

/* The form of an adjective that agrees with the noun in gender and number. */
const char *ica_forms_text(const struct ica_forms *forms, const struct ica_noun *noun, bool single);

/* The plural of a colour that is given in its masculine singular, or else that word itself. */
const char *ica_wording_colour(const struct ica_wording *wording, const char *colour,
                               const struct ica_noun *noun);

/* The "and" before the word `next`. */
const char *ica_wording_and(const struct ica_wording *wording, const char *next);

#endif
