/* SPDX-License-Identifier: Apache-2.0 */
/* Counts facets: how many images have each tag, colour, camera and place. */
#include "domain/collection/facets.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/fnv.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/places/photo_place.h"

#define NEAR_DEGREES   (ICA_NEAR_KM / 111.0) /* in latitude; rules out most places cheaply */
#define FIRST_CAPACITY 64                    /* a power of two */

/* The slot that has the text, or the free one where it belongs. */
static struct ica_facet_value *find_slot(const struct ica_facet *facet, const char *text,
                                         size_t length, uint32_t place)
{
    for (size_t at = (size_t)ica_fnv(text, length);; at++) {
        struct ica_facet_value *slot = &facet->values[at & (facet->capacity - 1)];
        if (!slot->text || (slot->place == place && strncmp(slot->text, text, length) == 0 &&
                            !slot->text[length])) {
            return slot;
        }
    }
}

static bool grow(struct ica_facet *facet)
{
    struct ica_facet larger = {.n = facet->n,
                               .capacity = facet->capacity ? 2 * facet->capacity : FIRST_CAPACITY};
    larger.values = calloc(larger.capacity, sizeof *larger.values);
    if (!larger.values) {
        return false;
    }
    for (size_t i = 0; i < facet->capacity; i++) {
        const char *text = facet->values[i].text;
        if (text) {
            *find_slot(&larger, text, strlen(text), facet->values[i].place) = facet->values[i];
        }
    }
    free(facet->values);
    *facet = larger;
    return true;
}

static bool count(struct ica_facet *facet, const char *text, size_t length, uint32_t place,
                  int64_t image)
{
    if (length == 0) {
        return true;
    }
    if (2 * facet->n >= facet->capacity && !grow(facet)) {
        return false;
    }
    struct ica_facet_value *slot = find_slot(facet, text, length, place);
    if (!slot->text) {
        *slot =
            (struct ica_facet_value){.text = strndup(text, length), .place = place, .image = image};
        facet->n += slot->text != NULL;
    }
    slot->n_images++;
    return slot->text != NULL;
}

static void count_place(struct ica_facets *facets, int64_t image,
                        const struct ica_photo_facts *facts)
{
    for (size_t i = 0; i < facets->n_places; i++) {
        struct ica_photo_place *place = &facets->places[i];
        if (fabs(place->latitude - facts->latitude) <= NEAR_DEGREES &&
            ica_photo_distance_km(facts, place->latitude, place->longitude) <= ICA_NEAR_KM) {
            place->n_images++;
            return;
        }
    }
    if (facets->n_places < ICA_MAX_PLACES) {
        facets->places[facets->n_places++] =
            (struct ica_photo_place){facts->latitude, facts->longitude, image, 1};
    }
}

static bool count_named(struct ica_facet *facet, const struct ica_place *place, int64_t image)
{
    return count(facet, place->name, strlen(place->name), place->id, image);
}

bool ica_facets_add(struct ica_facets *facets, int64_t image, const char *tags, uint32_t colours,
                    const struct ica_photo_facts *facts)
{
    bool added = count(&facets->cameras, facts->camera, strlen(facts->camera), 0, image);
    for (const char *at = tags; *at && added; at += strspn(at, ", ")) {
        size_t length = strcspn(at, ",");
        added = count(&facets->tags, at, length, 0, image);
        at += length;
    }
    for (unsigned i = 0; i < ICA_COLOUR_COUNT && added; i++) {
        if (colours >> i & 1) {
            const char *colour = ica_colour_term_text(i);
            added = count(&facets->colours, colour, strlen(colour), 0, image);
        }
    }
    if (facts->has_place) {
        count_place(facets, image, facts);
    }
    struct ica_location location;
    if (added && ica_photo_locate(facts, facets->language, &location)) {
        added = count_named(&facets->towns, &location.town, image) &&
                count_named(&facets->regions, &location.region, image) &&
                count_named(&facets->countries, &location.country, image);
    }
    return added;
}

/* Free slots come last. */
static int compare_values(const void *a, const void *b)
{
    const struct ica_facet_value *x = a;
    const struct ica_facet_value *y = b;
    if (!x->text || !y->text) {
        return !x->text - !y->text;
    }
    if (x->n_images != y->n_images) {
        return x->n_images < y->n_images ? 1 : -1;
    }
    int order = strcmp(x->text, y->text);
    return order ? order : (x->place > y->place) - (x->place < y->place);
}

static int compare_places(const void *a, const void *b)
{
    const struct ica_photo_place *x = a;
    const struct ica_photo_place *y = b;
    if (x->n_images != y->n_images) {
        return x->n_images < y->n_images ? 1 : -1;
    }
    return (x->image > y->image) - (x->image < y->image);
}

static void sort_facet(struct ica_facet *facet)
{
    if (facet->values) {
        qsort(facet->values, facet->capacity, sizeof *facet->values, compare_values);
    }
}

void ica_facets_sort(struct ica_facets *facets)
{
    sort_facet(&facets->tags);
    sort_facet(&facets->colours);
    sort_facet(&facets->cameras);
    sort_facet(&facets->towns);
    sort_facet(&facets->regions);
    sort_facet(&facets->countries);
    qsort(facets->places, facets->n_places, sizeof *facets->places, compare_places);
}

static void clear_facet(struct ica_facet *facet)
{
    for (size_t i = 0; i < facet->capacity; i++) {
        free(facet->values[i].text);
    }
    free(facet->values);
}

void ica_facets_clear(struct ica_facets *facets)
{
    clear_facet(&facets->tags);
    clear_facet(&facets->colours);
    clear_facet(&facets->cameras);
    clear_facet(&facets->towns);
    clear_facet(&facets->regions);
    clear_facet(&facets->countries);
    *facets = (struct ica_facets){0};
}
