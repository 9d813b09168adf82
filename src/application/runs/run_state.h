/* SPDX-License-Identifier: Apache-2.0 */
/* What a run holds. Only the files that implement its steps include this. */
#ifndef ICA_APPLICATION_RUNS_RUN_STATE_H
#define ICA_APPLICATION_RUNS_RUN_STATE_H

#include "application/runs/run_features.h"
#include "application/runs/run_item.h"
#include "domain/image/image_id.h"

struct ica_run {
    struct ica_run_context context;
    const struct ica_monitor *monitor;
    struct ica_run_preview preview;
    struct ica_run_fact_source facts;
    struct ica_siglip_store siglip_store;
    const struct ica_learnt_classes *classes; /* may be NULL */
    struct ica_run_extras extras;
    struct ica_task_queue *lane;
    double started_s;
    bool has_loaded_model;
    bool has_known_images; /* they bring their quality along, if they have one */
    size_t n_expected;
    size_t shared_budget; /* the most files that SigLIP embeds as they are decoded */
    bool keeps_pictures;
    size_t first_streamed; /* the files from this one on cannot be read again */
    struct ica_image_ids ids;
    /* Files in the order they came */
    struct ica_run_item **items;
    size_t n_items;
    size_t capacity;
    size_t n_visited; /* the first items, which the caller has seen and the run has freed */
    struct ica_run_vectors vectors;
    /* Of the file that comes next */
    struct ica_feature_key next_key;   /* "" if nothing is to be remembered */
    struct ica_image_features next_is; /* what is known already; without numbers: nothing */
};

/* Wait for all files, and move them out of the run as ica_run_features_collect() does. Also fails
 * with ICA_ECANCELLED. */
enum ica_status ica_run_collect(struct ica_run *run, struct ica_run_features *features,
                                struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

/* Whether the run will name groups with details, for which it may need SigLIP's text encoder. */
bool ica_run_judges_phrases(const struct ica_run *run, struct ica_grouping_options options);

/* ---- Feature cache (cache_lookup.c) ---- */

/* Whether the facts and the embedding of the file at `path` are cached. Pass `*out`, which starts
 * all zero, to ica_cache_lookup_apply() in any case: if the file was touched since, it has features
 * that count once the hash is found unchanged. `*key` is set if the run is to cache the facts. */
bool ica_cache_lookup(const struct ica_run_context *context, const char *path,
                      struct ica_feature_key *key, struct ica_image_features *out);

/* Move the cached features, if any, into a new item. */
void ica_cache_lookup_apply(struct ica_run_item *item, const struct ica_image_features *found);

#endif
