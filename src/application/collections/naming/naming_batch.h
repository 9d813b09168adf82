/* SPDX-License-Identifier: Apache-2.0 */
/* Giving some groups of a grouping new texts that differ from those of the others. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_NAMING_BATCH_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_NAMING_BATCH_H

#include "application/collections/collections.h"
#include "application/collections/naming/group_survey.h"

/* ---- Sample run ---- */

/* Describing some groups of a collection together, by a run over samples of their members. */

struct ica_sample_run {
    struct ica_collections *collections;
    const char *id; /* collection id */
    struct ica_grouping_options options;
    const struct ica_monitor *monitor; /* may be NULL */
};

/* ---- Event titles ---- */

/* Titles for the groups of a grouping by events. A sample of a group says what it shows, but its
 * dates take all its members, and knowing where home is takes the whole collection. */

struct ica_event_titles;

/* Read when and where the images of the collection were taken, and their groups. `*out` is to be
 * freed whatever is returned. ICA_ENOMEM, and what the queries fail with. */
enum ica_status ica_event_titles_load(struct ica_event_titles **out,
                                      struct ica_collections *collections, const char *id,
                                      int64_t grouping, enum ica_language language,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Mark the examined groups whose title has other dates than their members: one photo can do that.
 */
void ica_event_titles_check(const struct ica_event_titles *titles, struct ica_group_survey *survey);

/* Accepts NULL. */
void ica_event_titles_free(struct ica_event_titles *titles);

/* ---- The batch ---- */

#define ICA_MAX_NAMING_BATCH 48

struct ica_naming {
    struct ica_sample_run run;
    enum ica_text_origin origin; /* recorded with the texts that the run's describer writes */
    int64_t grouping;
    struct ica_group_survey survey;
    struct ica_event_titles *titles; /* NULL unless the groups are events */
};

/* Whether the group is to get a text of this origin. */
bool ica_naming_is_due(const struct ica_surveyed_group *group, enum ica_text_origin origin);

/* Describe the `n` groups of the survey with the indices `which`, up to ICA_MAX_NAMING_BATCH, and
 * put their texts into the store and the survey. Where a text is that of another group, both are
 * described side by side, and the other one may get a new text too. Fails like a run and the store.
 */
enum ica_status ica_naming_batch_run(struct ica_naming *naming, const size_t which[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
