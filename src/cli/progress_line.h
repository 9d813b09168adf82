/* SPDX-License-Identifier: Apache-2.0 */
/* The line on a terminal that shows progress, of images and of bytes alike. */
#ifndef ICA_CLI_PROGRESS_LINE_H
#define ICA_CLI_PROGRESS_LINE_H

#include <stdint.h>

#define ICA_PROGRESS_REDRAW_S 0.1
#define ICA_PROGRESS_RATE_S   0.5 /* minimum time before a rate is meaningful */
#define ICA_MAX_PROGRESS_LINE 256

struct ica_progress_text {
    char text[32];
};

/* "[####--------] "; empty if `total` is 0. */
struct ica_progress_text ica_progress_bar(uint64_t done, uint64_t total);

/* "0:07", "12:03", "1:02:03"; at most 99 hours. */
struct ica_progress_text ica_progress_duration(double seconds);

/* Replace the line on stderr, cut to the terminal's width, and set `*on_screen`. */
void ica_progress_line_draw(const char *line, bool *on_screen);

/* Erase the line if `*on_screen`, and clear that. */
void ica_progress_line_erase(bool *on_screen);

#endif
