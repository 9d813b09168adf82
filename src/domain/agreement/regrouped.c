/* SPDX-License-Identifier: Apache-2.0 */
/* Compares two groupings of the same images. Their groups are renumbered from 0 and matched by
 * ica_cluster_ids_carry_over(): a new group that receives an old id continues that group. */
#include "domain/agreement/agreement.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/growth/cluster_ids.h"
#include "domain/clustering/index_sort.h"

struct numbered {
    size_t n_groups;
    int64_t *numbers; /* per group, ascending */
    int64_t *groups;  /* per image: its group from 0 on, or ICA_NO_CLUSTER */
};

/* No groups if `scratch` fails. */
static struct numbered number_groups(const int64_t *groups, size_t n, struct ica_scratch *scratch)
{
    struct numbered numbered = {0};
    numbered.numbers = ica_scratch_array(scratch, n, sizeof *numbered.numbers);
    numbered.groups = ica_scratch_array(scratch, n, sizeof *numbered.groups);
    const size_t *order = ica_index_order(n, ica_index_by_int64, groups, scratch);
    for (size_t i = 0; order && i < n; i++) {
        int64_t group = groups[order[i]];
        if (group >= 0 && (i == 0 || groups[order[i - 1]] != group)) {
            numbered.numbers[numbered.n_groups++] = group;
        }
        numbered.groups[order[i]] = group < 0 ? ICA_NO_CLUSTER : (int64_t)numbered.n_groups - 1;
    }
    return numbered;
}

/* ids[group after] = the group before that it continues, or a number beyond those. */
static enum ica_status match(const struct numbered *before, const struct numbered *after, size_t n,
                             int64_t *ids, struct ica_error *err)
{
    int64_t next_id = (int64_t)before->n_groups;
    int32_t *labels = ica_array_new(n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "a comparison of groupings");
    }
    for (size_t i = 0; i < n; i++) {
        labels[i] = (int32_t)after->groups[i];
    }
    enum ica_status status =
        ica_cluster_ids_carry_over(before->groups, labels, n, after->n_groups, &next_id, ids, err);
    free(labels);
    return status;
}

/* Where the images of a group went. */
struct destination {
    bool is_continued;
    size_t n_images;
    int64_t target; /* the group that has most of them, if one has more than half */
    size_t lead;    /* lead of `target` in the majority vote */
    size_t n_in_target;
};

/* Boyer-Moore majority vote: one pass finds the only candidate, another counts its images. */
static void find_targets(const struct numbered *before, const struct numbered *after, size_t n,
                         struct destination *destinations)
{
    for (size_t i = 0; i < n; i++) {
        if (before->groups[i] >= 0) {
            struct destination *destination = &destinations[before->groups[i]];
            destination->target = destination->lead == 0 ? after->groups[i] : destination->target;
            destination->lead = destination->target == after->groups[i] ? destination->lead + 1
                                                                        : destination->lead - 1;
            destination->n_images++;
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (before->groups[i] >= 0) {
            struct destination *destination = &destinations[before->groups[i]];
            destination->n_in_target += destination->target == after->groups[i];
        }
    }
}

static bool is_merged(const struct destination *destination)
{
    return !destination->is_continued && destination->target >= 0 &&
           2 * destination->n_in_target > destination->n_images;
}

static void list_matches(struct ica_regrouped *regrouped, const struct numbered *before,
                         const struct numbered *after, const int64_t *ids,
                         struct destination *destinations)
{
    for (size_t a = 0; a < after->n_groups; a++) {
        bool has_match = ids[a] < (int64_t)before->n_groups;
        regrouped->matches[regrouped->n_matches++] = (struct ica_group_match){
            .before = has_match ? before->numbers[ids[a]] : ICA_NO_CLUSTER,
            .after = after->numbers[a],
            .merged_into = ICA_NO_CLUSTER,
        };
        if (has_match) {
            destinations[ids[a]].is_continued = true;
        }
    }
    for (size_t b = 0; b < before->n_groups; b++) {
        if (!destinations[b].is_continued) {
            bool merged = is_merged(&destinations[b]);
            regrouped->matches[regrouped->n_matches++] = (struct ica_group_match){
                .before = before->numbers[b],
                .after = ICA_NO_CLUSTER,
                .merged_into = merged ? after->numbers[destinations[b].target] : ICA_NO_CLUSTER,
                .n_merged = merged ? destinations[b].n_in_target : 0,
            };
        }
    }
}

static void list_moved(struct ica_regrouped *regrouped, const struct numbered *before,
                       const struct numbered *after, const int64_t *ids,
                       const struct destination *destinations, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        int64_t group = after->groups[i];
        int64_t old = before->groups[i];
        if (group >= 0 && ids[group] == old) {
            regrouped->matches[group].n_shared++;
        } else if (group >= 0 || old >= 0) {
            regrouped->moved[regrouped->n_moved++] = i;
        }
        if (old >= 0 && is_merged(&destinations[old]) && destinations[old].target == group) {
            regrouped->merged[regrouped->n_merged++] = i;
        }
    }
}

/* When groups of similar size merge, it is arbitrary which one continues, so all count as
 * merged. */
static void mark_even_merges(struct ica_regrouped *regrouped, const struct numbered *before,
                             const struct numbered *after, const int64_t *ids,
                             const struct destination *destinations)
{
    struct ica_group_match *matches = regrouped->matches;
    for (size_t b = 0; b < before->n_groups; b++) {
        if (is_merged(&destinations[b])) {
            matches[destinations[b].target].n_merged += destinations[b].n_in_target;
        }
    }
    for (size_t a = 0; a < after->n_groups; a++) {
        struct ica_group_match *match = &matches[a];
        bool is_even = match->before >= 0 && 2 * match->n_merged > match->n_shared &&
                       2 * match->n_shared > destinations[ids[a]].n_images;
        match->merged_into = is_even ? match->after : ICA_NO_CLUSTER;
        match->n_merged = is_even ? match->n_shared : 0;
    }
}

enum ica_status ica_regrouped_find(const int64_t *before, const int64_t *after, size_t n,
                                   struct ica_regrouped *regrouped, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    const struct numbered old = number_groups(before, n, &scratch);
    const struct numbered new = number_groups(after, n, &scratch);
    int64_t *ids = ica_scratch_array(&scratch, new.n_groups, sizeof *ids);
    struct destination *destinations =
        ica_scratch_array(&scratch, old.n_groups, sizeof *destinations);
    *regrouped = (struct ica_regrouped){
        .matches = ica_array_new(old.n_groups + new.n_groups, sizeof *regrouped->matches),
        .moved = ica_array_new(n, sizeof *regrouped->moved),
        .merged = ica_array_new(n, sizeof *regrouped->merged),
    };
    bool has_room = !scratch.failed && regrouped->matches && regrouped->moved && regrouped->merged;
    enum ica_status status = has_room ? match(&old, &new, n, ids, err)
                                      : ica_error_nomem(err, "a comparison of groupings");
    if (!status) {
        find_targets(&old, &new, n, destinations);
        list_matches(regrouped, &old, &new, ids, destinations);
        list_moved(regrouped, &old, &new, ids, destinations, n);
        mark_even_merges(regrouped, &old, &new, ids, destinations);
    } else {
        ica_regrouped_clear(regrouped);
    }
    ica_scratch_clear(&scratch);
    return status;
}

void ica_regrouped_clear(struct ica_regrouped *regrouped)
{
    free(regrouped->matches);
    free(regrouped->moved);
    free(regrouped->merged);
    *regrouped = (struct ica_regrouped){0};
}
