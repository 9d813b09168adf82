/* SPDX-License-Identifier: Apache-2.0 */
/* The concepts and words for descriptions in one language. */
#ifndef ICA_DOMAIN_DESCRIPTION_WORDS_LEXICON_H
#define ICA_DOMAIN_DESCRIPTION_WORDS_LEXICON_H

#include "domain/description/concepts/taxonomy.h"
#include "domain/description/words/wording.h"

struct ica_lexicon {
    struct ica_taxonomy taxonomy; /* only concepts that have a name in the language */
    struct ica_wording wording;
};

static inline void ica_lexicon_clear(struct ica_lexicon *lexicon)
{
    ica_taxonomy_clear(&lexicon->taxonomy);
}

#endif
