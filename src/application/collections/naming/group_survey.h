/* SPDX-License-Identifier: Apache-2.0 */
/* The groups of one grouping as they are now, each with its text and whether that still fits. */
#ifndef ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_SURVEY_H
#define ICA_APPLICATION_COLLECTIONS_NAMING_GROUP_SURVEY_H

#include "application/collections/grouping_settings.h"
#include "application/collections/naming/group_census.h"
#include "domain/description/description.h"
#include "ports/collection_queries.h"

struct ica_surveyed_group {
    int64_t id;
    struct ica_member_sample members;   /* only their number, if it was not examined */
    struct ica_description description; /* its text and score */
    enum ica_text_origin origin;
    bool is_outdated; /* it has no text, or has changed much since it got it */
    /* A new text (struct ica_group_text) is stored for this decision. `members` is stored with it
     * unless the group is still roughly as the strategy found it. */
    int64_t decision;
    bool is_as_found;
};

/* Starts all zero. */
struct ica_group_survey {
    char settings[ICA_MAX_GROUPING_SETTINGS + 1];
    int64_t last_gathering; /* number of the last merge, split or move that is not undone */
    struct ica_surveyed_group *groups; /* owned; the largest first */
    size_t n; /* also 0 if the grouping is missing or awaits recomputation */
};

/* Only the members of groups that differ from `before` are read; the others count as up to date.
 * To be cleared whatever is returned. ICA_ENOMEM, and what the queries fail with. */
enum ica_status ica_group_survey_take(struct ica_group_survey *survey,
                                      struct ica_collection_queries *queries, int64_t grouping,
                                      const struct ica_group_census *before,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Give a group that was not examined its sample of members. Fails like the queries. */
enum ica_status ica_surveyed_group_sample(struct ica_surveyed_group *group,
                                          struct ica_collections *collections, const char *id,
                                          int64_t grouping, struct ica_error *err) ICA_MUST_CHECK;

void ica_group_survey_clear(struct ica_group_survey *survey);

#endif
