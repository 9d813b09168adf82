/* SPDX-License-Identifier: Apache-2.0 */
/* Draws and erases the terminal's progress line. */
#include "cli/progress_line.h"

#include <stdio.h>
#include <string.h>

#include "cli/console.h"

#define BAR_COLUMNS 24
#define ERASE_LINE  "\r\033[K"
#define LONGEST_S   (99.0 * 3600)

struct ica_progress_text ica_progress_bar(uint64_t done, uint64_t total)
{
    struct ica_progress_text bar = {""};
    if (total > 0) {
        double share = (double)(done < total ? done : total) / (double)total;
        size_t filled = (size_t)(BAR_COLUMNS * share);
        (void)snprintf(bar.text, sizeof bar.text, "[%*s] ", BAR_COLUMNS, "");
        memset(bar.text + 1, '#', filled);
        memset(bar.text + 1 + filled, '-', BAR_COLUMNS - filled);
    }
    return bar;
}

struct ica_progress_text ica_progress_duration(double seconds)
{
    struct ica_progress_text out;
    unsigned s = (unsigned)(seconds < LONGEST_S ? seconds + 0.5 : LONGEST_S);
    if (s >= 3600) {
        (void)snprintf(out.text, sizeof out.text, "%u:%02u:%02u", s / 3600, s / 60 % 60, s % 60);
    } else {
        (void)snprintf(out.text, sizeof out.text, "%u:%02u", s / 60, s % 60);
    }
    return out;
}

void ica_progress_line_draw(const char *line, bool *on_screen)
{
    (void)fprintf(stderr, ERASE_LINE "%.*s", (int)(ica_console_of(stderr).columns - 1), line);
    (void)fflush(stderr);
    *on_screen = true;
}

void ica_progress_line_erase(bool *on_screen)
{
    if (*on_screen) {
        (void)fputs(ERASE_LINE, stderr);
        (void)fflush(stderr);
        *on_screen = false;
    }
}
