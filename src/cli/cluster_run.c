/* SPDX-License-Identifier: Apache-2.0 */
/* Opens a clustering run with the settings of the `cluster` command. */
#include "cli/cluster_run.h"

#include "application/describing/user_vocabulary.h"
#include "application/sorting/categories.h"

enum ica_status ica_cluster_run_open(struct ica_run **out, const struct ica_engine *engine,
                                     const struct ica_settings *settings, uint32_t thumbnail_side,
                                     struct ica_file_source *files,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_describer_choice found;
    const struct ica_run_options options = {
        .miniature_pixels =
            settings->grouping.clustering.duplicate_threshold > 0 ? ICA_MINIATURE_PIXELS : 0,
        .max_images = (size_t)settings->max_images,
        .exact_pixels = settings->exact_pixels,
        .rescores_foreign = true,
        .thumbnails = thumbnail_side ? ICA_THUMBNAILS_ALL : ICA_THUMBNAILS_NONE,
        .thumbnail_side = thumbnail_side,
        .thumbnails_are_cut = true, /* the gallery's tiles crop them */
        .files = files,
    };
    enum ica_status status = ica_engine_find_describer(engine, &engine->embedder->model,
                                                       settings->grouping.describer, &found, err);
    if (!status && *settings->phrases && found.kind != ICA_DESCRIBER_ZERO_SHOT) {
        status = ica_error_set(err, ICA_EINVALID,
                               "--phrases uses the zero-shot describer, which needs a model with a "
                               "text encoder. Choose one with --model.");
    }
    status = status ? status : ica_user_vocabulary_check(engine, &settings->grouping, err);
    status = status ? status : ica_categories_check(engine, &settings->grouping, err);
    return status ? status : ica_run_open(out, engine, &options, monitor, err);
}
