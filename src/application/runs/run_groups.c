/* SPDX-License-Identifier: Apache-2.0 */
/* Step 2 of the main job: chooses how the images are grouped, and judges them within their groups.
 */
#include <stdlib.h>

#include "application/media/copy_confirmation.h"
#include "application/runs/run_state.h"
#include "application/runs/run_steps.h"
#include "application/sorting/learnt_classes.h"
#include "application/sorting/own_words.h"
#include "base/memory.h"
#include "domain/album_folders.h"
#include "domain/best_copy.h"
#include "domain/stages.h"

static enum ica_status adopt_groups(struct ica_known_groups known,
                                    const struct ica_clustering_options *options,
                                    struct ica_work work, struct ica_run_features *features,
                                    struct ica_result *result, struct ica_error *err)
{
    int32_t *of_rows = ica_array_new(result->n_images, sizeof *of_rows);
    if (!of_rows) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t row = 0; row < result->n_images; row++) {
        of_rows[row] = known.of[result->images[row].source];
    }
    enum ica_status status = ica_clustering_of_groups(&features->view, of_rows, known.n, options,
                                                      work, &result->clustering, err);
    free(of_rows);
    return status;
}

static enum ica_status divide(const struct ica_run *run, struct ica_embedded_images *images,
                              struct ica_group_origin *origin, struct ica_result *result,
                              struct ica_error *err)
{
    const struct ica_clustering_options *options = &images->options.clustering;
    const struct ica_run_scores *scores = &images->scores;
    images->features.view.duplicate_sets = origin->known.duplicate_sets;
    if (origin->known.of) {
        return adopt_groups(origin->known, options, scores->work, &images->features, result, err);
    }
    if (run->classes) {
        return ica_learnt_classes_sort(run->classes, images, result, err);
    }
    if (ica_grouping_has_own_words(&images->options)) {
        return ica_own_words_sort(images, origin, result, err);
    }
    if (ica_grouping_has_categories(&images->options)) {
        return ica_run_classify(images, origin, result, err);
    }
    origin->is_default = ica_run_has_default_groups(images);
    return ica_run_cluster(images, options, &result->clustering, err);
}

/* Not if the user has fixed the number of groups, their members, or the categories, which have
 * their descriptions by now. Events with the same subject are still different events. */
static bool describer_may_merge(const struct ica_embedded_images *images,
                                const struct ica_group_origin *origin,
                                const struct ica_result *result)
{
    const struct ica_describer *describer = images->describer.describer;
    const struct ica_clustering_options *options = &images->options.clustering;
    return describer && describer->ops->compares_groups && !result->descriptions &&
           origin->known.may_merge && options->n_clusters == 0 && options->granularity == 0 &&
           options->strategy != ICA_STRATEGY_EVENTS;
}

/* Collections confirm their copies themselves, and remember the outcome. */
static enum ica_status compare_copies(const struct ica_run *run,
                                      const struct ica_run_features *features,
                                      struct ica_result *result, struct ica_error *err)
{
    ica_copies_find_looks(result, features->view.miniatures);
    enum ica_status status = ica_copies_find_unpicked(result, NULL, result->n_images, err);
    if (status || run->has_known_images || run->context.options.exact_pixels ||
        !features->view.miniatures) {
        return status;
    }
    struct ica_confirmed_copies confirmed = {0};
    status = ica_copies_confirm(result, &run->context.engine, run->context.options.files,
                                &confirmed, run->monitor, err);
    free(confirmed.items);
    return status;
}

enum ica_status ica_run_find_groups(const struct ica_run *run, struct ica_embedded_images *images,
                                    struct ica_group_origin *origin, struct ica_result *result,
                                    struct ica_error *err)
{
    if (!ica_monitor_step(run->monitor, ICA_STAGE_CLUSTERING, 0, result->n_images)) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    enum ica_status status = divide(run, images, origin, result, err);
    result->timings.cluster_s =
        ica_clock_now_s(run->context.engine.clock) - run->started_s - result->timings.embed_s;
    return !status && describer_may_merge(images, origin, result)
               ? ica_run_caption(images, origin->known, true, result, err)
               : status;
}

enum ica_status ica_run_group(const struct ica_run *run, struct ica_embedded_images *images,
                              struct ica_group_origin *origin, struct ica_result *result,
                              struct ica_error *err)
{
    const struct ica_grouping_options *options = &images->options;
    enum ica_status status = ica_run_find_groups(run, images, origin, result, err);
    if (!status && (!run->has_known_images || run->context.options.rescores_foreign)) {
        status = ica_run_judge_quality(&images->features.view, images->scores.work, result, err);
    }
    status = status ? status : ica_run_apply_flags(result, err);
    result->n_unused = ica_unused_options(&options->clustering, options->given, result->unused);
    result->granularity = options->clustering.granularity;
    result->duplicate_threshold = options->clustering.duplicate_threshold;
    status = status ? status : compare_copies(run, &images->features, result, err);
    if (!status && !*result->reason) {
        struct ica_basis basis = ica_grouping_basis(options);
        basis.kind = run->classes              ? ICA_BY_EXAMPLES
                     : origin->known.are_users ? ICA_BY_USER
                                               : basis.kind;
        ica_reason_write(&options->clustering, basis, &result->clustering, options->language,
                         result->reason);
    }
    return status;
}
