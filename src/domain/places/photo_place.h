/* SPDX-License-Identifier: Apache-2.0 */
/* The places of photos: names from a position, and a position from a name. */
#ifndef ICA_DOMAIN_PLACES_PHOTO_PLACE_H
#define ICA_DOMAIN_PLACES_PHOTO_PLACE_H

#include "domain/image/photo_facts.h"
#include "domain/places/gazetteer.h"

/* ---- Place names and filters ---- */

#define ICA_LOCATION_TEXT_SIZE (2 * ICA_PLACE_NAME_SIZE + 1)
#define ICA_MAX_NAMESAKES      256 /* places of one name; the smallest are left out */

/* Like ica_gazetteer_locate(); also false for a photo without a position. */
bool ica_photo_locate(const struct ica_photo_facts *facts, enum ica_language language,
                      struct ica_location *out);

/* "Sintra, Portugal"; "Alaska, United States" without a town; "Singapore"; "" for no place. */
void ica_location_text(const struct ica_location *location, char out[ICA_LOCATION_TEXT_SIZE]);

struct ica_namesakes {
    uint32_t ids[ICA_MAX_NAMESAKES];
    size_t n;
};

struct ica_place_filter {
    struct ica_namesakes place;
    struct ica_namesakes within;
};

/* `text` is an id in decimal or a name, which stands for every place so called.
 * A second one after a comma narrows it down: "Lagos, Portugal". False if there is no such place;
 * the filter then matches nothing. */
bool ica_place_filter_init(struct ica_place_filter *filter, const char *text);

bool ica_place_filter_matches(const struct ica_place_filter *filter, double latitude,
                              double longitude);

/* ---- The position of a named town, district, island or park ---- */

/* A point in the largest such place that `text` names, which is read as by ica_place_filter_init().
 * Returns false if there is none, or if the name is best known as a region or a country. */
bool ica_town_position(const char *text, double *latitude, double *longitude);

#endif
