/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the images of a collection that need processing: new, changed, or embedded only by another
 * model. */
#include "application/collections/update/image_steps.h"

#include <stdlib.h>
#include <string.h>

#include "application/folders/outside_facts.h"
#include "application/ingest/folder_diff.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/outside_links.h"
#include "domain/clustering/index_sort.h"

/* The error stored by releases that used the distribution's libheif, even for intact iOS 18
 * photos. */
#define OLD_HEIF_PROBLEM "The HEIC or AVIF data is damaged or truncated."

/* Changing this text makes an update read the dates of all videos again. */
#define VIDEO_DATES "2"
/* Likewise for the photos that have an XMP sidecar. */
#define XMP_FACTS "2"

bool ica_image_task_is_done(const struct ica_image_task *task)
{
    if (!task->is_same || task->changes_kind) {
        return false;
    }
    const char *problem = task->known->problem;
    if (!problem) {
        return task->known->is_embedded;
    }
    bool is_failed_video = *problem && task->file && task->file->is_video;
    return !is_failed_video && strcmp(problem, OLD_HEIF_PROBLEM) != 0;
}

/* Order by path; for equal paths, present images come before missing ones. */
static int compare_paths(const void *context, size_t a, size_t b)
{
    const struct ica_collection_image *items = context;
    int order = strcmp(items[a].path, items[b].path);
    return order ? order : items[a].is_gone - items[b].is_gone;
}

struct comparison {
    struct ica_image_work *work;
    struct ica_folder_diff diff;
};

/* Add the task unless there is nothing to do. */
static void add_task(struct ica_image_work *work, const struct ica_image_task *task)
{
    const struct ica_collection_image *image = task->known;
    if (!ica_image_task_is_done(task) || image->is_gone ||
        (task->file &&
         (image->ctime_ns != task->file->ctime_ns || image->inode != task->file->inode)) ||
        (!image->problem && image->facts_stamp != task->facts_stamp)) {
        work->tasks[work->n_tasks++] = *task;
    }
}

static bool changes_kind(const struct ica_collection_image *image,
                         const struct ica_folder_file *file)
{
    bool was_skipped = image->problem && !*image->problem;
    return file->is_video ? was_skipped
                          : (image->info.duration_ms > 0 || file->is_ignored) && !was_skipped;
}

/* `image` is the one known at the file's path, or NULL. */
static void compare_file(struct comparison *comparison, const struct ica_collection_image *image,
                         const struct ica_folder_file *file)
{
    struct ica_image_task task = {
        .known = image,
        .file = file,
        .is_same = image && !file->failure && image->size_bytes == file->size_bytes &&
                   image->mtime_ns == file->mtime_ns &&
                   (image->ctime_ns == file->ctime_ns || image->ctime_ns == 0) &&
                   (image->inode == file->inode || image->inode == 0),
        .changes_kind = image && !comparison->work->keeps_kinds && changes_kind(image, file),
        .beside = ica_fact_files_of(&comparison->work->fact_files, file->path),
    };
    bool has_xmp = task.beside.xmp[0] || task.beside.xmp[1];
    task.facts_stamp = ica_outside_facts_stamp(file->path, &task.beside,
                                               file->is_video ? VIDEO_DATES
                                               : has_xmp      ? XMP_FACTS
                                                              : "");
    comparison->work->n_there += image && ica_image_counts(image);
    /* An image keeps its stored data until its file is readable again. */
    if (!image || !file->failure || image->problem) {
        add_task(comparison->work, &task);
    }
}

static void add_new_file(void *context, const struct ica_folder_file *file)
{
    compare_file(context, NULL, file);
}

/* Whether the image's file is still there, behind a link that only the command line follows. If the
 * link leads to another file, the image may have moved. */
static bool is_behind_link(const struct ica_image_folder *folder,
                           const struct ica_collection_image *image)
{
    if (!ica_leads_outside(folder->followed, folder->path, image->path)) {
        return false;
    }
    char *path = ica_file_path(folder->path, image->path);
    const struct ica_file_stamp stamp = ica_file_stamp(path ? path : "");
    free(path);
    return stamp.size_bytes == image->size_bytes && stamp.mtime_ns == image->mtime_ns;
}

static void compare_folder(struct comparison *comparison, const struct ica_snapshot_images *images,
                           const size_t order[])
{
    struct ica_image_work *work = comparison->work;
    for (size_t i = 0; i < images->n; i++) {
        const struct ica_collection_image *image = &images->items[order[i]];
        const struct ica_folder_file *file = ica_folder_diff_match(&comparison->diff, image->path);
        if (file) {
            compare_file(comparison, image, file);
            continue;
        }
        bool is_only_unlisted =
            !image->is_gone && (ica_folder_diff_hides(&comparison->diff, image->path) ||
                                is_behind_link(comparison->diff.folder, image));
        if (!is_only_unlisted) {
            work->lost[work->n_lost++] = image;
        }
    }
    ica_folder_diff_finish(&comparison->diff);
}

static enum ica_status find_in_folder(struct comparison *comparison,
                                      const struct ica_snapshot_images *images,
                                      struct ica_image_folder *folder,
                                      const struct ica_folder_files *files, struct ica_error *err)
{
    size_t *order = ica_array_new(images->n, sizeof *order);
    if (!order) {
        return ica_error_nomem(err, "the list of images");
    }
    ica_index_fill(order, images->n);
    enum ica_status status = ica_index_sort(order, images->n, compare_paths, images->items)
                                 ? ica_folder_diff_begin(&comparison->diff, err)
                                 : ica_error_nomem(err, "the list of images");
    if (!status) {
        status = ica_fact_files_index(&comparison->work->fact_files, folder, files,
                                      comparison->work->takeout, err);
    }
    if (!status) {
        compare_folder(comparison, images, order);
    }
    ica_folder_diff_clear(&comparison->diff);
    free(order);
    return status;
}

enum ica_status ica_image_work_find(struct ica_image_work *work,
                                    const struct ica_snapshot_images *images,
                                    struct ica_image_folder *folder,
                                    const struct ica_folder_files *files, struct ica_error *err)
{
    struct comparison comparison = {
        .work = work,
        .diff = {.folder = folder, .files = files, .on_new = add_new_file, .context = &comparison},
    };
    work->tasks = ica_array_new(images->n + (files ? files->n_items : 0), sizeof *work->tasks);
    work->lost = ica_array_new(images->n, sizeof *work->lost);
    if (!work->tasks || !work->lost) {
        return ica_error_nomem(err, "the list of images");
    }
    for (size_t i = 0; i < images->n && !files; i++) {
        const struct ica_collection_image *image = &images->items[i];
        struct ica_image_task task = {.known = image, .is_same = true};
        task.facts_stamp =
            ica_outside_facts_stamp(image->path, &task.beside, image->sidecar.sha256);
        add_task(work, &task);
    }
    return files ? find_in_folder(&comparison, images, folder, files, err) : ICA_OK;
}

void ica_image_work_clear(struct ica_image_work *work)
{
    free(work->tasks);
    free(work->lost);
    ica_fact_files_clear(&work->fact_files);
    *work = (struct ica_image_work){0};
}

void ica_image_intake_read_facts(const struct ica_image_intake *intake,
                                 const struct ica_image_task *task, struct ica_image_info *info,
                                 char **notes)
{
    const struct ica_collections_config *config = ica_collections_config(intake->collections);
    const struct ica_fact_readers readers = {config->sidecar, config->takeout};
    const char *path = task->file ? task->file->path : task->known->path;
    ica_outside_facts_read(&readers, intake->folder, path, &task->beside, info, notes);
}
