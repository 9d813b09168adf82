/* SPDX-License-Identifier: Apache-2.0 */
/* The distance between groups: the interface that each linkage implements. */
#ifndef ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_GROUP_METRIC_H
#define ICA_DOMAIN_CLUSTERING_AGGLOMERATIVE_GROUP_METRIC_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

/* Maximum number of groups per search() call. */
#define ICA_GROUP_METRIC_ROWS 8

/* The nearest group found so far. Starts as {.distance = HUGE_VAL}. */
struct ica_nearest_group {
    double distance;
    size_t group;
};

/* Implementations embed this as their first member. Each of the `n` points starts as its own group,
 * and a group is identified by its lowest point. The linkage must be reducible: up to rounding, a
 * merged group is never nearer to a third than the nearer of its two parts. */
struct ica_group_metric {
    size_t n;
    /* The distances are precomputed: batched searches gain nothing, and progress starts at half. */
    bool known;

    /* Finite, non-negative and exactly symmetric. */
    double (*distance)(const struct ica_group_metric *self, size_t a, size_t b);

    /* For 1 to ICA_GROUP_METRIC_ROWS groups: update nearest[i] if one of the ascending `others` is
     * nearer to groups[i]; the lowest wins a tie. A group is not its own neighbour. Called from
     * several threads at once. */
    void (*search)(const struct ica_group_metric *self, const size_t *groups, size_t n_groups,
                   const size_t *others, size_t n_others, struct ica_nearest_group *nearest);

    /* Group `b` joins group `a`; a < b. `others` are all other groups. ICA_ENOMEM. */
    enum ica_status (*join)(struct ica_group_metric *self, size_t a, size_t b, const size_t *others,
                            size_t n_others, struct ica_error *err);
};

#endif
