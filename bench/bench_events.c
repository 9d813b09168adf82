/* SPDX-License-Identifier: Apache-2.0 */
/* The strategy `events` on generated camera rolls (tests/support/test_roll.h) and real libraries.
 *
 *     bench_events [-e EMBEDDINGS.npy] tuning|held-out
 *     bench_events [-e EMBEDDINGS.npy] N
 *     bench_events LIBRARY.tsv...
 *
 * The first form prints the mean adjusted Rand index of 12 two-year rolls per habit, beside that of
 * fixed gaps of 6 and 24 hours. `held-out` has other seeds and three more habits.
 * The second form times a roll of N photos on one thread. bench_events.py writes embeddings of
 * real photos; without -e they are made up.
 *
 * The third form scores real libraries (tests/data/libraries/README.md) against their albums: the
 * dated photos without their folders, beside fixed gaps, then all photos with their folders, and
 * then the dated ones with made-up positions. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/clustering/clustering.h"
#include "domain/clustering/index_sort.h"
#include "support/npy.h"
#include "support/test_library.h"

#define N_SEEDS        12
#define HELD_OUT_SEED  1200
#define N_TUNED_HABITS 5
#define N_DAYS         730
#define MAX_ROLL       20000
#define MAX_TIMED      1000000

/* clang-format off */
static const struct test_habit habits[] = {
    {"daily snapshots", .snapshot_days = 0.9, .occasions = 3, .trips = 4, .scenes = 9, .long_haul = 0.1,
     .writes_offsets = true},
    {"rare trips", .snapshot_days = 0.04, .occasions = 0.6, .trips = 1.5, .scenes = 12, .long_haul = 0.2},
    {"two cameras", .snapshot_days = 0.3, .occasions = 2, .trips = 4, .scenes = 12, .long_haul = 0.3,
     .second_camera = 0.7, .writes_offsets = true},
    {"half without GPS", .snapshot_days = 0.4, .occasions = 2, .trips = 4, .scenes = 8, .long_haul = 0.1,
     .without_gps = 0.5},
    {"screenshots, received, undated", .snapshot_days = 0.5, .occasions = 2, .trips = 3, .scenes = 8,
     .long_haul = 0.1, .without_gps = 0.1, .secondhand = 1.5, .writes_offsets = true},
    {"date line, moving house", .snapshot_days = 0.3, .occasions = 1.5, .trips = 7, .scenes = 7,
     .long_haul = 0.7, .without_gps = 0.2, .second_camera = 0.3, .secondhand = 0.3, .moves_house = true},
    {"a couple's two phones", .snapshot_days = 0.5, .occasions = 4, .trips = 5, .scenes = 5, .long_haul = 0.1,
     .without_gps = 0.1, .secondhand = 0.5, .writes_offsets = true, .has_partner = true},
    {"no GPS at all", .snapshot_days = 0.15, .occasions = 1.5, .trips = 3, .scenes = 10, .long_haul = 0.1,
     .without_gps = 1},
};

static const struct test_habit heavy_use = {
    "heavy use", .snapshot_days = 0.9, .occasions = 6, .trips = 6, .scenes = 25, .long_haul = 0.3,
    .without_gps = 0.2, .second_camera = 0.5, .secondhand = 2, .writes_offsets = true, .has_partner = true};
/* clang-format on */

static struct ica_clustering find_events(const struct test_roll *roll, size_t dim, bool hierarchy)
{
    const struct ica_features features = {
        .n = roll->n, .dim = dim, .embeddings = roll->embeddings, .captures = roll->captures};
    struct ica_clustering_options options = ica_clustering_options_default();
    struct ica_clustering result;
    struct ica_error error = {0};
    options.strategy = ICA_STRATEGY_EVENTS;
    options.duplicate_threshold = 0;
    options.hierarchy = hierarchy;
    if (ica_clustering_run(&features, &options, ICA_WORK_ALONE, &result, &error)) {
        (void)fprintf(stderr, "%s\n", error.text);
        abort();
    }
    return result;
}

static int compare_captures(const void *context, size_t a, size_t b)
{
    const struct ica_capture *captures = context;
    return ica_capture_compare(&captures[a], &captures[b]);
}

/* The baseline. Undated photos have the time 0, and so are one group. */
static void cut_at_gaps(const struct test_roll *roll, int64_t hours, int32_t labels[])
{
    static size_t order[MAX_ROLL];
    int32_t label = 0;
    ica_index_fill(order, roll->n);
    if (!ica_index_sort(order, roll->n, compare_captures, roll->captures)) {
        abort();
    }
    for (size_t i = 0; i < roll->n; i++) {
        label += i > 0 && roll->captures[order[i]].clock_s - roll->captures[order[i - 1]].clock_s >
                              hours * 3600;
        labels[order[i]] = label;
    }
}

/* The index weighs large events most. This is the share of all events, small ones too, that one
 * group matches with an intersection over union of 0.8 or more. */
static double share_found(const struct test_roll *roll, const struct ica_clustering *found)
{
    static size_t sizes[MAX_ROLL];
    static size_t shared[MAX_ROLL];
    size_t n_events = 0;
    size_t n_found = 0;
    memset(sizes, 0, sizeof sizes);
    for (size_t i = 0; i < roll->n; i++) {
        n_events += roll->events[i] != TEST_EVERYDAY && sizes[roll->events[i]]++ == 0;
    }
    for (size_t c = 0; c < found->n_clusters; c++) {
        const struct ica_cluster *cluster = &found->clusters[c];
        bool is_match = false;
        memset(shared, 0, sizeof shared);
        for (size_t m = 0; m < cluster->n_members; m++) {
            int32_t event = roll->events[cluster->members[m]];
            if (event != TEST_EVERYDAY) {
                size_t both = ++shared[event];
                is_match |= 5 * both >= 4 * (sizes[event] + cluster->n_members - both);
            }
        }
        n_found += is_match;
    }
    return (double)n_found / (double)n_events;
}

static void score_habit(const struct test_habit *habit, const struct test_subjects *subjects,
                        uint64_t first_seed)
{
    static int32_t labels[3][MAX_ROLL]; /* events, 6 hours, 24 hours */
    double sums[2][3] = {{0}};
    double worst = 1;
    double share = 0;
    size_t n_photos = 0;
    size_t n_groups = 0;
    for (uint64_t seed = first_seed; seed < first_seed + N_SEEDS; seed++) {
        struct test_roll roll = test_roll_make(habit, subjects, seed, N_DAYS, MAX_ROLL);
        struct ica_clustering found = find_events(&roll, subjects->dim, false);
        for (size_t i = 0; i < roll.n; i++) {
            labels[0][i] = found.memberships[i].cluster;
        }
        cut_at_gaps(&roll, 6, labels[1]);
        cut_at_gaps(&roll, 24, labels[2]);
        for (size_t i = 0; i < 6; i++) {
            sums[i / 3][i % 3] += test_roll_ari(&roll, labels[i % 3], i / 3 == 1) / N_SEEDS;
        }
        worst = fmin(worst, test_roll_ari(&roll, labels[0], false));
        share += share_found(&roll, &found) / N_SEEDS;
        n_photos += roll.n;
        n_groups += found.n_clusters;
        ica_clustering_clear(&found);
        test_roll_clear(&roll);
    }
    printf("%-31s %6zu %6zu %6.2f  %6.3f %6.3f %6.3f %6.3f  %6.3f %6.3f %6.3f\n", habit->name,
           n_photos / N_SEEDS, n_groups / N_SEEDS, share, sums[0][0], worst, sums[0][1], sums[0][2],
           sums[1][0], sums[1][1], sums[1][2]);
}

static void score_habits(const struct test_subjects *subjects, bool is_held_out)
{
    printf("%54s%-29s%s\n", "", "without everyday pairs", "everyday photos by day");
    printf("%-31s photos groups  found  events  worst    6 h   24 h  events    6 h   24 h\n",
           "habit");
    for (size_t h = 0; h < (is_held_out ? ICA_ARRAY_LEN(habits) : N_TUNED_HABITS); h++) {
        score_habit(&habits[h], subjects, (is_held_out ? HELD_OUT_SEED : 0) + h * N_SEEDS);
    }
}

static double score_events(const struct test_roll *roll, size_t *n_groups, size_t *n_single)
{
    static int32_t labels[MAX_ROLL];
    struct ica_clustering found = find_events(roll, TEST_LIBRARY_DIM, false);
    *n_groups = found.n_clusters;
    *n_single = 0;
    for (size_t i = 0; i < roll->n; i++) {
        labels[i] = found.memberships[i].cluster;
        *n_single += found.clusters[labels[i]].n_members == 1;
    }
    ica_clustering_clear(&found);
    return test_roll_ari(roll, labels, false);
}

/* The libraries have no positions. These stand in: one for all photos, or one for each album. */
static double score_with_positions(const struct test_roll *roll, bool is_per_album)
{
    size_t unused = 0;
    for (size_t i = 0; i < roll->n; i++) {
        int32_t album = is_per_album ? roll->events[i] : 0;
        roll->captures[i].has_position = true;
        roll->captures[i].position = (struct ica_position){30 + album * 7 % 23, album * 13 % 41};
    }
    return score_events(roll, &unused, &unused);
}

static void score_libraries(char *const paths[], int n)
{
    static const int64_t gaps_h[] = {8, 24, 48, 72, 96, 168, 336};
    static int32_t labels[MAX_ROLL];
    printf(" dated groups single events    8 h    1 d    2 d    3 d    4 d    7 d   14 d folders  "
           "1 place  places\n");
    for (int i = 0; i < n; i++) {
        struct ica_scratch memory = {0};
        const struct test_roll dated = test_library_read(paths[i], false, &memory);
        const struct test_roll all = test_library_read(paths[i], true, &memory);
        size_t n_groups = 0;
        size_t n_single = 0;
        double ari = score_events(&dated, &n_groups, &n_single);
        printf("%6zu %6zu %6zu %6.2f", dated.n, n_groups, n_single, ari);
        for (size_t g = 0; g < ICA_ARRAY_LEN(gaps_h); g++) {
            cut_at_gaps(&dated, gaps_h[g], labels);
            printf(" %6.2f", test_roll_ari(&dated, labels, false));
        }
        printf(" %7.2f", score_events(&all, &n_groups, &n_single));
        printf(" %8.2f", score_with_positions(&dated, false));
        printf(" %7.2f  %s\n", score_with_positions(&dated, true), paths[i]);
        ica_scratch_clear(&memory);
    }
}

static void time_roll(const struct test_subjects *subjects, size_t n)
{
    struct test_roll roll = test_roll_make(&heavy_use, subjects, 0, INT32_MAX / 4, n);
    for (int hierarchy = 0; hierarchy < 2; hierarchy++) {
        clock_t start = clock();
        struct ica_clustering found = find_events(&roll, subjects->dim, hierarchy);
        printf("%zu photos, %zu groups, %s hierarchy: %.2f s of processor time\n", roll.n,
               found.n_clusters, hierarchy ? "with" : "without",
               (double)(clock() - start) / CLOCKS_PER_SEC);
        ica_clustering_clear(&found);
    }
    test_roll_clear(&roll);
}

static struct test_subjects read_subjects(const char *path)
{
    struct npy npy;
    struct test_subjects subjects = {0};
    if (npy_read(&npy, path)) {
        subjects = (struct test_subjects){npy.n_rows / TEST_SUBJECT_PHOTOS, npy.n_columns,
                                          npy_floats(&npy)};
        npy_clear(&npy);
    }
    return subjects;
}

int main(int argc, char **argv)
{
    if (argc > 1 && strstr(argv[1], ".tsv")) {
        score_libraries(argv + 1, argc - 1);
        return 0;
    }
    bool has_file = argc == 4 && strcmp(argv[1], "-e") == 0;
    const char *what = argv[argc - 1];
    bool is_held_out = strcmp(what, "held-out") == 0;
    uint64_t n = 0;
    if ((argc != 2 && !has_file) || (!is_held_out && strcmp(what, "tuning") != 0 &&
                                     !ica_text_parse_uint(what, 1, MAX_TIMED, &n))) {
        (void)fprintf(stderr, "usage: bench_events [-e EMBEDDINGS.npy] tuning|held-out|N\n");
        return 2;
    }
    struct test_subjects subjects =
        has_file ? read_subjects(argv[2]) : test_subjects_make(120, 1280);
    if (!subjects.embeddings) {
        (void)fprintf(stderr, "%s is not a matrix in the .npy format.\n", argv[2]);
        return 1;
    }
    if (n > 0) {
        time_roll(&subjects, n);
    } else {
        score_habits(&subjects, is_held_out);
    }
    free(subjects.embeddings);
    return 0;
}
