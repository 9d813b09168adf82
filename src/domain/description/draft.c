/* SPDX-License-Identifier: Apache-2.0 */
/* In English, adjectives precede their noun: "black leather boots". In Portuguese and Spanish they
 * follow it, and colours agree with it: "botas pretas de couro". */
#include "domain/description/draft.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

struct writer {
    const struct ica_name_tree *tree;
    enum ica_language language;
    struct ica_draft draft;
    const struct ica_noun *noun;
    char text[ICA_MAX_DESCRIPTION];
};

static void put(struct writer *self, const char *words)
{
    size_t used = strlen(self->text);
    (void)snprintf(self->text + used, sizeof self->text - used, "%s%s",
                   used > 0 && *words ? " " : "", words);
}

static void put_attributes(struct writer *self, enum ica_attribute_kind first,
                           enum ica_attribute_kind last)
{
    const struct ica_forms *colours = self->tree->wordings[self->language].colours;
    for (size_t i = 0; i < self->tree->n_attributes; i++) {
        const struct ica_attribute *attribute = &self->tree->attributes[i];
        if (self->draft.attributes >> i & 1 && attribute->kind >= first &&
            attribute->kind <= last) {
            put(self, i < ICA_COLOUR_COUNT
                          ? ica_forms_text(&colours[i], self->noun, self->draft.is_single)
                          : attribute->words[self->language]);
        }
    }
}

static void put_name(struct writer *self, uint16_t index, bool adds_and)
{
    const struct ica_wording *wording = &self->tree->wordings[self->language];
    const struct ica_name *name = index == ICA_NO_NAME ? NULL : &self->tree->names[index];
    self->noun = name ? &name->nouns[self->language] : &wording->picture;
    const char *noun =
        ica_noun_text(self->noun, self->draft.is_single && !(name && name->is_plural));
    const char *blank = self->draft.is_blank
                            ? ica_forms_text(&wording->blank, self->noun, self->draft.is_single)
                            : "";
    put(self, adds_and ? ica_wording_and(wording, noun) : "");
    put(self, wording->adjectives_before ? blank : noun);
    put_attributes(self, ICA_ATTRIBUTE_COLOUR, ICA_ATTRIBUTE_MATERIAL);
    put(self, wording->adjectives_before ? noun : blank);
    put(self, name ? name->phrases[self->language] : "");
}

void ica_draft_write(const struct ica_naming_input *input, struct ica_draft draft, char *text,
                     size_t size)
{
    const struct ica_name_tree *tree = input->scored.tree;
    struct writer self = {tree, input->language, draft,
                          .noun = &tree->wordings[input->language].picture};
    bool is_preferred = draft.name != ICA_NO_NAME && draft.name >= self.tree->n_names;
    if (is_preferred) {
        (void)snprintf(self.text, sizeof self.text, "%s%s",
                       input->scored.preferred.texts[draft.name - self.tree->n_names],
                       draft.second == ICA_NO_NAME ? "" : ",");
    } else {
        put_name(&self, draft.name, false);
    }
    if (draft.second != ICA_NO_NAME) {
        put_name(&self, draft.second, !is_preferred);
    }
    put_attributes(&self, ICA_ATTRIBUTE_SETTING, ICA_ATTRIBUTE_VIEW);
    (void)snprintf(text, size, "%.*s", (int)ica_text_cut(self.text, size - 1), self.text);
}
