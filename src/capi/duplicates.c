/* SPDX-License-Identifier: Apache-2.0 */
/* Near-duplicates among stored features, without grouping them. */
#include "adapters/system/threads/thread_executor.h"
#include "base/scratch.h"
#include "capi/capi.h"
#include "capi/stored_features.h"
#include "domain/clustering/canonical_order.h"

/* `order` has room for each row. */
static enum ica_status find_sets(const struct ica_features *features, size_t order[],
                                 double threshold, struct ica_work work, int32_t sets[],
                                 struct ica_error *err)
{
    struct ica_cosine_distance rows = {0};
    struct ica_near_duplicates found = {0};
    enum ica_status status = ica_canonical_order(features, order, err);
    if (!status) {
        status = ica_cosine_distance_init(&rows, features->embeddings, features->n, features->dim,
                                          order, err);
    }
    if (!status) {
        status = ica_near_duplicates_find(&found, &rows, order, threshold, features->miniatures,
                                          work, err);
    }
    for (size_t set = 0; set < found.n_sets; set++) {
        for (size_t i = 0; i < found.sets[set].n_members; i++) {
            sets[found.sets[set].members[i]] = (int32_t)set;
        }
    }
    ica_near_duplicates_clear(&found);
    ica_cosine_distance_clear(&rows);
    return status;
}

static enum ica_status search(struct ica_features features, const struct icai_bytes stored[],
                              const struct ica_settings *settings,
                              const struct ica_monitor *monitor, int32_t sets[],
                              struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_executor *executor = NULL;
    size_t *order = ica_scratch_array(&scratch, features.n, sizeof *order);
    struct ica_miniature *miniatures =
        stored ? ica_scratch_array(&scratch, features.n, sizeof *miniatures) : NULL;
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "near-duplicates")
                                            : ica_features_check(&features, err);
    for (size_t i = 0; stored && i < features.n && !status; i++) {
        status = ica_miniature_unpack(stored[i], &miniatures[i], err);
    }
    features.miniatures = miniatures;
    if (!status) {
        status = ica_thread_executor_open(&executor, ica_program_n_threads(settings), err);
    }
    if (!status) {
        const struct ica_work work = {&executor->parallel, monitor};
        status = find_sets(&features, order, settings->grouping.clustering.duplicate_threshold,
                           work, sets, err);
    }
    ica_executor_destroy(executor);
    ica_scratch_clear(&scratch);
    return status;
}

int icai_near_duplicates(const float vectors[], size_t n, size_t dim,
                         const struct icai_bytes miniatures[], const char *const options[],
                         const struct icai_monitor *monitor, int32_t sets[], struct icai_error *err)
{
    struct ica_error reason = {0};
    struct ica_capi_settings settings = {0};
    struct ica_capi_monitor watched;
    const struct ica_features features = {.n = n, .dim = dim, .embeddings = vectors};
    enum ica_status status =
        dim == 0 || n > INT32_MAX
            ? ica_error_set(&reason, ICA_EINVALID,
                            "Expected up to %d embeddings with at least one dimension.", INT32_MAX)
            : ica_capi_settings_read(&settings, ICA_CAPI_VECTORS, options, &reason);
    for (size_t i = 0; i < n && !status; i++) {
        sets[i] = ICA_NOISE;
    }
    if (!status && n > 1 && settings.base.grouping.clustering.duplicate_threshold > 0) {
        ica_capi_monitor_init(&watched, monitor);
        status = search(features, miniatures, &settings.base, &watched.base, sets, &reason);
    }
    ica_capi_settings_clear(&settings);
    return ica_capi_finish(status, &reason, err);
}
