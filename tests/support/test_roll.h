/* SPDX-License-Identifier: Apache-2.0 */
/* Generated camera rolls: a life is simulated day by day, and its cameras record what they would.
 * The same habit and seed give the same roll. */
#ifndef ICA_TESTS_SUPPORT_TEST_ROLL_H
#define ICA_TESTS_SUPPORT_TEST_ROLL_H

#include <stddef.h>
#include <stdint.h>

#include "domain/events/capture.h"

#define TEST_SUBJECT_PHOTOS 12
#define TEST_EVERYDAY       (-1) /* the event of a photo that belongs to none */

/* What photos can show: TEST_SUBJECT_PHOTOS consecutive embeddings for each subject. */
struct test_subjects {
    size_t n;
    size_t dim;
    float *embeddings; /* owned */
};

struct test_habit {
    const char *name;
    double snapshot_days; /* share of the days at home that have everyday snapshots */
    double occasions;     /* parties, matches and days out per month */
    double trips;         /* per year */
    double scenes;        /* scenes photographed per occasion or day of a trip */
    double long_haul;     /* share of the trips that go overseas, some across the date line */
    double without_gps;   /* share of the phone's photos; half of it in whole weeks */
    double second_camera; /* share of the events that a camera without GPS is taken to */
    double secondhand;    /* screenshots, received and undated pictures a day */
    bool writes_offsets;
    bool has_partner; /* The partner has a phone too, and stays at home during some trips. */
    bool moves_house;
};

/* Owned arrays with one element for each photo. */
struct test_roll {
    size_t n;
    struct ica_capture *captures;
    float *embeddings;
    int32_t *events; /* from 0, or TEST_EVERYDAY */
    int32_t *days;   /* true capture day, from 0 */
};

/* Synthetic embeddings. Aborts when out of memory, as does test_roll_make(). */
struct test_subjects test_subjects_make(size_t n, size_t dim);

/* Ends after `n_days` or `max_photos`, whichever comes first. */
struct test_roll test_roll_make(const struct test_habit *habit,
                                const struct test_subjects *subjects, uint64_t seed, int n_days,
                                size_t max_photos);

/* The adjusted Rand index of `labels` (from 0, below the number of photos) against the roll's
 * events. With `judges_everyday` each day's snapshots are a group; without, pairs of two everyday
 * photos are left out, since people disagree on how to group those. */
double test_roll_ari(const struct test_roll *roll, const int32_t labels[], bool judges_everyday);

void test_roll_clear(struct test_roll *roll);

#endif
