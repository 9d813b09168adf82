/* SPDX-License-Identifier: Apache-2.0 */
/* What a clustering can be told. Whoever adds an option writes a member of struct
 * ica_clustering_options and a row here; flags, form fields, references and checks follow. */
#include "domain/clustering/clustering_options.h"

#include <stdio.h>
#include <string.h>

#define MAX_EXPECTATION 192
#define MAX_STRATEGIES  64

#define INTO(member) .offset = offsetof(struct ica_clustering_options, member)
#define GROUP        .group = "Grouping"

#define AUTO          (1U << ICA_STRATEGY_AUTO)
#define HDBSCAN       (1U << ICA_STRATEGY_HDBSCAN)
#define POC           (1U << ICA_STRATEGY_POC)
#define AGGLOMERATIVE (1U << ICA_STRATEGY_AGGLOMERATIVE)
#define KMEANS        (1U << ICA_STRATEGY_KMEANS)
#define BY_CONTENT    (AUTO | HDBSCAN | POC | AGGLOMERATIVE | KMEANS)

static const struct ica_choice strategies[] = {
    {"auto", ICA_STRATEGY_AUTO},
    {"hdbscan", ICA_STRATEGY_HDBSCAN},
    {"agglomerative", ICA_STRATEGY_AGGLOMERATIVE},
    {"kmeans", ICA_STRATEGY_KMEANS},
    {"poc", ICA_STRATEGY_POC},
    {"events", ICA_STRATEGY_EVENTS},
    {0},
};

static const struct ica_choice selections[] = {
    {"eom", ICA_SELECTION_EOM},
    {"leaf", ICA_SELECTION_LEAF},
    {0},
};

static const struct ica_choice linkages[] = {
    {"average", ICA_LINKAGE_AVERAGE},
    {"complete", ICA_LINKAGE_COMPLETE},
    {"ward", ICA_LINKAGE_WARD},
    {0},
};

static const struct ica_choice neighbour_searches[] = {
    {"auto", ICA_NEIGHBOURS_AUTO},
    {"exact", ICA_NEIGHBOURS_EXACT},
    {"approximate", ICA_NEIGHBOURS_APPROXIMATE},
    {0},
};

static const struct ica_choice noise_policies[] = {
    {"singletons", ICA_NOISE_SINGLETONS},
    {"group", ICA_NOISE_GROUP},
    {"assign", ICA_NOISE_ASSIGN},
    {0},
};

/* clang-format off */
const struct ica_option ica_clustering_option_table[] = {
    {.name = "strategy", .type = ICA_OPTION_CHOICE, INTO(strategy), GROUP, .argument = "NAME",
     .fallback = "auto", .choices = strategies,
     .help = "clustering algorithm: `auto` needs no tuning; `hdbscan` is density-based; "
             "`agglomerative` merges the nearest groups; `kmeans` makes a given number of groups; "
             "`poc` matches the proof of concept (many small groups); `events` finds trips and "
             "occasions by date and place",
     .details = "`agglomerative` and `kmeans` find the number of groups themselves if none is given."},
    {.name = "clusters", .type = ICA_OPTION_NUMBER, INTO(n_clusters), GROUP, .argument = "N",
     .fallback = "0", .min = 0, .max = ICA_MAX_CLUSTERS_ASKED, .strategies = AUTO | AGGLOMERATIVE | KMEANS,
     .help = "number of groups; 0 chooses it automatically",
     .details = "An ungrouped image counts as a group. There are never more groups than distinct "
                "images."},
    {.name = "granularity", .type = ICA_OPTION_REAL, INTO(granularity), GROUP, .argument = "X",
     .fallback = "0", .min = -1, .max = 1,
     .help = "make the groups finer (up to 1, one per image) or coarser (down to -1, a single "
             "group)",
     .details = "With `events`, 0.25 gives days and 0.5 moments."},
    {.name = "min-cluster-size", .type = ICA_OPTION_NUMBER, INTO(min_cluster_size), GROUP, .argument = "N",
     .fallback = ICA_TEXT_OF(ICA_DEFAULT_MIN_CLUSTER_SIZE),
     .min = ICA_MIN_MIN_CLUSTER_SIZE, .max = ICA_MAX_MIN_CLUSTER_SIZE, .strategies = HDBSCAN,
     .help = "minimum number of images in a group"},
    {.name = "min-samples", .type = ICA_OPTION_NUMBER, INTO(min_samples), GROUP, .argument = "N",
     .fallback = "0", .min = 0, .max = ICA_MAX_MIN_SAMPLES, .strategies = HDBSCAN,
     .help = "higher values leave more images ungrouped; 0 uses the minimum group size"},
    {.name = "cluster-selection-method", .type = ICA_OPTION_CHOICE, INTO(selection), GROUP,
     .argument = "NAME", .fallback = "eom", .choices = selections, .strategies = HDBSCAN,
     .help = "`eom` prefers large stable groups, `leaf` many fine ones"},
    {.name = "cluster-selection-epsilon", .type = ICA_OPTION_REAL, INTO(epsilon), GROUP, .argument = "X",
     .fallback = "0", .min = 0, .max = 2, .strategies = HDBSCAN,
     .help = "do not split groups closer than this cosine distance"},
    {.name = "neighbours", .type = ICA_OPTION_CHOICE, INTO(neighbours), GROUP, .argument = "NAME",
     .fallback = "auto", .choices = neighbour_searches, .strategies = HDBSCAN | POC,
     .help = "nearest-neighbour search: `exact` compares every pair of images, `approximate` is "
             "much faster and finds most neighbours; `auto` is exact up to 150,000 images"},
    {.name = "seed", .type = ICA_OPTION_NUMBER, INTO(seed), GROUP, .argument = "N",
     .fallback = "0", .min = 0, .max = ICA_MAX_SEED, .strategies = KMEANS,
     .help = "random seed",
     .details = "The same seed always gives the same groups."},
    {.name = "linkage", .type = ICA_OPTION_CHOICE, INTO(linkage), GROUP, .argument = "NAME",
     .fallback = "average", .choices = linkages, .strategies = AGGLOMERATIVE,
     .help = "how to measure the distance between groups: mean, maximum or Ward's method"},
    {.name = "distance-threshold", .type = ICA_OPTION_REAL, INTO(distance_threshold), GROUP,
     .argument = "X", .fallback = "-1", .min = -1, .max = ICA_MAX_DISTANCE_THRESHOLD,
     .strategies = AGGLOMERATIVE,
     .help = "merge groups up to this cosine distance (`ward`: cost) instead of down to a number "
             "of groups; negative values disable it",
     .details = "The cost is the increase in squared distances to the group means. For two images "
                "it equals their cosine distance, and it grows with group size."},
    {.name = "noise", .type = ICA_OPTION_CHOICE, INTO(noise), GROUP, .argument = "WHAT",
     .fallback = "singletons", .choices = noise_policies, .strategies = BY_CONTENT,
     .help = "what to do with ungrouped images: keep each on its own, collect them in one last "
             "group, or assign each to its nearest group"},
    {.name = "duplicate-threshold", .type = ICA_OPTION_REAL, INTO(duplicate_threshold), GROUP,
     .argument = "X", .fallback = ICA_TEXT_OF(ICA_DEFAULT_DUPLICATE_THRESHOLD),
     .min = 0, .max = ICA_MAX_DUPLICATE_THRESHOLD,
     .help = "maximum cosine distance between near-duplicate candidates (re-saved, resized, "
             "slightly cropped or mirrored copies); 0 disables detection"},
};
/* clang-format on */

const size_t ica_n_clustering_options =
    sizeof ica_clustering_option_table / sizeof ica_clustering_option_table[0];

struct ica_clustering_options ica_clustering_options_default(void)
{
    struct ica_clustering_options options = {0};
    ica_options_default(ica_clustering_option_table, ica_n_clustering_options, &options);
    return options;
}

static bool is_taken(const struct ica_option *option, enum ica_strategy strategy)
{
    return !option->strategies || option->strategies >> strategy & 1;
}

enum ica_status ica_clustering_options_check(const struct ica_clustering_options *options,
                                             struct ica_error *err)
{
    /* The strategy comes first: what else counts depends on it. */
    for (size_t i = 0; i < ica_n_clustering_options; i++) {
        const struct ica_option *option = &ica_clustering_option_table[i];
        if (is_taken(option, options->strategy) &&
            !ica_option_allows(option, (const char *)options + option->offset)) {
            char expected[MAX_EXPECTATION];
            ica_option_expectation(option, expected, sizeof expected);
            return ica_error_set(err, ICA_EINVALID, "The option %s must be %s.", option->name,
                                 expected);
        }
    }
    return ICA_OK;
}

/* Whether the option, which not all strategies take, leaves the matter to the program. */
static bool is_left_open(const struct ica_option *option, const void *place)
{
    return option->type == ICA_OPTION_NUMBER ? *(const uint64_t *)place == 0
           : option->type == ICA_OPTION_REAL
               ? *(const double *)place <= 0
               : strcmp(ica_choice_name(option->choices, *(const int *)place), "auto") == 0;
}

/* Put the reason why the option makes no difference; false if it does. */
static bool explain_unused(const struct ica_option *option,
                           const struct ica_clustering_options *options, char *reason, size_t size)
{
    bool is_threshold =
        option->offset == offsetof(struct ica_clustering_options, distance_threshold);
    if (is_taken(option, options->strategy)) {
        (void)snprintf(reason, size, "has no effect when the number of groups is set.");
        return is_threshold && options->n_clusters > 0;
    }
    char takers[MAX_STRATEGIES];
    ica_strategies_list(option->strategies, takers, sizeof takers);
    (void)snprintf(reason, size, "has no effect with the strategy %s; it applies to %s.",
                   ica_strategy_name(options->strategy), takers);
    return true;
}

size_t ica_unused_options(const struct ica_clustering_options *options, unsigned given,
                          struct ica_unused_option out[ICA_MAX_UNUSED_OPTIONS])
{
    size_t n = 0;
    for (size_t i = 0; i < ica_n_clustering_options && n < ICA_MAX_UNUSED_OPTIONS; i++) {
        const struct ica_option *option = &ica_clustering_option_table[i];
        out[n].option = option;
        n += given >> i & 1 &&
             explain_unused(option, options, out[n].reason, sizeof out[n].reason) &&
             !is_left_open(option, (const char *)options + option->offset);
    }
    return n;
}

const char *ica_strategy_name(enum ica_strategy strategy)
{
    return ica_choice_name(strategies, (int)strategy);
}

void ica_strategies_list(unsigned taking, char *text, size_t size)
{
    size_t used = 0;
    text[0] = 0;
    for (const struct ica_choice *strategy = strategies; strategy->name; strategy++) {
        if (taking >> strategy->value & 1 && used < size) {
            used += (size_t)snprintf(text + used, size - used, "%s%s", used ? ", " : "",
                                     strategy->name);
        }
    }
}

struct ica_hdbscan_options
ica_clustering_hdbscan_options(const struct ica_clustering_options *options)
{
    if (options->strategy == ICA_STRATEGY_POC) { /* what the proof of concept does */
        return (struct ica_hdbscan_options){
            .min_cluster_size = 2, .min_samples = 1, .selection = ICA_SELECTION_LEAF};
    }
    return (struct ica_hdbscan_options){
        .min_cluster_size = options->min_cluster_size,
        .min_samples = options->min_samples ? options->min_samples : options->min_cluster_size,
        .selection = options->selection,
        .epsilon = options->epsilon,
    };
}
