/* SPDX-License-Identifier: Apache-2.0 */
/* The strategy `events`: small stories, and properties of generated camera rolls. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/clustering/clustering.h"
#include "domain/events/calendar.h"
#include "domain/events/home.h"
#include "support/cmocka_all.h"
#include "support/test_library.h"
#include "support/test_random.h"
#include "support/test_threads.h"

#define DIM        64
#define MAX_PHOTOS 600
#define DAY_0      20089 /* 1 January 2025 */
#define HOUR_S     3600

static const struct ica_position berlin = {52.52, 13.40};
static const struct ica_position lisbon = {38.71, -9.14};
static const struct ica_position porto = {41.15, -8.61};
static const struct ica_position auckland = {-36.85, 174.76};
static const struct ica_position rarotonga = {-21.23, -159.78};

enum camera { PHONE = 1, OTHER_PHONE, REFLEX };

/* Photos that a test lists one by one. */
struct story {
    size_t n;
    struct ica_capture captures[MAX_PHOTOS];
    float embeddings[MAX_PHOTOS][DIM];
    struct test_random random;
    struct ica_clustering result;
};

static int begin_story(void **state)
{
    struct story *story = calloc(1, sizeof *story);
    assert_non_null(story);
    story->random.state = 1;
    *state = story;
    return 0;
}

static int end_story(void **state)
{
    ica_clustering_clear(&((struct story *)*state)->result);
    free(*state);
    return 0;
}

static int64_t at(int day, double hour)
{
    return (int64_t)(DAY_0 + day) * ICA_DAY_S + (int64_t)(hour * HOUR_S);
}

/* Each photo shows something else. */
static size_t add(struct story *story, struct ica_capture capture)
{
    assert_true(story->n < MAX_PHOTOS);
    for (size_t k = 0; k < DIM; k++) {
        story->embeddings[story->n][k] = (float)test_random_normal(&story->random);
    }
    story->captures[story->n] = capture;
    return story->n++;
}

/* `n` photos, half an hour apart. Returns the first. */
static size_t shoot(struct story *story, enum camera camera, const struct ica_position *where,
                    int64_t clock_s, int n)
{
    for (int64_t i = 0; i < n; i++) {
        (void)add(story, (struct ica_capture){.has_date = true,
                                              .has_time = true,
                                              .clock_s = clock_s + i * HOUR_S / 2,
                                              .has_position = where != NULL,
                                              .position = where ? *where : (struct ica_position){0},
                                              .camera = camera});
    }
    return story->n - (size_t)n;
}

/* A snapshot every third day. Returns the first. */
static size_t live(struct story *story, const struct ica_position *home, int from_day, int to_day)
{
    size_t first = story->n;
    for (int day = from_day; day <= to_day; day += 3) {
        (void)shoot(story, PHONE, home, at(day, 12), 1);
    }
    return first;
}

static void make_alike(struct story *story, size_t photo, size_t model)
{
    for (size_t k = 0; k < DIM; k++) {
        story->embeddings[photo][k] =
            story->embeddings[model][k] + 0.3F * story->embeddings[photo][k];
    }
}

static struct ica_clustering_options options_of(double granularity)
{
    struct ica_clustering_options options = ica_clustering_options_default();
    options.strategy = ICA_STRATEGY_EVENTS;
    options.granularity = granularity;
    options.hierarchy = true;
    return options;
}

static void run(struct story *story, double granularity)
{
    const struct ica_features features = {
        .n = story->n, .dim = DIM, .embeddings = *story->embeddings, .captures = story->captures};
    const struct ica_clustering_options options = options_of(granularity);
    ica_clustering_clear(&story->result);
    assert_int_equal(ica_clustering_run(&features, &options, ICA_WORK_ALONE, &story->result, NULL),
                     ICA_OK);
}

static int32_t event_of(const struct story *story, size_t photo)
{
    return story->result.memberships[photo].cluster;
}

/* The photos from `first` to before `end` are one event, and it has no others. */
static void assert_event(const struct story *story, size_t first, size_t end)
{
    const struct ica_cluster *cluster = &story->result.clusters[event_of(story, first)];
    for (size_t i = first; i < end; i++) {
        assert_int_equal(event_of(story, i), event_of(story, first));
    }
    assert_int_equal(cluster->n_members, end - first);
    assert_false(cluster->unclustered);
}

/* ---- Stories --------------------------------------------------------------------------------- */

static void test_a_trip_has_days_without_photos_or_positions(void **state)
{
    struct story *story = *state;
    (void)live(story, &berlin, 0, 99);
    size_t trip = shoot(story, PHONE, &lisbon, at(100, 15), 5);
    (void)shoot(story, PHONE, NULL, at(101, 10), 1);
    (void)add(story,
              (struct ica_capture){.has_date = true, .clock_s = at(102, 0), .is_secondhand = true});
    (void)shoot(story, PHONE, &porto, at(104, 9), 4);
    size_t end = shoot(story, PHONE, &berlin, at(105, 9), 1);
    size_t again = shoot(story, PHONE, &porto, at(107, 9), 4);
    run(story, 0);
    assert_event(story, trip, end);
    assert_event(story, again, story->n);
}

static void test_a_lazy_holiday_without_gps_is_one_trip(void **state)
{
    struct story *story = *state;
    (void)live(story, NULL, 0, 90);
    size_t trip = story->n;
    for (int day = 100; day < 109; day++) {
        (void)shoot(story, PHONE, NULL, at(day, 11), day % 4 ? 3 : 6);
    }
    size_t end = live(story, NULL, 120, 180);
    run(story, 0);
    assert_event(story, trip, end);
}

static void test_a_few_days_between_silent_weeks_are_one_event(void **state)
{
    struct story *story = *state;
    (void)shoot(story, PHONE, NULL, at(0, 12), 2);
    size_t trip = shoot(story, PHONE, NULL, at(29, 12), 1);
    (void)shoot(story, PHONE, NULL, at(30, 9), 12);
    (void)shoot(story, PHONE, NULL, at(33, 12), 2);
    size_t end = shoot(story, PHONE, NULL, at(55, 12), 2);
    run(story, 0);
    assert_event(story, trip, end);
}

/* Three summers at one place make it a home, in a library with little else. */
static void test_a_holiday_at_a_usual_place_is_one_event(void **state)
{
    struct story *story = *state;
    size_t starts[4];
    for (int stay = 0; stay < 3; stay++) {
        starts[stay] = story->n;
        for (int day = 0; day < 12; day++) {
            (void)shoot(story, PHONE, &porto, at(100 * stay + day, 12), 1 + day % 4);
        }
    }
    starts[3] = shoot(story, PHONE, &lisbon, at(212, 9), 4);
    run(story, 0);
    for (int stay = 0; stay < 3; stay++) {
        assert_event(story, starts[stay], starts[stay + 1]);
    }
    assert_event(story, starts[3], story->n);
}

static void test_two_occasions_of_a_day_stay_apart_in_a_sparse_library(void **state)
{
    struct story *story = *state;
    const struct ica_position suburb = {berlin.latitude + 0.1, berlin.longitude};
    for (int day = 0; day < 200; day += 40) {
        (void)shoot(story, PHONE, &berlin, at(day, 12), 4);
    }
    size_t match = shoot(story, PHONE, &suburb, at(200, 8), 4);
    size_t party = shoot(story, PHONE, &berlin, at(200, 19), 4);
    run(story, 0);
    assert_event(story, match, party);
    assert_event(story, party, story->n);
}

static void test_a_day_of_rest_does_not_end_a_holiday_without_a_home(void **state)
{
    struct story *story = *state;
    for (int day = 0; day < 18; day++) {
        if (day != 9) {
            (void)shoot(story, PHONE, &porto, at(day, 12), 5);
        }
    }
    run(story, 0);
    assert_event(story, 0, story->n);
}

static void test_two_people_in_different_places_have_a_trip_each(void **state)
{
    struct story *story = *state;
    (void)live(story, &berlin, 0, 99);
    size_t first = story->n;
    for (int i = 0; i < 8; i++) {
        (void)shoot(story, i < 4 ? PHONE : OTHER_PHONE, i < 4 ? &lisbon : &auckland,
                    at(102 + i % 4, 12), 4);
    }
    run(story, 0);
    assert_event(story, first, first + 16);
    assert_event(story, first + 16, story->n);
}

static void test_real_libraries_fall_into_their_albums(void **state)
{
    static const char *const paths[] = {ICA_TEST_DATA "/libraries/tuning-1.tsv",
                                        ICA_TEST_DATA "/libraries/tuning-6.tsv"};
    (void)state;
    for (size_t i = 0; i < ICA_ARRAY_LEN(paths); i++) {
        struct ica_scratch memory = {0};
        const struct test_roll roll = test_library_read(paths[i], false, &memory);
        const struct ica_features features = {.n = roll.n,
                                              .dim = TEST_LIBRARY_DIM,
                                              .embeddings = roll.embeddings,
                                              .captures = roll.captures};
        const struct ica_clustering_options options = options_of(0);
        struct ica_clustering found;
        int32_t *labels = ica_scratch_array(&memory, roll.n, sizeof *labels);
        assert_int_equal(ica_clustering_run(&features, &options, ICA_WORK_ALONE, &found, NULL),
                         ICA_OK);
        for (size_t row = 0; row < roll.n; row++) {
            labels[row] = found.memberships[row].cluster;
        }
        assert_true(test_roll_ari(&roll, labels, false) >= 0.85);
        ica_clustering_clear(&found);
        ica_scratch_clear(&memory);
    }
}

static void test_a_partner_at_home_does_not_end_a_trip(void **state)
{
    struct story *story = *state;
    (void)live(story, &berlin, 0, 99);
    (void)shoot(story, OTHER_PHONE, &berlin, at(100, 16.2), 1);
    (void)shoot(story, OTHER_PHONE, &berlin, at(101, 12), 1);
    size_t trip = shoot(story, PHONE, &lisbon, at(100, 15), 5);
    (void)shoot(story, PHONE, &porto, at(102, 9), 4);
    run(story, 0);
    assert_event(story, trip, story->n);
}

static void test_parties_and_everyday_life(void **state)
{
    struct story *story = *state;
    size_t january = live(story, &berlin, 0, 30);
    size_t february = live(story, &berlin, 33, 57);
    size_t march = live(story, &berlin, 60, 99);
    size_t match = shoot(story, PHONE, &berlin, at(40, 8), 6);
    size_t party = shoot(story, PHONE, &berlin, at(47, 21), 14);
    run(story, 0);
    assert_event(story, january, february);
    assert_event(story, february, march);
    assert_event(story, match, party);
    assert_event(story, party, story->n);
    assert_int_equal(event_of(story, january), 0);
    assert_int_equal(event_of(story, party), 3);
    run(story, 0.25);
    assert_event(story, party, story->n); /* one day, though it passes midnight */
    assert_event(story, january, january + 1);
}

static void test_screenshots_do_not_join_two_events(void **state)
{
    struct story *story = *state;
    (void)live(story, NULL, 20, 90); /* without everyday photos, two days in a row are one event */
    size_t first = shoot(story, PHONE, NULL, at(10, 9), 6);
    size_t second = shoot(story, PHONE, NULL, at(11, 18), 6);
    size_t end = story->n;
    for (int hour = 14; hour < 40; hour += 4) {
        (void)add(story, (struct ica_capture){.has_date = true,
                                              .has_time = true,
                                              .clock_s = at(10, hour),
                                              .is_secondhand = true});
    }
    run(story, 0);
    assert_event(story, first, second);
    assert_event(story, second, end);
}

static void test_the_date_line_repeats_a_day(void **state)
{
    struct story *story = *state;
    size_t before = shoot(story, PHONE, &auckland, at(21, 8), 4);
    size_t after = shoot(story, PHONE, &rarotonga, at(20, 17), 4);
    run(story, 0);
    assert_event(story, 0, story->n);
    run(story, 0.25);
    assert_int_equal(event_of(story, before), 0);
    assert_int_equal(event_of(story, after), 1);
}

static void test_a_wrong_clock_is_corrected_by_shared_scenes(void **state)
{
    struct story *story = *state;
    const int64_t error_s = at(0, 0) - at(366, 0.1);
    for (int day = 50; day <= 90; day += 20) {
        size_t phone = shoot(story, PHONE, &berlin, at(day, 14), 4);
        size_t reflex = shoot(story, REFLEX, NULL, at(day, 14) + error_s, 4);
        make_alike(story, reflex + 1, phone + 1);
    }
    run(story, 0);
    assert_int_equal(story->result.findings.n_retimed, 12);
    assert_event(story, 8, 16);
    story->n = 16; /* two matches may be chance */
    run(story, 0);
    assert_int_equal(story->result.findings.n_retimed, 0);
    assert_event(story, 8, 12);
}

static void test_undated_photos_join_only_where_that_is_clear(void **state)
{
    struct story *story = *state;
    size_t first = shoot(story, PHONE, NULL, at(10, 9), 8);
    size_t second = shoot(story, PHONE, NULL, at(50, 9), 8);
    size_t copy = add(story, (struct ica_capture){0});
    size_t of_both = add(story, (struct ica_capture){0});
    size_t scan = add(story, (struct ica_capture){0});
    size_t reset = shoot(story, REFLEX, NULL,
                         ica_day_number((struct ica_date){2000, 1, 1}) * ICA_DAY_S + 5, 4);
    make_alike(story, copy, second + 3);
    memcpy(story->embeddings[second], story->embeddings[first], sizeof *story->embeddings);
    make_alike(story, of_both, first);
    for (int step = -10; step <= 10; step += 5) {
        run(story, step / 10.0);
        const struct ica_cluster *last = &story->result.clusters[story->result.n_clusters - 1];
        assert_true(last->unclustered);
        assert_int_equal(last->n_members, 6);
        assert_int_equal(event_of(story, scan), event_of(story, reset));
        assert_int_equal(event_of(story, scan), event_of(story, of_both));
    }
    run(story, 0);
    assert_event(story, second, copy + 1);
}

static void test_homes(void **state)
{
    struct story *story = *state;
    struct ica_homes homes;
    for (int day = 200; day < 218; day++) {
        (void)shoot(story, PHONE, &porto, at(day, 10), 10);
    }
    assert_int_equal(ica_homes_find(&homes, story->captures, story->n, NULL), ICA_OK);
    assert_true(isinf(ica_homes_distance_km(&homes, DAY_0 + 200, porto)));
    ica_homes_clear(&homes);

    (void)live(story, &berlin, 0, 199);
    (void)live(story, &berlin, 220, 300);
    (void)live(story, &lisbon, 303, 900);
    (void)shoot(story, PHONE, &berlin, at(800, 10), 10);
    assert_int_equal(ica_homes_find(&homes, story->captures, story->n, NULL), ICA_OK);
    assert_int_equal(homes.n, 2);
    assert_true(ica_homes_distance_km(&homes, DAY_0 + 100, berlin) < 5);
    assert_true(ica_homes_distance_km(&homes, DAY_0 + 100, lisbon) > 2000);
    assert_true(ica_homes_distance_km(&homes, DAY_0 + 800, lisbon) < 5);
    assert_true(ica_homes_distance_km(&homes, DAY_0 + 800, berlin) > 2000);
    ica_homes_clear(&homes);
}

static void test_embeddings_alone_are_refused(void **state)
{
    struct story *story = *state;
    const struct ica_features features = {.n = 2, .dim = DIM, .embeddings = *story->embeddings};
    const struct ica_clustering_options options = options_of(0);
    assert_int_equal(ica_clustering_run(&features, &options, ICA_WORK_ALONE, &story->result, NULL),
                     ICA_EINVALID);
}

/* Any dates, offsets and positions, also the extremes, with many ties. */
static void test_any_captures_give_groups(void **state)
{
    static const int64_t starts[] = {-62135596800, 0, 946684800, 1735689600, 253370764800};
    struct story *story = *state;
    struct test_random *random = &story->random;
    for (size_t round = 0; round < 300; round++) {
        story->n = 0;
        for (size_t i = 0; i <= round % 60; i++) {
            uint64_t bits = test_random_next(random) >> 8;
            struct ica_capture capture = {
                .has_date = round % 7 != 0 && bits % 8 != 0,
                .has_position = bits >> 3 & 1,
                .is_secondhand = (bits >> 4 & 3) == 0,
                .offset_s = ((int32_t)test_random_below(random, 29) - 14) * HOUR_S,
                .clock_s = starts[(round + (bits >> 6 & 1)) % 5] +
                           (int64_t)test_random_below(random, 1 + round) * HOUR_S,
                .position = {90.0 * (double)(bits % 3) - 90, 90.0 * (double)(bits % 5) - 180},
                .camera = bits >> 12 & 3,
            };
            capture.has_time = capture.has_date && (bits >> 8 & 3) != 0;
            capture.has_offset = capture.has_time && bits >> 10 & 1;
            make_alike(story, add(story, capture), i % 4);
        }
        run(story, (double)(round % 5) / 2 - 1);
        size_t n_members = 0;
        for (size_t c = 0; c < story->result.n_clusters; c++) {
            n_members += story->result.clusters[c].n_members;
            assert_true(!story->result.clusters[c].unclustered ||
                        c + 1 == story->result.n_clusters);
        }
        assert_int_equal(n_members, story->n);
        assert_int_equal(story->n - story->result.hierarchy.n_chosen, story->result.n_clusters);
    }
}

/* ---- Generated rolls ------------------------------------------------------------------------- */

static struct test_roll make_roll(void)
{
    static const struct test_habit habit = {
        "mixed",          .snapshot_days = 0.4, .occasions = 2,       .trips = 8,       .scenes = 6,
        .long_haul = 0.3, .without_gps = 0.3,   .second_camera = 0.5, .secondhand = 0.5};
    struct test_subjects subjects = test_subjects_make(60, DIM);
    struct test_roll roll = test_roll_make(&habit, &subjects, 5, 300, 3000);
    free(subjects.embeddings);
    return roll;
}

static int32_t *label_roll(const struct test_roll *roll, double granularity, struct ica_work work)
{
    const struct ica_features features = {
        .n = roll->n, .dim = DIM, .embeddings = roll->embeddings, .captures = roll->captures};
    const struct ica_clustering_options options = options_of(granularity);
    struct ica_clustering result;
    int32_t *labels = calloc(roll->n, sizeof *labels);
    assert_non_null(labels);
    assert_int_equal(ica_clustering_run(&features, &options, work, &result, NULL), ICA_OK);
    for (size_t i = 0; i < roll->n; i++) {
        labels[i] = result.memberships[i].cluster;
    }
    ica_clustering_clear(&result);
    return labels;
}

static void test_events_are_found_in_any_order_with_any_threads(void **state)
{
    (void)state;
    struct test_roll roll = make_roll();
    struct test_roll shuffled = make_roll();
    struct ica_parallel threads = test_threads(3);
    struct test_random random = {5};
    size_t *order = calloc(roll.n, sizeof *order);
    assert_non_null(order);
    test_random_shuffle(order, roll.n, &random);
    for (size_t i = 0; i < roll.n; i++) {
        shuffled.captures[i] = roll.captures[order[i]];
        memcpy(shuffled.embeddings + i * DIM, roll.embeddings + order[i] * DIM,
               DIM * sizeof(float));
    }
    int32_t *labels = label_roll(&roll, 0, ICA_WORK_ALONE);
    int32_t *others = label_roll(&shuffled, 0, (struct ica_work){.parallel = &threads});
    assert_true(test_roll_ari(&roll, labels, false) > 0.9);
    for (size_t i = 0; i < roll.n; i++) {
        assert_int_equal(others[i], labels[order[i]]);
    }
    free(order);
    free(labels);
    free(others);
    test_roll_clear(&roll);
    test_roll_clear(&shuffled);
}

static void test_finer_groups_lie_within_coarser_ones(void **state)
{
    (void)state;
    static const double steps[] = {-0.5, 0, 0.1, 0.25, 0.5, 1};
    struct test_roll roll = make_roll();
    int32_t *coarse = label_roll(&roll, -1, ICA_WORK_ALONE);
    int32_t n_before = 2; /* all that is dated, and the rest */
    for (size_t step = 0; step < ICA_ARRAY_LEN(steps); step++) {
        int32_t *fine = label_roll(&roll, steps[step], ICA_WORK_ALONE);
        int32_t *parents = calloc(roll.n, sizeof *parents); /* from 1 */
        int32_t n_groups = 0;
        assert_non_null(parents);
        for (size_t i = 0; i < roll.n; i++) {
            n_groups += parents[fine[i]] == 0;
            assert_true(parents[fine[i]] == 0 || parents[fine[i]] == coarse[i] + 1);
            parents[fine[i]] = coarse[i] + 1;
        }
        assert_true(n_groups > n_before);
        n_before = n_groups;
        free(parents);
        free(coarse);
        coarse = fine;
    }
    free(coarse);
    test_roll_clear(&roll);
}

#define STORY(test) cmocka_unit_test_setup_teardown(test, begin_story, end_story)

int main(void)
{
    const struct CMUnitTest tests[] = {
        STORY(test_a_trip_has_days_without_photos_or_positions),
        STORY(test_a_lazy_holiday_without_gps_is_one_trip),
        STORY(test_a_few_days_between_silent_weeks_are_one_event),
        STORY(test_a_holiday_at_a_usual_place_is_one_event),
        STORY(test_a_day_of_rest_does_not_end_a_holiday_without_a_home),
        STORY(test_two_occasions_of_a_day_stay_apart_in_a_sparse_library),
        STORY(test_two_people_in_different_places_have_a_trip_each),
        cmocka_unit_test(test_real_libraries_fall_into_their_albums),
        STORY(test_a_partner_at_home_does_not_end_a_trip),
        STORY(test_parties_and_everyday_life),
        STORY(test_screenshots_do_not_join_two_events),
        STORY(test_the_date_line_repeats_a_day),
        STORY(test_a_wrong_clock_is_corrected_by_shared_scenes),
        STORY(test_undated_photos_join_only_where_that_is_clear),
        STORY(test_homes),
        STORY(test_embeddings_alone_are_refused),
        STORY(test_any_captures_give_groups),
        cmocka_unit_test(test_events_are_found_in_any_order_with_any_threads),
        cmocka_unit_test(test_finer_groups_lie_within_coarser_ones),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
