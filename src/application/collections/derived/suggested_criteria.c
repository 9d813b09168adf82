/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/derived/suggested_criteria.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "application/collections/derived/derived_result.h"
#include "application/collections/grouping_settings.h"
#include "application/describing/sheet_describer.h"
#include "application/runs/describer_choice.h"

static enum ica_status ask(struct ica_criteria *out, struct ica_collections *collections,
                           const struct ica_snapshot *snapshot,
                           const struct ica_grouping_options *options,
                           const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_run run = {0};
    enum ica_status status = ica_collection_run_open_visible(&run, collections, snapshot,
                                                             ICA_SINGLES_PER_SHEET, monitor, err);
    if (!status && run.n > 0) {
        status = ica_run_suggest(run.run, options, out, err);
    }
    ica_collection_run_close(&run);
    return status;
}

enum ica_status ica_suggested_criteria_find(struct ica_criteria *out,
                                            struct ica_collections *collections,
                                            const struct ica_snapshot *snapshot,
                                            const struct ica_monitor *monitor,
                                            struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    struct ica_grouping_options first;
    enum ica_status status = ica_grouping_settings_read(
        snapshot->groupings->n > 0 ? snapshot->groupings->items[0].settings : "", &config->grouping,
        &first, err);
    if (status) {
        return status;
    }
    struct ica_grouping_options options = ica_grouping_options_default();
    options.describer = ICA_OPENAI_DESCRIBER;
    options.effort = ICA_EFFORT_QUICK;
    options.language = first.language;
    memcpy(options.subject, first.subject, sizeof options.subject);

    struct ica_derived_result stored =
        ica_derived_result_of_images(collections, snapshot, "criteria");
    ica_sha256_add(&stored.inputs, &options.language, sizeof options.language);
    ica_sha256_add(&stored.inputs, options.subject, strlen(options.subject));
    void *items = NULL;
    size_t n = 0;
    status = ica_derived_result_load(&stored, sizeof *out->items, &items, &n, err);
    if (items && n <= ICA_MAX_CRITERIA) {
        out->n = n;
        memcpy(out->items, items, n * sizeof *out->items);
    } else if (!status && !ica_engine_find_describer(
                              config->engine, &config->engine->embedder->model, options.describer,
                              &(struct ica_describer_choice){0}, NULL)) {
        status = ask(out, collections, snapshot, &options, monitor, err);
        if (!status && out->n > 0) {
            ica_derived_result_save(&stored, sizeof *out->items, out->items, out->n);
        }
    }
    free(items);
    return status;
}
