/* SPDX-License-Identifier: Apache-2.0 */
/* Themes are picked greedily from their tree, each time the one that adds most to the entropy of
 * the listing. So a library of dogs gets "Dogs", and one with a few of them "Pets". */
#include "domain/themes/theme_choice.h"

#include <math.h>

#define MIN_GROUP_SIZE 3
/* The minimum grows by this times the square root of the library's size: 6 images of 400, 16 of
 * 8,000. */
#define GROUP_SIZE_SCALE 0.14
#define MIN_LIMIT        8
#define MAX_LIMIT        29  /* themes, not counting "Other photos" */
#define LIMIT_SCALE      0.8 /* times the root of the library's size: 16 themes for 400 images */
#define NARROW_BONUS     0.5 /* nats per image and level: a concrete heading says more */
#define MIN_THEME_SHARE  0.45

size_t ica_least_group_size(size_t n_images)
{
    return MIN_GROUP_SIZE + (size_t)round(GROUP_SIZE_SCALE * sqrt((double)n_images));
}

uint16_t ica_listed_theme(const struct ica_name_tree *tree, const struct ica_theme_choice *choice,
                          uint16_t theme)
{
    while (theme != ICA_NO_THEME && !choice->is_listed[theme]) {
        theme = tree->themes[theme].broader;
    }
    return theme;
}

static int depth(const struct ica_name_tree *tree, size_t theme)
{
    int n = 0;
    for (; tree->themes[theme].broader != ICA_NO_THEME; theme = tree->themes[theme].broader) {
        n++;
    }
    return n;
}

void ica_theme_shares_add(const struct ica_name_tree *tree, const struct ica_name_scores *image,
                          double shares[ICA_MAX_THEMES])
{
    for (size_t k = 0; k < image->n; k++) {
        for (uint16_t theme = tree->names[image->names[k]].theme; theme != ICA_NO_THEME;
             theme = tree->themes[theme].broader) {
            shares[theme] += (double)image->shares[k];
        }
    }
}

uint16_t ica_theme_of_images(const struct ica_name_tree *tree,
                             const struct ica_name_scores scores[], const size_t rows[], size_t n)
{
    double shares[ICA_MAX_THEMES] = {0};
    double people = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_name_scores *image = &scores[rows[i]];
        ica_theme_shares_add(tree, image, shares);
        for (size_t k = 0; k < image->n; k++) {
            people += tree->names[image->names[k]].is_person ? (double)image->shares[k] : 0;
        }
    }
    uint16_t best = people > MIN_THEME_SHARE * (double)n ? ICA_PEOPLE_THEME : ICA_NO_THEME;
    double highest = 0;
    for (uint16_t t = 0; t < tree->n_themes; t++) {
        double share = shares[t] / (double)n;
        if (share > MIN_THEME_SHARE && depth(tree, t) + share > highest) {
            best = t;
            highest = depth(tree, t) + share;
        }
    }
    return best;
}

struct tally {
    const struct ica_name_tree *tree;
    const size_t *counts;
    size_t n_library;
};

/* The information in the listing, in nats, with one more for each image that it covers. Themes that
 * are too small count for nothing; `sizes` gets the number of images of each. */
static double worth(const struct tally *tally, const struct ica_theme_choice *choice,
                    size_t sizes[ICA_MAX_THEMES])
{
    double sum = 0;
    for (uint16_t t = 0; t < tally->tree->n_themes; t++) {
        sizes[t] = 0;
        uint16_t listed = ica_listed_theme(tally->tree, choice, t);
        if (listed != ICA_NO_THEME) {
            sizes[listed] += tally->counts[t];
        }
    }
    for (size_t t = 0; t < tally->tree->n_themes; t++) {
        if (sizes[t] >= ica_least_group_size(tally->n_library)) {
            sum += (double)sizes[t] * (1 + log((double)tally->n_library / (double)sizes[t]) +
                                       NARROW_BONUS * depth(tally->tree, t));
        }
    }
    return sum;
}

static uint16_t find_best(const struct tally *tally, struct ica_theme_choice *choice)
{
    size_t sizes[ICA_MAX_THEMES];
    double most = worth(tally, choice, sizes);
    uint16_t best = ICA_NO_THEME;
    for (uint16_t t = 0; t < tally->tree->n_themes; t++) {
        if (!choice->is_listed[t]) {
            choice->is_listed[t] = true;
            double after = worth(tally, choice, sizes);
            choice->is_listed[t] = false;
            if (after > most) {
                best = t;
                most = after;
            }
        }
    }
    return best;
}

void ica_themes_choose(const struct ica_name_tree *tree, const size_t counts[ICA_MAX_THEMES],
                       size_t n_library, struct ica_theme_choice *choice)
{
    const struct tally tally = {tree, counts, n_library};
    const struct ica_theme_choice given = *choice;
    size_t n_listed = 0;
    for (size_t t = 0; t < tree->n_themes; t++) {
        n_listed += choice->is_listed[t];
    }
    double limit = fmin(MAX_LIMIT, fmax(MIN_LIMIT, LIMIT_SCALE * sqrt((double)n_library)));
    for (; n_listed < (size_t)limit; n_listed++) {
        uint16_t best = find_best(&tally, choice);
        if (best == ICA_NO_THEME) {
            break;
        }
        choice->is_listed[best] = true;
    }
    /* A theme can have lost its images to narrower ones that were listed after it. */
    size_t sizes[ICA_MAX_THEMES];
    (void)worth(&tally, choice, sizes);
    for (size_t t = 0; t < tree->n_themes; t++) {
        choice->is_listed[t] = given.is_listed[t] || sizes[t] >= ica_least_group_size(n_library);
    }
}
