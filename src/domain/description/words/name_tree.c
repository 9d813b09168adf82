/* SPDX-License-Identifier: Apache-2.0 */
/* Lookups in the name tree: all names that a group can get, each with the broader names it
 * implies. */
#include "domain/description/words/name_tree.h"

#include <stdlib.h>
#include <string.h>

#include "domain/events/calendar.h"

const struct ica_choice ica_aspects[] = {
    {"subject", ICA_ASPECT_SUBJECT},
    {"colour", ICA_ASPECT_COLOUR},
    {"setting", ICA_ASPECT_SETTING},
    {"activity", ICA_ASPECT_ACTIVITY},
    {"style", ICA_ASPECT_STYLE},
    {"time-of-day", ICA_ASPECT_TIME_OF_DAY},
    {0},
};

static bool is_in_season(const struct ica_condition *season, const struct ica_capture *capture)
{
    struct ica_date date = ica_date_of_day(ica_day_of_time(capture->clock_s));
    int day = 100 * date.month + date.day;
    return season->first_day <= season->last_day
               ? day >= season->first_day && day <= season->last_day
               : day >= season->first_day || day <= season->last_day;
}

enum ica_confirmation ica_condition_check(const struct ica_condition *condition,
                                          const struct ica_capture *capture)
{
    if (condition->kind == ICA_CONDITION_SEASON && capture->has_date &&
        capture->precision != ICA_PRECISION_YEAR && !ica_capture_has_default_date(capture)) {
        return is_in_season(condition, capture) ? ICA_CONFIRMED : ICA_CONTRADICTED;
    }
    if (condition->kind == ICA_CONDITION_PLACE && capture->has_position) {
        double km = ica_position_distance_km(condition->position, capture->position);
        return km <= condition->radius_km ? ICA_CONFIRMED : ICA_CONTRADICTED;
    }
    return ICA_UNCONFIRMED;
}

bool ica_name_implies(const struct ica_name *name, uint16_t broader)
{
    for (size_t i = 0; i < name->n_broader; i++) {
        if (name->broader[i] == broader) {
            return true;
        }
    }
    return false;
}

uint16_t ica_broadest_theme(const struct ica_name_tree *tree, uint16_t theme)
{
    while (tree->themes[theme].broader != ICA_NO_THEME &&
           tree->themes[tree->themes[theme].broader].synonym != ICA_NO_NAME) {
        theme = tree->themes[theme].broader;
    }
    return theme;
}

uint16_t ica_basic_name(const struct ica_name_tree *tree, uint16_t name)
{
    uint16_t noun = tree->names[name].subject == ICA_NO_NAME ? name : tree->names[name].subject;
    const struct ica_name *own = &tree->names[noun];
    uint16_t basic = noun;
    for (size_t i = 0; i < own->n_broader && own->level < ICA_CONCEPT_BASIC; i++) {
        const struct ica_name *other = &tree->names[own->broader[i]];
        if (other->level == ICA_CONCEPT_BASIC && other->is_sayable &&
            (basic == noun || other->size < tree->names[basic].size)) {
            basic = own->broader[i];
        }
    }
    return basic;
}

uint16_t ica_name_find(const struct ica_name_tree *tree, const char *singular, const char *phrase)
{
    for (size_t i = *phrase ? tree->vocabulary->n_names : 0; i < tree->n_names; i++) {
        const struct ica_name *name = &tree->names[i];
        const char *noun = name->nouns[ICA_LANGUAGE_EN].singular;
        if (*noun == *singular && strcmp(noun, singular) == 0 &&
            strcmp(name->phrases[ICA_LANGUAGE_EN], phrase) == 0) {
            return (uint16_t)i;
        }
    }
    return ICA_NO_NAME;
}

uint16_t ica_theme_find(const struct ica_name_tree *tree, const char *english)
{
    for (uint16_t t = 0; t < tree->n_themes; t++) {
        if (strcmp(tree->themes[t].names[ICA_LANGUAGE_EN], english) == 0) {
            return t;
        }
    }
    return ICA_NO_THEME;
}

void ica_name_tree_clear(struct ica_name_tree *tree)
{
    free(tree->names);
    free(tree->scene_embeddings);
    free(tree->value_embeddings);
    free(tree->class_names);
    free(tree->colour_embeddings);
    memset(tree, 0, sizeof *tree);
}
