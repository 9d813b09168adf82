/* SPDX-License-Identifier: Apache-2.0 */
/* The model gives each image of a sample a category, which both proposes the categories and tests
 * SigLIP: if sorting by their names agrees with the sample, it stands. Otherwise SigLIP does not
 * know those words, and the model assigns small groups of similar images instead. */
#include "application/sorting/own_words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/describing/sheet_describer.h"
#include "base/log.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/caption/caption_text.h"
#include "domain/themes/categories.h"
#include "domain/themes/contents.h"

#define SAMPLE_SIZE      ICA_SINGLES_PER_SHEET
#define IMAGES_PER_GROUP 9
#define MIN_SHEETS       3
#define MAX_SHEETS       36
#define MAX_TASK_BYTES   8192
/* The share of the sample that SigLIP must sort as the model did. It errs more on the other images,
 * which are less typical. */
#define MIN_AGREEMENT 0.95

static_assert(SAMPLE_SIZE * ICA_MAX_NAME < ICA_MAX_OPTION_LIST, "all names fit the option `into`");

struct sorting {
    struct ica_embedded_images *images;
    struct ica_describer *server;
    struct ica_clustering sample; /* the model sees the medoids */
    struct ica_group_caption answers[SAMPLE_SIZE];
    const char *categories[1 + SAMPLE_SIZE]; /* the first is "Other photos" */
    size_t n_categories;
};

static enum ica_status find_server(const struct ica_engine *engine,
                                   const struct ica_grouping_options *options,
                                   struct ica_describer **out, struct ica_error *err)
{
    const struct ica_clustering_options *clustering = &options->clustering;
    struct ica_describer_choice choice = {0};
    if (ica_engine_find_describer(engine, &engine->embedder->model, ICA_OPENAI_DESCRIBER, &choice,
                                  NULL)) {
        return ica_error_set(err, ICA_EINVALID,
                             "\"%.*s\" is not one of subject, colour, setting, activity, style, "
                             "time-of-day, person. For other words, start a captioning server "
                             "such as llama-server, and give --openai-url. Or list the categories "
                             "with --into.",
                             (int)ica_text_cut(options->by, 40), options->by);
    }
    if (*options->into || clustering->strategy != ICA_STRATEGY_AUTO || clustering->n_clusters > 0 ||
        clustering->granularity != 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "Your own words for \"by\" choose the groups, so they cannot be used "
                             "with \"into\", \"strategy\", \"clusters\" or \"granularity\".");
    }
    *out = choice.describer;
    return ICA_OK;
}

enum ica_status ica_own_words_check(const struct ica_engine *engine,
                                    const struct ica_grouping_options *options,
                                    struct ica_error *err)
{
    return find_server(engine, options, &(struct ica_describer *){NULL}, err);
}

/* Up to `n_groups` groups of similar images. */
static enum ica_status divide(const struct ica_features *features, size_t n_groups,
                              struct ica_work work, struct ica_clustering *out,
                              struct ica_error *err)
{
    struct ica_clustering_options options = ica_clustering_options_default();
    options.strategy = ICA_STRATEGY_KMEANS;
    options.n_clusters = n_groups;
    options.duplicate_threshold = 0;
    return ica_clustering_run(features, &options, work, out, err);
}

/* A random sample often misses one of a dozen kinds, which then gets no category. */
static enum ica_status take_sample(const struct ica_embedded_images *images,
                                   struct ica_clustering *out, struct ica_error *err)
{
    return divide(&images->features.view, SAMPLE_SIZE, images->scores.work, out, err);
}

/* ---- The categories ---- */

/* ICA_OTHER_CATEGORY if it is none of them. */
static size_t category_of(const struct sorting *self, const char *text)
{
    size_t index = self->n_categories - 1;
    while (index != ICA_OTHER_CATEGORY && !ica_captions_are_same(self->categories[index], text)) {
        index--;
    }
    return index;
}

static enum ica_status propose_categories(struct sorting *self, struct ica_error *err)
{
    char task[MAX_TASK_BYTES];
    (void)snprintf(task, sizeof task,
                   "The owner wants them sorted by: %s. Work out what the set is, and choose the "
                   "categories that its owner would use for that, usually 2 to 16. Then give each "
                   "strip its category, spelt the same each time. Name a category in {language}, "
                   "as a plural noun phrase of one to five words in the terms of that field, "
                   "which alone says what its images show.",
                   self->images->options.by);
    const struct ica_describe_request request =
        ica_run_request(self->images, &self->sample, 1, task);
    enum ica_status status = ica_describer_describe(
        self->server, &request, self->images->scores.work.monitor, self->answers, err);
    const char *note = "";
    for (size_t i = 0; i < self->sample.n_clusters && !status; i++) {
        const char *name = self->answers[i].text;
        if (*name && strlen(name) < ICA_MAX_NAME && category_of(self, name) == ICA_OTHER_CATEGORY) {
            self->categories[self->n_categories++] = name;
        }
        note = *note ? note : self->answers[i].note;
    }
    return status || self->n_categories > 1
               ? status
               : ica_error_set(err, ICA_EUNAVAILABLE, "No categories were proposed. %s", note);
}

static enum ica_status list_categories(const struct sorting *self, struct ica_buffer *lines,
                                       struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 1; i < self->n_categories && !status; i++) {
        status = ica_buffer_printf(lines, err, "%s\n", self->categories[i]);
    }
    return status;
}

/* ---- Sorting by the names ---- */

static bool agrees_with_sample(const struct sorting *self, const struct ica_result *result)
{
    size_t n_answered = 0;
    size_t n_same = 0;
    for (size_t i = 0; i < self->sample.n_clusters; i++) {
        int32_t cluster = result->clustering.memberships[self->sample.clusters[i].medoid].cluster;
        size_t category = category_of(self, self->answers[i].text);
        n_answered += category != ICA_OTHER_CATEGORY;
        n_same += category != ICA_OTHER_CATEGORY &&
                  category == category_of(self, result->descriptions[cluster].text);
    }
    ica_log(ICA_LOG_INFO, "categories", "Their names sort %zu of %zu images as the server did.",
            n_same, n_answered);
    return (double)n_same >= MIN_AGREEMENT * (double)n_answered;
}

/* `result` stays without descriptions if the names do not work, which includes words that no
 * installed model can read. */
static enum ica_status try_names(struct sorting *self, struct ica_group_origin *origin,
                                 struct ica_result *result, struct ica_error *err)
{
    struct ica_grouping_options *options = &self->images->options;
    const struct ica_grouping_options asked = *options;
    struct ica_buffer lines = {.max_bytes = sizeof options->into};
    struct ica_error failure = {0};
    enum ica_status status = list_categories(self, &lines, &failure);
    ica_text_store(options->into, sizeof options->into, ica_buffer_text(&lines));
    ica_buffer_clear(&lines);
    options->by[0] = 0;
    status = status ? status : ica_run_classify(self->images, origin, result, &failure);
    *options = asked;
    if (status || !agrees_with_sample(self, result)) {
        ica_clustering_clear(&result->clustering);
        free(result->descriptions);
        result->descriptions = NULL;
    }
    result->reason[0] = 0; /* a warning about the names would blame the user for them */
    result->warning_start = 0;
    return ica_pictures_must_stop(status) ? ica_error_set(err, status, "%s", failure.text) : ICA_OK;
}

/* ---- Sorting by the model ---- */

static enum ica_status find_small_groups(struct ica_run_scores *scores, struct ica_clustering *out,
                                         struct ica_error *err)
{
    const struct ica_features *features = &scores->joined;
    size_t n_sheets = scores->features->n / (IMAGES_PER_GROUP * ICA_TRIPLES_PER_SHEET);
    size_t n_groups =
        ica_size_min(ica_size_max(n_sheets, MIN_SHEETS), MAX_SHEETS) * ICA_TRIPLES_PER_SHEET;
    enum ica_status status =
        features->n > 0 ? ICA_OK : ica_run_scores_best_features(scores, &features, err);
    return status ? status : divide(features, n_groups, scores->work, out, err);
}

/* Set each image's category. `*note` gets the reason why a group has none, if one has none. */
static enum ica_status assign_small_groups(struct sorting *self, int32_t categories[],
                                           const char **note, struct ica_error *err)
{
    struct ica_run_scores *scores = &self->images->scores;
    struct ica_clustering groups = {0};
    struct ica_buffer task = {.max_bytes = MAX_TASK_BYTES};
    enum ica_status status =
        ica_buffer_printf(&task, err,
                          "The owner wants them sorted by: %s. Give each strip the one of these "
                          "categories that fits most of its images, spelt exactly as here, or "
                          "\"other\" if none does:\n",
                          self->images->options.by);
    status = status ? status : list_categories(self, &task, err);
    status = status ? status : find_small_groups(scores, &groups, err);
    struct ica_group_caption *answers =
        ica_scratch_array(&scores->scratch, groups.n_clusters, sizeof *answers);
    status = status || answers ? status : ica_error_nomem(err, "the categories");
    if (!status) {
        const struct ica_describe_request request =
            ica_run_request(self->images, &groups, 3, ica_buffer_text(&task));
        status = ica_describer_describe(self->server, &request, scores->work.monitor, answers, err);
    }
    for (size_t c = 0; c < groups.n_clusters && !status; c++) {
        size_t category = category_of(self, answers[c].text);
        for (size_t m = 0; m < groups.clusters[c].n_members; m++) {
            categories[groups.clusters[c].members[m]] = (int32_t)category;
        }
        *note = *answers[c].note ? answers[c].note : *note;
    }
    ica_clustering_clear(&groups);
    ica_buffer_clear(&task);
    return status;
}

static enum ica_status sort_by_model(struct sorting *self, struct ica_result *result,
                                     struct ica_error *err)
{
    struct ica_run_scores *scores = &self->images->scores;
    struct ica_clustering_options options = self->images->options.clustering;
    const char *note = "";
    int32_t *categories = ica_scratch_array(&scores->scratch, result->n_images, sizeof *categories);
    if (!categories) {
        return ica_error_nomem(err, "the categories");
    }
    enum ica_status status =
        result->n_images > SAMPLE_SIZE ? assign_small_groups(self, categories, &note, err) : ICA_OK;
    for (size_t i = 0; i < self->sample.n_clusters; i++) {
        const struct ica_cluster *group = &self->sample.clusters[i];
        int32_t category = (int32_t)category_of(self, self->answers[i].text);
        /* In a set that fits on the sheet, only copies share a group. */
        for (size_t m = 0; m < group->n_members && *self->answers[i].text; m++) {
            if (group->members[m] == group->medoid || result->n_images <= SAMPLE_SIZE) {
                categories[group->members[m]] = category;
            }
        }
        note = *self->answers[i].note && result->n_images <= SAMPLE_SIZE ? self->answers[i].note
                                                                         : note;
    }
    const struct ica_found_groups found = {categories, self->n_categories, NULL, NULL};
    options.hierarchy = false; /* finer or coarser groups would not be the categories */
    status = status ? status
                    : ica_clustering_of_found(scores->features, &found, &options, scores->work,
                                              &result->clustering, err);
    if (!status) {
        result->descriptions =
            ica_array_new(result->clustering.n_clusters, sizeof *result->descriptions);
        status = result->descriptions ? ICA_OK : ica_error_nomem(err, "the descriptions");
    }
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        int32_t category = categories[result->clustering.clusters[c].medoid];
        ica_text_store(result->descriptions[c].text, ICA_MAX_DESCRIPTION,
                       self->categories[category]);
    }
    if (!status && *note) { /* why some images are in "Other photos" */
        ica_reason_write(&options, ica_grouping_basis(&self->images->options), &result->clustering,
                         self->images->options.language, result->reason);
        size_t length = strlen(result->reason);
        (void)snprintf(result->reason + length, sizeof result->reason - length, " %s", note);
        result->warning_start = length + strlen(" ");
    }
    return status;
}

enum ica_status ica_own_words_sort(struct ica_embedded_images *images,
                                   struct ica_group_origin *origin, struct ica_result *result,
                                   struct ica_error *err)
{
    struct sorting *self = ica_scratch_array(&images->scores.scratch, 1, sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "the categories");
    }
    self->images = images;
    self->categories[self->n_categories++] = ica_other_theme(images->options.language);
    enum ica_status status =
        find_server(images->scores.engine, &images->options, &self->server, err);
    status = status ? status : take_sample(images, &self->sample, err);
    status = status ? status : propose_categories(self, err);
    if (!status && result->n_images > SAMPLE_SIZE) { /* or the model has sorted all of them */
        status = try_names(self, origin, result, err);
    }
    status = status || result->descriptions ? status : sort_by_model(self, result, err);
    ica_clustering_clear(&self->sample);
    return status;
}

enum ica_status ica_own_words_suggest(struct ica_embedded_images *images, struct ica_criteria *out,
                                      struct ica_error *err)
{
    struct ica_describer *describer = images->describer.describer;
    struct ica_clustering sample = {0};
    if (!describer || !describer->ops->suggest) {
        return ICA_OK;
    }
    const struct ica_describe_request request = ica_run_request(images, &sample, 1, NULL);
    enum ica_status status = take_sample(images, &sample, err);
    status = status ? status
                    : describer->ops->suggest(describer, &request, images->scores.work.monitor, out,
                                              err);
    ica_clustering_clear(&sample);
    return status;
}
