/* SPDX-License-Identifier: Apache-2.0 */
/* How users want their images grouped: the same options on the command line and in a request. */
#ifndef ICA_APPLICATION_RUNS_GROUPING_OPTIONS_H
#define ICA_APPLICATION_RUNS_GROUPING_OPTIONS_H

#include "base/option.h"
#include "domain/clustering/clustering_options.h"
#include "domain/description/description.h"
#include "domain/description/words/language.h"
#include "domain/reason.h"

/* The values of the option `describer`, beside the names of the engine's describers: */
#define ICA_CONCEPTS_DESCRIBER  "concepts"
#define ICA_CASCADE_DESCRIBER   "cascade"
#define ICA_ZERO_SHOT_DESCRIBER "zero-shot"
#define ICA_NO_DESCRIBER        "none" /* leave the groups without a text */
/* zero-shot if the model has a text encoder, else cascade if SigLIP is installed, else concepts */
#define ICA_AUTO_DESCRIBER "auto"

/* How many images SigLIP embeds, if it is installed. */
enum ica_effort {
    ICA_EFFORT_AUTO, /* ample; quick if the describer needs no pixels, normal if it may time out */
    ICA_EFFORT_QUICK,
    ICA_EFFORT_NORMAL,
    ICA_EFFORT_BEST,
    ICA_EFFORT_AMPLE, /* not a value of the option */
};

#define ICA_NORMAL_BUDGET 640 /* images per run */
#define ICA_AMPLE_BUDGET  10000

static inline size_t ica_effort_budget(enum ica_effort effort)
{
    return effort == ICA_EFFORT_BEST    ? SIZE_MAX
           : effort == ICA_EFFORT_AMPLE ? ICA_AMPLE_BUDGET
                                        : ICA_NORMAL_BUDGET;
}

#define ICA_MAX_OWN_WORDS 200 /* bytes with the final 0 */

enum ica_themes { ICA_THEMES_AUTO, ICA_THEMES_ON, ICA_THEMES_OFF };

/* Can be the first member of a larger options struct; the option table's offsets then apply to that
 * too. */
struct ica_grouping_options {
    struct ica_clustering_options clustering;
    const char *describer; /* an engine describer's name, or a special name above; borrowed */
    enum ica_effort effort;
    enum ica_themes themes;
    char by[ICA_MAX_OWN_WORDS];     /* a list of aspects, or the user's own words */
    char subject[ICA_MAX_NAME];     /* what all images show, or "" */
    char into[ICA_MAX_OPTION_LIST]; /* a list of the user's own categories */
    const char *vocabulary;         /* a list of preferred names; borrowed, may be NULL */
    /* A collection's settings, if they have a vocabulary, which then counts instead; borrowed. */
    const char *stored_settings;
    enum ica_language language; /* for the descriptions and the explanation of the grouping */
    int name_is_text;           /* bool: documents call a group by its text, not its number */
    unsigned given; /* bit i: the user set option i, and is warned if it has no effect */
};

#define ICA_VOCABULARY_OPTION "vocabulary"

/* The codes of enum ica_language. */
extern const struct ica_choice ica_languages[];

/* Row `i` of the options, those of clustering first; offsets are in struct ica_grouping_options. */
const struct ica_option *ica_grouping_option_at(size_t i);
size_t ica_n_grouping_options(void);

/* Whether the groups are the user's own categories, or the values of an aspect such as colour. */
bool ica_grouping_has_categories(const struct ica_grouping_options *grouping);

/* What decides the groups, unless examples or the user do. It borrows from `grouping`. */
struct ica_basis ica_grouping_basis(const struct ica_grouping_options *grouping);

/* Whether `by` is no list of aspects, so that a captioning server must choose the categories. */
bool ica_grouping_has_own_words(const struct ica_grouping_options *grouping);

/* Whether `person` is among the aspects. */
bool ica_grouping_is_by_person(const struct ica_grouping_options *grouping);

struct ica_grouping_options ica_grouping_options_default(void);

#endif
