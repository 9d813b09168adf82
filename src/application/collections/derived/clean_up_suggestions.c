/* SPDX-License-Identifier: Apache-2.0 */
/* Plans a clean-up as a list of questions: bursts, duplicate sets and bad photos to review. An
 * image is in one open question at a time, in that order. A shot is the files of one exposure; a
 * keeper is the file that stays in place of a removed one. */
#include "application/collections/derived/clean_up.h"

#include <stdlib.h>
#include <string.h>

#include "application/collections/derived/burst_list.h"
#include "application/collections/derived/copy_check.h"
#include "application/collections/derived/duplicate_list.h"
#include "base/memory.h"
#include "base/scratch.h"

struct role {
    int64_t shot; /* the number of the file that stands for its shot; 0 outside of bursts */
    bool is_spare_copy;
    bool is_in_open_burst;
    bool is_in_open_set;
};

struct planner {
    struct ica_clean_up *plan;
    const struct ica_snapshot *snapshot;
    struct role *roles; /* per image */
    unsigned *traits;   /* per image */
};

static const struct ica_collection_image *image_at(const struct planner *planner, size_t image)
{
    return &planner->snapshot->images->items[image];
}

static struct ica_question *add_question(struct ica_clean_up *plan,
                                         enum ica_clean_up_section section)
{
    plan->questions[plan->n_questions] = (struct ica_question){.section = section,
                                                               .files = plan->files + plan->n_files,
                                                               .best = ICA_NO_KEEPER,
                                                               .is_decided = true};
    return &plan->questions[plan->n_questions++];
}

/* Add a file that stays to the last question. */
static struct ica_question_file *add_file(const struct planner *planner, size_t image)
{
    struct ica_clean_up *plan = planner->plan;
    plan->questions[plan->n_questions - 1].n_files++;
    plan->files[plan->n_files] = (struct ica_question_file){
        .image = image,
        .keeper = image,
        .traits = planner->traits[image],
        .begins_shot = true,
        .is_changed = !ica_copy_is_intact(ica_collections_config(plan->collections),
                                          &planner->snapshot->collection, image_at(planner, image)),
    };
    return &plan->files[plan->n_files++];
}

/* Withdraw the suggestions of a question that is decided or has a changed file. */
static void withdraw_stale_suggestions(struct ica_question *question)
{
    bool is_void = question->is_decided;
    for (size_t i = 0; i < question->n_files; i++) {
        is_void |= question->files[i].is_changed;
    }
    for (size_t i = 0; i < question->n_files && is_void; i++) {
        question->files[i].keeper = question->files[i].image;
    }
}

static bool are_one_shot(const struct planner *planner, size_t image, size_t other)
{
    return other != SIZE_MAX && planner->roles[image].shot &&
           planner->roles[image].shot == planner->roles[other].shot;
}

/* ---- Duplicates ---- */

static void add_set_question(const struct planner *planner, const struct ica_listed_copy copies[],
                             size_t n)
{
    const struct ica_snapshot *snapshot = planner->snapshot;
    struct ica_question *set = add_question(planner->plan, ICA_CLEAN_UP_DUPLICATES);
    for (const struct ica_listed_copy *copy = copies; copy < copies + n; copy++) {
        size_t image = ica_snapshot_find_image(snapshot, copy->image);
        size_t keeper = ica_snapshot_find_image(snapshot, copy->instead);
        if (image == SIZE_MAX) { /* the list is newer than the snapshot */
            continue;
        }
        struct ica_question_file *file = add_file(planner, image);
        /* Keeping a shot of a burst says nothing about which of its copies to keep. */
        bool was_kept = snapshot->marks[image].decision && !are_one_shot(planner, image, keeper);
        bool is_removed =
            keeper != SIZE_MAX && !was_kept && !(file->traits & ICA_PROTECTING_TRAITS);
        file->keeper = is_removed ? keeper : image;
        file->differences = copy->differences;
        file->is_unpicked = copy->is_unpicked;
        set->is_decided &= snapshot->marks[image].decision != 0;
        set->best = copy->is_best ? image : set->best;
        set->because |= copy->because;
    }
    withdraw_stale_suggestions(set);
    for (size_t i = 0; i < set->n_files; i++) {
        struct role *role = &planner->roles[set->files[i].image];
        role->is_spare_copy = ica_question_file_goes(&set->files[i]);
        role->is_in_open_set = !set->is_decided;
    }
}

static bool is_covered_by_burst(const struct planner *planner, const struct ica_question *set)
{
    bool waits = false;
    bool has_only_frames = true;
    for (size_t i = 0; i < set->n_files; i++) {
        const struct role *role = &planner->roles[set->files[i].image];
        waits |= role->is_in_open_burst;
        has_only_frames &= role->shot == image_at(planner, set->files[i].image)->number;
    }
    return waits || has_only_frames;
}

/* ---- Bursts ---- */

/* Add the `n` files of a shot; those that are to go get no keeper yet. When a decided burst has
 * grown, the earlier choices stand. */
static void add_shot(const struct planner *planner, struct ica_question *burst,
                     const struct ica_burst_file files[], size_t n)
{
    const struct ica_snapshot *snapshot = planner->snapshot;
    size_t first = burst->n_files;
    unsigned traits = files->is_series ? ICA_TRAIT_SERIES : 0;
    bool is_decided = false;
    for (size_t i = 0; i < n; i++) {
        size_t image = ica_snapshot_find_image(snapshot, files[i].image);
        const struct ica_cull_mark *mark = &snapshot->marks[image];
        /* A spare copy that is set aside does not decide its shot. */
        if (!are_one_shot(planner, image, ica_snapshot_find_image(snapshot, mark->instead))) {
            traits |= add_file(planner, image)->traits;
            is_decided |= mark->decision != 0;
        }
    }
    bool stays = is_decided || files->is_best || (traits & ICA_PROTECTING_TRAITS);
    for (size_t i = first; i < burst->n_files; i++) {
        struct ica_question_file *file = &burst->files[i];
        file->keeper = stays ? file->image : ICA_NO_KEEPER;
        file->traits = traits;
        file->begins_shot = i == first;
        burst->best = files->is_best && i == first ? file->image : burst->best;
    }
    burst->is_decided &= is_decided;
    burst->because |= files->because;
}

/* A file that stays, preferably of the same format, then of the best shot; `image` if none does. */
static size_t find_keeper(const struct planner *planner, const struct ica_question *burst,
                          size_t image)
{
    size_t keeper = image;
    int highest = -1;
    for (size_t i = 0; i < burst->n_files; i++) {
        size_t other = burst->files[i].image;
        bool stays = !ica_question_file_goes(&burst->files[i]) &&
                     !planner->snapshot->marks[other].is_aside &&
                     !planner->roles[other].is_spare_copy;
        bool is_alike = strcmp(image_at(planner, other)->info.format,
                               image_at(planner, image)->info.format) == 0;
        int rank = 2 * is_alike + are_one_shot(planner, other, burst->best);
        if (stays && rank > highest) {
            keeper = other;
            highest = rank;
        }
    }
    return keeper;
}

static void add_burst_question(const struct planner *planner, const struct ica_burst_file files[],
                               size_t n)
{
    struct ica_question *burst = add_question(planner->plan, ICA_CLEAN_UP_BURSTS);
    burst->is_rapid = files->is_rapid;
    for (size_t first = 0, end = 1; first < n; end++) {
        if (end == n || files[end].begins_shot) {
            add_shot(planner, burst, files + first, end - first);
            first = end;
        }
    }
    for (size_t i = 0; i < burst->n_files; i++) {
        struct ica_question_file *file = &burst->files[i];
        planner->roles[file->image].is_in_open_burst = !burst->is_decided;
        if (ica_question_file_goes(file)) {
            file->keeper = find_keeper(planner, burst, file->image);
        }
    }
    withdraw_stale_suggestions(burst);
}

/* ---- Bad shots ---- */

/* An unusual size, shape or subject is not a fault, and a raw file's exposure can be corrected. */
static unsigned faults_of(const struct ica_collection_image *image)
{
    const unsigned lost = 1U << ICA_FAULT_BLURRED | 1U << ICA_FAULT_BLANK;
    const unsigned exposure = 1U << ICA_FAULT_DARK | 1U << ICA_FAULT_OVEREXPOSED;
    bool is_raw = image->info.format && strcmp(image->info.format, "raw") == 0;
    return ica_quality_flags(&image->quality) & (is_raw ? lost : lost | exposure);
}

/* A photo that is set aside stays listed without a fault, so that it can be restored. */
static void add_fault_question(const struct planner *planner, size_t image)
{
    const struct ica_cull_mark *mark = &planner->snapshot->marks[image];
    const struct role *role = &planner->roles[image];
    unsigned faults = faults_of(image_at(planner, image));
    bool is_bad = faults && !image_at(planner, image)->is_hidden &&
                  !(planner->traits[image] & ICA_PROTECTING_TRAITS);
    if ((is_bad || mark->is_aside) && !mark->instead && !role->shot && !role->is_in_open_set) {
        struct ica_question *question = add_question(planner->plan, ICA_CLEAN_UP_BAD_SHOTS);
        question->because = faults;
        question->is_decided = mark->is_aside || mark->is_fine;
        add_file(planner, image)->keeper = ICA_NO_KEEPER;
        withdraw_stale_suggestions(question);
    }
}

/* ---- The plan ---- */

/* Note the shot of each image, and which images any question can be about. */
static void find_candidates(const struct planner *planner, const struct ica_bursts *bursts,
                            const struct ica_duplicate_list *list, bool is_candidate[])
{
    const struct ica_snapshot *snapshot = planner->snapshot;
    int64_t shot = 0;
    for (size_t i = 0; i < bursts->n; i++) {
        shot = bursts->files[i].begins_shot ? bursts->files[i].image : shot;
        planner->roles[ica_snapshot_find_image(snapshot, bursts->files[i].image)].shot = shot;
    }
    for (size_t i = 0; i < snapshot->images->n; i++) {
        is_candidate[i] = planner->roles[i].shot || faults_of(image_at(planner, i));
    }
    for (size_t i = 0; i < list->n; i++) {
        size_t image = ica_snapshot_find_image(snapshot, list->copies[i].image);
        if (image != SIZE_MAX) {
            is_candidate[image] = true;
        }
    }
}

static void add_questions(const struct planner *planner, const struct ica_bursts *bursts,
                          const struct ica_duplicate_list *list)
{
    struct ica_clean_up *plan = planner->plan;
    for (size_t first = 0, end = 1; first < list->n; end++) {
        if (end == list->n || list->copies[end].begins_set) {
            add_set_question(planner, list->copies + first, end - first);
            first = end;
        }
    }
    size_t n_sets = plan->n_questions;
    for (size_t first = 0; first < bursts->n; first = ica_burst_end(bursts, first)) {
        add_burst_question(planner, bursts->files + first, ica_burst_end(bursts, first) - first);
    }
    for (size_t i = 0; i < n_sets; i++) {
        plan->questions[i].is_hidden = is_covered_by_burst(planner, &plan->questions[i]);
    }
    for (size_t image = 0; image < planner->snapshot->images->n; image++) {
        add_fault_question(planner, image);
    }
}

static enum ica_status build_plan(struct ica_clean_up *plan, const struct ica_bursts *bursts,
                                  const struct ica_duplicate_list *list, struct ica_error *err)
{
    size_t n = plan->snapshot->images->n;
    struct ica_scratch scratch = {0};
    struct planner planner = {.plan = plan, .snapshot = plan->snapshot};
    planner.roles = ica_scratch_array(&scratch, n, sizeof *planner.roles);
    planner.traits = ica_scratch_array(&scratch, n, sizeof *planner.traits);
    bool *is_candidate = ica_scratch_array(&scratch, n, sizeof *is_candidate);
    plan->questions = ica_array_new(n + list->n, sizeof *plan->questions);
    plan->files = ica_array_new(n + list->n, sizeof *plan->files);
    if (scratch.failed || !plan->questions || !plan->files) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the suggestions");
    }
    plan->splits = ica_split_layout_find(plan->snapshot->images->items, n);
    find_candidates(&planner, bursts, list, is_candidate);
    enum ica_status status =
        ica_current_traits(plan->collections, plan->snapshot, is_candidate, planner.traits, err);
    if (!status) {
        add_questions(&planner, bursts, list);
    }
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_clean_up_plan(struct ica_clean_up *out, struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_monitor *monitor, struct ica_error *err)
{
    struct ica_bursts bursts = {0};
    struct ica_duplicate_list list = {0};
    *out = (struct ica_clean_up){.collections = collections, .snapshot = snapshot};
    enum ica_status status = ica_burst_list_get(&bursts, collections, snapshot, monitor, err);
    for (size_t i = 0; i < bursts.n && !status; i++) {
        if (ica_snapshot_find_image(snapshot, bursts.files[i].image) == SIZE_MAX) {
            status =
                ica_error_set(err, ICA_ECONFLICT, "The collection has just changed. Try again.");
        }
    }
    status =
        status ? status
               : ica_duplicate_list_get(&list, collections, snapshot->collection.id, monitor, err);
    status = status ? status : build_plan(out, &bursts, &list, err);
    free(list.copies);
    free(bursts.files);
    return status;
}

void ica_clean_up_clear(struct ica_clean_up *plan)
{
    free(plan->questions);
    free(plan->files);
    *plan = (struct ica_clean_up){0};
}
