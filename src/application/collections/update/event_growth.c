/* SPDX-License-Identifier: Apache-2.0 */
/* How a grouping by events follows its collection. */
#include "application/collections/update/grouping_steps.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/partition.h"
#include "domain/events/capture.h"

struct move {
    int64_t old_id;
    int32_t label;
    size_t row;
};

/* A newly found event; one per cluster label. */
struct event {
    size_t n_old_rows;
    bool is_taken; /* claimed by a group that a user has edited */
};

int64_t ica_captures_stamp(const struct ica_snapshot_images *images)
{
    uint64_t hash = 0;
    for (size_t i = 0; i < images->n; i++) {
        const struct ica_capture capture = ica_capture_of(&images->items[i].info);
        const uint64_t values[] = {
            (uint64_t)images->items[i].number,
            (uint64_t)capture.clock_s + capture.precision,
            (uint64_t)capture.offset_s,
            ica_capture_hash(images->items[i].path), /* its folder may be an album */
            (uint64_t)(int64_t)(capture.position.latitude * 1e6),
            (uint64_t)(int64_t)(capture.position.longitude * 1e6),
            capture.camera + capture.is_secondhand,
        };
        for (size_t k = 0; k < ICA_ARRAY_LEN(values) && images->items[i].is_embedded; k++) {
            hash = ica_stamp_mix(hash, values[k]);
        }
    }
    return (int64_t)(hash >> 1 | 1);
}

static int compare_moves(const void *left, const void *right)
{
    const struct move *a = left;
    const struct move *b = right;
    return a->old_id != b->old_id ? ica_number_compare(&a->old_id, &b->old_id)
                                  : (a->label > b->label) - (a->label < b->label);
}

/* The event that continues a group whose rows are `moves`, by the rule that decides whether
 * decisions about a group still apply (decided_groups.h); NULL if none does. */
static struct event *find_successor(const struct move moves[], size_t n, struct event events[])
{
    int32_t label = moves[n / 2].label; /* a majority covers the middle */
    size_t n_shared = 0;
    for (size_t i = 0; i < n; i++) {
        n_shared += moves[i].label == label;
    }
    bool continues = label != ICA_NOISE && 2 * n_shared > n && events[label].n_old_rows <= 2 * n &&
                     !events[label].is_taken;
    return continues ? &events[label] : NULL;
}

static size_t list_decided(const struct ica_decided_groups *decided, int64_t ids[])
{
    size_t n = 0;
    for (size_t g = 0; g < decided->n_groups; g++) {
        const struct ica_decided_group *group = &decided->items[g];
        if (group->name || group->description || group->is_pinned || group->is_hidden ||
            group->chosen_cover) {
            ids[n++] = group->id;
        }
    }
    return ica_numbers_sort_unique(ids, n);
}

static void keep_groups(const struct move moves[], size_t n, struct event events[],
                        int32_t labels[], size_t *n_labels)
{
    for (size_t begin = 0, end = 0; begin < n; begin = end) {
        while (end < n && moves[end].old_id == moves[begin].old_id) {
            end++;
        }
        struct event *successor = find_successor(moves + begin, end - begin, events);
        if (successor) {
            successor->is_taken = true;
            continue;
        }
        for (size_t i = begin; i < end; i++) {
            labels[moves[i].row] = (int32_t)*n_labels;
        }
        ++*n_labels;
    }
}

enum ica_status ica_events_keep_decided(const struct ica_decided_groups *decided,
                                        const int64_t old_ids[], int32_t labels[], size_t n,
                                        size_t *n_labels, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    int64_t *ids = ica_scratch_array(&scratch, decided->n_groups, sizeof *ids);
    struct move *moves = ica_scratch_array(&scratch, n, sizeof *moves);
    struct event *events = ica_scratch_array(&scratch, *n_labels, sizeof *events);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "a grouping");
    }
    size_t n_ids = list_decided(decided, ids);
    size_t n_moves = 0;
    for (size_t row = 0; row < n; row++) {
        if (old_ids[row] != ICA_NO_CLUSTER && labels[row] != ICA_NOISE) {
            events[labels[row]].n_old_rows++;
        }
        if (ica_number_find(ids, n_ids, old_ids[row]) != SIZE_MAX) {
            moves[n_moves++] = (struct move){old_ids[row], labels[row], row};
        }
    }
    qsort(moves, n_moves, sizeof *moves, compare_moves);
    keep_groups(moves, n_moves, events, labels, n_labels);
    ica_scratch_clear(&scratch);
    return ICA_OK;
}
