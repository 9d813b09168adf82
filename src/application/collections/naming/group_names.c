/* SPDX-License-Identifier: Apache-2.0 */
/* Keeps the generated names (texts) of groups in step with their members: quickly after an edit,
 * then with the slower describer. Names that users gave are not touched. */
#include "application/collections/naming/group_names.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "application/collections/collection_run.h"
#include "application/collections/lookups.h"
#include "application/collections/naming/brand_names.h"
#include "application/collections/naming/event_titles.h"
#include "application/collections/naming/group_merge.h"
#include "application/describing/group_sheets.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/description/distinct_texts.h"
#include "domain/stages.h"

/* In groups. The first is about a screenful, and each fills whole contact sheets. */
#define FIRST_BATCH (ICA_SHEET_ROWS - 1)
#define MAX_BATCH   (3 * FIRST_BATCH)

/* How to describe groups of a collection together, by a run over samples of their members. */
struct sample_run {
    struct ica_collections *collections;
    const char *id; /* collection id */
    struct ica_grouping_options options;
    const struct ica_monitor *monitor; /* may be NULL */
    bool reads_no_images;
    bool has_captioner;          /* its describer is shown images, so it must not get hidden ones */
    const char *const *captions; /* these two as in struct ica_known_groups, per sample */
    bool may_merge;
};

/* One grouping while its groups are named. */
struct naming {
    struct sample_run run;
    enum ica_text_origin origin; /* recorded with the texts that the run's describer writes */
    int64_t grouping;
    struct ica_group_states states;
    struct ica_event_titles *titles; /* NULL unless the groups are events */
};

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

static int32_t sample_of(const struct images *images, const struct ica_collection_image *image)
{
    return images->samples[ica_number_find(images->numbers, images->n, image->number)];
}

static enum ica_status describe_run(const struct sample_run *self,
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
    bool are_ungrouped = self->reads_no_images && images->n == n_samples;
    for (size_t row = 0; row < run->n; row++) {
        labels[row] = are_ungrouped ? ICA_NOISE : sample_of(images, run->images[row]);
    }
    options.clustering.duplicate_threshold = 0;
    const struct ica_known_groups known = {.of = labels,
                                           .n = are_ungrouped ? 0 : n_samples,
                                           .captions = self->captions,
                                           .may_merge = self->may_merge};
    enum ica_status status = ica_run_finish_groups(run->run, known, &options, &result, err);
    for (size_t row = 0; row < result.clustering.n; row++) {
        out[sample_of(images, run->images[row])] =
            result.descriptions[result.clustering.memberships[row].cluster];
    }
    ica_result_clear(&result);
    free(labels);
    return status;
}

static enum ica_status drop_hidden(struct images *images, struct ica_collection_queries *queries,
                                   struct ica_error *err)
{
    const struct ica_image_query query = {
        .filter = {.numbers = images->numbers, .n_numbers = images->n, .is_visible = true},
        .limit = SIZE_MAX};
    struct ica_number_list visible = {0};
    enum ica_status status = ica_lookup_images(queries, &query, &visible, err);
    size_t n = 0;
    for (size_t i = 0; i < images->n; i++) {
        if (ica_number_find(visible.items, visible.n, images->numbers[i]) != SIZE_MAX) {
            images->numbers[n] = images->numbers[i];
            images->samples[n++] = images->samples[i];
        }
    }
    images->n = n;
    free(visible.items);
    return status;
}

/* Fill the all-zero `out` with one description for each of the `n` samples. It stays empty where
 * the engine's model has embedded none of the images. Merged samples get the same one. Fails like a
 * run and the store. */
static enum ica_status describe_by_samples(struct sample_run *self,
                                           const struct ica_member_sample samples[], size_t n,
                                           struct ica_description out[], struct ica_error *err)
{
    struct images images = {0};
    struct ica_collection_queries *queries = NULL;
    struct ica_snapshot *snapshot = NULL;
    struct ica_collection_run run = {0};
    enum ica_status status = list_images(&images, samples, n, err);
    status = status ? status : ica_collections_query(self->collections, self->id, &queries, err);
    if (!status && self->has_captioner) {
        status = drop_hidden(&images, queries, err);
    }
    status = status ? status
                    : ica_snapshot_load_images(&snapshot, queries, images.numbers, images.n, err);
    ica_collection_queries_close(queries);
    if (!status) {
        status = ica_collection_run_open(&run, self->collections, snapshot, images.numbers,
                                         images.n, true, self->monitor, err);
    }
    if (!status && self->reads_no_images) {
        status = ica_collection_run_use_stored(&run, self->collections, &self->options, err);
    } else if (!status && self->options.effort != ICA_EFFORT_QUICK) {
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

struct settings_lookup {
    int64_t grouping;
    struct ica_buffer text;
};

static enum ica_status copy_settings(void *context, const struct ica_grouping_summary *summary,
                                     struct ica_error *err)
{
    struct settings_lookup *lookup = context;
    return summary->grouping.id == lookup->grouping
               ? ica_buffer_append_text(&lookup->text, summary->grouping.settings, err)
               : ICA_OK;
}

enum ica_status ica_samples_describe(struct ica_collections *collections, const char *id,
                                     int64_t grouping, const struct ica_member_sample samples[],
                                     size_t n, struct ica_description out[], struct ica_error *err)
{
    struct sample_run run = {.collections = collections, .id = id, .reads_no_images = true};
    struct settings_lookup settings = {.grouping = grouping};
    struct ica_collection_queries *queries = NULL;
    ica_buffer_init(&settings.text, SIZE_MAX);
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->groupings(queries, copy_settings, &settings, err);
    ica_collection_queries_close(queries);
    if (!status) {
        status = ica_grouping_settings_read(ica_buffer_text(&settings.text),
                                            &ica_collections_config(collections)->grouping,
                                            &run.options, err);
    }
    run.options.clustering =
        ica_clustering_options_default(); /* no event titles, no merged noise */
    run.options.clustering.hierarchy = false;
    status = status || n == 0 ? status : describe_by_samples(&run, samples, n, out, err);
    ica_buffer_clear(&settings.text);
    return status;
}

void ica_description_rename(struct ica_description *description, const char *name)
{
    const struct ica_description old = *description;
    memset(description->suggestions, 0, sizeof description->suggestions);
    for (size_t i = 0, n = 0; i <= ICA_MAX_SUGGESTIONS && n < ICA_MAX_SUGGESTIONS; i++) {
        const char *text = i == 0 ? old.text : old.suggestions[i - 1];
        bool is_new = strcasecmp(text, name) != 0 && (i == 0 || strcmp(text, old.text) != 0);
        if (*text && is_new && strlen(text) < ICA_MAX_SUGGESTION) {
            memcpy(description->suggestions[n++], text, strlen(text) + 1);
        }
    }
    ica_text_store(description->text, sizeof description->text, name);
}

/* ---- Naming a batch of groups, distinctly from all others ---- */

#define BATCH_CAPACITY 256

/* The groups that need a new text, then those that a captioning server has named before, then the
 * conflicting ones, which already have one of the new texts. */
struct batch {
    struct naming *naming;
    size_t n_due;
    size_t n_settled; /* the end of the second part */
    size_t n;
    size_t groups[BATCH_CAPACITY]; /* indices into the states */
    struct ica_member_sample samples[BATCH_CAPACITY];
    struct ica_description descriptions[BATCH_CAPACITY]; /* an empty one changes nothing */
    struct ica_group_text texts[BATCH_CAPACITY];
    const char *captions[BATCH_CAPACITY]; /* what need not be asked again, or NULL */
    char caption_texts[BATCH_CAPACITY][ICA_MAX_DESCRIPTION];
};

/* Whether the group is to get a text of this origin. */
static bool is_due(const struct ica_group_state *group, enum ica_text_origin origin)
{
    return group->is_outdated || (origin == ICA_TEXT_FINAL && group->origin == ICA_TEXT_QUICK);
}

static struct ica_group_state *group_at(const struct batch *batch, size_t i)
{
    return &batch->naming->states.groups[batch->groups[i]];
}

static void add_to_batch(struct batch *batch, size_t group)
{
    batch->groups[batch->n] = group;
    batch->samples[batch->n] = group_at(batch, batch->n)->members;
    batch->n++;
}

/* Whether a server wrote the text, so that it may be sent to one. Other texts have a score, and
 * what tells namesakes apart may be a folder's name, as may an event's title. */
static bool is_caption(const struct naming *naming, const struct ica_description *description)
{
    return naming->run.has_captioner && !naming->titles && *description->text &&
           description->score == 0 && !*description->note && !strpbrk(description->text, ",(");
}

/* Add the groups that a server has named before. The prompt lists their names, and a new group may
 * be merged into one. */
static void add_settled_groups(struct batch *batch)
{
    const struct naming *naming = batch->naming;
    for (size_t g = 0; g < naming->states.n && batch->n < BATCH_CAPACITY - MAX_BATCH; g++) {
        const struct ica_group_state *group = &naming->states.groups[g];
        if (group->origin == ICA_TEXT_FINAL && !group->is_outdated &&
            is_caption(naming, &group->description)) {
            add_to_batch(batch, g);
        }
    }
    batch->n_settled = batch->n;
}

static enum ica_status describe_batch(struct batch *batch, struct ica_error *err)
{
    for (size_t i = 0; i < batch->n; i++) {
        const struct ica_description *known =
            i < batch->n_due ? &batch->descriptions[i] : &group_at(batch, i)->description;
        if (is_caption(batch->naming, known)) {
            batch->captions[i] = memcpy(batch->caption_texts[i], known->text, sizeof known->text);
        }
    }
    batch->naming->run.captions = batch->captions;
    memset(batch->descriptions, 0, sizeof batch->descriptions);
    enum ica_status status = describe_by_samples(&batch->naming->run, batch->samples, batch->n,
                                                 batch->descriptions, err);
    if (status || !batch->naming->titles) {
        return status;
    }
    int64_t ids[BATCH_CAPACITY];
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

static bool is_in_batch(const struct batch *batch, size_t group)
{
    size_t i = 0;
    while (i < batch->n && batch->groups[i] != group) {
        i++;
    }
    return i < batch->n;
}

static enum ica_status add_conflicting_groups(struct batch *batch, struct ica_error *err)
{
    const struct naming *naming = batch->naming;
    enum ica_status status = ICA_OK;
    for (size_t g = 0; g < naming->states.n && batch->n < BATCH_CAPACITY && !status; g++) {
        struct ica_group_state *group = &naming->states.groups[g];
        if (!is_due(group, naming->origin) && !is_in_batch(batch, g) &&
            clashes_with_new_text(batch, group->description.text)) {
            status = ica_group_state_sample(group, naming->run.collections, naming->run.id,
                                            naming->grouping, err);
            add_to_batch(batch, g);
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
        if (i < batch->n_settled || has_permanent_text(other) ||
            !clashes_with_new_text(batch, other->description.text)) {
            batch->descriptions[i].text[0] = 0;
        } else if (last_membership_edit > 0) {
            other->decision = last_membership_edit;
            other->is_unedited = false;
        }
    }
}

/* A run gives groups the same text only if it has merged them. Here a due group joins one that was
 * named before, or else the first of them. Afterwards it has no text. */
static enum ica_status merge_namesakes(struct batch *batch, struct ica_error *err)
{
    const struct naming *naming = batch->naming;
    struct ica_group_merge merges[MAX_BATCH];
    size_t places[MAX_BATCH];
    size_t n = 0;
    for (size_t i = 0; i < batch->n_due; i++) {
        const char *text = batch->descriptions[i].text;
        for (size_t k = 0; k < batch->n - batch->n_due + i && *text; k++) {
            size_t other = (batch->n_due + k) % batch->n;
            if (strcmp(batch->descriptions[other].text, text) == 0) {
                merges[n] = (struct ica_group_merge){.from = group_at(batch, i)->id,
                                                     .into = group_at(batch, other)->id};
                places[n++] = i;
                break;
            }
        }
    }
    enum ica_status status = n > 0 ? ica_groups_merge(naming->run.collections, naming->run.id,
                                                      naming->grouping, merges, n, err)
                                   : ICA_OK;
    for (size_t i = 0; i < n; i++) {
        if (merges[i].is_done) {
            batch->descriptions[places[i]].text[0] = 0;
            group_at(batch, places[i])->description.text[0] = 0;
        }
    }
    return status;
}

/* As a last resort, append a number to new texts that repeat an existing one. */
static enum ica_status number_repeats(struct batch *batch, struct ica_error *err)
{
    const struct naming *naming = batch->naming;
    size_t n_old = naming->states.n;
    struct ica_description *all = ica_array_new(n_old + batch->n, sizeof *all);
    if (!all) {
        return ica_error_nomem(err, "the descriptions");
    }
    for (size_t g = 0; g < n_old; g++) {
        if (!is_due(&naming->states.groups[g], naming->origin)) {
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
    const struct naming *naming = batch->naming;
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

/* Describe the `n` groups with the indices `which` in `naming->states`, up to MAX_BATCH, and put
 * their texts into the store and the states. Where a text is that of another group, both are
 * described side by side, and the other one may get a new text too. */
static enum ica_status name_batch(struct naming *naming, const size_t which[], size_t n,
                                  struct ica_error *err)
{
    struct batch *batch = calloc(1, sizeof *batch);
    if (!batch) {
        return ica_error_nomem(err, "the descriptions");
    }
    batch->naming = naming;
    batch->n_due = n;
    for (size_t i = 0; i < n; i++) {
        add_to_batch(batch, which[i]);
    }
    add_settled_groups(batch);
    enum ica_status status = describe_batch(batch, err);
    status = status ? status : add_conflicting_groups(batch, err);
    if (!status && batch->n > batch->n_settled) {
        status = describe_batch(batch, err);
    }
    if (!status && naming->run.may_merge && !naming->titles) {
        status = merge_namesakes(batch, err);
    }
    keep_conflicting_texts(batch);
    status = status ? status : number_repeats(batch, err);
    status = status ? status : store_texts(batch, err);
    free(batch);
    return status;
}

/* ---- Passes ---- */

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

static enum ica_status load_titles(struct naming *naming, struct ica_error *err)
{
    const struct sample_run *run = &naming->run;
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

static enum ica_status name_due_groups(struct pass *pass, struct naming *naming,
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
        if (is_due(&naming->states.groups[g], pass->origin)) {
            due[pass->n_due++] = g;
        }
    }
    while (pass->n_done < pass->n_due && !status) {
        size_t n = ica_size_min(FIRST_BATCH + pass->n_done, MAX_BATCH);
        n = ica_size_min(n, pass->n_due - pass->n_done);
        status = name_batch(naming, due + pass->n_done, n, err);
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

static enum ica_status name_groups_of(struct pass *pass, struct naming *naming,
                                      struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(pass->collections);
    struct ica_grouping_options *options = &naming->run.options;
    struct ica_describer_choice describer = {0};
    enum ica_status status = ica_grouping_settings_read(ica_buffer_text(&naming->states.settings),
                                                        &config->grouping, options, err);
    bool has_categories = ica_grouping_is_by_category(ica_buffer_text(&naming->states.settings));
    /* Categories have fixed texts. A group that a user adds to them is named by its subject. */
    options->by[0] = options->into[0] = 0;
    if (status || strcmp(options->describer, ICA_NO_DESCRIBER) == 0) {
        return status;
    }
    /* This process may lack the grouping's describer: the quick one stands in. */
    bool is_missing = ica_engine_find_describer(config->engine, &config->engine->embedder->model,
                                                options->describer, &describer, NULL) != ICA_OK;
    bool is_slow = ica_describer_needs_files(describer);
    if (pass->origin == ICA_TEXT_FINAL) {
        naming->run.has_captioner = describer.kind == ICA_DESCRIBER_CAPTIONS;
        naming->run.may_merge = naming->run.has_captioner && !has_categories;
        return is_slow ? name_due_groups(pass, naming, err) : ICA_OK;
    }
    if (is_missing || is_slow) {
        options->describer = ICA_CONCEPTS_DESCRIBER;
        options->effort = ICA_EFFORT_QUICK;
    }
    status = name_due_groups(pass, naming, err);
    pass->can_refine |= is_slow && has_quick_texts(&naming->states);
    return status;
}

static enum ica_status name_grouping(struct pass *pass, int64_t grouping, struct ica_error *err)
{
    const struct ica_monitor monitor = {.step = step, .context = pass};
    struct naming naming = {
        .run = {.collections = pass->collections, .id = pass->id, .monitor = &monitor},
        .origin = pass->origin,
        .grouping = grouping,
    };
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(pass->collections, pass->id, &queries, err);
    status = status ? status
                    : ica_group_states_load(&naming.states, queries, grouping, &pass->before, err);
    /* Events have to be found again after a date or a place was corrected. */
    pass->can_refine |= !status &&
                        ica_grouping_is_by_event(ica_buffer_text(&naming.states.settings)) &&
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
    return status || pass->before.n > 0
               ? status
               : ica_brand_names_add(pass->collections, pass->id, NULL, err);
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
