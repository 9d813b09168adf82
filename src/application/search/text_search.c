/* SPDX-License-Identifier: Apache-2.0 */
/* Text search over any source of images: dates and places in the query filter the images, and its
 * other words rank them. */
#include "application/search/text_search.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "application/search/text_ranking.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/search/folded_text.h"
#include "ports/tokenizer.h"

#define FEW_MATCHES 5 /* a shorter list looks as if photos were missing */

/* The query, and whether each row passes its date and place filters. */
struct selection {
    struct ica_filtered_text text;
    enum ica_filter_verdict *verdicts;
};

/* ---- Dates and places ---- */

/* Relative dates count from today in this machine's time zone. */
static int64_t local_today(void)
{
    time_t now = time(NULL);
    struct tm local;
    return ica_day_of_time(now + (localtime_r(&now, &local) ? local.tm_gmtoff : 0));
}

/* Find the phrases that may be filters, without looking up the places of the photos. */
static enum ica_status find_filter_phrases(const struct ica_text_search *search,
                                           struct ica_filter_context *context,
                                           struct ica_filter_phrases *phrases,
                                           struct ica_error *err)
{
    static const struct ica_search_tables no_tables;
    const struct ica_search_tables *tables = &no_tables;
    struct ica_vocabulary_source *vocabulary = search->engine->vocabulary;
    enum ica_status status =
        vocabulary ? ica_vocabulary_get_search_tables(vocabulary, &tables, err) : ICA_OK;
    phrases->n = 0;
    if (!status &&
        strlen(search->text) <= ICA_MAX_TOKEN_TEXT) { /* the query refuses a longer one */
        *context = (struct ica_filter_context){
            .terms = &tables->terms, .today = local_today(), .language = search->language};
        ica_filter_phrases_find(phrases, search->text, context);
    }
    return status;
}

static uint32_t match_rules(const void *rules, const char *folded)
{
    return ica_filter_rules_match_label(rules, folded);
}

static enum ica_status apply_filters(struct ica_search_source *source,
                                     const struct ica_searched_photos *photos,
                                     struct selection *selection, struct ica_error *err)
{
    struct ica_filtered_text *text = &selection->text;
    const struct ica_label_query rules = {match_rules, &text->rules, true};
    struct ica_label_match *labels = ica_array_new(photos->n, sizeof *labels);
    if (!labels) {
        return ica_error_nomem(err, "a search");
    }
    uint32_t places = 0; /* an event's title places all its photos, but they have their own dates */
    for (size_t i = 0; i < text->rules.n; i++) {
        places |= (uint32_t)(text->rules.items[i].kind == ICA_FILTER_PLACE) << i;
    }
    enum ica_status status = ica_source_match_labels(source, &rules, labels, err);
    for (size_t i = 0; i < photos->n; i++) {
        size_t row = (size_t)photos->items[i].id;
        if (selection->verdicts[row] != ICA_FILTER_FAILS) {
            selection->verdicts[row] = ica_filter_rules_judge(
                &text->rules, &photos->items[i],
                labels[row].given | (labels[row].inferred & places), &text->filters);
        }
    }
    free(labels);
    return status;
}

static void list_by_date(const struct ica_searched_photos *photos,
                         const struct selection *selection, struct ica_text_results *out)
{
    for (size_t i = 0; i < photos->n; i++) {
        size_t row = (size_t)photos->items[i].id;
        if (selection->verdicts[row] == ICA_FILTER_PASSES) {
            out->hits[out->n_hits++] =
                (struct ica_text_hit){.row = row, .score = 1, .match = ICA_MATCH_CONFIDENT};
        }
    }
}

/* If the text has only dates and places, this also lists the hits. */
static enum ica_status select_rows(const struct ica_text_search *search,
                                   struct selection *selection, struct ica_text_results *out,
                                   struct ica_error *err)
{
    struct ica_search_source *source = search->source;
    size_t n = source->catalogue->n_rows;
    *selection = (struct selection){.text = {.content = search->text, .language = search->language},
                                    .verdicts = ica_array_new(n, sizeof *selection->verdicts)};
    out->hits = ica_array_new(n, sizeof *out->hits);
    if (!selection->verdicts || !out->hits) {
        return ica_error_nomem(err, "a search");
    }
    for (size_t row = 0; row < n; row++) {
        selection->verdicts[row] =
            !source->admitted || source->admitted[row] ? ICA_FILTER_PASSES : ICA_FILTER_FAILS;
    }
    struct ica_filter_context context = {0};
    struct ica_filter_phrases phrases = {0};
    enum ica_status status =
        search->text ? find_filter_phrases(search, &context, &phrases, err) : ICA_OK;
    if (status || (search->text && phrases.n == 0)) {
        return status;
    }
    status = ica_search_catalogue_photos(source->catalogue, &context.photos, err);
    if (!status && search->text) {
        status = ica_filtered_text_init(&selection->text, search->text, &context, err);
    }
    if (!status && selection->text.rules.n > 0) {
        status = apply_filters(source, context.photos, selection, err);
    }
    if (!status && !selection->text.content) {
        list_by_date(context.photos, selection, out);
    }
    out->filters = selection->text.filters;
    return status;
}

static void selection_clear(struct selection *selection)
{
    free(selection->text.loose_content);
    free(selection->verdicts);
}

/* ---- Words ---- */

static size_t count_hits(const struct ica_text_results *results, enum ica_match weakest)
{
    size_t n = 0;
    for (size_t i = 0; i < results->n_hits; i++) {
        n += results->hits[i].match <= weakest;
    }
    return n;
}

/* Rank the rows that pass the filters, or for ICA_MATCH_UNFILTERED the undecided ones. The latter
 * are worth the refiner's time only if nothing else matches. */
static enum ica_status rank_rows(const struct ica_text_search *search,
                                 const struct selection *selection,
                                 const struct ica_text_query *query, enum ica_match match,
                                 struct ica_text_results *out, struct ica_error *err)
{
    size_t n = search->source->catalogue->n_rows;
    bool *is_wanted = ica_array_new(n, sizeof *is_wanted);
    if (!is_wanted) {
        return ica_error_nomem(err, "a search");
    }
    for (size_t row = 0; row < n; row++) {
        is_wanted[row] = match == ICA_MATCH_UNFILTERED
                             ? selection->verdicts[row] == ICA_FILTER_UNDECIDED
                             : selection->verdicts[row] == ICA_FILTER_PASSES;
    }
    bool refines = count_hits(out, ICA_MATCH_CONFIDENT) == 0;
    enum ica_status status = ica_text_rank(search, query, is_wanted, match, refines, out, err);
    free(is_wanted);
    return status;
}

static enum ica_status rank_undecided(const struct ica_text_search *search,
                                      const struct selection *selection,
                                      struct ica_text_results *out, struct ica_error *err)
{
    const struct ica_filtered_text *text = &selection->text;
    bool has_any = false;
    for (size_t row = 0; row < search->source->catalogue->n_rows; row++) {
        has_any |= selection->verdicts[row] == ICA_FILTER_UNDECIDED;
    }
    if (!has_any || (!text->content && !text->loose_content) ||
        !ica_text_search_is_supported(search->engine)) {
        return ICA_OK;
    }
    if (search->reach == ICA_REACH_CONFIDENT ||
        count_hits(out, ICA_MATCH_CONFIDENT) > search->limit) {
        out->has_weaker = search->reach != ICA_REACH_ALL;
        return ICA_OK;
    }
    struct ica_text_query loose = {0};
    enum ica_status status =
        text->loose_content
            ? ica_text_query_init(&loose, search->engine, text->loose_content, text->language, err)
            : ICA_OK;
    status = status ? status
                    : rank_rows(search, selection, text->loose_content ? &loose : &out->query,
                                ICA_MATCH_UNFILTERED, out, err);
    ica_text_query_clear(&loose);
    return status;
}

/* Rank by how much the images look like the occasion. Those from its days match whatever they show.
 * Without a year or a place it is no filter, since people celebrate on other days too. */
static enum ica_status rank_occasion(const struct ica_text_search *search,
                                     const struct selection *selection,
                                     struct ica_text_results *out, struct ica_error *err)
{
    const struct ica_filtered_text *text = &selection->text;
    const bool *admitted = search->source->admitted;
    size_t n = search->source->catalogue->n_rows;
    bool *is_left = ica_array_new(n, sizeof *is_left);
    free(out->filters.content);
    out->filters.content = ica_text_copy_utf8(text->occasion, strlen(text->occasion));
    if (!is_left || !out->filters.content) {
        free(is_left);
        return ica_error_nomem(err, "a search");
    }
    for (size_t row = 0; row < n; row++) {
        is_left[row] = text->is_only_occasion ? !admitted || admitted[row]
                                              : selection->verdicts[row] == ICA_FILTER_PASSES;
    }
    enum ica_status status =
        ica_text_query_init(&out->query, search->engine, text->occasion, text->language, err);
    status = status
                 ? status
                 : ica_text_rank(search, &out->query, is_left, ICA_MATCH_CONFIDENT, true, out, err);
    bool counts_days = search->threshold <= -1;
    for (struct ica_text_hit *hit = out->hits; hit < out->hits + out->n_hits; hit++) {
        is_left[hit->row] = false;
        if (counts_days && selection->verdicts[hit->row] == ICA_FILTER_PASSES) {
            hit->match = ICA_MATCH_CONFIDENT;
        }
    }
    for (size_t row = 0; row < n && counts_days; row++) {
        if (is_left[row] && selection->verdicts[row] == ICA_FILTER_PASSES) {
            out->hits[out->n_hits++] =
                (struct ica_text_hit){.row = row, .match = ICA_MATCH_CONFIDENT};
        }
    }
    if (text->is_only_occasion) {
        ica_search_filters_clear(&out->filters);
    }
    free(is_left);
    return status;
}

static int by_rank(const void *left, const void *right)
{
    const struct ica_text_hit *a = left;
    const struct ica_text_hit *b = right;
    int order = (a->match > b->match) - (a->match < b->match);
    order = order ? order : (a->score < b->score) - (a->score > b->score);
    return order ? order : (a->row > b->row) - (a->row < b->row);
}

static uint32_t match_whole(const void *wanted, const char *folded)
{
    return strcmp(wanted, folded) == 0;
}

/* A file's name with its suffix asks for that file, whatever its words mean: put it first. */
static enum ica_status lead_with_named_files(const struct ica_text_search *search,
                                             struct ica_text_results *out, struct ica_error *err)
{
    const struct ica_search_source *source = search->source;
    const char *name = ica_path_name(search->text ? search->text : "");
    if (strlen(name) <= ica_path_stem_length(name) + 1) {
        return ICA_OK;
    }
    size_t n = source->catalogue->n_rows;
    char folded[ICA_MAX_FOLDED_LABEL];
    (void)ica_text_fold(name, folded, sizeof folded);
    const struct ica_label_query whole = {.match = match_whole, .context = folded};
    struct ica_label_match *named = ica_array_new(n, sizeof *named);
    struct ica_text_hit *hits = ica_array_new(n, sizeof *hits);
    if (!named || !hits) {
        free(named);
        free(hits);
        return ica_error_nomem(err, "a search");
    }
    enum ica_status status = ica_search_catalogue_match(source->catalogue, &whole, named, err);
    size_t n_hits = 0;
    for (size_t row = 0; row < n; row++) {
        if (named[row].given && (!source->admitted || source->admitted[row])) {
            hits[n_hits++] = (struct ica_text_hit){
                .row = row, .score = 1, .match = ICA_MATCH_CONFIDENT, .is_named = true};
        }
    }
    for (size_t i = 0; i < out->n_hits; i++) {
        if (!named[out->hits[i].row].given) {
            hits[n_hits++] = out->hits[i];
        }
    }
    free(named);
    free(out->hits);
    out->hits = hits;
    out->n_hits = n_hits;
    return status;
}

static void truncate_hits(const struct ica_text_search *search, struct ica_text_results *out)
{
    size_t n = count_hits(out, ICA_MATCH_UNFILTERED);
    size_t n_enough =
        search->reach == ICA_REACH_FILL ? FEW_MATCHES : search->reach == ICA_REACH_AUTO;
    bool falls_back = n < n_enough && search->threshold <= -1;
    n = search->reach == ICA_REACH_ALL || falls_back ? out->n_hits : n;
    out->has_weaker |= n < out->n_hits;
    out->has_more = n > search->limit;
    out->n_hits = ica_size_min(n, search->limit);
}

/* ---- The search ---- */

enum ica_status ica_text_search_check(const struct ica_text_search *search,
                                      struct ica_text_results *out, struct ica_error *err)
{
    struct ica_filter_context context;
    struct ica_filter_phrases phrases;
    enum ica_status status = find_filter_phrases(search, &context, &phrases, err);
    if (!status && (phrases.n == 0 || phrases.has_content)) {
        status = ica_text_search_require_first_pass(search->engine, err);
    }
    return status || phrases.n > 0 ? status
                                   : ica_text_query_init(&out->query, search->engine, search->text,
                                                         search->language, err);
}

enum ica_status ica_text_search_run(const struct ica_text_search *search,
                                    struct ica_text_results *out, struct ica_error *err)
{
    struct selection selection;
    const struct ica_filtered_text *text = &selection.text;
    enum ica_status status = select_rows(search, &selection, out, err);
    size_t n_by_date = out->n_hits;
    bool is_occasion = *text->occasion && ica_text_search_is_supported(search->engine);
    if (!status && is_occasion) {
        n_by_date = out->n_hits = 0;
        status = rank_occasion(search, &selection, out, err);
    }
    if (!status && text->content && !out->query.scoring) {
        status =
            ica_text_query_init(&out->query, search->engine, text->content, text->language, err);
    }
    if (!status && text->content) {
        status = rank_rows(search, &selection, &out->query, ICA_MATCH_CONFIDENT, out, err);
    }
    if (!status && !(is_occasion && text->is_only_occasion)) {
        status = rank_undecided(search, &selection, out, err);
    }
    if (!status) {
        qsort(out->hits + n_by_date, out->n_hits - n_by_date, sizeof *out->hits, by_rank);
        status = lead_with_named_files(search, out, err);
        truncate_hits(search, out);
    }
    selection_clear(&selection);
    return status;
}

enum ica_status ica_text_search_filter(const struct ica_text_search *search,
                                       struct ica_text_results *out, struct ica_error *err)
{
    struct selection selection;
    enum ica_status status = select_rows(search, &selection, out, err);
    if (!status && selection.text.content) {
        status =
            ica_error_set(err, ICA_EINVALID,
                          "\"filter\" takes only dates and places, such as \"Portugal 2024\". A "
                          "place is recognised only if the collection has a photo from there.");
    }
    selection_clear(&selection);
    return status;
}

void ica_text_results_report(const struct ica_text_results *results,
                             struct ica_search_answer *answer)
{
    const struct ica_text_query *query = &results->query;
    answer->english = query->english || results->filters.n == 0 ? query->english : "";
    answer->filters = &results->filters;
    answer->unknown_words = query->unknown_words;
    answer->n_unknown_words = query->n_unknown_words;
    answer->refiner = query->refiner ? &query->refiner->model : NULL;
    answer->n_pending = results->n_pending;
    answer->has_more = results->has_more;
    answer->has_weaker = results->has_weaker;
}

void ica_text_results_clear(struct ica_text_results *results)
{
    ica_search_filters_clear(&results->filters);
    ica_text_query_clear(&results->query);
    free(results->hits);
    *results = (struct ica_text_results){0};
}
