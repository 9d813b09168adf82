/* SPDX-License-Identifier: Apache-2.0 */
/* Asks the describer about a run's groups or images, and merges the groups that it finds to be the
 * same. */
#include <string.h>

#include "application/runs/run_steps.h"
#include "base/log.h"
#include "base/text.h"
#include "domain/caption/caption_text.h"
#include "domain/clustering/likeness.h"
#include "domain/vectors/dot.h"

struct ica_describe_request ica_run_request(struct ica_embedded_images *images,
                                            const struct ica_clustering *clustering,
                                            size_t n_images, const char *task)
{
    return (struct ica_describe_request){.features = &images->features.view,
                                         .clustering = clustering,
                                         .language = images->options.language,
                                         .pictures = images->scores.pictures,
                                         .subject = images->options.subject,
                                         .task = task,
                                         .n_images = n_images,
                                         .n_requests = &images->n_requests};
}

/* If the describer fails, each caption that is still empty has the reason. */
static enum ica_status ask(struct ica_embedded_images *images, struct ica_describe_request request,
                           struct ica_group_caption captions[], struct ica_error *err)
{
    struct ica_error failure = {0};
    enum ica_status status = ica_describer_describe(
        images->describer.describer, &request, images->scores.work.monitor, captions, &failure);
    if (status == ICA_ECANCELLED || status == ICA_ENOMEM) {
        return ica_error_set(err, status, "%s", failure.text);
    }
    for (size_t c = 0; c < request.clustering->n_clusters && status; c++) {
        struct ica_group_caption *caption = &captions[c];
        ica_text_store(caption->note, sizeof caption->note, *caption->text ? "" : failure.text);
    }
    return ICA_OK;
}

/* ---- Namesakes ---- */

/* Per cluster, the first one with the same caption, whose spelling it gets. NULL: out of memory. */
static size_t *find_namesakes(struct ica_embedded_images *images, size_t n)
{
    struct ica_group_caption *captions = images->captions;
    size_t *firsts = ica_scratch_array(&images->scores.scratch, n, sizeof *firsts);
    for (size_t c = 0; c < n && firsts; c++) {
        size_t first = *captions[c].text ? 0 : c;
        while (first < c && (firsts[first] != first ||
                             !ica_captions_are_same(captions[first].text, captions[c].text))) {
            first++;
        }
        firsts[c] = first;
        memmove(captions[c].text, captions[first].text, sizeof captions[c].text);
    }
    return firsts;
}

/* The product of two means is the mean cosine of all pairs. `means` is room for two embeddings. */
static bool are_clearly_different(const struct ica_features *features,
                                  const struct ica_cluster *one, const struct ica_cluster *other,
                                  float *const means[2])
{
    ica_mean_direction(features, one->members, one->n_members, means[0]);
    ica_mean_direction(features, other->members, other->n_members, means[1]);
    return ica_dot(means[0], means[1], features->dim) < ica_cosine_scale_of(features).related;
}

/* A group that is clearly different from all that have its caption before it loses the caption. */
static enum ica_status doubt_namesakes(struct ica_embedded_images *images,
                                       const struct ica_clustering *clustering, size_t firsts[],
                                       struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    float **means = ica_scratch_matrix(&scores->scratch, 2, scores->features->dim);
    if (!means) {
        return ica_error_nomem(err, "the captions");
    }
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        bool is_believed = firsts[c] == c;
        for (size_t other = firsts[c]; other < c && !is_believed; other++) {
            is_believed = firsts[other] == firsts[c] &&
                          !are_clearly_different(scores->features, &clustering->clusters[other],
                                                 &clustering->clusters[c], means);
        }
        if (!is_believed) {
            firsts[c] = c;
            images->captions[c] = (struct ica_group_caption){
                .note =
                    "The captioning server gave this group the name of a clearly different one."};
        }
    }
    return ICA_OK;
}

/* Replace the clustering, and keep `images->captions` in step with it. */
static enum ica_status merge(struct ica_embedded_images *images, struct ica_clustering *clustering,
                             const size_t firsts[], struct ica_error *err)
{
    struct ica_run_scores *scores = &images->scores;
    size_t n = clustering->n_clusters;
    bool *is_merged = ica_scratch_array(&scores->scratch, n, sizeof *is_merged);
    int32_t *groups = ica_scratch_array(&scores->scratch, clustering->n, sizeof *groups);
    struct ica_group_caption *captions = ica_scratch_array(&scores->scratch, n, sizeof *captions);
    if (!captions) {
        return ica_error_nomem(err, "the groups");
    }
    size_t n_merged = 0;
    for (size_t c = 0; c < n; c++) {
        is_merged[firsts[c]] |= firsts[c] != c;
        n_merged += firsts[c] != c;
    }
    if (n_merged == 0) {
        return ICA_OK;
    }
    for (size_t row = 0; row < clustering->n; row++) {
        size_t first = firsts[clustering->memberships[row].cluster];
        bool is_alone = clustering->clusters[first].unclustered && !is_merged[first];
        groups[row] = is_alone ? ICA_NOISE : (int32_t)first;
    }
    const struct ica_found_groups found = {groups, n, NULL, NULL};
    struct ica_clustering merged = {0};
    enum ica_status status =
        ica_clustering_of_found(scores->joined.n > 0 ? &scores->joined : scores->features, &found,
                                &images->options.clustering, scores->work, &merged, err);
    if (status) {
        return status;
    }
    for (size_t c = 0; c < merged.n_clusters; c++) {
        captions[c] = images->captions[clustering->memberships[merged.clusters[c].medoid].cluster];
    }
    merged.neighbours = clustering->neighbours;
    merged.findings.silhouette = clustering->findings.silhouette;
    images->captions = captions;
    ica_clustering_clear(clustering);
    *clustering = merged;
    return ICA_OK;
}

enum ica_status ica_run_caption(struct ica_embedded_images *images, struct ica_known_groups known,
                                bool may_merge, struct ica_result *result, struct ica_error *err)
{
    struct ica_clustering *clustering = &result->clustering;
    size_t n = clustering->n_clusters;
    images->captions = ica_scratch_array(&images->scores.scratch, n, sizeof *images->captions);
    if (!images->captions) {
        return ica_error_nomem(err, "the captions");
    }
    for (size_t c = 0; c < n && known.captions; c++) {
        int32_t group = known.of[result->images[clustering->clusters[c].medoid].source];
        if (group != ICA_NOISE && known.captions[group]) {
            ica_text_store(images->captions[c].text, ICA_MAX_DESCRIPTION, known.captions[group]);
        }
    }
    enum ica_status status =
        ask(images, ica_run_request(images, clustering, 0, NULL), images->captions, err);
    if (status || !may_merge) {
        return status;
    }
    size_t *firsts = find_namesakes(images, n);
    status = firsts ? doubt_namesakes(images, clustering, firsts, err)
                    : ica_error_nomem(err, "the captions");
    return status ? status : merge(images, clustering, firsts, err);
}

/* ---- Single images ---- */

static const char image_task[] =
    "Give each image a title in {language}, as a catalogue would: a noun phrase of two to eight "
    "words, in lower case except for proper names. Say what its main subject is, with its colour, "
    "material and pattern where they are plain to see. Ignore the background. Say nothing about "
    "any person, such as who they are or their age, gender or origin.";

/* The attributes are SigLIP's, and must not contradict the server. Only English can be compared. */
static void take_title(struct ica_image_description *out, const char *title,
                       enum ica_language language)
{
    ica_text_store(out->text, sizeof out->text, title);
    for (size_t i = 0; i < ICA_N_ATTRIBUTES && language == ICA_LANGUAGE_EN; i++) {
        if (!strcasestr(title, out->attributes[i])) {
            *out->attributes[i] = '\0';
        }
    }
}

enum ica_status ica_run_caption_images(struct ica_embedded_images *images,
                                       struct ica_result *result, struct ica_error *err)
{
    const struct ica_describer *describer = images->describer.describer;
    if (!describer || !describer->ops->compares_groups) {
        return ICA_OK;
    }
    struct ica_scratch *scratch = &images->scores.scratch;
    struct ica_clustering singles = {
        .n = result->n_images,
        .clusters = ica_scratch_array(scratch, result->n_images, sizeof *singles.clusters)};
    struct ica_group_caption *titles = ica_scratch_array(scratch, result->n_images, sizeof *titles);
    if (!titles) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const struct ica_cluster *group = &result->clustering.clusters[c];
        for (size_t *row = group->members; row < group->members + group->n_members; row++) {
            if (!result->image_descriptions[*row].is_delicate) {
                singles.clusters[singles.n_clusters++] =
                    (struct ica_cluster){.members = row, .n_members = 1, .medoid = *row};
            }
        }
    }
    struct ica_describe_request request = ica_run_request(images, &singles, 1, image_task);
    request.is_each_alone = true;
    enum ica_status status = singles.n_clusters > 0 ? ask(images, request, titles, err) : ICA_OK;
    const char *note = "";
    size_t n_left = 0;
    for (size_t c = 0; c < singles.n_clusters && !status; c++) {
        if (*titles[c].text) {
            take_title(&result->image_descriptions[singles.clusters[c].medoid], titles[c].text,
                       request.language);
        } else {
            note = n_left++ == 0 ? titles[c].note : note;
        }
    }
    if (n_left > 0) {
        ica_log(ICA_LOG_WARNING, "words", "%zu of %zu images keep their built-in description. %s",
                n_left, result->n_images, note);
    }
    return status;
}
