/* SPDX-License-Identifier: Apache-2.0 */
/* Confirms near-duplicates among HEIC and AVIF files by decoding their main images. They were
 * matched by their embedded thumbnails, which are softer and may be stale. */
#include "application/media/copy_confirmation.h"

#include <stdlib.h>
#include <string.h>

#include "application/media/media_file.h"
#include "base/memory.h"
#include "domain/best_copy.h"
#include "domain/image/embedded_preview.h"
#include "domain/image/pixels.h"
#include "domain/image/same_picture.h"
#include "domain/stages.h"

#define FILES_PER_WORKER 4 /* files between checks for cancellation */

struct check {
    struct ica_result_image *image;
    bool is_confirmed;
};

struct batch {
    const struct ica_engine *engine;
    struct ica_file_source *files;
    struct check *checks;
};

static int compare_hashes(const void *a, const void *b)
{
    return memcmp(a, b, ICA_SHA256_TEXT_SIZE - 1);
}

static bool decode(const struct ica_engine *engine, const struct ica_buffer *file,
                   bool main_image_only, struct ica_decoded *out)
{
    const struct ica_decode_request request = {.bytes = file->data,
                                               .size_bytes = file->size,
                                               .crop = engine->embedder->model.crop,
                                               .main_image_only = main_image_only,
                                               .miniature_pixels = ICA_MINIATURE_PIXELS};
    return !ica_decoder_decode(engine->decoder, &request, out, NULL);
}

static void run_check(void *context, size_t i)
{
    const struct batch *batch = context;
    struct check *check = &batch->checks[i];
    struct ica_decoded main_image = {0};
    struct ica_decoded usual = {0};
    struct ica_media_file file = ica_media_empty(batch->files->max_file_bytes);
    if (!ica_file_source_read(batch->files, check->image->source, &file, NULL) &&
        decode(batch->engine, &file.content, false, &usual) &&
        (!usual.is_from_preview || decode(batch->engine, &file.content, true, &main_image))) {
        check->image->sharpness =
            ica_sharpness(usual.is_from_preview ? &main_image.model : &usual.model);
        check->is_confirmed =
            !usual.is_from_preview || ica_same_look(&main_image.miniature, &usual.miniature);
    }
    ica_decoded_clear(&main_image);
    ica_decoded_clear(&usual);
    ica_media_clear(&file);
}

/* Identical files need no check, and neither do the frames of a burst: none of them is removed, and
 * their thumbnails are comparable. */
static bool needs_check(const struct ica_result *result, const struct ica_duplicate_set *set)
{
    for (size_t m = 0; m < set->n_members; m++) {
        const struct ica_result_image *a = &result->images[set->members[m]];
        for (size_t k = 0; ica_is_slow_to_decode(&a->info) && k < set->n_members; k++) {
            const struct ica_result_image *b = &result->images[set->members[k]];
            if (strcmp(a->sha256, b->sha256) != 0 &&
                (!ica_is_slow_to_decode(&b->info) || !ica_copies_are_versions(a, b) ||
                 (uint64_t)a->info.width * a->info.height !=
                     (uint64_t)b->info.width * b->info.height)) {
                return true;
            }
        }
    }
    return false;
}

/* Applies what is known, and lists the other images. Returns how many. */
static size_t list_checks(struct ica_result *result, const struct ica_confirmed_copies *known,
                          struct check checks[])
{
    const struct ica_near_duplicates *found = &result->clustering.near_duplicates;
    size_t n = 0;
    for (size_t s = 0; s < found->n_sets; s++) {
        const struct ica_duplicate_set *set = &found->sets[s];
        size_t n_members = needs_check(result, set) ? set->n_members : 0;
        for (size_t m = 0; m < n_members; m++) {
            struct ica_result_image *image = &result->images[set->members[m]];
            const struct ica_confirmed_copy *copy =
                known->n
                    ? bsearch(image->sha256, known->items, known->n, sizeof *copy, compare_hashes)
                    : NULL;
            if (copy) {
                image->sharpness = copy->sharpness;
            } else if (ica_is_slow_to_decode(&image->info)) {
                checks[n++] = (struct check){.image = image};
            }
        }
    }
    return n;
}

static enum ica_status apply(const struct ica_result *result, const struct check checks[], size_t n,
                             struct ica_confirmed_copies *known, struct ica_error *err)
{
    size_t capacity = known->n;
    if (!ICA_RESERVE(known->items, capacity, known->n + n)) {
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t i = 0; i < n; i++) {
        struct ica_result_image *image = checks[i].image;
        if (checks[i].is_confirmed) {
            struct ica_confirmed_copy *copy = &known->items[known->n++];
            memcpy(copy->sha256, image->sha256, sizeof copy->sha256);
            copy->sharpness = image->sharpness;
        } else {
            image->copy.look = result->n_images + i; /* unique: other values are row indices */
        }
    }
    qsort(known->items, known->n, sizeof *known->items, compare_hashes);
    return ICA_OK;
}

enum ica_status ica_copies_confirm(struct ica_result *result, const struct ica_engine *engine,
                                   struct ica_file_source *files,
                                   struct ica_confirmed_copies *known,
                                   const struct ica_monitor *monitor, struct ica_error *err)
{
    struct check *checks = ica_array_new(result->n_images, sizeof *checks);
    if (!checks) {
        return ica_error_nomem(err, "near-duplicates");
    }
    size_t n = list_checks(result, known, checks);
    enum ica_status status = ICA_OK;
    for (size_t done = 0; files && done < n && !status;) {
        struct ica_parallel *parallel = &engine->executor->parallel;
        struct batch batch = {engine, files, checks + done};
        size_t count = ica_size_min(n - done, FILES_PER_WORKER * parallel->n_workers);
        ica_parallel_run(parallel, count, run_check, &batch);
        done += count;
        if (!ica_monitor_step(monitor, ICA_STAGE_CLUSTERING, done, n)) {
            status = ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
        }
    }
    if (!status && n > 0) {
        status = apply(result, checks, n, known, err);
    }
    free(checks);
    return status;
}
