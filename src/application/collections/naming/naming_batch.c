/* SPDX-License-Identifier: Apache-2.0 */
/* Names a batch of groups from samples of their members, and keeps the names distinct from those
 * of the other groups. */
#include "application/collections/naming/naming_batch.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "base/memory.h"
#include "domain/description/distinct_texts.h"

/* ---- Describing samples of the groups ---- */

/* The images of all samples. */
struct images {
    size_t n;
    int64_t *numbers; /* ascending */
    int32_t *samples; /* per image, the index of its sample */
};

static enum ica_status list_images(struct images *images, const struct ica_member_sample samples[],
                                   size_t n, struct ica_error *err)
{
    images->numbers = ica_array_new(n * ICA_MEMBER_SAMPLE_SIZE, sizeof *images->numbers);
    images->samples = ica_array_new(n * ICA_MEMBER_SAMPLE_SIZE, sizeof *images->samples);
    if (!images->numbers || !images->samples) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t s = 0; s < n; s++) {
        for (size_t i = 0; i < samples[s].n; i++) {
            images->numbers[images->n++] = samples[s].images[i];
        }
    }
    images->n = ica_numbers_sort_unique(images->numbers, images->n);
    for (size_t s = 0; s < n; s++) {
        for (size_t i = 0; i < samples[s].n; i++) {
            images->samples[ica_number_find(images->numbers, images->n, samples[s].images[i])] =
                (int32_t)s;
        }
    }
    return ICA_OK;
}

static enum ica_status describe_run(const struct ica_sample_run *self,
                                    const struct ica_collection_run *run,
                                    const struct images *images, size_t n_samples,
                                    struct ica_description out[], struct ica_error *err)
{
    struct ica_grouping_options options = self->options;
    struct ica_result result = {0};
    int32_t *labels = ica_array_new(run->n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "the groups");
    }
    for (size_t row = 0; row < run->n; row++) {
        labels[row] =
            images->samples[ica_number_find(images->numbers, images->n, run->images[row]->number)];
    }
    options.clustering.duplicate_threshold = 0;
    enum ica_status status =
        ica_run_finish_groups(run->run, labels, n_samples, NULL, &options, &result, err);
    for (size_t c = 0; c < result.clustering.n_clusters; c++) {
        out[labels[result.clustering.clusters[c].members[0]]] = result.descriptions[c];
    }
    ica_result_clear(&result);
    free(labels);
    return status;
}

/* Fill the all-zero `out` with one description for each of the `n` samples. It stays empty where
 * the engine's model has embedded none of the images. Fails like a run and the store. */
static enum ica_status describe_by_samples(const struct ica_sample_run *self,
                                           const struct ica_member_sample samples[], size_t n,
                                           struct ica_description out[], struct ica_error *err)
{
    struct images images = {0};
    struct ica_collection_queries *queries = NULL;
    struct ica_snapshot *snapshot = NULL;
    struct ica_collection_run run = {0};
    enum ica_status status = list_images(&images, samples, n, err);
    status = status ? status : ica_collections_query(self->collections, self->id, &queries, err);
    status = status ? status
                    : ica_snapshot_load_images(&snapshot, queries, images.numbers, images.n, err);
    ica_collection_queries_close(queries);
    if (!status) {
        status = ica_collection_run_open(&run, self->collections, snapshot, images.numbers,
                                         images.n, self->monitor, err);
    }
    if (!status && self->options.effort != ICA_EFFORT_QUICK) {
        status = ica_collection_run_add_siglip(&run, self->collections, err);
    }
    if (!status && run.n > 0) {
        status = describe_run(self, &run, &images, n, out, err);
    }
    ica_collection_run_close(&run);
    ica_snapshot_release(snapshot);
    free(images.numbers);
    free(images.samples);
    return status;
}

/* ---- The batch ---- */

#define CAPACITY (2 * ICA_MAX_NAMING_BATCH)

/* The groups that need a new text, then the conflicting ones, which already have one of the new
 * texts. */
struct batch {
    struct ica_naming *naming;
    size_t n_due;
    size_t n;
    size_t groups[CAPACITY]; /* indices into the states */
    struct ica_member_sample samples[CAPACITY];
    struct ica_description descriptions[CAPACITY]; /* an empty one changes nothing */
    struct ica_group_text texts[CAPACITY];
};

bool ica_naming_is_due(const struct ica_group_state *group, enum ica_text_origin origin)
{
    return group->is_outdated || (origin == ICA_TEXT_FINAL && group->origin == ICA_TEXT_QUICK);
}

static struct ica_group_state *group_at(const struct batch *batch, size_t i)
{
    return &batch->naming->states.groups[batch->groups[i]];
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
    enum ica_status status = describe_by_samples(&batch->naming->run, batch->samples, batch->n,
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

static bool clashes_with_new_text(const struct batch *batch, const char *text)
{
    bool is_wanted = false;
    for (size_t i = 0; i < batch->n_due && *text && !is_wanted; i++) {
        is_wanted = strcmp(batch->descriptions[i].text, text) == 0;
    }
    return is_wanted;
}

static enum ica_status add_conflicting_groups(struct batch *batch, struct ica_error *err)
{
    const struct ica_naming *naming = batch->naming;
    enum ica_status status = ICA_OK;
    for (size_t g = 0; g < naming->states.n && batch->n < CAPACITY && !status; g++) {
        struct ica_group_state *group = &naming->states.groups[g];
        if (!ica_naming_is_due(group, naming->origin) &&
            clashes_with_new_text(batch, group->description.text)) {
            status = ica_group_state_sample(group, naming->run.collections, naming->run.id,
                                            naming->grouping, err);
            add(batch, g);
        }
    }
    return status;
}

/* A fixed text stays, and so does the final text of a group that nobody has changed. */
static bool has_permanent_text(const struct ica_group_state *group)
{
    return group->origin == ICA_TEXT_FIXED ||
           (group->origin != ICA_TEXT_QUICK && group->is_unedited);
}

/* A conflicting group keeps its text unless a group being named still needs it. Its new text is
 * then tied to the last merge, split or move, so that undo restores the old one. */
static void keep_conflicting_texts(struct batch *batch)
{
    int64_t last_membership_edit = batch->naming->states.last_membership_edit;
    for (size_t i = batch->n_due; i < batch->n; i++) {
        struct ica_group_state *other = group_at(batch, i);
        if (has_permanent_text(other) || !clashes_with_new_text(batch, other->description.text)) {
            batch->descriptions[i].text[0] = 0;
        } else if (last_membership_edit > 0) {
            other->decision = last_membership_edit;
            other->is_unedited = false;
        }
    }
}

/* As a last resort, append a number to new texts that repeat an existing one. */
static enum ica_status number_repeats(struct batch *batch, struct ica_error *err)
{
    const struct ica_naming *naming = batch->naming;
    size_t n_old = naming->states.n;
    struct ica_description *all = ica_array_new(n_old + batch->n, sizeof *all);
    if (!all) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t g = 0; g < n_old; g++) {
        if (!ica_naming_is_due(&naming->states.groups[g], naming->origin)) {
            all[g] = naming->states.groups[g].description;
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
        struct ica_group_state *group = group_at(batch, i);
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
            .is_broad = group->description.is_broad,
            .origin = group->origin,
            .decision = group->decision,
            .members = group->is_unedited ? (struct ica_member_sample){0} : group->members,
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
    status = status ? status : add_conflicting_groups(batch, err);
    if (!status && batch->n > batch->n_due) {
        status = describe(batch, err);
        keep_conflicting_texts(batch);
    }
    status = status ? status : number_repeats(batch, err);
    status = status ? status : store_texts(batch, err);
    free(batch);
    return status;
}
