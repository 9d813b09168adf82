/* SPDX-License-Identifier: Apache-2.0 */
/* Brings a grouping up to date with its collection, from scratch or incrementally (growth). A
 * review regroups it after the collection has grown or SigLIP has embedded more of it. A group's
 * text is its generated name. */
#include "application/collections/update/grouping_update.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/collections/collection_run.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/lookups.h"
#include "application/collections/optimistic_change.h"
#include "application/collections/update/grouping_steps.h"
#include "application/sorting/categories.h"
#include "base/log.h"
#include "base/memory.h"
#include "domain/events/capture.h"
#include "domain/stages.h"

/* Growth is less accurate than regrouping, so a review is due once it has placed a twentieth of the
 * images; or half, if the groups then need new captions. A fixed share keeps the amortised cost per
 * image constant. A handful of photos never rearranges a small collection. */
#define GROWN_PARTS           20
#define CAPTIONED_GROWN_PARTS 2
#define MIN_GROWN             32

/* One is also due after SigLIP has embedded another quarter of the collection, or at the end of the
 * pass another twentieth. */
#define REVIEW_PARTS      4
#define LAST_REVIEW_PARTS 20

#define MAX_SIDE_BY_SIDE 10000 /* images of a collection that is regrouped while others are */

struct update {
    struct ica_collections *collections;  /* clustering uses the grouping's own model */
    struct ica_collections *for_learning; /* the classifier always uses the engine's model */
    struct ica_snapshot *snapshot;
    size_t grouping; /* index in the snapshot */
    const struct ica_monitor *monitor;
    struct ica_grouping out;
    int64_t next_group;
    bool is_described;           /* the clustering run also writes the texts */
    enum ica_text_origin origin; /* how the stored group names were made */
    bool is_final;               /* no slower describer will replace them */
    bool is_review; /* an automatic regrouping, after growth or more SigLIP embeddings */
    bool is_growth; /* the groups are found again with the same settings */
    bool is_by_category;
    bool follows_siglip; /* more SigLIP embeddings would improve the groups */
    bool is_by_subject;  /* `auto`, with a model that can be compared with names */
    size_t n_reviewed;   /* images that the background pass has embedded, if this is its review */
    const struct ica_queue_progress *progress; /* the state of the background pass, or NULL */
    struct ica_category_levels categories;     /* only their names */
    struct ica_edited_groups edited;
    bool drops_themes;
    int32_t *labels;                    /* owned, per row of the run: the cluster, or ICA_NOISE */
    int64_t *ids;                       /* owned, per label */
    struct ica_assignment *assignments; /* owned */
    struct ica_group_text *texts;       /* owned */
};

int64_t ica_captures_stamp(const struct ica_snapshot_images *images)
{
    uint64_t hash = 0;
    for (size_t i = 0; i < images->n; i++) {
        const struct ica_capture capture = ica_capture_of(&images->items[i].info);
        const uint64_t values[] = {
            (uint64_t)images->items[i].number,
            (uint64_t)capture.clock_s + capture.precision,
            (uint64_t)capture.offset_s,
            ica_capture_hash(images->items[i].path), /* its folder may be an album */
            (uint64_t)(int64_t)(capture.position.latitude * 1e6),
            (uint64_t)(int64_t)(capture.position.longitude * 1e6),
            capture.camera + capture.is_secondhand,
        };
        for (size_t k = 0; k < ICA_ARRAY_LEN(values) && images->items[i].is_embedded; k++) {
            hash = ica_stamp_mix(hash, values[k]);
        }
    }
    return (int64_t)(hash >> 1 | 1);
}

/* The grouping to inherit group ids from: this one or, if it has no groups yet, the first that has.
 * Decisions about those groups then apply here too. */
static const struct ica_grouping *find_predecessor(const struct update *update)
{
    const struct ica_snapshot_groupings *groupings = update->snapshot->groupings;
    const struct ica_grouping *older = &groupings->items[update->grouping];
    for (size_t i = 0; i < groupings->n && older->n_assignments == 0; i++) {
        older = &groupings->items[i];
    }
    return older;
}

/* The group in which each row of the run was before. */
static void find_old_groups(const struct update *update, const struct ica_collection_run *run,
                            int64_t groups[])
{
    const struct ica_grouping *older = find_predecessor(update);
    size_t next = 0;
    for (size_t i = 0; i < run->n; i++) {
        int64_t number = run->images[i]->number;
        while (next < older->n_assignments && older->assignments[next].image < number) {
            next++;
        }
        bool is_known = next < older->n_assignments && older->assignments[next].image == number;
        groups[i] = is_known ? older->assignments[next].group : ICA_NO_CLUSTER;
    }
}

static int64_t group_of_row(const struct update *update, size_t row)
{
    return update->labels[row] != ICA_NOISE ? update->ids[update->labels[row]]
           : update->edited.kept            ? update->edited.kept[row]
                                            : ICA_NO_CLUSTER;
}

/* A category that has lost its images keeps its text and so its id, as do groups that users made.
 * In a review, the groups that were kept keep their texts. */
static void keep_other_texts(struct update *update, size_t n_clusters)
{
    const struct ica_grouping *old = &update->snapshot->groupings->items[update->grouping];
    for (size_t i = 0; i < old->n_texts; i++) {
        int64_t id = old->texts[i].group;
        size_t c = 0;
        while (c < n_clusters && update->ids[c] != id) {
            c++;
        }
        if (c == n_clusters &&
            (update->is_by_category || (update->edited.is_kept && update->edited.is_kept[id]))) {
            update->texts[update->out.n_texts++] = old->texts[i];
        }
    }
}

/* A category without images has a text too, so that it can take examples. */
static void add_empty_categories(struct update *update)
{
    const struct ica_grouping *old = &update->snapshot->groupings->items[update->grouping];
    const struct ica_categories *categories = &update->categories.items[0];
    for (size_t c = 0; update->categories.n == 1 && c < categories->n; c++) {
        const char *name = categories->items[c].name;
        if (*name && ica_category_find(&update->out, name) == ICA_NO_CLUSTER) {
            int64_t id = ica_category_find(old, name);
            update->texts[update->out.n_texts++] = (struct ica_group_text){
                .group = id == ICA_NO_CLUSTER ? update->next_group++ : id, .text = name};
        }
    }
}

/* A missing or unreadable file finds its place in an edited group again when it is back. */
static void keep_absent_members(struct update *update, const struct ica_collection_run *run)
{
    const struct ica_grouping *old = update->edited.found;
    for (size_t i = 0, row = 0; update->edited.n > 0 && i < old->n_assignments; i++) {
        const struct ica_assignment *place = &old->assignments[i];
        while (row < run->n && run->images[row]->number < place->image) {
            row++;
        }
        if ((row == run->n || run->images[row]->number != place->image) && place->group >= 0 &&
            update->edited.is_edited[place->group]) {
            update->assignments[update->out.n_assignments++] = *place;
        }
    }
}

static bool has_rows(const struct update *update, const struct ica_cluster *cluster)
{
    bool has_any = false;
    for (size_t m = 0; m < cluster->n_members && !has_any; m++) {
        has_any = update->labels[cluster->members[m]] != ICA_NOISE;
    }
    return has_any;
}

/* Images that the strategy leaves unclustered get no group. */
static void convert_result(struct update *update, const struct ica_collection_run *run,
                           const struct ica_result *result)
{
    struct ica_grouping *out = &update->out;
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        const struct ica_cluster *cluster = &result->clustering.clusters[c];
        for (size_t m = 0; m < cluster->n_members; m++) {
            update->assignments[out->n_assignments++] =
                (struct ica_assignment){.image = run->images[cluster->members[m]]->number,
                                        .group = group_of_row(update, cluster->members[m]),
                                        .position = (uint32_t)m};
        }
        if (has_rows(update, cluster) && update->is_described) {
            const struct ica_description *description = &result->descriptions[c];
            struct ica_group_text *text = &update->texts[out->n_texts++];
            *text =
                (struct ica_group_text){.group = update->ids[c],
                                        .text = description->text,
                                        .theme = update->drops_themes ? NULL : description->theme,
                                        .score = description->score,
                                        .is_broad = description->is_broad,
                                        .origin = update->origin};
            if (update->is_final && *description->label) {
                text->origin = ICA_TEXT_SORTED;
                memcpy(text->label, description->label, sizeof text->label);
            }
        }
    }
    if ((update->is_by_category && update->is_growth) || update->is_review) {
        keep_other_texts(update, result->clustering.n_clusters);
    }
    out->texts = update->texts;
    add_empty_categories(update);
    keep_absent_members(update, run);
    qsort(update->assignments, out->n_assignments, sizeof *update->assignments,
          ica_assignment_compare);
    qsort(update->texts, out->n_texts, sizeof *update->texts, ica_group_text_compare);
    out->assignments = update->assignments;
}

/* Whether one of the levels is the default's groups, whose names change as the collection does. */
static bool divides_subjects(const struct ica_category_levels *levels)
{
    return levels->n > 1 && (levels->items[0].n == 1 || levels->items[1].n == 1);
}

/* A category keeps the id that its text has had, whichever images it has now. A part of a subject
 * that has a new text keeps the id that its members lead to, which `update->ids` has. */
static enum ica_status identify_categories(struct update *update, const struct ica_result *result,
                                           struct ica_error *err)
{
    const struct ica_grouping *old = &update->snapshot->groupings->items[update->grouping];
    int64_t first_new = update->next_group = update->snapshot->collection.next_group;
    bool follows_members = update->is_growth && divides_subjects(&update->categories);
    bool *is_taken = ica_array_new((size_t)first_new + 1, sizeof *is_taken);
    if (!is_taken) {
        return ica_error_nomem(err, "a grouping");
    }
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        int64_t id = ica_category_find(old, result->descriptions[c].text);
        is_taken[id == ICA_NO_CLUSTER ? first_new : id] = true;
    }
    for (size_t c = 0; c < result->clustering.n_clusters; c++) {
        int64_t id = ica_category_find(old, result->descriptions[c].text);
        if (id != ICA_NO_CLUSTER) {
            update->ids[c] = id;
        } else if (!follows_members || update->ids[c] >= first_new || is_taken[update->ids[c]]) {
            update->ids[c] = update->next_group++;
        }
    }
    free(is_taken);
    return ICA_OK;
}

/* Clusters that edited groups have emptied would use up ids at every update. */
static void close_id_gaps(struct update *update, const struct ica_clustering *clustering)
{
    int64_t first = update->next_group = update->snapshot->collection.next_group;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        if (update->ids[c] >= first) {
            update->ids[c] =
                has_rows(update, &clustering->clusters[c]) ? update->next_group++ : ICA_NO_CLUSTER;
        }
    }
}

/* Give the clusters ids, reusing those of the old groups that they continue. */
static enum ica_status assign_group_ids(struct update *update, const struct ica_collection_run *run,
                                        const struct ica_result *result, struct ica_error *err)
{
    size_t n_clusters = result->clustering.n_clusters;
    int64_t *old_ids = ica_array_new(run->n, sizeof *old_ids);
    int32_t *labels = update->labels = ica_array_new(run->n, sizeof *labels);
    enum ica_status status = old_ids && labels ? ICA_OK : ica_error_nomem(err, "a grouping");
    for (size_t i = 0; i < run->n && !status; i++) {
        int32_t cluster = result->clustering.memberships[i].cluster;
        labels[i] = result->clustering.clusters[cluster].unclustered ? ICA_NOISE : cluster;
    }
    if (!status) {
        find_old_groups(update, run, old_ids);
    }
    if (!status && update->edited.n > 0 && !update->is_by_category) {
        status = ica_edited_groups_keep(&update->edited, run, old_ids, labels, n_clusters, err);
    }
    if (!status) {
        update->ids = ica_array_new(n_clusters, sizeof *update->ids);
        status = update->ids ? ica_cluster_ids_carry_over(old_ids, labels, run->n, n_clusters,
                                                          &update->next_group, update->ids, err)
                             : ica_error_nomem(err, "a grouping");
    }
    if (!status && update->is_by_category) {
        status = identify_categories(update, result, err);
    } else if (!status && update->edited.n > 0) {
        close_id_gaps(update, &result->clustering);
    }
    free(old_ids);
    return status;
}

/* Groups are stored at once, and a describer that needs pixels names them afterwards. Only `auto`
 * waits for SigLIP, which has a say in its groups: they must not change a minute later. */
static enum ica_status choose_describer(struct update *update, const struct ica_engine *engine,
                                        struct ica_grouping_options *options, struct ica_error *err)
{
    struct ica_describer_choice describer = {0};
    const struct ica_vocabulary *vocabulary = NULL;
    char model[ICA_MAX_MODEL_NAME];
    enum ica_status status = ica_engine_settle_options(engine, options, &describer, err);
    if (update->is_by_category) {
        update->is_described = true;
        update->origin = ICA_TEXT_FIXED;
        return status ? status : ica_category_names_read(&update->categories, engine, options, err);
    }
    if (!status && engine->vocabulary) {
        status = ica_vocabulary_get(engine->vocabulary, &vocabulary, err);
    }
    bool is_auto = options->clustering.strategy == ICA_STRATEGY_AUTO;
    bool is_slow = ica_describer_needs_files(describer);
    bool is_siglip = vocabulary && ica_vocabulary_fits(vocabulary, &engine->embedder->model);
    ica_grouping_settings_model(update->out.settings, model);
    bool is_default = vocabulary && !*model &&
                      ica_weight_rows_fit(&vocabulary->projection, &engine->embedder->model);
    update->is_by_subject = is_auto && (is_default || is_siglip);
    /* Any other grouping-specific model only finds the groups: naming/group_names.h describes them
     * like those of any other grouping, unless their describer needs that model's text encoder. */
    update->is_described = !*model || (is_siglip && is_auto) ||
                           strcmp(options->describer, ICA_ZERO_SHOT_DESCRIBER) == 0;
    update->is_final = !is_slow || (is_auto && describer.kind == ICA_DESCRIBER_CASCADE);
    update->follows_siglip = is_auto && !*model && update->is_final;
    update->origin =
        update->is_final && (is_slow || (is_siglip && is_auto)) ? ICA_TEXT_FINAL : ICA_TEXT_QUICK;
    if (!update->is_described || !update->is_final) {
        options->describer = update->is_described ? ICA_CONCEPTS_DESCRIBER : ICA_NO_DESCRIBER;
        options->effort = update->is_described && is_auto ? options->effort : ICA_EFFORT_QUICK;
    }
    return status;
}

static enum ica_status revise(struct update *update, struct ica_error *err)
{
    struct ica_class_sorting sorting = {update->for_learning,
                                        update->snapshot,
                                        update->grouping,
                                        update->monitor,
                                        update->out,
                                        update->next_group,
                                        .is_edited = update->edited.is_edited};
    sorting.out.categories.stamp = ica_images_stamp(update->snapshot->images);
    return ica_classes_sort(&sorting, err);
}

static enum ica_status store_result(struct update *update, const struct ica_collection_run *run,
                                    const struct ica_result *result, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    size_t max_texts =
        result->clustering.n_clusters + update->out.n_texts + update->categories.items[0].n;
    size_t max_assignments = run->n + update->out.n_assignments;
    update->out.n_assignments = update->out.n_drafts = 0;
    update->out.answers_stamp = 0;
    update->out.is_due = false;
    update->out.captures_stamp = ica_grouping_is_by_event(update->out.settings)
                                     ? ica_captures_stamp(update->snapshot->images)
                                     : 0;
    size_t n_seen = update->n_reviewed > run->n_siglip ? update->n_reviewed : run->n_siglip;
    if (update->follows_siglip) {
        update->out.n_reviewed = n_seen > 0 ? (int64_t)n_seen : 1;
    }
    if (update->is_by_category) {
        update->out.categories.n_reviewed = (uint32_t)n_seen;
    }
    if (run->n > 0 || !update->is_by_category) { /* categories outlast an empty collection */
        update->out.n_texts = 0;
    }
    if (run->n > 0) {
        update->assignments = ica_array_new(max_assignments, sizeof *update->assignments);
        update->texts = ica_array_new(max_texts, sizeof *update->texts);
        status = update->assignments && update->texts ? assign_group_ids(update, run, result, err)
                                                      : ica_error_nomem(err, "a grouping");
    }
    if (!status && run->n > 0) {
        convert_result(update, run, result);
        update->out.reason = result->reason;
    }
    return status                   ? status
           : update->is_by_category ? revise(update, err)
                                    : ica_grouping_put(update->collections, update->snapshot,
                                                       &update->out, update->next_group, err);
}

static enum ica_status add_new_images(const struct update *update, struct ica_error *err)
{
    return ica_grouping_grow(update->collections, update->snapshot, update->grouping,
                             update->monitor, err);
}

/* The new images, plus those that growth has put into groups; 0 if none is new. */
static size_t count_grown(const struct ica_snapshot *snapshot, const struct ica_grouping *grouping)
{
    const struct ica_snapshot_images *images = snapshot->images;
    size_t n_new = 0;
    size_t n_placed = 0;
    for (size_t i = 0; i < images->n; i++) {
        const struct ica_assignment *old =
            ica_grouping_find_assignment(grouping, images->numbers[i]);
        n_new += !old && images->items[i].is_embedded;
        n_placed += old && old->group != ICA_NO_CLUSTER && old->position == ICA_LAST_POSITION;
    }
    return n_new > 0 ? n_new + n_placed : 0;
}

/* Group all embedded images from scratch. */
static enum ica_status group_all(struct update *update, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(update->collections);
    struct ica_grouping_options options;
    struct ica_collection_run run = {0};
    struct ica_result result = {0};
    enum ica_status status =
        ica_grouping_settings_read(update->out.settings, &config->grouping, &options, err);
    options.clustering.duplicate_threshold = 0; /* duplicates do not depend on the grouping */
    status = status ? status : choose_describer(update, config->engine, &options, err);
    if (!status && update->n_reviewed > 0 && !update->is_by_category &&
        (options.effort == ICA_EFFORT_QUICK || ica_grouping_lacks_keys(&update->out))) {
        update->out.n_reviewed = (int64_t)update->n_reviewed; /* the groups stay as they are */
        return ica_grouping_put(update->collections, update->snapshot, &update->out,
                                update->next_group, err);
    }
    if (!status) {
        status = ica_grouping_has_own_words(&options)
                     ? ica_collection_run_open_visible(&run, update->collections, update->snapshot,
                                                       SIZE_MAX, update->monitor, err)
                     : ica_collection_run_open(&run, update->collections, update->snapshot, NULL, 0,
                                               true, update->monitor, err);
    }
    if (!status && options.effort != ICA_EFFORT_QUICK) {
        status = ica_collection_run_add_siglip(&run, update->collections, err);
    }
    update->is_growth = !update->out.is_due;
    if (!status && update->is_growth) {
        status = ica_edited_groups_find(&update->edited, update->snapshot, update->grouping, err);
    }
    /* A grouping that a user has arranged neither gains nor loses its themes. */
    if (update->edited.n > 0 && !update->is_by_category && options.themes == ICA_THEMES_AUTO) {
        update->drops_themes = !ica_grouping_has_themes(&update->out);
        options.themes = update->drops_themes ? ICA_THEMES_AUTO : ICA_THEMES_ON;
    }
    if (!status && run.n > 0) {
        status = ica_run_finish(run.run, &options, &result, err);
    }
    status = status ? status : store_result(update, &run, &result, err);
    ica_result_clear(&result);
    ica_collection_run_close(&run);
    return status;
}

/* Jobs run side by side, but memory is sized for one large regrouping. Requests, which have no
 * monitor, do not wait. */
static enum ica_status regroup(struct update *update, struct ica_error *err)
{
    static atomic_flag is_taken = ATOMIC_FLAG_INIT;
    static const struct timespec pause = {.tv_nsec = 100 * 1000000L};
    if (update->snapshot->images->n <= MAX_SIDE_BY_SIDE || !update->monitor) {
        return group_all(update, err);
    }
    while (atomic_flag_test_and_set(&is_taken)) {
        if (!ica_monitor_step(update->monitor, ICA_STAGE_CLUSTERING, 0, 0)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        (void)nanosleep(&pause, NULL);
    }
    enum ica_status status = group_all(update, err);
    atomic_flag_clear(&is_taken);
    return status;
}

/* A process that lacks the grouping's describer or SigLIP would make it worse, so only grows it. */
static bool is_outgrown(struct update *update)
{
    const struct ica_collections_config *config = ica_collections_config(update->collections);
    const struct ica_grouping *grouping = &update->out;
    struct ica_grouping_options options;
    size_t n_grown = count_grown(update->snapshot, grouping);
    bool is_imported = grouping->n_texts > 0 && grouping->texts[0].origin == ICA_TEXT_FIXED;
    if (n_grown < MIN_GROWN || is_imported || ica_grouping_lacks_keys(grouping) ||
        (grouping->n_reviewed > 1 && !ica_engine_has_siglip(config->engine)) ||
        ica_grouping_settings_read(grouping->settings, &config->grouping, &options, NULL) ||
        choose_describer(update, config->engine, &options, NULL)) {
        return false;
    }
    size_t parts = update->is_final ? GROWN_PARTS : CAPTIONED_GROWN_PARTS;
    return update->is_by_subject && n_grown * parts >= update->snapshot->images->n;
}

static enum ica_status sort_into_categories(struct update *update, struct ica_error *err)
{
    bool is_due = update->out.is_due;
    struct ica_error failure = {0};
    update->is_by_category = true;
    if (!is_due && update->n_reviewed == 0 &&
        update->out.categories.stamp == ica_images_stamp(update->snapshot->images)) {
        return ica_classes_have_new_answers(update->snapshot, &update->out) ? revise(update, err)
                                                                            : ICA_OK;
    }
    /* The server is asked once. Later images are sorted like those that it has sorted. */
    bool was_asked = !is_due && update->out.n_drafts > 0 &&
                     ica_grouping_settings_have_own_words(update->out.settings);
    if (ica_grouping_classes_from(update->out.settings) || was_asked) {
        if (update->n_reviewed > 0) {
            update->out.categories.n_reviewed = (uint32_t)update->n_reviewed;
        }
        return revise(update, err);
    }
    enum ica_status status = regroup(update, &failure);
    /* Categories that need a model which this process lacks must not hold up the rest of an
     * update. */
    if (status == ICA_EINVALID && !is_due) {
        ica_log(ICA_LOG_WARNING, "collections", "Grouping %lld was not sorted again: %s",
                (long long)update->out.id, failure.text);
        return ICA_OK;
    }
    return status ? ica_error_set(err, status, "%s", failure.text) : ICA_OK;
}

static bool is_review_due(const struct ica_queue_progress *progress,
                          const struct ica_grouping *grouping)
{
    bool is_by_category = ica_grouping_is_by_category(grouping->settings);
    int64_t n_reviewed = is_by_category ? grouping->categories.n_reviewed : grouping->n_reviewed;
    int64_t parts = progress->done == progress->total ? LAST_REVIEW_PARTS : REVIEW_PARTS;
    return (int64_t)progress->done > n_reviewed && !ica_grouping_is_by_event(grouping->settings) &&
           (is_by_category || n_reviewed > 0) &&
           ((int64_t)progress->done - n_reviewed) * parts >= (int64_t)progress->total;
}

static enum ica_status bring_up_to_date(struct update *update, struct ica_error *err)
{
    const struct ica_grouping *grouping = &update->out;
    /* A client may have replaced the groups since they were chosen for a review. */
    if (update->progress && !is_review_due(update->progress, grouping)) {
        return ICA_OK;
    }
    if (ica_grouping_is_by_category(grouping->settings)) {
        return sort_into_categories(update, err);
    }
    if (!grouping->is_due && !ica_grouping_is_by_event(grouping->settings)) {
        update->is_review = update->n_reviewed > 0 || is_outgrown(update);
        enum ica_status status =
            update->is_review ? regroup(update, err) : add_new_images(update, err);
        if (status == ICA_ENOMEM && update->is_review) {
            (void)add_new_images(update, NULL); /* they can still join the old groups */
        }
        return status;
    }
    bool is_current = !grouping->is_due &&
                      grouping->captures_stamp == ica_captures_stamp(update->snapshot->images);
    return is_current ? ICA_OK : regroup(update, err);
}

static enum ica_status store_vocabulary(const struct update *update, const char *id,
                                        struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(update->collections);
    const struct ica_stored_vocabularies stored = {.store = config->store->derived,
                                                   .collection = id};
    struct ica_grouping_options options;
    /* Invalid settings are reported by the step that needs them. */
    return ica_grouping_settings_read(update->out.settings, &config->grouping, &options, NULL)
               ? ICA_OK
               : ica_user_vocabulary_store(config->engine, &options, stored, update->out.id,
                                           update->monitor, err);
}

/* The model was chosen before the snapshot, so settings that changed in between are a conflict. */
static enum ica_status update_once(struct update update, const char *id, int64_t grouping,
                                   int64_t groupings_revision, struct ica_error *err)
{
    enum ica_status status =
        ica_collections_snapshot(update.collections, id, &update.snapshot, err);
    if (status) {
        return status;
    }
    update.grouping = ica_snapshot_find_grouping(update.snapshot, grouping);
    if (update.snapshot->collection.groupings_revision != groupings_revision) {
        status = ica_error_set(err, ICA_ECONFLICT, "The groups were changed by another client.");
    } else if (update.grouping != SIZE_MAX) { /* else it was removed */
        update.out = update.snapshot->groupings->items[update.grouping];
        update.next_group = update.snapshot->collection.next_group;
        status = store_vocabulary(&update, id, err);
        status = status ? status : bring_up_to_date(&update, err);
    }
    ica_category_levels_clear(&update.categories);
    free(update.labels);
    free(update.ids);
    ica_scratch_clear(&update.edited.memory);
    free(update.assignments);
    free(update.texts);
    ica_snapshot_release(update.snapshot);
    return status;
}

static enum ica_status update_grouping(struct ica_collections *collections, const char *id,
                                       int64_t grouping, const struct ica_queue_progress *progress,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    enum ica_status status = ICA_ECONFLICT;
    for (int i = 0; i < ICA_GROUPING_ATTEMPTS && status == ICA_ECONFLICT; i++) {
        struct ica_collection before;
        struct ica_collections *with_model = NULL;
        status = ica_collection_read(store, id, &before, err);
        /* A review must not wait for a model to embed all images. */
        if (!status && !progress) {
            status = ica_grouping_model_open(&with_model, collections, id, grouping, monitor, err);
        }
        if (!status) {
            const struct update update = {.collections = with_model ? with_model : collections,
                                          .for_learning = collections,
                                          .monitor = monitor,
                                          .n_reviewed = progress ? progress->done : 0,
                                          .progress = progress};
            status = update_once(update, id, grouping, before.groupings_revision, err);
        }
        ica_collections_close(with_model);
    }
    return status;
}

/* ---- Choosing the groupings to update ---- */

struct selection {
    const struct ica_queue_progress *progress; /* NULL: select events */
    struct ica_number_list ids;
};

static enum ica_status select_grouping(void *context, const struct ica_grouping_summary *summary,
                                       struct ica_error *err)
{
    struct selection *selection = context;
    const struct ica_grouping *grouping = &summary->grouping;
    bool is_wanted = selection->progress ? is_review_due(selection->progress, grouping)
                                         : ica_grouping_is_by_event(grouping->settings);
    return is_wanted && !grouping->is_due ? ica_number_list_add(&selection->ids, grouping->id, err)
                                          : ICA_OK;
}

static enum ica_status select_groupings(struct ica_collections *collections, const char *id,
                                        struct selection *selection, struct ica_error *err)
{
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : queries->ops->groupings(queries, select_grouping, selection, err);
    ica_collection_queries_close(queries);
    return status;
}

static enum ica_status update_selected(struct ica_collections *collections, const char *id,
                                       const struct ica_queue_progress *progress,
                                       const struct ica_monitor *monitor, struct ica_error *err)
{
    struct selection selection = {.progress = progress};
    enum ica_status status = select_groupings(collections, id, &selection, err);
    for (size_t i = 0; i < selection.ids.n && !status; i++) {
        status = update_grouping(collections, id, selection.ids.items[i], progress, monitor, err);
    }
    free(selection.ids.items);
    return status;
}

enum ica_status ica_groupings_follow_edit(struct ica_collections *collections, const char *id,
                                          struct ica_error *err)
{
    return update_selected(collections, id, NULL, NULL, err);
}

struct ica_embedder *ica_review_embedder(const struct ica_collections *collections)
{
    const struct ica_collections_config *config = ica_collections_config(collections);
    return config->background && config->engine->models
               ? ica_model_set_embedder(config->engine->models, ICA_SIGLIP_MODEL)
               : NULL;
}

/* Leaves `out` as it is if no background pass runs SigLIP. */
static enum ica_status read_progress(struct ica_collections *collections, const char *id,
                                     struct ica_queue_progress *out, struct ica_error *err)
{
    struct ica_embedding_queue *queue = ica_collections_config(collections)->store->queue;
    const struct ica_embedder *siglip = ica_review_embedder(collections);
    return siglip ? queue->ops->progress(queue, &siglip->model, id, out, err) : ICA_OK;
}

enum ica_status ica_groupings_need_review(struct ica_collections *collections, const char *id,
                                          bool only_at_end, bool *is_due, struct ica_error *err)
{
    struct ica_queue_progress progress = {0};
    struct selection selection = {.progress = &progress};
    enum ica_status status = read_progress(collections, id, &progress, err);
    if (!status && (!only_at_end || progress.done == progress.total)) {
        status = select_groupings(collections, id, &selection, err);
    }
    *is_due = selection.ids.n > 0;
    free(selection.ids.items);
    return status;
}

enum ica_status ica_grouping_update(struct ica_collections *collections, const char *id,
                                    int64_t grouping, const struct ica_monitor *monitor,
                                    struct ica_error *err)
{
    struct ica_queue_progress progress = {0};
    enum ica_status status = update_grouping(collections, id, grouping, NULL, monitor, err);
    status = status ? status : read_progress(collections, id, &progress, err);
    if (status || progress.done == 0) {
        return status;
    }
    status = update_selected(collections, id, &progress, monitor, err);
    return status == ICA_ECONFLICT ? ICA_OK
                                   : status; /* a review gives way to edits, and stays due */
}
