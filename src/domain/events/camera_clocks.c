/* SPDX-License-Identifier: Apache-2.0 */
/* Each sampled photo votes for the offset to its best match among the trusted photos. A clock is
 * judged twice: as a whole, for errors of any size, and then for each outing, for time zones. */
#include "domain/events/event_steps.h"

#include <stdlib.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "domain/clustering/index_sort.h"

/* These thresholds were tuned on simulated camera rolls (bench/quality.md). */
#define MAX_VOTES      256
#define MIN_VOTES      3
#define MAX_DISTANCE   0.45 /* limit for a match, as a share of the typical distance */
#define SEARCH_EFFORT  8192
#define MAX_CANDIDATES 512 /* trusted photos compared with each photo of an outing */
#define SCENE_GAP_S    (10 * ICA_MINUTE_S) /* a scene has one vote */
#define OUTING_GAP_S   (60 * ICA_HOUR_S)
#define MAX_ZONE_S     (15 * ICA_HOUR_S)

/* The conditions under which votes are clear evidence. */
struct rule {
    size_t max_samples;
    int64_t agreement_s; /* votes this close agree */
    int64_t min_span_s;  /* minimum time between the first and last agreeing photo */
    int64_t min_error_s; /* smaller errors are left alone */
};

static const struct rule whole_clock = {MAX_VOTES, ICA_HOUR_S, 20 * ICA_HOUR_S, 4 * ICA_HOUR_S};
static const struct rule one_outing = {24, 10 * ICA_MINUTE_S, 0, 45 * ICA_MINUTE_S};

struct vote {
    int64_t offset_s; /* from the camera's clock to UTC */
    int64_t clock_s;
    int64_t error_s; /* error of the shot's current time */
};

struct correction {
    struct ica_roll *roll;
    const struct ica_simhash_index *simhash;
    size_t n_trusted;
    size_t *trusted_rows; /* sorted by time */
    bool *is_trusted;     /* per row */
    size_t *shot_of_row;
    size_t n_suspects;
    size_t *suspects; /* shots to check, sorted by clock and then by its time */
    size_t *scenes;   /* the first shot of each scene among those being judged */
    bool *is_moved;   /* per shot */
};

static const struct ica_shot *shot_of(const struct correction *job, size_t row)
{
    return &job->roll->shots[job->shot_of_row[row]];
}

static int64_t clock_of(const struct correction *job, size_t shot)
{
    return job->roll->shots[shot].capture->clock_s;
}

/* How many trusted shots were taken before `utc_s`. */
static size_t count_before(const struct correction *job, int64_t utc_s)
{
    size_t low = 0;
    for (size_t high = job->n_trusted; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (shot_of(job, job->trusted_rows[middle])->utc_s < utc_s) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* ---- Votes ----------------------------------------------------------------------------------- */

static const struct ica_shot *find_match(const struct correction *job, const struct ica_shot *shot,
                                         const struct rule *rule)
{
    struct ica_simhash_match found[ICA_MAX_SIMHASH_MATCHES];
    size_t n = 0;
    if (rule == &whole_clock) {
        n = ica_simhash_find(job->simhash, shot->row, job->is_trusted, SEARCH_EFFORT, found);
    } else {
        size_t rows[MAX_CANDIDATES];
        size_t first = count_before(job, shot->utc_s - MAX_ZONE_S);
        size_t n_near = count_before(job, shot->utc_s + MAX_ZONE_S) - first;
        size_t n_rows = ica_size_min(n_near, MAX_CANDIDATES);
        for (size_t i = 0; i < n_rows; i++) {
            rows[i] = job->trusted_rows[first + i * n_near / n_rows];
        }
        n = ica_simhash_find_among(job->simhash, shot->row, rows, n_rows, found);
    }
    bool is_match = n > 0 && found[0].distance < MAX_DISTANCE * job->roll->typical_distance;
    return is_match ? shot_of(job, found[0].row) : NULL;
}

static int compare_votes(const void *left, const void *right)
{
    const struct vote *a = left;
    const struct vote *b = right;
    return a->offset_s != b->offset_s ? (a->offset_s < b->offset_s ? -1 : 1)
                                      : (a->clock_s > b->clock_s) - (a->clock_s < b->clock_s);
}

static size_t collect_votes(const struct correction *job, const size_t shots[], size_t n,
                            const struct rule *rule, struct vote votes[MAX_VOTES])
{
    size_t n_scenes = 0;
    size_t n_votes = 0;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 ||
            clock_of(job, shots[i]) - clock_of(job, job->scenes[n_scenes - 1]) >= SCENE_GAP_S) {
            job->scenes[n_scenes++] = shots[i];
        }
    }
    size_t n_samples = n_scenes < MIN_VOTES ? 0 : ica_size_min(n_scenes, rule->max_samples);
    for (size_t i = 0; i < n_samples; i++) {
        const struct ica_shot *shot = &job->roll->shots[job->scenes[i * n_scenes / n_samples]];
        const struct ica_shot *match = find_match(job, shot, rule);
        if (match) {
            int64_t clock_s = shot->capture->clock_s;
            votes[n_votes++] =
                (struct vote){match->utc_s - clock_s, clock_s, match->utc_s - shot->utc_s};
        }
    }
    qsort(votes, n_votes, sizeof *votes, compare_votes);
    return n_votes;
}

/* The size of the largest set of agreeing votes, which begins at `*first`. */
static size_t find_majority(const struct vote votes[], size_t n, const struct rule *rule,
                            size_t *first)
{
    size_t most = 0;
    for (size_t begin = 0, end = 0; begin < n; begin++) {
        while (end < n && votes[end].offset_s - votes[begin].offset_s <= rule->agreement_s) {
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
static const struct vote *count_votes(const struct vote votes[], size_t n, const struct rule *rule)
{
    size_t first = 0;
    size_t unused = 0;
    size_t n_for = find_majority(votes, n, rule, &first);
    size_t n_content = 0;
    int64_t span_s = 0;
    for (size_t i = 0; i < n; i++) {
        n_content += llabs(votes[i].error_s) < rule->min_error_s;
    }
    for (size_t i = first; i < first + n_for; i++) {
        for (size_t k = first; k < first + n_for; k++) {
            int64_t apart_s = votes[i].clock_s - votes[k].clock_s;
            span_s = apart_s > span_s ? apart_s : span_s;
        }
    }
    bool is_clear =
        n_for >= MIN_VOTES && span_s >= rule->min_span_s && n_for > 3 * n_content &&
        n_for >= 2 * find_majority(votes, first, rule, &unused) &&
        n_for >= 2 * find_majority(votes + first + n_for, n - first - n_for, rule, &unused);
    return is_clear ? &votes[first + n_for / 2] : NULL;
}

/* ---- Moving shots ---------------------------------------------------------------------------- */

/* The shot gets the time zone of the trusted one that is closest in time. */
static void move_shot(const struct correction *job, struct ica_shot *shot, int64_t offset_s)
{
    shot->is_dated = true;
    shot->utc_s = shot->capture->clock_s + offset_s;
    size_t next = count_before(job, shot->utc_s);
    const struct ica_shot *after =
        shot_of(job, job->trusted_rows[ica_size_min(next, job->n_trusted - 1)]);
    const struct ica_shot *before = shot_of(job, job->trusted_rows[next - (next > 0)]);
    const struct ica_shot *closest =
        after->utc_s - shot->utc_s < shot->utc_s - before->utc_s ? after : before;
    shot->local_s = shot->utc_s + closest->local_s - closest->utc_s;
}

static void judge(const struct correction *job, const size_t shots[], size_t n,
                  const struct rule *rule)
{
    struct vote votes[MAX_VOTES];
    const struct vote *winner = count_votes(votes, collect_votes(job, shots, n, rule, votes), rule);
    for (size_t i = 0; i < n && winner; i++) {
        move_shot(job, &job->roll->shots[shots[i]], winner->offset_s);
        job->is_moved[shots[i]] = true;
    }
}

static void judge_clock(const struct correction *job, const size_t shots[], size_t n)
{
    judge(job, shots, n, &whole_clock);
    for (size_t begin = 0, end = 1; begin < n && job->roll->shots[shots[0]].is_dated; end++) {
        if (end == n || clock_of(job, shots[end]) - clock_of(job, shots[end - 1]) > OUTING_GAP_S) {
            judge(job, shots + begin, end - begin, &one_outing);
            begin = end;
        }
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
            job->trusted_rows[job->n_trusted++] = shot->row;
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
    return left != right ? (left > right) - (left < right)
                         : ica_capture_compare(shots[a].capture, shots[b].capture);
}

static enum ica_status judge_clocks(const struct correction *job, struct ica_error *err)
{
    const struct ica_shot *shots = job->roll->shots;
    const size_t *suspects = job->suspects;
    if (!ica_index_sort(job->suspects, job->n_suspects, compare_suspects, shots)) {
        return ica_error_nomem(err, "the cameras' clocks");
    }
    for (size_t begin = 0, end = 1; begin < job->n_suspects; end++) {
        if (end == job->n_suspects ||
            clock_number(&shots[suspects[end]]) != clock_number(&shots[suspects[begin]])) {
            judge_clock(job, suspects + begin, end - begin);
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
        .trusted_rows = ica_scratch_array(&scratch, roll->n, sizeof *job.trusted_rows),
        .is_trusted = ica_scratch_array(&scratch, roll->n, sizeof *job.is_trusted),
        .shot_of_row = ica_scratch_array(&scratch, roll->n, sizeof *job.shot_of_row),
        .suspects = ica_scratch_array(&scratch, roll->n, sizeof *job.suspects),
        .scenes = ica_scratch_array(&scratch, roll->n, sizeof *job.scenes),
        .is_moved = ica_scratch_array(&scratch, roll->n, sizeof *job.is_moved),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the cameras' clocks") : ICA_OK;
    *n_moved = 0;
    if (!status) {
        choose_trusted(roll, cameras);
        divide_shots(&job, cameras);
    }
    if (job.n_trusted > 0 && job.n_suspects >= MIN_VOTES) {
        status = ica_simhash_prepare(simhash, err);
        status = status ? status : judge_clocks(&job, err);
        for (size_t i = 0; i < roll->n; i++) {
            *n_moved += job.is_moved[i];
        }
    }
    if (*n_moved > 0) {
        ica_roll_sort(roll);
    }
    ica_scratch_clear(&scratch);
    return status;
}
