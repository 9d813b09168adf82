/* SPDX-License-Identifier: Apache-2.0 */
/* The main job: embed the images, group them, and describe the groups. */
#include "application/runs/cluster_images.h"

#include "application/runs/kept_features.h"
#include "application/runs/run_state.h"
#include "application/runs/run_steps.h"
#include "application/sorting/own_words.h"

enum ica_status ica_run_finish_groups(struct ica_run *run, struct ica_known_groups known,
                                      const struct ica_grouping_options *options,
                                      struct ica_result *result, struct ica_error *err)
{
    struct ica_embedded_images images = {0};
    struct ica_group_origin origin = {.known = known};
    enum ica_status status = ica_run_embed_images(run, options, &images, result, err);
    status = status ? status : ica_run_group(run, &images, &origin, result, err);
    status = status ? status : ica_run_describe(run, &images, &origin, result, err);
    if (!status && run->extras.describes_images) {
        status = ica_run_describe_images(run, &images, result, err);
    }
    if (!status && run->extras.kept) {
        status = ica_kept_features_take(run->extras.kept, &run->vectors, &images, err);
    }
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
    return ica_run_finish_groups(run, (struct ica_known_groups){.may_merge = true}, options, result,
                                 err);
}

enum ica_status ica_run_finish_descriptions(struct ica_run *run, struct ica_known_groups known,
                                            const struct ica_grouping_options *options,
                                            struct ica_image_description **out,
                                            struct ica_error *err)
{
    struct ica_embedded_images images = {0};
    struct ica_group_origin origin = {.known = known};
    struct ica_result result = {0};
    enum ica_status status = ica_run_embed_images(run, options, &images, &result, err);
    status = status ? status : ica_run_group(run, &images, &origin, &result, err);
    status = status ? status : ica_run_describe_images(run, &images, &result, err);
    if (!status) {
        *out = result.image_descriptions;
        result.image_descriptions = NULL;
    }
    ica_clustering_clear(&origin.subjects);
    ica_embedded_images_clear(&images);
    ica_result_clear(&result);
    return status;
}

enum ica_status ica_run_suggest(struct ica_run *run, const struct ica_grouping_options *options,
                                struct ica_criteria *out, struct ica_error *err)
{
    struct ica_embedded_images images = {0};
    struct ica_result result = {0};
    enum ica_status status = ica_run_embed_images(run, options, &images, &result, err);
    status = status ? status : ica_own_words_suggest(&images, out, err);
    ica_embedded_images_clear(&images);
    ica_result_clear(&result);
    return status;
}
