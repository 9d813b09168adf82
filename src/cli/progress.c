/* SPDX-License-Identifier: Apache-2.0 */
/* The progress line on stderr. */
#include "cli/progress.h"

#include <stdio.h>
#include <string.h>

#include "application/runs/grouping_options.h"
#include "cli/console.h"
#include "cli/interrupt.h"
#include "cli/progress_line.h"
#include "domain/stages.h"

#define BAR_MIN_COLUMNS 80 /* terminals narrower than this get no bar */

void ica_progress_format(char *line, size_t size, size_t columns, const char *stage, size_t done,
                         size_t total, double elapsed_s)
{
    if (total == 0) { /* nobody knows yet */
        (void)snprintf(line, size, "%-10s %zu", stage, done);
        return;
    }
    const struct ica_progress_text bar =
        ica_progress_bar(done, columns >= BAR_MIN_COLUMNS ? total : 0);
    int used = snprintf(line, size, "%-10s %s%zu of %zu", stage, bar.text, done, total);
    bool has_speed = elapsed_s >= ICA_PROGRESS_RATE_S && done > 0;
    if (has_speed && used > 0 && (size_t)used < size) {
        double rate = (double)done / elapsed_s;
        double left_s = total > done ? (double)(total - done) / rate : 0;
        (void)snprintf(line + used, size - (size_t)used, ", %.*f/s, %s left", rate < 10 ? 1 : 0,
                       rate, ica_progress_duration(left_s).text);
    }
}

static bool step(void *context, const char *stage, size_t done, size_t total)
{
    struct ica_progress *progress = context;
    if (progress->may_suggest_effort && strcmp(stage, ICA_STAGE_SIGLIP) == 0 && done > 0 &&
        total > ICA_NORMAL_BUDGET) {
        progress->may_suggest_effort = false;
        ica_progress_erase(progress);
        ica_complain(
            "SigLIP is looking at %zu images; --effort normal is faster, but less accurate", total);
    }
    if (!progress->shown) {
        return !ica_interrupted();
    }
    double now_s = ica_clock_now_s(progress->clock);
    if (!progress->stage || strcmp(progress->stage, stage) != 0) {
        progress->stage = stage;
        progress->stage_began_s = now_s;
    }
    if (now_s - progress->drawn_s >= ICA_PROGRESS_REDRAW_S) {
        bool knows_more = strcmp(stage, ICA_STAGE_EMBEDDING) == 0 && progress->n_files > 0;
        size_t all = knows_more ? progress->n_files : total;
        char line[ICA_MAX_PROGRESS_LINE];
        size_t columns = ica_console_of(stderr).columns;
        ica_progress_format(line, sizeof line, columns, stage, done, all,
                            now_s - progress->stage_began_s);
        ica_progress_line_draw(line, &progress->on_screen);
        progress->drawn_s = now_s;
    }
    return !ica_interrupted();
}

void ica_progress_init(struct ica_progress *progress, struct ica_clock *clock, size_t n_files,
                       bool quiet)
{
    *progress = (struct ica_progress){
        .monitor = {.step = step, .context = progress},
        .clock = clock,
        .shown = !quiet && ica_console_of(stderr).is_terminal,
        .n_files = n_files,
    };
    progress->drawn_s = ica_clock_now_s(clock); /* what is done at once needs no line */
}

void ica_progress_erase(struct ica_progress *progress)
{
    ica_progress_line_erase(&progress->on_screen);
}
