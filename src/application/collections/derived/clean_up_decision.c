/* SPDX-License-Identifier: Apache-2.0 */
/* Counts and accepts clean-up suggestions, and checks them again before files are removed. A
 * question is a duplicate set, burst or bad photo to review; a shot is the files of one exposure; a
 * keeper is the file that stays in place of a removed one. */
#include "application/collections/derived/clean_up.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"

#define NS_PER_S 1000000000

static void count(struct ica_clean_up_tally *tally, bool counts,
                  const struct ica_collection_image *image)
{
    tally->n_images += counts;
    tally->size_bytes += counts ? image->size_bytes : 0;
}

enum ica_status ica_clean_up_summarize(const struct ica_clean_up *plan,
                                       struct ica_clean_up_summary *out, struct ica_error *err)
{
    const struct ica_snapshot_images *images = plan->snapshot->images;
    struct suggestion {
        enum ica_clean_up_section section;
        bool to_remove;
        bool is_certain;
    } *surest = ica_array_new(images->n, sizeof *surest);
    if (!surest) {
        return ica_error_nomem(err, "the suggestions");
    }
    for (size_t q = 0; q < plan->n_questions; q++) {
        for (size_t i = 0; i < plan->questions[q].n_files; i++) {
            const struct ica_question_file *file = &plan->questions[q].files[i];
            if (ica_question_file_goes(file) && !surest[file->image].is_certain) {
                surest[file->image] =
                    (struct suggestion){plan->questions[q].section, true, file->is_certain};
            }
        }
    }
    *out = (struct ica_clean_up_summary){0};
    for (size_t i = 0; i < images->n; i++) {
        count(&out->aside, plan->snapshot->marks[i].is_aside, &images->items[i]);
        count(&out->suggested[surest[i].section], surest[i].to_remove, &images->items[i]);
        count(&out->certain[surest[i].section], surest[i].is_certain, &images->items[i]);
    }
    free(surest);
    return ICA_OK;
}

/* What the decision says about an image. */
struct outcome {
    bool is_listed;
    size_t keeper;
};

/* Listing the kept shots in the decision closes the question, so they are listed only if nothing is
 * left to review. */
static void accept_question(const struct ica_snapshot *snapshot,
                            const struct ica_question *question, bool accepts_all,
                            struct outcome outcomes[])
{
    bool has_accepted = false;
    bool stays_open = question->is_hidden || question->is_decided;
    for (size_t i = 0; i < question->n_files; i++) {
        const struct ica_question_file *file = &question->files[i];
        if (ica_question_file_goes(file) && (accepts_all || file->is_certain)) {
            outcomes[file->image] = (struct outcome){true, file->keeper};
            has_accepted = true;
        } else {
            stays_open |= ica_question_file_goes(file) || file->is_changed;
        }
    }
    bool is_shot_listed = false;
    for (size_t i = 0; i < question->n_files && (has_accepted || accepts_all) && !stays_open; i++) {
        size_t image = question->files[i].image;
        is_shot_listed &= !question->files[i].begins_shot;
        if (!is_shot_listed && !outcomes[image].is_listed && !snapshot->marks[image].is_aside) {
            outcomes[image] = (struct outcome){true, image};
            is_shot_listed = true;
        }
    }
}

enum ica_status ica_clean_up_accept(const struct ica_clean_up *plan, unsigned sections,
                                    unsigned whole_sections, bool *is_decided,
                                    struct ica_error *err)
{
    const struct ica_snapshot *snapshot = plan->snapshot;
    size_t n = snapshot->images->n;
    struct ica_scratch scratch = {0};
    struct outcome *outcomes = ica_scratch_array(&scratch, n, sizeof *outcomes);
    int64_t *images = ica_scratch_array(&scratch, n, sizeof *images);
    int64_t *instead = ica_scratch_array(&scratch, n, sizeof *instead);
    struct ica_edit edit = {.kind = ICA_DECISION_CULL,
                            .text = ICA_ACCEPTED,
                            .images = images,
                            .instead = instead,
                            .may_omit_keepers = true};
    for (size_t q = 0; q < plan->n_questions && !scratch.failed; q++) {
        const struct ica_question *question = &plan->questions[q];
        if (sections >> question->section & 1U) {
            accept_question(snapshot, question, whole_sections >> question->section & 1U, outcomes);
        }
    }
    for (size_t i = 0; i < n && !scratch.failed; i++) {
        size_t keeper = outcomes[i].keeper;
        if (keeper != ICA_NO_KEEPER && outcomes[keeper].is_listed) {
            keeper = outcomes[keeper].keeper; /* a copy's original may go as a frame of a burst */
        }
        if (outcomes[i].is_listed) {
            images[edit.n_images] = snapshot->images->numbers[i];
            instead[edit.n_images++] =
                keeper == ICA_NO_KEEPER ? 0 : snapshot->images->numbers[keeper];
        }
    }
    *is_decided = edit.n_images > 0;
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "a decision") : ICA_OK;
    if (*is_decided) {
        status = ica_collections_edit(plan->collections, snapshot->collection.id,
                                      snapshot->collection.revision, &edit, NULL, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}

/* The decision that set the image aside, or else chose `keeper` instead of it; NULL if none did. */
static const struct ica_decision *find_choice(const struct ica_snapshot *snapshot, size_t image,
                                              size_t keeper)
{
    const struct ica_cull_mark *mark = &snapshot->marks[image];
    for (size_t d = snapshot->decisions->n; d-- > 0;) {
        const struct ica_decision *decision = &snapshot->decisions->items[d];
        if (mark->is_aside ? decision->number == mark->decision
                           : decision->kind == ICA_DECISION_KEEP && !decision->is_undone &&
                                 keeper != ICA_NO_KEEPER &&
                                 ica_decision_names(decision, snapshot->images->numbers[keeper])) {
            return decision;
        }
    }
    return NULL;
}

static bool was_suggested(const struct ica_decision *choice)
{
    return strcmp(choice->text, ICA_ACCEPTED) == 0 ||
           strcmp(choice->text, ICA_ACCEPTED_UNCHECKED) == 0;
}

/* A choice from before format 21 has no contents. It holds for a file whose status has not changed
 * since: unlike the modification time, no program can set that time back. */
static bool is_as_decided(const struct ica_decision *choice,
                          const struct ica_collection_image *image)
{
    if (choice->n_contents == 0) {
        int64_t changed_ns = image->ctime_ns > 0 ? image->ctime_ns : image->mtime_ns;
        return changed_ns / NS_PER_S < choice->decided_s;
    }
    int64_t content = ica_sha256_prefix(image->sha256);
    return ica_number_find(choice->contents, choice->n_contents, content) != SIZE_MAX;
}

/* A user who has picked the best of several shots may go on to edit it. Any other choice relies on
 * the kept file to hold the picture. */
static bool relies_on_keeper(const struct ica_decision *choice,
                             const struct ica_image_info *removed,
                             const struct ica_image_info *kept)
{
    bool are_two_shots =
        *removed->taken_at && *kept->taken_at && strcmp(removed->taken_at, kept->taken_at) != 0;
    return was_suggested(choice) || !are_two_shots;
}

size_t ica_clean_up_find_edited(const struct ica_snapshot *snapshot, size_t image, size_t keeper)
{
    const struct ica_collection_image *items = snapshot->images->items;
    if (keeper != ICA_NO_KEEPER && strcmp(items[image].sha256, items[keeper].sha256) == 0) {
        return SIZE_MAX;
    }
    /* The image's replacement may have been set aside in turn, by a later decision. */
    int64_t previous = 0;
    while (image != keeper) {
        const struct ica_cull_mark *mark = &snapshot->marks[image];
        const struct ica_decision *choice = find_choice(snapshot, image, keeper);
        size_t next = mark->is_aside ? ica_snapshot_find_image(snapshot, mark->instead) : keeper;
        if (!choice || choice->number <= previous) {
            break;
        }
        if (!is_as_decided(choice, &items[image])) {
            return image;
        }
        if (next == SIZE_MAX) {
            break;
        }
        if (relies_on_keeper(choice, &items[image].info, &items[next].info) &&
            !is_as_decided(choice, &items[next])) {
            return next;
        }
        previous = choice->number;
        image = next;
    }
    return SIZE_MAX;
}

enum ica_status ica_clean_up_check_removal(const struct ica_clean_up *rechecked, size_t image,
                                           size_t *keeper, struct ica_error *err)
{
    const struct ica_snapshot *snapshot = rechecked->snapshot;
    const struct ica_snapshot_images *images = snapshot->images;
    const struct ica_collection_image *to_remove = &images->items[image];
    if (!ica_cull_find_keeper(snapshot->marks, images->numbers, images->n, image, keeper)) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "The photo that was kept in its place has left the collection.");
    }
    bool has_keeper = *keeper != ICA_NO_KEEPER;
    const struct ica_collection_image *to_keep = has_keeper ? &images->items[*keeper] : NULL;
    if (has_keeper &&
        ica_clean_up_is_grouped_apart(snapshot, image, *keeper, snapshot->marks[image].decision)) {
        return ica_error_set(err, ICA_ECONFLICT, "It was put in an album after it was set aside.");
    }
    const struct ica_user_album *album =
        ica_user_albums_of_image(&snapshot->albums, to_remove->number);
    if (album) {
        return ica_error_set(err, ICA_ECONFLICT, "It is in the album \"%s\".", album->name);
    }
    if (has_keeper &&
        (to_keep->problem || (to_keep->info.incomplete && !to_remove->info.incomplete))) {
        return ica_error_set(err, ICA_ECONFLICT, "%.300s, which is kept in its place, is damaged.",
                             to_keep->path);
    }
    size_t edited = ica_clean_up_find_edited(snapshot, image, *keeper);
    if (edited == image) {
        return ica_error_set(err, ICA_ECONFLICT, "It was modified after it was set aside.");
    }
    if (edited != SIZE_MAX) {
        return ica_error_set(err, ICA_ECONFLICT,
                             "%.300s, which is kept in its place, has been modified since. Decide "
                             "again under \"Review\" on the web page.",
                             images->items[edited].path);
    }
    if (ica_clean_up_is_refuted(rechecked, image)) {
        return ica_error_set(
            err, ICA_ECONFLICT,
            "An earlier version set it aside, but it belongs to an album or differs from the photo "
            "that is kept. Decide again under \"Review\" on the web page.");
    }
    return ICA_OK;
}

/* A user may give up a marked photo knowingly. But none is ever suggested, so any mark on an
 * accepted one is new, whatever the clocks say. */
int64_t ica_clean_up_marks_known_until_ns(const struct ica_snapshot *snapshot, size_t image,
                                          size_t keeper)
{
    const struct ica_decision *choice = find_choice(snapshot, image, keeper);
    if (!choice) {
        return INT64_MAX;
    }
    return was_suggested(choice) ? 0 : (choice->decided_s + 1) * NS_PER_S;
}
