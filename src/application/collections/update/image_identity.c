/* SPDX-License-Identifier: Apache-2.0 */
/* Matches files to stored images. A claim is a candidate match, by content hash or else by
 * appearance. The strongest claims are granted first, over the whole folder, so the order of the
 * files does not matter. */
#include "application/collections/update/image_identity.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/update/image_claims.h"
#include "application/media/media_file.h"
#include "base/memory.h"
#include "base/order.h"
#include "domain/stages.h"

struct task_state {
    const struct ica_collection_image *image; /* the matched image */
    bool is_copy;                             /* some image has its bytes */
};

struct image_state {
    bool needs_match; /* its file has changed or is missing */
    bool is_granted;
};

struct matching {
    const struct ica_image_intake *intake;
    const struct ica_snapshot_images *images;
    struct ica_image_work *work;
    struct task_state *task_states;
    struct image_state *image_states;
    const struct ica_collection_image **by_content; /* all images that were ever read */
    size_t n_by_content;
    struct ica_unmatched unmatched;
    struct ica_claims claims;
};

static struct image_state *state_of(const struct matching *matching,
                                    const struct ica_collection_image *image)
{
    return &matching->image_states[image - matching->images->items];
}

static bool needs_match(const struct ica_image_task *task)
{
    return !task->is_same && !task->file->failure;
}

static void list_unmatched(struct matching *matching)
{
    struct ica_unmatched *unmatched = &matching->unmatched;
    unmatched->n_tasks = unmatched->n_images = 0;
    for (size_t i = 0; i < matching->work->n_tasks; i++) {
        if (needs_match(&matching->work->tasks[i]) && !matching->task_states[i].image) {
            unmatched->tasks[unmatched->n_tasks++] = &matching->work->tasks[i];
        }
    }
    for (size_t i = 0; i < matching->images->n; i++) {
        if (matching->image_states[i].needs_match && !matching->image_states[i].is_granted) {
            unmatched->images[unmatched->n_images++] = &matching->images->items[i];
        }
    }
}

/* ---- Granting ---- */

/* Length of the common suffix of the file's path and the image's; equal paths score highest. */
static size_t common_suffix_length(const struct ica_claim *claim)
{
    const char *a = claim->task->file->path;
    const char *b = claim->image->path;
    size_t i = strlen(a);
    size_t k = strlen(b);
    size_t n = 0;
    while (n < i && n < k && a[i - 1 - n] == b[k - 1 - n]) {
        n++;
    }
    return n == i && n == k ? SIZE_MAX : n;
}

/* Unless the bytes are equal, an image that was present until now ranks before one that was already
 * gone. */
static int rank(const struct ica_claim *claim)
{
    bool comes_last = claim->image->is_gone && claim->kind != ICA_CLAIM_BYTES;
    return (int)claim->kind + (comes_last ? ICA_CLAIM_PATH : 0);
}

static int by_strength(const void *a, const void *b)
{
    const struct ica_claim *x = a;
    const struct ica_claim *y = b;
    int order = ICA_ORDER(rank(x), rank(y));
    order = order ? order : ICA_ORDER(x->distance, y->distance);
    order = order ? order : ICA_ORDER(x->image->is_gone, y->image->is_gone);
    order = order ? order : ICA_ORDER(common_suffix_length(y), common_suffix_length(x));
    order = order ? order : ICA_ORDER(x->task, y->task);
    return order ? order : strcmp(x->image->path, y->image->path);
}

/* A copy of a known file never counts as an edit of the image previously at its path, however alike
 * they are. */
static void grant_claims(struct matching *matching)
{
    struct ica_claims *claims = &matching->claims;
    if (claims->n > 0) {
        qsort(claims->items, claims->n, sizeof *claims->items, by_strength);
    }
    for (size_t i = 0; i < claims->n; i++) {
        const struct ica_claim *claim = &claims->items[i];
        struct task_state *task = &matching->task_states[claim->task - matching->work->tasks];
        struct image_state *image = state_of(matching, claim->image);
        bool is_copy = task->is_copy && (claim->kind == ICA_CLAIM_PATH || claim->distance > 0);
        if (!task->image && !image->is_granted && !is_copy) {
            task->image = claim->image;
            image->is_granted = true;
            claim->task->is_same = claim->kind == ICA_CLAIM_BYTES && !claim->image->problem;
        }
    }
    claims->n = 0;
    list_unmatched(matching);
}

/* ---- Claims by bytes ---- */

static int compare_content(const struct ica_collection_image *image, uint64_t size,
                           const char *sha256)
{
    return image->size_bytes != size ? ICA_ORDER(image->size_bytes, size)
                                     : strcmp(image->sha256, sha256);
}

static int by_content(const void *a, const void *b)
{
    const struct ica_collection_image *other = *(const struct ica_collection_image *const *)b;
    return compare_content(*(const struct ica_collection_image *const *)a, other->size_bytes,
                           other->sha256);
}

static size_t lower_bound(const struct matching *matching, uint64_t size, const char *sha256)
{
    size_t first = 0;
    ICA_LOWER_BOUND(first, matching->n_by_content, k,
                    compare_content(matching->by_content[k], size, sha256) < 0);
    return first;
}

/* A file is read only if an image has its size. */
static bool hash_file(const struct matching *matching, const struct ica_folder_file *file,
                      char sha256[ICA_SHA256_TEXT_SIZE])
{
    struct ica_image_folder *folder = matching->intake->folder;
    size_t first = lower_bound(matching, file->size_bytes, "");
    if (file->is_ignored || first == matching->n_by_content ||
        matching->by_content[first]->size_bytes != file->size_bytes) {
        return false;
    }
    struct ica_media_file media = ica_media_empty(folder->max_file_bytes);
    bool is_read = !ica_media_read_in(folder, file->path, &media, NULL) &&
                   !ica_media_hash(&media, sha256, NULL);
    ica_media_clear(&media);
    return is_read;
}

static enum ica_status claim_by_bytes(struct matching *matching, struct ica_image_task *task,
                                      struct ica_error *err)
{
    struct task_state *state = &matching->task_states[task - matching->work->tasks];
    uint64_t size = task->file->size_bytes;
    char sha256[ICA_SHA256_TEXT_SIZE];
    enum ica_status status = ICA_OK;
    if (!hash_file(matching, task->file, sha256)) {
        return ICA_OK;
    }
    for (size_t i = lower_bound(matching, size, sha256);
         i < matching->n_by_content && !status &&
         compare_content(matching->by_content[i], size, sha256) == 0;
         i++) {
        const struct ica_claim claim = {ICA_CLAIM_BYTES, 0, task, matching->by_content[i]};
        state->is_copy = true;
        if (state_of(matching, claim.image)->needs_match) {
            status = ica_claims_add(&matching->claims, &claim, err);
        }
    }
    return status;
}

static enum ica_status claim_all_by_bytes(struct matching *matching, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < matching->images->n; i++) {
        if (*matching->images->items[i].sha256) {
            matching->by_content[matching->n_by_content++] = &matching->images->items[i];
        }
    }
    qsort(matching->by_content, matching->n_by_content, sizeof *matching->by_content, by_content);
    for (size_t i = 0; i < matching->unmatched.n_tasks && !status; i++) {
        status = ica_monitor_step(matching->intake->monitor, ICA_STAGE_FINDING, i, 0)
                     ? claim_by_bytes(matching, matching->unmatched.tasks[i], err)
                     : ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    return status;
}

/* ---- The outcome ---- */

/* Set the task's image, and add what has to be stored for it to `entries`. */
static void apply(const struct matching *matching, size_t i, struct ica_image_entry **entries,
                  struct ica_collection_summary *summary)
{
    struct ica_image_task *task = &matching->work->tasks[i];
    const struct ica_collection_image *before = task->known;
    const struct ica_collection_image *now = matching->task_states[i].image;
    if (!now && (!needs_match(task) || !before || !state_of(matching, before)->needs_match)) {
        return;
    }
    task->known = now;
    if (before && !before->is_gone && !state_of(matching, before)->is_granted) {
        summary->n_gone += ica_image_counts(before);
        (*entries)->image = *before;
        (*entries)++->image.is_gone = true;
    }
    if (now && now != before) {
        summary->n_moved++;
        (*entries)->image = *now;
        (*entries)->image.is_gone = false;
        /* matches no file, so an interrupted update compares it again */
        (*entries)->image.ctime_ns = -1;
        (*entries)++->image.path = task->file->path;
    }
}

static enum ica_status store_outcome(const struct matching *matching,
                                     struct ica_collection_summary *summary, struct ica_error *err)
{
    struct ica_image_work *work = matching->work;
    const struct ica_image_intake *intake = matching->intake;
    struct ica_image_entry *entries = ica_array_new(matching->images->n, sizeof *entries);
    struct ica_image_entry *end = entries;
    if (!entries) {
        return ica_error_nomem(err, "the list of moved images");
    }
    for (size_t i = 0; i < work->n_tasks; i++) {
        apply(matching, i, &end, summary);
    }
    size_t n_lost = 0;
    for (size_t i = 0; i < work->n_lost; i++) {
        if (state_of(matching, work->lost[i])->is_granted) {
            work->n_there++;
        } else {
            work->lost[n_lost++] = work->lost[i];
        }
    }
    work->n_lost = n_lost;
    const struct ica_collection_change change = {
        .images = entries, .n_images = (size_t)(end - entries), .is_quiet = true};
    enum ica_status status =
        end > entries
            ? ica_images_store_with_heirs(intake->collections, intake->id, matching->images, change,
                                          intake->keeps_pictures, err)
            : ICA_OK;
    free(entries);
    return status;
}

/* Files that never were images stay with their paths. */
static void mark_images_to_match(const struct matching *matching)
{
    const struct ica_image_work *work = matching->work;
    for (size_t i = 0; i < work->n_lost; i++) {
        state_of(matching, work->lost[i])->needs_match = *work->lost[i]->sha256;
    }
    for (size_t i = 0; i < work->n_tasks; i++) {
        const struct ica_image_task *task = &work->tasks[i];
        if (task->known && needs_match(task)) {
            state_of(matching, task->known)->needs_match = *task->known->sha256;
        }
    }
}

static bool has_more(const struct ica_unmatched *unmatched)
{
    return unmatched->n_tasks > 0 && unmatched->n_images > 0;
}

static enum ica_status match(struct matching *matching, struct ica_collection_summary *summary,
                             struct ica_error *err)
{
    mark_images_to_match(matching);
    list_unmatched(matching);
    if (!has_more(&matching->unmatched)) {
        return ICA_OK;
    }
    enum ica_status status = claim_all_by_bytes(matching, err);
    grant_claims(matching);
    if (!status && has_more(&matching->unmatched)) {
        status =
            ica_claims_by_picture(&matching->claims, matching->intake, &matching->unmatched, err);
        grant_claims(matching);
    }
    return status ? status : store_outcome(matching, summary, err);
}

enum ica_status ica_image_identity_settle(const struct ica_image_intake *intake,
                                          const struct ica_snapshot_images *images,
                                          struct ica_image_work *work,
                                          struct ica_collection_summary *summary,
                                          struct ica_error *err)
{
    struct matching matching = {
        .intake = intake,
        .images = images,
        .work = work,
        .task_states = ica_array_new(work->n_tasks, sizeof *matching.task_states),
        .image_states = ica_array_new(images->n, sizeof *matching.image_states),
        .by_content = ica_array_new(images->n, sizeof *matching.by_content),
        .unmatched.tasks = ica_array_new(work->n_tasks, sizeof *matching.unmatched.tasks),
        .unmatched.images = ica_array_new(images->n, sizeof *matching.unmatched.images),
    };
    enum ica_status status = matching.task_states && matching.image_states && matching.by_content &&
                                     matching.unmatched.tasks && matching.unmatched.images
                                 ? match(&matching, summary, err)
                                 : ica_error_nomem(err, "the list of images");
    free(matching.task_states);
    free(matching.image_states);
    free(matching.by_content);
    free(matching.unmatched.tasks);
    free(matching.unmatched.images);
    free(matching.claims.items);
    return status;
}
