/* SPDX-License-Identifier: Apache-2.0 */
/* Describes each image as a group of its own: the ranker gives the noun and the colour, and the
 * details give the material and the pattern. Encoding a phrase takes half as long as embedding an
 * image, so only the shipped embeddings judge them. */
#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/description/details.h"

#define BLOCK_ROWS 4096 /* a group takes some kilobytes while it is named */

/* Per row, the broadest theme of its group, or ICA_NO_THEME. NULL if `scratch` fails. */
static const uint16_t *find_group_themes(const struct ica_naming_input *input,
                                         struct ica_scratch *scratch)
{
    const struct ica_name_tree *tree = input->scored.tree;
    const struct ica_clustering *clustering = input->clustering;
    uint16_t *themes = ica_scratch_array(scratch, clustering->n, sizeof *themes);
    for (size_t c = 0; c < clustering->n_clusters && themes; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        uint16_t theme = cluster->unclustered || !input->scored.scores
                             ? ICA_NO_THEME
                             : ica_theme_of_images(tree, input->scored.scores, cluster->members,
                                                   cluster->n_members);
        for (size_t m = 0; m < cluster->n_members; m++) {
            themes[cluster->members[m]] =
                theme == ICA_NO_THEME ? theme : ica_broadest_theme(tree, theme);
        }
    }
    return themes;
}

/* The length of "denim" in the pattern "denim _". */
static size_t word_length(const struct ica_detail *detail)
{
    const char *english = detail->patterns[ICA_LANGUAGE_EN];
    const char *noun = strstr(english, " _");
    return noun ? (size_t)(noun - english) : 0;
}

/* The detail that the name begins with, as "fur coat" does; or NULL. */
static const struct ica_detail *find_in_name(const struct ica_name_tree *tree, uint16_t name,
                                             enum ica_attribute attribute)
{
    const char *noun = name == ICA_NO_NAME ? "" : tree->names[name].nouns[ICA_LANGUAGE_EN].plural;
    for (const struct ica_facet *facet = tree->facets; facet < tree->facets + tree->n_facets;
         facet++) {
        for (size_t i = 0; i < facet->n_details && facet->attribute == attribute; i++) {
            const struct ica_detail *detail = &facet->details[i];
            size_t length = word_length(detail);
            if (length > 0 && strncmp(noun, detail->patterns[ICA_LANGUAGE_EN], length + 1) == 0 &&
                ica_facet_suits(facet, tree, name)) {
                return detail;
            }
        }
    }
    return NULL;
}

static void add_details(struct ica_phrase_judge *judge, struct ica_draft *draft,
                        struct ica_image_description *out)
{
    for (enum ica_attribute attribute = ICA_ATTRIBUTE_MATERIAL; attribute < ICA_N_ATTRIBUTES;
         attribute++) {
        const struct ica_detail *detail = find_in_name(judge->view.tree, draft->name, attribute);
        if (!detail && (detail = ica_detail_find(&judge->view, attribute))) {
            draft->details[draft->n_details++] = detail;
        }
        if (detail) {
            (void)snprintf(out->attributes[attribute], ICA_MAX_NAME, "%.*s",
                           (int)word_length(detail), detail->patterns[ICA_LANGUAGE_EN]);
        }
    }
}

/* `judge` is all zero without SigLIP. */
static void describe_image(const struct ica_naming *naming, struct ica_phrase_judge *judge,
                           size_t c, struct ica_image_description *out)
{
    const struct ica_name_tree *tree = naming->input->scored.tree;
    struct ica_named_group *group = &naming->groups[c];
    const struct ica_draft *draft = &group->draft;
    char *kind = out->attributes[ICA_ATTRIBUTE_KIND];
    out->is_delicate = ica_group_is_delicate(tree, group);
    if (group->phrase) { /* one of the user's own names */
        ica_text_store(out->text, sizeof out->text, group->phrase);
        ica_text_store(kind, ICA_MAX_NAME, group->phrase);
        return;
    }
    if (draft->name == ICA_NO_NAME && !draft->words && !draft->is_blank) {
        return;
    }
    if (draft->name != ICA_NO_NAME && !naming->out[c].is_broad) {
        ica_text_store(kind, ICA_MAX_NAME, ica_name_text(tree, draft->name));
    }
    if (draft->colour != ICA_NO_COLOUR) {
        ica_text_store(out->attributes[ICA_ATTRIBUTE_COLOUR], ICA_MAX_NAME,
                       tree->wordings[ICA_LANGUAGE_EN].colours[draft->colour].masculine);
    }
    if (judge->naming && !out->is_delicate && ica_phrase_judge_look_at(judge, group)) {
        add_details(judge, &group->draft, out);
    }
    ica_draft_write(tree, naming->input->language, *draft, out->text, sizeof out->text);
}

static enum ica_status describe_block(struct ica_naming *naming, struct ica_image_description out[],
                                      struct ica_error *err)
{
    struct ica_phrase_judge judge = {0};
    if (ica_phrase_judge_has_embeddings(naming->input)) {
        judge = ica_phrase_judge_new(naming, 0);
    }
    enum ica_status status = ica_naming_propose(naming, err);
    status = status ? status : ica_naming_rank(naming, err);
    for (size_t c = 0; c < naming->input->clustering->n_clusters && !status; c++) {
        describe_image(naming, &judge, c, &out[c]);
    }
    ica_scratch_clear(&naming->scratch);
    return status;
}

enum ica_status ica_describe_images(const struct ica_naming_input *input,
                                    const struct ica_monitor *monitor,
                                    struct ica_image_description *out, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t n = input->clustering->n;
    size_t most = ica_size_min(n, BLOCK_ROWS);
    const uint16_t *themes = find_group_themes(input, &scratch);
    size_t *rows = ica_scratch_array(&scratch, most, sizeof *rows);
    struct ica_description *texts = ica_scratch_array(&scratch, most, sizeof *texts);
    struct ica_clustering singles = {
        .n = n, .clusters = ica_scratch_array(&scratch, most, sizeof *singles.clusters)};
    struct ica_naming_input alone = *input;
    alone.clustering = &singles;
    alone.captions = NULL;
    alone.is_for_folders = false;
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the descriptions") : ICA_OK;
    for (size_t first = 0; first < n && !status; first += most) {
        singles.n_clusters = ica_size_min(most, n - first);
        for (size_t c = 0; c < singles.n_clusters; c++) {
            rows[c] = first + c;
            singles.clusters[c] =
                (struct ica_cluster){.members = &rows[c], .n_members = 1, .medoid = rows[c]};
        }
        struct ica_naming naming = {
            .input = &alone, .monitor = monitor, .out = texts, .group_themes = themes + first};
        status = describe_block(&naming, out + first, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}
