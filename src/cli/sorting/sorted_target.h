/* SPDX-License-Identifier: Apache-2.0 */
/* The target of `cluster --copy-to`, `--link-to` or `--move-to`. If it is sorted already, its
 * folders are the groups: new images join them, or get new ones. */
#ifndef ICA_CLI_SORTING_SORTED_TARGET_H
#define ICA_CLI_SORTING_SORTED_TARGET_H

#include "application/sorting/folder_choice.h"
#include "cli/feed.h"
#include "cli/progress.h"
#include "cli/sorting/sorted_copies.h"

/* Starts all zero, and is to be cleared whatever is returned. */
struct ica_sorted_target {
    const char *path;
    bool is_sorted;   /* images are added to it */
    bool is_own;      /* later runs may add to it without --like */
    bool is_examples; /* --like names it */
    struct ica_sorted_files files;
    struct ica_sorted_copies there;
    struct ica_sorted_input {
        int32_t group; /* one of the folders, a new group beyond those, or ICA_NOISE */
        enum ica_presence presence;
        const char *gathered; /* see struct ica_additions */
    } *inputs;                /* one per file of the feed */
    size_t n_gathered;
    size_t n_new;            /* images that are not there */
    struct ica_result joint; /* the new images and the examples, grouped together */
    struct ica_additions additions;
    struct ica_folder_kinds *kinds; /* per folder, after a dry run; else NULL */
};

/* Find out what the target holds. Events and people are never added to. Fails with ICA_EINVALID if
 * it has other files. Changes nothing. */
enum ica_status ica_sorted_target_open(struct ica_sorted_target *self,
                                       const struct ica_settings *settings,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Choose folders for the images that `feed` has found and the sorted target lacks. Images that
 * leave its folder `unclustered` are added to the feed. `classes` are those of --like, or NULL.
 * Fails like a run. */
enum ica_status ica_sorted_target_choose(struct ica_sorted_target *self,
                                         const struct ica_engine *engine, struct ica_feed *feed,
                                         const struct ica_learnt_classes *classes,
                                         struct ica_progress *progress,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_run_finish() for the run of that feed. The groups are the chosen folders.
 * Fills `additions`. */
enum ica_status ica_sorted_target_finish(struct ica_sorted_target *self, struct ica_run *run,
                                         const struct ica_feed *feed,
                                         const struct ica_grouping_options *options,
                                         struct ica_result *result,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The last name in a folder's path, without its number: "dogs" for "Pets/03 dogs". */
const char *ica_sorted_folder_title(const char *folder);

/* Say on stderr what a user would not expect of the groups, and which folders are worth splitting.
 */
void ica_sorted_target_tell(const struct ica_sorted_target *self);

void ica_sorted_target_clear(struct ica_sorted_target *self);

#endif
