/* SPDX-License-Identifier: Apache-2.0 */
/* Chooses a run's describer: the method that names its groups. */
#include <string.h>

#include "application/runs/run.h"

static struct ica_describer *find_named(const struct ica_engine *engine, const char *name)
{
    struct ica_describer *const *describer = engine->describers;
    while (*describer && strcmp((*describer)->ops->name, name) != 0) {
        describer++;
    }
    return *describer;
}

struct ica_analyser *ica_engine_analyser(const struct ica_engine *engine, const char *name)
{
    for (size_t i = 0; engine->analysers && engine->analysers[i]; i++) {
        if (strcmp(engine->analysers[i]->name, name) == 0) {
            return engine->analysers[i];
        }
    }
    return NULL;
}

bool ica_engine_has_siglip(const struct ica_engine *engine)
{
    const struct ica_vocabulary *vocabulary = NULL;
    return engine->siglip && !ica_vocabulary_get(engine->vocabulary, &vocabulary, NULL) &&
           ica_vocabulary_fits(vocabulary, ica_second_embedder_model(engine->siglip));
}

/* A describer that uses the model's text encoder, if it has one; else the cascade; else the
 * first. */
static struct ica_describer *find_best(const struct ica_engine *engine, bool has_text_encoder)
{
    struct ica_describer *const *describer = engine->describers;
    while (has_text_encoder && *describer && !(*describer)->ops->reads_words) {
        describer++;
    }
    struct ica_describer *cascade = !has_text_encoder && ica_engine_has_siglip(engine)
                                        ? find_named(engine, ICA_CASCADE_DESCRIBER)
                                        : NULL;
    struct ica_describer *best = has_text_encoder ? *describer : cascade;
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

enum ica_status ica_engine_settle_options(const struct ica_engine *engine,
                                          struct ica_grouping_options *options,
                                          struct ica_describer **describer, struct ica_error *err)
{
    const struct ica_model *model = &engine->embedder->model;
    enum ica_status status =
        ica_engine_find_describer(engine, model, options->describer, describer, err);
    if (status) {
        return status;
    }
    if (options->effort == ICA_EFFORT_BEST && !ica_engine_has_siglip(engine)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The effort best needs SigLIP: run `image-cluster-ai models pull %s`.",
                             ICA_SIGLIP_MODEL);
    }
    if (options->effort == ICA_EFFORT_AUTO) {
        bool is_slow = *describer && (*describer)->ops->looks_at_pictures;
        enum ica_effort usual = engine->may_time_out ? ICA_EFFORT_NORMAL : ICA_EFFORT_AMPLE;
        options->effort = is_slow ? usual : ICA_EFFORT_QUICK;
    }
    if (options->effort == ICA_EFFORT_QUICK && *describer &&
        *describer == find_named(engine, ICA_CASCADE_DESCRIBER)) {
        *describer = engine->describers[0];
    }
    return ICA_OK;
}
