/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: what to set aside of a collection's duplicates, bursts and bad shots. The command line,
 * the API and the page all show this plan. Images are indices into the snapshot. */
#ifndef ICA_APPLICATION_COLLECTIONS_DERIVED_CLEAN_UP_H
#define ICA_APPLICATION_COLLECTIONS_DERIVED_CLEAN_UP_H

#include "application/collections/collection_result.h"
#include "application/collections/collections.h"
#include "domain/dataset/dataset.h"

#define ICA_NO_KEEPER             SIZE_MAX
#define ICA_ALL_CLEAN_UP_SECTIONS ((1U << ICA_N_CLEAN_UP_SECTIONS) - 1)

/* The text of a decision that accepts suggestions. Up to version 0.4.0, which wrote the second one,
 * smaller copies and those in albums counted as certain. */
#define ICA_ACCEPTED           "accepted"
#define ICA_ACCEPTED_UNCHECKED "suggested"

struct ica_question_file {
    size_t image;
    size_t keeper;        /* `image` if it is to stay; else the one that stays in its place, or
                             ICA_NO_KEEPER */
    unsigned traits;      /* enum ica_photo_trait, of any file of its shot */
    unsigned differences; /* why a copy stays beside the best: enum ica_copy_difference */
    bool begins_shot;     /* the files of a shot stay or go together */
    bool is_changed;      /* missing, or different from the last update */
    bool is_unpicked;     /* see struct ica_copy_facts */
    bool is_certain;      /* nothing is lost if it goes; set by ica_clean_up_verify() */
};

/* One set of copies, burst or bad shot. Nothing is suggested if it is decided or a file has
 * changed. */
struct ica_question {
    enum ica_clean_up_section section;
    struct ica_question_file *files;
    size_t n_files;
    size_t best;      /* ICA_NO_KEEPER for a bad shot */
    unsigned because; /* by section, bits of enum ica_merit, ica_shot_merit or ica_fault */
    bool is_decided;
    bool is_hidden; /* a set of copies that the user meets in a burst instead */
    bool is_rapid;  /* a burst taken in one go, in which nothing seems to move */
};

struct ica_clean_up {
    struct ica_collections *collections; /* borrowed */
    const struct ica_snapshot *snapshot; /* borrowed */
    struct ica_question *questions;      /* sorted by section */
    size_t n_questions;
    struct ica_question_file *files; /* an image may appear in several questions */
    size_t n_files;
    struct ica_split_layout splits;
    bool includes_albums; /* their copies go like any other */
};

static inline bool ica_question_file_goes(const struct ica_question_file *file)
{
    return file->keeper != file->image;
}

/* Reads sidecars from the disk, so marks count even if they are newer than the last update. `out`
 * is to be cleared whatever is returned. ICA_ECANCELLED, ICA_ENOMEM, and what the store fails with.
 */
enum ica_status ica_clean_up_plan(struct ica_clean_up *out, struct ica_collections *collections,
                                  const struct ica_snapshot *snapshot,
                                  const struct ica_monitor *monitor,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Whether an album speaks against removing the file: a folder or a user's group would lose the
 * picture, or the picture would be left only in an album folder. */
bool ica_clean_up_affects_album(const struct ica_clean_up *plan,
                                const struct ica_question *question,
                                const struct ica_question_file *file);

/* Whether a decision later than number `since` has put the image in a group that lacks `keeper`.
 * With 0, imported groups count too. */
bool ica_clean_up_is_grouped_apart(const struct ica_snapshot *snapshot, size_t image, size_t keeper,
                                   int64_t since);

/* Find out which suggestions are certain. The first time, this decodes the candidates again. Fails
 * like ica_clean_up_plan(). */
enum ica_status ica_clean_up_verify(struct ica_clean_up *plan, const struct ica_monitor *monitor,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Keep those spare copies of `made` that clean-up would not call certain, unless a user has chosen
 * the copy to keep. For callers that drop copies without a review. Fails like the above. */
enum ica_status ica_clean_up_keep_uncertain(struct ica_collection_result *made,
                                            bool includes_albums,
                                            struct ica_collections *collections,
                                            const struct ica_snapshot *snapshot,
                                            const struct ica_monitor *monitor,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Fails with ICA_ENOMEM. */
enum ica_status ica_clean_up_summarize(const struct ica_clean_up *plan,
                                       struct ica_clean_up_summary *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Set aside, in one decision, what has been verified as certain in `sections`, and all that is
 * suggested in those of them that are `whole_sections`; both have a bit for each. `*is_decided` is
 * false if there was nothing to decide. Fails like ica_collections_edit(). */
enum ica_status ica_clean_up_accept(const struct ica_clean_up *plan, unsigned sections,
                                    unsigned whole_sections, bool *is_decided,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Apply today's rules to what was set aside as ICA_ACCEPTED_UNCHECKED. `out` has a question and a
 * file per image; the question is empty unless the image was in doubt. Otherwise like
 * ica_clean_up_plan(). */
enum ica_status ica_clean_up_recheck(struct ica_clean_up *out, struct ica_collections *collections,
                                     const struct ica_snapshot *snapshot,
                                     const struct ica_monitor *monitor,
                                     struct ica_error *err) ICA_MUST_CHECK;

static inline bool ica_clean_up_is_refuted(const struct ica_clean_up *rechecked, size_t image)
{
    return rechecked->questions[image].n_files > 0 && !rechecked->files[image].is_certain;
}

/* The image whose content is no longer what it was when `keeper`, or ICA_NO_KEEPER, was chosen
 * instead of `image`: that one, or one that was kept in its place. SIZE_MAX if the choice still
 * holds, as it always does for identical files. */
size_t ica_clean_up_find_edited(const struct ica_snapshot *snapshot, size_t image, size_t keeper);

/* Whether a set-aside image may still be removed, by what the last update found; `*keeper` is then
 * the one that stays in its place, or ICA_NO_KEEPER. ICA_ECONFLICT says why not. */
enum ica_status ica_clean_up_check_removal(const struct ica_clean_up *rechecked, size_t image,
                                           size_t *keeper, struct ica_error *err) ICA_MUST_CHECK;

/* The time, since the epoch, after which a mark on `image` overrules the decision to remove it in
 * favour of `keeper`. INT64_MAX without such a decision. */
int64_t ica_clean_up_marks_known_until_ns(const struct ica_snapshot *snapshot, size_t image,
                                          size_t keeper);

/* Accepts an all-zero struct. */
void ica_clean_up_clear(struct ica_clean_up *plan);

#endif
