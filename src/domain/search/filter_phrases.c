/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which words of a search text are filters, and which are content. Many
 * towns and months are also ordinary words, so this depends on the surrounding words and on when
 * and where the photos were taken. */
#include "domain/search/filter_phrases.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "domain/places/gazetteer.h"
#include "domain/search/date_phrase.h"

#define MAX_NAME_WORDS 6
#define LARGE_CITY     100000 /* inhabitants */

/* These lists are in lower case, without accents. A cue announces a date or place; other
 * prepositions merely belong to one. */
#define CUES         "in|at|on|during|from|near|em|no|na|nos|nas|en|durante|perto de|cerca de"
#define PREPOSITIONS "of|to|de|do|da|dos|das|del|a|ao|al|para"
#define ARTICLES     "the|o|os|as|el|la|los|las"
#define NEGATIONS    "not|except|outside|without|nao|exceto|fora|sem|excepto|fuera|sin|no en"

/* Beside a place they say nothing about the content: "trip to Lisbon". */
#define TRIPS                                                                                      \
    "trip|trips|travel|holiday|holidays|vacation|visit|weekend|viagem|viagens|ferias|visita|"      \
    "viaje|viajes|vacaciones"

#define VIDEOS "video|videos|clip|clips|clipe|clipes|video clip|video clips|filmagem|filmagens"
#define ALL_MEDIA                                                                                  \
    "photos and videos|photos or videos|videos and photos|pictures and videos|fotos e videos|"     \
    "videos e fotos|fotos y videos|videos y fotos"

/* A word's role in the parsed query. */
struct word_use {
    const struct ica_query_term *term; /* NULL: it is a stop word */
    size_t first;                      /* the words of that term */
    size_t end;
    bool is_taken; /* already part of a filter */
};

struct finder {
    struct ica_filter_phrases *out;
    const struct ica_query_words *words;
    const struct ica_filter_context *context;
    struct ica_parsed_query parsed;
    struct word_use uses[ICA_MAX_QUERY_WORDS];
    bool accepts_lone; /* in the second pass: doubtful words count if there is no other content */
};

struct candidate {
    struct ica_filter_phrase phrase;
    bool has_cue;
};

/* ---- The words ---- */

static void find_uses(struct finder *finder)
{
    const struct ica_parsed_query *parsed = &finder->parsed;
    for (size_t i = 0, at = 0; i < parsed->n_terms && !parsed->has_only_stop_words; i++) {
        const struct ica_query_term *term = &parsed->terms[i];
        while (finder->words->items[at].text.typed < term->typed) {
            at++;
        }
        size_t first = at;
        while (at < finder->words->n &&
               finder->words->items[at].text.typed < term->typed + term->typed_size) {
            at++;
        }
        for (size_t k = first; k < at; k++) {
            finder->uses[k] = (struct word_use){term, first, at, false};
        }
    }
}

static bool is_content(const struct finder *finder, size_t at)
{
    return !finder->uses[at].is_taken &&
           (finder->uses[at].term || finder->words->items[at].is_quoted);
}

/* Whether there is content outside the filters so far and `phrase`, which may be empty. */
static bool has_content(const struct finder *finder, const struct ica_filter_phrase *phrase)
{
    bool has_place = phrase->rule.kind == ICA_FILTER_PLACE;
    for (size_t i = 0; i < finder->out->n; i++) {
        has_place |= finder->out->items[i].rule.kind == ICA_FILTER_PLACE;
    }
    for (size_t i = 0; i < finder->words->n; i++) {
        if (is_content(finder, i) && (i < phrase->first || i >= phrase->end) &&
            !(has_place && ica_query_words_match(finder->words, i, TRIPS))) {
            return true;
        }
    }
    return false;
}

static bool is_lone(const struct finder *finder, const struct ica_filter_phrase *phrase)
{
    return finder->accepts_lone && !has_content(finder, phrase);
}

/* Whether the phrase stands alone, and cuts no longer term such as "Christmas tree". */
static bool is_free(const struct finder *finder, const struct ica_filter_phrase *phrase)
{
    for (size_t i = phrase->first; i < phrase->end; i++) {
        const struct word_use *use = &finder->uses[i];
        if (use->is_taken ||
            (use->term && (use->first < phrase->first || use->end > phrase->end))) {
            return false;
        }
    }
    return ica_query_words_stand_alone(finder->words, phrase->first, phrase->end);
}

/* Whether one photo is covered by both rules, as with "Lisbon, Portugal" but not "Lisbon,
 * Porto". */
static bool overlap(const struct finder *finder, const struct ica_filter_rule *a,
                    const struct ica_filter_rule *b)
{
    const struct ica_searched_photos *photos = finder->context->photos;
    return !photos || ica_filter_rules_overlap(a, b, photos);
}

static bool covers_a_photo(const struct finder *finder, const struct ica_filter_rule *rule)
{
    return overlap(finder, rule, rule);
}

/* The folded words from `first` to before `end`, as many as fit. */
static void spell(const struct ica_query_words *words, size_t first, size_t end,
                  char out[ICA_FILTER_SPELLING_SIZE])
{
    size_t used = 0;
    for (size_t i = first; i < end; i++) {
        size_t size = strlen(words->items[i].text.folded);
        if (used + 1 + size >= ICA_FILTER_SPELLING_SIZE) {
            break;
        }
        if (i > first) {
            out[used++] = ' ';
        }
        memcpy(out + used, words->items[i].text.folded, size);
        used += size;
    }
    out[used] = '\0';
}

static void set_name(const struct finder *finder, struct ica_filter_phrase *phrase, size_t n_words)
{
    phrase->end = phrase->name + n_words;
    phrase->rule.n_spellings = 1;
    spell(finder->words, phrase->name, phrase->end, phrase->rule.spellings[0]);
}

/* ---- Dates ---- */

static bool match_date(const struct finder *finder, struct candidate *candidate)
{
    struct ica_filter_phrase *phrase = &candidate->phrase;
    struct ica_date_phrase date =
        ica_date_phrase_read(finder->words, phrase->name, finder->context->today);
    phrase->rule.kind = ICA_FILTER_DATE;
    phrase->rule.span = date.span;
    set_name(finder, phrase, date.n_words);
    if (date.n_words == 0 || !is_free(finder, phrase)) {
        return false;
    }
    /* Where no photo has a date, "snow in January" still finds snow. */
    const struct ica_searched_photos *photos = finder->context->photos;
    if (photos && photos->n_dated == 0 && !is_lone(finder, phrase)) {
        return false;
    }
    if (!date.is_ambiguous) {
        return true;
    }
    /* "in May" is a date; "in spring" may also describe the picture, and "in summer clothes" always
     * does. */
    const struct ica_query_word *next = &finder->words->items[phrase->end];
    bool is_month = date.span.yearly.kind == ICA_YEARLY_DAYS && date.span.yearly.from % 100 == 1 &&
                    date.span.yearly.to % 100 == 31;
    bool is_attribute = phrase->end < finder->words->n && is_content(finder, phrase->end) &&
                        finder->uses[phrase->end].first == phrase->end && next->separator == ' ' &&
                        !ica_query_words_match(finder->words, phrase->end, CUES);
    if (candidate->has_cue && is_month) {
        return true;
    }
    return ((candidate->has_cue && !is_attribute) || is_lone(finder, phrase)) &&
           covers_a_photo(finder, &phrase->rule);
}

/* ---- Places ---- */

/* Whether the name is one word or phrase of the vocabulary. */
static bool is_ordinary(const struct finder *finder, const struct ica_filter_phrase *phrase)
{
    const struct word_use *use = &finder->uses[phrase->name];
    return use->term ? use->end == phrase->end && use->term->entry != ICA_NO_TERM &&
                           !use->term->is_corrected
                     : phrase->end == phrase->name + 1;
}

/* The capital of a first word proves nothing if that is an adjective: "Orange cat". */
static bool is_proper_noun(const struct finder *finder, size_t at)
{
    const struct ica_query_term *term = finder->uses[at].term;
    char first = finder->words->items[at].text.typed[0];
    return first >= 'A' && first <= 'Z' && (at > 0 || (term && !term->is_modifier));
}

static void add_spellings(struct ica_filter_rule *rule)
{
    struct ica_place place;
    for (enum ica_language language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        char *spelling = rule->spellings[rule->n_spellings];
        if (ica_gazetteer_place(rule->places[0], language, &place) &&
            ica_text_fold(place.name, spelling, ICA_FILTER_SPELLING_SIZE) > 0 &&
            strcmp(spelling, rule->spellings[0]) != 0) {
            rule->n_spellings++;
        }
    }
}

static bool is_visited(const struct finder *finder, uint32_t place)
{
    const struct ica_filter_rule rule = {
        .kind = ICA_FILTER_PLACE, .places = {place}, .n_places = 1};
    return covers_a_photo(finder, &rule);
}

/* Add to the rule only the places where photos were taken. "Lisbon" is the city and not its
 * district, but "New York" may be the state if the city has no photos. */
static void keep_visited(const struct finder *finder, const struct ica_place places[], size_t n,
                         struct ica_filter_rule *rule)
{
    bool visited[ICA_MAX_FILTER_PLACES];
    for (size_t i = 0; i < n; i++) {
        visited[i] = is_visited(finder, places[i].id);
    }
    rule->n_places = 0;
    for (size_t i = 0; i < n; i++) {
        bool is_wanted = visited[i];
        for (size_t k = 0; k < n && places[i].kind == ICA_PLACE_REGION; k++) {
            is_wanted &= !(visited[k] && places[k].kind == ICA_PLACE_TOWN &&
                           places[k].population >= LARGE_CITY &&
                           strcmp(places[k].country_code, places[i].country_code) == 0);
        }
        if (is_wanted) {
            rule->places[rule->n_places++] = places[i].id;
        }
    }
}

/* "Paris, Texas" */
static bool qualifies_place(const struct finder *finder, const struct ica_filter_phrase *phrase)
{
    const struct ica_filter_phrases *out = finder->out;
    return out->n > 0 && out->items[out->n - 1].rule.kind == ICA_FILTER_PLACE &&
           out->items[out->n - 1].end == phrase->first;
}

static bool is_wider(enum ica_place_kind kind, enum ica_place_kind other)
{
    static const int widths[] = {[ICA_PLACE_DISTRICT] = 0,    [ICA_PLACE_TOWN] = 1,
                                 [ICA_PLACE_DESTINATION] = 2, [ICA_PLACE_LANDSCAPE] = 2,
                                 [ICA_PLACE_REGION] = 3,      [ICA_PLACE_COUNTRY] = 4};
    return widths[kind] > widths[other];
}

/* Whether a comma and the name of something wider than a town follow. */
static bool precedes_area(const struct finder *finder, const struct ica_filter_phrase *phrase)
{
    const struct ica_query_word *next = &finder->words->items[phrase->end];
    struct ica_place area;
    return phrase->end < finder->words->n && next->separator == ',' &&
           ica_gazetteer_find(next->text.folded, ICA_LANGUAGE_EN, &area, 1) == 1 &&
           is_wider(area.kind, ICA_PLACE_TOWN);
}

static bool means_place(const struct finder *finder, const struct candidate *candidate,
                        const struct ica_place *largest)
{
    const struct ica_filter_phrase *phrase = &candidate->phrase;
    const struct ica_searched_photos *photos = finder->context->photos;
    bool has_cue = candidate->has_cue || (qualifies_place(finder, phrase) &&
                                          finder->words->items[phrase->first].separator == ',');
    bool is_name = !is_ordinary(finder, phrase);
    bool is_proper = is_proper_noun(finder, phrase->end - 1);
    bool is_stop_word = !is_name && !finder->uses[phrase->name].term;
    if (phrase->rule.n_places > 0) {
        /* To someone who searches in English, "porto" does not mean a harbour. */
        enum ica_language language = finder->parsed.language;
        bool is_foreign = language != ICA_LANGUAGE_EN && language != finder->context->language;
        return is_name || has_cue || is_proper ||
               (is_stop_word ? is_lone(finder, phrase) : is_foreign);
    }
    /* Among photos without positions, the words can still match what the photos show. */
    bool is_famous = is_wider(largest->kind, ICA_PLACE_TOWN) || largest->population >= LARGE_CITY;
    if (!photos || photos->n_positioned == 0 || !is_famous) {
        return false;
    }
    return has_cue || (is_proper && precedes_area(finder, phrase))
               ? is_name || is_proper
               : is_name && (is_proper || largest->kind == ICA_PLACE_COUNTRY) &&
                     is_lone(finder, phrase);
}

static bool match_place(const struct finder *finder, struct candidate *candidate)
{
    struct ica_filter_phrase *phrase = &candidate->phrase;
    struct ica_filter_rule *rule = &phrase->rule;
    struct ica_place places[ICA_MAX_FILTER_PLACES];
    rule->kind = ICA_FILTER_PLACE;
    for (size_t n = ica_size_min(MAX_NAME_WORDS, finder->words->n - phrase->name); n > 0; n--) {
        set_name(finder, phrase, n);
        size_t n_places = is_free(finder, phrase)
                              ? ica_gazetteer_find(rule->spellings[0], ICA_LANGUAGE_EN, places,
                                                   ICA_MAX_FILTER_PLACES)
                              : 0;
        keep_visited(finder, places, n_places, rule);
        if (n_places > 0 && means_place(finder, candidate, &places[0])) {
            if (rule->n_places == 0) {
                rule->places[rule->n_places++] = places[0].id;
            }
            add_spellings(rule);
            return true;
        }
    }
    return false;
}

/* ---- Videos ---- */

/* Where there are no videos, "video rental receipt" still finds the receipt. */
static bool match_media(const struct finder *finder, struct ica_filter_phrase *phrase)
{
    size_t n_all = ica_query_words_match(finder->words, phrase->name, ALL_MEDIA);
    size_t n = n_all ? n_all : ica_query_words_match(finder->words, phrase->name, VIDEOS);
    const struct ica_query_term *term = finder->uses[phrase->name].term;
    struct ica_filter_phrase media = *phrase;
    media.end = media.name + n;
    media.rule.kind = ICA_FILTER_MEDIA;
    media.rule.media = n_all ? ICA_MEDIA_ANY : ICA_MEDIA_VIDEO;
    media.rule.is_excluded |= term && term->is_excluded;
    if (n == 0 || !is_free(finder, &media) ||
        !(covers_a_photo(finder, &media.rule) || is_lone(finder, &media))) {
        return false;
    }
    *phrase = media;
    return true;
}

/* ---- The text ---- */

/* The longer reading wins, and the date wins a tie. But "Natal" is the city after "em", if it has
 * photos, and otherwise only where Christmas has none. */
static bool match_date_or_place(const struct finder *finder, struct candidate *candidate)
{
    struct candidate place = *candidate;
    size_t name = candidate->phrase.name;
    bool is_date = match_date(finder, candidate);
    bool is_place = match_place(finder, &place);
    if (is_place && place.phrase.end == name + 1 &&
        ica_date_word_read(finder->words, name, ICA_PART_PERIOD, 0).n_words > 0) {
        bool follows_in = name > 0 && ica_query_words_match(finder->words, name - 1, "in|em|en");
        is_place = covers_a_photo(finder, &place.phrase.rule) &&
                   (follows_in || (!is_date && is_lone(finder, &place.phrase)));
        is_date &= !is_place;
    }
    if (is_place && (!is_date || place.phrase.end > candidate->phrase.end)) {
        *candidate = place;
    }
    return is_date || is_place;
}

/* The filter that begins at `first`: [not] [preposition] [article] name. A name may itself begin
 * with such a word: "from May to July", "La Paz". */
static bool match_filter(const struct finder *finder, size_t first, struct candidate *out)
{
    const struct ica_query_words *words = finder->words;
    bool is_excluded = ica_query_words_match(words, first, NEGATIONS) > 0;
    size_t start = first + is_excluded; /* skip one word, even for "no en" */
    is_excluded |= words->items[first].is_negated;
    size_t n_cue = ica_query_words_match(words, start, CUES);
    size_t after = start + (n_cue ? n_cue : ica_query_words_match(words, start, PREPOSITIONS));
    const size_t names[] = {start, after, after + ica_query_words_match(words, after, ARTICLES)};
    for (size_t i = 0; i < ICA_ARRAY_LEN(names) && names[i] < words->n; i++) {
        *out = (struct candidate){
            .phrase = {.first = first, .name = names[i], .rule.is_excluded = is_excluded},
            .has_cue = n_cue > 0 && i > 0};
        if ((i == 0 || names[i] > names[i - 1]) &&
            (match_media(finder, &out->phrase) || match_date_or_place(finder, out))) {
            return true;
        }
    }
    return false;
}

static void match_filters(struct finder *finder)
{
    struct ica_filter_phrases *out = finder->out;
    struct candidate candidate;
    for (size_t at = 0; at < finder->words->n && out->n < ICA_MAX_SEARCH_FILTERS; at++) {
        if (!finder->uses[at].is_taken && match_filter(finder, at, &candidate)) {
            out->items[out->n++] = candidate.phrase;
            for (size_t i = at; i < candidate.phrase.end; i++) {
                finder->uses[i].is_taken = true;
            }
        }
    }
}

static int by_first_word(const void *left, const void *right)
{
    const struct ica_filter_phrase *a = left;
    const struct ica_filter_phrase *b = right;
    return (a->first > b->first) - (a->first < b->first);
}

/* Whether the second of two rules can only narrow the first down, as in "Paris, Texas". */
static bool is_wider_place(const struct ica_filter_rule *first,
                           const struct ica_filter_rule *second)
{
    struct ica_place a;
    struct ica_place b;
    return first->kind == ICA_FILTER_PLACE &&
           ica_gazetteer_place(first->places[0], ICA_LANGUAGE_EN, &a) &&
           ica_gazetteer_place(second->places[0], ICA_LANGUAGE_EN, &b) && is_wider(b.kind, a.kind);
}

/* Two dates or two places are alternatives if "or" or "and" joins them, or if each has photos and
 * they share none. An exclusion carries over: "not in Lisbon or Porto". */
static void link_neighbours(const struct finder *finder, const struct ica_filter_phrase *before,
                            struct ica_filter_phrase *phrase)
{
    struct ica_filter_rule *rule = &phrase->rule;
    size_t n_joining = ica_query_words_match(finder->words, before->end, ICA_ALTERNATIVE_WORDS);
    if (before->rule.kind != rule->kind || rule->is_excluded ||
        phrase->first > before->end + n_joining) {
        return;
    }
    if (n_joining == 0 && is_wider_place(&before->rule, rule)) {
        rule->contains_previous = overlap(finder, &before->rule, rule);
    } else if (n_joining > 0 ||
               (covers_a_photo(finder, &before->rule) && covers_a_photo(finder, rule) &&
                !overlap(finder, &before->rule, rule))) {
        rule->is_excluded = before->rule.is_excluded;
        rule->is_alternative = !rule->is_excluded;
        phrase->first = before->end;
    }
}

void ica_filter_phrases_find(struct ica_filter_phrases *out, const char *text,
                             const struct ica_filter_context *context)
{
    struct finder finder = {.out = out, .words = &out->words, .context = context};
    *out = (struct ica_filter_phrases){0};
    ica_query_words_split(&out->words, text);
    ica_query_parse(&finder.parsed, context->terms, text, context->language);
    out->language = finder.parsed.language;
    find_uses(&finder);
    match_filters(&finder);
    finder.accepts_lone = true;
    match_filters(&finder);
    qsort(out->items, out->n, sizeof *out->items, by_first_word);
    for (size_t i = 1; i < out->n; i++) {
        link_neighbours(&finder, &out->items[i - 1], &out->items[i]);
    }
    out->has_content = has_content(&finder, &(struct ica_filter_phrase){0});
}
