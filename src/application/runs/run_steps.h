/* SPDX-License-Identifier: Apache-2.0 */
/* Steps 2 and 3 of the main job (cluster_images.c), and their parts. */
#ifndef ICA_APPLICATION_RUNS_RUN_STEPS_H
#define ICA_APPLICATION_RUNS_RUN_STEPS_H

#include "application/runs/cluster_images.h"
#include "application/runs/embedded_images.h"

/* ---- Step 2: group (run_groups.c) ---- */

/* How the groups of a result came about. Starts with only `known`; clear `subjects` afterwards. */
struct ica_group_origin {
    struct ica_known_groups known;
    bool is_default; /* so SigLIP has seen all that the effort allows */
    /* If an aspect divides the default's groups, these groups; else empty. The result's
     * descriptions then hold only the aspect's value, or "" where it does not apply. */
    struct ica_clustering subjects;
    enum ica_aspect aspect;
    bool is_aspect_outer; /* its values are the themes */
};

/* Fill the clustering of `result`. Classes and categories also bring their names. This may use the
 * images' scores of names, and a describer only if it compares the groups. Fails like
 * ica_clustering_run(). */
enum ica_status ica_run_find_groups(const struct ica_run *run, struct ica_embedded_images *images,
                                    struct ica_group_origin *origin, struct ica_result *result,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* The same, with what a report says beside the groups: flags, copies and the reason. */
enum ica_status ica_run_group(const struct ica_run *run, struct ica_embedded_images *images,
                              struct ica_group_origin *origin, struct ica_result *result,
                              struct ica_error *err) ICA_MUST_CHECK;

/* Whether the strategy is `auto`, and the model is the default one or SigLIP. */
bool ica_run_has_default_groups(const struct ica_embedded_images *images);

/* The default's groups (default_groups.c) if the run has those, else those of the strategy alone,
 * in the all-zero `*out`. Fails likewise. To be called once. */
enum ica_status ica_run_cluster(struct ica_embedded_images *images,
                                const struct ica_clustering_options *options,
                                struct ica_clustering *out, struct ica_error *err) ICA_MUST_CHECK;

/* The groups of the options `by` and `into` (run_categories.c). Also fails like
 * ica_category_levels_read(). */
enum ica_status ica_run_classify(struct ica_embedded_images *images,
                                 struct ica_group_origin *origin, struct ica_result *result,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* A request about these clusters of the run; the describer's port explains the last arguments. */
struct ica_describe_request ica_run_request(struct ica_embedded_images *images,
                                            const struct ica_clustering *clustering,
                                            size_t n_images, const char *task);

/* Let the describer fill `images->captions` (run_captions.c). With `may_merge`, groups with the
 * same caption become one, unless they are clearly different. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_run_caption(struct ica_embedded_images *images, struct ica_known_groups known,
                                bool may_merge, struct ica_result *result,
                                struct ica_error *err) ICA_MUST_CHECK;

/* Let a captioning server rewrite the descriptions of the images that are not delicate. Where it
 * fails, they stay. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_run_caption_images(struct ica_embedded_images *images,
                                       struct ica_result *result,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* ---- Step 3: describe (run_descriptions.c) ---- */

/* Give the groups of `result` their texts, themes and covers, and its images their tags. No image
 * changes its group. Fails like ica_describe_result(), or like the run's preview. */
enum ica_status ica_run_describe(const struct ica_run *run, struct ica_embedded_images *images,
                                 const struct ica_group_origin *origin, struct ica_result *result,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Then give each image a description of its own. Fails likewise. */
enum ica_status ica_run_describe_images(const struct ica_run *run,
                                        struct ica_embedded_images *images,
                                        struct ica_result *result,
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
