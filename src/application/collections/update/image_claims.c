/* SPDX-License-Identifier: Apache-2.0 */
/* A claim is a candidate match between a file and a stored image, found by comparing miniatures
 * (tiny copies). Files are read in small batches and compared in parallel. No model is involved, so
 * identity does not depend on which one is used. */
#include "application/collections/update/image_claims.h"

#include <math.h>
#include <stdlib.h>

#include "application/collections/collection_images.h"
#include "base/memory.h"
#include "domain/image/local_time.h"
#include "domain/image/same_picture.h"
#include "domain/stages.h"

#define BATCH           8
#define BATCH_BYTES     ((size_t)64 << 20) /* a batch ends once it is this large */
#define BURST_S         600 /* dates that differ by more were corrected, or are unrelated */
#define MIN_EDIT_SCORE  0.7
#define MIN_DATED_SCORE 0.4 /* the score that suffices if the capture times are equal */

struct stored {
    const struct ica_collection_image *image;
    struct ica_miniature miniature; /* width 0: there is none */
    struct ica_picture_tone tone;
};

struct probe {
    struct ica_image_task *task;
    struct ica_buffer content;
    struct ica_decoded decoded;
    struct ica_claims claims;
    bool is_out_of_memory;
};

struct comparison {
    const struct ica_image_intake *intake;
    const struct ica_engine *engine;
    int64_t *numbers; /* image numbers of `stored` */
    struct stored *stored;
    size_t n_stored;
    size_t n_miniatures;
    struct probe probes[BATCH];
};

enum ica_status ica_claims_add(struct ica_claims *claims, const struct ica_claim *claim,
                               struct ica_error *err)
{
    if (!ICA_RESERVE(claims->items, claims->capacity, claims->n + 1)) {
        return ica_error_nomem(err, "the list of moved images");
    }
    claims->items[claims->n++] = *claim;
    return ICA_OK;
}

/* Pixels that are on disk are not loaded here. */
static enum ica_status collect_miniature(void *context, int64_t image,
                                         const struct ica_image_features *features,
                                         struct ica_error *err)
{
    struct comparison *comparison = context;
    size_t index = ica_number_find(comparison->numbers, comparison->n_stored, image);
    struct ica_miniature loaded;
    (void)err;
    if (index == SIZE_MAX || !features->miniature.width ||
        !ica_miniature_load(&features->miniature, &loaded)) {
        return ICA_OK;
    }
    struct stored *stored = &comparison->stored[index];
    stored->tone = ica_picture_tone(&loaded);
    if (features->miniature.shelf) {
        ica_miniature_clear(&loaded);
        loaded = features->miniature;
    }
    stored->miniature = loaded;
    comparison->n_miniatures++;
    return ICA_OK;
}

/* Seconds between the times at which both were taken; -1 if one is unknown. */
static int64_t date_gap_s(const struct ica_image_info *a, const struct ica_image_info *b)
{
    int64_t a_s;
    int64_t b_s;
    return a->facts.date_kind > ICA_DATE_CHANGED && b->facts.date_kind > ICA_DATE_CHANGED &&
                   ica_photo_clock_s(a, &a_s) && ica_photo_clock_s(b, &b_s)
               ? llabs(a_s - b_s)
               : -1;
}

static bool is_burst(int64_t gap_s)
{
    return gap_s > 0 && gap_s <= BURST_S;
}

static void claim(struct probe *probe, enum ica_claim_kind kind, double distance,
                  const struct ica_collection_image *image)
{
    const struct ica_claim candidate = {kind, distance, probe->task, image};
    probe->is_out_of_memory |= ica_claims_add(&probe->claims, &candidate, NULL) != ICA_OK;
}

bool ica_may_be_edit(const struct ica_image_info *stored, const struct ica_miniature *before,
                     const struct ica_image_info *info, const struct ica_miniature *now,
                     double min_score)
{
    int64_t gap_s = date_gap_s(stored, info);
    struct ica_miniature loaded;
    if (is_burst(gap_s)) {
        return false;
    }
    if (!ica_miniature_load(before, &loaded)) { /* nothing speaks against it */
        return true;
    }
    double score = ica_picture_edit_score(&loaded, now);
    ica_miniature_clear(&loaded);
    return score >= (gap_s == 0 ? MIN_DATED_SCORE : min_score);
}

/* Whether the decoded file is an edit of the image that was at its path. */
static bool is_edit(const struct stored *stored, const struct ica_decoded *decoded)
{
    const struct ica_image_info *before = &stored->image->info;
    bool is_resized =
        before->width != decoded->info.width || before->height != decoded->info.height;
    return (is_resized && date_gap_s(before, &decoded->info) == 0) ||
           ica_may_be_edit(before, &stored->miniature, &decoded->info, &decoded->miniature,
                           MIN_EDIT_SCORE);
}

/* Returns whether some image is much like the file, but none has exactly its picture. */
static bool claim_pictures(const struct comparison *comparison, struct probe *probe)
{
    const struct ica_picture_tone tone = ica_picture_tone(&probe->decoded.miniature);
    bool is_similar = false;
    bool is_exact = false;
    for (size_t i = 0; i < comparison->n_stored; i++) {
        const struct stored *stored = &comparison->stored[i];
        struct ica_miniature miniature;
        if (!stored->miniature.width || !ica_picture_tones_match(tone, stored->tone) ||
            !ica_miniature_load(&stored->miniature, &miniature)) {
            continue;
        }
        double distance = ica_picture_distance(&miniature, &probe->decoded.miniature);
        ica_miniature_clear(&miniature);
        if (distance <= 0 || (isfinite(distance) &&
                              !is_burst(date_gap_s(&stored->image->info, &probe->decoded.info)))) {
            claim(probe, ICA_CLAIM_PICTURE, distance, stored->image);
        }
        is_similar = true;
        is_exact |= distance <= 0;
    }
    return is_similar && !is_exact;
}

/* The scale at which a file is decoded changes its miniature slightly. A stored one may be from
 * before embedded previews were used, from before quality was assessed, and then from the cache
 * of a run without previews. */
static const struct scale {
    uint32_t preview_side;
    bool assesses_quality;
    bool main_image_only;
} scales[] = {{ICA_PREVIEW_SIDE, true, false},
              {ICA_PREVIEW_SIDE, true, true},
              {ICA_PREVIEW_SIDE, false, true},
              {0, false, true}};

static bool decode(const struct comparison *comparison, struct probe *probe, struct scale scale)
{
    const struct ica_decode_request request = {
        .bytes = probe->content.data,
        .size_bytes = probe->content.size,
        .crop = comparison->engine->embedder->model.crop,
        .thumbnail_side = scale.preview_side,
        .main_image_only = scale.main_image_only,
        .assesses_quality = scale.assesses_quality,
        .defers_blur = true,
        .miniature_pixels = ICA_MINIATURE_PIXELS,
    };
    struct ica_error error = {0};
    ica_decoded_clear(&probe->decoded);
    probe->decoded = (struct ica_decoded){0};
    if (request.size_bytes == 0 ||
        ica_decoder_decode(comparison->engine->decoder, &request, &probe->decoded, &error)) {
        probe->is_out_of_memory |= error.status == ICA_ENOMEM;
        return false;
    }
    ica_image_intake_read_facts(comparison->intake, probe->task, &probe->decoded.info,
                                &probe->decoded.notes);
    return probe->decoded.miniature.samples != NULL;
}

/* The stored image that was at the task's path; NULL if there is none to be matched. */
static const struct stored *stored_at(const struct comparison *comparison,
                                      const struct ica_image_task *task)
{
    size_t index = task->known ? ica_number_find(comparison->numbers, comparison->n_stored,
                                                 task->known->number)
                               : SIZE_MAX;
    return index == SIZE_MAX ? NULL : &comparison->stored[index];
}

/* Whether the file has the picture of `image`, or exactly that of another which was there until
 * now. */
static bool is_explained(const struct probe *probe, const struct ica_collection_image *image)
{
    for (size_t i = 0; i < probe->claims.n; i++) {
        const struct ica_claim *candidate = &probe->claims.items[i];
        if (candidate->image == image || (candidate->distance <= 0 && !candidate->image->is_gone)) {
            return true;
        }
    }
    return false;
}

static void examine(void *context, size_t i)
{
    struct comparison *comparison = context;
    struct probe *probe = &comparison->probes[i];
    const struct stored *before = stored_at(comparison, probe->task);
    bool is_read = false;
    bool is_near_miss = true;
    for (size_t s = 0; s < ICA_ARRAY_LEN(scales) && is_near_miss; s++) {
        is_read = decode(comparison, probe, scales[s]);
        is_near_miss = is_read && claim_pictures(comparison, probe);
    }
    if (before && !is_explained(probe, before->image) &&
        (!is_read || !before->miniature.width || is_edit(before, &probe->decoded))) {
        claim(probe, ICA_CLAIM_PATH, 0, before->image);
    }
}

/* Read files from `*next` on; returns how many. One that cannot be read is empty. */
static size_t read_batch(struct comparison *comparison, const struct ica_unmatched *unmatched,
                         size_t *next)
{
    struct ica_image_folder *folder = comparison->intake->folder;
    size_t n = 0;
    for (size_t bytes = 0; n < BATCH && bytes < BATCH_BYTES && *next < unmatched->n_tasks; n++) {
        struct probe *probe = &comparison->probes[n];
        *probe = (struct probe){.task = unmatched->tasks[(*next)++]};
        const struct ica_folder_file *file = probe->task->file;
        ica_buffer_init(&probe->content, folder->max_file_bytes);
        if (comparison->n_miniatures > 0 &&
            !ica_file_is_no_image(ica_collections_config(comparison->intake->collections)->engine,
                                  comparison->intake->folder, file, NULL) &&
            ica_image_folder_read(folder, file->path, 0, &probe->content, NULL)) {
            ica_buffer_clear(&probe->content);
        }
        bytes += probe->content.size;
    }
    return n;
}

/* Move the claims of the first `n` probes to `claims`, and clear the probes. */
static enum ica_status collect(struct comparison *comparison, size_t n, struct ica_claims *claims,
                               struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (struct probe *probe = comparison->probes; probe < comparison->probes + n; probe++) {
        if (probe->is_out_of_memory) {
            status = ica_error_nomem(err, "comparing images");
        }
        for (size_t i = 0; i < probe->claims.n && !status; i++) {
            status = ica_claims_add(claims, &probe->claims.items[i], err);
        }
        free(probe->claims.items);
        ica_decoded_clear(&probe->decoded);
        ica_buffer_clear(&probe->content);
    }
    return status;
}

static enum ica_status compare_all(struct comparison *comparison,
                                   const struct ica_unmatched *unmatched, struct ica_claims *claims,
                                   struct ica_error *err)
{
    const struct ica_image_intake *intake = comparison->intake;
    struct ica_collection_store *store = ica_collections_config(intake->collections)->store;
    enum ica_status status =
        store->ops->features(store, intake->id, NULL, comparison->numbers, comparison->n_stored,
                             collect_miniature, comparison, err);
    for (size_t next = 0; next < unmatched->n_tasks && !status;) {
        if (!ica_monitor_step(intake->monitor, ICA_STAGE_FINDING, next, 0)) {
            return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
        size_t n = read_batch(comparison, unmatched, &next);
        ica_parallel_run(&comparison->engine->executor->parallel, n, examine, comparison);
        status = collect(comparison, n, claims, err);
    }
    return status;
}

enum ica_status ica_claims_by_picture(struct ica_claims *claims,
                                      const struct ica_image_intake *intake,
                                      const struct ica_unmatched *unmatched, struct ica_error *err)
{
    size_t n = unmatched->n_images;
    struct comparison comparison = {
        .intake = intake,
        .engine = ica_collections_config(intake->collections)->engine,
        .numbers = ica_array_new(n, sizeof *comparison.numbers),
        .stored = ica_array_new(n, sizeof *comparison.stored),
    };
    for (; comparison.numbers && comparison.stored && comparison.n_stored < n;
         comparison.n_stored++) {
        const struct ica_collection_image *image = unmatched->images[comparison.n_stored];
        comparison.stored[comparison.n_stored].image = image;
        comparison.numbers[comparison.n_stored] = image->number;
    }
    enum ica_status status = comparison.n_stored == n
                                 ? compare_all(&comparison, unmatched, claims, err)
                                 : ica_error_nomem(err, "comparing images");
    for (size_t i = 0; i < comparison.n_stored; i++) {
        ica_miniature_clear(&comparison.stored[i].miniature);
    }
    free(comparison.numbers);
    free(comparison.stored);
    return status;
}
