/* SPDX-License-Identifier: Apache-2.0 */
/* Updates a collection: syncs its images with their files, then its groupings with its images.
 * After an interruption, the next update resumes the work. */
#include "application/collections/update/collection_update.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/analysis/collection_people.h"
#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/duplicate_sets.h"
#include "application/collections/grouping_settings.h"
#include "application/collections/lookups.h"
#include "application/collections/naming/group_names.h"
#include "application/collections/update/grouping_steps.h"
#include "application/collections/update/grouping_update.h"
#include "application/collections/update/image_identity.h"
#include "application/collections/update/image_steps.h"
#include "application/ingest/folder_diff.h"
#include "application/jobs/shared_batches.h"
#include "application/media/collection_videos.h"
#include "application/runs/run_scores.h"
#include "base/deadline.h"
#include "base/memory.h"
#include "base/text.h"
#include "ports/image_folder.h"

#define POLL_S          0.25 /* interval between checks for a waiting job */
#define MAX_NAMED_BYTES 200  /* a message shows this much of a path */

struct update {
    struct ica_collections *collections;
    struct ica_job_store *jobs; /* NULL if the update does not run as a job */
    const struct ica_lease *lease;
    struct ica_collection collection;
    enum ica_update_kind kind;
    const struct ica_monitor *monitor;
    struct ica_collection_summary *summary;
    struct ica_image_folder *folder; /* NULL for uploads */
    struct ica_folder_files files;
    struct ica_snapshot_images *images; /* includes missing files and non-images */
    struct ica_image_work work;
    bool has_stored;
};

static enum ica_status open_folder(struct update *update, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(update->collections);
    const struct ica_collection *collection = &update->collection;
    struct ica_error failure = {0};
    enum ica_status status =
        ica_collection_open_folder(config, collection, &update->folder, &failure);
    if (status == ICA_ENOTFOUND) {
        return ica_error_set(
            err, status,
            "%.300s If it has moved, run `image-cluster-ai collections relocate %s "
            "DIR`, or PATCH the collection's \"folder\".",
            failure.text, collection->id);
    }
    return status ? ica_error_set(err, status, "%s", failure.text) : ICA_OK;
}

static enum ica_status find_work(struct update *update, struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(update->collections);
    const struct ica_collection *collection = &update->collection;
    enum ica_status status = ICA_OK;
    if (*collection->folder) {
        status = open_folder(update, err);
        if (!status) {
            status = ica_image_folder_list(update->folder, update->monitor, &update->files, err);
        }
        if (!status) {
            update->summary->n_outside = update->folder->n_outside;
            ica_collection_videos_select(update->collections, collection, &update->files);
        }
        update->work.takeout = config->takeout;
        update->work.keeps_kinds =
            collection->has_videos && !ica_engine_reads_videos(config->engine);
    }
    if (!status) {
        status = ica_snapshot_images_load(&update->images, config->store, collection->id,
                                          &config->engine->embedder->model, true, err);
    }
    return status ? status
                  : ica_image_work_find(&update->work, update->images, update->folder,
                                        update->folder ? &update->files : NULL, err);
}

/* Whether the grouping needs SigLIP's embedding of each new image. One that grows spends
 * the effort on the new images alone; others spend it on the whole collection. */
static bool needs_siglip(const struct ica_collections_config *config,
                         const struct ica_grouping *grouping, size_t n_new, size_t n_all)
{
    struct ica_grouping_options options;
    char model[ICA_MAX_MODEL_NAME];
    ica_grouping_settings_model(grouping->settings, model);
    bool grows = !grouping->is_due &&
                 (grouping->n_reviewed > 0 || ica_grouping_classes_from(grouping->settings));
    bool may_regroup = grouping->is_due || ica_grouping_is_by_category(grouping->settings);
    return (grows || may_regroup) && !*model &&
           !ica_grouping_settings_read(grouping->settings, &config->grouping, &options, NULL) &&
           (grows ? n_new : n_all) <= ica_run_scores_shared_budget(config->engine, options);
}

static enum ica_status plan_siglip(const struct update *update, bool *feeds_siglip,
                                   struct ica_error *err)
{
    const struct ica_collections_config *config = ica_collections_config(update->collections);
    size_t n_new = 0;
    size_t n_unlisted = 0; /* new images that the snapshot does not have yet */
    for (size_t i = 0; i < update->work.n_tasks; i++) {
        const struct ica_image_task *task = &update->work.tasks[i];
        if (!ica_image_task_is_done(task) &&
            (!task->file || task->file->named || task->file->is_video)) {
            n_new++;
            n_unlisted += !task->known || !ica_image_counts(task->known);
        }
    }
    if (n_new == 0 || !config->engine->siglip) {
        return ICA_OK;
    }
    struct ica_snapshot *snapshot = NULL;
    enum ica_status status =
        ica_collections_snapshot(update->collections, update->collection.id, &snapshot, err);
    for (size_t i = 0; !status && i < snapshot->groupings->n; i++) {
        *feeds_siglip |= needs_siglip(config, &snapshot->groupings->items[i], n_new,
                                      snapshot->images->n + n_unlisted);
    }
    ica_snapshot_release(snapshot);
    return status;
}

static void keep_to_known(struct update *update)
{
    struct ica_image_work *work = &update->work;
    size_t n_tasks = 0;
    size_t n_lost = 0;
    for (const struct ica_image_task *task = work->tasks; task < work->tasks + work->n_tasks;
         task++) {
        /* An image that came back at another path is stored already. */
        if (task->known &&
            (!task->known->is_gone || strcmp(task->known->path, task->file->path) != 0)) {
            work->tasks[n_tasks++] = *task;
        }
    }
    for (size_t i = 0; i < work->n_lost; i++) {
        if (!ica_collection_excludes(update->collections, &update->collection,
                                     work->lost[i]->path) &&
            !ica_image_is_out_of_reach(&update->collection, work->lost[i])) {
            work->lost[n_lost++] = work->lost[i];
        }
    }
    work->n_tasks = n_tasks;
    work->n_lost = n_lost;
}

static enum ica_status ingest_images(struct update *update, struct ica_error *err)
{
    struct ica_image_work *work = &update->work;
    struct ica_image_intake intake = {
        .collections = update->collections,
        .id = update->collection.id,
        .folder = update->folder,
        .monitor = update->monitor,
        .first_new = update->collection.next_image,
        .keeps_pictures = update->kind == ICA_UPDATE_KNOWN_ONLY,
    };
    enum ica_status status = update->folder ? ica_image_identity_settle(&intake, update->images,
                                                                        work, update->summary, err)
                                            : ICA_OK;
    if (update->folder && intake.keeps_pictures) {
        keep_to_known(update);
    }
    intake.total = work->n_tasks;
    status = status ? status : plan_siglip(update, &intake.feeds_siglip, err);
    if (!status) {
        status = update->jobs
                     ? ica_shared_batches_run(&intake, update->jobs, update->lease, work, err)
                     : ica_image_chunks_take(&intake, work->tasks, work->n_tasks, err);
    }
    update->has_stored = work->n_tasks > intake.n_unchanged;
    update->summary->n_seen = intake.n_seen;
    update->summary->n_failed = intake.n_failed;
    memcpy(update->summary->failure, intake.failure, sizeof intake.failure);
    return status;
}

/* Mark images whose files are missing as gone, keeping their data, and announce the changes to
 * readers. */
static enum ica_status record_missing_files(struct update *update, struct ica_error *err)
{
    const struct ica_image_work *work = &update->work;
    struct ica_image_entry *entries = ica_array_new(work->n_lost, sizeof *entries);
    struct ica_collection_change change = {.images = entries, .ends_quiet = true};
    if (!entries) {
        return ica_error_nomem(err, "the list of images");
    }
    size_t n_lost = 0;
    for (size_t i = 0; i < work->n_lost; i++) {
        n_lost += ica_image_counts(work->lost[i]);
    }
    bool seems_unmounted = update->kind != ICA_UPDATE_FORGETTING &&
                           ica_disk_seems_unmounted(n_lost + work->n_there, n_lost, work->n_there);
    for (size_t i = 0; i < work->n_lost && !seems_unmounted; i++) {
        if (!work->lost[i]->is_gone) {
            entries[change.n_images].image = *work->lost[i];
            entries[change.n_images++].image.is_gone = true;
        }
    }
    update->summary->n_gone += seems_unmounted ? 0 : n_lost;
    update->summary->n_missing = seems_unmounted ? n_lost : 0;
    /* Include the unannounced changes of an earlier update that was killed. */
    bool has_news = change.n_images > 0 || update->has_stored || update->collection.has_news;
    enum ica_status status =
        has_news ? ica_images_store_with_heirs(update->collections, update->collection.id,
                                               update->images, change,
                                               update->kind == ICA_UPDATE_KNOWN_ONLY, err)
                 : ICA_OK;
    free(entries);
    return status;
}

struct newly_hidden {
    const struct update *update;
    size_t n_alike;
    char first_alike[MAX_NAMED_BYTES + 1];
};

static enum ica_status count_newly_hidden(void *context, const struct ica_collection_image *image,
                                          struct ica_error *err)
{
    struct newly_hidden *found = context;
    const struct ica_snapshot_images *before = found->update->images;
    size_t i = ica_number_find(before->numbers, before->n, image->number);
    unsigned traits = image->info.facts.traits;
    (void)err;
    if (i != SIZE_MAX && before->items[i].is_hidden) {
        return ICA_OK;
    }
    if (traits & ICA_TRAIT_PRIVATE) {
        found->update->summary->n_private++;
    } else if ((traits & ICA_TRAIT_LIKE_HIDDEN) && found->n_alike++ == 0) {
        (void)snprintf(found->first_alike, sizeof found->first_alike, "%.*s",
                       (int)ica_text_cut(image->path, MAX_NAMED_BYTES), image->path);
    }
    return ICA_OK;
}

/* Tell in the summary which images this update has hidden without a user's decision. */
static enum ica_status report_hidden(const struct update *update, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(update->collections)->store;
    struct ica_collection_summary *summary = update->summary;
    struct newly_hidden found = {.update = update};
    enum ica_status status =
        store->ops->hidden_images(store, update->collection.id, count_newly_hidden, &found, err);
    if (found.n_alike > 0) {
        (void)snprintf(
            summary->like_hidden, sizeof summary->like_hidden,
            "Hid %zu new photo%s that may be copied or edited from a hidden photo: %s%s. "
            "Check under \"hidden photos\" on the web page, and unhide what may be seen.",
            found.n_alike, ica_plural(found.n_alike), found.first_alike,
            found.n_alike > 1 ? " and more" : "");
    }
    return status;
}

static enum ica_status update_images(struct update *update, struct ica_error *err)
{
    enum ica_status status = find_work(update, err);
    if (!status) {
        status = ingest_images(update, err);
    }
    if (!status) {
        status = record_missing_files(update, err);
    }
    if (!status && update->has_stored) {
        status = report_hidden(update, err);
    }
    ica_image_work_clear(&update->work);
    ica_snapshot_images_release(update->images);
    ica_folder_files_clear(&update->files);
    ica_image_folder_destroy(update->folder);
    return status;
}

static enum ica_status update_groupings(struct ica_collections *collections, const char *id,
                                        const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_number_list ids = {0};
    struct ica_collection_queries *queries = NULL;
    enum ica_status status = ica_collections_query(collections, id, &queries, err);
    status = status ? status : ica_lookup_grouping_ids(queries, &ids, err);
    ica_collection_queries_close(queries);
    for (size_t i = 0; i < ids.n && !status; i++) {
        status = ica_grouping_update(collections, id, ids.items[i], monitor, err);
    }
    free(ids.items);
    return status;
}

/* Assessing a HEIC takes ten times as long as embedding it, so people get their groups first. */
static enum ica_status update_quality(const struct update *update, struct ica_error *err)
{
    struct ica_collections *collections = update->collections;
    const char *id = update->collection.id;
    struct ica_snapshot *unmeasured = NULL;
    bool can_refine = false;
    enum ica_status status = ica_quality_load_unmeasured(collections, id, &unmeasured, err);
    if (!status && unmeasured) {
        status = update_groupings(collections, id, update->monitor, err);
        status = status ? status : ica_group_names_refresh(collections, id, NULL, &can_refine, err);
        status =
            status ? status : ica_quality_update(collections, unmeasured, update->monitor, err);
    }
    ica_snapshot_release(unmeasured);
    return status ? status : ica_quality_update_flags(collections, id, update->monitor, err);
}

/* Better names can take minutes. They give way to the collection's next job, which continues them.
 */
struct refinement {
    const struct update *update;
    double polled_s;
    bool should_yield;
};

static enum ica_status check_waiting_job(void *context, const struct ica_job *job,
                                         struct ica_error *err)
{
    (void)err;
    ((struct refinement *)context)->should_yield |= job->state == ICA_JOB_WAITING;
    return ICA_OK;
}

static bool step_refinement(void *context, const char *stage, size_t done, size_t total)
{
    struct refinement *refinement = context;
    const struct update *update = refinement->update;
    if (update->jobs && ica_now_s() - refinement->polled_s >= POLL_S) {
        refinement->polled_s = ica_now_s();
        (void)update->jobs->ops->list(update->jobs, update->collection.id, NULL, check_waiting_job,
                                      refinement, NULL);
    }
    return !refinement->should_yield && ica_monitor_step(update->monitor, stage, done, total);
}

static enum ica_status refine_names(const struct update *update, struct ica_error *err)
{
    struct refinement refinement = {.update = update};
    const struct ica_monitor monitor = {.step = step_refinement, .context = &refinement};
    enum ica_status status =
        ica_group_names_refine(update->collections, update->collection.id, &monitor, err);
    return status == ICA_ECANCELLED && refinement.should_yield ? ICA_OK : status;
}

enum ica_status ica_collection_update(struct ica_collections *collections,
                                      struct ica_job_store *jobs, const struct ica_lease *lease,
                                      const char *id, enum ica_update_kind kind,
                                      const struct ica_monitor *monitor,
                                      struct ica_collection_summary *summary, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    struct update update = {.collections = collections,
                            .jobs = jobs,
                            .lease = lease,
                            .kind = kind,
                            .monitor = monitor,
                            .summary = summary};
    bool can_refine = false;
    *summary = (struct ica_collection_summary){0};
    enum ica_status status = ica_collection_read(store, id, &update.collection, err);
    if (!status) {
        status = update_images(&update, err);
    }
    if (!status) {
        status = update_quality(&update, err);
    }
    if (!status) {
        status = update_groupings(collections, id, monitor, err);
    }
    if (!status) {
        status = ica_group_names_refresh(collections, id, NULL, &can_refine, err);
    }
    if (!status) {
        status = ica_collection_map_update(collections, id, monitor, err);
    }
    if (!status) {
        status = ica_duplicate_sets_refresh(collections, id, monitor, err);
    }
    if (!status) {
        status = ica_collection_people_update(collections, id, monitor, err);
    }
    return status || !can_refine ? status : refine_names(&update, err);
}
