/* SPDX-License-Identifier: Apache-2.0 */
/* The page is cut into narrow strips, in which even a slanted line of text is level. Across the
 * lines, a strip has bands of strokes with clean paper between them; along them it has few. Latin
 * letters rise above the body of their line more often than they hang below it, so each band votes
 * on which side is up.
 *
 * The constants were chosen on scans of RVL-CDIP; bench/quality.md has the results on others. */
#include "domain/quality/page_orientation.h"

#include <math.h>
#include <stddef.h>
#include <stdlib.h>

#include "domain/quality/luma_plane.h"

#define GRID        32 /* samples per side in the test for paper */
#define PAPER_LUMA  (170 * ICA_LUMA_UNIT)
#define PAPER_SHARE 0.6

#define SIDE        600 /* the shorter side at which the lengths below hold, in pixels */
#define STRIP_WIDTH 24
#define MIN_BAND    4
#define MAX_BAND    20
#define MIN_BODY    3
/* The contrast of a row of a strip is the summed difference between its neighbouring pixels. */
#define PAPER_CONTRAST (3 * ICA_LUMA_UNIT * STRIP_WIDTH)
#define TEXT_CONTRAST  (20 * ICA_LUMA_UNIT * STRIP_WIDTH)
#define BODY_SHARE     0.6 /* of the highest contrast in the band */

#define MIN_BANDS      30
#define DOMINANCE      2   /* how many times as many bands the direction of the lines must have */
#define MIN_DEVIATIONS 2.5 /* the lead of a side, in standard deviations of a vote by chance */
/* Letters hang a little more often than they rise in Cyrillic, Greek and Hebrew, so a page with
 * level lines is turned over only for this lead per band. Latin text has about 0.45. */
#define LATIN_LEAD  0.25
#define RAGGED_SKEW 0.05

/* A turned view of the plane. */
struct view {
    const int16_t *corner; /* the top left one */
    ptrdiff_t width, height;
    ptrdiff_t x_step, y_step;
};

struct votes {
    int n_bands;
    int lead; /* of the bands whose letters rise towards row 0 over those whose letters hang */
    double x, x_squared, x_cubed; /* sums over the bands' distances from the left edge */
};

static bool is_mostly_paper(const struct ica_pixels *picture)
{
    int n_light = 0;
    for (size_t y = 0; y < GRID; y++) {
        const uint8_t *row = ica_pixels_row(picture, (uint32_t)(y * picture->height / GRID));
        for (size_t x = 0; x < GRID; x++) {
            int rgb[3];
            ica_pixel_rgb(row + x * picture->width / GRID * (size_t)picture->layout,
                          picture->layout, rgb);
            n_light += ica_luma(rgb[0], rgb[1], rgb[2]) >= PAPER_LUMA;
        }
    }
    return n_light >= PAPER_SHARE * GRID * GRID;
}

/* A quarter turn clockwise. */
static struct view turned(struct view view)
{
    return (struct view){view.corner + (view.height - 1) * view.y_step, view.height, view.width,
                         -view.y_step, view.x_step};
}

static int contrast_of(const struct view *view, ptrdiff_t left, ptrdiff_t y)
{
    const int16_t *row = view->corner + y * view->y_step;
    int sum = 0;
    for (ptrdiff_t x = left; x < left + STRIP_WIDTH; x++) {
        sum += abs(row[(x + 1) * view->x_step] - row[x * view->x_step]);
    }
    return sum;
}

/* Count a band of `n` rows, if it looks like a piece of a line of text. */
static void vote(const int contrasts[], size_t n, double x, struct votes *votes)
{
    int highest = 0;
    for (size_t y = 0; y < n; y++) {
        highest = contrasts[y] > highest ? contrasts[y] : highest;
    }
    int above = 0;
    int below = 0;
    int n_body = 0;
    for (size_t y = 0; y < n; y++) {
        if (contrasts[y] >= BODY_SHARE * highest) {
            n_body++;
            below = 0;
        } else if (n_body == 0) {
            above += contrasts[y];
        } else {
            below += contrasts[y];
        }
    }
    if (highest >= TEXT_CONTRAST && n_body >= MIN_BODY) {
        votes->n_bands++;
        votes->lead += (above > below) - (above < below);
        votes->x += x;
        votes->x_squared += x * x;
        votes->x_cubed += x * x * x;
    }
}

static struct votes read_lines(struct view view)
{
    struct votes votes = {0};
    for (ptrdiff_t left = 0; left + STRIP_WIDTH < view.width; left += STRIP_WIDTH) {
        int band[MAX_BAND];
        size_t n = 0;
        for (ptrdiff_t y = 0; y < view.height; y++) {
            int contrast = contrast_of(&view, left, y);
            if (contrast <= PAPER_CONTRAST) {
                if (n >= MIN_BAND && n <= MAX_BAND) {
                    vote(band, n, (double)left, &votes);
                }
                n = 0;
            } else if (n++ < MAX_BAND) {
                band[n - 1] = contrast;
            }
        }
    }
    return votes;
}

static bool is_decisive(struct votes votes, struct votes crosswise)
{
    return votes.n_bands >= MIN_BANDS && votes.n_bands > DOMINANCE * crosswise.n_bands &&
           abs(votes.lead) >= MIN_DEVIATIONS * sqrt(votes.n_bands);
}

/* If short lines begin at the left margin, the bands thin out towards the right: their positions
 * are skewed. Such a page is upright even if its letters hang, as they do in some scripts. */
static bool is_ragged_right(struct votes votes)
{
    double mean = votes.x / votes.n_bands;
    double variance = fmax(0, votes.x_squared / votes.n_bands - mean * mean);
    double third_moment = votes.x_cubed / votes.n_bands - 3 * mean * variance - mean * mean * mean;
    return third_moment >= RAGGED_SKEW * variance * sqrt(variance);
}

/* The quarter turns clockwise that make the text upright; 0 in doubt. */
static unsigned count_turns(struct view page)
{
    const struct votes level = read_lines(page);
    const struct votes sideways = read_lines(turned(page));
    if (is_decisive(sideways, level)) {
        return sideways.lead > 0 ? 1 : 3;
    }
    bool is_upside_down = is_decisive(level, sideways) &&
                          -level.lead >= LATIN_LEAD * level.n_bands && !is_ragged_right(level);
    return is_upside_down ? 2 : 0;
}

enum ica_status ica_page_orientation(const struct ica_pixels *picture, unsigned *orientation,
                                     struct ica_error *err)
{
    unsigned n_given = 0;
    while (*orientation > 1 && n_given < 4 && ica_orientation_of_turns(n_given) != *orientation) {
        n_given++;
    }
    bool is_mirrored = n_given == 4;
    if (is_mirrored || !is_mostly_paper(picture)) {
        return ICA_OK;
    }
    struct ica_scratch scratch = {0};
    const struct ica_luma_plane plane = ica_luma_plane_of(picture, SIDE, &scratch);
    if (scratch.failed) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "a page");
    }
    ptrdiff_t width = (ptrdiff_t)plane.width;
    struct view page = {plane.values, width, (ptrdiff_t)plane.height, 1, width};
    for (unsigned i = 0; i < n_given; i++) {
        page = turned(page);
    }
    unsigned n_more = count_turns(page);
    if (n_more > 0) {
        *orientation = ica_orientation_of_turns(n_given + n_more);
    }
    ica_scratch_clear(&scratch);
    return ICA_OK;
}
