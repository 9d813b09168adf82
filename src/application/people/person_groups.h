/* SPDX-License-Identifier: Apache-2.0 */
/* Regroups a result by who is in its images. Such clusters overlap: an image is a member of the
 * cluster of each person in it, and its membership names the first of them. */
#ifndef ICA_APPLICATION_PEOPLE_PERSON_GROUPS_H
#define ICA_APPLICATION_PEOPLE_PERSON_GROUPS_H

#include "application/runs/run.h"
#include "domain/people/people.h"

/* Replace the clusters with one per listed person, and an unclustered one for all other images.
 * `numbers` has, per image of the result, the number that its faces know it by. ICA_ENOMEM; the
 * result can then only be cleared. */
enum ica_status ica_person_groups_apply(struct ica_result *result, const struct ica_people *people,
                                        const int64_t numbers[],
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Load the face models, after downloading them if `downloads`. Fails like an analyser's `prepare`.
 */
enum ica_status ica_person_groups_prepare(const struct ica_engine *engine, bool downloads,
                                          const struct ica_monitor *monitor,
                                          struct ica_error *err) ICA_MUST_CHECK;

/* Find the people in a run's files with the prepared engine, and apply them. No face outlives the
 * call. `*n_failed` counts the images that could not be searched. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_person_groups_find(struct ica_result *result, const struct ica_engine *engine,
                                       struct ica_file_source *files,
                                       const struct ica_monitor *monitor, size_t *n_failed,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
