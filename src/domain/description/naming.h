/* SPDX-License-Identifier: Apache-2.0 */
/* The steps of ica_describe_groups(), and what they share. They fail as it does. */
#ifndef ICA_DOMAIN_DESCRIPTION_NAMING_H
#define ICA_DOMAIN_DESCRIPTION_NAMING_H

#include "domain/description/describe_groups.h"
#include "domain/description/draft.h"
#include "domain/description/zero_shot/true_names.h"

/* Beside the vocabulary's: the user's names, an assigned name, a taught name and a caption. */
#define ICA_MAX_OTHER_CANDIDATES (ICA_MAX_PREFERRED + 3)

/* A group while it is described. */
struct ica_named_group {
    const struct ica_tested_members *members;
    struct ica_candidate candidates[ICA_MAX_CANDIDATES + ICA_MAX_OTHER_CANDIDATES];
    size_t n_candidates;
    struct ica_draft draft; /* its built-in name, which is the vocabulary's best */
    const char *phrase;     /* what is said instead of that, or NULL */
    size_t colour;          /* that of nearly all members, said or not; or ICA_NO_COLOUR */
    bool shows_people;
    bool is_estimate;
    bool is_fixed;    /* its built-in name does not come from its draft */
    bool is_labelled; /* its name was assigned by sorting, but may get details */
};

struct ica_naming {
    const struct ica_naming_input *input;
    const struct ica_monitor *monitor;
    struct ica_description *out; /* per cluster */
    /* If each cluster is one image: per cluster, the theme of that image's group. Else NULL. */
    const uint16_t *group_themes;
    struct ica_scratch scratch;
    /* From step 1: */
    const struct ica_name_scores *scores; /* per image */
    struct ica_named_group *groups;       /* per cluster */
};

/* Step 1 (propose.c): gather what each group might be called. */
enum ica_status ica_naming_propose(struct ica_naming *self, struct ica_error *err) ICA_MUST_CHECK;

/* Step 2 (rank.c): order each group's candidates, and write the best. */
enum ica_status ica_naming_rank(struct ica_naming *self, struct ica_error *err) ICA_MUST_CHECK;

/* Whether a caption for the ranked group might guess at people's age or gender, or at a diagnosis.
 */
bool ica_group_is_delicate(const struct ica_name_tree *tree, const struct ica_named_group *group);

/* Step 3 (tell_apart.c): add to the texts until no two are equal. */
enum ica_status ica_naming_tell_apart(struct ica_naming *self,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Instead of step 3, for events (group_occasions.c): fill the descriptions' `occasion`. */
void ica_naming_find_occasions(const struct ica_naming *self);

/* At the end (alternatives.c): fill the descriptions' `evidence` and `suggestions`. */
void ica_naming_list_alternatives(const struct ica_naming *self);

#endif
