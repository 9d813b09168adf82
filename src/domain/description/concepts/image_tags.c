/* SPDX-License-Identifier: Apache-2.0 */
/* Derives an image's tags from its class probabilities.
 *
 * The probabilities of all classes below a concept add up to its certainty. A concept that merely
 * contains another one ("landscape" with "forest") is left out where it is hardly more certain. The
 * few concepts that every image is tested for, such as "document", are looked up once for all
 * images. */
#include "domain/description/concepts/image_tags.h"

#include <string.h>

#include "base/top_k.h"
#include "domain/description/thresholds.h"

/* These thresholds are heuristics, not fitted to data. */
#define MIN_CERTAINTY  0.35F
#define MAX_CANDIDATES 24
#define MAX_CONCEPTS   4 /* the remaining tags are for traits */

/* A concept that the image shows. */
struct shown {
    const struct ica_concept *concept;
    float certainty;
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

static int most_certain_first(const void *left, const void *right)
{
    const struct shown *a = left;
    const struct shown *b = right;
    return a->certainty != b->certainty ? (a->certainty > b->certainty ? -1 : 1)
                                        : (a->concept > b->concept) - (a->concept < b->concept);
}

/* Whether a narrower concept has nearly all of its certainty. */
static bool is_redundant(const struct shown all[], size_t n, size_t i)
{
    for (size_t k = 0; k < n; k++) {
        if (k != i && (double)all[k].certainty >= ICA_NEARLY_ALL * (double)all[i].certainty &&
            ica_concept_covers(all[i].concept, all[k].concept)) {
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
    struct shown shown[MAX_CANDIDATES];
    struct ica_top_k top = {shown, 0, MAX_CANDIDATES, sizeof *shown, most_certain_first};
    for (size_t i = 0; i < taxonomy->n_concepts; i++) {
        const struct ica_concept *concept = &taxonomy->concepts[i];
        if (concept->level == ICA_CONCEPT_FINE || concept->level == ICA_CONCEPT_BASIC) {
            float certainty = certainty_of(concept, probabilities, n_classes);
            if (certainty >= MIN_CERTAINTY) {
                ica_top_k_offer(&top, &(struct shown){concept, certainty});
            }
        }
    }
    ica_top_k_sort(&top);
    for (size_t i = 0; i < top.n && tags->n < MAX_CONCEPTS; i++) {
        if (!is_redundant(shown, top.n, i)) {
            add(tags, shown[i].concept->name.singular, shown[i].certainty);
        }
    }
}

/* Tested for every image, even if a narrower tag implies them. */
enum fixed_tag {
    PERSON,
    DOCUMENT,
    SCREENSHOT,
    DRAWING,
    OUTDOORS,
    INDOORS,
    DAY,
    NIGHT,
    N_FIXED_TAGS
};

static const char *const fixed_tag_names[] = {
    [PERSON] = "person",   [DOCUMENT] = "document", [SCREENSHOT] = "screenshot",
    [DRAWING] = "drawing", [OUTDOORS] = "outdoors", [INDOORS] = "indoors",
    [DAY] = "day",         [NIGHT] = "night",
};

/* Concepts that the taxonomy lacks stay NULL. */
static void look_up(const struct ica_taxonomy *taxonomy,
                    const struct ica_concept *fixed_tag[N_FIXED_TAGS])
{
    for (size_t i = 0; i < taxonomy->n_concepts + taxonomy->n_traits; i++) {
        for (size_t k = 0; k < N_FIXED_TAGS; k++) {
            if (strcmp(taxonomy->concepts[i].name.singular, fixed_tag_names[k]) == 0) {
                fixed_tag[k] = &taxonomy->concepts[i];
            }
        }
    }
}

/* Add the likelier of two mutually exclusive traits, if together they are certain enough. */
static void add_either(struct ica_image_tags *tags, const float certainties[N_FIXED_TAGS],
                       enum fixed_tag a, enum fixed_tag b)
{
    float sum = certainties[a] + certainties[b];
    if (sum >= MIN_CERTAINTY) {
        enum fixed_tag likelier = certainties[b] > certainties[a] ? b : a;
        add(tags, fixed_tag_names[likelier], certainties[likelier] / sum);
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

static void add_fixed_tags(struct ica_image_tags *tags,
                           const struct ica_concept *const fixed_tag[N_FIXED_TAGS],
                           const float *probabilities, size_t n_classes)
{
    float certainties[N_FIXED_TAGS] = {0};
    for (size_t k = 0; k < N_FIXED_TAGS; k++) {
        certainties[k] = fixed_tag[k] ? certainty_of(fixed_tag[k], probabilities, n_classes) : 0;
    }
    for (size_t k = PERSON; k <= DRAWING; k++) {
        if (!is_listed(tags, fixed_tag_names[k])) {
            add(tags, fixed_tag_names[k], certainties[k]);
        }
    }
    add(tags, "photo", 1 - certainties[DOCUMENT] - certainties[SCREENSHOT] - certainties[DRAWING]);
    add_either(tags, certainties, OUTDOORS, INDOORS);
    add_either(tags, certainties, DAY, NIGHT);
}

void ica_image_tags_find(const struct ica_taxonomy *taxonomy, const struct ica_features *features,
                         struct ica_image_tags *out)
{
    const struct ica_concept *fixed_tag[N_FIXED_TAGS] = {NULL};
    look_up(taxonomy, fixed_tag);
    for (size_t i = 0; i < features->n; i++) {
        const float *probabilities = features->probabilities + i * features->n_classes;
        out[i] = (struct ica_image_tags){0};
        add_concepts(&out[i], taxonomy, probabilities, features->n_classes);
        add_fixed_tags(&out[i], fixed_tag, probabilities, features->n_classes);
    }
}
