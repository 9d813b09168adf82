/* SPDX-License-Identifier: Apache-2.0 */
/* A classifier alone would put a new kind into the folder that is nearest to it. So the new images
 * are first grouped together with the examples, and a group with hardly any example is a new kind.
 * Other groups follow their examples. Users' folders need not be the program's groups, so the
 * classifier decides where several folders share a group, and for images in none. */
#include "application/runs/folder_choice.h"

#include <string.h>

#include "application/runs/run_steps.h"
#include "domain/agreement/classifier.h"

#define STRAY_SHARE 0.2 /* a new kind's group may attract this share of examples */
#define HOME_SHARE                                                                                 \
    0.6 /* a folder with this share of a group's examples gets all its new images                  \
         */

struct choice {
    struct ica_run_scores *scores;
    const struct ica_clustering *clustering;
    size_t n_folders;
    int32_t *given;  /* per row: an example's folder, or ICA_NOISE */
    int32_t *likely; /* per row: the classifier's folder, or ICA_NOISE */
    size_t *sizes;   /* per folder: its examples */
    size_t *votes;   /* per folder: those in the cluster at hand */
};

/* What the examples in a cluster say of it. */
struct vote {
    int32_t home;    /* the folder that has most of them; ICA_NOISE if they are only strays */
    bool is_divided; /* several folders share the cluster */
};

static struct vote count_votes(const struct choice *self, const struct ica_cluster *cluster)
{
    int32_t home = ICA_NOISE;
    size_t n_examples = 0;
    size_t n_within = 0; /* folders that have most of their examples in this cluster */
    memset(self->votes, 0, self->n_folders * sizeof *self->votes);
    for (size_t m = 0; m < cluster->n_members; m++) {
        int32_t folder = self->given[cluster->members[m]];
        if (folder != ICA_NOISE) {
            size_t votes = ++self->votes[folder];
            n_examples++;
            n_within += votes == self->sizes[folder] / 2 + 1;
            home = home == ICA_NOISE || votes > self->votes[home] ? folder : home;
        }
    }
    if (n_within == 0 && (double)n_examples <= STRAY_SHARE * (double)cluster->n_members) {
        return (struct vote){ICA_NOISE, false};
    }
    return (struct vote){home, n_within > 1 ||
                                   (double)self->votes[home] < HOME_SHARE * (double)n_examples};
}

static enum ica_status classify(const struct choice *self, struct ica_error *err)
{
    struct ica_run_scores *scores = self->scores;
    size_t n = self->clustering->n;
    int32_t *classes = ica_scratch_array(&scores->scratch, self->n_folders, sizeof *classes);
    int32_t *folders = ica_scratch_array(&scores->scratch, self->n_folders, sizeof *folders);
    int32_t *labels = ica_scratch_array(&scores->scratch, n, sizeof *labels);
    float *chances = ica_scratch_array(&scores->scratch, n, sizeof *chances);
    if (scores->scratch.failed) {
        return ica_error_nomem(err, "the folders");
    }
    size_t n_classes = 0;
    for (size_t folder = 0; folder < self->n_folders; folder++) {
        classes[folder] = (int32_t)n_classes;
        folders[n_classes] = (int32_t)folder;
        n_classes += self->sizes[folder] > 0;
    }
    if (n_classes == 0) {
        return ICA_OK;
    }
    for (size_t row = 0; row < n; row++) {
        labels[row] = self->given[row] == ICA_NOISE ? ICA_NONE_OF_THESE : classes[self->given[row]];
    }
    struct ica_classifier_images images = {scores->features, scores->siglip, 0};
    if (!scores->is_siglip_model && ica_run_scores_count_seen(scores) == n) {
        images.siglip_dim = ica_second_embedder_model(scores->engine->siglip)->dim;
    }
    struct ica_classifier classifier;
    enum ica_status status = ica_classifier_learn(&classifier, &images, labels, n_classes,
                                                  scores->work, &scores->scratch, err);
    status = status
                 ? status
                 : ica_classifier_apply(&classifier, &images, scores->work, labels, chances, err);
    for (size_t row = 0; row < n && !status; row++) {
        self->likely[row] = labels[row] == ICA_NONE_OF_THESE ? ICA_NOISE : folders[labels[row]];
    }
    return status;
}

static void choose_for(const struct choice *self, const struct ica_result *result, size_t c,
                       int32_t folders[])
{
    const struct ica_cluster *cluster = &result->clustering.clusters[c];
    const struct vote vote =
        cluster->unclustered ? (struct vote){ICA_NOISE, true} : count_votes(self, cluster);
    bool is_new = vote.home == ICA_NOISE && !cluster->unclustered;
    int32_t common = is_new ? (int32_t)(self->n_folders + c) : vote.home;
    for (size_t m = 0; m < cluster->n_members; m++) {
        size_t row = cluster->members[m];
        /* Small sets often form one group, so an image that fits no folder leaves its home. */
        bool is_classified =
            !result->descriptions && !is_new && (vote.is_divided || self->likely[row] == ICA_NOISE);
        if (self->given[row] == ICA_NOISE) {
            folders[result->images[row].source] = is_classified ? self->likely[row] : common;
        }
    }
}

static enum ica_status choose(struct ica_run_scores *scores, const struct ica_result *result,
                              int32_t folders[], size_t n_folders, struct ica_error *err)
{
    struct ica_scratch *scratch = &scores->scratch;
    struct choice self = {scores,
                          &result->clustering,
                          n_folders,
                          ica_scratch_array(scratch, result->n_images, sizeof *self.given),
                          ica_scratch_array(scratch, result->n_images, sizeof *self.likely),
                          ica_scratch_array(scratch, n_folders, sizeof *self.sizes),
                          ica_scratch_array(scratch, n_folders, sizeof *self.votes)};
    if (scratch->failed) {
        return ica_error_nomem(err, "the folders");
    }
    for (size_t row = 0; row < result->n_images; row++) {
        self.given[row] = folders[result->images[row].source];
        self.likely[row] = ICA_NOISE;
        if (self.given[row] != ICA_NOISE) {
            self.sizes[self.given[row]]++;
        }
    }
    /* Categories such as colours are not what makes images look alike. */
    enum ica_status status = result->descriptions ? ICA_OK : classify(&self, err);
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        choose_for(&self, result, c, folders);
    }
    return status;
}

enum ica_status ica_run_choose_folders(struct ica_run *run,
                                       const struct ica_grouping_options *options,
                                       int32_t folders[], size_t n_folders,
                                       struct ica_result *result, struct ica_error *err)
{
    struct ica_embedded_images images = {0};
    struct ica_group_origin origin = {0};
    enum ica_status status = ica_run_embed_images(run, options, &images, result, err);
    status = status
                 ? status
                 : ica_run_group(run, &images, (struct ica_known_groups){0}, &origin, result, err);
    if (!status && result->descriptions) {
        status = ica_run_describe(run, &images, &origin, result, err);
    }
    status = status ? status : choose(&images.scores, result, folders, n_folders, err);
    ica_clustering_clear(&origin.subjects);
    ica_embedded_images_clear(&images);
    return status;
}
