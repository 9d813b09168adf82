/* SPDX-License-Identifier: Apache-2.0 */
/* Finds bursts. A frame is a file, a shot is the files of one exposure, and a stack is a candidate
 * burst.
 *
 * 1. Photos are sorted by camera and time, and cut into runs at each pause.
 * 2. Within a run, files of the same second are joined into shots.
 * 3. A shot joins a recent stack if it shows the scene of one of the stack's first shots, or of its
 *    last one. It has to share the view of the first ones, so a walk does not become one long
 *    chain.
 * 4. A long stack with a steady beat is a time-lapse and is dropped; other long ones are cut. */
#include "domain/bursts/stacking.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"
#include "domain/bursts/frames.h"
#include "domain/clustering/cancellation.h"
#include "domain/image/photo_name.h"

/* These limits are heuristics, checked on simulated bursts (bench/quality.md). */
#define NONE              SIZE_MAX
#define ANCHORS           3 /* first shots of a stack that others are compared with */
#define OPEN_STACKS       3 /* stacks that can still grow, so that stray shots do not end a burst */
#define SAME_SECOND       64  /* files searched for other files of the same shot */
#define MAX_FILES_PER_S   250 /* the fastest cameras take 120 shots, as raw files and JPEGs */
#define MIN_LAPSE_SHOTS   8
#define MAX_RAPID_PAUSE_S 3
#define MAX_RAPID_SPAN_S  10
#define RUNS_PER_STEP     256

/* Per frame. Links are indices of frames; a shot is known by its first file. */
struct links {
    size_t next_file; /* next file of the shot, or NONE */
    size_t next_shot; /* next shot of the stack, or NONE */
    bool begins_shot;
    bool begins_stack;
};

struct finder {
    const struct ica_frame *frames;
    struct links *links;
    const size_t *runs; /* where each run begins, and the last one ends */
    /* For one stack at a time: */
    size_t *shots;
    const struct ica_frame **primaries;
    struct ica_shot_measures *measures;
    double *scratch;
};

/* ---- Stacks ---- */

static int compare_frames(const void *left, const void *right)
{
    const struct ica_frame *a = left;
    const struct ica_frame *b = right;
    int order = strcmp(a->info->facts.camera, b->info->facts.camera);
    order = order ? order : (a->clock_s > b->clock_s) - (a->clock_s < b->clock_s);
    order = order ? order : strcmp(ica_path_name(a->path), ica_path_name(b->path));
    order = order ? order : strcmp(a->path, b->path);
    return order ? order : strcmp(a->sha256, b->sha256);
}

static size_t find_runs(const struct ica_frame frames[], size_t n, size_t runs[])
{
    size_t n_runs = 0;
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || frames[i].clock_s - frames[i - 1].clock_s > ICA_MAX_BURST_PAUSE_S ||
            strcmp(frames[i].info->facts.camera, frames[i - 1].info->facts.camera) != 0) {
            runs[n_runs++] = i;
        }
    }
    runs[n_runs] = n;
    return n_runs;
}

/* Whether frame `i` is a further file of a shot that began at or after `first`. */
static bool join_shot(const struct finder *f, size_t first, size_t i)
{
    for (size_t k = i;
         k-- > first && i - k <= SAME_SECOND && f->frames[k].clock_s == f->frames[i].clock_s;) {
        if (ica_frames_are_one_shot(&f->frames[k], &f->frames[i])) {
            f->links[i].next_file = f->links[k].next_file;
            f->links[k].next_file = i;
            return true;
        }
    }
    return false;
}

/* The file that represents a shot. */
static const struct ica_frame *primary_of(const struct finder *f, size_t shot)
{
    const struct ica_frame *primary = &f->frames[shot];
    for (size_t i = f->links[shot].next_file; i != NONE; i = f->links[i].next_file) {
        primary = ica_frame_is_plainer(&f->frames[i], primary) ? &f->frames[i] : primary;
    }
    return primary;
}

struct stack {
    size_t first;
    size_t last;
};

static bool fits(const struct finder *f, struct stack stack, size_t shot)
{
    const struct ica_frame *primary = primary_of(f, shot);
    int64_t pause_s = primary->clock_s - f->frames[stack.last].clock_s;
    size_t anchor = pause_s <= ICA_MAX_BURST_PAUSE_S ? stack.first : NONE;
    for (int i = 0; i < ANCHORS && anchor != NONE; i++, anchor = f->links[anchor].next_shot) {
        if (ica_frames_show_one_scene(primary_of(f, anchor), primary, pause_s)) {
            return true;
        }
    }
    /* A subject that keeps moving is still where it was in the last shot. */
    return anchor != NONE &&
           ica_frames_show_one_scene(primary_of(f, stack.last), primary, pause_s) &&
           ica_frames_overlap(primary_of(f, stack.first), primary);
}

/* `open` has `*n` stacks, the most recently extended first. */
static void join_stack(const struct finder *f, struct stack open[OPEN_STACKS], size_t *n,
                       size_t shot)
{
    size_t at = 0;
    while (at < *n && !fits(f, open[at], shot)) {
        at++;
    }
    struct stack stack = {shot, shot};
    if (at < *n) {
        stack.first = open[at].first;
        f->links[open[at].last].next_shot = shot;
    } else {
        f->links[shot].begins_stack = true;
        *n += *n < OPEN_STACKS;
        at = *n - 1;
    }
    memmove(open + 1, open, at * sizeof *open);
    open[0] = stack;
}

/* Thousands of scans or video frames can share one timestamp. */
static bool is_too_fast(const struct ica_frame frames[], size_t n)
{
    return (int64_t)n > MAX_FILES_PER_S * (frames[n - 1].clock_s - frames[0].clock_s + 1);
}

static void stack_run(void *context, size_t run)
{
    const struct finder *f = context;
    if (is_too_fast(f->frames + f->runs[run], f->runs[run + 1] - f->runs[run])) {
        return;
    }
    struct stack open[OPEN_STACKS];
    size_t n_open = 0;
    for (size_t i = f->runs[run]; i < f->runs[run + 1]; i++) {
        f->links[i] = (struct links){.next_file = NONE, .next_shot = NONE};
        f->links[i].begins_shot = !join_shot(f, f->runs[run], i);
    }
    for (size_t i = f->runs[run]; i < f->runs[run + 1]; i++) {
        if (f->links[i].begins_shot) {
            join_stack(f, open, &n_open, i);
        }
    }
}

/* ---- Bursts ---- */

static int64_t seconds_between(const struct finder *f, size_t earlier, size_t later)
{
    return f->frames[later].clock_s - f->frames[earlier].clock_s;
}

/* Four in five pauses are within a second of one interval: dates have whole seconds, and cameras
 * delay or drop frames. */
static bool is_time_lapse(const struct finder *f, const size_t shots[], size_t n)
{
    if (n < MIN_LAPSE_SHOTS || seconds_between(f, shots[0], shots[n - 1]) <= ICA_MAX_BURST_SPAN_S) {
        return false;
    }
    for (int64_t interval_s = 1; interval_s <= ICA_MAX_BURST_PAUSE_S; interval_s++) {
        size_t n_steady = 0;
        for (size_t i = 1; i < n; i++) {
            n_steady += llabs(seconds_between(f, shots[i - 1], shots[i]) - interval_s) <= 1;
        }
        /* Several bursts in a row also have mostly short pauses, so those allow no exception. */
        if (interval_s == 1 ? n_steady == n - 1 : 5 * n_steady >= 4 * (n - 1)) {
            return true;
        }
    }
    return false;
}

/* Files of the same second that are not numbered alike may be versions of one shot, such as
 * IMG_1.jpg and IMG_1_HDR.jpg. */
static bool is_rapid_sequence(const struct finder *f, const size_t shots[], size_t n)
{
    bool is_rapid = seconds_between(f, shots[0], shots[n - 1]) <= MAX_RAPID_SPAN_S;
    for (size_t i = 1; i < n && is_rapid; i++) {
        int64_t pause_s = seconds_between(f, shots[i - 1], shots[i]);
        is_rapid = pause_s > 0 ? pause_s <= MAX_RAPID_PAUSE_S
                               : ica_photo_names_are_serial(primary_of(f, shots[i - 1])->path,
                                                            primary_of(f, shots[i])->path);
        /* After such a pause, no subject may have moved. This spares most close-up comparisons. */
        is_rapid =
            is_rapid && ica_frames_show_one_scene(primary_of(f, shots[i - 1]),
                                                  primary_of(f, shots[i]), MAX_RAPID_PAUSE_S);
    }
    return is_rapid;
}

/* How many of the shots make the first burst: all, or those before the longest pause in its span.
 */
static size_t burst_length(const struct finder *f, const size_t shots[], size_t n)
{
    size_t cut = 1;
    for (size_t i = 1; i < n; i++) {
        if (seconds_between(f, shots[i - 1], shots[i]) >=
            seconds_between(f, shots[cut - 1], shots[cut])) {
            cut = i;
        }
        if (seconds_between(f, shots[0], shots[i]) > ICA_MAX_BURST_SPAN_S) {
            return cut;
        }
    }
    return n;
}

/* A rating on any of the shot's files counts. */
static bool measure(const struct finder *f, size_t shot, struct ica_shot_measures *out)
{
    const struct ica_frame *primary = primary_of(f, shot);
    struct ica_miniature miniature;
    int rating = primary->info->facts.rating;
    for (size_t i = shot; i != NONE; i = f->links[i].next_file) {
        int stars = f->frames[i].info->facts.rating;
        rating = stars > 0 && stars > rating ? stars : rating;
    }
    if (!ica_miniature_load(&primary->miniature, &miniature)) {
        return false;
    }
    *out = ica_shot_measure(&miniature, primary->sharpness, rating);
    ica_miniature_clear(&miniature);
    return true;
}

/* `file` has what all files of the shot share. */
static void add_shot(const struct finder *f, size_t shot, struct ica_burst_file file,
                     struct ica_bursts *out)
{
    const struct ica_frame *primary = primary_of(f, shot);
    for (size_t i = shot; i != NONE; i = f->links[i].next_file) {
        file.is_suggested |= (ica_photo_traits(&f->frames[i].info->facts, f->frames[i].path) &
                              ICA_PROTECTING_TRAITS) != 0;
    }
    file.image = primary->image;
    out->files[out->n++] = file;
    file.begins_burst = file.begins_shot = false;
    for (size_t i = shot; i != NONE; i = f->links[i].next_file) {
        if (&f->frames[i] != primary) {
            file.image = f->frames[i].image;
            out->files[out->n++] = file;
        }
    }
}

/* The `n` shots of the current stack from `at` on. `file` has what the whole stack shares. */
static void add_burst(const struct finder *f, size_t at, size_t n, struct ica_burst_file file,
                      struct ica_bursts *out)
{
    const struct ica_best_shot best = ica_best_shot(f->measures + at, n, f->scratch);
    for (size_t i = 0; i < n; i++) {
        file.begins_burst = i == 0;
        file.is_best = i == best.index;
        file.is_suggested = file.is_best || file.is_series;
        file.because = file.is_best ? (uint16_t)best.because : 0;
        add_shot(f, f->shots[at + i], file, out);
    }
}

static void add_stack(const struct finder *f, size_t first, struct ica_bursts *out)
{
    size_t n = 0;
    for (size_t shot = first; shot != NONE; shot = f->links[shot].next_shot) {
        f->shots[n++] = shot;
    }
    if (n == 1 || is_time_lapse(f, f->shots, n)) {
        return;
    }
    for (size_t i = 0; i < n; i++) {
        f->primaries[i] = primary_of(f, f->shots[i]);
        if (!measure(f, f->shots[i], &f->measures[i])) {
            return;
        }
    }
    const struct ica_burst_file file = {
        .begins_shot = true,
        .is_series = ica_frames_are_series(f->primaries, f->measures, n),
        .is_rapid = is_rapid_sequence(f, f->shots, n),
    };
    for (size_t at = 0, length; at < n; at += length) {
        length = burst_length(f, f->shots + at, n - at);
        if (length > 1) {
            add_burst(f, at, length, file, out);
        }
    }
}

/* A time-lapse of a changing scene falls into many short stacks, so the whole run is tested too. */
static void add_run(const struct finder *f, size_t first, size_t end, struct ica_bursts *out)
{
    size_t n = 0;
    for (size_t i = first; i < end; i++) {
        f->shots[n] = i;
        n += f->links[i].begins_shot;
    }
    if (is_time_lapse(f, f->shots, n)) {
        return;
    }
    for (size_t i = first; i < end; i++) {
        if (f->links[i].begins_stack) {
            add_stack(f, i, out);
        }
    }
}

enum ica_status ica_bursts_find(struct ica_bursts *out, struct ica_frame frames[], size_t n,
                                struct ica_work work, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    size_t *runs = ica_scratch_array(&scratch, n + 1, sizeof *runs);
    struct finder f = {.frames = frames};
    f.links = ica_scratch_array(&scratch, n, sizeof *f.links);
    f.shots = ica_scratch_array(&scratch, n, sizeof *f.shots);
    f.primaries = ica_scratch_array(&scratch, n, sizeof *f.primaries);
    f.measures = ica_scratch_array(&scratch, n, sizeof *f.measures);
    f.scratch = ica_scratch_array(&scratch, n + 1, sizeof *f.scratch);
    *out = (struct ica_bursts){.files = ica_array_new(n, sizeof *out->files)};
    if (scratch.failed || !out->files) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "bursts");
    }
    qsort(frames, n, sizeof *frames, compare_frames);
    size_t n_runs = find_runs(frames, n, runs);
    enum ica_status status = ICA_OK;
    for (size_t run = 0; run < n_runs && !status; run += RUNS_PER_STEP) {
        size_t count = ica_size_min(RUNS_PER_STEP, n_runs - run);
        f.runs = runs + run;
        ica_parallel_run(work.parallel, count, stack_run, &f);
        for (size_t i = 0; i < count; i++) {
            add_run(&f, f.runs[i], f.runs[i + 1], out);
        }
        status = ica_clustering_look(work.monitor, runs[run + count], n, err);
    }
    ica_scratch_clear(&scratch);
    return status;
}
