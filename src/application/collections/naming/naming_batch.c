/* SPDX-License-Identifier: Apache-2.0 */
#include "application/collections/naming/naming_batch.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/description/distinct_texts.h"

#define CAPACITY (2 * ICA_MAX_NAMING_BATCH)

/* The groups that need a new text, then their rivals: groups that already have one of the new
 * texts. */
struct batch {
    struct ica_naming *naming;
    size_t n_due;
    size_t n;
    size_t groups[CAPACITY]; /* indices into the survey */
    struct ica_member_sample samples[CAPACITY];
    struct ica_description descriptions[CAPACITY]; /* an empty one changes nothing */
    struct ica_group_text texts[CAPACITY];
};

bool ica_naming_is_due(const struct ica_surveyed_group *group, enum ica_text_origin origin)
{
    return group->is_outdated || (origin == ICA_TEXT_FINAL && group->origin == ICA_TEXT_QUICK);
}

static struct ica_surveyed_group *group_at(const struct batch *batch, size_t i)
{
    return &batch->naming->survey.groups[batch->groups[i]];
}

static void add(struct batch *batch, size_t group)
{
    batch->groups[batch->n] = group;
    batch->samples[batch->n] = group_at(batch, batch->n)->members;
    batch->n++;
}

static enum ica_status describe(struct batch *batch, struct ica_error *err)
{
    memset(batch->descriptions, 0, sizeof batch->descriptions);
    enum ica_status status = ica_sample_run_describe(&batch->naming->run, batch->samples, batch->n,
                                                     batch->descriptions, err);
    if (status || !batch->naming->titles) {
        return status;
    }
    int64_t ids[CAPACITY];
    for (size_t i = 0; i < batch->n; i++) {
        ids[i] = group_at(batch, i)->id;
    }
    return ica_event_titles_write(batch->naming->titles, ids, batch->n, batch->descriptions, err);
}

static bool is_wanted_by_due(const struct batch *batch, const char *text)
{
    bool is_wanted = false;
    for (size_t i = 0; i < batch->n_due && *text && !is_wanted; i++) {
        is_wanted = strcmp(batch->descriptions[i].text, text) == 0;
    }
    return is_wanted;
}

static enum ica_status add_rivals(struct batch *batch, struct ica_error *err)
{
    const struct ica_naming *naming = batch->naming;
    enum ica_status status = ICA_OK;
    for (size_t g = 0; g < naming->survey.n && batch->n < CAPACITY && !status; g++) {
        struct ica_surveyed_group *group = &naming->survey.groups[g];
        if (!ica_naming_is_due(group, naming->origin) &&
            is_wanted_by_due(batch, group->description.text)) {
            status = ica_surveyed_group_sample(group, naming->run.collections, naming->run.id,
                                               naming->grouping, err);
            add(batch, g);
        }
    }
    return status;
}

/* A fixed text stays, and so does the final text of a group that nobody has changed. */
static bool is_settled(const struct ica_surveyed_group *group)
{
    return group->origin == ICA_TEXT_FIXED ||
           (group->origin != ICA_TEXT_QUICK && group->is_as_found);
}

/* A rival keeps its text unless a group being named still needs it. The rival's new text is then
 * tied to the last merge, split or move, so that undo restores the old one. */
static void spare_rivals(struct batch *batch)
{
    int64_t last_gathering = batch->naming->survey.last_gathering;
    for (size_t i = batch->n_due; i < batch->n; i++) {
        struct ica_surveyed_group *rival = group_at(batch, i);
        if (is_settled(rival) || !is_wanted_by_due(batch, rival->description.text)) {
            batch->descriptions[i].text[0] = 0;
        } else if (last_gathering > 0) {
            rival->decision = last_gathering;
            rival->is_as_found = false;
        }
    }
}

/* As a last resort, append a number to new texts that repeat an existing one. */
static enum ica_status number_repeats(struct batch *batch, struct ica_error *err)
{
    const struct ica_naming *naming = batch->naming;
    size_t n_old = naming->survey.n;
    struct ica_description *all = ica_array_new(n_old + batch->n, sizeof *all);
    if (!all) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t g = 0; g < n_old; g++) {
        if (!ica_naming_is_due(&naming->survey.groups[g], naming->origin)) {
            all[g] = naming->survey.groups[g].description;
        }
    }
    for (size_t i = 0; i < batch->n; i++) {
        all[n_old + i] = batch->descriptions[i];
        if (*batch->descriptions[i].text) {
            all[batch->groups[i]].text[0] = 0;
        }
    }
    enum ica_status status = ica_texts_number(all, n_old + batch->n, err);
    memcpy(batch->descriptions, all + n_old, batch->n * sizeof *all);
    free(all);
    return status;
}

/* The texts are stored without a theme, so each group keeps the one that it has. */
static enum ica_status store_texts(struct batch *batch, struct ica_error *err)
{
    const struct ica_naming *naming = batch->naming;
    struct ica_collection_store *store = ica_collections_config(naming->run.collections)->store;
    struct ica_grouping grouping = {.id = naming->grouping, .texts = batch->texts};
    for (size_t i = 0; i < batch->n; i++) {
        struct ica_surveyed_group *group = group_at(batch, i);
        if (!*batch->descriptions[i].text) {
            continue;
        }
        group->description = batch->descriptions[i];
        group->origin = naming->origin;
        group->is_outdated = false;
        batch->texts[grouping.n_texts++] = (struct ica_group_text){
            .group = group->id,
            .text = group->description.text,
            .score = group->description.score,
            .origin = group->origin,
            .decision = group->decision,
            .members = group->is_as_found ? (struct ica_member_sample){0} : group->members,
        };
    }
    const struct ica_collection_change change = {.grouping_texts = &grouping};
    return grouping.n_texts ? store->ops->change(store, naming->run.id, 0, &change, NULL, err)
                            : ICA_OK;
}

enum ica_status ica_naming_batch_run(struct ica_naming *naming, const size_t which[], size_t n,
                                     struct ica_error *err)
{
    struct batch *batch = calloc(1, sizeof *batch);
    if (!batch) {
        return ica_error_nomem(err, "the descriptions");
    }
    batch->naming = naming;
    batch->n_due = n;
    for (size_t i = 0; i < n; i++) {
        add(batch, which[i]);
    }
    enum ica_status status = describe(batch, err);
    status = status ? status : add_rivals(batch, err);
    if (!status && batch->n > batch->n_due) {
        status = describe(batch, err);
        spare_rivals(batch);
    }
    status = status ? status : number_repeats(batch, err);
    status = status ? status : store_texts(batch, err);
    free(batch);
    return status;
}
