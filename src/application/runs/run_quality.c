/* SPDX-License-Identifier: Apache-2.0 */
/* The quality steps that involve a run's whole image set: flags, outlier scores and the choice of
 * covers. */
#include "application/runs/run_steps.h"

#include <stdlib.h>

#include "base/memory.h"
#include "domain/clustering/arrangement.h"
#include "domain/quality/foreign.h"
#include "domain/quality/usual.h"

enum ica_status ica_run_judge_quality(const struct ica_features *features, struct ica_work work,
                                      struct ica_result *result, struct ica_error *err)
{
    struct ica_judged_image *judged = ica_array_new(features->n, sizeof *judged);
    if (!judged) {
        return ica_error_nomem(err, "the quality flags");
    }
    for (size_t i = 0; i < features->n; i++) {
        struct ica_result_image *image = &result->images[i];
        judged[i] = ica_judged_image_of(image->id, &image->info, &image->quality);
    }
    ica_quality_find_usual(judged, features->n);
    free(judged);

    double *scores = ica_array_new(features->n, sizeof *scores);
    if (!scores) {
        return ica_error_nomem(err, "foreign images");
    }
    enum ica_status status =
        ica_foreign_scores(features->embeddings, features->n, features->dim, work, scores, err);
    for (size_t i = 0; i < features->n && !status; i++) {
        ica_quality_set_foreign(&result->images[i].quality, scores[i]);
    }
    free(scores);
    return status;
}

/* The preview of a panorama is a thin strip, which blurs when it is cropped to a square. */
static bool is_poor_cover(const struct ica_result *result, size_t row)
{
    const struct ica_image_info *info = &result->images[row].info;
    return ica_quality_flags(&result->images[row].quality) != 0 || info->width / 3 > info->height;
}

enum ica_status ica_run_apply_flags(struct ica_result *result, struct ica_error *err)
{
    bool *is_flagged = ica_array_new(result->n_images, sizeof *is_flagged);
    if (!is_flagged) {
        return ica_error_nomem(err, "the covers");
    }
    size_t n_junk = 0;
    for (size_t i = 0; i < result->n_images; i++) {
        is_flagged[i] = is_poor_cover(result, i);
        n_junk += ica_quality_is_junk(&result->images[i].quality);
    }
    for (size_t i = 0; i < result->n_images && ica_junk_stands_out(n_junk, result->n_images); i++) {
        if (ica_quality_is_junk(&result->images[i].quality)) {
            result->clustering.memberships[i].outlier_score = 1;
        }
    }
    enum ica_status status = ica_covers_avoid_flagged(&result->clustering, is_flagged, err);
    free(is_flagged);
    return status;
}

enum ica_status ica_run_choose_covers(const struct ica_scored_rows *rows, struct ica_result *result,
                                      struct ica_error *err)
{
    if (!rows->scores || ica_clustering_has_events(&result->clustering)) {
        return ICA_OK;
    }
    bool *is_avoided = ica_array_new(result->n_images, sizeof *is_avoided);
    if (!is_avoided) {
        return ica_error_nomem(err, "the covers");
    }
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        size_t n_people = 0;
        for (size_t m = 0; m < cluster->n_members; m++) {
            n_people += rows->scores[cluster->members[m]].shows_person;
        }
        for (size_t m = 0; m < cluster->n_members; m++) {
            size_t row = cluster->members[m];
            is_avoided[row] = is_poor_cover(result, row) ||
                              (rows->scores[row].shows_person && 2 * n_people < cluster->n_members);
        }
    }
    enum ica_status status = ica_covers_avoid_flagged(&result->clustering, is_avoided, err);
    free(is_avoided);
    return status;
}
