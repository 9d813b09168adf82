/* SPDX-License-Identifier: Apache-2.0 */
/* Splits a search text into date and place filters and the words that describe content. Loose
 * content also includes the filters that may be meant as content, such as "Christmas". */
#include "domain/search/filtered_text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "domain/places/gazetteer.h"
#include "domain/search/date_words.h"

#define LABEL_SIZE 160
#define SPACES     " \t\r\n"

static const char *const negations[ICA_LANGUAGE_COUNT] = {"not ", "exceto ", "excepto "};
static const char *const media_labels[][ICA_LANGUAGE_COUNT] = {
    [ICA_MEDIA_ANY] = {"photos and videos", "fotos e vídeos", "fotos y vídeos"},
    [ICA_MEDIA_VIDEO] = {"videos", "vídeos", "vídeos"}};

static const char *start_of(const struct ica_filter_phrases *phrases, size_t word)
{
    return phrases->words.items[word].text.typed - phrases->words.items[word].minus_size;
}

static const char *end_of(const struct ica_filter_phrases *phrases, size_t word)
{
    return phrases->words.items[word].text.typed + phrases->words.items[word].text.typed_size;
}

/* Append the bytes up to `end`, without the spaces and commas around them. */
static size_t append_trimmed(char *out, size_t used, const char *start, const char *end)
{
    while (start < end && strchr(SPACES ",", *start)) {
        start++;
    }
    while (end > start && strchr(SPACES ",", end[-1])) {
        end--;
    }
    if (used > 0 && end > start) {
        out[used++] = ' ';
    }
    memcpy(out + used, start, (size_t)(end - start));
    return used + (size_t)(end - start);
}

/* The text without the phrases that have a bit in `dropped`; NULL when out of memory. */
static char *copy_without(const char *text, const struct ica_filter_phrases *phrases,
                          unsigned dropped)
{
    char *bytes = malloc(strlen(text) + 1);
    size_t used = 0;
    if (!bytes) {
        return NULL;
    }
    for (size_t i = 0; i < phrases->n; i++) {
        if (!(dropped >> i & 1U)) {
            continue;
        }
        used = append_trimmed(bytes, used, text, start_of(phrases, phrases->items[i].first));
        text = end_of(phrases, phrases->items[i].end - 1);
    }
    used = append_trimmed(bytes, used, text, text + strlen(text));
    char *copy = ica_text_copy_utf8(bytes, used);
    free(bytes);
    return copy;
}

static char *copy_label(const struct ica_filter_phrases *phrases,
                        const struct ica_filter_phrase *phrase, enum ica_language language)
{
    const struct ica_filter_rule *rule = &phrase->rule;
    char label[LABEL_SIZE];
    struct ica_place place;
    int used = snprintf(label, sizeof label, "%s", rule->is_excluded ? negations[language] : "");
    char *name = label + used;
    size_t size = sizeof label - (size_t)used;
    if (rule->kind == ICA_FILTER_MEDIA) {
        (void)snprintf(name, size, "%s", media_labels[rule->media][language]);
    } else if (rule->kind == ICA_FILTER_PLACE &&
               ica_gazetteer_place(rule->places[0], language, &place)) {
        (void)snprintf(name, size, "%s", place.name);
    } else if (!ica_date_span_write(&rule->span, language, name, size)) {
        const char *typed = start_of(phrases, phrase->name);
        (void)snprintf(name, size, "%.*s", (int)(end_of(phrases, phrase->end - 1) - typed), typed);
    }
    return ica_text_copy_utf8(label, strlen(label));
}

/* A place, or a date of one word such as "Christmas", without a preposition. */
static bool may_be_content(const struct ica_filter_phrases *phrases,
                           const struct ica_filter_phrase *phrase)
{
    bool is_word =
        phrase->end == phrase->name + 1 && !strchr("0123456789", *start_of(phrases, phrase->name));
    return phrase->first == phrase->name && !phrase->rule.is_excluded &&
           (phrase->rule.kind == ICA_FILTER_PLACE ||
            (phrase->rule.kind == ICA_FILTER_DATE && is_word));
}

static void find_occasion(struct ica_filtered_text *out, const struct ica_filter_phrases *phrases,
                          const struct ica_filter_phrase *phrase)
{
    struct ica_date_word word =
        ica_date_word_read(&phrases->words, phrase->name, ICA_PART_PERIOD, 0);
    if (phrases->has_content || phrase->rule.kind != ICA_FILTER_DATE || phrase->rule.is_excluded ||
        word.n_words == 0 || word.yearly.kind == ICA_YEARLY_SEASON) {
        return;
    }
    const char *typed = start_of(phrases, phrase->name);
    (void)snprintf(out->occasion, sizeof out->occasion, "%.*s",
                   (int)(end_of(phrases, phrase->name + word.n_words - 1) - typed), typed);
    out->is_only_occasion = phrases->n == 1 && phrase->end - phrase->first == word.n_words;
}

enum ica_status ica_filtered_text_init(struct ica_filtered_text *out, const char *text,
                                       const struct ica_filter_context *context,
                                       struct ica_error *err)
{
    struct ica_filter_phrases phrases;
    ica_filter_phrases_find(&phrases, text, context);
    out->content = text;
    out->language = context->language;
    if (phrases.n == 0) {
        return ICA_OK;
    }
    out->filters.content =
        phrases.has_content ? copy_without(text, &phrases, ~0U) : ica_text_copy("");
    out->content = phrases.has_content ? out->filters.content : NULL;
    out->language = phrases.language;
    unsigned loose = 0;
    bool has_memory = out->filters.content != NULL;
    for (size_t i = 0; i < phrases.n; i++) {
        const struct ica_filter_phrase *phrase = &phrases.items[i];
        const char *typed = start_of(&phrases, phrase->first);
        struct ica_search_filter *filter = &out->filters.items[out->filters.n++];
        *filter = (struct ica_search_filter){
            .kind = phrase->rule.kind,
            .text = ica_text_copy_utf8(typed, (size_t)(end_of(&phrases, phrase->end - 1) - typed)),
            .label = copy_label(&phrases, phrase, context->language),
            .text_without = copy_without(text, &phrases, 1U << i)};
        out->rules.items[out->rules.n++] = phrase->rule;
        out->rules.items[i].may_be_content = may_be_content(&phrases, phrase);
        loose |= (unsigned)out->rules.items[i].may_be_content << i;
        find_occasion(out, &phrases, phrase);
        has_memory &= filter->text && filter->label && filter->text_without;
    }
    out->loose_content = loose ? copy_without(text, &phrases, ~loose) : NULL;
    return has_memory && (out->loose_content || !loose) ? ICA_OK : ica_error_nomem(err, "a search");
}
