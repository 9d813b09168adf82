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
    char pair[31]; /* the beginnings of both hashes; "" if the files were not compared */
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

static bool decode(const struct verifier *verifier, size_t image, struct ica_decoded *out,
                   unsigned *unseen)
{
    const struct ica_decode_request request = {.main_image_only = true,
                                               .miniature_pixels = ICA_CLOSE_UP_PIXELS};
    ica_decoded_clear(out);
    *out = (struct ica_decoded){0};
    return ica_copy_decode(&verifier->files, image_at(verifier, image), request, out, unseen) &&
           !out->info.incomplete;
}

/* A video's fingerprint may outlast a change of its bytes; the time of the change does not. */
static void write_key(const struct ica_collection_image *image, char *key, size_t size)
{
    char text[ICA_SHA256_TEXT_SIZE];
    (void)snprintf(text, sizeof text, "%015" PRIx64,
                   (uint64_t)(image->ctime_ns + image->number) % (UINT64_C(1) << 60));
    memcpy(key, image->info.duration_ms ? text : image->sha256, size);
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
                             struct decoded_keeper *keeper)
{
    struct verdict *out = &verifier->verdicts[file - verifier->plan->files];
    struct verdict verdict = {0};
    size_t half = sizeof verdict.pair / 2;
    write_key(image_at(verifier, file->image), verdict.pair, half);
    write_key(image_at(verifier, file->keeper), verdict.pair + half, half);
    const struct verdict *known = verifier->n_stored
                                      ? bsearch(&verdict, verifier->stored, verifier->n_stored,
                                                sizeof verdict, compare_verdicts)
                                      : NULL;
    if (known) {
        *out = *known;
        return out->is_same;
    }
    if (image_at(verifier, file->image)->info.duration_ms) {
        verdict.is_same = have_same_bytes(verifier, file);
        *out = verdict;
        return out->is_same;
    }
    unsigned unseen;
    if (keeper->image != file->keeper) {
        keeper->image =
            decode(verifier, file->keeper, &keeper->decoded, &unseen) ? file->keeper : SIZE_MAX;
    }
    struct ica_decoded frame = {0};
    if (keeper->image == file->keeper && decode(verifier, file->image, &frame, &unseen)) {
        verdict.is_same = !(unseen & ICA_UNSEEN_MORE) &&
                          ica_close_up_covers(&keeper->decoded.miniature, &frame.miniature);
        *out = verdict;
    }
    ica_decoded_clear(&frame);
    return out->is_same;
}

static bool is_certain(const struct verifier *verifier, const struct ica_question *question,
                       const struct ica_question_file *file, struct decoded_keeper *keeper)
{
    if (file->keeper == ICA_NO_KEEPER) {
        return false;
    }
    const struct ica_collection_image *removed = image_at(verifier, file->image);
    const struct ica_collection_image *kept = image_at(verifier, file->keeper);
    if (removed->info.duration_ms) {
        return strcmp(removed->sha256, kept->sha256) == 0 &&
               is_same_up_close(verifier, file, keeper);
    }
    if (question->section == ICA_CLEAN_UP_DUPLICATES) {
        /* A smaller copy is an export; one of the same size could be another page or screenshot. */
        bool is_smaller = (uint64_t)removed->info.width * removed->info.height <
                          (uint64_t)kept->info.width * kept->info.height;
        return strcmp(removed->sha256, kept->sha256) == 0 || is_smaller ||
               is_same_up_close(verifier, file, keeper);
    }
    return question->is_rapid && !(file->traits & ICA_TRAIT_VIDEO) &&
           strcmp(removed->info.format, kept->info.format) == 0 &&
           is_same_up_close(verifier, file, keeper);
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

enum ica_status ica_clean_up_keep_uncertain(struct ica_collection_result *made,
                                            struct ica_collections *collections,
                                            const struct ica_snapshot *snapshot,
                                            const struct ica_monitor *monitor,
                                            struct ica_error *err)
{
    size_t n = made->result.n_images;
    struct ica_clean_up plan = {collections,
                                snapshot,
                                ica_array_new(n, sizeof *plan.questions),
                                n,
                                ica_array_new(n, sizeof *plan.files),
                                n};
    if (!plan.questions || !plan.files) {
        ica_clean_up_clear(&plan);
        return ica_error_nomem(err, "near-duplicates");
    }
    for (size_t row = 0; row < n; row++) {
        const struct ica_copy_fate *fate = &made->fates[row];
        if (fate->verdict == ICA_COPY_SPARE && !made->result.images[fate->instead].copy.is_chosen) {
            plan.files[row].image = (size_t)(made->images[row] - snapshot->images->items);
            plan.files[row].keeper =
                (size_t)(made->images[fate->instead] - snapshot->images->items);
            plan.questions[row] = (struct ica_question){
                .section = ICA_CLEAN_UP_DUPLICATES, .files = &plan.files[row], .n_files = 1};
        }
    }
    enum ica_status status = verify(&plan, "close-ups-of-copies", monitor, err);
    for (size_t row = 0; row < n; row++) {
        if (plan.questions[row].n_files > 0 && !plan.files[row].is_certain) {
            made->fates[row].verdict = ICA_COPY_UNIQUE;
            made->result.images[row].copy.unseen |= ICA_UNSEEN_MORE;
        }
    }
    ica_clean_up_clear(&plan);
    return status;
}
