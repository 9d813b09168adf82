/* SPDX-License-Identifier: Apache-2.0 */
/* A classifier alone would put a new kind into the folder that is nearest to it. So the new images
 * are first grouped together with the examples. A group joins a folder of which it holds a large
 * part, and otherwise gets a new one. So a mixed folder from a small first run does not keep
 * growing. The classifier decides between folders that share a group, and for images in none.
 *
 * Among few images, or among leftovers, clustering also groups strangers. So an image joins a
 * folder only if it is like the examples, and a new folder is only for images of one kind. */
#include "application/sorting/folder_choice.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "application/runs/run_steps.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/agreement/classifier.h"
#include "domain/clustering/likeness.h"
#include "domain/vectors/dot.h"

#define LARGE_PART 0.3 /* chosen on the sets of bench/quality.md */
#define KIND_SHARE 0.2 /* a kind with this share of a folder deserves its own folder */
#define MIN_KIND   3   /* images */

struct choice {
    struct ica_run_scores *scores;
    const struct ica_clustering *clustering;
    const struct ica_target_folders *folders;
    int32_t *given;  /* per row: an example's folder, or ICA_NOISE */
    int32_t *likely; /* per row: the classifier's folder, or ICA_NOISE */
    float *chances;  /* per row: the probability that this folder is right */
    size_t *sizes;   /* per folder: its examples */
    size_t *votes;   /* per folder: those in the cluster at hand; 0 if they are too few to count */
    const struct ica_features *features; /* those that the images were grouped by */
    struct ica_cosine_scale scale;
    float **means; /* per folder, that of its examples; then one more as a buffer */
    size_t *rows;  /* a buffer for all rows */
    size_t n_new;
};

struct vote {
    int32_t home; /* the folder with most votes, or ICA_NOISE */
    double share; /* its share of all votes */
};

static struct vote count_votes(const struct choice *self, const struct ica_cluster *cluster)
{
    memset(self->votes, 0, self->folders->n * sizeof *self->votes);
    for (size_t m = 0; m < cluster->n_members; m++) {
        if (self->given[cluster->members[m]] != ICA_NOISE) {
            self->votes[self->given[cluster->members[m]]]++;
        }
    }
    int32_t home = ICA_NOISE;
    size_t n_votes = 0;
    for (size_t folder = 0; folder < self->folders->n; folder++) {
        /* A user's folder is meant to be as broad as it is, so it may hold many groups. */
        size_t whole = self->folders->is_users[folder]
                           ? ica_size_min(self->sizes[folder], cluster->n_members)
                           : self->sizes[folder];
        if ((double)self->votes[folder] <= LARGE_PART * (double)whole) {
            self->votes[folder] = 0;
        } else if (home == ICA_NOISE || self->votes[folder] > self->votes[home]) {
            home = (int32_t)folder;
        }
        n_votes += self->votes[folder];
    }
    return (struct vote){home, n_votes ? (double)self->votes[home] / (double)n_votes : 0};
}

static void find_means(const struct choice *self)
{
    for (size_t folder = 0; folder < self->folders->n; folder++) {
        size_t n = 0;
        for (size_t row = 0; row < self->clustering->n; row++) {
            if (self->given[row] == (int32_t)folder) {
                self->rows[n++] = row;
            }
        }
        ica_mean_direction(self->features, self->rows, n, self->means[folder]);
    }
}

/* The folder, or ICA_NOISE if the image would be a stranger there. */
static int32_t if_alike(const struct choice *self, size_t row, int32_t folder)
{
    size_t dim = self->features->dim;
    const float *image = self->features->embeddings + row * dim;
    return folder != ICA_NOISE && ica_is_like(self->scale, image, self->means[folder], dim)
               ? folder
               : ICA_NOISE;
}

static enum ica_status classify(const struct choice *self, struct ica_error *err)
{
    struct ica_run_scores *scores = self->scores;
    size_t n = self->clustering->n;
    int32_t *classes = ica_scratch_array(&scores->scratch, self->folders->n, sizeof *classes);
    int32_t *folders = ica_scratch_array(&scores->scratch, self->folders->n, sizeof *folders);
    int32_t *labels = ica_scratch_array(&scores->scratch, n, sizeof *labels);
    if (scores->scratch.failed) {
        return ica_error_nomem(err, "the folders");
    }
    size_t n_classes = 0;
    for (size_t folder = 0; folder < self->folders->n; folder++) {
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
    struct ica_classifier_images images = {scores->features, scores->siglip, 0,
                                           scores->engine->embedder->model.metric};
    if (!scores->is_siglip_model && ica_run_scores_count_seen(scores) == n) {
        const struct ica_model *siglip = ica_second_embedder_model(scores->engine->siglip);
        images.siglip_dim = siglip->dim;
        images.metric = siglip->metric;
    }
    struct ica_classifier classifier = {0};
    enum ica_status status = ica_classifier_learn(&classifier, &images, labels, n_classes,
                                                  scores->work, &scores->scratch, err);
    status = status ? status
                    : ica_classifier_apply(&classifier, &images, scores->work, labels,
                                           self->chances, err);
    for (size_t row = 0; row < n && !status; row++) {
        int32_t folder = labels[row] == ICA_NONE_OF_THESE ? ICA_NOISE : folders[labels[row]];
        self->likely[row] = if_alike(self, row, folder);
    }
    return status;
}

/* The folder that an image joins along with its group, or ICA_NOISE. */
static int32_t find_home(const struct choice *self, size_t row, struct vote vote)
{
    int32_t likely = self->likely[row];
    bool is_surer =
        likely != ICA_NOISE && self->votes[likely] > 0 && (double)self->chances[row] > vote.share;
    /* A small set often forms one group, whose vote then says nothing. */
    bool is_better = is_surer || (likely != ICA_NOISE && self->clustering->n_clusters == 1);
    return is_better ? likely : if_alike(self, row, vote.home);
}

static void choose_by_looks(const struct choice *self, const struct ica_result *result, size_t c,
                            int32_t folders[])
{
    const struct ica_cluster *cluster = &result->clustering.clusters[c];
    const struct vote vote = count_votes(self, cluster);
    size_t n_homeless = 0;
    for (size_t m = 0; m < cluster->n_members; m++) {
        size_t row = cluster->members[m];
        if (self->given[row] != ICA_NOISE) {
            continue;
        }
        int32_t home = cluster->unclustered ? ICA_NOISE : find_home(self, row, vote);
        folders[result->images[row].source] = home != ICA_NOISE ? home : self->likely[row];
        if (home == ICA_NOISE && !cluster->unclustered) {
            self->rows[n_homeless++] = row;
        }
    }
    size_t n_kept = ica_keep_one_kind(self->features, self->scale, self->rows, n_homeless,
                                      self->n_new, self->means[self->folders->n]);
    for (size_t i = 0; i < n_kept; i++) {
        folders[result->images[self->rows[i]].source] = (int32_t)(self->folders->n + c);
    }
}

/* Categories such as colours are not what makes images look alike, so they stay whole. */
static void choose_by_category(const struct choice *self, const struct ica_result *result, size_t c,
                               int32_t folders[])
{
    const struct ica_cluster *cluster = &result->clustering.clusters[c];
    int32_t home = count_votes(self, cluster).home;
    for (size_t m = 0; m < cluster->n_members && !cluster->unclustered; m++) {
        size_t row = cluster->members[m];
        if (self->given[row] == ICA_NOISE) {
            folders[result->images[row].source] =
                home != ICA_NOISE ? home : (int32_t)(self->folders->n + c);
        }
    }
}

/* A kind is a part of the folder that the grouping keeps apart, and that is unlike its larger
 * kinds. A user's folder is meant to be as broad as it is. `means` has room for their embeddings.
 */
static void find_kinds(const struct choice *self, size_t folder, float *const means[])
{
    struct ica_folder_kinds *kinds = &self->folders->kinds[folder];
    double least = fmax(MIN_KIND, KIND_SHARE * (double)self->sizes[folder]);
    for (size_t c = 0; c < self->clustering->n_clusters && kinds->n < ICA_MAX_FOLDER_KINDS; c++) {
        const struct ica_cluster *cluster = &self->clustering->clusters[c];
        size_t n = 0;
        for (size_t m = 0; m < cluster->n_members && !cluster->unclustered; m++) {
            self->rows[n] = cluster->members[m];
            n += self->given[cluster->members[m]] == (int32_t)folder;
        }
        if ((double)n < least) {
            continue;
        }
        ica_mean_direction(self->features, self->rows, n, means[kinds->n]);
        bool is_unlike = true;
        for (size_t k = 0; k < kinds->n; k++) {
            is_unlike &=
                ica_dot(means[k], means[kinds->n], self->features->dim) < self->scale.same_kind;
        }
        kinds->clusters[kinds->n] = c;
        kinds->n += is_unlike;
    }
    kinds->n = kinds->n > 1 && !self->folders->is_users[folder] ? kinds->n : 0;
}

/* The result keeps no descriptions, since those would mean that its groups are categories. */
static enum ica_status name_kinds(const struct ica_run *run, struct ica_embedded_images *images,
                                  const struct ica_group_origin *origin,
                                  const struct ica_target_folders *target,
                                  struct ica_result *result, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (struct ica_folder_kinds *kinds = target->kinds;
         kinds < target->kinds + target->n && !status; kinds++) {
        if (kinds->n > 0 && !result->descriptions) {
            status = ica_run_describe(run, images, origin, result, err);
        }
        for (size_t k = 0; k < kinds->n && !status; k++) {
            ica_text_store(kinds->names[k], ICA_MAX_NAME,
                           result->descriptions[kinds->clusters[k]].text);
        }
    }
    free(result->descriptions);
    result->descriptions = NULL;
    return status;
}

static enum ica_status choose(struct ica_run_scores *scores, const struct ica_result *result,
                              int32_t folders[], const struct ica_target_folders *target,
                              struct ica_error *err)
{
    struct ica_scratch *scratch = &scores->scratch;
    const struct ica_features *features =
        scores->joined.embeddings ? &scores->joined : scores->features;
    struct choice self = {
        .scores = scores,
        .clustering = &result->clustering,
        .folders = target,
        .given = ica_scratch_array(scratch, result->n_images, sizeof *self.given),
        .likely = ica_scratch_array(scratch, result->n_images, sizeof *self.likely),
        .chances = ica_scratch_array(scratch, result->n_images, sizeof *self.chances),
        .sizes = ica_scratch_array(scratch, target->n, sizeof *self.sizes),
        .votes = ica_scratch_array(scratch, target->n, sizeof *self.votes),
        .features = features,
        .scale = ica_cosine_scale_of(features),
        .means = ica_scratch_matrix(scratch, target->n + 1, features->dim),
        .rows = ica_scratch_array(scratch, result->n_images, sizeof *self.rows),
    };
    float **kind_means = ica_scratch_matrix(scratch, ICA_MAX_FOLDER_KINDS, features->dim);
    if (scratch->failed) {
        return ica_error_nomem(err, "the folders");
    }
    for (size_t row = 0; row < result->n_images; row++) {
        self.given[row] = folders[result->images[row].source];
        self.likely[row] = ICA_NOISE;
        if (self.given[row] != ICA_NOISE) {
            self.sizes[self.given[row]]++;
        } else {
            self.n_new++;
        }
    }
    find_means(&self);
    for (size_t folder = 0; folder < target->n && target->kinds && !result->descriptions;
         folder++) {
        find_kinds(&self, folder, kind_means);
    }
    enum ica_status status = result->descriptions ? ICA_OK : classify(&self, err);
    for (size_t c = 0; c < result->clustering.n_clusters && !status; c++) {
        if (result->descriptions) {
            choose_by_category(&self, result, c, folders);
        } else {
            choose_by_looks(&self, result, c, folders);
        }
    }
    return status;
}

enum ica_status ica_run_choose_folders(struct ica_run *run,
                                       const struct ica_grouping_options *options,
                                       int32_t folders[], const struct ica_target_folders *target,
                                       struct ica_result *result, struct ica_error *err)
{
    struct ica_embedded_images images = {0};
    struct ica_group_origin origin = {0};
    enum ica_status status = ica_run_embed_images(run, options, &images, result, err);
    status = status ? status : ica_run_find_groups(run, &images, &origin, result, err);
    if (!status && result->descriptions) {
        status = ica_run_describe(run, &images, &origin, result, err);
    }
    status = status ? status : choose(&images.scores, result, folders, target, err);
    if (!status && target->kinds && !result->descriptions) {
        status = name_kinds(run, &images, &origin, target, result, err);
    }
    ica_clustering_clear(&origin.subjects);
    ica_embedded_images_clear(&images);
    return status;
}
