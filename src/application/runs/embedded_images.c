/* SPDX-License-Identifier: Apache-2.0 */
#include "application/runs/embedded_images.h"

#include "application/describing/user_vocabulary.h"
#include "application/runs/run_state.h"
#include "base/log.h"

/* The user's concepts for the model at hand. What is wrong with them does not stop a run. */
static void load_own_concepts(const struct ica_engine *engine, struct ica_own_concepts *out)
{
    struct ica_error error = {0};
    struct ica_own_concepts all = {0};
    if (engine->own_concepts && ica_concept_store_load(engine->own_concepts, &all, &error)) {
        ica_log(ICA_LOG_WARNING, "concepts", "%s", error.text);
    }
    for (size_t i = 0; i < all.n; i++) {
        if (ica_own_concept_fits(&all.items[i], &engine->embedder->model) &&
            ica_own_concepts_put(out, &all.items[i], &error)) {
            ica_log(ICA_LOG_WARNING, "concepts", "%s", error.text);
        }
    }
    ica_own_concepts_clear(&all);
}

static enum ica_status prepare_scores(struct ica_run *run, struct ica_embedded_images *self,
                                      const struct ica_result *result, struct ica_error *err)
{
    const struct ica_run_context *context = &run->context;
    ica_run_pictures_init(&self->pictures, &context->engine, context->options.files, result,
                          context->options.exact_pixels);
    self->pictures.kept = context->pictures;
    enum ica_status status = ica_run_scores_init(
        &self->scores, &context->engine, &self->options, &self->features, result,
        context->options.files ? &self->pictures.base : NULL, run->siglip_store, run->monitor, err);
    self->scores.kept = context->pictures;
    self->scores.first_streamed = run->first_streamed;
    atomic_store(&self->scores.text_preload.is_wanted,
                 ica_run_judges_phrases(run, *self->requested));
    return status ? status
                  : ica_user_vocabulary_embed(&self->options, context->options.vocabularies,
                                              &self->vocabulary, &self->scores, err);
}

enum ica_status ica_run_embed_images(struct ica_run *run,
                                     const struct ica_grouping_options *options,
                                     struct ica_embedded_images *out, struct ica_result *result,
                                     struct ica_error *err)
{
    const struct ica_engine *engine = &run->context.engine;
    out->requested = options;
    out->options = *options;
    out->fills_folders = /* no image joins an event later */
        run->extras.fills_folders && options->clustering.strategy != ICA_STRATEGY_EVENTS;
    enum ica_status status = ica_engine_settle_options(engine, &out->options, &out->describer, err);
    if (!status && atomic_load(&run->context.feeds_siglip)) {
        ica_run_scores_read_ahead(engine, &out->options);
    }
    status = status ? status : ica_run_collect(run, &out->features, result, err);
    if (!status && run->facts.add) {
        status = run->facts.add(run->facts.context, result, err);
    }
    if (!status && options->clustering.strategy == ICA_STRATEGY_EVENTS) {
        status = ica_run_features_add_captures(&out->features, result, err);
    }
    status = status ? status : prepare_scores(run, out, result, err);
    load_own_concepts(engine, &out->own_concepts);
    result->model = engine->embedder->model;
    result->timings.embed_s = ica_clock_now_s(engine->clock) - run->started_s;
    return status;
}

void ica_embedded_images_clear(struct ica_embedded_images *self)
{
    ica_own_concepts_clear(&self->own_concepts);
    ica_run_scores_clear(&self->scores);
    ica_phrases_clear(&self->vocabulary);
    ica_run_features_clear(&self->features);
}
