/* SPDX-License-Identifier: Apache-2.0 */
#include "application/sorting/learnt_classes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/index_sort.h"
#include "domain/themes/contents.h"

/* ---- The models ---- */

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
        memcpy(self->models[i].name, models[i]->name, ICA_MAX_MODEL_NAME);
        memcpy(self->models[i].weights_sha256, models[i]->weights_sha256, ICA_SHA256_HEX_SIZE);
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
    for (size_t row = 0; row < n && !status; row++) {
        char (*name)[sizeof *self->names] =
            bsearch(labels[row], self->names, n_classes, sizeof *name, compare_names);
        numbers[row] = name ? (int32_t)(name - self->names) : ICA_NONE_OF_THESE;
    }
    status = status ? status
                    : ica_classifier_learn(&self->classifier, &images, numbers, n_classes,
                                           scores->work, &self->memory, err);
    for (size_t c = 0; c < n_classes && !status; c++) {
        if (ica_theme_is_other(self->names[c])) { /* resembling these makes no class fit */
            self->classifier.classes[c].reach = -1;
        }
    }
    return status;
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

/* ---- Sorting ---- */

enum ica_status ica_learnt_classes_sort(const struct ica_learnt_classes *self,
                                        struct ica_embedded_images *images,
                                        struct ica_result *result, struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    struct ica_classifier_images input;
    size_t other = self->classifier.n_classes;
    int32_t *labels = ica_scratch_array(&scores->scratch, result->n_images, sizeof *labels);
    float *chances = ica_scratch_array(&scores->scratch, result->n_images, sizeof *chances);
    result->descriptions = ica_array_new(other + 1, sizeof *result->descriptions);
    enum ica_status status = chances && result->descriptions ? embed(self, scores, &input, err)
                                                             : ica_error_nomem(err, "the classes");
    status = status ? status
                    : ica_classifier_apply(&self->classifier, &input, scores->work, labels, chances,
                                           err);
    for (size_t row = 0; row < result->n_images && !status; row++) {
        bool is_other =
            labels[row] == ICA_NONE_OF_THESE || ica_theme_is_other(self->names[labels[row]]);
        labels[row] = is_other ? (int32_t)other : labels[row];
    }
    result->has_classes = true;
    const struct ica_found_groups found = {labels, other + 1, NULL, NULL};
    struct ica_clustering_options options = images->options.clustering;
    options.hierarchy = false; /* finer or coarser groups would not be the classes */
    status = status ? status
                    : ica_clustering_of_found(scores->features, &found, &options, scores->work,
                                              &result->clustering, err);
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        struct ica_description *out = &result->descriptions[c];
        size_t label = (size_t)labels[cluster->medoid];
        (void)snprintf(out->text, sizeof out->text, "%s",
                       label == other ? ica_other_theme(images->options.language)
                                      : self->names[label]);
        for (size_t m = 0; m < cluster->n_members; m++) {
            double chance = (double)chances[cluster->members[m]];
            result->clustering.memberships[cluster->members[m]].probability = chance;
            out->score += chance;
        }
        out->score /= (double)cluster->n_members;
    }
    return status;
}
