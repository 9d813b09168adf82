/* SPDX-License-Identifier: Apache-2.0 */
/* Finds label errors with a k-nearest-neighbour graph. If an image's list has too few neighbours
 * with its own label, all images with that label are searched. So distances to its own label are
 * exact, and those to another label are slightly underestimated if the list has few of it. */
#include "domain/agreement/label_errors.h"

#include <math.h>
#include <stdbool.h>
#include <stdlib.h>

#include "base/memory.h"
#include "domain/agreement/agreement.h"
#include "domain/clustering/canonical_order.h"
#include "domain/clustering/index_sort.h"
#include "domain/clustering/neighbours/list_search.h"
#include "domain/clustering/neighbours/neighbour_graph.h"

#define NEIGHBOURS 15 /* neighbours that may suggest another label */
#define NEAREST    5  /* neighbours per label whose distances are averaged */

/* Rows are the images sorted by content, so that the input order does not matter. */
struct search {
    size_t n;
    size_t *images;  /* per row: which image it is */
    int64_t *labels; /* per row */
    struct ica_cosine_distance rows;
    struct ica_neighbour_lists near; /* neighbours with any label, nearest first */
    /* neighbours with the row's label; empty if `near` has enough */
    struct ica_neighbour_lists own;
    uint32_t *order; /* rows sorted by label */
    size_t *n_alike; /* per row: others that have its label */
};

static int compare_labels(const void *context, size_t a, size_t b)
{
    const int64_t *labels = context;
    return (labels[a] > labels[b]) - (labels[a] < labels[b]);
}

/* Sum the distances to the first `most` neighbours with `label`; returns how many there are. */
static size_t sum_distances(const struct search *search, const struct ica_neighbour_lists *lists,
                            size_t row, int64_t label, size_t most, double *sum)
{
    const struct ica_neighbour *list = ica_neighbours_of(lists, row);
    size_t n = 0;
    *sum = 0;
    for (size_t j = 0; j < lists->k && list[j].row != ICA_NO_NEIGHBOUR && n < most; j++) {
        if (search->labels[list[j].row] == label) {
            *sum += list[j].distance;
            n++;
        }
    }
    return n;
}

/* List the rows of `run`, which share a label, that have too few such neighbours in `near`. Returns
 * how many. */
static size_t list_far(const struct search *search, const uint32_t *run, size_t n, uint32_t *far)
{
    size_t wanted = ica_size_min(NEAREST, n - 1);
    size_t n_far = 0;
    for (size_t i = 0; i < n; i++) {
        double sum;
        if (sum_distances(search, &search->near, run[i], search->labels[run[i]], wanted, &sum) <
            wanted) {
            far[n_far++] = run[i];
        }
    }
    return n_far;
}

/* Compare the `far` rows with all rows of `run`. */
static enum ica_status search_run(struct search *search, const uint32_t *run, size_t n,
                                  const uint32_t *far, size_t n_far, struct ica_parallel *parallel,
                                  struct ica_error *err)
{
    const struct ica_list_search lists = {
        .rows = &search->rows,
        .others = &search->rows,
        .kernel = ica_product_kernel_best(),
        .parallel = parallel,
        .lists = &search->own,
    };
    size_t n_tasks = (n_far + ICA_PACK_ROWS - 1) / ICA_PACK_ROWS;
    struct ica_list_task *tasks = ica_array_new(n_tasks, sizeof *tasks);
    if (!tasks) {
        return ica_error_nomem(err, "the search for wrong labels");
    }
    for (size_t t = 0; t < n_tasks; t++) {
        tasks[t] = (struct ica_list_task){
            .rows = far + t * ICA_PACK_ROWS,
            .n_rows = ica_size_min(n_far - t * ICA_PACK_ROWS, ICA_PACK_ROWS),
            .others = run,
            .n_others = n,
        };
    }
    enum ica_status status = n_far > 0 ? ica_list_search_run(&lists, tasks, n_tasks, err) : ICA_OK;
    free(tasks);
    return status;
}

/* Fill `own` and `n_alike`, one label at a time. */
static enum ica_status search_own(struct search *search, struct ica_parallel *parallel,
                                  struct ica_error *err)
{
    uint32_t *far = ica_array_new(search->n, sizeof *far);
    enum ica_status status = far ? ICA_OK : ica_error_nomem(err, "the search for wrong labels");
    for (size_t begin = 0, end = 0; !status && begin < search->n; begin = end) {
        const uint32_t *run = search->order + begin;
        while (end < search->n && search->labels[search->order[end]] == search->labels[run[0]]) {
            end++;
        }
        for (size_t i = begin; i < end && search->labels[run[0]] >= 0; i++) {
            search->n_alike[search->order[i]] = end - begin - 1;
        }
        if (search->labels[run[0]] >= 0) {
            size_t n_far = list_far(search, run, end - begin, far);
            status = search_run(search, run, end - begin, far, n_far, parallel, err);
        }
    }
    for (size_t row = 0; !status && row < search->n; row++) {
        ica_neighbours_sort(&search->own, row);
    }
    free(far);
    return status;
}

/* The mean distance to the nearest images with the image's own label. */
static double own_distance(const struct search *search, size_t row, size_t wanted)
{
    double sum;
    if (sum_distances(search, &search->near, row, search->labels[row], wanted, &sum) < wanted) {
        (void)sum_distances(search, &search->own, row, search->labels[row], wanted, &sum);
    }
    return sum / (double)wanted;
}

/* Find the label whose images are nearer than those of the row's own by the largest margin. Both
 * use equally many neighbours, so that the size of a class gives no advantage. */
static struct ica_label_error judge(const struct search *search, size_t row)
{
    const struct ica_neighbour *list = ica_neighbours_of(&search->near, row);
    struct ica_label_error suspect = {
        .image = search->images[row], .label = search->labels[row], .likely = -1};
    size_t n_near = 0;
    while (n_near < search->near.k && list[n_near].row != ICA_NO_NEIGHBOUR) {
        n_near++;
    }
    for (size_t j = 0; search->n_alike[row] > 0 && j < n_near; j++) {
        int64_t label = search->labels[list[j].row];
        if (label < 0 || label == suspect.label) {
            continue;
        }
        double sum;
        size_t wanted = ica_size_min(search->n_alike[row], search->n_alike[list[j].row] + 1);
        wanted = ica_size_min(wanted, NEAREST);
        size_t n = sum_distances(search, &search->near, row, label, wanted, &sum);
        sum += (double)(wanted - n) * list[n_near - 1].distance;
        double certainty = own_distance(search, row, wanted) - sum / (double)wanted;
        if (certainty > suspect.certainty) {
            suspect.certainty = certainty;
            suspect.likely = label;
        }
    }
    return suspect;
}

static int compare_errors(const void *context, size_t a, size_t b)
{
    const struct ica_label_error *errors = context;
    return (errors[a].certainty < errors[b].certainty) -
           (errors[a].certainty > errors[b].certainty);
}

static enum ica_status sort_errors(struct ica_label_errors *errors, struct ica_error *err)
{
    size_t *order = ica_array_new(errors->n, sizeof *order);
    struct ica_label_error *sorted = ica_array_new(errors->n, sizeof *sorted);
    bool done = order && sorted;
    if (done) {
        ica_index_fill(order, errors->n);
        done = ica_index_sort(order, errors->n, compare_errors, errors->items);
    }
    for (size_t i = 0; done && i < errors->n; i++) {
        sorted[i] = errors->items[order[i]];
    }
    free(order);
    if (!done) {
        free(sorted);
        return ica_error_nomem(err, "a list of wrong labels");
    }
    free(errors->items);
    errors->items = sorted;
    return ICA_OK;
}

/* disagrees[i] = whether image i is in a group whose most frequent label differs from its own. */
static enum ica_status find_disagreement(const int64_t *labels, const int64_t *groups, size_t n,
                                         bool *disagrees, struct ica_error *err)
{
    struct ica_agreement agreement = {0};
    enum ica_status status = ica_agreement_find(groups, labels, n, &agreement, err);
    for (size_t i = 0; !status && i < n; i++) {
        size_t low = 0;
        for (size_t high = agreement.n_groups; low < high;) {
            size_t middle = (low + high) / 2;
            bool before = agreement.groups[middle].group < groups[i];
            low = before ? middle + 1 : low;
            high = before ? high : middle;
        }
        disagrees[i] = groups[i] >= 0 && agreement.groups[low].label != labels[i];
    }
    ica_agreement_clear(&agreement);
    return status;
}

/* Sort the rows by label. Requires n < 2^32. */
static enum ica_status sort_labels(struct search *search, struct ica_error *err)
{
    size_t *order = ica_array_new(search->n, sizeof *order);
    bool done = order != NULL;
    if (done) {
        ica_index_fill(order, search->n);
        done = ica_index_sort(order, search->n, compare_labels, search->labels);
    }
    for (size_t i = 0; done && i < search->n; i++) {
        search->order[i] = (uint32_t)order[i];
    }
    free(order);
    return done ? ICA_OK : ica_error_nomem(err, "the search for wrong labels");
}

static enum ica_status init(struct search *search, const struct ica_features *images,
                            const int64_t *labels, struct ica_error *err)
{
    const struct ica_features vectors = {
        .n = images->n, .dim = images->dim, .embeddings = images->embeddings};
    *search = (struct search){
        .n = images->n,
        .images = ica_array_new(images->n, sizeof *search->images),
        .labels = ica_array_new(images->n, sizeof *search->labels),
        .order = ica_array_new(images->n, sizeof *search->order),
        .n_alike = ica_array_new(images->n, sizeof *search->n_alike),
    };
    if (!search->images || !search->labels || !search->order || !search->n_alike) {
        return ica_error_nomem(err, "the search for wrong labels");
    }
    enum ica_status status = ica_canonical_order(&vectors, search->images, err);
    for (size_t row = 0; !status && row < search->n; row++) {
        search->labels[row] = labels[search->images[row]];
    }
    if (!status) {
        status = sort_labels(search, err);
    }
    return status ? status
                  : ica_cosine_distance_init(&search->rows, images->embeddings, search->n,
                                             images->dim, search->images, err);
}

static enum ica_status find_neighbours(struct search *search, struct ica_work work,
                                       struct ica_error *err)
{
    const struct ica_graph_options options = {
        .k = ica_size_min(NEIGHBOURS, search->n - 1),
        .n_homes = 2,
        .max_rounds = 1,
        .kernel = ica_product_kernel_best(),
        .work = work,
        .n_steps = 1,
        .total_steps = 1,
    };
    enum ica_status status = ica_neighbour_graph(&search->rows, &options, &search->near, err);
    for (size_t row = 0; !status && row < search->n; row++) {
        ica_neighbours_sort(&search->near, row);
    }
    if (!status) {
        status = ica_neighbour_lists_init(&search->own, search->n, NEAREST, err);
    }
    if (status == ICA_ECANCELLED) {
        return ica_error_set(err, status, "The search for wrong labels was cancelled.");
    }
    return status ? status : search_own(search, work.parallel, err);
}

static void clear(struct search *search)
{
    ica_neighbour_lists_clear(&search->near);
    ica_neighbour_lists_clear(&search->own);
    ica_cosine_distance_clear(&search->rows);
    free(search->images);
    free(search->labels);
    free(search->order);
    free(search->n_alike);
}

enum ica_status ica_label_errors_find(const struct ica_features *images, const int64_t *labels,
                                      const int64_t *groups, struct ica_work work,
                                      struct ica_label_errors *errors, struct ica_error *err)
{
    struct search search;
    bool *disagrees = ica_array_new(images->n, sizeof *disagrees);
    *errors = (struct ica_label_errors){.items = ica_array_new(images->n, sizeof *errors->items)};
    enum ica_status status = init(&search, images, labels, err);
    if (!status && (!disagrees || !errors->items)) {
        status = ica_error_nomem(err, "the search for wrong labels");
    }
    if (!status && groups) {
        status = find_disagreement(labels, groups, images->n, disagrees, err);
    }
    if (!status && search.n > 1) {
        status = find_neighbours(&search, work, err);
    }
    for (size_t row = 0; !status && search.n > 1 && row < search.n; row++) {
        struct ica_label_error suspect = judge(&search, row);
        if (suspect.certainty > 0 && (!groups || disagrees[suspect.image])) {
            errors->items[errors->n++] = suspect;
        }
    }
    if (!status) {
        status = sort_errors(errors, err);
    }
    if (status) {
        ica_label_errors_clear(errors);
    }
    clear(&search);
    free(disagrees);
    return status;
}

void ica_label_errors_clear(struct ica_label_errors *errors)
{
    free(errors->items);
    *errors = (struct ica_label_errors){0};
}
