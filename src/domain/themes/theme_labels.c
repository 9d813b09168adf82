/* SPDX-License-Identifier: Apache-2.0 */
/* The constants were chosen on half of Flickr8k and on three blogs (bench/quality.md). */
#include "domain/themes/theme_labels.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "domain/clustering/auto/visual_groups.h"
#include "domain/description/thresholds.h"
#include "domain/themes/contents.h"

/* ---- Theme choice ----
 * Themes are picked greedily from their tree, each time the one that adds most to the entropy of
 * the listing. So a library of dogs gets "Dogs", and one with a few of them "Pets". */

#define MIN_LIMIT       8
#define LIMIT_SCALE     0.8 /* times the root of the library's size: 16 themes for 400 images */
#define MIN_THEME_SHARE 0.4

/* `theme` if it is listed, else its nearest broader theme that is, or ICA_NO_THEME. */
static uint16_t listed_theme(const struct ica_name_tree *tree,
                             const struct ica_theme_choice *choice, uint16_t theme)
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

/* Add to shares[t] the image's evidence for theme t and all themes below it. */
static void add_theme_shares(const struct ica_name_tree *tree, const struct ica_name_scores *image,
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
        add_theme_shares(tree, image, shares);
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
        uint16_t listed = listed_theme(tally->tree, choice, t);
        if (listed != ICA_NO_THEME) {
            sizes[listed] += tally->counts[t];
        }
    }
    for (size_t t = 0; t < tally->tree->n_themes; t++) {
        if (sizes[t] >= ica_min_group_size(tally->n_library)) {
            sum += (double)sizes[t] * (1 + log((double)tally->n_library / (double)sizes[t]));
        }
    }
    return sum;
}

/* Narrow themes come after their broader ones, so going backwards lets them win a tie. */
static uint16_t find_best(const struct tally *tally, struct ica_theme_choice *choice)
{
    size_t sizes[ICA_MAX_THEMES];
    double most = worth(tally, choice, sizes);
    uint16_t best = ICA_NO_THEME;
    for (uint16_t t = (uint16_t)tally->tree->n_themes; t-- > 0;) {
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

/* counts[t] is how many images have t as their narrowest theme. */
static void choose_themes(const struct ica_name_tree *tree, const size_t counts[ICA_MAX_THEMES],
                          size_t n_library, struct ica_theme_choice *choice)
{
    const struct tally tally = {tree, counts, n_library};
    const struct ica_theme_choice given = *choice;
    size_t n_listed = 0;
    for (size_t t = 0; t < tree->n_themes; t++) {
        n_listed += choice->is_listed[t];
    }
    double limit = fmax(MIN_LIMIT, LIMIT_SCALE * sqrt((double)n_library));
    limit = fmin(limit, ICA_MAX_LISTED_GROUPS - 1); /* "Other photos" is listed too */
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
        choice->is_listed[t] = given.is_listed[t] || sizes[t] >= ica_min_group_size(n_library);
    }
}

void ica_theme_labels_list(const struct ica_name_tree *tree, struct ica_theme_label labels[],
                           size_t n, size_t n_library, struct ica_theme_choice *choice)
{
    size_t counts[ICA_MAX_THEMES] = {0};
    for (size_t i = 0; i < n; i++) {
        if (labels[i].theme != ICA_NO_THEME) {
            counts[labels[i].theme]++;
        }
    }
    choose_themes(tree, counts, n_library, choice);
    for (size_t i = 0; i < n; i++) {
        labels[i].theme = listed_theme(tree, choice, labels[i].theme);
    }
}

/* ---- Labels ---- */

#define MAX_NARROWER_NAMES 50 /* "cars" have fewer, "children" and "dogs" more */
bool ica_may_name_group(const struct ica_name_tree *tree, uint16_t index)
{
    const struct ica_name *name = &tree->names[index];
    const struct ica_theme *theme = &tree->themes[name->theme];
    if (theme->synonym == index) {
        return name->is_sayable && theme->broader != ICA_NO_THEME &&
               name->level != ICA_CONCEPT_VAGUE;
    }
    return name->is_sayable && index < tree->n_everyday &&
           (name->level == ICA_CONCEPT_FINE || name->level == ICA_CONCEPT_BASIC);
}

bool ica_theme_label_is_plausible(const struct ica_name_tree *tree,
                                  struct ica_theme_label theme_label,
                                  const struct ica_name_scores *scores, struct ica_support *support)
{
    double amount = 0;
    if (theme_label.name != ICA_NO_NAME) {
        ica_support_of_image(support, tree, scores);
        amount = (double)support->of[theme_label.name];
    } else if (theme_label.theme != ICA_NO_THEME) {
        double themes[ICA_MAX_THEMES] = {0};
        add_theme_shares(tree, scores, themes);
        amount = themes[theme_label.theme];
    }
    return amount >= ICA_PLAUSIBLE_FIT * (double)ica_best_share(scores);
}

bool ica_theme_label_is_broad(const struct ica_name_tree *tree, struct ica_theme_label label)
{
    return label.name == ICA_NO_NAME || tree->names[label.name].level > ICA_CONCEPT_BASIC ||
           tree->names[label.name].size > MAX_NARROWER_NAMES;
}

size_t ica_theme_label_count(const struct ica_name_tree *tree)
{
    return tree->n_names + tree->n_themes + 1;
}

size_t ica_theme_label_number(const struct ica_name_tree *tree, struct ica_theme_label theme_label)
{
    if (theme_label.name != ICA_NO_NAME) {
        return theme_label.name;
    }
    return tree->n_names + (theme_label.theme == ICA_NO_THEME ? tree->n_themes : theme_label.theme);
}

void ica_theme_write(const struct ica_name_tree *tree, uint16_t theme, enum ica_language language,
                     char text[ICA_MAX_THEME])
{
    (void)snprintf(text, ICA_MAX_THEME, "%s",
                   theme == ICA_NO_THEME ? ica_other_theme(language)
                                         : tree->themes[theme].names[language]);
    ica_text_capitalise(text);
}

void ica_theme_label_write(const struct ica_name_tree *tree, struct ica_theme_label theme_label,
                           bool is_alone, enum ica_language language,
                           char text[ICA_MAX_DESCRIPTION])
{
    const char *first = tree->wordings[language].other;
    const char *second = "";
    if (theme_label.name != ICA_NO_NAME) {
        first = tree->names[theme_label.name].nouns[language].plural;
        second = tree->names[theme_label.name].phrases[language];
    } else if (theme_label.theme != ICA_NO_THEME) {
        first = is_alone ? "" : tree->wordings[language].more;
        second = tree->themes[theme_label.theme].names[language];
    }
    (void)snprintf(text, ICA_MAX_DESCRIPTION, "%s%s%s", first, *first && *second ? " " : "",
                   second);
}

void ica_theme_label_key(const struct ica_name_tree *tree, struct ica_theme_label label,
                         char key[ICA_MAX_LABEL_KEY])
{
    const struct ica_name *name = label.name == ICA_NO_NAME ? NULL : &tree->names[label.name];
    (void)snprintf(key, ICA_MAX_LABEL_KEY, "%s/%s/%s",
                   label.theme == ICA_NO_THEME ? ""
                                               : tree->themes[label.theme].names[ICA_LANGUAGE_EN],
                   name ? name->nouns[ICA_LANGUAGE_EN].singular : "",
                   name ? name->phrases[ICA_LANGUAGE_EN] : "");
}

bool ica_theme_label_of_key(const struct ica_name_tree *tree, const char *key,
                            struct ica_theme_label *out)
{
    char theme[ICA_MAX_LABEL_KEY];
    (void)snprintf(theme, sizeof theme, "%s", key);
    char *noun = strchr(theme, '/');
    char *phrase = strrchr(theme, '/');
    if (!noun || noun == phrase) {
        return false;
    }
    *noun++ = *phrase++ = '\0';
    *out = (struct ica_theme_label){.theme = ica_theme_find(tree, theme),
                                    .name = ica_name_find(tree, noun, phrase)};
    return (!*theme || out->theme != ICA_NO_THEME) && (!*noun || out->name != ICA_NO_NAME);
}

static bool is_written(const struct ica_name_tree *tree, struct ica_theme_label theme_label,
                       bool is_alone, enum ica_language language, const char *wanted)
{
    char text[ICA_MAX_DESCRIPTION];
    ica_theme_label_write(tree, theme_label, is_alone, language, text);
    return strcmp(text, wanted) == 0;
}

bool ica_theme_label_find(const struct ica_name_tree *tree, const char *text, const char *theme,
                          enum ica_language language, struct ica_theme_label *out)
{
    *out = (struct ica_theme_label){.theme = ICA_NO_THEME, .name = ICA_NO_NAME};
    for (uint16_t t = 0; t < tree->n_themes; t++) {
        char heading[ICA_MAX_THEME];
        ica_theme_write(tree, t, language, heading);
        out->theme = strcmp(heading, theme) == 0 ? t : out->theme;
    }
    if (is_written(tree, *out, false, language, text) ||
        is_written(tree, *out, true, language, text)) {
        return true;
    }
    /* Of names that read alike, the one in this theme is meant: "margaritas" are flowers or drinks.
     * An untranslated name reads like its broader one, which is preferred. */
    struct ica_theme_choice own = {0};
    if (out->theme != ICA_NO_THEME) {
        own.is_listed[out->theme] = true;
    }
    size_t lowest = SIZE_MAX;
    for (uint16_t i = 0; i < tree->n_names; i++) {
        const struct ica_name *name = &tree->names[i];
        size_t rank =
            name->n_broader +
            (listed_theme(tree, &own, name->theme) == out->theme ? 0U : ICA_MAX_BROADER_NAMES);
        if (name->is_sayable && rank < lowest && name->nouns[language].plural[0] == text[0] &&
            is_written(tree, (struct ica_theme_label){.theme = out->theme, .name = i}, false,
                       language, text)) {
            out->name = i;
            lowest = rank;
        }
    }
    return out->name != ICA_NO_NAME;
}
