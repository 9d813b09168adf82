/* SPDX-License-Identifier: Apache-2.0 */
/* Which of the engine's describers a run uses. */
#include <string.h>

#include "application/models/model_set.h"
#include "application/runs/cluster_images.h"

static struct ica_describer *find_named(const struct ica_engine *engine, const char *name)
{
    struct ica_describer *const *describer = engine->describers;
    while (*describer && strcmp((*describer)->ops->name, name) != 0) {
        describer++;
    }
    return *describer;
}

/* NULL unless SigLIP is installed, with the weights that the vocabulary was made for. */
static struct ica_describer *find_usable_cascade(const struct ica_engine *engine)
{
    struct ica_describer *cascade = find_named(engine, ICA_CASCADE_DESCRIBER);
    const struct ica_vocabulary *vocabulary = NULL;
    if (!cascade || ica_vocabulary_get(engine->vocabulary, &vocabulary, NULL)) {
        return NULL;
    }
    const struct ica_embedder *siglip = ica_model_set_embedder(engine->models, ICA_SIGLIP_MODEL);
    return ica_vocabulary_fits(vocabulary, &siglip->model) ? cascade : NULL;
}

/* One that uses the model's text encoder, if it has one; else the cascade; else the first. */
static struct ica_describer *find_best(const struct ica_engine *engine, bool has_text_encoder)
{
    struct ica_describer *const *describer = engine->describers;
    while (has_text_encoder && *describer && !(*describer)->ops->reads_words) {
        describer++;
    }
    struct ica_describer *best = has_text_encoder ? *describer : find_usable_cascade(engine);
    return best ? best : engine->describers[0];
}

enum ica_status ica_engine_find_describer(const struct ica_engine *engine,
                                          const struct ica_model *model, const char *name,
                                          struct ica_describer **out, struct ica_error *err)
{
    bool reads_words = *model->text.input != 0;
    *out = NULL;
    if (strcmp(name, ICA_NO_DESCRIBER) == 0) {
        return ICA_OK;
    }
    *out = strcmp(name, ICA_AUTO_DESCRIBER) == 0 ? find_best(engine, reads_words)
                                                 : find_named(engine, name);
    if (!*out && strcmp(name, ICA_CASCADE_DESCRIBER) == 0) {
        return ica_error_set(
            err, ICA_EINVALID,
            "The describer cascade needs SigLIP: run `image-cluster-ai models pull %s`.",
            ICA_SIGLIP_MODEL);
    }
    if (!*out) {
        return ica_error_set(err, ICA_EINVALID, "Unknown describer \"%s\".", name);
    }
    if ((*out)->ops->reads_words && !reads_words) {
        return ica_error_set(err, ICA_EINVALID,
                             "The describer %s needs a model with a text encoder, and %s has none.",
                             name, model->name);
    }
    return ICA_OK;
}
