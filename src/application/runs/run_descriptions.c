/* SPDX-License-Identifier: Apache-2.0 */
/* Step 3 of the main job: the texts, themes and covers of groups that are final. */
#include <stdio.h>
#include <stdlib.h>

#include "application/describing/describe_result.h"
#include "application/describing/other_model_scores.h"
#include "application/describing/phrase_vectors.h"
#include "application/runs/run_state.h"
#include "application/runs/run_steps.h"
#include "application/sorting/learnt_classes.h"
#include "application/sorting/own_words.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/description/distinct_texts.h"
#include "domain/description/division.h"
#include "domain/themes/contents.h"
#include "domain/themes/theme_branches.h"

#define CHECKED_MEMBERS 6 /* images embedded per group if SigLIP only names the groups */

/* Let SigLIP embed as many members as the effort allows, to name groups that are already final. */
static enum ica_status check_groups(struct ica_embedded_images *images,
                                    const struct ica_clustering *clustering, struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    int32_t *labels = ica_scratch_array(&scores->scratch, clustering->n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "the embeddings");
    }
    for (size_t row = 0; row < clustering->n; row++) {
        labels[row] = clustering->memberships[row].cluster;
    }
    enum ica_status status =
        images->options.effort == ICA_EFFORT_BEST
            ? ica_run_scores_embed_all(scores, err)
            : ica_run_scores_embed_spread(scores, labels, clustering->n_clusters, CHECKED_MEMBERS,
                                          err);
    return status ? status : ica_run_scores_update(scores, err);
}

/* Themes shorten a long list. One of mixed photos is hard to read sooner than one of similar kinds.
 */
static bool needs_themes(const struct ica_clustering *clustering,
                         const struct ica_theme_label labels[])
{
    size_t n_groups = 0;
    size_t n_sorted = 0;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        n_groups += !cluster->unclustered;
        n_sorted += labels && !labels[cluster->medoid].is_visual ? cluster->n_members : 0;
    }
    return n_groups >
           (2 * n_sorted > clustering->n ? ICA_MAX_LISTED_GROUPS / 2 : ICA_MAX_LISTED_GROUPS);
}

static enum ica_status add_themes(struct ica_embedded_images *images, struct ica_result *result,
                                  struct ica_error *err)
{
    const struct ica_scored_rows *rows = &images->scores.rows;
    const struct ica_clustering *clustering = &result->clustering;
    const struct ica_theme_label *labels = rows->theme_labels;
    enum ica_themes wanted = images->options.themes;
    if (!rows->scores || wanted == ICA_THEMES_OFF || ica_clustering_has_events(clustering) ||
        (wanted == ICA_THEMES_AUTO &&
         (*images->options.subject || !needs_themes(clustering, labels)))) {
        return ICA_OK;
    }
    const struct ica_run_scores *scores = &images->scores;
    const struct ica_theme_evidence evidence = {rows->tree, rows->scores, labels,
                                                scores->joined.n > 0 ? &scores->joined
                                                                     : scores->features};
    return ica_themes_write(result, &evidence, scores->work.parallel, err);
}

static enum ica_status add_notes_and_covers(const struct ica_run_scores *scores,
                                            struct ica_result *result, struct ica_error *err)
{
    for (size_t c = 0; scores->failure.status && c < result->clustering.n_clusters; c++) {
        char *note = result->descriptions[c].note;
        ica_text_store(note, ICA_MAX_NOTE, scores->failure.text);
    }
    return ica_run_choose_covers(&scores->rows, result, err);
}

/* SigLIP's text encoder, or NULL. The describer `concepts` never waits for a model. */
static struct ica_text_embedder *find_text_encoder(const struct ica_embedded_images *images)
{
    const struct ica_run_scores *scores = &images->scores;
    const struct ica_engine *engine = scores->engine;
    bool uses_siglip = scores->is_siglip_model || scores->can_embed;
    if (!uses_siglip || !engine->models || images->describer.kind == ICA_DESCRIBER_CONCEPTS) {
        return NULL;
    }
    return ica_model_set_text(engine->models, scores->is_siglip_model
                                                  ? &engine->embedder->model
                                                  : ica_second_embedder_model(engine->siglip));
}

static enum ica_status embed_phrases(void *context, const struct ica_phrases *phrases, float rows[],
                                     struct ica_error *err)
{
    const struct ica_phrase_encoder *encoder = context;
    return ica_phrases_embed(phrases, encoder, rows, err);
}

/* Give the input its tree, and scores if those of the run will not do. A text encoder that fails is
 * noted like SigLIP. */
static enum ica_status complete_scores(struct ica_run_scores *scores, enum ica_describer_kind kind,
                                       struct ica_naming_input *input, struct ica_error *err)
{
    const struct ica_engine *engine = scores->engine;
    const struct ica_monitor *monitor = scores->work.monitor;
    enum ica_status status =
        input->scored.tree
            ? ICA_OK
            : ica_vocabulary_get_name_tree(engine->vocabulary, &input->scored.tree, err);
    if (status) {
        return status;
    }
    if (kind == ICA_DESCRIBER_ZERO_SHOT && (engine->phrases || !scores->is_siglip_model)) {
        status =
            ica_score_by_text_encoder(engine, monitor, input, &scores->scratch, &scores->failure);
        return ica_pictures_must_stop(status)
                   ? ica_error_set(err, status, "%s", scores->failure.text)
                   : ICA_OK;
    }
    bool knows_nothing = !input->scored.scores && input->features->n_classes == 0;
    return knows_nothing && engine->classifier && scores->pictures
               ? ica_score_by_classifier(engine->classifier, scores->pictures, monitor, input,
                                         &scores->scratch, err)
               : ICA_OK;
}

/* The vocabulary may know the subject's noun, and then the details that suit it. */
static enum ica_status read_subject(const struct ica_embedded_images *images,
                                    struct ica_naming_input *input, struct ica_error *err)
{
    const struct ica_search_tables *tables = NULL;
    if (!*images->options.subject) {
        return ICA_OK;
    }
    enum ica_status status =
        ica_vocabulary_get_search_tables(images->scores.engine->vocabulary, &tables, err);
    if (!status) {
        input->subject = ica_set_subject_read(input->scored.tree, &tables->terms,
                                              images->options.subject, input->language);
    }
    return status;
}

/* Without a describer, the input gets no tree. */
static enum ica_status prepare_naming(struct ica_embedded_images *images,
                                      enum ica_describer_kind kind,
                                      const struct ica_clustering *clustering,
                                      struct ica_naming_input *out, struct ica_error *err)
{
    *out = (struct ica_naming_input){.features = &images->features.view,
                                     .colours = images->features.colours,
                                     .clustering = clustering,
                                     .own = &images->own_concepts,
                                     .captions = images->captions,
                                     .language = images->options.language,
                                     .is_for_folders = images->fills_folders,
                                     .parallel = images->scores.work.parallel};
    if (kind == ICA_DESCRIBER_NONE) {
        return ICA_OK;
    }
    enum ica_status status = ica_run_scores_update(&images->scores, err);
    out->scored = images->scores.rows;
    status = status ? status : complete_scores(&images->scores, kind, out, err);
    return status ? status : read_subject(images, out, err);
}

static enum ica_status write_texts(struct ica_embedded_images *images,
                                   struct ica_describer_choice choice, struct ica_result *result,
                                   struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    struct ica_phrase_encoder encoder = {.text = find_text_encoder(images),
                                         .cache = scores->engine->name_cache,
                                         .work.parallel = scores->work.parallel};
    struct ica_naming_input input;
    enum ica_status status = prepare_naming(images, choice.kind, &result->clustering, &input, err);
    input.scored.phrases =
        (struct ica_phrase_source){encoder.text ? embed_phrases : NULL, &encoder};
    (void)snprintf(result->describer, sizeof result->describer, "%s", choice.name);
    result->language = images->options.language;
    return status ? status : ica_describe_result(&input, scores->work.monitor, result, err);
}

static enum ica_status describe(struct ica_embedded_images *images,
                                struct ica_describer_choice choice, struct ica_result *result,
                                struct ica_error *err)
{
    enum ica_status status = write_texts(images, choice, result, err);
    if (status || choice.kind == ICA_DESCRIBER_NONE) {
        return status;
    }
    status = add_themes(images, result, err);
    return status ? status : add_notes_and_covers(&images->scores, result, err);
}

/* Name the default's groups, and add each name to the aspect's values that divide it. */
static enum ica_status add_subjects(struct ica_embedded_images *images,
                                    const struct ica_group_origin *origin,
                                    struct ica_result *result, struct ica_error *err)
{
    const struct ica_run_scores *scores = &images->scores;
    const struct ica_division division = {scores->rows.tree, images->options.language,
                                          origin->aspect, origin->is_aspect_outer};
    struct ica_result named = {.n_images = result->n_images, .clustering = origin->subjects};
    enum ica_status status = write_texts(images, ica_concepts_choice, &named, err);
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        int32_t subject =
            origin->subjects.memberships[result->clustering.clusters[c].medoid].cluster;
        bool is_grouped = !origin->subjects.clusters[subject].unclustered;
        ica_division_write(&division, is_grouped ? &named.descriptions[subject] : NULL,
                           &result->descriptions[c]);
    }
    free(named.descriptions);
    free(named.node_descriptions);
    return status ? status
                  : ica_texts_number(result->descriptions, result->clustering.n_clusters, err);
}

/* Name the groups that were started beside the classes, and keep their names from being a class's.
 */
static enum ica_status name_new_groups(const struct ica_learnt_classes *classes,
                                       struct ica_embedded_images *images,
                                       struct ica_result *result, struct ica_error *err)
{
    size_t n_classes = classes->classifier.n_classes;
    size_t n = result->clustering.n_clusters;
    struct ica_description *texts =
        ica_scratch_array(&images->scores.scratch, n_classes + n, sizeof *texts);
    if (!texts) {
        return ica_error_nomem(err, "the descriptions");
    }
    struct ica_result named = {.n_images = result->n_images, .clustering = result->clustering};
    enum ica_status status =
        images->describer.kind == ICA_DESCRIBER_CAPTIONS
            ? ica_run_caption(images, (struct ica_known_groups){0}, false, &named, err)
            : ICA_OK;
    status = status ? status : write_texts(images, images->describer, &named, err);
    for (size_t c = 0; c < n_classes; c++) {
        ica_text_store(texts[c].text, sizeof texts[c].text, classes->names[c]);
    }
    for (size_t c = 0; c < n && !status; c++) {
        if (!*result->descriptions[c].text) {
            texts[n_classes + c] = named.descriptions[c];
        }
    }
    status = status ? status : ica_texts_number(texts, n_classes + n, err);
    for (size_t c = 0; c < n && !status; c++) {
        if (!*result->descriptions[c].text) {
            result->descriptions[c] = texts[n_classes + c];
        }
    }
    free(named.descriptions);
    free(named.node_descriptions);
    return status;
}

/* Where the model has classes, and the engine words for them. */
static enum ica_status tag_images(const struct ica_engine *engine,
                                  const struct ica_run_features *features,
                                  struct ica_result *result, struct ica_error *err)
{
    if (features->view.n_classes == 0 || !engine->taxonomy) {
        return ICA_OK;
    }
    result->tags = ica_array_new(result->n_images, sizeof *result->tags);
    if (!result->tags) {
        return ica_error_nomem(err, "the tags");
    }
    ica_image_tags_find(engine->taxonomy, &features->view, result->tags);
    return ICA_OK;
}

static void note_describing_time(const struct ica_run *run, struct ica_timings *timings)
{
    timings->total_s = ica_clock_now_s(run->context.engine.clock) - run->started_s;
    timings->describe_s = timings->total_s - timings->embed_s - timings->cluster_s;
}

/* Show the result with the quick describer's texts, and drop them again. */
static enum ica_status preview(const struct ica_run *run, struct ica_embedded_images *images,
                               struct ica_result *result, struct ica_error *err)
{
    enum ica_status status = describe(images, ica_concepts_choice, result, err);
    note_describing_time(run, &result->timings);
    status = status ? status : run->preview.show(run->preview.context, result, err);
    free(result->descriptions);
    free(result->node_descriptions);
    result->descriptions = result->node_descriptions = NULL;
    return status;
}

/* Name the settled groups. Once SigLIP or a describer has helped to find them, nothing is left that
 * a preview would be worth. */
static enum ica_status name_groups(const struct ica_run *run, struct ica_embedded_images *images,
                                   const struct ica_group_origin *origin, struct ica_result *result,
                                   struct ica_error *err)
{
    enum ica_describer_kind kind = images->describer.kind;
    bool is_cascade = kind == ICA_DESCRIBER_CASCADE;
    enum ica_status status = ICA_OK;
    if (result->descriptions) { /* categories bring their names along */
        (void)snprintf(result->describer, sizeof result->describer, "%s",
                       is_cascade ? ICA_CASCADE_DESCRIBER : ICA_CONCEPTS_DESCRIBER);
        result->language = images->options.language;
        if (origin->subjects.n > 0) {
            status = add_subjects(images, origin, result, err);
        } else if (run->classes && run->classes->starts_groups) {
            status = name_new_groups(run->classes, images, result, err);
        }
        return status ? status : add_notes_and_covers(&images->scores, result, err);
    }
    bool needs_captions = kind == ICA_DESCRIBER_CAPTIONS && !images->captions;
    if (run->preview.show && (needs_captions || (is_cascade && !origin->is_default))) {
        status = preview(run, images, result, err);
    }
    if (!status && kind != ICA_DESCRIBER_NONE && !origin->is_default) {
        status = check_groups(images, &result->clustering, err);
    }
    if (!status && needs_captions) {
        status = ica_run_caption(images, origin->known, false, result, err);
    }
    return status ? status : describe(images, images->describer, result, err);
}

/* How many more images SigLIP would have seen with the usual describer, and no client to time out.
 */
static size_t count_skipped(struct ica_engine engine, struct ica_grouping_options options,
                            const struct ica_result *result)
{
    size_t budget = ica_run_scores_budget(&engine, options);
    engine.may_time_out = false;
    options.describer = ICA_AUTO_DESCRIBER;
    size_t usual = ica_size_min(ica_run_scores_budget(&engine, options), result->n_images);
    bool shapes_groups =
        options.clustering.strategy == ICA_STRATEGY_AUTO || ica_grouping_has_categories(&options);
    return shapes_groups && usual > budget ? usual - ica_size_min(usual, result->siglip.n_seen) : 0;
}

enum ica_status ica_run_describe(const struct ica_run *run, struct ica_embedded_images *images,
                                 const struct ica_group_origin *origin, struct ica_result *result,
                                 struct ica_error *err)
{
    const struct ica_engine *engine = &run->context.engine;
    enum ica_status status = tag_images(engine, &images->features, result, err);
    status = status ? status : name_groups(run, images, origin, result, err);
    /* A model that could not name the largest group is not asked for more. */
    if (!status && !origin->known.of && images->captions && *images->captions[0].text) {
        status = ica_own_words_suggest(images, &result->suggested_by, err);
    }
    note_describing_time(run, &result->timings);
    result->siglip = ica_run_scores_coverage(&images->scores);
    if (!origin->known.of) {
        result->siglip.n_skipped = count_skipped(*engine, *images->requested, result);
    }
    return status;
}

/* Some ways of grouping let SigLIP see only a sample, or use only the everyday names. */
static enum ica_status score_each_image(struct ica_run_scores *scores, struct ica_error *err)
{
    struct ica_vocabulary_source *vocabulary = scores->engine->vocabulary;
    enum ica_status status = ica_run_scores_embed_doubtful(scores, err);
    scores->is_stale |= scores->skips_specific_names;
    scores->skips_specific_names = false;
    if (status || !scores->rows.tree || scores->rows.tree->n_facets > 0 ||
        ica_run_scores_count_seen(scores) == 0) {
        return status;
    }
    scores->is_stale = true;
    return vocabulary->ops->get_name_tree(vocabulary, true, &scores->rows.tree, err);
}

enum ica_status ica_run_describe_images(const struct ica_run *run,
                                        struct ica_embedded_images *images,
                                        struct ica_result *result, struct ica_error *err)
{
    struct ica_naming_input input;
    enum ica_describer_kind kind = images->describer.kind;
    result->image_descriptions =
        ica_array_new(result->n_images, sizeof *result->image_descriptions);
    enum ica_status status = result->image_descriptions ? score_each_image(&images->scores, err)
                                                        : ica_error_nomem(err, "the descriptions");
    kind = kind == ICA_DESCRIBER_NONE ? ICA_DESCRIBER_CONCEPTS : kind;
    status = status ? status : prepare_naming(images, kind, &result->clustering, &input, err);
    status = status ? status
                    : ica_describe_images(&input, run->monitor, result->image_descriptions, err);
    status = status ? status : ica_run_caption_images(images, result, err);
    note_describing_time(run, &result->timings);
    result->siglip.n_seen = ica_run_scores_coverage(&images->scores).n_seen;
    return status;
}
