/* SPDX-License-Identifier: Apache-2.0 */
/* The files that the arguments name, on their way into a run. */
#include "cli/feed.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "application/ingest/batch_embedder.h"
#include "application/media/media_file.h"
#include "base/base64.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "base/text.h"
#include "cli/folders.h"
#include "cli/interrupt.h"
#include "cli/skipped.h"
#include "domain/image/takeout_name.h"
#include "exports/sidecars.h"
#include "ports/codec.h"

/* Files of any kind that are looked at; --max-images counts the images among them. */
#define MAX_FOUND_FILES ((size_t)10 * ICA_MAX_IMAGES)

/* The file source: the files are still where they were. */
static enum ica_status read_again(struct ica_file_source *self, size_t file,
                                  struct ica_media_file *out, struct ica_error *err)
{
    const struct ica_feed *feed = (const struct ica_feed *)self;
    out->turn = ica_media_turn(feed->engine, NULL, feed->names[file]);
    return ica_media_read(feed->names[file], out, err);
}

/* The message when the folders hold nothing to group. */
static enum ica_status nothing_found(struct ica_feed *feed, struct ica_error *err)
{
    feed->has_no_images = true;
    char kinds[ICA_SKIPPED_TEXT_SIZE];
    struct ica_format_counts counts = ica_skipped_counts(feed->skipped, feed->n_skipped);
    const char *hint = feed->found.n_excluded > 0  ? " Check the --exclude patterns."
                       : feed->found.n_folders > 0 ? " Use --recursive to include subfolders."
                                                   : "";
    ica_skipped_text(&counts, kinds);
    return ica_error_set(err, ICA_EINVALID, "No images found in %.200s%s%s.%s", feed->first_path,
                         feed->n_skipped > 0  ? ", only "
                         : feed->n_others > 0 ? ", only other files"
                                              : "",
                         kinds, hint);
}

static enum ica_status ignore_private(struct ica_feed *feed, struct ica_error *err)
{
    struct ica_found *items = feed->found.items;
    size_t n = feed->found.n_items;
    char *first = realpath(items[0].path, NULL); /* the working folder may be in an export */
    bool may_be_takeout = first && ica_takeout_path_below(first);
    free(first);
    for (size_t i = 0; i < n; i++) {
        feed->names[i] = items[i].path; /* until the run fills them in */
        may_be_takeout |=
            ica_takeout_path_below(items[i].path) ||
            strcasecmp(items[i].path + ica_path_stem_length(items[i].path), ".json") == 0;
    }
    if (!may_be_takeout || !feed->takeout) {
        return ICA_OK;
    }
    bool *is_private = ica_array_new(n, sizeof *is_private);
    feed->private_paths = ica_array_new(n, sizeof *feed->private_paths);
    if (!is_private || !feed->private_paths) {
        free(is_private);
        return ica_error_nomem(err, "the list of files");
    }
    enum ica_status status =
        ica_sidecars_find_private(feed->takeout, feed->names, n, is_private, err);
    for (size_t i = 0; i < n && !status; i++) {
        if (is_private[i] && !items[i].is_given && (items[i].named || items[i].is_video)) {
            items[i].is_ignored = true;
            feed->private_paths[feed->n_private++] = items[i].path;
        }
    }
    free(is_private);
    if (!feed->settings->quiet) {
        ica_skipped_tell_private(feed->n_private);
    }
    return status;
}

static enum ica_status begin(struct ica_feed *feed, const struct ica_settings *settings,
                             const char *first_path, struct ica_error *err)
{
    feed->settings = settings;
    feed->first_path = first_path;
    feed->files = (struct ica_file_source){
        .read = read_again,
        .max_file_bytes = (size_t)settings->max_file_size_bytes,
    };
    feed->names = ica_array_new(feed->found.n_items, sizeof *feed->names);
    return feed->names ? ICA_OK : ica_error_nomem(err, "the list of files");
}

enum ica_status ica_feed_list(struct ica_feed *feed, const struct ica_settings *settings,
                              struct ica_found files[], size_t n, struct ica_error *err)
{
    feed->found = (struct ica_found_list){.items = files, .n_items = n};
    feed->borrows_files = true;
    return begin(feed, settings, files[0].path, err);
}

enum ica_status ica_feed_find(struct ica_feed *feed, const struct ica_settings *settings,
                              char *const paths[], size_t n_paths, struct ica_error *err)
{
    const char *target = ica_folders_wanted(settings, NULL).path;
    const struct ica_walk_options options = {
        .recursive = settings->recursive,
        .once = !feed->every_name,
        .max_files = MAX_FOUND_FILES,
        .excluded = &settings->excluded,
        .target = target,
        .skips_sorted = *target && settings->command == ICA_COMMAND_CLUSTER,
        .monitor = feed->monitor ? feed->monitor : &ica_interrupt_monitor,
    };
    enum ica_status status = ica_walk(&options, paths, n_paths, &feed->found, err);
    status = status ? status : begin(feed, settings, paths[0], err);
    if (status) {
        return status;
    }
    if (!settings->quiet) {
        ica_skipped_tell_folders(feed->found.n_left_out, feed->found.left_out);
        ica_skipped_tell_sorted(feed->found.n_sorted, feed->found.sorted);
    }
    feed->n_others = feed->found.n_skipped;
    return feed->found.n_items > 0 ? ignore_private(feed, err) : nothing_found(feed, err);
}

enum ica_status ica_feed_add(struct ica_feed *feed, const struct ica_found *file,
                             struct ica_error *err)
{
    struct ica_found_list *found = &feed->found;
    struct ica_found copy = *file;
    copy.path = ica_text_copy(file->path);
    free(feed->names);
    feed->names = ica_array_new(found->n_items + 1, sizeof *feed->names);
    if (!copy.path || !feed->names ||
        !ICA_RESERVE(found->items, found->capacity, found->n_items + 1)) {
        free(copy.path);
        return ica_error_nomem(err, "the list of files");
    }
    found->items[found->n_items++] = copy;
    return ICA_OK;
}

/* Note a file that is no image, by its format if people would call it a picture or a film. */
static enum ica_status skip(struct ica_feed *feed, const char *path, const struct ica_buffer *head,
                            struct ica_error *err)
{
    struct ica_result_skipped skipped = {
        .format = ica_format_unread(path, (const uint8_t *)ica_buffer_text(head), head->size)};
    size_t size = strlen(path);
    if (!skipped.format) {
        feed->n_others++;
        return ICA_OK;
    }
    skipped.id = ica_text_copy_utf8(path, size);
    if (!skipped.id || !ICA_RESERVE(feed->skipped, feed->capacity, feed->n_skipped + 1)) {
        free(skipped.id);
        return ica_error_nomem(err, "the list of files");
    }
    enum ica_status status = ica_path_bytes(skipped.id, path, size, &skipped.path_bytes, err);
    feed->skipped[feed->n_skipped++] = skipped;
    return status;
}

#define TAR_HEADER_BYTES 512 /* enough to tell the user what kind of file it is */

/* Look at the beginning of a file whose name promises nothing: `*skipped` if it lies in a folder
 * and is no image. `failure` says why it is none. */
static enum ica_status look_at(struct ica_feed *feed, const struct ica_engine *engine,
                               const struct ica_found *found, bool *skipped,
                               struct ica_error *failure, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    struct ica_buffer head = {.max_bytes = found->named ? TAR_HEADER_BYTES : ICA_CODEC_SNIFF_BYTES};
    if (ica_file_read_head(found->path, head.max_bytes, &head, NULL) == ICA_OK &&
        ica_is_no_image(engine, (const uint8_t *)ica_buffer_text(&head), head.size, failure) &&
        !found->named) {
        *skipped = true;
        status = skip(feed, found->path, &head, err);
    }
    ica_buffer_clear(&head);
    return status;
}

/* That there are too many images is a matter of an option. */
static enum ica_status with_limit(enum ica_status status, struct ica_error *err)
{
    return status == ICA_EINVALID ? ica_error_prefix(err, status, "--max-images: ") : status;
}

/* Give the run what an earlier one has found out about the file, if there was one. */
static enum ica_status add_cached(struct ica_run *run, const struct ica_found *found, bool *known,
                                  struct ica_error *err)
{
    char *path = realpath(found->path, NULL);
    enum ica_status status =
        path ? ica_run_add_cached(run, found->path, strlen(found->path), path, known, err) : ICA_OK;
    free(path);
    return status;
}

static void read_ahead(struct ica_feed *feed, const struct ica_found *found)
{
    ica_read_ahead_advance(&feed->ahead, (size_t)(found - feed->found.items), feed->found.n_items);
    for (size_t i = feed->ahead.begin; i < feed->ahead.end; i++) {
        const struct ica_found *next = &feed->found.items[i];
        if (!next->failure && ica_is_image_name(next->path)) {
            ica_file_prefetch(next->path);
        }
    }
}

/* Read one file and give it, or the reason why there is none, to the run. */
static enum ica_status add_file(struct ica_feed *feed, const struct ica_engine *engine,
                                struct ica_run *run, const struct ica_found *found,
                                struct ica_error *err)
{
    struct ica_error failure = {0};
    bool skipped = false;
    bool known = false;
    bool is_video = feed->settings->videos && found->is_video;
    enum ica_status status = ICA_OK;
    if (found->failure) {
        failure = *found->failure;
    } else if (found->is_ignored) {
        feed->n_others++;
        return ICA_OK;
    } else if (feed->settings->videos && !is_video && ica_is_video_name(found->path)) {
        return ICA_OK; /* a Live Photo's video goes wherever its photo goes */
    } else if (!is_video && !ica_is_image_name(found->path)) {
        status = look_at(feed, engine, found, &skipped, &failure, err);
    }
    if (status || skipped) {
        return status;
    }
    if (!failure.status) {
        status = add_cached(run, found, &known, err);
    }
    feed->names[feed->n_names++] = found->path;
    if (status || known) {
        return with_limit(status, err);
    }
    read_ahead(feed, found);
    status = failure.status ? ICA_OK : ica_run_load_model(run, err);
    if (status) {
        return status;
    }
    size_t size = strlen(found->path);
    struct ica_media_file media = ica_media_empty((size_t)feed->settings->max_file_size_bytes);
    if (!failure.status) {
        failure.status = read_again(&feed->files, feed->n_names - 1, &media, &failure);
    }
    status = failure.status ? ica_run_reject(run, found->path, size, &failure, err)
                            : ica_run_add_media(run, found->path, size, &media, err);
    ica_media_clear(&media);
    return with_limit(status, err);
}

bool ica_feed_takes(const struct ica_feed *feed, const struct ica_engine *engine,
                    const struct ica_found *found)
{
    if (found->failure || found->is_ignored) {
        return false;
    }
    if (feed->settings->videos && ica_is_video_name(found->path)) {
        return found->is_video;
    }
    struct ica_buffer head = {.max_bytes = ICA_CODEC_SNIFF_BYTES};
    bool is_image =
        found->named ||
        (!ica_file_read_head(found->path, head.max_bytes, &head, NULL) &&
         !ica_is_no_image(engine, (const uint8_t *)ica_buffer_text(&head), head.size, NULL));
    ica_buffer_clear(&head);
    return is_image;
}

size_t ica_feed_count_images(const struct ica_feed *feed)
{
    size_t n = 0;
    for (size_t i = 0; i < feed->found.n_items; i++) {
        const struct ica_found *found = &feed->found.items[i];
        n += found->named || ica_is_image_name(found->path) ||
             (feed->settings->videos && found->is_video);
    }
    return n;
}

enum ica_status ica_feed_run(struct ica_feed *feed, const struct ica_engine *engine,
                             struct ica_run *run, struct ica_error *err)
{
    feed->engine = engine;
    enum ica_status status = feed->settings->videos && !ica_engine_reads_videos(engine)
                                 ? ica_error_set(err, ICA_EUNAVAILABLE, ICA_INSTALL_FFMPEG)
                                 : ICA_OK;
    for (size_t i = 0; i < feed->found.n_items && !status; i++) {
        status = ica_interrupted() ? ica_error_set(err, ICA_ECANCELLED, "The work was cancelled.")
                                   : add_file(feed, engine, run, &feed->found.items[i], err);
        if (!status && feed->visit) {
            status = ica_run_embed_ready(run, feed->visit, feed->context, err);
        }
    }
    return status || feed->n_names > 0 ? status : nothing_found(feed, err);
}

void ica_feed_tell_skipped(const struct ica_feed *feed)
{
    struct ica_format_counts counts = ica_skipped_counts(feed->skipped, feed->n_skipped);
    ica_skipped_tell(&counts);
}

void ica_feed_give_skipped(struct ica_feed *feed, struct ica_result *result)
{
    result->skipped = feed->skipped;
    result->n_skipped = feed->n_skipped;
    feed->skipped = NULL;
    feed->n_skipped = feed->capacity = 0;
}

void ica_feed_clear(struct ica_feed *feed)
{
    for (size_t i = 0; i < feed->n_skipped; i++) {
        free(feed->skipped[i].id);
        free(feed->skipped[i].path_bytes);
    }
    free(feed->skipped);
    if (!feed->borrows_files) {
        ica_found_list_clear(&feed->found);
    }
    free(feed->names);
    free(feed->private_paths);
    *feed = (struct ica_feed){0};
}
