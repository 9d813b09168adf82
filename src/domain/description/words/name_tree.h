/* SPDX-License-Identifier: Apache-2.0 */
/* Every name that a group can get, in all languages, with the broader names that it implies and the
 * theme that it is listed under. Choices are made among these indices and put into words last, so
 * they do not depend on the language. Immutable once read. */
#ifndef ICA_DOMAIN_DESCRIPTION_WORDS_NAME_TREE_H
#define ICA_DOMAIN_DESCRIPTION_WORDS_NAME_TREE_H

#include <stddef.h>
#include <stdint.h>

#include "base/choice.h"
#include "domain/description/concepts/taxonomy.h"
#include "domain/description/words/language.h"
#include "domain/description/words/vocabulary.h"
#include "domain/events/capture.h"

#define ICA_NO_NAME           UINT16_MAX
#define ICA_NO_THEME          UINT16_MAX
#define ICA_PEOPLE_THEME      0
#define ICA_MAX_THEMES        128
#define ICA_MAX_ASPECT_VALUES 256
#define ICA_MAX_COLOURS       16
#define ICA_MAX_BROADER_NAMES 24
#define ICA_MAX_RARITY        2  /* a specialist's word */
#define ICA_MAX_PHRASE        48 /* bytes with the final 0 */

/* What a name needs besides a resemblance: data/concepts/conditions.tsv. */
struct ica_condition {
    enum ica_condition_kind {
        ICA_CONDITION_NONE,
        ICA_CONDITION_RARE,
        ICA_CONDITION_SEASON,
        ICA_CONDITION_PLACE,
    } kind;
    int first_day; /* start of the season, as 100 * month + day; it may span New Year */
    int last_day;
    struct ica_position position;
    double radius_km;
};

enum ica_confirmation { ICA_CONTRADICTED = -1, ICA_UNCONFIRMED, ICA_CONFIRMED };

/* What a photo's date and position say about the condition. */
enum ica_confirmation ica_condition_check(const struct ica_condition *condition,
                                          const struct ica_capture *capture);

struct ica_name {
    struct ica_noun nouns[ICA_LANGUAGE_COUNT];
    /* What follows the noun in a scene, such as "in the snow"; else "". An untranslated name has
     * its parent's noun, and its English one here, in brackets. */
    char phrases[ICA_LANGUAGE_COUNT][ICA_MAX_PHRASE];
    const float *embedding; /* NULL if it only stands for the names below it */
    float bias; /* baseline cosine with photos in general; subtracted before comparing names */
    uint16_t broader[ICA_MAX_BROADER_NAMES]; /* all names that it implies, itself included */
    uint16_t n_broader;
    uint16_t size; /* how many everyday names imply it, at least 1: a measure of its vagueness */
    float reward;  /* what saying it is worth to a reader, if it is true */
    uint16_t theme;
    uint16_t subject; /* a scene's noun as a name of its own; else ICA_NO_NAME */
    uint16_t field;   /* a deep name's nearest ancestor that is not deep */
    uint16_t rarity;  /* 0 for a word that everybody uses */
    enum ica_concept_level level;
    struct ica_condition condition;
    bool is_sayable; /* may name a group; otherwise it only adds evidence to broader names */
    bool is_person;
    bool is_clothing;
    bool is_animal;
    bool is_pet;
    bool is_obvious;   /* a scene that fills the picture, so estimated embeddings can detect it */
    bool is_plural;    /* a scene without a singular: "dogs playing together" */
    bool is_natural;   /* a plant, animal or food, whose kind mostly implies its colour */
    bool has_colour;   /* people would name its colour */
    bool has_material; /* people would name its material or pattern */
};

struct ica_theme {
    char names[ICA_LANGUAGE_COUNT][ICA_MAX_PHRASE]; /* as inside a sentence */
    uint16_t broader;                               /* an earlier theme, or ICA_NO_THEME */
    uint16_t synonym; /* the name that says no more than the theme, or ICA_NO_NAME */
    bool is_people;   /* people, and what they do */
    bool is_things;   /* animals or objects; excludes photos of people */
};

/* What images can be grouped by. */
enum ica_aspect {
    ICA_ASPECT_SUBJECT,
    ICA_ASPECT_COLOUR,
    ICA_ASPECT_SETTING,
    ICA_ASPECT_ACTIVITY,
    ICA_ASPECT_STYLE,
    ICA_ASPECT_TIME_OF_DAY,
};

extern const struct ica_choice ica_aspects[];

/* A row of data/concepts/aspects.tsv, which explains the members. */
struct ica_aspect_value {
    char names[ICA_LANGUAGE_COUNT][ICA_MAX_PHRASE];
    enum ica_aspect aspect;
    size_t first_prompt; /* a row of the tree's `value_embeddings` */
    size_t n_prompts;
    double lead;
    double floor;
};

struct ica_facet;

/* Starts all zero. */
struct ica_name_tree {
    const struct ica_vocabulary *vocabulary; /* borrowed */
    struct ica_name *names; /* owned: the vocabulary's, the scenes, specific and deep names */
    size_t n_names;
    size_t n_everyday; /* the names before the specific ones */
    size_t n_shallow;  /* the names before the deep ones, which only groups are scored against */
    float *scene_embeddings; /* owned */
    uint16_t *class_names;   /* owned: the narrowest name of each class of the default model */
    size_t n_classes;
    struct ica_theme themes[ICA_MAX_THEMES];
    size_t n_themes;
    struct ica_aspect_value values[ICA_MAX_ASPECT_VALUES];
    size_t n_values;
    float *value_embeddings; /* owned */
    struct ica_wording wordings[ICA_LANGUAGE_COUNT];
    /* owned: a row for each enum ica_colour_term, then for the colours that only compete */
    float *colour_embeddings;
    size_t n_colours;
    /* These come with the specific names (facets.h): */
    const struct ica_facet *facets;
    size_t n_facets;
    const float *typical_photo; /* the mean of SigLIP's unit embeddings of ordinary photos */
    const struct ica_facet *uncaptioned; /* its branches get no caption */
    const struct ica_facet *depictable;  /* its branches have the nouns that a picture may be of */
};

/* Whether `broader` applies to everything that `name` applies to. */
bool ica_name_implies(const struct ica_name *name, uint16_t broader);

/* The broadest theme above `theme` that has a name of its own, such as "fashion". A catch-all does
 * not count: mugs and clocks make no other "object" likelier. */
uint16_t ica_broadest_theme(const struct ica_name_tree *tree, uint16_t theme);

/* What one would call it first: "dog" for a breed or for "dogs in the snow". Any other name is
 * returned as it is. */
uint16_t ica_basic_name(const struct ica_name_tree *tree, uint16_t name);

/* The name with this English singular and phrase, or ICA_NO_NAME. Takes linear time. */
uint16_t ica_name_find(const struct ica_name_tree *tree, const char *singular, const char *phrase);

/* The theme with this English name, or ICA_NO_THEME. */
uint16_t ica_theme_find(const struct ica_name_tree *tree, const char *english);

/* Free everything and return to all zero. */
void ica_name_tree_clear(struct ica_name_tree *tree);

#endif
