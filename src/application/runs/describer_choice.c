/* SPDX-License-Identifier: Apache-2.0 */
#include "application/runs/describer_choice.h"

#include <string.h>

const struct ica_describer_choice ica_concepts_choice = {ICA_DESCRIBER_CONCEPTS,
                                                         .name = ICA_CONCEPTS_DESCRIBER};

size_t ica_engine_list_describers(const struct ica_engine *engine,
                                  struct ica_describer_choice out[ICA_MAX_DESCRIBER_CHOICES])
{
    size_t n = 0;
    if (engine->vocabulary) {
        out[n++] = ica_concepts_choice;
    }
    for (size_t i = 0; i < ICA_MAX_DESCRIBERS; i++) {
        struct ica_describer *describer = engine->describers[i];
        if (describer) {
            out[n++] = (struct ica_describer_choice){ICA_DESCRIBER_CAPTIONS, describer->ops->name,
                                                     describer};
        }
    }
    if (engine->class_names) {
        out[n++] =
            (struct ica_describer_choice){ICA_DESCRIBER_ZERO_SHOT, .name = ICA_ZERO_SHOT_DESCRIBER};
    }
    if (engine->siglip) {
        out[n++] =
            (struct ica_describer_choice){ICA_DESCRIBER_CASCADE, .name = ICA_CASCADE_DESCRIBER};
    }
    out[n++] = (struct ica_describer_choice){ICA_DESCRIBER_NONE, .name = ICA_NO_DESCRIBER};
    return n;
}

static const char *best_name(const struct ica_engine *engine, bool has_text_encoder)
{
    if (has_text_encoder) {
        return engine->class_names ? ICA_ZERO_SHOT_DESCRIBER : ICA_CONCEPTS_DESCRIBER;
    }
    return ica_engine_has_siglip(engine) ? ICA_CASCADE_DESCRIBER : ICA_CONCEPTS_DESCRIBER;
}

enum ica_status ica_engine_find_describer(const struct ica_engine *engine,
                                          const struct ica_model *model, const char *name,
                                          struct ica_describer_choice *out, struct ica_error *err)
{
    bool has_text_encoder = *model->text.input != 0;
    name = strcmp(name, ICA_AUTO_DESCRIBER) == 0 ? best_name(engine, has_text_encoder) : name;
    struct ica_describer_choice choices[ICA_MAX_DESCRIBER_CHOICES];
    size_t n = ica_engine_list_describers(engine, choices);
    size_t i = 0;
    while (i < n && strcmp(choices[i].name, name) != 0) {
        i++;
    }
    if (i == n && strcmp(name, ICA_CASCADE_DESCRIBER) == 0) {
        return ica_error_set(
            err, ICA_EINVALID,
            "The describer cascade needs SigLIP: run `image-cluster-ai models pull %s`.",
            ICA_SIGLIP_MODEL);
    }
    if (i == n) {
        return ica_error_set(err, ICA_EINVALID, "Unknown describer \"%s\".", name);
    }
    if (choices[i].kind == ICA_DESCRIBER_ZERO_SHOT && !has_text_encoder) {
        return ica_error_set(err, ICA_EINVALID,
                             "The describer %s needs a model with a text encoder, and %s has none.",
                             name, model->name);
    }
    *out = choices[i];
    return ICA_OK;
}

enum ica_status ica_engine_settle_options(const struct ica_engine *engine,
                                          struct ica_grouping_options *options,
                                          struct ica_describer_choice *describer,
                                          struct ica_error *err)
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
        enum ica_effort usual = engine->may_time_out ? ICA_EFFORT_NORMAL : ICA_EFFORT_AMPLE;
        options->effort = ica_describer_needs_files(*describer) ? usual : ICA_EFFORT_QUICK;
    }
    if (options->effort == ICA_EFFORT_QUICK && describer->kind == ICA_DESCRIBER_CASCADE) {
        *describer = ica_concepts_choice;
    }
    return ICA_OK;
}
