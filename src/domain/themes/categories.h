/* SPDX-License-Identifier: Apache-2.0 */
/* The groups that images are classified into: the values of an aspect (such as colour or setting),
 * or names that the user has typed. Each is described by prompts, which are text embeddings of
 * SigLIP, or of the run's own model. */
#ifndef ICA_DOMAIN_THEMES_CATEGORIES_H
#define ICA_DOMAIN_THEMES_CATEGORIES_H

#include "base/scratch.h"
#include "domain/description/colours/colour_shares.h"
#include "domain/description/description.h"
#include "domain/description/zero_shot/name_scores.h"
#include "domain/search/parsed_query.h"

#define ICA_MAX_CATEGORIES 500 /* without "Other photos" */
#define ICA_OTHER_CATEGORY 0   /* the index of "Other photos" */

struct ica_category {
    char name[ICA_MAX_THEME];             /* "" for a rival, whose images go to "Other photos" */
    const char *english;                  /* the name of an aspect's value; else NULL */
    const struct ica_aspect_value *value; /* the one whose prompts it has; else NULL */
    size_t n_prompts;
    const float **prompts;
    double *offsets;             /* per prompt, added to its logit */
    double floor;                /* lower bound of every image's logit */
    enum ica_colour_term colour; /* pixel colour that is evidence for it; else ICA_COLOUR_COUNT */
    bool *covers;  /* per name of the tree, whether it implies the category; may be NULL */
    bool is_typed; /* the prompts are the user's own words, which `covers` may only support */
};

/* When out of memory, the functions below set `memory.failed`. The owner clears `memory`. */
struct ica_categories {
    const struct ica_name_tree *tree;
    enum ica_aspect aspect; /* ICA_ASPECT_SUBJECT for the user's own names */
    struct ica_category *items;
    size_t n;
    bool is_of_other_model; /* the prompts are not SigLIP's: see ica_classify_by_nearest() */
    struct ica_scratch memory;
};

/* Begin with "Other photos" and the values of the aspect, of which `subject` has none. */
void ica_categories_init(struct ica_categories *self, const struct ica_name_tree *tree,
                         enum ica_aspect aspect, enum ica_language language);

#define ICA_MAX_CATEGORY_PHRASES (2 * ICA_MAX_QUERY_WORDS)

/* Describe a category by one more unit embedding of its name, which is borrowed. */
void ica_category_add_phrase(struct ica_categories *self, size_t index, const float *embedding);

/* Give "Other photos" the borrowed unit embedding of a prompt. It then takes the images that match
 * this clearly better than every category. */
void ica_categories_describe_other(struct ica_categories *self, const float *embedding);

/* Describe a category by the terms of its name, all of which are in the vocabulary. Its nouns are
 * alternatives, and stand for their narrower names too, except those of another category: "pets"
 * leaves the poodles to "dogs". `is_taken` flags the names of the tree that are a category. */
void ica_category_set_terms(struct ica_categories *self, size_t index,
                            const struct ica_parsed_query *terms, const bool is_taken[]);

/* Only set `covers`, by the nouns that the vocabulary has among the terms. */
void ica_category_set_kinds(struct ica_categories *self, size_t index,
                            const struct ica_parsed_query *terms, const bool is_taken[]);

/* If the user's names are all plain colours, describe them as the aspect `colour` does, add the
 * other colours as rivals, and return true. `names` has each category's parsed name. */
bool ica_categories_adopt_colours(struct ica_categories *self,
                                  const struct ica_parsed_query names[]);

#endif
