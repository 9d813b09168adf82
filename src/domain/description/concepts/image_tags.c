/* SPDX-License-Identifier: Apache-2.0 */
/* The probabilities of all classes below a concept add up to its certainty. A concept that merely
 * contains another one ("landscape" with "forest") is left out where it is hardly more certain. The
 * few concepts that every image is tested for, such as "document", are looked up once for all
 * images. */
#include "domain/description/concepts/image_tags.h"

#include <string.h>

/* These thresholds are heuristics, not fitted to data. */
#define MIN_CERTAINTY  0.35F
#define MIN_OVERLAP    0.8F /* a concept is redundant if a narrower one has this share of it */
#define MAX_CANDIDATES 24
#define MAX_CONCEPTS   4 /* the remaining tags are for traits */

/* Concepts that the image shows, the most certain first. */
struct shown {
    const struct ica_concept *concepts[MAX_CANDIDATES];
    float certainties[MAX_CANDIDATES];
    size_t n;
};

static float certainty_of(const struct ica_concept *concept, const float *probabilities,
                          size_t n_classes)
{
    float sum = 0;
    for (size_t i = 0; i < concept->n_classes && concept->classes[i] < n_classes; i++) {
        sum += probabilities[concept->classes[i]];
    }
    return sum < 1 ? sum : 1;
}

static void insert(struct shown *shown, const struct ica_concept *concept, float certainty)
{
    if (shown->n == MAX_CANDIDATES && certainty <= shown->certainties[shown->n - 1]) {
        return;
    }
    size_t at = shown->n < MAX_CANDIDATES ? shown->n++ : MAX_CANDIDATES - 1;
    for (; at > 0 && shown->certainties[at - 1] < certainty; at--) {
        shown->concepts[at] = shown->concepts[at - 1];
        shown->certainties[at] = shown->certainties[at - 1];
    }
    shown->concepts[at] = concept;
    shown->certainties[at] = certainty;
}

static bool says_nothing_new(const struct shown *shown, size_t i)
{
    for (size_t k = 0; k < shown->n; k++) {
        if (k != i && shown->certainties[k] >= MIN_OVERLAP * shown->certainties[i] &&
            ica_concept_covers(shown->concepts[i], shown->concepts[k])) {
            return true;
        }
    }
    return false;
}

static void add(struct ica_image_tags *tags, const char *name, float certainty)
{
    if (certainty >= MIN_CERTAINTY && tags->n < ICA_MAX_IMAGE_TAGS) {
        tags->items[tags->n++] = (struct ica_image_tag){.name = name, .certainty = certainty};
    }
}

static void add_concepts(struct ica_image_tags *tags, const struct ica_taxonomy *taxonomy,
                         const float *probabilities, size_t n_classes)
{
    struct shown shown = {.n = 0};
    for (size_t i = 0; i < taxonomy->n_concepts; i++) {
        const struct ica_concept *concept = &taxonomy->concepts[i];
        if (concept->level == ICA_CONCEPT_FINE || concept->level == ICA_CONCEPT_BASIC) {
            float certainty = certainty_of(concept, probabilities, n_classes);
            if (certainty >= MIN_CERTAINTY) {
                insert(&shown, concept, certainty);
            }
        }
    }
    for (size_t i = 0; i < shown.n && tags->n < MAX_CONCEPTS; i++) {
        if (!says_nothing_new(&shown, i)) {
            add(tags, shown.concepts[i]->name.singular, shown.certainties[i]);
        }
    }
}

/* Tested for every image, even if a narrower tag implies them. */
enum always { PERSON, DOCUMENT, SCREENSHOT, DRAWING, OUTDOORS, INDOORS, DAY, NIGHT, N_ALWAYS };

static const char *const always_names[] = {
    [PERSON] = "person",   [DOCUMENT] = "document", [SCREENSHOT] = "screenshot",
    [DRAWING] = "drawing", [OUTDOORS] = "outdoors", [INDOORS] = "indoors",
    [DAY] = "day",         [NIGHT] = "night",
};

/* Concepts that the taxonomy lacks stay NULL. */
static void look_up(const struct ica_taxonomy *taxonomy, const struct ica_concept *always[N_ALWAYS])
{
    for (size_t i = 0; i < taxonomy->n_concepts + taxonomy->n_traits; i++) {
        for (size_t k = 0; k < N_ALWAYS; k++) {
            if (strcmp(taxonomy->concepts[i].name.singular, always_names[k]) == 0) {
                always[k] = &taxonomy->concepts[i];
            }
        }
    }
}

/* Add the likelier of two mutually exclusive traits, if together they are certain enough. */
static void add_either(struct ica_image_tags *tags, const float certainties[N_ALWAYS],
                       enum always a, enum always b)
{
    float sum = certainties[a] + certainties[b];
    if (sum >= MIN_CERTAINTY) {
        enum always likelier = certainties[b] > certainties[a] ? b : a;
        add(tags, always_names[likelier], certainties[likelier] / sum);
    }
}

static bool is_listed(const struct ica_image_tags *tags, const char *name)
{
    for (size_t i = 0; i < tags->n; i++) {
        if (strcmp(tags->items[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static void add_always(struct ica_image_tags *tags,
                       const struct ica_concept *const always[N_ALWAYS], const float *probabilities,
                       size_t n_classes)
{
    float certainties[N_ALWAYS] = {0};
    for (size_t k = 0; k < N_ALWAYS; k++) {
        certainties[k] = always[k] ? certainty_of(always[k], probabilities, n_classes) : 0;
    }
    for (size_t k = PERSON; k <= DRAWING; k++) {
        if (!is_listed(tags, always_names[k])) {
            add(tags, always_names[k], certainties[k]);
        }
    }
    add(tags, "photo", 1 - certainties[DOCUMENT] - certainties[SCREENSHOT] - certainties[DRAWING]);
    add_either(tags, certainties, OUTDOORS, INDOORS);
    add_either(tags, certainties, DAY, NIGHT);
}

void ica_image_tags_find(const struct ica_taxonomy *taxonomy, const struct ica_features *features,
                         struct ica_image_tags *out)
{
    const struct ica_concept *always[N_ALWAYS] = {NULL};
    look_up(taxonomy, always);
    for (size_t i = 0; i < features->n; i++) {
        const float *probabilities = features->probabilities + i * features->n_classes;
        out[i] = (struct ica_image_tags){0};
        add_concepts(&out[i], taxonomy, probabilities, features->n_classes);
        add_always(&out[i], always, probabilities, features->n_classes);
    }
}
