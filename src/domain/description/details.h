/* SPDX-License-Identifier: Apache-2.0 */
/* Adds to the names of sibling groups what sets each apart: "rotten apples", "duck memes". */
#ifndef ICA_DOMAIN_DESCRIPTION_DETAILS_H
#define ICA_DOMAIN_DESCRIPTION_DETAILS_H

#include "domain/description/draft.h"
#include "domain/description/zero_shot/true_names.h"

/* A group while it is described. */
struct ica_named_group {
    const struct ica_tested_members *members;
    struct ica_candidate candidates[ICA_MAX_CANDIDATES];
    size_t n_candidates;
    struct ica_draft draft;
    size_t colour; /* that of nearly all members, said or not; or ICA_NO_COLOUR */
    bool shows_people;
    bool is_estimate;
    bool is_fixed; /* its text does not come from its draft */
    bool is_named_by_user;
    bool is_labelled; /* its name is given, but may get details */
};

/* Improve the drafts and texts of the groups that SigLIP has seen; both arrays have one entry per
 * cluster. If the text encoder fails, this goes on without it. ICA_ECANCELLED, ICA_ENOMEM. */
enum ica_status ica_details_add(const struct ica_naming_input *input,
                                struct ica_named_group groups[], const struct ica_monitor *monitor,
                                struct ica_description out[], struct ica_error *err) ICA_MUST_CHECK;

#endif
