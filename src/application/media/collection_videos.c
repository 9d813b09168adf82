/* SPDX-License-Identifier: Apache-2.0 */
/* Selects the videos of a collection, and finds frames and moments in one. */
#include "application/media/collection_videos.h"

#include <math.h>
#include <stdlib.h>

#include "application/collections/collection_images.h"
#include "application/collections/derived/derived_result.h"
#include "application/models/embed_picture.h"
#include "application/search/text_query.h"
#include "base/memory.h"
#include "domain/image/multi_crop.h"

#define SHOWN_FRAME_SIDE 960

/* ---- Which videos are included ---- */

enum ica_status ica_collection_videos_switch(struct ica_collections *collections, const char *id,
                                             bool is_on, struct ica_error *err)
{
    struct ica_collection_store *store = ica_collections_config(collections)->store;
    const struct ica_collection_change change = {.has_videos = &is_on};
    struct ica_collection collection;
    enum ica_status status = ica_collection_read(store, id, &collection, err);
    if (!status && !*collection.folder) {
        return ica_error_set(err, ICA_EINVALID, "Only a folder's collection can have videos.");
    }
    return status ? status : store->ops->change(store, id, 0, &change, NULL, err);
}

static struct ica_derived_result skipped_count(struct ica_collections *collections, const char *id)
{
    return ica_derived_result_of(collections, id, "skipped-videos");
}

size_t ica_collection_videos_skipped(struct ica_collections *collections, const char *id)
{
    const struct ica_derived_result stored = skipped_count(collections, id);
    void *items = NULL;
    size_t n = 0;
    bool is_known = !ica_derived_result_load(&stored, sizeof(uint64_t), &items, &n, NULL) && n == 1;
    size_t count = is_known ? *(const uint64_t *)items : 0;
    free(items);
    return count;
}

void ica_collection_videos_select(struct ica_collections *collections,
                                  const struct ica_collection *collection,
                                  struct ica_folder_files *files)
{
    bool skips = !collection->has_videos ||
                 !ica_engine_reads_videos(ica_collections_config(collections)->engine);
    uint64_t n_skipped = 0;
    for (size_t i = 0; i < files->n_items; i++) {
        n_skipped += skips && files->items[i].is_video;
        files->items[i].is_video &= collection->has_videos;
    }
    if (n_skipped != ica_collection_videos_skipped(collections, collection->id)) {
        const struct ica_derived_result stored = skipped_count(collections, collection->id);
        ica_derived_result_save(&stored, sizeof n_skipped, &n_skipped, 1);
    }
}

/* ---- One video ---- */

static enum ica_status read_frames(struct ica_collections *collections,
                                   const struct ica_collection *collection,
                                   const struct ica_collection_image *video, uint32_t side,
                                   struct ica_storyboard *out, struct ica_error *err)
{
    struct ica_original_files files = {0};
    enum ica_status status = ica_original_files_open(&files, collections, collection, err);
    status = status ? status : ica_original_files_frames(&files, video, side, out, err);
    ica_original_files_close(&files);
    return status;
}

enum ica_status ica_collection_video_frames(struct ica_collections *collections,
                                            const struct ica_collection *collection,
                                            const struct ica_collection_image *video,
                                            struct ica_buffer *out, struct ica_error *err)
{
    const struct ica_encoder *encoder = ica_collections_config(collections)->engine->encoder;
    struct ica_storyboard board = {0};
    struct ica_pixels stack = {0};
    enum ica_status status =
        read_frames(collections, collection, video, SHOWN_FRAME_SIDE, &board, err);
    status = status ? status : ica_storyboard_stack(&board, &stack, err);
    status = status ? status : encoder->encode(&stack, out, err);
    ica_pixels_clear(&stack);
    ica_storyboard_clear(&board);
    return status;
}

static enum ica_status find_best_frame(const struct ica_text_query *query,
                                       struct ica_embedder *embedder,
                                       const struct ica_storyboard *board, int64_t *time_ms,
                                       struct ica_error *err)
{
    const struct ica_model *model = &embedder->model;
    struct ica_pixels squares = {0};
    float *numbers = ica_array_new(model->dim + model->n_classes, sizeof *numbers);
    if (!numbers) {
        return ica_error_nomem(err, "an embedding");
    }
    const struct ica_text_candidate frame = {.embedding = query->refiner ? NULL : numbers,
                                             .refined = query->refiner ? numbers : NULL};
    double best = -HUGE_VAL;
    enum ica_status status = ica_frames_model_input(board, model->crop, &squares, err);
    for (uint32_t i = 0; i < board->n && !status; i++) {
        const struct ica_pixels square = ica_column_at(&squares, i);
        status = ica_embed_picture(embedder, &square, numbers, numbers + model->dim, err);
        double score = ica_text_query_score(query, &frame);
        *time_ms = score > best ? board->frames[i].time_ms : *time_ms;
        best = fmax(best, score);
    }
    ica_pixels_clear(&squares);
    free(numbers);
    return status;
}

enum ica_status ica_collection_video_moment(struct ica_collections *collections,
                                            const struct ica_collection *collection,
                                            const struct ica_collection_image *video,
                                            const char *text, enum ica_language language,
                                            int64_t *time_ms, struct ica_error *err)
{
    const struct ica_engine *engine = ica_collections_config(collections)->engine;
    struct ica_text_query query = {0};
    struct ica_storyboard board = {0};
    *time_ms = 0;
    enum ica_status status = ica_text_query_init(&query, engine, text, language, err);
    struct ica_embedder *embedder = query.refiner ? query.refiner : engine->embedder;
    status = status ? status
                    : read_frames(collections, collection, video,
                                  ica_frames_side_for(embedder->model.crop), &board, err);
    if (!status && board.n > 1) {
        status = find_best_frame(&query, embedder, &board, time_ms, err);
    }
    ica_storyboard_clear(&board);
    ica_text_query_clear(&query);
    return status;
}

/* ---- Clips ---- */

enum ica_status ica_collection_video_clip(struct ica_collections *collections,
                                          const struct ica_collection *collection,
                                          const struct ica_collection_image *video,
                                          const struct ica_monitor *monitor, struct ica_buffer *out,
                                          struct ica_error *err)
{
    struct ica_original_files files = {0};
    struct ica_media_file file = {0};
    enum ica_status status = ica_original_files_open(&files, collections, collection, err);
    status = status ? status : ica_original_files_read_indexed(&files, video, &file, err);
    status = status ? status : ica_media_clip(files.config->engine, &file, monitor, out, err);
    ica_media_clear(&file);
    ica_original_files_close(&files);
    return status;
}
