/* SPDX-License-Identifier: Apache-2.0 */
#include "application/search/filtered_search.h"

#include <stdlib.h>

#include "application/search/text_filters.h"
#include "base/memory.h"
#include "base/text.h"

struct selection {
    const struct ica_indexed_photos *photos; /* `own`, or the library's */
    struct ica_indexed_photos own;
    struct ica_filtered_text text;
    int64_t *ids; /* of the photos that pass, by date */
    bool *passes; /* per photo */
};

/* ---- Selecting ---- */

static enum ica_status read_photos(struct selection *selection,
                                   const struct ica_folder_search *search, struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (search->packed && search->packed->photos.facts.is_prepared) {
        selection->photos = &search->packed->photos;
        return ICA_OK;
    }
    selection->photos = &selection->own;
    for (size_t i = 0; i < search->n_folders && !status; i++) {
        status = ica_indexed_photos_read(&selection->own, search->index, search->folders[i]->path,
                                         i, &search->engine->embedder->model, search->options, err);
    }
    ica_searched_photos_prepare(&selection->own.facts);
    return status;
}

static uint32_t labels_of(const void *context, int64_t id)
{
    const struct selection *selection = context;
    const struct ica_filter_rules *rules = &selection->text.rules;
    const struct ica_indexed_photo *photo = &selection->photos->items[id];
    return ica_filter_rules_match_label(rules, photo->path) |
           (photo->notes ? ica_filter_rules_match_label(rules, photo->notes) : 0);
}

static enum ica_status apply_filters(struct selection *selection, struct ica_error *err)
{
    struct ica_search_filters *filters = &selection->text.filters;
    selection->ids = ica_array_new(selection->photos->n, sizeof *selection->ids);
    selection->passes = ica_array_new(selection->photos->n, sizeof *selection->passes);
    if (!selection->ids || !selection->passes) {
        return ica_error_nomem(err, "a search");
    }
    ica_filter_rules_select(&selection->text.rules, &selection->photos->facts, labels_of, selection,
                            selection->ids, filters);
    for (size_t i = 0; i < filters->n_passing; i++) {
        selection->passes[selection->ids[i]] = true;
    }
    return ICA_OK;
}

static enum ica_status select_photos(struct selection *selection,
                                     const struct ica_folder_search *search, const char *text,
                                     enum ica_language language, struct ica_error *err)
{
    struct ica_text_outlook outlook;
    enum ica_status status =
        ica_text_filters_foresee(&outlook, search->engine, text, language, err);
    if (status || !outlook.may_have_filters) {
        return status;
    }
    status = read_photos(selection, search, err);
    if (!status) {
        status = ica_text_filters_find(&selection->text, search->engine, text, language,
                                       &selection->photos->facts, err);
    }
    return status || selection->text.rules.n == 0 ? status : apply_filters(selection, err);
}

static bool is_selected(const void *context, size_t folder, const char *path)
{
    const struct selection *selection = context;
    size_t at = ica_indexed_photos_find(selection->photos, folder, path);
    return at != SIZE_MAX && selection->passes[at];
}

/* ---- Searching ---- */

static enum ica_status list_selected(const struct selection *selection, size_t limit,
                                     struct ica_search_hits *hits, struct ica_error *err)
{
    hits->capacity = ica_size_min(limit, selection->text.filters.n_passing);
    hits->items = ica_array_new(hits->capacity, sizeof *hits->items);
    bool has_memory = hits->items != NULL;
    for (; has_memory && hits->n_items < hits->capacity; hits->n_items++) {
        const struct ica_indexed_photo *photo =
            &selection->photos->items[selection->ids[hits->n_items]];
        char *path = ica_text_copy(photo->path);
        hits->items[hits->n_items] = (struct ica_search_hit){photo->folder, path, 1};
        has_memory = path != NULL;
    }
    return has_memory ? ICA_OK : ica_error_nomem(err, "the search results");
}

static enum ica_status rank_selected(const struct selection *selection,
                                     const struct ica_folder_search *search,
                                     struct ica_text_query *query, struct ica_search_hits *hits,
                                     struct ica_search_hits *pending, struct ica_error *err)
{
    const struct ica_filtered_text *text = &selection->text;
    struct ica_search_options options = *search->options;
    struct ica_folder_search narrowed = *search;
    options.admits = selection->passes ? is_selected : NULL;
    options.admits_context = selection;
    narrowed.options = &options;
    narrowed.query = query;
    enum ica_status status =
        query->scoring
            ? ICA_OK
            : ica_text_query_init(query, search->engine, text->content, text->language, err);
    return status ? status : ica_folder_search_run(&narrowed, hits, pending, err);
}

enum ica_status ica_filtered_search_check(struct ica_understood_text *out,
                                          const struct ica_engine *engine, const char *text,
                                          enum ica_language language, struct ica_error *err)
{
    struct ica_text_outlook outlook;
    enum ica_status status = ica_text_filters_foresee(&outlook, engine, text, language, err);
    if (!status && outlook.has_content) { /* else SigLIP would have no candidates to look at */
        status = ica_text_search_require_first_pass(engine, err);
    }
    return status || outlook.may_have_filters
               ? status
               : ica_text_query_init(&out->query, engine, text, language, err);
}

enum ica_status ica_filtered_search_run(const struct ica_folder_search *search, const char *text,
                                        enum ica_language language,
                                        struct ica_understood_text *understood,
                                        struct ica_search_hits *hits,
                                        struct ica_search_hits *pending, struct ica_error *err)
{
    struct selection selection = {.text = {.content = text, .language = language}};
    enum ica_status status = select_photos(&selection, search, text, language, err);
    if (!status) {
        status = selection.text.content
                     ? rank_selected(&selection, search, &understood->query, hits, pending, err)
                     : list_selected(&selection, search->options->limit, hits, err);
    }
    if (selection.passes) {
        hits->n_searched = selection.photos->n;
    }
    understood->filters = selection.text.filters;
    ica_indexed_photos_clear(&selection.own);
    free(selection.ids);
    free(selection.passes);
    return status;
}

void ica_understood_text_report(const struct ica_understood_text *text, size_t n_pending,
                                struct ica_search_answer *answer)
{
    const struct ica_text_query *query = &text->query;
    answer->english = query->english || text->filters.n == 0 ? query->english : "";
    answer->filters = &text->filters;
    answer->unknown_words = query->unknown_words;
    answer->n_unknown_words = query->n_unknown_words;
    answer->refiner = query->refiner ? &query->refiner->model : NULL;
    answer->n_pending = n_pending;
}

void ica_understood_text_clear(struct ica_understood_text *text)
{
    ica_search_filters_clear(&text->filters);
    ica_text_query_clear(&text->query);
}
