/* SPDX-License-Identifier: Apache-2.0 */
#include "support/test_roll.h"

#include <math.h>
#include <stdlib.h>

#include "support/test_random.h"

#define FIRST_DAY    19723 /* Monday, 1 January 2024 */
#define HOUR_S       3600
#define DAY_S        86400
#define KM_A_DEGREE  111.0
#define PI           3.14159265358979323846
#define N_THEMES     3
#define N_FAVOURITES 6

enum camera { NO_CAMERA, PHONE, PARTNERS_PHONE, SECOND_CAMERA };

struct life {
    const struct test_habit *habit;
    const struct test_subjects *subjects;
    struct test_random random;
    struct test_roll roll;
    size_t max_photos;
    int day;
    struct ica_position home;
    bool gps_is_off;
    int64_t clock_error_s; /* clock offset of the second camera, which also stays on home time */
    int32_t n_events;
    /* The current event */
    int32_t event;
    size_t themes[N_THEMES];
    bool has_partner;
    bool has_second_camera;
};

/* Something worth a few photos. */
struct scene {
    const float *like[2];
    double mix;
    double hour; /* local; past 24 after midnight */
    struct ica_position position;
};

static void *new_array(size_t n, size_t size)
{
    void *array = calloc(n + 1, size);
    if (!array) {
        abort();
    }
    return array;
}

static double between(struct life *life, double low, double high)
{
    return low + (high - low) * test_random_double(&life->random);
}

static bool chance(struct life *life, double probability)
{
    return test_random_double(&life->random) < probability;
}

/* At least 1, log-normal around `median`. */
static int some(struct life *life, double median)
{
    return (int)fmax(1, round(median * exp(0.6 * test_random_normal(&life->random))));
}

static struct ica_position moved(struct life *life, struct ica_position from, double km)
{
    double angle = between(life, 0, 2 * PI);
    double latitude = fmin(fmax(from.latitude + km * sin(angle) / KM_A_DEGREE, -55), 65);
    double east = km * cos(angle) / KM_A_DEGREE / cos(latitude * PI / 180);
    return (struct ica_position){latitude, remainder(from.longitude + east, 360)};
}

/* Legal time runs about an hour ahead of the sun. */
static int32_t zone_s(struct ica_position position)
{
    return (int32_t)(round(position.longitude / 15) + 1) * HOUR_S;
}

/* ---- Photos ---------------------------------------------------------------------------------- */

static const float *photo_of(struct life *life, size_t subject)
{
    size_t row =
        subject * TEST_SUBJECT_PHOTOS + test_random_below(&life->random, TEST_SUBJECT_PHOTOS);
    return life->subjects->embeddings + row * life->subjects->dim;
}

static size_t any_subject(struct life *life)
{
    return test_random_below(&life->random, life->subjects->n);
}

static struct scene make_scene(struct life *life, double hour, struct ica_position position)
{
    size_t usual = life->event == TEST_EVERYDAY
                       ? test_random_below(&life->random, N_FAVOURITES)
                       : life->themes[test_random_below(&life->random, N_THEMES)];
    size_t subject = chance(life, 0.7) ? usual : any_subject(life);
    struct scene scene = {.hour = hour, .position = position, .mix = between(life, 0.2, 0.5)};
    scene.like[0] = photo_of(life, subject);
    scene.like[1] = photo_of(life, subject);
    return scene;
}

static void add_photo(struct life *life, const struct scene *scene, struct ica_capture capture)
{
    struct test_roll *roll = &life->roll;
    size_t dim = life->subjects->dim;
    if (roll->n == life->max_photos) {
        return;
    }
    const float *other = photo_of(life, any_subject(life)); /* another angle, a passer-by */
    double change = between(life, 0.2, 0.6);
    for (size_t k = 0; k < dim; k++) {
        roll->embeddings[roll->n * dim + k] =
            (float)((1 - scene->mix) * (double)scene->like[0][k] +
                    scene->mix * (double)scene->like[1][k] + change * (double)other[k]);
    }
    roll->captures[roll->n] = capture;
    roll->events[roll->n] = life->event;
    roll->days[roll->n++] = life->day;
}

static int64_t local_s(const struct life *life, double hour)
{
    return (int64_t)(FIRST_DAY + life->day) * DAY_S + (int64_t)(hour * HOUR_S);
}

static void shoot(struct life *life, const struct scene *scene, enum camera camera, double shots)
{
    double hour = scene->hour + between(life, 0, 0.05);
    for (int n = some(life, shots); n > 0; n--) {
        hour += between(life, 1, 40) / HOUR_S;
        struct ica_capture capture = {
            .has_date = true, .has_time = true, .clock_s = local_s(life, hour), .camera = camera};
        double lost = life->habit->without_gps;
        if (camera == SECOND_CAMERA) {
            capture.clock_s += zone_s(life->home) - zone_s(scene->position) + life->clock_error_s;
        } else if (!life->gps_is_off && !chance(life, lost / (2 - lost))) {
            capture.has_position = true;
            capture.position = scene->position;
        }
        if (camera != SECOND_CAMERA && life->habit->writes_offsets) {
            capture.has_offset = true;
            capture.offset_s = zone_s(scene->position);
        }
        add_photo(life, scene, capture);
    }
}

/* A screenshot, a picture from a messenger, or one that has lost its date. */
static void receive(struct life *life, const struct scene *scene)
{
    double kind = between(life, 0, 1);
    struct ica_capture capture = {
        .has_date = kind < 0.85, .has_time = kind < 0.4, .is_secondhand = true};
    if (capture.has_date) {
        capture.clock_s = local_s(life, capture.has_time ? scene->hour : 0);
    }
    add_photo(life, scene, capture);
}

/* ---- Days ------------------------------------------------------------------------------------ */

static void take_snapshots(struct life *life, enum camera camera, double from_hour, double to_hour)
{
    int32_t event = life->event;
    life->event = TEST_EVERYDAY;
    for (int n = chance(life, life->habit->snapshot_days) ? some(life, 1.5) : 0; n > 0; n--) {
        double hour = between(life, from_hour, to_hour);
        double km = chance(life, 0.6) ? 0.05 : between(life, 1, 15);
        struct scene scene = make_scene(life, hour, moved(life, life->home, km));
        shoot(life, &scene, camera, 1.3);
    }
    life->event = event;
}

/* On a trip, screenshots are its tickets and maps; at home they belong to nothing. */
static void receive_pictures(struct life *life)
{
    for (int n = (int)(life->habit->secondhand * between(life, 0, 2) + between(life, 0, 1)); n > 0;
         n--) {
        int32_t event = life->event;
        life->event = TEST_EVERYDAY;
        struct scene scene = make_scene(life, between(life, 7, 23.9), life->home);
        life->event = event;
        size_t row = life->roll.n;
        receive(life, &scene);
        if (row < life->roll.n && !life->roll.captures[row].has_date) {
            life->roll.events[row] = TEST_EVERYDAY;
        }
    }
}

static void begin_event(struct life *life)
{
    life->event = life->n_events++;
    for (size_t i = 0; i < N_THEMES; i++) {
        life->themes[i] = any_subject(life);
    }
    life->has_partner = life->habit->has_partner && chance(life, 0.65);
    life->has_second_camera = chance(life, life->habit->second_camera);
}

static void photograph(struct life *life, struct ica_position where, double from_hour, double hours,
                       double radius_km)
{
    for (int n = some(life, life->habit->scenes); n > 0; n--) {
        double hour = from_hour + between(life, 0, hours);
        struct scene scene =
            make_scene(life, hour, moved(life, where, between(life, 0, radius_km)));
        bool uses_second_camera = life->has_second_camera && chance(life, 0.65);
        if (uses_second_camera) {
            shoot(life, &scene, SECOND_CAMERA, 2.5);
        }
        if (!uses_second_camera || chance(life, 0.3)) {
            shoot(life, &scene, PHONE, 2);
        }
        if (life->has_partner && chance(life, 0.5)) {
            shoot(life, &scene, PARTNERS_PHONE, 2);
        }
        if (chance(life, life->habit->secondhand / 10)) { /* a friend's picture of it */
            receive(life, &scene);
        }
    }
}

/* A party that may last past midnight, a day out, two things on one day, or a feast of two days. */
static void have_occasion(struct life *life)
{
    double kind = between(life, 0, 1);
    double km = kind < 0.2 ? between(life, 30, 130) : between(life, 0, 20);
    struct ica_position where = moved(life, life->home, km);
    begin_event(life);
    if (kind > 0.9) {
        photograph(life, where, between(life, 8, 10), 2, 0.3);
        begin_event(life);
        photograph(life, moved(life, life->home, between(life, 0, 20)), between(life, 17, 20), 4,
                   0.3);
    } else if (kind > 0.82) {
        photograph(life, where, 17, 6, 0.1);
        life->day++;
        photograph(life, where, 9, 7, 0.1);
    } else {
        double hour = between(life, 9, 20);
        double hours = between(life, 1, 9);
        take_snapshots(life, PHONE, 7, hour - 2);
        photograph(life, where, hour, hours, kind < 0.2 ? 8 : 0.5);
    }
}

static void travel(struct life *life)
{
    static const struct ica_position pacific[] = {{-36.8, 174.8}, {-17.7, 177.4}, {-21.2, -159.8}};
    bool is_long_haul = chance(life, life->habit->long_haul);
    bool crosses_date_line = is_long_haul && chance(life, 0.4);
    bool is_road_trip = chance(life, 0.3);
    int n_days = 1 + some(life, is_long_haul ? 11 : 4);
    double km = is_long_haul ? between(life, 5000, 9000) : 80 * pow(25, between(life, 0, 1));
    struct ica_position where = moved(life, life->home, km);
    take_snapshots(life, PHONE, 6, 8);
    begin_event(life);
    for (int d = 0; d < n_days; d++, life->day++) {
        bool is_last = d == n_days - 1;
        if (crosses_date_line) {
            where = pacific[3 * d / n_days];
        } else if (is_road_trip && d > 0) {
            where = moved(life, where, between(life, 0, fmin(250, km / 2)));
        }
        if (d == 0 || is_last || chance(life, 0.85)) {
            photograph(life, where, d == 0 ? 14 : 8.5, d == 0 || is_last ? 7 : 13, 10);
        }
        if (life->habit->has_partner && !life->has_partner) {
            take_snapshots(life, PARTNERS_PHONE, 7, 22);
        }
        receive_pictures(life);
    }
    life->day--;
}

static void live_a_day(struct life *life)
{
    const struct test_habit *habit = life->habit;
    bool is_weekend = life->day % 7 >= 5;
    life->event = TEST_EVERYDAY;
    if (life->day % 7 == 0) {
        life->gps_is_off = chance(life, habit->without_gps / 2);
    }
    if (chance(life, habit->trips / 365)) {
        travel(life);
        return;
    }
    receive_pictures(life);
    if (chance(life, habit->occasions / 30 * (is_weekend ? 2.5 : 0.4))) {
        have_occasion(life);
        return;
    }
    take_snapshots(life, PHONE, 7, 23);
    if (habit->has_partner) {
        take_snapshots(life, PARTNERS_PHONE, 7, 23);
    }
}

struct test_roll test_roll_make(const struct test_habit *habit,
                                const struct test_subjects *subjects, uint64_t seed, int n_days,
                                size_t max_photos)
{
    /* Right; summer time; a.m. for p.m.; the wrong day; the wrong year; never set, so in 2000. */
    static const int64_t clock_errors_h[] = {0, -1, 12, -72, -8784, -210384};
    struct life life = {
        .habit = habit,
        .subjects = subjects,
        .random = {(seed + 1) * UINT64_C(0x9E3779B97F4A7C15)},
        .max_photos = max_photos,
        .home = {48.1, 11.6},
        .clock_error_s = clock_errors_h[seed % 6] * HOUR_S + 140,
        .roll = {.captures = new_array(max_photos, sizeof *life.roll.captures),
                 .embeddings = new_array(max_photos, subjects->dim * sizeof(float)),
                 .events = new_array(max_photos, sizeof *life.roll.events),
                 .days = new_array(max_photos, sizeof *life.roll.days)},
    };
    bool will_move = habit->moves_house;
    for (; life.day < n_days && life.roll.n < max_photos; life.day++) {
        if (will_move && life.day >= n_days * 3 / 5) {
            life.home = moved(&life, life.home, 600);
            will_move = false;
        }
        live_a_day(&life);
    }
    return life.roll;
}

struct test_subjects test_subjects_make(size_t n, size_t dim)
{
    struct test_random random = {7};
    struct test_subjects subjects = {n, dim,
                                     new_array(n * TEST_SUBJECT_PHOTOS, dim * sizeof(float))};
    for (size_t i = 0; i < n * dim; i++) {
        double centre = test_random_normal(&random);
        for (size_t p = 0; p < TEST_SUBJECT_PHOTOS; p++) {
            subjects.embeddings[(i / dim * TEST_SUBJECT_PHOTOS + p) * dim + i % dim] =
                (float)fmax(0, centre + 1.3 * test_random_normal(&random) - 0.8);
        }
    }
    return subjects;
}

/* ---- Scoring --------------------------------------------------------------------------------- */

static int compare_keys(const void *a, const void *b)
{
    return (*(const int64_t *)a > *(const int64_t *)b) -
           (*(const int64_t *)a < *(const int64_t *)b);
}

/* Pairs of photos that share their label, their true group or both, as the factors say. */
static double count_pairs(const struct test_roll *roll, const int32_t labels[],
                          int64_t label_factor, int64_t truth_factor, bool only_everyday)
{
    int64_t *keys = new_array(roll->n, sizeof *keys);
    size_t n = 0;
    double pairs = 0;
    for (size_t i = 0; i < roll->n; i++) {
        bool is_everyday = roll->events[i] == TEST_EVERYDAY;
        int64_t truth = is_everyday ? 2 * (int64_t)roll->days[i] + 1 : 2 * (int64_t)roll->events[i];
        if (is_everyday || !only_everyday) {
            keys[n++] = label_factor * labels[i] + truth_factor * truth * (int64_t)roll->n;
        }
    }
    qsort(keys, n, sizeof *keys, compare_keys);
    for (size_t i = 0, first = 0; i < n; i++) {
        first = keys[i] == keys[first] ? first : i;
        pairs += (double)(i - first);
    }
    free(keys);
    return pairs;
}

double test_roll_ari(const struct test_roll *roll, const int32_t labels[], bool judges_everyday)
{
    double pairs[4]; /* all, with one label, in one true group, both */
    for (int i = 0; i < 4; i++) {
        pairs[i] = count_pairs(roll, labels, i % 2, i / 2, false) -
                   (judges_everyday ? 0 : count_pairs(roll, labels, i % 2, i / 2, true));
    }
    double expected = pairs[1] * pairs[2] / pairs[0];
    return (pairs[3] - expected) / ((pairs[1] + pairs[2]) / 2 - expected);
}

void test_roll_clear(struct test_roll *roll)
{
    free(roll->captures);
    free(roll->embeddings);
    free(roll->events);
    free(roll->days);
    *roll = (struct test_roll){0};
}
