/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: many images in, described groups out. */
#ifndef ICA_APPLICATION_RUNS_CLUSTER_IMAGES_H
#define ICA_APPLICATION_RUNS_CLUSTER_IMAGES_H

#include "application/runs/run.h"

/* Groups that are known already. They are to be found if `of` is NULL. All is borrowed. */
struct ica_known_groups {
    const int32_t
        *of; /* per file that was added, readable or not: see ica_clustering_of_groups() */
    size_t n;
    const int32_t *duplicate_sets; /* those of struct ica_features; may be NULL */
    /* Per group, what the describer has called it before, or NULL; may be NULL itself. */
    const char *const *captions;
    bool are_users; /* the user has made them, and not the program */
    bool may_merge; /* a describer may merge those that it finds to be the same */
};

/* Wait for all files, group and describe them, and put the result into the all-zero `*result`,
 * owned by the caller. With no readable image at all it fails with the first file's status and a
 * message that names it. ICA_EINVALID (no file was added, unknown describer, what clustering
 * refuses), ICA_ECANCELLED, ICA_ENOMEM, ICA_EMODEL. To be called once. */
enum ica_status ica_run_finish(struct ica_run *run, const struct ica_grouping_options *options,
                               struct ica_result *result, struct ica_error *err) ICA_MUST_CHECK;

/* Like ica_run_finish(), with given groups. */
enum ica_status ica_run_finish_groups(struct ica_run *run, struct ica_known_groups known,
                                      const struct ica_grouping_options *options,
                                      struct ica_result *result,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Instead of naming the known groups, only describe each image, into an owned array. Fails
 * likewise. */
enum ica_status ica_run_finish_descriptions(struct ica_run *run, struct ica_known_groups known,
                                            const struct ica_grouping_options *options,
                                            struct ica_image_description **out,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Instead of grouping the images, only ask the describer for ways to sort them. Fails likewise. */
enum ica_status ica_run_suggest(struct ica_run *run, const struct ica_grouping_options *options,
                                struct ica_criteria *out, struct ica_error *err) ICA_MUST_CHECK;

#endif
