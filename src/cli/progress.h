/* SPDX-License-Identifier: Apache-2.0 */
/* A run's progress line on stderr: stage, count, rate and time left. Its progress callback,
 * `monitor`, also cancels the run on Ctrl-C. */
#ifndef ICA_CLI_PROGRESS_H
#define ICA_CLI_PROGRESS_H

#include <stddef.h>

#include "base/parallel.h"
#include "ports/clock.h"

struct ica_progress {
    struct ica_monitor monitor;
    struct ica_clock *clock;
    bool shown;     /* stderr is a terminal and the user wants it */
    size_t n_files; /* total, as a run knows only the files added so far; 0: use the run's count */
    const char *stage;
    double stage_began_s;
    double drawn_s;
    bool on_screen;
    bool may_suggest_effort; /* once, if SigLIP has many images ahead */
};

/* Watch a run over `n_files` files with `progress->monitor`. Borrows the clock. */
void ica_progress_init(struct ica_progress *progress, struct ica_clock *clock, size_t n_files,
                       bool quiet);

/* Take the line off the screen. */
void ica_progress_erase(struct ica_progress *progress);

/* The line for `done` of `total` steps after `elapsed_s`, for a terminal of `columns`. */
void ica_progress_format(char *line, size_t size, size_t columns, const char *stage, size_t done,
                         size_t total, double elapsed_s);

#endif
