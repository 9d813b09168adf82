/* SPDX-License-Identifier: Apache-2.0 */
/* The zero-shot scores of a run's images, and where its effort lets SigLIP improve them. */
#ifndef ICA_APPLICATION_RUNS_RUN_SCORES_H
#define ICA_APPLICATION_RUNS_RUN_SCORES_H

#include "application/runs/run.h"
#include "application/runs/run_features.h"
#include "domain/description/describe_groups.h"

/* Starts all zero. */
struct ica_run_scores {
    struct ica_scored_rows rows; /* without scores until they are computed, or if none can be */
    /* Whether SigLIP can be used, and the error that disabled it, if any. */
    bool can_embed;
    struct ica_error failure;
    size_t budget; /* how many images SigLIP may see */
    bool is_default_model;
    bool is_siglip_model;
    const struct ica_engine *engine;
    const struct ica_result *result; /* its images and errors */
    const struct ica_features *features;
    const struct ica_colour_shares *colours;
    struct ica_features joined;
    struct ica_large_array joined_rows;
    struct ica_pictures *pictures;
    const struct ica_kept_pictures *kept;
    size_t first_streamed; /* from this file on, only the kept pictures are available */
    struct ica_work work;
    struct ica_scratch scratch;
    struct ica_name_scores *scores;
    const float **siglip; /* per row, its embedding or NULL */
    /* SigLIP's embeddings per row, owned by the run's features. One from the first pass counts
     * only once its row is chosen, like a cached one. */
    float **computed;
    struct ica_siglip_store store;
    double image_s;            /* the time between two of SigLIP's uncached embeddings, or 0 */
    bool is_stale;             /* embeddings were added since the scores were computed */
    bool skips_specific_names; /* they are left to the groups' means */
    struct ica_text_preload text_preload;
};

/* How many images SigLIP may see, if it can share the decoding with the engine's model; else 0. */
size_t ica_run_scores_budget(const struct ica_engine *engine, struct ica_grouping_options options);

/* The size of the largest set whose images SigLIP all embeds as they are decoded; may be 0. */
size_t ica_run_scores_shared_budget(const struct ica_engine *engine,
                                    struct ica_grouping_options options);

/* Read the tables that a run with SigLIP needs, while it still embeds its images. A failure shows
 * when ica_run_scores_init() tries again. */
void ica_run_scores_read_ahead(const struct ica_engine *engine,
                               const struct ica_grouping_options *options);

/* Everything is borrowed. `pictures` may be NULL. `store` may be all zero. `*self` is to be cleared
 * whatever is returned. ICA_EMODEL (the vocabulary is damaged), ICA_ENOMEM. */
enum ica_status ica_run_scores_init(struct ica_run_scores *self, const struct ica_engine *engine,
                                    const struct ica_grouping_options *options,
                                    const struct ica_run_features *images,
                                    const struct ica_result *result, struct ica_pictures *pictures,
                                    struct ica_siglip_store store,
                                    const struct ica_monitor *monitor,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* How many images SigLIP has embedded. */
size_t ica_run_scores_count_seen(const struct ica_run_scores *self);

struct ica_siglip_coverage ica_run_scores_coverage(const struct ica_run_scores *self);

/* What is known of the images, for comparing them with texts. `rows.tree` must be set. */
struct ica_scoring ica_run_scores_images(const struct ica_run_scores *self);

/* The scores if they are out of date, else NULL. The caller must compute them. */
struct ica_name_scores *ica_run_scores_take_stale(struct ica_run_scores *self);

/* These fail with ICA_ECANCELLED or ICA_ENOMEM. If SigLIP fails, the run goes on without it. */

/* Let SigLIP embed these rows, which it has not seen. */
enum ica_status ica_run_scores_embed(struct ica_run_scores *self, const size_t rows[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Let SigLIP embed every image that can still be read. */
enum ica_status ica_run_scores_embed_all(struct ica_run_scores *self,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Embed a spread-out sample of each group with SigLIP, up to `per_group` and within the budget.
 * Images that are already embedded count too. labels[row] is below `n_labels`. */
enum ica_status ica_run_scores_embed_spread(struct ica_run_scores *self, const int32_t labels[],
                                            size_t n_labels, size_t per_group,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Embed as many images as the effort allows, mostly those whose names are doubtful. */
enum ica_status ica_run_scores_embed_doubtful(struct ica_run_scores *self,
                                              struct ica_error *err) ICA_MUST_CHECK;

/* Recompute the scores with the SigLIP embeddings added since. */
enum ica_status ica_run_scores_update(struct ica_run_scores *self,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The features to group by: the run's own, joined with SigLIP's if it has embedded any images. They
 * live as long as `self`; call it once. */
enum ica_status ica_run_scores_best_features(struct ica_run_scores *self,
                                             const struct ica_features **out,
                                             struct ica_error *err) ICA_MUST_CHECK;

void ica_run_scores_clear(struct ica_run_scores *self);

#endif
