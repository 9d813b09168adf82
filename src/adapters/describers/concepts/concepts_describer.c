/* SPDX-License-Identifier: Apache-2.0 */
/* Supplies the tables; the work is done in domain/description/. */
#include "adapters/describers/concepts/concepts_describer.h"

#include <stdio.h>
#include <stdlib.h>

#include "adapters/describers/concepts/concept_tables.h"
#include "domain/description/concept_text.h"
#include "domain/description/concepts/caption_check.h"

struct concepts_describer {
    struct ica_describer base;
    struct ica_vocabulary_source *vocabulary;
    struct ica_taxonomy taxonomy;
};

static enum ica_status describe(struct ica_describer *self,
                                const struct ica_describe_request *request,
                                const struct ica_monitor *monitor, struct ica_description *out,
                                struct ica_error *err)
{
    struct concepts_describer *describer = (struct concepts_describer *)self;
    struct ica_naming_input input = {
        .features = request->features,
        .colours = request->colours,
        .clustering = request->clustering,
        .own = request->own_concepts,
        .scored = request->scored,
        .language = request->language,
    };
    enum ica_status status =
        input.scored.tree
            ? ICA_OK
            : ica_vocabulary_get_name_tree(describer->vocabulary, &input.scored.tree, err);
    return status ? status : ica_concept_text_describe(&input, monitor, out, err);
}

static enum ica_status check(struct ica_describer *self, const struct ica_describe_request *request,
                             const struct ica_monitor *monitor, struct ica_description *out,
                             struct ica_error *err)
{
    struct concepts_describer *describer = (struct concepts_describer *)self;
    (void)err;
    (void)monitor;
    for (size_t c = 0; c < request->clustering->n_clusters; c++) {
        bool is_captioned = out[c].text[0];
        ica_caption_check(&describer->taxonomy, request->features,
                          &request->clustering->clusters[c], out[c].text);
        if (is_captioned && !out[c].text[0]) {
            (void)snprintf(out[c].note, sizeof out[c].note,
                           "The caption does not seem to match the images.");
        }
    }
    return ICA_OK;
}

/* Tags are English whatever language descriptions are in: programs filter by them. */
static enum ica_status tag(struct ica_describer *self, const struct ica_features *features,
                           struct ica_image_tags *out, struct ica_error *err)
{
    struct concepts_describer *describer = (struct concepts_describer *)self;
    (void)err;
    ica_image_tags_find(&describer->taxonomy, features, out);
    return ICA_OK;
}

static void destroy(struct ica_describer *self)
{
    struct concepts_describer *describer = (struct concepts_describer *)self;
    ica_taxonomy_clear(&describer->taxonomy);
    free(describer);
}

static const struct ica_describer_ops ops = {
    .name = ICA_CONCEPTS_DESCRIBER,
    .describe = describe,
    .check = check,
    .tag = tag,
    .destroy = destroy,
};

enum ica_status ica_concepts_describer_open(struct ica_describer **out, const char *data_dir,
                                            struct ica_vocabulary_source *vocabulary,
                                            struct ica_error *err)
{
    *out = NULL;
    struct concepts_describer *describer = calloc(1, sizeof *describer);
    if (!describer) {
        return ica_error_nomem(err, "the describer");
    }
    describer->base.ops = &ops;
    describer->vocabulary = vocabulary;
    enum ica_status status = ica_concept_tables_read(&describer->taxonomy, data_dir, err);
    if (status) {
        destroy(&describer->base);
        return status;
    }
    *out = &describer->base;
    return ICA_OK;
}
