/* SPDX-License-Identifier: Apache-2.0 */
/* Parses a position: two angles, each with a sign or a hemisphere's letter, in decimal degrees or
 * with minutes and seconds. */
#include "domain/places/coordinates.h"

#include <math.h>
#include <string.h>

#define DIGITS    "0123456789"
#define SIDES     "NSEWnsew"
#define N_UNITS   3
#define MAX_MARKS 4

struct angle {
    double degrees;
    char side; /* the hemisphere's letter in lower case, or 0 */
};

static bool skip(const char **at, const char *text)
{
    bool is_there = text && strncmp(*at, text, strlen(text)) == 0;
    *at += is_there ? strlen(text) : 0;
    return is_there;
}

static void skip_spaces(const char **at)
{
    while (skip(at, " ") || skip(at, "\t") || skip(at, "\xc2\xa0")) {
    }
}

static bool skip_unit(const char **at, size_t unit)
{
    static const char *const marks[N_UNITS][MAX_MARKS] = {
        {"°", "º"}, {"'", "′", "’"}, {"\"", "″", "”", "''"}};
    bool is_there = false;
    for (size_t i = 0; i < MAX_MARKS && !is_there; i++) {
        is_there = skip(at, marks[unit][i]);
    }
    return is_there;
}

static char read_side(const char **at)
{
    skip_spaces(at);
    return **at && strchr(SIDES, **at) ? (char)(*(*at)++ | ' ') : '\0';
}

/* NAN if there is none. */
static double read_number(const char **at, char decimal_mark)
{
    skip_spaces(at);
    double value = strspn(*at, DIGITS) > 0 ? 0 : NAN;
    double scale = 1;
    for (; strspn(*at, DIGITS) > 0; (*at)++) {
        value = 10 * value + (**at - '0');
    }
    for (*at += **at == decimal_mark && strspn(*at + 1, DIGITS) > 0; strspn(*at, DIGITS) > 0;
         (*at)++) {
        value = 10 * value + (**at - '0');
        scale *= 10;
    }
    return value / scale;
}

static struct angle read_angle(const char **at, char decimal_mark)
{
    struct angle angle = {.side = read_side(at)};
    bool is_negative = !angle.side && (skip(at, "-") || skip(at, "−"));
    bool has_sign = is_negative || (!angle.side && skip(at, "+"));
    angle.degrees = read_number(at, decimal_mark);
    bool has_unit = skip_unit(at, 0);
    for (size_t unit = 1; unit < N_UNITS && has_unit; unit++) {
        const char *rest = *at;
        double part = read_number(&rest, decimal_mark);
        has_unit = part < 60 && skip_unit(&rest, unit);
        angle.degrees += has_unit ? part / (unit == 1 ? 60 : 3600) : 0;
        *at = has_unit ? rest : *at;
    }
    if (!angle.side && !has_sign) {
        angle.side = read_side(at);
    }
    angle.degrees *= is_negative || angle.side == 's' || angle.side == 'w' ? -1 : 1;
    return angle;
}

static bool is_longitude(struct angle angle)
{
    return angle.side == 'e' || angle.side == 'w';
}

static bool parse(const char *at, char decimal_mark, double *latitude, double *longitude)
{
    struct angle first = read_angle(&at, decimal_mark);
    skip_spaces(&at);
    at += *at == ',' || *at == ';';
    struct angle second = read_angle(&at, decimal_mark);
    skip_spaces(&at);
    *latitude = is_longitude(first) ? second.degrees : first.degrees;
    *longitude = is_longitude(first) ? first.degrees : second.degrees;
    return !*at && !first.side == !second.side &&
           (!first.side || is_longitude(first) != is_longitude(second)) && fabs(*latitude) <= 90 &&
           fabs(*longitude) <= 180;
}

/* A comma is a decimal mark only where it cannot separate the angles: "37,10" is two of them. */
bool ica_coordinates_parse(const char *text, double *latitude, double *longitude)
{
    return parse(text, '.', latitude, longitude) || parse(text, ',', latitude, longitude);
}
