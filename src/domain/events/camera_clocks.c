/* SPDX-License-Identifier: Apache-2.0 */
/* Corrects wrong camera clocks in the roll, the time-ordered list of all photos (shots). Cameras
 * with GPS are trusted, or else the most used one. Each sampled photo votes for the offset to its
 * best match among the trusted photos. */
#include "domain/events/event_steps.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/scratch.h"
#include "domain/clustering/index_sort.h"

/* These thresholds were tuned on simulated camera rolls (bench/quality.md). */
#define MAX_VOTES     256
#define MIN_VOTES     3
#define MAX_DISTANCE  0.45 /* limit for a match, as a share of the typical distance */
#define SEARCH_EFFORT 8192
#define SCENE_GAP_S   (10 * ICA_MINUTE_S) /* a scene has one vote */
#define AGREEMENT_S   ICA_HOUR_S          /* votes this close agree */
#define MIN_SPAN_S    (20 * ICA_HOUR_S)   /* from the first agreeing photo to the last */
#define MIN_ERROR_S   (4 * ICA_HOUR_S)    /* smaller errors change no event */

struct vote {
    int64_t offset_s; /* from the camera's clock to UTC */
    int64_t clock_s;
    int64_t error_s; /* error of the shot's current time */
    int64_t zone_s;  /* the match's offset from UTC */
};

struct correction {
    struct ica_roll *roll;
    const struct ica_simhash_index *simhash;
    size_t n_trusted;
    bool *is_trusted; /* per row */
    size_t *shot_of_row;
    size_t n_suspects;
    size_t *suspects; /* shots to check, sorted by clock and then by its time */
    size_t *scenes;   /* the first shot of each scene among those being judged */
    size_t n_moved;
};

static int64_t clock_of(const struct correction *job, size_t shot)
{
    return job->roll->shots[shot].capture->clock_s;
}

/* ---- Votes ----------------------------------------------------------------------------------- */

static const struct ica_shot *find_match(const struct correction *job, const struct ica_shot *shot)
{
    struct ica_simhash_match found[ICA_MAX_SIMHASH_MATCHES];
    size_t n = ica_simhash_find(job->simhash, shot->row, job->is_trusted, SEARCH_EFFORT, found);
    bool is_match = n > 0 && found[0].distance < MAX_DISTANCE * job->roll->typical_distance;
    return is_match ? &job->roll->shots[job->shot_of_row[found[0].row]] : NULL;
}

static int compare_votes(const void *left, const void *right)
{
    const struct vote *a = left;
    const struct vote *b = right;
    return a->offset_s != b->offset_s ? ICA_ORDER(a->offset_s, b->offset_s)
                                      : ICA_ORDER(a->clock_s, b->clock_s);
}

static size_t collect_votes(const struct correction *job, const size_t shots[], size_t n,
                            struct vote votes[MAX_VOTES])
{
    size_t n_scenes = 0;
    size_t n_votes = 0;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 ||
            clock_of(job, shots[i]) - clock_of(job, job->scenes[n_scenes - 1]) >= SCENE_GAP_S) {
            job->scenes[n_scenes++] = shots[i];
        }
    }
    size_t n_samples = n_scenes < MIN_VOTES ? 0 : ica_size_min(n_scenes, MAX_VOTES);
    for (size_t i = 0; i < n_samples; i++) {
        const struct ica_shot *shot = &job->roll->shots[job->scenes[i * n_scenes / n_samples]];
        const struct ica_shot *match = find_match(job, shot);
        if (match) {
            int64_t clock_s = shot->capture->clock_s;
            votes[n_votes++] =
                (struct vote){match->utc_s - clock_s, clock_s, match->utc_s - shot->utc_s,
                              match->local_s - match->utc_s};
        }
    }
    qsort(votes, n_votes, sizeof *votes, compare_votes);
    return n_votes;
}

/* The size of the largest set of agreeing votes, which begins at `*first`. */
static size_t find_majority(const struct vote votes[], size_t n, size_t *first)
{
    size_t most = 0;
    for (size_t begin = 0, end = 0; begin < n; begin++) {
        while (end < n && votes[end].offset_s - votes[begin].offset_s <= AGREEMENT_S) {
            end++;
        }
        if (end - begin > most) {
            most = end - begin;
            *first = begin;
        }
    }
    return most;
}

/* The winning vote, or NULL. It must have twice the support of any other offset, and more than
 * three times that of leaving the shots where they are. */
static const struct vote *count_votes(const struct vote votes[], size_t n)
{
    size_t first = 0;
    size_t unused = 0;
    size_t n_for = find_majority(votes, n, &first);
    size_t n_unchanged = 0;
    int64_t span_s = 0;
    for (size_t i = 0; i < n; i++) {
        n_unchanged += llabs(votes[i].error_s) < MIN_ERROR_S;
    }
    for (size_t i = first; i < first + n_for; i++) {
        for (size_t k = first; k < first + n_for; k++) {
            int64_t apart_s = votes[i].clock_s - votes[k].clock_s;
            span_s = apart_s > span_s ? apart_s : span_s;
        }
    }
    bool is_clear = n_for >= MIN_VOTES && span_s >= MIN_SPAN_S && n_for > 3 * n_unchanged &&
                    n_for >= 2 * find_majority(votes, first, &unused) &&
                    n_for >= 2 * find_majority(votes + first + n_for, n - first - n_for, &unused);
    return is_clear ? &votes[first + n_for / 2] : NULL;
}

static void correct_clock(struct correction *job, const size_t shots[], size_t n)
{
    struct vote votes[MAX_VOTES];
    const struct vote *winner = count_votes(votes, collect_votes(job, shots, n, votes));
    for (size_t i = 0; i < n && winner; i++) {
        struct ica_shot *shot = &job->roll->shots[shots[i]];
        shot->is_dated = true;
        shot->utc_s = shot->capture->clock_s + winner->offset_s;
        shot->local_s = shot->utc_s + winner->zone_s;
        job->n_moved++;
    }
}

/* ---- Which cameras are trusted --------------------------------------------------------------- */

struct camera {
    size_t n_shots;
    bool is_trusted;
};

static void choose_trusted(const struct ica_roll *roll, struct camera cameras[])
{
    size_t most_used = 0;
    bool has_gps = false;
    for (size_t i = 0; i < roll->n_dated; i++) {
        const struct ica_shot *shot = &roll->shots[i];
        if (ica_shot_is_firsthand(shot)) {
            cameras[shot->camera].is_trusted |= shot->capture->has_position;
            has_gps |= shot->capture->has_position;
            if (++cameras[shot->camera].n_shots > cameras[most_used].n_shots) {
                most_used = shot->camera;
            }
        }
    }
    cameras[most_used].is_trusted |= !has_gps;
}

/* Shots from a reset clock are suspects too, and count as a separate clock. */
static void divide_shots(struct correction *job, const struct camera cameras[])
{
    for (size_t i = 0; i < job->roll->n; i++) {
        const struct ica_shot *shot = &job->roll->shots[i];
        job->shot_of_row[shot->row] = i;
        if (cameras[shot->camera].is_trusted && ica_shot_is_firsthand(shot)) {
            job->is_trusted[shot->row] = true;
            job->n_trusted++;
        } else if (shot->capture->has_time && shot->capture->camera != 0) {
            job->suspects[job->n_suspects++] = i;
        }
    }
}

static size_t clock_number(const struct ica_shot *shot)
{
    return 2 * shot->camera + shot->is_dated;
}

static int compare_suspects(const void *context, size_t a, size_t b)
{
    const struct ica_shot *shots = context;
    size_t left = clock_number(&shots[a]);
    size_t right = clock_number(&shots[b]);
    return left != right ? ICA_ORDER(left, right)
                         : ica_capture_compare(shots[a].capture, shots[b].capture);
}

static enum ica_status correct_clocks(struct correction *job, struct ica_error *err)
{
    const struct ica_shot *shots = job->roll->shots;
    const size_t *suspects = job->suspects;
    if (!ica_index_sort(job->suspects, job->n_suspects, compare_suspects, shots)) {
        return ica_error_nomem(err, "the cameras' clocks");
    }
    for (size_t begin = 0, end = 1; begin < job->n_suspects; end++) {
        if (end == job->n_suspects ||
            clock_number(&shots[suspects[end]]) != clock_number(&shots[suspects[begin]])) {
            correct_clock(job, suspects + begin, end - begin);
            begin = end;
        }
    }
    return ICA_OK;
}

enum ica_status ica_roll_correct_clocks(struct ica_roll *roll, struct ica_simhash_index *simhash,
                                        size_t *n_moved, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct camera *cameras = ica_scratch_array(&scratch, roll->n_cameras, sizeof *cameras);
    struct correction job = {
        .roll = roll,
        .simhash = simhash,
        .is_trusted = ica_scratch_array(&scratch, roll->n, sizeof *job.is_trusted),
        .shot_of_row = ica_scratch_array(&scratch, roll->n, sizeof *job.shot_of_row),
        .suspects = ica_scratch_array(&scratch, roll->n, sizeof *job.suspects),
        .scenes = ica_scratch_array(&scratch, roll->n, sizeof *job.scenes),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the cameras' clocks") : ICA_OK;
    if (!status) {
        choose_trusted(roll, cameras);
        divide_shots(&job, cameras);
    }
    if (job.n_trusted > 0 && job.n_suspects >= MIN_VOTES) {
        status = ica_simhash_prepare(simhash, err);
        status = status ? status : correct_clocks(&job, err);
    }
    *n_moved = job.n_moved;
    if (*n_moved > 0) {
        ica_roll_sort(roll);
    }
    ica_scratch_clear(&scratch);
    return status;
}
