/* SPDX-License-Identifier: Apache-2.0 */
/* Measures how well groups agree with labels: adjusted Rand index, pairwise precision and recall,
 * and purity. Sorting by group and label turns each cell of the contingency table into a run of
 * images; all measures follow from the run lengths. */
#include "domain/agreement/agreement.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"
#include "domain/clustering/index_sort.h"

struct columns {
    const int64_t *first;
    const int64_t *second; /* breaks ties; may be NULL */
};

static int compare_images(const void *context, size_t a, size_t b)
{
    const struct columns *columns = context;
    int result = ICA_ORDER(columns->first[a], columns->first[b]);
    return result || !columns->second ? result : ICA_ORDER(columns->second[a], columns->second[b]);
}

static double pairs(size_t n)
{
    return (double)n * ((double)n - 1) / 2;
}

/* Sort the images and return the number of pairs that agree in both columns. Negative values never
 * agree. Returns -1 when out of memory. */
static double count_pairs(const struct columns *columns, size_t *order, size_t n)
{
    double sum = 0;
    ica_index_fill(order, n);
    if (!ica_index_sort(order, n, compare_images, columns)) {
        return -1;
    }
    for (size_t begin = 0, end = 0; begin < n; begin = end) {
        size_t image = order[begin];
        while (end < n && compare_images(columns, image, order[end]) == 0) {
            end++;
        }
        bool alone = columns->first[image] < 0 || (columns->second && columns->second[image] < 0);
        sum += alone ? 0 : pairs(end - begin);
    }
    return sum;
}

static void set_indices(struct ica_agreement *agreement, double both, double in_groups,
                        double in_labels, size_t n)
{
    double expected = n > 1 ? in_groups * in_labels / pairs(n) : 0;
    double most = (in_groups + in_labels) / 2;
    agreement->rand_index = most > expected ? (both - expected) / (most - expected) : 1;
    agreement->precision = in_groups > 0 ? both / in_groups : 1;
    agreement->recall = in_labels > 0 ? both / in_labels : 1;
}

/* Count a run of images that share group and label. */
static void add_run(struct ica_group_purity *group, int64_t label, size_t size)
{
    group->n_images += size;
    if (label >= 0) {
        group->n_labelled += size;
        if (size > group->n_alike) {
            group->n_alike = size;
            group->label = label;
        }
    }
}

/* Compute the purities. `order` is sorted by group, then by label. */
static enum ica_status describe_groups(struct ica_agreement *agreement,
                                       const struct columns *columns, const size_t *order, size_t n,
                                       struct ica_error *err)
{
    size_t n_labelled = 0;
    size_t n_alike = 0;
    for (size_t i = 0; i < n; i++) {
        int64_t group = columns->first[order[i]];
        agreement->n_groups += group >= 0 && (i == 0 || columns->first[order[i - 1]] != group);
    }
    agreement->groups = ica_array_new(agreement->n_groups, sizeof *agreement->groups);
    if (!agreement->groups) {
        return ica_error_nomem(err, "the purity of groups");
    }
    size_t n_begun = 0;
    for (size_t begin = 0, end = 0; begin < n; begin = end) {
        size_t image = order[begin];
        while (end < n && compare_images(columns, image, order[end]) == 0) {
            end++;
        }
        if (columns->first[image] < 0) {
            continue;
        }
        if (begin == 0 || columns->first[order[begin - 1]] != columns->first[image]) {
            agreement->groups[n_begun++] =
                (struct ica_group_purity){.group = columns->first[image], .label = -1};
        }
        add_run(&agreement->groups[n_begun - 1], columns->second[image], end - begin);
    }
    for (size_t g = 0; g < agreement->n_groups; g++) {
        n_labelled += agreement->groups[g].n_labelled;
        n_alike += agreement->groups[g].n_alike;
    }
    agreement->purity = n_labelled > 0 ? (double)n_alike / (double)n_labelled : 1;
    return ICA_OK;
}

enum ica_status ica_agreement_find(const int64_t *groups, const int64_t *labels, size_t n,
                                   struct ica_agreement *agreement, struct ica_error *err)
{
    const struct columns by_group = {.first = groups};
    const struct columns by_label = {.first = labels};
    const struct columns by_both = {.first = groups, .second = labels};
    size_t *order = ica_array_new(n, sizeof *order);
    *agreement = (struct ica_agreement){0};
    double in_groups = order ? count_pairs(&by_group, order, n) : -1;
    double in_labels = order ? count_pairs(&by_label, order, n) : -1;
    double both = order ? count_pairs(&by_both, order, n) : -1;
    enum ica_status status = ICA_OK;
    if (!order || in_groups < 0 || in_labels < 0 || both < 0) {
        status = ica_error_nomem(err, "the agreement of groups");
    } else {
        set_indices(agreement, both, in_groups, in_labels, n);
        status = describe_groups(agreement, &by_both, order, n, err);
    }
    free(order);
    return status;
}

void ica_agreement_clear(struct ica_agreement *agreement)
{
    free(agreement->groups);
    *agreement = (struct ica_agreement){0};
}
