/* SPDX-License-Identifier: Apache-2.0 */
/* Steps 2 and 3 of the main job (cluster_images.c), and their parts. */
#ifndef ICA_APPLICATION_RUNS_RUN_STEPS_H
#define ICA_APPLICATION_RUNS_RUN_STEPS_H

#include "application/runs/embedded_images.h"

/* ---- Step 2: group (run_groups.c) ---- */

/* Groups that are known already. They are to be found if `of` is NULL. */
struct ica_known_groups {
    const int32_t *of; /* per file */
    size_t n;
    const int32_t *duplicate_sets;
};

/* Fill the clustering of `result`, with what follows from it: flags, copies and the reason. This
 * may use the images' scores of names, but never a describer. Fails like ica_clustering_run(). */
enum ica_status ica_run_group(const struct ica_run *run, struct ica_embedded_images *images,
                              struct ica_known_groups known, struct ica_result *result,
                              struct ica_error *err) ICA_MUST_CHECK;

/* ---- Step 3: describe (run_descriptions.c) ---- */

/* Give the groups of `result` their texts, themes and covers, and its images their tags. No image
 * changes its group. Fails like ica_describe_result(), or like the run's preview. */
enum ica_status ica_run_describe(const struct ica_run *run, struct ica_embedded_images *images,
                                 struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Categories (run_categories.c) ----
 * Grouping a run's images by aspects, or into the user's own categories. */

/* Fill the clustering and the descriptions of `result`. Fails like ica_category_levels_read() and
 * ica_clustering_run(). */
enum ica_status ica_run_classify(struct ica_embedded_images *images, struct ica_result *result,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- Quality (run_quality.c) ---- */

/* Lift the flags that are usual in the set, and find foreign images; the rows of `features` are the
 * result's images. Fails with ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_run_judge_quality(const struct ica_features *features, struct ica_work work,
                                      struct ica_result *result,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* After clustering: keep flagged images off the covers, and make outliers of junk. ICA_ENOMEM. */
enum ica_status ica_run_apply_flags(struct ica_result *result,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Keep photos of people from being the cover of a group that is mostly of something else. This
 * comes after ica_run_apply_flags(), whose order it keeps otherwise. ICA_ENOMEM. */
enum ica_status ica_run_choose_covers(const struct ica_scored_rows *rows, struct ica_result *result,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
