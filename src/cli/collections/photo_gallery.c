/* SPDX-License-Identifier: Apache-2.0 */
#include "cli/collections/photo_gallery.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/collections/collection_result.h"
#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/duplicate_sets.h"
#include "application/media/collection_videos.h"
#include "application/media/gallery_pictures.h"
#include "cli/cluster_output.h"
#include "cli/console.h"
#include "cli/copies/copy_target.h"
#include "cli/interrupt.h"
#include "cli/output_file.h"
#include "domain/clustering/index_sort.h"
#include "domain/events/photo_dates.h"
#include "domain/themes/contents.h"
#include "exports/moves/photo_moves.h"

#define FIRST_TRANSPOSED 5  /* From this EXIF orientation on, width and height are swapped. */
#define PHOTOS_PER_MB    50 /* at their smallest, in one file */
#define MAIL_MB          20

struct gallery {
    const struct ica_collection_command *command;
    const struct ica_collection *collection;
    struct ica_collection_result outline;
    struct ica_scratch memory;
    struct ica_progress progress;
    size_t *rows;          /* per position: the image in `outline` */
    const char **headings; /* per position */
    struct ica_shown_photo *photos;
    size_t n_photos;
    int mark; /* descriptor of the file that marks the folder as unfinished, or -1 */
};

static bool is_folder(const char *path)
{
    return *path && path[strlen(path) - 1] == '/';
}

bool ica_photo_gallery_is_wanted(const struct ica_settings *settings,
                                 const struct ica_grouping *grouping)
{
    return is_folder(settings->gallery) ||
           (*settings->gallery && !ica_output_has_sheets(settings) &&
            ica_grouping_is_by_event(grouping->settings));
}

/* `name` is a file of the gallery's folder, or "" for a gallery that is one file. */
static enum ica_status save(const struct gallery *self, const char *name,
                            const struct ica_buffer *content, struct ica_error *err)
{
    char path[PATH_MAX];
    if (snprintf(path, sizeof path, "%s%s", self->command->settings->gallery, name) >= PATH_MAX) {
        return ica_error_set(err, ICA_EINVALID, "The path is too long.");
    }
    return ica_output_file_write(path, "html", content->data, content->size, err);
}

/* A video that cannot be converted stays a still picture. */
static enum ica_status save_clip(struct gallery *self, const struct ica_collection_image *video,
                                 struct ica_shown_photo *photo, struct ica_error *err)
{
    struct ica_buffer clip = {.max_bytes = ICA_MAX_CLIP_BYTES};
    struct ica_error failure = {0};
    enum ica_status status = ICA_OK;
    if (!ica_collection_video_clip(self->command->tools.collections, self->collection, video,
                                   &ica_interrupt_monitor, &clip, &failure)) {
        (void)snprintf(photo->clip, sizeof photo->clip, "media/%04zu.mp4", self->n_photos);
        status = save(self, photo->clip, &clip, err);
    } else if (failure.status == ICA_ECANCELLED) {
        status = ica_error_set(err, ICA_ECANCELLED, "The gallery was cancelled.");
    } else if (!self->command->settings->quiet) {
        ica_progress_erase(&self->progress);
        ica_complain("%s is a still picture in the gallery: %s", video->path, failure.text);
    }
    ica_buffer_clear(&clip);
    return status;
}

static enum ica_status add_photo(void *context, size_t position, struct ica_error *err)
{
    struct gallery *self = context;
    const struct ica_collections_config *config =
        ica_collections_config(self->command->tools.collections);
    const struct ica_collection_image *image = self->outline.images[self->rows[position]];
    struct ica_buffer *jpeg = &self->outline.result.images[self->rows[position]].thumbnail;
    enum ica_status status = ICA_OK;
    if (jpeg->size == 0) {
        if (ica_image_is_outdated(self->command->tools.collections, self->collection, image) &&
            !ica_image_is_out_of_reach(self->collection, image)) {
            return ica_error_set(err, ICA_ENOTFOUND,
                                 "%.300s has changed meanwhile. Run the command again.",
                                 image->path);
        }
        status = config->store->ops->preview(config->store, self->collection->id, image->number,
                                             jpeg, err);
        status = status ? status : ica_preview_resolve(config->blobs, jpeg, err);
    }
    if (status || jpeg->size == 0) {
        return status;
    }
    bool is_turned = image->info.orientation >= FIRST_TRANSPOSED;
    struct ica_shown_photo *photo = &self->photos[self->n_photos++];
    *photo = (struct ica_shown_photo){.heading = self->headings[position],
                                      .width = is_turned ? image->info.height : image->info.width,
                                      .height = is_turned ? image->info.width : image->info.height,
                                      .jpeg = jpeg};
    if (!is_folder(self->command->settings->gallery)) {
        return ICA_OK;
    }
    (void)snprintf(photo->file, sizeof photo->file, "media/%04zu.jpg", self->n_photos);
    status = save(self, photo->file, jpeg, err);
    ica_buffer_clear(jpeg);
    return status || !image->info.duration_ms ? status : save_clip(self, image, photo, err);
}

/* Of the `*n` positions, keep the one with the best file of each shot. */
static enum ica_status drop_repeats(struct gallery *self, size_t *n, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = self->command->snapshot;
    const struct ica_collection_image *images = snapshot->images->items;
    const struct ica_shot_file *shots = NULL;
    bool *is_listed = ica_scratch_array(&self->memory, snapshot->images->n, sizeof *is_listed);
    if (!is_listed) {
        return ica_error_nomem(err, "the gallery");
    }
    enum ica_status status =
        ica_collection_shots_find(self->command->tools.collections, snapshot,
                                  &ica_interrupt_monitor, &self->memory, &shots, err);
    if (status) {
        return status;
    }
    for (size_t i = 0; i < *n; i++) {
        is_listed[self->outline.images[self->rows[i]] - images] = true;
    }
    size_t n_kept = 0;
    for (size_t i = 0; i < *n; i++) {
        const size_t image = (size_t)(self->outline.images[self->rows[i]] - images);
        size_t best = shots[image].first;
        while (!is_listed[best]) {
            best = shots[best].next;
        }
        self->rows[n_kept] = self->rows[i];
        self->headings[n_kept] = self->headings[i];
        n_kept += best == image;
    }
    if (n_kept < *n && !self->command->settings->quiet) {
        ica_complain("the gallery has each shot once: %zu picture%s for %zu files", n_kept,
                     ica_plural(n_kept), *n);
    }
    *n = n_kept;
    return ICA_OK;
}

/* Add the members of the clusters, under their names if there are several. */
static enum ica_status add_photos(struct gallery *self, const struct ica_result *shown,
                                  struct ica_error *err)
{
    const struct ica_clustering *clustering = &shown->clustering;
    const struct ica_settings *settings = self->command->settings;
    self->rows = ica_scratch_array(&self->memory, shown->n_images, sizeof *self->rows);
    self->headings = ica_scratch_array(&self->memory, shown->n_images, sizeof *self->headings);
    self->photos = ica_scratch_array(&self->memory, shown->n_images, sizeof *self->photos);
    if (!self->rows || !self->headings || !self->photos) {
        return ica_error_nomem(err, "the gallery");
    }
    size_t n = 0;
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        const struct ica_cluster *cluster = &clustering->clusters[c];
        const char *name =
            cluster->unclustered ? ica_other_theme(shown->language) : shown->descriptions[c].text;
        for (size_t m = 0; m < cluster->n_members; m++) {
            self->headings[n] = clustering->n_clusters > 1 ? name : "";
            self->rows[n++] = cluster->members[m];
        }
    }
    enum ica_status status = drop_repeats(self, &n, err);
    if (status) {
        return status;
    }
    if (!is_folder(settings->gallery) && n / PHOTOS_PER_MB > MAIL_MB && !settings->quiet) {
        ica_complain("%zu photos make one page of about %zu MB, with small pictures. A folder "
                     "suits them better: --gallery DIR/",
                     n, n / PHOTOS_PER_MB);
    }
    struct ica_original_files files;
    ica_original_files_open_indexed(&files, self->command->tools.collections, self->collection,
                                    self->outline.images);
    struct ica_gallery_pictures pictures = {.engine = files.config->engine,
                                            .files = &files.base,
                                            .images = shown->images,
                                            .rows = self->rows,
                                            .n = n,
                                            .is_folder = is_folder(settings->gallery),
                                            .take = add_photo,
                                            .context = self};
    ica_progress_init(&self->progress, self->command->tools.clock, 0, settings->quiet);
    status = ica_gallery_pictures_make(&pictures, &self->progress.monitor, err);
    ica_progress_erase(&self->progress);
    ica_original_files_close(&files);
    return status;
}

static enum ica_status write_page(struct gallery *self, const char *title, struct ica_error *err)
{
    const struct ica_photo_page photos = {title, self->outline.result.language, self->photos,
                                          self->n_photos};
    const char *name = is_folder(self->command->settings->gallery) ? "index.html" : "";
    struct ica_buffer page = {.max_bytes = SIZE_MAX};
    enum ica_status status =
        ica_report_find(self->command->program->reports, "html")->write_photos(&photos, &page, err);
    status = status ? status : save(self, name, &page, err);
    ica_buffer_clear(&page);
    return status;
}

static enum ica_status sort_by_date(struct gallery *self, struct ica_error *err)
{
    const struct ica_result *result = &self->outline.result;
    const struct ica_capture *captures = ica_result_captures(result, &self->memory);
    bool is_sorted = captures != NULL;
    for (size_t c = 0; c < result->clustering.n_clusters && is_sorted; c++) {
        struct ica_cluster *cluster = &result->clustering.clusters[c];
        is_sorted =
            ica_index_sort(cluster->members, cluster->n_members, ica_captures_by_date, captures);
    }
    return is_sorted ? ICA_OK : ica_error_nomem(err, "the gallery");
}

static enum ica_status prepare_target(struct gallery *self, struct ica_error *err)
{
    const char *path = self->command->settings->gallery;
    if (!is_folder(path)) {
        return ica_output_check(path, "html", err);
    }
    enum ica_status status =
        ica_target_check(self->command->tools.collections, self->collection, path, err);
    return status ? status : ica_gallery_folder_begin(path, &self->mark, err);
}

/* Also with --quiet, since nobody asked for it. */
static void tell_strays(const struct ica_strays *strays)
{
    if (strays->n > 0) {
        ica_complain("warning: the gallery leaves out %zu screenshot%s or document%s:", strays->n,
                     ica_plural(strays->n), ica_plural(strays->n));
        ica_output_list_strays(strays);
    }
}

enum ica_status ica_photo_gallery_write(const struct ica_collection_command *command,
                                        const struct ica_gallery_contents *contents,
                                        struct ica_error *err)
{
    const struct ica_settings *settings = command->settings;
    const struct ica_result_options options = {.grouping = contents->grouping,
                                               .with_aside = contents->with_aside,
                                               .monitor = &ica_interrupt_monitor};
    struct gallery self = {
        .command = command, .collection = &command->snapshot->collection, .mark = -1};
    const struct ica_result *all = &self.outline.result;
    struct ica_strays strays;
    enum ica_status status = ica_collection_result_outline(
        &self.outline, command->tools.collections, command->snapshot, &options, err);
    if (!status) {
        status = contents->regroup ? contents->regroup(contents->context, &self.outline, err)
                                   : sort_by_date(&self, err);
    }
    status = status ? status : prepare_target(&self, err);
    status =
        status ? status : ica_strays_find(&strays, all, self.outline.images, &self.memory, err);
    if (!status) {
        tell_strays(&strays);
    }
    status = status ? status : add_photos(&self, &strays.rest, err);
    status = status ? status : write_page(&self, contents->title, err);
    ica_gallery_folder_end(settings->gallery, self.mark, !status);
    ica_collection_result_clear(&self.outline);
    ica_scratch_clear(&self.memory);
    return status ? ica_error_prefix(err, status, "--gallery %.200s: ", settings->gallery) : ICA_OK;
}
