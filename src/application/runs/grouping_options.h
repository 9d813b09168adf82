/* SPDX-License-Identifier: Apache-2.0 */
/* How users want their images grouped: the same options on the command line and in a request. */
#ifndef ICA_APPLICATION_RUNS_GROUPING_OPTIONS_H
#define ICA_APPLICATION_RUNS_GROUPING_OPTIONS_H

#include "base/option.h"
#include "domain/clustering/clustering_options.h"
#include "domain/description/words/language.h"

/* As a describer's name: */
#define ICA_NO_DESCRIBER   "none" /* leave the groups without a text */
#define ICA_AUTO_DESCRIBER "auto" /* the model's own words where it reads any, else the first */

/* How many images SigLIP embeds, if it is installed. */
enum ica_effort {
    ICA_EFFORT_AUTO, /* normal if the describer looks at pictures, else quick */
    ICA_EFFORT_QUICK,
    ICA_EFFORT_NORMAL,
    ICA_EFFORT_BEST,
};

enum ica_themes { ICA_THEMES_AUTO, ICA_THEMES_ON, ICA_THEMES_OFF };

/* Begins a struct that holds further options, so that the rows below set its members too. */
struct ica_grouping_options {
    struct ica_clustering_options clustering;
    const char *describer; /* name of one of the engine's, or one of the above; borrowed */
    enum ica_effort effort;
    enum ica_themes themes;
    char by[ICA_MAX_OPTION_NAME];   /* a list of aspects */
    char into[ICA_MAX_OPTION_LIST]; /* a list of the user's own categories */
    enum ica_language language;     /* of the descriptions and the reason */
    int name_is_text;               /* bool: documents call a group by its text, not its number */
    unsigned given; /* bit i: the user gave option i, and wants to know if in vain */
};

/* The codes of enum ica_language. */
extern const struct ica_choice ica_languages[];

/* Row `i` of the options, those of clustering first; offsets are in struct ica_grouping_options. */
const struct ica_option *ica_grouping_option_at(size_t i);
size_t ica_n_grouping_options(void);

/* Whether the groups are the user's own categories, or the values of an aspect such as colour. */
bool ica_grouping_has_categories(const struct ica_grouping_options *grouping);

/* All at their defaults. */
struct ica_grouping_options ica_grouping_options_default(void);

#endif
