/* SPDX-License-Identifier: Apache-2.0 */
/* The little English grammar that is needed to parse captions. ASCII case is ignored. */
#include "domain/caption/english_words.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/word_list.h"

static const char *const lists[] = {
    [ICA_WORDS_ARTICLE] = "a an one",
    [ICA_WORDS_DETERMINER] =
        "a an the some several many various multiple few other another one two "
        "three four five six seven eight nine ten its their his her",
    [ICA_WORDS_POSSESSIVE] = "its their his her",
    [ICA_WORDS_PREPOSITION] =
        ", above across against along among and around at atop behind below "
        "beside between by down during for from full in inside into near next "
        "of off on onto or out outside over through to together under "
        "underneath up with without",
    [ICA_WORDS_PLACE] = "at in inside near on under",
    [ICA_WORDS_CLAUSE] =
        "are as but called has have is it likely made named possibly shows specifically that they "
        "titled was were where which while who",
    [ICA_WORDS_POSTURE] =
        "built displaying drawn facing featuring growing hanging held hung laid laying leaning "
        "looking lying posing resting seen showing shown sitting standing taken worn",
    [ICA_WORDS_QUANTITY] =
        "array assortment bunch bunches close-up closeup cluster collection couple depiction "
        "display flock group herd image kind lot number pair photo photograph picture piece "
        "pieces pile piles representation row rows selection set shot stack type variety view",
    [ICA_WORDS_VAGUE] =
        "area background center centre display distance foreground front image item "
        "items middle object objects photo picture scene setting side surface top view",
    [ICA_WORDS_SCENE] = "display landscape scene view",
    [ICA_WORDS_APPEARANCE] =
        "beige big black blue bright brown colorful dark gold gray green grey "
        "large long orange pink purple red round shiny silver small tall white "
        "yellow",
    [ICA_WORDS_PERSON] = "adult adults baby babies boy boys child children girl girls guy kid kids "
                         "lady ladies man men people person woman women",
    [ICA_WORDS_CHILD] = "baby babies boy boys child children girl girls kid kids",
};

static bool ends_with(const char *word, const char *suffix)
{
    size_t length = strlen(word);
    size_t n = strlen(suffix);
    return length >= n && strcasecmp(word + length - n, suffix) == 0;
}

bool ica_word_is(const char *word, enum ica_word_list list)
{
    return ica_word_is_listed(word, lists[list]);
}

bool ica_word_is_participle(const char *word, const char *next)
{
    static const char nouns[] =
        "building ceiling clothing drawing dumpling duckling earring evening "
        "frosting icing king lightning morning painting pudding railing ring "
        "setting spring string swing thing wedding wing";
    static const char compounds[] = "board boat chair lot machine pan pool rink room table wall";
    return ends_with(word, "ing") && !ica_word_is_listed(word, nouns) &&
           !ica_word_is_listed(next, compounds);
}

/* How many letters the plural drops from the end of `noun`, and what it adds. */
static size_t plural_ending(const char *noun, const char **ending)
{
    static const char *const irregular[][2] = {
        {"person", "people"}, {"child", "children"}, {"human", "humans"}, {"man", "men"},
        {"mouse", "mice"},    {"goose", "geese"},    {"foot", "feet"},    {"tooth", "teeth"},
        {"knife", "knives"},  {"leaf", "leaves"},    {"loaf", "loaves"},  {"lf", "lves"},
        {"scarf", "scarves"}, {"ato", "atoes"},      {"sheep", "sheep"},  {"deer", "deer"},
        {"fish", "fish"},     {"craft", "craft"},    {"bison", "bison"},  {"moose", "moose"},
        {"ay", "ays"},        {"ey", "eys"},         {"oy", "oys"},       {"uy", "uys"},
        {"y", "ies"},         {"s", "ses"},          {"x", "xes"},        {"ch", "ches"},
        {"sh", "shes"},
    };
    for (size_t i = 0; i < ICA_ARRAY_LEN(irregular); i++) {
        if (ends_with(noun, irregular[i][0])) {
            *ending = irregular[i][1];
            return strlen(irregular[i][0]);
        }
    }
    *ending = "s";
    return 0;
}

void ica_word_plural(const char *noun, char out[ICA_MAX_WORD])
{
    const char *ending = NULL;
    size_t kept = strlen(noun) - plural_ending(noun, &ending);
    if (snprintf(out, ICA_MAX_WORD, "%.*s%s", (int)kept, noun, ending) >= ICA_MAX_WORD) {
        (void)snprintf(out, ICA_MAX_WORD, "%s", noun);
    }
}

bool ica_words_match(const char *a, const char *b)
{
    char plural_a[ICA_MAX_WORD];
    char plural_b[ICA_MAX_WORD];
    ica_word_plural(a, plural_a);
    ica_word_plural(b, plural_b);
    return strcasecmp(a, b) == 0 || strcasecmp(plural_a, b) == 0 || strcasecmp(a, plural_b) == 0;
}
