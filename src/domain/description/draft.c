/* SPDX-License-Identifier: Apache-2.0 */
/* Renders a draft as text. In English adjectives precede their noun, "black leather boots"; in
 * Portuguese and Spanish they follow and agree with it, "botas pretas de couro". */
#include "domain/description/draft.h"

#include <stdio.h>
#include <string.h>

/* Append words, with a space if needed. Names are so short (ICA_MAX_CONCEPT_NAME) that nothing is
 * cut off. */
static void put(char text[ICA_MAX_DESCRIPTION], const char *words)
{
    size_t used = strlen(text);
    if (*words) {
        const char *blank = used > 0 && *words != ',' ? " " : "";
        (void)snprintf(text + used, ICA_MAX_DESCRIPTION - used, "%s%s", blank, words);
    }
}

/* The noun that an adjective of all terms agrees with: one masculine noun among feminine ones
 * decides, "saias e vestidos pretos". */
static const struct ica_noun *deciding_noun(const struct ica_draft *draft,
                                            const struct ica_wording *wording)
{
    const struct ica_noun *noun = draft->n_said > 0 ? draft->said[0].noun : &wording->picture;
    for (size_t i = 1; i < draft->n_said; i++) {
        noun = draft->said[i].noun->gender == ICA_GENDER_MASCULINE ? draft->said[i].noun : noun;
    }
    return noun;
}

static void put_adjectives(const struct ica_draft *draft, const struct ica_wording *wording,
                           char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_noun *noun = deciding_noun(draft, wording);
    const char *blank =
        draft->is_blank ? ica_forms_text(&wording->blank, noun, draft->is_single) : "";
    put(text, wording->adjectives_before ? blank : "");
    for (size_t i = 0; i < draft->colours.n_terms; i++) {
        const char *colour =
            ica_forms_text(&wording->colours[draft->colours.terms[i]], noun, draft->is_single);
        put(text, i > 0 ? ica_wording_and(wording, colour) : "");
        put(text, colour);
    }
    put(text, draft->adjective ? ica_forms_text(draft->adjective, noun, draft->is_single) : "");
    put(text, wording->adjectives_before ? "" : blank);
}

/* "pictures", "cats and dogs", "birds, cats and dogs". */
static void put_nouns(const struct ica_draft *draft, const struct ica_wording *wording,
                      char text[ICA_MAX_DESCRIPTION])
{
    put(text, draft->n_said == 0 ? ica_noun_text(&wording->picture, draft->is_single) : "");
    for (size_t i = 0; i < draft->n_said; i++) {
        const char *noun = ica_noun_text(draft->said[i].noun, draft->is_single);
        if (i > 0) {
            put(text, i + 1 == draft->n_said ? ica_wording_and(wording, noun) : ",");
        }
        put(text, noun);
    }
}

void ica_draft_write(const struct ica_draft *draft, const struct ica_wording *wording,
                     char text[ICA_MAX_DESCRIPTION])
{
    bool is_bare = draft->n_said == 0 && draft->colours.n_terms == 0 && !draft->is_blank;
    text[0] = '\0';
    if (draft->own || (is_bare && !draft->is_single)) {
        put(text, draft->own ? draft->own : wording->other);
        return;
    }
    if (wording->adjectives_before) {
        put_adjectives(draft, wording, text);
    }
    put_nouns(draft, wording, text);
    if (!wording->adjectives_before) {
        put_adjectives(draft, wording, text);
    }
    put(text, draft->n_said == 1 ? draft->said[0].phrase : "");
}
