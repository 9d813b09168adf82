/* SPDX-License-Identifier: Apache-2.0 */
/* The main job: embed the images, group them, and describe the groups. */
#include "application/runs/cluster_images.h"

#include "application/runs/run_steps.h"

static enum ica_status cluster_images(struct ica_run *run,
                                      const struct ica_grouping_options *options,
                                      struct ica_known_groups known, struct ica_result *result,
                                      struct ica_error *err)
{
    struct ica_embedded_images images = {0};
    struct ica_group_origin origin = {0};
    enum ica_status status = ica_run_embed_images(run, options, &images, result, err);
    status = status ? status : ica_run_group(run, &images, known, &origin, result, err);
    status = status ? status : ica_run_describe(run, &images, &origin, result, err);
    ica_clustering_clear(&origin.subjects);
    ica_embedded_images_clear(&images);
    if (status) {
        ica_result_clear(result);
    }
    return status;
}

enum ica_status ica_run_finish(struct ica_run *run, const struct ica_grouping_options *options,
                               struct ica_result *result, struct ica_error *err)
{
    return cluster_images(run, options, (struct ica_known_groups){0}, result, err);
}

enum ica_status ica_run_finish_groups(struct ica_run *run, const int32_t groups[], size_t n_groups,
                                      const int32_t duplicate_sets[],
                                      const struct ica_grouping_options *options,
                                      struct ica_result *result, struct ica_error *err)
{
    return cluster_images(run, options, (struct ica_known_groups){groups, n_groups, duplicate_sets},
                          result, err);
}
