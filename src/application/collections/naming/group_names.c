/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the generated names (texts) of groups in step with their members: quickly after an edit,
 * then with the slower describer. Names that users gave are not touched. */
#include "application/collections/naming/group_names.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/lookups.h"
#include "application/collections/naming/brand_names.h"
#include "application/collections/naming/naming_batch.h"
#include "base/memory.h"
#include "domain/stages.h"

#define FIRST_BATCH 12 /* groups: about a screenful */

/* One pass over all groupings. */
struct pass {
    struct ica_collections *collections;
    const char *id;
    enum ica_text_origin origin; /* recorded with the texts that the pass writes */
    const struct ica_monitor *monitor;
    struct ica_group_counts before; /* borrowed; empty: all groups are examined */
    size_t n_done;                  /* groups finished in the current grouping */
    size_t n_due;
    bool can_refine;
};

/* Report the progress of all batches as one stage. */
static bool step(void *context, const char *stage, size_t done, size_t total)
{
    const struct pass *pass = context;
    (void)stage;
    (void)done;
    (void)total;
    return ica_monitor_step(pass->monitor, ICA_STAGE_DESCRIBING, pass->n_done, pass->n_due);
}

static enum ica_status load_titles(struct ica_naming *naming, struct ica_error *err)
{
    const struct ica_sample_run *run = &naming->run;
    if (run->options.clustering.strategy != ICA_STRATEGY_EVENTS) {
        return ICA_OK;
    }
    enum ica_status status = ica_event_titles_load(&naming->titles, run->collections, run->id,
                                                   naming->grouping, run->options.language, err);
    if (!status) {
        ica_event_titles_check(naming->titles, &naming->states);
    }
    return status;
}

static enum ica_status name_due_groups(struct pass *pass, struct ica_naming *naming,
                                       struct ica_error *err)
{
    enum ica_status status = load_titles(naming, err);
    if (status) {
        return status;
    }
    size_t *due = ica_array_new(naming->states.n, sizeof *due);
    if (!due) {
        return ica_error_nomem(err, "the groups");
    }
    pass->n_done = pass->n_due = 0;
    for (size_t g = 0; g < naming->states.n; g++) {
        if (ica_naming_is_due(&naming->states.groups[g], pass->origin)) {
            due[pass->n_due++] = g;
        }
    }
    while (pass->n_done < pass->n_due && !status) {
        size_t n = ica_size_min(FIRST_BATCH + pass->n_done, ICA_MAX_NAMING_BATCH);
        n = ica_size_min(n, pass->n_due - pass->n_done);
        status = ica_naming_batch_run(naming, due + pass->n_done, n, err);
        pass->n_done += n;
    }
    free(due);
    return status;
}

static bool has_quick_texts(const struct ica_group_states *states)
{
    bool has_one = false;
    for (size_t g = 0; g < states->n && !has_one; g++) {
        has_one = states->groups[g].origin == ICA_TEXT_QUICK;
    }
    return has_one;
}

static enum ica_status name_groups_of(struct pass *pass, struct ica_naming *naming,
                                      struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    struct ica_grouping_options *options = &naming->run.options;
    struct ica_describer *describer = NULL;
    enum ica_status status =
        ica_grouping_settings_read(naming->states.settings, &config->grouping, options, err);
    /* The sizes cannot tell whether examples have changed: after an undo, they stay where they are
     * until the grouping is sorted again. */
    pass->can_refine |= pass->before.n > 0 && ica_grouping_has_categories(options);
    /* Categories have fixed texts. A group that a user adds to them is named by its subject. */
    options->by[0] = options->into[0] = 0;
    if (status || strcmp(options->describer, ICA_NO_DESCRIBER) == 0) {
        return status;
    }
    /* This process may lack the grouping's describer: the quick one stands in. */
    bool is_missing = ica_engine_find_describer(config->engine, &config->engine->embedder->model,
                                                options->describer, &describer, NULL) != ICA_OK;
    bool is_slow = !is_missing && describer && describer->ops->looks_at_pictures;
    if (pass->origin == ICA_TEXT_FINAL) {
        return is_slow ? name_due_groups(pass, naming, err) : ICA_OK;
    }
    if (is_missing || is_slow) {
        options->describer = config->engine->describers[0]->ops->name;
        options->effort = ICA_EFFORT_QUICK;
    }
    status = name_due_groups(pass, naming, err);
    pass->can_refine |= is_slow && has_quick_texts(&naming->states);
    return status;
}

static enum ica_status name_grouping(struct pass *pass, int64_t grouping, struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = pass};
    struct ica_naming naming = {
        .run = {.collections = pass->collections, .id = pass->id, .monitor = &monitor},
        .origin = pass->origin,
        .grouping = grouping,
    };
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(pass->collections, pass->id, &queries, err);
    status = status ? status
                    : ica_group_states_load(&naming.states, queries, grouping, &pass->before, err);
    /* Events have to be found again after a date or a place was corrected. */
    pass->can_refine |= !status && ica_grouping_is_by_event(naming.states.settings) &&
                        pass->before.images_revision &&
                        pass->before.images_revision != queries->reader.collection.images_revision;
    ica_collection_queries_close(queries);
    if (!status && naming.states.n > 0) {
        status = name_groups_of(pass, &naming, err);
    }
    ica_event_titles_free(naming.titles);
    ica_group_states_clear(&naming.states);
    return status;
}

static enum ica_status run(struct pass *pass, struct ica_error *err)
{
    struct ica_number_list groupings = {0};
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(pass->collections, pass->id, &queries, err);
    status = status ? status : ica_lookup_grouping_ids(queries, &groupings, err);
    ica_collection_queries_close(queries);
    for (size_t i = 0; i < groupings.n && !status; i++) {
        status = name_grouping(pass, groupings.items[i], err);
    }
    free(groupings.items);
    /* An edit should not wait for this, so its groups get their brands at the next update. */
    return status || pass->before.n > 0 ? status
                                        : ica_brand_names_add(pass->collections, pass->id, err);
}

enum ica_status ica_group_names_refresh(struct ica_collections *collections, const char *id,
                                        const struct ica_group_counts *before, bool *can_refine,
                                        struct ica_error *err)
{
    struct pass pass = {.collections = collections, .id = id, .origin = ICA_TEXT_QUICK};
    if (before) {
        pass.before = *before;
    }
    enum ica_status status = run(&pass, err);
    if (can_refine) {
        *can_refine = pass.can_refine;
    }
    return status;
}

enum ica_status ica_group_names_refine(struct ica_collections *collections, const char *id,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    struct pass pass = {
        .collections = collections, .id = id, .origin = ICA_TEXT_FINAL, .monitor = monitor};
    return run(&pass, err);
}
