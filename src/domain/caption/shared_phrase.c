/* SPDX-License-Identifier: Apache-2.0 */
/* The subject that the English captions of a group's pictures have in common.
 *
 * A caption begins with its subject: that of "a group of brown dogs running in the snow" is "brown
 * dogs". The captions vote on its last word, and the words before that stay if all voters have
 * them. What follows the subject is left out, because a few pictures stand for the whole group. */
#include "domain/caption/caption_text.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "base/word_list.h"

#define MAX_WORDS 48
#define WORD_SIZE 40
#define SPACES    " \t\r\n"
#define STOPS     ".;:!?\"()*,"

/* ---- English words ---- */

static const char articles[] = "a an one";
static const char determiners[] = "a an the some several many various multiple few other another "
                                  "one two three four five six seven eight nine ten";
/* Before "of", these are not the subject. */
static const char quantities[] =
    "array assortment basket bowl box bunch bunches close-up closeup cluster collection couple "
    "depiction display flock group herd image kind lot number pair photo photograph picture piece "
    "pieces pile piles plate representation row rows selection set shot stack tray type variety "
    "view";
/* These end a subject. */
static const char links[] =
    "above across against along among and are around as at atop behind below beside between built "
    "but by called down drawn during for from full has have held hung in inside into is it laid "
    "likely made named near next of off on onto or out outside over possibly seen shown shows "
    "specifically taken that they through titled to together under underneath up was were where "
    "which while who with without worn";
static const char adjectives[] = "beige big black blue bright brown colorful dark gold gray green "
                                 "grey large long pink purple red round shiny silver small tall "
                                 "white yellow";
static const char vague_nouns[] = "area background center centre display foreground image item "
                                  "items object objects photo picture scene setting surface view";
/* The vocabulary says more about them, and does not guess at their age or gender. */
static const char people[] = "adult adults baby babies boy boys child children girl girls guy kid "
                             "kids lady ladies man men people person woman women";

/* Whether `word`, which follows a noun, is a verb: "dogs running", "a car parked on a road". */
static bool is_verb(const char *word, const char *next)
{
    static const char nouns[] =
        "building ceiling clothing drawing dumpling duckling earring evening "
        "frosting icing king lightning morning painting pudding railing ring "
        "setting spring string swing thing wedding wing";
    static const char compounds[] = "board boat chair lot machine pan pool rink room table wall";
    if (ica_text_ends_with(word, "ing")) {
        return !ica_word_is_listed(word, nouns) && !ica_word_is_listed(next, compounds);
    }
    return strlen(word) > 5 && ica_text_ends_with(word, "ed") && !ica_text_ends_with(word, "eed") &&
           ica_word_is_listed(next, links);
}

/* `out` has room for any ending. */
static void write_plural(const char *noun, char out[2 * WORD_SIZE])
{
    static const char *const endings[][2] = {
        {"human", "humans"}, {"man", "men"},     {"mouse", "mice"},    {"goose", "geese"},
        {"foot", "feet"},    {"tooth", "teeth"}, {"knife", "knives"},  {"leaf", "leaves"},
        {"loaf", "loaves"},  {"lf", "lves"},     {"scarf", "scarves"}, {"ato", "atoes"},
        {"sheep", "sheep"},  {"deer", "deer"},   {"fish", "fish"},     {"craft", "craft"},
        {"bison", "bison"},  {"moose", "moose"}, {"ay", "ays"},        {"ey", "eys"},
        {"oy", "oys"},       {"uy", "uys"},      {"y", "ies"},         {"s", "ses"},
        {"x", "xes"},        {"ch", "ches"},     {"sh", "shes"},       {"", "s"},
    };
    size_t i = 0;
    while (!ica_text_ends_with(noun, endings[i][0])) {
        i++;
    }
    int n_kept = (int)(strlen(noun) - strlen(endings[i][0]));
    (void)snprintf(out, 2 * WORD_SIZE, "%.*s%s", n_kept, noun, endings[i][1]);
}

/* Singular and plural are the same word. */
static bool are_same(const char *a, const char *b)
{
    char plural_a[2 * WORD_SIZE];
    char plural_b[2 * WORD_SIZE];
    write_plural(a, plural_a);
    write_plural(b, plural_b);
    return strcasecmp(a, b) == 0 || strcasecmp(plural_a, b) == 0 || strcasecmp(a, plural_b) == 0;
}

/* ---- One caption ---- */

struct caption {
    char words[MAX_WORDS + 2][WORD_SIZE]; /* a stop is a word; "" after the last */
    size_t n_words;
    size_t first, end; /* the words of its subject */
};

/* Adjectives may be joined: "a black and white cat", "a foggy, quiet road". */
static bool continues_subject(const struct caption *caption, size_t i)
{
    const char *word = caption->words[i];
    bool is_first = i == caption->first;
    if (!is_first && (*word == ',' || strcmp(word, "and") == 0)) {
        bool may_join = *word == ',' || ica_word_is_listed(caption->words[i - 1], adjectives);
        return may_join && continues_subject(caption, i + 1);
    }
    return !strchr(STOPS, *word) && !ica_word_is_listed(word, links) &&
           !ica_word_is_listed(word, determiners) &&
           (is_first || !is_verb(word, caption->words[i + 1]));
}

/* Words beyond the maximum are ignored, and overlong words are cut. */
static void read_caption(const char *at, struct caption *out)
{
    for (at += strspn(at, SPACES); *at && out->n_words < MAX_WORDS; at += strspn(at, SPACES)) {
        size_t length = strchr(STOPS, *at) ? 1 : strcspn(at, SPACES STOPS);
        memcpy(out->words[out->n_words++], at,
               length < WORD_SIZE ? length : ica_text_cut(at, WORD_SIZE - 1));
        at += length;
    }
    for (;; out->first = out->end + 1) {
        while (ica_word_is_listed(out->words[out->first], determiners)) {
            out->first++;
        }
        out->end = out->first;
        while (continues_subject(out, out->end)) {
            out->end++;
        }
        if (out->end == out->first || strcmp(out->words[out->end], "of") != 0 ||
            !ica_word_is_listed(out->words[out->end - 1], quantities)) {
            return;
        }
    }
}

/* ---- The vote ---- */

/* A bit for each caption that mentions the word. */
static unsigned find_voters(const struct caption captions[], size_t n, const char *word)
{
    unsigned voters = 0;
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < captions[i].n_words; k++) {
            voters |= (unsigned)are_same(captions[i].words[k], word) << i;
        }
    }
    return voters;
}

/* Write what the others accept of one caption's subject. Returns how many mention it; 0 if it
 * names nothing. */
static size_t propose(const struct caption captions[], size_t n, const struct caption *own,
                      char text[ICA_MAX_DESCRIPTION])
{
    const char *noun = own->end > own->first ? own->words[own->end - 1] : "";
    unsigned voters = find_voters(captions, n, noun);
    if (!*noun || ica_word_is_listed(noun, adjectives) || ica_word_is_listed(noun, people)) {
        return 0;
    }
    size_t first = own->end - 1;
    while (first > own->first && own->words[first - 1][0] != ',' &&
           (find_voters(captions, n, own->words[first - 1]) & voters) == voters) {
        first--;
    }
    first += strcmp(own->words[first], "and") == 0;
    if (first == own->end - 1 && ica_word_is_listed(noun, vague_nouns)) {
        return 0;
    }
    char plural[2 * WORD_SIZE];
    write_plural(noun, plural);
    bool is_singular = own->first > 0 && ica_word_is_listed(own->words[own->first - 1], articles);
    size_t used = 0;
    for (size_t i = first; i < own->end && used + sizeof plural < ICA_MAX_DESCRIPTION; i++) {
        bool takes_plural = i + 1 == own->end && is_singular && n > 1;
        used += (size_t)snprintf(text + used, ICA_MAX_DESCRIPTION - used, "%s%s", used ? " " : "",
                                 takes_plural ? plural : own->words[i]);
    }
    return (size_t)__builtin_popcount(voters);
}

double ica_captions_shared_phrase(const char *const texts[], size_t n,
                                  char out[ICA_MAX_DESCRIPTION])
{
    assert(n > 0 && n <= ICA_MAX_SHARED_CAPTIONS);
    struct caption captions[ICA_MAX_SHARED_CAPTIONS] = {0};
    size_t most = 0;
    *out = '\0';
    for (size_t i = 0; i < n; i++) {
        read_caption(texts[i], &captions[i]);
    }
    for (size_t i = 0; i < n; i++) {
        char text[ICA_MAX_DESCRIPTION] = "";
        size_t n_votes = propose(captions, n, &captions[i], text);
        if (2 * n_votes > n && n_votes > most) {
            memcpy(out, text, sizeof text);
            most = n_votes;
        }
    }
    return (double)most / (double)n;
}
