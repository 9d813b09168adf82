/* SPDX-License-Identifier: Apache-2.0 */
/* Titles for the groups of a grouping by events. A sample of a group says what it shows, but its
 * dates take all its members, and knowing where home is takes the whole collection. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_EVENT_TITLES_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_EVENT_TITLES_H

#include "application/collections/naming/group_states.h"

struct ica_event_titles;

/* Read when and where the images of the collection were taken, and their groups. `*out` is to be
 * freed whatever is returned. ICA_ENOMEM, and what the queries fail with. */
enum ica_status ica_event_titles_load(struct ica_event_titles **out,
                                      struct ica_collections *collections, const char *id,
                                      int64_t grouping, enum ica_language language,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Mark the examined groups whose title has other dates than their members: one photo can do that.
 */
void ica_event_titles_check(const struct ica_event_titles *titles, struct ica_group_states *states);

/* Turn the descriptions of the `n` groups with these ids into titles. Fails with ICA_ENOMEM. */
enum ica_status ica_event_titles_write(const struct ica_event_titles *titles,
                                       const int64_t groups[], size_t n,
                                       struct ica_description descriptions[],
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_event_titles_free(struct ica_event_titles *titles);

#endif
