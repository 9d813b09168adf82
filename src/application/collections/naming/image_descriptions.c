/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/naming/image_descriptions.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "application/collections/grouping_settings.h"
#include "application/runs/describer_choice.h"

static enum ica_status
describe(struct ica_image_description **out, struct ica_collections *collections,
         const struct ica_snapshot *snapshot, const struct ica_result_options *wanted,
         const struct ica_shown_images *shown, bool may_send, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    const struct ica_engine *engine = config->engine;
    struct ica_grouping_options options;
    enum ica_status status = ica_grouping_settings_read(
        snapshot->groupings->items[wanted->grouping].settings, &config->grouping, &options, err);
    if (status) {
        return status;
    }
    bool sends = may_send && strcmp(options.describer, ICA_OPENAI_DESCRIBER) == 0 &&
                 !ica_engine_find_describer(engine, &engine->embedder->model, options.describer,
                                            &(struct ica_describer_choice){0}, NULL);
    bool uses_siglip = options.effort != ICA_EFFORT_QUICK && ica_engine_has_siglip(engine);
    options.describer = sends ? ICA_OPENAI_DESCRIBER : ICA_NO_DESCRIBER;
    options.effort = uses_siglip ? ICA_EFFORT_BEST : ICA_EFFORT_QUICK;
    options.clustering.hierarchy = false;
    options.clustering.duplicate_threshold = 0;

    struct ica_collection_run run;
    status = ica_collection_run_open(&run, collections, snapshot, shown->numbers, shown->n, sends,
                                     wanted->monitor, err);
    status = status ? status : ica_collection_run_add_siglip(&run, collections, err);
    if (!status && run.n != shown->n) {
        status = ica_error_set(err, ICA_ECONFLICT, "The collection is changing. Try again later.");
    }
    if (!sends) {
        ica_collection_run_forbid_files(&run);
    }
    const struct ica_known_groups known = {.of = shown->labels,
                                           .n = snapshot->groups[wanted->grouping].n_groups};
    status = status ? status : ica_run_finish_descriptions(run.run, known, &options, out, err);
    ica_collection_run_close(&run);
    return status;
}

enum ica_status ica_collection_describe_shown(struct ica_image_description **out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot,
                                              const struct ica_result_options *options,
                                              const struct ica_shown_images *shown,
                                              struct ica_error *err)
{
    return describe(out, collections, snapshot, options, shown, !options->with_hidden, err);
}

/* Keep only the image in `row` and the others of its group, and return its new row. */
static size_t keep_group_of(struct ica_shown_images *shown, size_t row)
{
    int32_t label = shown->labels[row];
    int64_t number = shown->numbers[row];
    size_t n = 0;
    for (size_t i = 0; i < shown->n; i++) {
        if (i == row || (label != ICA_NOISE && shown->labels[i] == label)) {
            shown->numbers[n] = shown->numbers[i];
            shown->labels[n++] = label;
        }
    }
    shown->n = n;
    return ica_number_find(shown->numbers, n, number);
}

/* An image is described with its group, whose theme decides between names that fit it alike. */
enum ica_status ica_collection_describe_image(struct ica_image_description *out,
                                              struct ica_collections *collections,
                                              const struct ica_snapshot *snapshot, int64_t number,
                                              const struct ica_monitor *monitor,
                                              struct ica_error *err)
{
    const struct ica_result_options options = {.with_aside = true, .monitor = monitor};
    struct ica_shown_images shown = {0};
    struct ica_image_description *descriptions = NULL;
    enum ica_status status = ica_shown_images_find(&shown, collections, snapshot, &options, err);
    size_t row = status ? SIZE_MAX : ica_number_find(shown.numbers, shown.n, number);
    if (row != SIZE_MAX) {
        row = keep_group_of(&shown, row);
        status = describe(&descriptions, collections, snapshot, &options, &shown, false, err);
    } else if (!status) {
        status = ica_error_set(err, ICA_ENOTFOUND, "The collection has no such image.");
    }
    if (descriptions) {
        *out = descriptions[row];
    }
    free(descriptions);
    ica_shown_images_clear(&shown);
    return status;
}
