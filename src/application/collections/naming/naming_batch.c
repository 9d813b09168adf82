/* SPDX-License-Identifier: Apache-2.0 */
/* Generates new names (texts) for a batch of groups from samples of their members, and keeps them
 * distinct from those of the other groups. The survey is the list of all groups. */
#include "application/collections/naming/naming_batch.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_run.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/description/distinct_texts.h"
#include "domain/events/albums.h"
#include "domain/events/title.h"

/* ---- Sample run ---- */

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

static enum ica_status finish(const struct ica_sample_run *self,
                              const struct ica_collection_run *run, const struct images *images,
                              size_t n_samples, struct ica_description out[], struct ica_error *err)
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
        status = finish(self, &run, &images, n, out, err);
    }
    ica_collection_run_close(&run);
    ica_snapshot_release(snapshot);
    free(images.numbers);
    free(images.samples);
    return status;
}

/* ---- Event titles ---- */

struct member {
    int64_t group;
    struct ica_capture capture;
    char *path; /* owned */
};

struct member_list {
    struct member *items;
    size_t n;
    size_t capacity;
};

struct ica_event_titles {
    size_t n;
    int64_t *groups;              /* per row, ascending */
    struct ica_capture *captures; /* per row */
    size_t *rows;                 /* 0, 1, 2, ...; each group's members are a slice of this */
    struct ica_title_context context;
    struct ica_scratch memory;
};

static enum ica_status add_member(void *context, const struct ica_collection_image *image,
                                  const struct ica_assignment *assignment, struct ica_error *err)
{
    struct member_list *list = context;
    if (!ica_array_reserve((void **)&list->items, &list->capacity, list->n + 1, SIZE_MAX,
                           sizeof *list->items)) {
        return ica_error_nomem(err, "the titles");
    }
    list->items[list->n++] = (struct member){assignment->group, ica_capture_of(&image->info),
                                             ica_text_copy(image->path)};
    return list->items[list->n - 1].path ? ICA_OK : ica_error_nomem(err, "the titles");
}

static int compare_members(const void *left, const void *right)
{
    const struct member *a = left;
    const struct member *b = right;
    return a->group != b->group ? ica_number_compare(&a->group, &b->group)
                                : ica_capture_compare(&a->capture, &b->capture);
}

static enum ica_status index_members(struct ica_event_titles *titles, struct member_list *list,
                                     enum ica_language language, struct ica_error *err)
{
    titles->groups = ica_scratch_array(&titles->memory, list->n, sizeof *titles->groups);
    titles->captures = ica_scratch_array(&titles->memory, list->n, sizeof *titles->captures);
    titles->rows = ica_scratch_array(&titles->memory, list->n, sizeof *titles->rows);
    const char **paths = ica_scratch_array(&titles->memory, list->n, sizeof *paths);
    if (titles->memory.failed) {
        return ica_error_nomem(err, "the titles");
    }
    if (list->n > 0) {
        qsort(list->items, list->n, sizeof *list->items, compare_members);
    }
    for (titles->n = 0; titles->n < list->n; titles->n++) {
        titles->groups[titles->n] = list->items[titles->n].group;
        titles->captures[titles->n] = list->items[titles->n].capture;
        titles->rows[titles->n] = titles->n;
        paths[titles->n] = list->items[titles->n].path;
    }
    enum ica_status status =
        ica_albums_find(titles->captures, paths, titles->n, &titles->memory, err);
    return status ? status
                  : ica_title_context_init(&titles->context, titles->captures, titles->n, language,
                                           err);
}

enum ica_status ica_event_titles_load(struct ica_event_titles **out,
                                      struct ica_collections *collections, const char *id,
                                      int64_t grouping, enum ica_language language,
                                      struct ica_error *err)
{
    const struct ica_image_query all = {.grouping = grouping, .limit = ICA_MAX_COLLECTION_IMAGES};
    struct ica_collection_queries *queries = NULL;
    struct member_list list = {0};
    *out = calloc(1, sizeof **out);
    if (!*out) {
        return ica_error_nomem(err, "the titles");
    }
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->images(queries, &all, add_member, &list, err);
    ica_collection_queries_close(queries);
    status = status ? status : index_members(*out, &list, language, err);
    for (size_t i = 0; i < list.n; i++) {
        free(list.items[i].path);
    }
    free(list.items);
    return status;
}

static size_t count_below(const struct ica_event_titles *titles, int64_t group)
{
    size_t low = 0;
    for (size_t high = titles->n; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (titles->groups[middle] < group) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The event has no members if the group has gone since the survey. */
static struct ica_cluster event_of(const struct ica_event_titles *titles, int64_t group)
{
    size_t first = count_below(titles, group);
    return (struct ica_cluster){.members = titles->rows + first,
                                .n_members = count_below(titles, group + 1) - first};
}

void ica_event_titles_check(const struct ica_event_titles *titles, struct ica_group_survey *survey)
{
    for (size_t g = 0; g < survey->n; g++) {
        struct ica_surveyed_group *group = &survey->groups[g];
        struct ica_cluster event = event_of(titles, group->id);
        struct ica_period period;
        if (group->members.n > 0 && group->origin != ICA_TEXT_FIXED &&
            ica_period_find(titles->captures, event.members, event.n_members, &period)) {
            group->is_outdated |=
                !ica_title_has_period(group->description.text, &period, titles->context.language);
        }
    }
}

/* Turn the descriptions of the `n` groups with these ids into titles. Fails with ICA_ENOMEM. */
static enum ica_status write_event_titles(const struct ica_event_titles *titles,
                                          const int64_t groups[], size_t n,
                                          struct ica_description descriptions[],
                                          struct ica_error *err)
{
    struct ica_cluster *events = ica_array_new(n, sizeof *events);
    if (!events) {
        return ica_error_nomem(err, "the titles");
    }
    for (size_t i = 0; i < n; i++) {
        events[i] = event_of(titles, groups[i]);
    }
    enum ica_status status = ica_titles_write(&titles->context, events, n, descriptions, err);
    free(events);
    return status;
}

void ica_event_titles_free(struct ica_event_titles *titles)
{
    if (titles) {
        ica_title_context_clear(&titles->context);
        ica_scratch_clear(&titles->memory);
        free(titles);
    }
}

/* ---- The batch ---- */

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
    enum ica_status status = describe_by_samples(&batch->naming->run, batch->samples, batch->n,
                                                 batch->descriptions, err);
    if (status || !batch->naming->titles) {
        return status;
    }
    int64_t ids[CAPACITY];
    for (size_t i = 0; i < batch->n; i++) {
        ids[i] = group_at(batch, i)->id;
    }
    return write_event_titles(batch->naming->titles, ids, batch->n, batch->descriptions, err);
}

static bool clashes_with_new_text(const struct batch *batch, const char *text)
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
            clashes_with_new_text(batch, group->description.text)) {
            status = ica_surveyed_group_sample(group, naming->run.collections, naming->run.id,
                                               naming->grouping, err);
            add(batch, g);
        }
    }
    return status;
}

/* A fixed text stays, and so does the final text of a group that nobody has changed. */
static bool has_permanent_text(const struct ica_surveyed_group *group)
{
    return group->origin == ICA_TEXT_FIXED ||
           (group->origin != ICA_TEXT_QUICK && group->is_as_found);
}

/* A rival keeps its text unless a group being named still needs it. The rival's new text is then
 * tied to the last merge, split or move, so that undo restores the old one. */
static void preserve_rival_texts(struct batch *batch)
{
    int64_t last_gathering = batch->naming->survey.last_gathering;
    for (size_t i = batch->n_due; i < batch->n; i++) {
        struct ica_surveyed_group *rival = group_at(batch, i);
        if (has_permanent_text(rival) || !clashes_with_new_text(batch, rival->description.text)) {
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
            .is_broad = group->description.is_broad,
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
        preserve_rival_texts(batch);
    }
    status = status ? status : number_repeats(batch, err);
    status = status ? status : store_texts(batch, err);
    free(batch);
    return status;
}
