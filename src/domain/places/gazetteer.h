/* SPDX-License-Identifier: Apache-2.0 */
/* Offline place names: the places at a position, and places by name.
 *
 * The tables (data/places/) are compiled into the program, so nothing is opened or freed, every
 * function is thread-safe, and all strings are static. Positions are in degrees (WGS 84). */
#ifndef ICA_DOMAIN_PLACES_GAZETTEER_H
#define ICA_DOMAIN_PLACES_GAZETTEER_H

#include <stddef.h>
#include <stdint.h>

#include "domain/description/words/language.h"

#define ICA_PLACE_NAME_SIZE 96 /* bytes of the longest name, with the final 0 */
#define ICA_MAX_PLACES_AT   20 /* the most places that contain one position */

enum ica_place_kind {
    ICA_PLACE_TOWN,   /* from villages to cities; a city includes its districts */
    ICA_PLACE_REGION, /* a first-level division: state, province, district */
    ICA_PLACE_COUNTRY,
    /* These have outlines, which may overlap each other and cross borders. */
    ICA_PLACE_DISTRICT,    /* a part of a city, or a suburb */
    ICA_PLACE_DESTINATION, /* an island, park or sight that a trip may be named after */
    ICA_PLACE_LANDSCAPE,   /* a mountain range, desert, lake, archipelago or very large island */
};

struct ica_place {
    uint32_t id; /* unique; GeoNames ids up to 10^9; 0: no place, and the strings are "" */
    enum ica_place_kind kind;
    const char *name;         /* in the requested language: "Lisbon", "Lisboa" */
    const char *country_code; /* ISO 3166-1 alpha-2: "PT"; "" for some remote outlines */
    uint32_t population;      /* approximate; for ranking; 0 for destinations and landscapes */
    bool is_obscure;          /* the name says little without the country: "Northern" */
};

/* Far from any town there is only a region and a country. Some small countries have no regions. */
struct ica_location {
    struct ica_place town;
    struct ica_place region;
    struct ica_place country;
    struct ica_place destination;    /* the smallest one here, if any */
    uint32_t ids[ICA_MAX_PLACES_AT]; /* every place here, the country first; 0 is unused */
};

/* Reverse geocoding. False on the open sea and for an invalid position; `out` then holds no
 * places. */
bool ica_gazetteer_locate(double latitude, double longitude, enum ica_language language,
                          struct ica_location *out);

/* True if `id` is not 0 and is among `ids`. */
bool ica_place_ids_include(const uint32_t ids[ICA_MAX_PLACES_AT], uint32_t id);

/* True if `id` is one of the places at `location`. */
bool ica_location_is_in(const struct ica_location *location, uint32_t id);

/* True if ica_gazetteer_locate() gives the place `id` for this position. */
bool ica_gazetteer_contains(uint32_t id, double latitude, double longitude);

/* The places called `name` in English, Portuguese, Spanish or locally, ignoring case, accents and
 * punctuation. Writes the `max` most populous ones, in that order, and returns how many it wrote.
 * Many ordinary words are also towns ("Nice", "Beach"). */
size_t ica_gazetteer_find(const char *name, enum ica_language language, struct ica_place out[],
                          size_t max);

/* The place with this id. False if there is none. Scans the table, so keep it out of loops. */
bool ica_gazetteer_place(uint32_t id, enum ica_language language, struct ica_place *out);

#endif
