/* SPDX-License-Identifier: Apache-2.0 */
/* Marks the clean-up suggestions that are certain: the keeper (the file that stays) shows
 * everything that the removed file does. A question is a duplicate set, burst or bad photo to
 * review. The stored miniatures (tiny copies) cannot tell two faces' expressions or two pages
 * apart, so both files are decoded again at a larger size. Verdicts are cached by file hashes. */
#include "application/collections/derived/clean_up.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "application/collections/collection_images.h"
#include "application/collections/derived/copy_content.h"
#include "application/collections/derived/derived_result.h"
#include "base/file_io.h"
#include "base/memory.h"
#include "domain/bursts/same_scene.h"
#include "domain/clustering/cancellation.h"
#include "domain/image/unseen_content.h"

#define QUESTIONS_PER_STEP 16

/* Has no padding, so that it can be stored. */
struct verdict {
    char pair[31]; /* the start of both hashes, and the kind of test; "" if not compared */
    bool is_same;
};

struct verifier {
    const struct ica_clean_up *plan;
    struct ica_original_files files;
    const struct verdict *stored; /* sorted */
    size_t n_stored;
    struct verdict *verdicts; /* per file of the plan */
    size_t first_question;    /* where the current step began */
};

/* The keeper that was decoded last; the frames of a burst share one. */
struct decoded_keeper {
    size_t image;
    struct ica_decoded decoded;
};

static int compare_verdicts(const void *a, const void *b)
{
    const struct verdict *x = a;
    const struct verdict *y = b;
    return memcmp(x->pair, y->pair, sizeof x->pair);
}

static const struct ica_collection_image *image_at(const struct verifier *verifier, size_t image)
{
    return &verifier->plan->snapshot->images->items[image];
}

static bool decode(const struct verifier *verifier, size_t image, bool is_copy,
                   struct ica_decoded *out, unsigned *unseen)
{
    const struct ica_image_info *info = &image_at(verifier, image)->info;
    struct ica_decode_request request = {.main_image_only = true};
    if (is_copy) {
        request.exact = true; /* shrinking while decoding moves the far edges by up to a pixel */
        request.thumbnail_side = (uint32_t)ica_size_min(
            ica_miniature_side(info->width, info->height, ICA_COPY_CLOSE_UP_PIXELS),
            ICA_MAX_THUMBNAIL_SIDE);
    } else {
        request.miniature_pixels = ICA_CLOSE_UP_PIXELS;
    }
    ica_decoded_clear(out);
    *out = (struct ica_decoded){0};
    return ica_copy_decode(&verifier->files, image_at(verifier, image), request, out, unseen) &&
           !out->info.incomplete;
}

/* A hash of parts may outlast a change of its bytes; the time of the change does not. */
static void write_key(const struct ica_collection_image *image, char *key, size_t size)
{
    char text[ICA_SHA256_TEXT_SIZE];
    (void)snprintf(text, sizeof text, "%015" PRIx64,
                   (uint64_t)(image->ctime_ns + image->number) % (UINT64_C(1) << 60));
    memcpy(key, ica_media_hash_is_whole(&image->info) ? image->sha256 : text, size);
}

static bool have_same_bytes(const struct verifier *verifier, const struct ica_question_file *file)
{
    const char *folder = verifier->plan->snapshot->collection.folder;
    char *removed = ica_file_path(folder, image_at(verifier, file->image)->path);
    char *kept = ica_file_path(folder, image_at(verifier, file->keeper)->path);
    bool is_same = removed && kept && ica_files_have_same_bytes(removed, kept);
    free(removed);
    free(kept);
    return is_same;
}

static bool is_same_up_close(const struct verifier *verifier, const struct ica_question_file *file,
                             bool is_copy, struct decoded_keeper *keeper)
{
    struct verdict *out = &verifier->verdicts[file - verifier->plan->files];
    struct verdict verdict = {0};
    size_t half = sizeof verdict.pair / 2;
    write_key(image_at(verifier, file->image), verdict.pair, half);
    write_key(image_at(verifier, file->keeper), verdict.pair + half, half);
    verdict.pair[2 * half] = is_copy ? 'c' : 'b';
    const struct verdict *known = verifier->n_stored
                                      ? bsearch(&verdict, verifier->stored, verifier->n_stored,
                                                sizeof verdict, compare_verdicts)
                                      : NULL;
    if (known) {
        *out = *known;
        return out->is_same;
    }
    if (!ica_media_hash_is_whole(&image_at(verifier, file->image)->info)) {
        verdict.is_same = have_same_bytes(verifier, file);
        *out = verdict;
        return out->is_same;
    }
    unsigned unseen;
    if (keeper->image != file->keeper) {
        keeper->image = decode(verifier, file->keeper, is_copy, &keeper->decoded, &unseen)
                            ? file->keeper
                            : SIZE_MAX;
    }
    struct ica_decoded frame = {0};
    if (keeper->image == file->keeper && decode(verifier, file->image, is_copy, &frame, &unseen)) {
        verdict.is_same =
            !(unseen & ICA_UNSEEN_MORE) &&
            (is_copy ? ica_close_up_is_copy(&keeper->decoded.thumbnail, &frame.thumbnail)
                     : ica_close_up_covers(&keeper->decoded.miniature, &frame.miniature));
        *out = verdict;
    }
    ica_decoded_clear(&frame);
    return out->is_same;
}

static bool is_certain(const struct verifier *verifier, const struct ica_question *question,
                       const struct ica_question_file *file, struct decoded_keeper *keeper)
{
    if (file->keeper == ICA_NO_KEEPER ||
        ica_clean_up_affects_album(verifier->plan, question, file)) {
        return false;
    }
    const struct ica_collection_image *removed = image_at(verifier, file->image);
    const struct ica_collection_image *kept = image_at(verifier, file->keeper);
    if (removed->info.duration_ms) {
        return strcmp(removed->sha256, kept->sha256) == 0 &&
               is_same_up_close(verifier, file, true, keeper);
    }
    if (question->section == ICA_CLEAN_UP_DUPLICATES) {
        return strcmp(removed->sha256, kept->sha256) == 0 ||
               is_same_up_close(verifier, file, true, keeper);
    }
    return question->is_rapid && !(file->traits & ICA_TRAIT_VIDEO) &&
           strcmp(removed->info.format, kept->info.format) == 0 &&
           is_same_up_close(verifier, file, false, keeper);
}

/* A burst is certain as a whole or not at all: in a focus stack or a slow pan, the neighbours of
 * the best frame look just like it. */
static void verify_question(void *context, size_t offset)
{
    const struct verifier *verifier = context;
    const struct ica_question *question =
        &verifier->plan->questions[verifier->first_question + offset];
    struct decoded_keeper keeper = {.image = SIZE_MAX};
    bool is_refuted = false;
    for (size_t i = 0; i < question->n_files && !is_refuted; i++) {
        struct ica_question_file *file = &question->files[i];
        if (ica_question_file_goes(file)) {
            file->is_certain = is_certain(verifier, question, file, &keeper);
            is_refuted = !file->is_certain && question->section == ICA_CLEAN_UP_BURSTS;
        }
    }
    for (size_t i = 0; i < question->n_files && is_refuted; i++) {
        question->files[i].is_certain = false;
    }
    ica_decoded_clear(&keeper.decoded);
}

static void save(const struct ica_derived_result *result, struct verdict verdicts[], size_t n)
{
    size_t n_compared = 0;
    for (size_t i = 0; i < n; i++) {
        if (*verdicts[i].pair) {
            verdicts[n_compared++] = verdicts[i];
        }
    }
    qsort(verdicts, n_compared, sizeof *verdicts, compare_verdicts);
    ica_derived_result_save(result, sizeof *verdicts, verdicts, n_compared);
}

static enum ica_status verify(struct ica_clean_up *plan, const char *cache,
                              const struct ica_monitor *monitor, struct ica_error *err)
{
    const struct ica_collection *collection = &plan->snapshot->collection;
    const struct ica_derived_result result =
        ica_derived_result_of(plan->collections, collection->id, cache);
    struct verifier verifier = {.plan = plan};
    if (ica_original_files_open(&verifier.files, plan->collections, collection, NULL)) {
        return ICA_OK; /* nothing is certain while the folder is not mounted */
    }
    void *stored = NULL;
    verifier.verdicts = ica_array_new(plan->n_files, sizeof *verifier.verdicts);
    enum ica_status status = verifier.verdicts
                                 ? ica_derived_result_load(&result, sizeof(struct verdict), &stored,
                                                           &verifier.n_stored, err)
                                 : ica_error_nomem(err, "the suggestions");
    verifier.stored = stored;
    while (verifier.first_question < plan->n_questions && !status) {
        size_t n = ica_size_min(QUESTIONS_PER_STEP, plan->n_questions - verifier.first_question);
        ica_parallel_run(&verifier.files.config->engine->executor->parallel, n, verify_question,
                         &verifier);
        verifier.first_question += n;
        status = ica_clustering_look(monitor, verifier.first_question, plan->n_questions, err);
    }
    /* Save after a cancellation too, so that the next try resumes. */
    if (verifier.verdicts && verifier.first_question > 0) {
        save(&result, verifier.verdicts, plan->n_files);
    }
    free(stored);
    free(verifier.verdicts);
    ica_original_files_close(&verifier.files);
    return status;
}

enum ica_status ica_clean_up_verify(struct ica_clean_up *plan, const struct ica_monitor *monitor,
                                    struct ica_error *err)
{
    return verify(plan, "close-ups", monitor, err);
}

/* A plan of empty questions about duplicates, with as many questions and files as images. */
static enum ica_status make_blank_plan(struct ica_clean_up *out,
                                       struct ica_collections *collections,
                                       const struct ica_snapshot *snapshot, struct ica_error *err)
{
    size_t n = snapshot->images->n;
    *out = (struct ica_clean_up){collections,
                                 snapshot,
                                 ica_array_new(n, sizeof *out->questions),
                                 n,
                                 ica_array_new(n, sizeof *out->files),
                                 n,
                                 ica_split_layout_find(snapshot->images->items, n),
                                 false};
    return out->questions && out->files ? ICA_OK : ica_error_nomem(err, "near-duplicates");
}

static uint64_t pixels_of(const struct ica_snapshot *snapshot, size_t image)
{
    const struct ica_image_info *info = &snapshot->images->items[image].info;
    return (uint64_t)info->width * info->height;
}

/* Ask about a set-aside image if the rules for it have changed. */
static bool ask_again(const struct ica_clean_up *plan, size_t image)
{
    const struct ica_snapshot *snapshot = plan->snapshot;
    struct ica_question *question = &plan->questions[image];
    struct ica_question_file *file = &plan->files[image];
    file->image = image;
    question->files = file;
    question->n_files = ica_cull_find_keeper(snapshot->marks, snapshot->images->numbers,
                                             snapshot->images->n, image, &file->keeper) &&
                        file->keeper != ICA_NO_KEEPER &&
                        (pixels_of(snapshot, image) < pixels_of(snapshot, file->keeper) ||
                         ica_clean_up_affects_album(plan, question, file));
    return question->n_files > 0;
}

enum ica_status ica_clean_up_recheck(struct ica_clean_up *out, struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot,
                                     const struct ica_monitor *monitor, struct ica_error *err)
{
    enum ica_status status = make_blank_plan(out, collections, snapshot, err);
    bool has_doubts = false;
    for (size_t d = 0; d < snapshot->decisions->n && !status; d++) {
        const struct ica_decision *decision = &snapshot->decisions->items[d];
        bool is_unchecked = strcmp(decision->text, ICA_ACCEPTED_UNCHECKED) == 0;
        for (size_t i = 0; i < snapshot->images->n && is_unchecked; i++) {
            has_doubts |= snapshot->marks[i].decision == decision->number && ask_again(out, i);
        }
    }
    return has_doubts ? verify(out, "close-ups-of-accepted", monitor, err) : status;
}

/* Make question `s` of each set `s`, with its files in the order of its members. */
static void ask_about_sets(struct ica_clean_up *plan, const struct ica_collection_result *made)
{
    const struct ica_near_duplicates *found = &made->result.clustering.near_duplicates;
    const struct ica_collection_image *images = plan->snapshot->images->items;
    struct ica_question_file *file = plan->files;
    plan->n_questions = found->n_sets;
    for (size_t s = 0; s < found->n_sets; s++) {
        plan->questions[s].files = file;
        plan->questions[s].n_files = found->sets[s].n_members;
        for (size_t m = 0; m < found->sets[s].n_members; m++, file++) {
            size_t row = found->sets[s].members[m];
            const struct ica_copy_fate *fate = &made->fates[row];
            bool is_suggested = fate->verdict == ICA_COPY_SPARE &&
                                !made->result.images[fate->instead].copy.is_chosen;
            file->image = (size_t)(made->images[row] - images);
            file->keeper = (size_t)(made->images[is_suggested ? fate->instead : row] - images);
            file->is_changed = fate->verdict == ICA_COPY_CHANGED;
            file->is_unpicked = made->result.images[row].copy.is_unpicked;
        }
    }
}

enum ica_status ica_clean_up_keep_uncertain(
    struct ica_collection_result *made, bool includes_albums, struct ica_collections *collections,
    const struct ica_snapshot *snapshot, const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_clean_up rechecked;
    struct ica_clean_up plan = {0};
    enum ica_status status = ica_clean_up_recheck(&rechecked, collections, snapshot, monitor, err);
    status = status ? status : make_blank_plan(&plan, collections, snapshot, err);
    if (!status) {
        plan.includes_albums = includes_albums;
        ask_about_sets(&plan, made);
        status = verify(&plan, "close-ups-of-copies", monitor, err);
    }
    for (size_t s = 0; s < plan.n_questions && !status; s++) {
        const struct ica_question *set = &plan.questions[s];
        for (size_t m = 0; m < set->n_files; m++) {
            const struct ica_question_file *file = &set->files[m];
            size_t row = made->result.clustering.near_duplicates.sets[s].members[m];
            bool stays = ica_question_file_goes(file)
                             ? !file->is_certain
                             : ica_clean_up_is_refuted(&rechecked, file->image);
            if (made->fates[row].verdict != ICA_COPY_SPARE) {
                continue;
            }
            size_t keeper =
                (size_t)(made->images[made->fates[row].instead] - snapshot->images->items);
            if (!ica_question_file_goes(file) &&
                ica_clean_up_find_edited(snapshot, file->image, keeper) != SIZE_MAX) {
                made->fates[row].verdict = ICA_COPY_UNCONFIRMED;
                made->result.images[row].copy.unseen |= ICA_UNSEEN_MORE;
            } else if (stays) {
                made->fates[row].verdict = ica_clean_up_affects_album(&plan, set, file)
                                               ? ICA_COPY_IN_ALBUM
                                               : ICA_COPY_UNIQUE;
                made->fates[row].differences =
                    made->fates[row].verdict == ICA_COPY_UNIQUE ? ICA_DIFFERS_LOOK : 0;
                made->result.images[row].copy.unseen |= ICA_UNSEEN_MORE;
            }
        }
    }
    ica_clean_up_clear(&rechecked);
    ica_clean_up_clear(&plan);
    return status;
}
