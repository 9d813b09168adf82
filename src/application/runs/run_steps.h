/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of a run that cluster_images.c calls. */
#ifndef ICA_APPLICATION_RUNS_RUN_STEPS_H
#define ICA_APPLICATION_RUNS_RUN_STEPS_H

#include "application/runs/learnt_classes.h"
#include "application/runs/run_features.h"
#include "application/runs/run_item.h"
#include "application/runs/run_scores.h"
#include "domain/description/concept_text.h"
#include "domain/result.h"
#include "ports/decoder.h"
#include "ports/pictures.h"

/* ---- Feature cache (cache_lookup.c) ---- */

/* Whether the facts and the embedding of the file at `path` are cached. Pass `*out`, which starts
 * all zero, to ica_cache_lookup_apply() in any case: if the file was touched since, it has features
 * that count once the hash is found unchanged. `*key` is set if the run is to cache the facts. */
bool ica_cache_lookup(const struct ica_run_context *context, const char *path,
                      struct ica_feature_key *key, struct ica_image_features *out);

/* Move the cached features, if any, into a new item. */
void ica_cache_lookup_apply(struct ica_run_item *item, const struct ica_image_features *found);

/* ---- Groups and themes (run_groups.c) ----
 * The strategy `auto` keeps the groups that look distinct (visual_groups.h), and sorts the other
 * images by names (broad_groups.h). */

/* Everything is borrowed. */
struct ica_run_grouping {
    const struct ica_grouping_options *options;
    struct ica_run_features *features;
    struct ica_run_scores *scores;
    const struct ica_own_concepts *own_concepts;
};

/* Whether names, and so SigLIP, have a say in which groups the run finds. */
bool ica_run_grouping_uses_names(const struct ica_run_grouping *grouping);

/* Fill the all-zero `*out`. Fails like ica_clustering_run(). */
enum ica_status ica_run_find_groups(const struct ica_run_grouping *grouping,
                                    struct ica_clustering *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Embed as many members with SigLIP as the effort allows, to name groups that are already final. */
enum ica_status ica_run_check_groups(const struct ica_run_grouping *grouping,
                                     const struct ica_clustering *clustering,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Give the described clusters of `result` their themes, if it is to have any. ICA_ENOMEM. */
enum ica_status ica_run_add_themes(const struct ica_run_grouping *grouping,
                                   struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

/* ---- Categories (run_categories.c) ----
 * Grouping a run's images by aspects, or into the user's own categories. */

/* Fill the clustering and the descriptions of `result`. Fails like ica_category_levels_read() and
 * ica_clustering_run(). */
enum ica_status ica_run_classify(const struct ica_run_grouping *grouping, struct ica_result *result,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* Likewise for classes that were learnt from examples (learnt_classes.c). */
enum ica_status ica_run_sort_like(const struct ica_run_grouping *grouping,
                                  const struct ica_learnt_classes *classes,
                                  struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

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

/* ---- Pictures (run_pictures.c) ----
 * The pictures port over the files of a run: each picture is read and decoded again when it is
 * asked for, unless it was kept for SigLIP. */

struct ica_run_pictures {
    struct ica_pictures base;
    const struct ica_engine *engine;
    struct ica_file_source *files;
    const struct ica_result *result;      /* maps rows to files */
    const struct ica_kept_pictures *kept; /* may be NULL */
};

/* The arguments must outlive `pictures`, which needs no cleanup. */
void ica_run_pictures_init(struct ica_run_pictures *pictures, const struct ica_engine *engine,
                           struct ica_file_source *files, const struct ica_result *result,
                           bool exact);

#endif
