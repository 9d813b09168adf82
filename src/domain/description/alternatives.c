/* SPDX-License-Identifier: Apache-2.0 */
/* What a result says of the candidates beside the text: the true ones as evidence, and the next
 * best as suggestions for renaming the group. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/description/naming.h"

/* An assigned name repeats one of the vocabulary, and a caption that lost may be hurtful. */
static bool is_listed(const struct ica_candidate *candidate)
{
    return candidate->proposer == ICA_PROPOSER_VOCABULARY ||
           candidate->proposer == ICA_PROPOSER_USER || candidate->proposer == ICA_PROPOSER_EXAMPLES;
}

static void write_candidate(const struct ica_naming_input *input,
                            const struct ica_candidate *candidate, bool is_single, char *text,
                            size_t size)
{
    if (candidate->phrase) {
        ica_text_store(text, size, candidate->phrase);
        return;
    }
    const struct ica_draft bare = {candidate->name, candidate->second, ICA_NO_COLOUR,
                                   .is_single = is_single};
    ica_draft_write(input->scored.tree, input->language, bare, text, size);
}

static void list_evidence(const struct ica_naming_input *input, const struct ica_named_group *group,
                          struct ica_description *out)
{
    for (size_t i = 0; i < group->n_candidates && out->n_evidence < ICA_MAX_EVIDENCE; i++) {
        const struct ica_candidate *candidate = &group->candidates[i];
        if (is_listed(candidate) && candidate->is_true && candidate->second == ICA_NO_NAME) {
            struct ica_evidence *evidence = &out->evidence[out->n_evidence++];
            write_candidate(input, candidate, true, evidence->concept, sizeof evidence->concept);
            evidence->weight = candidate->support;
        }
    }
}

/* The name without its details comes first. */
static void list_suggestions(const struct ica_naming_input *input, struct ica_named_group *group,
                             struct ica_description *out)
{
    size_t n = 0;
    bool is_single = group->draft.is_single && group->draft.second == ICA_NO_NAME;
    if (group->draft.n_details > 0 && out->has_noun) {
        const struct ica_candidate bare = {.name = group->draft.name, .second = ICA_NO_NAME};
        write_candidate(input, &bare, is_single, out->suggestions[n++], ICA_MAX_SUGGESTION);
    }
    qsort(group->candidates, group->n_candidates, sizeof *group->candidates,
          ica_candidates_by_worth);
    for (size_t i = 0; i < group->n_candidates && n < ICA_MAX_SUGGESTIONS; i++) {
        char text[ICA_MAX_SUGGESTION] = "";
        write_candidate(input, &group->candidates[i], is_single, text, sizeof text);
        bool is_new = is_listed(&group->candidates[i]) && strcmp(text, out->text) != 0;
        for (size_t k = 0; k < n; k++) {
            is_new &= strcmp(text, out->suggestions[k]) != 0;
        }
        if (is_new) {
            memcpy(out->suggestions[n++], text, sizeof text);
        }
    }
}

void ica_naming_list_alternatives(const struct ica_naming *self)
{
    for (size_t c = 0; c < self->input->clustering->n_clusters; c++) {
        struct ica_named_group *group = &self->groups[c];
        /* The vocabulary's names are no evidence for what a describer has seen. */
        if (group->candidates[0].proposer != ICA_PROPOSER_DESCRIBER) {
            list_evidence(self->input, group, &self->out[c]);
        }
        list_suggestions(self->input, group, &self->out[c]);
    }
}
