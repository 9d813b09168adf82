/* SPDX-License-Identifier: Apache-2.0 */
#include "domain/search/filter_rules.h"

#include <string.h>

#include "domain/events/period.h"

/* A partial date must lie wholly within the span. The middle day rules out a span such as winter,
 * which has both ends of a year. */
static bool covers_date(const struct ica_date_span *span, const struct ica_searched_photo *photo)
{
    int64_t first = ica_day_of_time(photo->time_s);
    int64_t last = ica_period_last_day(first, photo->precision);
    return ica_date_span_contains(span, first, photo->hemisphere) &&
           (first == last || (ica_date_span_contains(span, last, photo->hemisphere) &&
                              ica_date_span_contains(span, (first + last) / 2, photo->hemisphere)));
}

static bool covers(const struct ica_filter_rule *rule, const struct ica_searched_photo *photo)
{
    if (rule->kind == ICA_FILTER_DATE) {
        return photo->time_s != ICA_UNDATED && covers_date(&rule->span, photo);
    }
    for (size_t i = 0; i < rule->n_places; i++) {
        if (ica_place_ids_include(photo->places, rule->places[i])) {
            return true;
        }
    }
    return false;
}

bool ica_filter_rules_overlap(const struct ica_filter_rule *a, const struct ica_filter_rule *b,
                              const struct ica_searched_photos *photos)
{
    for (size_t i = 0; i < photos->n; i++) {
        if (covers(a, &photos->items[i]) && covers(b, &photos->items[i])) {
            return true;
        }
    }
    return false;
}

static bool has_phrase(const char *text, const char *phrase)
{
    size_t size = strlen(phrase);
    for (const char *at = text; size > 0 && (at = strstr(at, phrase)); at++) {
        if ((at == text || at[-1] == ' ') && (at[size] == ' ' || at[size] == '\0')) {
            return true;
        }
    }
    return false;
}

uint32_t ica_filter_rules_match_label(const struct ica_filter_rules *rules, const char *folded)
{
    uint32_t found = 0;
    for (size_t i = 0; i < rules->n; i++) {
        for (size_t k = 0; k < rules->items[i].n_spellings; k++) {
            found |= (uint32_t)has_phrase(folded, rules->items[i].spellings[k]) << i;
        }
    }
    return found;
}

static bool is_undecidable(const struct ica_filter_rule *rule,
                           const struct ica_searched_photo *photo)
{
    bool lacks_fact = rule->kind == ICA_FILTER_DATE ? photo->time_s == ICA_UNDATED
                                                    : !photo->has_position && !photo->places[0];
    return !rule->is_excluded && (lacks_fact || rule->may_be_content);
}

enum ica_filter_verdict ica_filter_rules_judge(const struct ica_filter_rules *rules,
                                               const struct ica_searched_photo *photo,
                                               uint32_t labels, struct ica_search_filters *counts)
{
    enum ica_filter_verdict worst = ICA_FILTER_PASSES;
    enum ica_filter_verdict group = ICA_FILTER_FAILS; /* the best among alternatives */
    bool is_named = false;
    for (size_t i = 0; i < rules->n; i++) {
        const struct ica_filter_rule *rule = &rules->items[i];
        bool is_covered = covers(rule, photo);
        labels |= rule->contains_previous ? (labels << 1 & 1U << i) : 0;
        bool passes = (is_covered || (labels >> i & 1U)) != rule->is_excluded;
        enum ica_filter_verdict own = passes                        ? ICA_FILTER_PASSES
                                      : is_undecidable(rule, photo) ? ICA_FILTER_UNDECIDED
                                                                    : ICA_FILTER_FAILS;
        is_named |= passes && !is_covered && !rule->is_excluded && rule->kind == ICA_FILTER_DATE;
        counts->items[i].n_images += passes;
        group = rule->is_alternative && group > own ? group : own;
        if (i + 1 == rules->n || !rule[1].is_alternative) {
            worst = group < worst ? group : worst;
        }
    }
    counts->n_passing += worst == ICA_FILTER_PASSES;
    return worst == ICA_FILTER_PASSES && is_named ? ICA_FILTER_PASSES_BY_NAME : worst;
}
