/* SPDX-License-Identifier: Apache-2.0 */
#include "application/sorting/learnt_classes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/runs/run_steps.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"
#include "domain/clustering/likeness.h"
#include "domain/themes/contents.h"

/* ---- The models ---- */

static struct ica_model_identity identity_of(const struct ica_model *model)
{
    struct ica_model_identity out;
    memcpy(out.name, model->name, sizeof out.name);
    memcpy(out.weights_sha256, model->weights_sha256, sizeof out.weights_sha256);
    return out;
}

static enum ica_status check_models(const struct ica_learnt_classes *self,
                                    const struct ica_model *const models[], size_t n,
                                    struct ica_error *err)
{
    size_t dim = 0;
    for (size_t i = 0; i < self->n_models; i++) {
        const struct ica_model_identity *needed = &self->models[i];
        if (i >= n) {
            return ica_error_set(err, ICA_EINVALID,
                                 "The classifier needs SigLIP (`image-cluster-ai models pull %s`), "
                                 "and an effort other than quick.",
                                 ICA_SIGLIP_MODEL);
        }
        if (strcmp(needed->weights_sha256, models[i]->weights_sha256) != 0) {
            return ica_error_set(
                err, ICA_EINVALID,
                "The classifier needs the model %s (weights %.12s), not %s (%.12s). "
                "Choose that model, or learn from the examples again.",
                needed->name, needed->weights_sha256, models[i]->name, models[i]->weights_sha256);
        }
        dim += models[i]->dim;
    }
    return dim == self->classifier.dim
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "The classifier has %zu dimensions, but its models have %zu.",
                               self->classifier.dim, dim);
}

enum ica_status ica_learnt_classes_settle(struct ica_learnt_classes *self,
                                          const struct ica_engine *engine, enum ica_effort *effort,
                                          struct ica_error *err)
{
    const struct ica_model *models[2] = {&engine->embedder->model};
    size_t n = 1;
    if (*effort != ICA_EFFORT_QUICK && ica_engine_has_siglip(engine)) {
        models[1] = ica_second_embedder_model(engine->siglip);
        n = strcmp(models[0]->weights_sha256, models[1]->weights_sha256) == 0 ? 1 : 2;
    }
    bool is_learnt = self->classifier.classes != NULL;
    for (size_t i = 0; i < n && !is_learnt; i++) {
        self->models[i] = identity_of(models[i]);
        self->n_models = n;
    }
    *effort = self->n_models > 1 ? ICA_EFFORT_BEST : ICA_EFFORT_QUICK;
    return is_learnt ? check_models(self, models, n, err) : ICA_OK;
}

/* Other runs go on without SigLIP if it fails, but a classifier cannot. */
static enum ica_status embed(const struct ica_learnt_classes *self, struct ica_run_scores *scores,
                             struct ica_classifier_images *out, struct ica_error *err)
{
    *out = (struct ica_classifier_images){scores->features, scores->siglip, 0,
                                          scores->engine->embedder->model.metric};
    if (self->n_models == 1) {
        return ICA_OK;
    }
    const struct ica_model *siglip = ica_second_embedder_model(scores->engine->siglip);
    out->siglip_dim = siglip->dim;
    out->metric = siglip->metric;
    enum ica_status status = ica_run_scores_embed_all(scores, err);
    if (!status && (scores->failure.status || ica_run_scores_count_seen(scores) == 0)) {
        status = ica_error_set(err, ICA_EMODEL, "SigLIP could not embed the images. %s",
                               scores->failure.status ? scores->failure.text
                                                      : "Their files cannot be read.");
    }
    return status;
}

/* ---- Learning ---- */

static int by_text(const void *texts, size_t a, size_t b)
{
    return strcmp(((const char *const *)texts)[a], ((const char *const *)texts)[b]);
}

enum ica_status ica_learnt_classes_name(struct ica_learnt_classes *self, const char *const labels[],
                                        size_t n, struct ica_error *err)
{
    self->names = ica_scratch_array(&self->memory, ICA_MAX_LEARNT_CLASSES, sizeof *self->names);
    const size_t *order = ica_index_order(n, by_text, labels, &self->memory);
    if (!order) {
        return ica_error_nomem(err, "the classes");
    }
    size_t n_classes = 0;
    for (size_t i = 0; i < n; i++) {
        const char *name = labels[order[i]];
        if (strcmp(name, i ? labels[order[i - 1]] : "") == 0 ||
            (ica_theme_is_other(name) && !self->has_counter_examples) ||
            strcmp(name, ICA_UNCLUSTERED_FOLDER) == 0) {
            continue;
        }
        if (n_classes == ICA_MAX_LEARNT_CLASSES || strlen(name) > ICA_MAX_CLASS_NAME) {
            return ica_error_set(
                err, ICA_EINVALID,
                "There can be %d classes with names of up to %d bytes; \"%.*s\" is beyond that.",
                ICA_MAX_LEARNT_CLASSES, ICA_MAX_CLASS_NAME, (int)ica_text_cut(name, 40), name);
        }
        memcpy(self->names[n_classes++], name, strlen(name) + 1);
    }
    self->classifier.n_classes = n_classes;
    return n_classes > 1 || (n_classes == 1 && !ica_theme_is_other(self->names[0]))
               ? ICA_OK
               : ica_error_set(err, ICA_EINVALID,
                               "No class has a usable example. Each class needs a "
                               "subfolder or a group with images of its own.");
}

struct lesson {
    struct ica_learnt_classes *classes;
    const char *const *labels; /* per file */
    struct ica_writer *warnings;
};

/* Identical files count once, or not at all if their labels differ. The others get the label "". */
static void drop_copies(const struct ica_result *result, const size_t by_hash[],
                        const char *labels[], struct ica_writer *warnings)
{
    size_t first = SIZE_MAX;
    const char *label = "";
    for (size_t i = 0; i < result->n_images; i++) {
        size_t row = by_hash[i];
        if (!*labels[row]) {
            continue;
        }
        if (first == SIZE_MAX ||
            strcmp(result->images[first].sha256, result->images[row].sha256) != 0) {
            first = row;
            label = labels[row];
            continue;
        }
        if (strcmp(label, labels[row]) != 0) {
            ica_write(warnings, "skipped an example that is in two classes: %s and %s\n",
                      result->images[first].id, result->images[row].id);
            labels[first] = "";
        }
        labels[row] = "";
    }
}

/* The label of each row, or "" if it is no example; NULL when out of memory. */
static const char **choose_examples(const struct lesson *lesson, struct ica_run_scores *scores)
{
    const struct ica_result *result = scores->result;
    const char **labels = ica_scratch_array(&scores->scratch, result->n_images, sizeof *labels);
    const char **hashes = ica_scratch_array(&scores->scratch, result->n_images, sizeof *hashes);
    for (size_t i = 0; i < result->n_errors; i++) {
        ica_write(lesson->warnings, "skipped the example %s: %s\n", result->errors[i].id,
                  result->errors[i].reason);
    }
    for (size_t row = 0; row < result->n_images && hashes; row++) {
        const struct ica_result_image *image = &result->images[row];
        bool is_embedded = lesson->classes->n_models == 1 || scores->siglip[row];
        labels[row] = is_embedded ? lesson->labels[image->source] : "";
        hashes[row] = image->sha256;
        if (!*labels[row]) {
            ica_write(lesson->warnings, "skipped the example %s: %s\n", image->id,
                      is_embedded ? "It is in no class." : "It can no longer be read.");
        }
    }
    const size_t *by_hash = ica_index_order(result->n_images, by_text, hashes, &scores->scratch);
    if (by_hash) {
        drop_copies(result, by_hash, labels, lesson->warnings);
    }
    return by_hash ? labels : NULL;
}

static int compare_names(const void *a, const void *b)
{
    return strcmp(a, b);
}

static enum ica_status fit(struct ica_learnt_classes *self,
                           const struct ica_classifier_images *images, const int32_t labels[],
                           size_t n_classes, struct ica_work work, struct ica_error *err)
{
    enum ica_status status = ica_classifier_learn(&self->classifier, images, labels, n_classes,
                                                  work, &self->memory, err);
    for (size_t c = 0; c < n_classes && !status; c++) {
        if (ica_theme_is_other(self->names[c])) { /* resembling these makes no class fit */
            self->classifier.classes[c].reach = -1;
        }
    }
    return status;
}

static enum ica_status learn(const struct lesson *lesson, struct ica_run_scores *scores,
                             struct ica_error *err)
{
    struct ica_learnt_classes *self = lesson->classes;
    struct ica_classifier_images images;
    enum ica_status status = embed(self, scores, &images, err);
    if (status) {
        return status;
    }
    size_t n = scores->result->n_images;
    int32_t *numbers = ica_scratch_array(&scores->scratch, n, sizeof *numbers);
    const char **labels = choose_examples(lesson, scores);
    status = labels ? ica_learnt_classes_name(self, labels, n, err)
                    : ica_error_nomem(err, "the examples");
    size_t n_classes = self->classifier.n_classes;
    self->classifier = (struct ica_classifier){0};
    for (size_t row = 0; row < n && !status; row++) {
        char (*name)[sizeof *self->names] =
            bsearch(labels[row], self->names, n_classes, sizeof *name, compare_names);
        numbers[row] = name ? (int32_t)(name - self->names) : ICA_NONE_OF_THESE;
    }
    return status ? status : fit(self, &images, numbers, n_classes, scores->work, err);
}

enum ica_status ica_learnt_classes_learn(struct ica_learnt_classes *self, struct ica_run *run,
                                         const char *const labels[], struct ica_writer *warnings,
                                         struct ica_error *err)
{
    struct ica_grouping_options options = ica_grouping_options_default();
    options.effort = self->n_models > 1 ? ICA_EFFORT_BEST : ICA_EFFORT_QUICK;
    struct ica_embedded_images examples = {0};
    struct ica_result result = {0};
    enum ica_status status = ica_run_embed_images(run, &options, &examples, &result, err);
    status =
        status ? status : learn(&(struct lesson){self, labels, warnings}, &examples.scores, err);
    ica_embedded_images_clear(&examples);
    ica_result_clear(&result);
    return status;
}

/* ---- Learning from a result ---- */

static bool has_siglip_for_each_group(const struct ica_clustering *clustering,
                                      const struct ica_kept_features *kept)
{
    bool has_all = kept->siglip.dim > 0;
    for (size_t c = 0; c < clustering->n_clusters && has_all; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        has_all = cluster->unclustered;
        for (size_t m = 0; m < cluster->n_members && !has_all; m++) {
            has_all = kept->own.siglip[cluster->members[m]] != NULL;
        }
    }
    return has_all;
}

/* The class of cluster `c`, which is added to the `*n` names if it is new. `names` has room. */
static int32_t find_class(char (*names)[ICA_MAX_CLASS_NAME + 1], size_t *n,
                          const struct ica_result *result, size_t c)
{
    if (ica_class_name_read(result->descriptions[c].text, names[*n], NULL) && !*names[*n]) {
        (void)snprintf(names[*n], sizeof *names, "%zu", c);
    }
    if (result->clustering.clusters[c].unclustered || ica_theme_is_other(names[*n])) {
        return ICA_NONE_OF_THESE;
    }
    size_t class = 0;
    while (strcmp(names[class], names[*n]) != 0) {
        class++;
    }
    *n += class == *n;
    return (int32_t)class;
}

enum ica_status ica_learnt_classes_add_groups(struct ica_learnt_classes *self,
                                              const struct ica_result *result,
                                              const struct ica_kept_features *kept,
                                              struct ica_work work, struct ica_error *err)
{
    const struct ica_clustering *clustering = &result->clustering;
    size_t n_known = self->classifier.n_classes;
    size_t n = n_known;
    char (*names)[sizeof *self->names] =
        ica_scratch_array(&self->memory, ICA_MAX_LEARNT_CLASSES + 1, sizeof *names);
    int32_t *labels = ica_scratch_array(&self->memory, result->n_images, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "the classes");
    }
    if (n_known > 0) {
        memcpy(names, self->names, n_known * sizeof *names);
    } else {
        self->models[0] = identity_of(&kept->model);
        self->models[1] = identity_of(&kept->siglip);
        self->n_models = has_siglip_for_each_group(clustering, kept) ? 2 : 1;
    }
    for (size_t c = 0; c < clustering->n_clusters && n <= ICA_MAX_LEARNT_CLASSES; c++) {
        int32_t class = find_class(names, &n, result, c);
        for (size_t m = 0; m < clustering->clusters[c].n_members; m++) {
            labels[clustering->clusters[c].members[m]] = class;
        }
    }
    if (n == 0 || n > ICA_MAX_LEARNT_CLASSES) {
        return ica_error_set(err, ICA_EINVALID,
                             "A classifier has 1 to %d classes, but the result has %s groups.",
                             ICA_MAX_LEARNT_CLASSES, n == 0 ? "no" : "more");
    }
    const struct ica_classifier_images images = {.features = &kept->own.view,
                                                 .siglip = (const float *const *)kept->own.siglip,
                                                 .siglip_dim =
                                                     self->n_models > 1 ? kept->siglip.dim : 0};
    self->names = names;
    return n > n_known ? fit(self, &images, labels, n, work, err) : ICA_OK;
}

/* ---- Sorting ---- */

bool ica_learnt_classes_suit(const struct ica_grouping_options *options)
{
    const struct ica_clustering_options *clustering = &options->clustering;
    return !ica_grouping_has_categories(options) && clustering->strategy == ICA_STRATEGY_AUTO &&
           clustering->n_clusters == 0 && clustering->granularity == 0 &&
           !(options->vocabulary && *options->vocabulary) && options->themes != ICA_THEMES_ON;
}

/* Group the images as usual. Of each group, those that are of one kind get the label `*n_labels`,
 * which then grows, if no class is of that kind. That may be all, or those that fit no class. */
static enum ica_status start_groups(const struct ica_learnt_classes *self,
                                    struct ica_embedded_images *images,
                                    const struct ica_classifier_images *input, int32_t labels[],
                                    size_t *n_labels, struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    struct ica_clustering usual = {0};
    struct ica_clustering_options options = images->options.clustering;
    options.hierarchy = false;
    options.duplicate_threshold = 0;
    enum ica_status status = ica_run_cluster(images, &options, &usual, err);
    const struct ica_features *features = scores->joined.n > 0 ? &scores->joined : scores->features;
    const struct ica_cosine_scale scale = ica_cosine_scale_of(features);
    size_t *rows = ica_scratch_array(&scores->scratch, features->n, sizeof *rows);
    float *mean = ica_scratch_array(&scores->scratch, features->dim, sizeof *mean);
    for (size_t c = 0; c < usual.n_clusters && !scores->scratch.failed; c++) {
        const struct ica_cluster *group = &usual.clusters[c];
        bool is_new = !group->unclustered && group->n_members > 1 &&
                      ica_classifier_lacks_kind(&self->classifier, input, group->members,
                                                group->n_members, &scores->scratch);
        size_t n = 0;
        for (size_t m = 0; m < group->n_members && !group->unclustered; m++) {
            rows[n] = group->members[m];
            n += is_new || labels[rows[n]] == (int32_t)self->classifier.n_classes;
        }
        n = ica_keep_one_kind(features, scale, rows, n, features->n, mean);
        for (size_t i = 0; i < n; i++) {
            labels[rows[i]] = (int32_t)*n_labels;
        }
        *n_labels += n > 0;
    }
    scores->rows.theme_labels = NULL; /* both are about the usual groups */
    scores->rows.sorted_sizes = NULL;
    ica_clustering_clear(&usual);
    return status || !scores->scratch.failed ? status : ica_error_nomem(err, "the new groups");
}

static enum ica_status name_classes(const struct ica_learnt_classes *self, const int32_t labels[],
                                    const float chances[], enum ica_language language,
                                    struct ica_result *result, struct ica_error *err)
{
    struct ica_clustering *clustering = &result->clustering;
    size_t other = self->classifier.n_classes;
    result->descriptions = ica_array_new(clustering->n_clusters, sizeof *result->descriptions);
    if (!result->descriptions) {
        return ica_error_nomem(err, "the classes");
    }
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        struct ica_description *out = &result->descriptions[c];
        size_t label = (size_t)labels[cluster->medoid];
        if (label > other) {
            continue;
        }
        ica_text_store(out->text, sizeof out->text,
                       label == other ? ica_other_theme(language) : self->names[label]);
        for (size_t m = 0; m < cluster->n_members; m++) {
            double chance = (double)chances[cluster->members[m]];
            clustering->memberships[cluster->members[m]].probability = chance;
            out->score += chance;
        }
        out->score /= (double)cluster->n_members;
    }
    return ICA_OK;
}

enum ica_status ica_learnt_classes_sort(const struct ica_learnt_classes *self,
                                        struct ica_embedded_images *images,
                                        struct ica_result *result, struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    struct ica_classifier_images input;
    size_t other = self->classifier.n_classes;
    int32_t *labels = ica_scratch_array(&scores->scratch, result->n_images, sizeof *labels);
    float *chances = ica_scratch_array(&scores->scratch, result->n_images, sizeof *chances);
    enum ica_status status =
        chances ? embed(self, scores, &input, err) : ica_error_nomem(err, "the classes");
    status = status ? status
                    : ica_classifier_apply(&self->classifier, &input, scores->work, labels, chances,
                                           err);
    for (size_t row = 0; row < result->n_images && !status; row++) {
        bool is_other =
            labels[row] == ICA_NONE_OF_THESE || ica_theme_is_other(self->names[labels[row]]);
        labels[row] = is_other ? (int32_t)other : labels[row];
    }
    size_t n_labels = other + 1;
    if (!status && self->starts_groups) {
        status = start_groups(self, images, &input, labels, &n_labels, err);
    }
    result->has_classes = true;
    const struct ica_found_groups found = {labels, n_labels, NULL, NULL};
    struct ica_clustering_options options = images->options.clustering;
    options.hierarchy = false; /* finer or coarser groups would not be the classes */
    status = status ? status
                    : ica_clustering_of_found(scores->features, &found, &options, scores->work,
                                              &result->clustering, err);
    return status ? status
                  : name_classes(self, labels, chances, images->options.language, result, err);
}
