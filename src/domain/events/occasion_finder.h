/* SPDX-License-Identifier: Apache-2.0 */
/* Recognising the occasion of a group. An event is mixed by nature (the couple, the cake, the
 * guests), so an occasion need not be true of most of its photos, as a name must. */
#ifndef ICA_DOMAIN_EVENTS_OCCASION_FINDER_H
#define ICA_DOMAIN_EVENTS_OCCASION_FINDER_H

#include "domain/description/zero_shot/true_names.h"
#include "domain/events/occasions.h"

#define ICA_MAX_OCCASIONS 48

/* Per occasion, the tree's index of each sign (a name that is evidence for it), or ICA_NO_NAME. */
struct ica_occasion_finder {
    const struct ica_name_tree *tree;
    uint16_t names[ICA_MAX_OCCASIONS][ICA_MAX_OCCASION_SIGNS];
};

void ica_occasion_finder_init(struct ica_occasion_finder *finder, const struct ica_name_tree *tree);

struct ica_occasion_guess ica_occasion_find(const struct ica_occasion_finder *finder,
                                            const struct ica_tested_members *members);

#endif
