/* SPDX-License-Identifier: Apache-2.0 */
/* The layout of data/places/, which tools/places/make_places.py writes. For the gazetteer only. */
#ifndef ICA_DOMAIN_PLACES_PLACE_TABLES_H
#define ICA_DOMAIN_PLACES_PLACE_TABLES_H

#include "domain/places/gazetteer.h"

#define ICA_BANDS_PER_DEGREE  8  /* latitude bands in the index of towns */
#define ICA_PIXELS_PER_DEGREE 64 /* the resolution of the map of countries and regions */

/* Sorted by band from the south, then by longitude. A district only marks its city's extent. */
struct ica_town_row {
    float latitude;
    float longitude;
    uint32_t id;   /* 0: a district */
    uint32_t name; /* offset in ica_place_names; for a district, the row of its city */
    uint16_t area; /* the row of its region, or of its country if it has no region */
    uint16_t size; /* 10 times the square root of the population */
};

/* A place of any kind but a town. Row 0 is the sea. */
struct ica_area_row {
    uint32_t id;
    uint32_t name; /* offset in ica_place_names */
    uint32_t population;
    uint16_t country; /* row of the country; a country refers to itself */
    uint8_t kind;
    bool is_obscure;
    char country_code[4];
};

/* The map is run-length encoded, row by row from the south and from 180° W. */
struct ica_border_run {
    uint16_t first_column;
    uint16_t area; /* the row of the region, or of the country where no region is mapped */
};

/* A polygon of an area. Each degree of latitude has a band of the polygons that touch it, with
 * those of the smallest area first. */
struct ica_outline_row {
    float west;
    float east;
    uint32_t first_point;
    uint16_t n_points;
    uint16_t area;
};

struct ica_outline_point {
    float longitude;
    float latitude;
};

extern const struct ica_town_row ica_town_rows[];
extern const uint32_t ica_town_bands[]; /* where each band starts, and where the last one ends */
extern const struct ica_area_row ica_area_rows[];
extern const struct ica_border_run ica_border_runs[];
extern const uint32_t ica_border_rows[]; /* where each row starts, and where the last one ends */
extern const struct ica_outline_row ica_outline_rows[];
extern const uint32_t ica_outline_bands[]; /* like ica_town_bands */
extern const struct ica_outline_point ica_outline_points[];

/* Each place has its English name, followed by any other names. These start with a tag byte: 1 for
 * Portuguese, 2 for Spanish, 3 for a name that is only searched. */
extern const char ica_place_names[];

/* Sorted by ica_text_fold() of the name, then by falling population. An entry is a place's number
 * times 256 plus the position among its names. Areas are numbered first, then towns. */
extern const uint32_t ica_name_index[];

extern const uint32_t ica_town_rows_bytes, ica_area_rows_bytes, ica_name_index_bytes;

struct ica_place ica_place_of_town(const struct ica_town_row *town, enum ica_language language);
struct ica_place ica_place_of_area(const struct ica_area_row *area, enum ica_language language);

#endif
