/* SPDX-License-Identifier: Apache-2.0 */
/* Gives some groups of a grouping new names (texts) that differ from those of the others. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_NAMING_BATCH_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_NAMING_BATCH_H

#include "application/collections/collections.h"
#include "application/collections/naming/event_titles.h"

/* How to describe groups of a collection together, by a run over samples of their members. */
struct ica_sample_run {
    struct ica_collections *collections;
    const char *id; /* collection id */
    struct ica_grouping_options options;
    const struct ica_monitor *monitor; /* may be NULL */
};

#define ICA_MAX_NAMING_BATCH 48

struct ica_naming {
    struct ica_sample_run run;
    enum ica_text_origin origin; /* recorded with the texts that the run's describer writes */
    int64_t grouping;
    struct ica_group_states states;
    struct ica_event_titles *titles; /* NULL unless the groups are events */
};

/* Whether the group is to get a text of this origin. */
bool ica_naming_is_due(const struct ica_group_state *group, enum ica_text_origin origin);

/* Describe the `n` groups with the indices `which` in `naming->states`, up to ICA_MAX_NAMING_BATCH,
 * and put their texts into the store and the states. Where a text is that of another group, both
 * are described side by side, and the other one may get a new text too. Fails like a run and the
 * store.
 */
enum ica_status ica_naming_batch_run(struct ica_naming *naming, const size_t which[], size_t n,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
