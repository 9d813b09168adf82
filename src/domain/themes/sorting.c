/* SPDX-License-Identifier: Apache-2.0 */
/* Names are elected, as by a single transferable vote. Each image ranks the names that are true of
 * it, narrow ones first, and goes to the first that is still open. Names with too few votes are
 * closed one by one, so "dogs in a pool" gives way to "dogs in the water". The themes are then
 * chosen to list these groups and the images that remain. An image's theme and name are its shelf.
 *
 * The constants were chosen on half of Flickr8k and on three blogs (bench/quality.md). */
#include "domain/themes/sorting.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "base/top_k.h"
#include "domain/themes/contents.h"

#define MAX_CHOICES 8
/* The support that a name needs; see least_support(). */
#define MIN_SUPPORT            0.1
#define MIN_ESTIMATE_SUPPORT   0.28
#define MIN_DOUBTFUL_SUPPORT   0.36
#define MIN_PARTICULAR_SUPPORT 0.4
#define BREADTH_SUPPORT        0.04
#define AMPLE_SUPPORT          0.55
#define MIN_SUBJECT_SUPPORT    0.5 /* "children on the beach" must show children */
#define MIN_THEME_SUPPORT      0.2
#define PLAUSIBLE_FIT          0.1 /* support relative to that of the image's best name */
/* A vote weighs as much as its support, so a few clear images make a group as well as many faint
 * ones. Weights are integers, so that their sums are the same in any order. */
#define FULL_VOTE    1000
#define TYPICAL_VOTE 250
#define MAX_VOTE     450

struct choice {
    uint16_t name;
    uint16_t vote;
    float worth;
};

struct ballot {
    struct choice choices[MAX_CHOICES]; /* the best first */
    size_t n;
};

struct candidate {
    bool is_closed;
    const struct ica_shelf *given; /* the library's existing shelf with this name, or NULL */
    size_t votes;
};

struct sorter {
    const struct ica_sorting *in;
    struct ica_shelf *out;
    size_t n_library;
    struct ballot *ballots;       /* per image */
    struct candidate *candidates; /* per name */
};

/* Nobody would make a group of "ingredients" or "hoofed animals". A broad name is allowed only if
 * it is also a theme below another: "drinks". */
static bool may_name_group(const struct ica_name_tree *tree, uint16_t index)
{
    const struct ica_name *name = &tree->names[index];
    const struct ica_theme *theme = &tree->themes[name->theme];
    if (theme->synonym == index) {
        return name->is_sayable && theme->broader != ICA_NO_THEME;
    }
    return name->is_sayable &&
           (name->level == ICA_CONCEPT_FINE || name->level == ICA_CONCEPT_BASIC);
}

/* A very particular name ("salt flats") attracts its lookalikes. Estimated embeddings recognise
 * settings well, subjects less well, and actions or small things poorly. A broad name collects
 * stray evidence from all the names below it, and so needs more. */
static double least_support(const struct ica_name *name, bool is_estimate)
{
    double least = MIN_SUPPORT;
    if (name->is_variety || (name->level == ICA_CONCEPT_FINE && name->size == 1)) {
        least = MIN_PARTICULAR_SUPPORT;
    } else if (is_estimate && !name->is_obvious) {
        least = name->subject == ICA_NO_NAME ? MIN_ESTIMATE_SUPPORT : MIN_DOUBTFUL_SUPPORT;
    }
    return fmin(AMPLE_SUPPORT, least + BREADTH_SUPPORT * (sqrt(name->size) - 1));
}

static int best_first(const void *left, const void *right)
{
    const struct choice *a = left;
    const struct choice *b = right;
    return a->worth != b->worth ? (a->worth > b->worth ? -1 : 1) : (int)a->name - (int)b->name;
}

static void fill_ballot(const struct sorter *sorter, size_t row, struct ica_support *support)
{
    const struct ica_sorting *in = sorter->in;
    const struct ica_name_scores *scores = &in->scores[row];
    struct ballot *ballot = &sorter->ballots[row];
    struct ica_top_k top = {ballot->choices, 0, MAX_CHOICES, sizeof(struct choice), best_first};
    double themes[ICA_MAX_THEMES] = {0};
    ica_theme_shares_add(in->tree, scores, themes);
    ica_support_of_image(support, in->tree, scores);
    for (size_t i = 0; i < support->n; i++) {
        uint16_t index = support->names[i];
        const struct ica_name *name = &in->tree->names[index];
        bool is_true = (double)support->of[index] >= least_support(name, scores->is_estimate) &&
                       themes[name->theme] >= MIN_THEME_SUPPORT &&
                       (name->subject == ICA_NO_NAME ||
                        (double)support->of[name->subject] >= MIN_SUBJECT_SUPPORT);
        if (is_true && may_name_group(in->tree, index)) {
            const struct choice choice = {index,
                                          (uint16_t)fminf(FULL_VOTE * support->of[index], MAX_VOTE),
                                          support->of[index] / sqrtf(name->size)};
            ica_top_k_offer(&top, &choice);
        }
    }
    ica_top_k_sort(&top);
    ballot->n = top.n;
}

/* File the image under the first open name on its ballot. */
static void vote(const struct sorter *sorter, size_t row)
{
    const struct ballot *ballot = &sorter->ballots[row];
    sorter->out[row].name = ICA_NO_NAME;
    for (size_t k = 0; k < ballot->n; k++) {
        struct candidate *candidate = &sorter->candidates[ballot->choices[k].name];
        if (!candidate->is_closed) {
            sorter->out[row].name = ballot->choices[k].name;
            candidate->votes += ballot->choices[k].vote;
            return;
        }
    }
}

/* The next name to close, or ICA_NO_NAME if all have enough votes. Narrow names go before broad
 * ones, which may still get enough from them. */
static uint16_t find_loser(const struct sorter *sorter)
{
    const struct ica_name_tree *tree = sorter->in->tree;
    size_t least = TYPICAL_VOTE * ica_least_group_size(sorter->n_library);
    uint16_t loser = ICA_NO_NAME;
    size_t lowest = SIZE_MAX;
    for (uint16_t i = 0; i < tree->n_names; i++) {
        const struct candidate *candidate = &sorter->candidates[i];
        size_t rank = tree->names[i].size * least + candidate->votes;
        if (!candidate->is_closed && !candidate->given && candidate->votes > 0 &&
            candidate->votes < least && rank < lowest) {
            loser = i;
            lowest = rank;
        }
    }
    return loser;
}

static void elect_names(const struct sorter *sorter, struct ica_support *support)
{
    for (size_t row = 0; row < sorter->in->n; row++) {
        fill_ballot(sorter, row, support);
        vote(sorter, row);
    }
    for (uint16_t loser; (loser = find_loser(sorter)) != ICA_NO_NAME;) {
        sorter->candidates[loser].is_closed = true;
        for (size_t row = 0; row < sorter->in->n; row++) {
            if (sorter->out[row].name == loser) {
                vote(sorter, row);
            }
        }
    }
}

/* Whether a group of that name would be the whole theme again. */
static bool repeats_theme(const struct ica_name_tree *tree, struct ica_shelf shelf)
{
    const struct ica_name *name = &tree->names[shelf.name];
    const struct ica_theme *theme = &tree->themes[shelf.theme];
    return (theme->synonym != ICA_NO_NAME &&
            ica_name_implies(&tree->names[theme->synonym], shelf.name)) ||
           (name->subject == ICA_NO_NAME && strcmp(name->nouns[0].plural, theme->names[0]) == 0);
}

/* `themes` starts with those that the library has. */
static void assign_themes(const struct sorter *sorter, struct ica_theme_choice *themes)
{
    const struct ica_sorting *in = sorter->in;
    size_t counts[ICA_MAX_THEMES] = {0};
    for (size_t row = 0; row < in->n; row++) {
        struct ica_shelf *shelf = &sorter->out[row];
        if (shelf->name == ICA_NO_NAME) {
            shelf->theme = ica_theme_of_images(in->tree, in->scores, &row, 1);
        } else {
            const struct ica_shelf *given = sorter->candidates[shelf->name].given;
            shelf->theme = given ? given->theme : in->tree->names[shelf->name].theme;
        }
        if (shelf->theme != ICA_NO_THEME) {
            counts[shelf->theme]++;
        }
    }
    ica_themes_choose(in->tree, counts, sorter->n_library, themes);
    for (size_t row = 0; row < in->n; row++) {
        struct ica_shelf *shelf = &sorter->out[row];
        shelf->theme = ica_listed_theme(in->tree, themes, shelf->theme);
        if (shelf->name != ICA_NO_NAME &&
            (shelf->theme == ICA_NO_THEME || repeats_theme(in->tree, *shelf))) {
            shelf->name = ICA_NO_NAME;
        }
    }
}

static void sort(const struct sorter *sorter, struct ica_support *support)
{
    struct ica_theme_choice themes = {0};
    for (size_t i = 0; i < sorter->in->n_shelves; i++) {
        const struct ica_shelf *shelf = &sorter->in->shelves[i];
        uint16_t name = shelf->name;
        if (shelf->theme != ICA_NO_THEME) {
            themes.is_listed[shelf->theme] = true;
            /* The rest of a theme holds the images that voted for its synonym. */
            name = name == ICA_NO_NAME ? sorter->in->tree->themes[shelf->theme].synonym : name;
        }
        if (name != ICA_NO_NAME) {
            sorter->candidates[name].given = shelf;
        }
    }
    elect_names(sorter, support);
    assign_themes(sorter, &themes);
}

enum ica_status ica_sort_by_names(const struct ica_sorting *sorting, struct ica_shelf out[],
                                  struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct ica_support support = ica_support_new(sorting->tree, &scratch);
    const struct sorter sorter = {
        .in = sorting,
        .out = out,
        .n_library = sorting->n_library > sorting->n ? sorting->n_library : sorting->n,
        .ballots = ica_scratch_array(&scratch, sorting->n, sizeof *sorter.ballots),
        .candidates =
            ica_scratch_array(&scratch, sorting->tree->n_names, sizeof *sorter.candidates),
    };
    enum ica_status status = scratch.failed ? ica_error_nomem(err, "the themes") : ICA_OK;
    if (!scratch.failed) {
        sort(&sorter, &support);
    }
    ica_scratch_clear(&scratch);
    return status;
}

bool ica_shelf_is_plausible(const struct ica_name_tree *tree, struct ica_shelf shelf,
                            const struct ica_name_scores *scores, struct ica_support *support)
{
    double amount = 0;
    if (shelf.name != ICA_NO_NAME) {
        ica_support_of_image(support, tree, scores);
        amount = (double)support->of[shelf.name];
    } else if (shelf.theme != ICA_NO_THEME) {
        double themes[ICA_MAX_THEMES] = {0};
        ica_theme_shares_add(tree, scores, themes);
        amount = themes[shelf.theme];
    }
    return amount >= PLAUSIBLE_FIT * (double)ica_best_share(scores);
}

size_t ica_shelf_count(const struct ica_name_tree *tree)
{
    return tree->n_names + tree->n_themes + 1;
}

size_t ica_shelf_number(const struct ica_name_tree *tree, struct ica_shelf shelf)
{
    if (shelf.name != ICA_NO_NAME) {
        return shelf.name;
    }
    return tree->n_names + (shelf.theme == ICA_NO_THEME ? tree->n_themes : shelf.theme);
}

void ica_theme_write(const struct ica_name_tree *tree, uint16_t theme, enum ica_language language,
                     char text[ICA_MAX_THEME])
{
    (void)snprintf(text, ICA_MAX_THEME, "%s",
                   theme == ICA_NO_THEME ? ica_other_theme(language)
                                         : tree->themes[theme].names[language]);
    ica_text_capitalise(text);
}

void ica_shelf_write(const struct ica_name_tree *tree, struct ica_shelf shelf, bool is_alone,
                     enum ica_language language, char text[ICA_MAX_DESCRIPTION])
{
    const char *first = tree->wordings[language].other;
    const char *second = "";
    if (shelf.name != ICA_NO_NAME) {
        first = tree->names[shelf.name].nouns[language].plural;
        second = tree->names[shelf.name].phrases[language];
    } else if (shelf.theme != ICA_NO_THEME) {
        first = is_alone ? "" : tree->wordings[language].more;
        second = tree->themes[shelf.theme].names[language];
    }
    (void)snprintf(text, ICA_MAX_DESCRIPTION, "%s%s%s", first, *first && *second ? " " : "",
                   second);
}

static bool is_written(const struct ica_name_tree *tree, struct ica_shelf shelf, bool is_alone,
                       enum ica_language language, const char *wanted)
{
    char text[ICA_MAX_DESCRIPTION];
    ica_shelf_write(tree, shelf, is_alone, language, text);
    return strcmp(text, wanted) == 0;
}

bool ica_shelf_find(const struct ica_name_tree *tree, const char *text, const char *theme,
                    enum ica_language language, struct ica_shelf *out)
{
    *out = (struct ica_shelf){ICA_NO_THEME, ICA_NO_NAME};
    for (uint16_t t = 0; t < tree->n_themes; t++) {
        char heading[ICA_MAX_THEME];
        ica_theme_write(tree, t, language, heading);
        out->theme = strcmp(heading, theme) == 0 ? t : out->theme;
    }
    if (is_written(tree, *out, false, language, text) ||
        is_written(tree, *out, true, language, text)) {
        return true;
    }
    size_t fewest = SIZE_MAX; /* an untranslated name reads like its broader one, which is meant */
    for (uint16_t i = 0; i < tree->n_names && out->theme != ICA_NO_THEME; i++) {
        const struct ica_name *name = &tree->names[i];
        if (name->is_sayable && name->n_broader < fewest &&
            name->nouns[language].plural[0] == text[0] &&
            is_written(tree, (struct ica_shelf){out->theme, i}, false, language, text)) {
            out->name = i;
            fewest = name->n_broader;
        }
    }
    return out->name != ICA_NO_NAME;
}
