/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/description/division.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "domain/themes/contents.h"

/* The name that a colour can be put with, or NULL. "Red wine" has one already. */
static const struct ica_name *find_noun(const struct ica_division *self,
                                        const struct ica_description *whole)
{
    const struct ica_name_tree *tree = self->tree;
    if (self->aspect != ICA_ASPECT_COLOUR || !whole || !whole->has_noun) {
        return NULL;
    }
    const char *noun = tree->names[whole->noun].nouns[ICA_LANGUAGE_EN].singular;
    for (size_t i = 0; i < tree->n_values; i++) {
        const char *colour = tree->values[i].names[ICA_LANGUAGE_EN];
        if (tree->values[i].aspect == ICA_ASPECT_COLOUR &&
            strncmp(noun, colour, strlen(colour)) == 0 && noun[strlen(colour)] == ' ') {
            return NULL;
        }
    }
    return &tree->names[whole->noun];
}

/* Append words, as far as they fit, after a separator unless either side is empty. */
static void append(char *text, size_t size, const char *separator, const char *words)
{
    size_t used = strlen(text);
    if (used > 0 && *words && used + strlen(separator) < size) {
        used += (size_t)snprintf(text + used, size - used, "%s", separator);
    }
    ica_text_store(text + used, size - used, words);
}

/* `colour` may be "". */
static void write_coloured(const struct ica_division *self, const struct ica_name *name,
                           const char *colour, char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_wording *wording = &self->tree->wordings[self->language];
    const struct ica_noun *noun = &name->nouns[self->language];
    const char *form = *colour ? ica_wording_colour(wording, colour, noun) : "";
    *text = '\0';
    append(text, ICA_MAX_DESCRIPTION, " ", wording->adjectives_before ? form : noun->plural);
    append(text, ICA_MAX_DESCRIPTION, " ", wording->adjectives_before ? noun->plural : form);
    append(text, ICA_MAX_DESCRIPTION, " ", name->phrases[self->language]);
}

void ica_division_write(const struct ica_division *self, const struct ica_description *whole,
                        struct ica_description *part)
{
    const char *other = ica_other_theme(self->language);
    bool is_other = self->is_aspect_outer ? !*part->text : !whole;
    const struct ica_name *noun = is_other ? NULL : find_noun(self, whole);
    char value[ICA_MAX_DESCRIPTION];
    char subject[ICA_MAX_DESCRIPTION];
    memcpy(value, part->text, sizeof value);
    (void)snprintf(subject, sizeof subject, "%s", whole ? whole->text : other);
    if (noun) { /* the group's own text may have a colour */
        write_coloured(self, noun, "", subject);
    }
    const char *outer = is_other ? other : self->is_aspect_outer ? value : subject;
    const char *inner = is_other ? "" : self->is_aspect_outer ? subject : value;
    *part->text = *part->theme = '\0';
    append(part->theme, sizeof part->theme, "", outer);
    ica_text_capitalise(part->theme);
    if (noun) {
        write_coloured(self, noun, value, part->text);
    } else {
        append(part->text, sizeof part->text, "", outer);
        append(part->text, sizeof part->text, ICA_LEVEL_SEPARATOR, inner);
    }
}
