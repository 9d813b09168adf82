/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the options `by` (an aspect such as subject or colour) and `into` (the user's own group
 * names) into categories for zero-shot classification. */
#include "application/sorting/categories.h"

#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "application/models/model_set.h"
#include "application/sorting/own_words.h"
#include "base/text.h"
#include "domain/dataset/class_list.h"
#include "domain/search/parsed_query.h"
#include "domain/stages.h"
#include "domain/themes/contents.h"
#include "domain/vectors/dot.h"
#include "ports/tokenizer.h"

#define N_SUGGESTIONS 3

struct reader {
    const struct ica_grouping_options *options;
    const struct ica_monitor *monitor;
    bool only_checks;
    struct ica_vocabulary_source *source;
    const struct ica_name_tree *tree;
    const struct ica_search_tables *tables;
    struct ica_text_embedder *encoder; /* NULL without SigLIP */
    bool is_other_model; /* `encoder` is that of the run's model, which the vocabulary is not for */
    struct ica_feature_cache *cache;
    const char *subject; /* English; follows each name, unless it is NULL */
};

/* The known phrase that is spelt most like `word`, other than the forms of the `n` found so far. */
static const struct ica_term *suggest(const struct ica_term_index *index, const char *word,
                                      enum ica_language language,
                                      const struct ica_term *const found[], size_t n)
{
    const struct ica_term *best = index->terms;
    size_t least = SIZE_MAX;
    for (const struct ica_term *term = best; term < index->terms + index->n_terms; term++) {
        bool is_new = term->meaning.language == language && term->meaning.rank != ICA_TERM_JOINED &&
                      term->meaning.role <= ICA_TERM_MODIFIER;
        for (size_t i = 0; i < n; i++) {
            is_new &= found[i]->meaning.entry != term->meaning.entry;
        }
        size_t distance = is_new ? ica_text_distance(word, term->phrase) : SIZE_MAX;
        if (distance < least) {
            least = distance;
            best = term;
        }
    }
    return best;
}

static enum ica_status reject_word(const struct reader *reader, const struct ica_query_term *word,
                                   enum ica_language language, struct ica_error *err)
{
    const struct ica_term *near[N_SUGGESTIONS] = {0};
    for (size_t i = 0; i < N_SUGGESTIONS; i++) {
        near[i] = suggest(&reader->tables->terms, word->folded, language, near, i);
    }
    return ica_error_set(err, ICA_EINVALID,
                         "Unknown word \"%.*s\"; did you mean \"%s\", \"%s\" or \"%s\"? For any "
                         "English phrase, run `image-cluster-ai models pull %s`.",
                         (int)word->typed_size, word->typed, near[0]->phrase, near[1]->phrase,
                         near[2]->phrase, ICA_SIGLIP_MODEL);
}

static enum ica_status embed_text(const struct reader *reader, const char *text, float embedding[],
                                  struct ica_error *err)
{
    enum ica_status status = ICA_OK;
    if (!ica_cached_text_find(reader->encoder, reader->cache, text, embedding)) {
        status = ica_cached_text_embed(reader->encoder, reader->cache, text, embedding, err);
        ica_feature_cache_flush(reader->cache);
    }
    (void)ica_unit_length(embedding, reader->encoder->model.dim, embedding);
    return status;
}

/* Add a prompt for `text` as it is, or else for the English of `terms`. */
static enum ica_status add_reading(const struct reader *reader, struct ica_categories *categories,
                                   size_t index, const char *text,
                                   const struct ica_parsed_query *terms, struct ica_error *err)
{
    const struct ica_vocabulary *vocabulary = reader->tree->vocabulary;
    float *embedding =
        ica_scratch_array(&categories->memory, reader->encoder->model.dim, sizeof *embedding);
    struct ica_buffer prompt = {.max_bytes = ICA_MAX_TOKEN_TEXT};
    /* With the article, SigLIP knows most names better, even plurals and those of people. */
    enum ica_status status = embedding ? ica_buffer_append_text(&prompt, "a photo of a ", err)
                                       : ica_error_nomem(err, "the categories");
    if (!status) {
        status = text ? ica_buffer_append_text(&prompt, text, err)
                      : ica_query_write_english(terms, vocabulary, &prompt, err);
    }
    if (!status && reader->subject) {
        status = ica_buffer_printf(&prompt, err, " %s", reader->subject);
    }
    for (size_t i = 0; i < prompt.size; i++) { /* datasets call their classes "sea_lion" */
        prompt.data[i] = prompt.data[i] == '_' ? ' ' : prompt.data[i];
    }
    status = status ? status : embed_text(reader, ica_buffer_text(&prompt), embedding, err);
    if (!status) {
        ica_category_add_phrase(categories, index, embedding);
    }
    ica_buffer_clear(&prompt);
    return status;
}

/* The encoder knows only English, and overlooks "without". An English user's foreign word is read
 * in both ways, because "Corona" need not be a crown. */
static enum ica_status add_readings(const struct reader *reader, struct ica_categories *categories,
                                    size_t index, const char *text, struct ica_error *err)
{
    struct ica_parsed_query terms;
    ica_query_parse(&terms, &reader->tables->terms, text, reader->options->language);
    bool has_exclusion = ica_query_terms(&terms, true) != 0;
    bool has_wanted = ica_query_terms(&terms, false) != 0; /* the sign "no entry" has none */
    bool is_rewritten = has_wanted && (has_exclusion || terms.language != ICA_LANGUAGE_EN);
    bool may_be_english = terms.n_terms == 1 && reader->options->language == ICA_LANGUAGE_EN;
    enum ica_status status = !is_rewritten || may_be_english
                                 ? add_reading(reader, categories, index, text, NULL, err)
                                 : ICA_OK;
    return status || !is_rewritten ? status
                                   : add_reading(reader, categories, index, NULL, &terms, err);
}

static bool is_known(const struct ica_query_term *term)
{
    return term->entry != ICA_NO_TERM && !term->is_corrected;
}

/* "Dogs" and "cats or dogs", but neither "black or white" nor "cats or guide dogs". */
static bool is_list_of_nouns(const struct ica_parsed_query *terms)
{
    bool is_list = terms->n_terms > 0;
    for (size_t i = 0; i < terms->n_terms; i++) {
        const struct ica_query_term *term = &terms->terms[i];
        is_list &= !term->is_modifier && !term->is_excluded && (i == 0 || term->is_alternative);
    }
    return is_list;
}

/* The encoder does not understand "or", so each alternative is a prompt. */
static enum ica_status encode(const struct reader *reader, struct ica_categories *categories,
                              size_t index, const struct ica_parsed_query *terms,
                              struct ica_error *err)
{
    if (!ica_monitor_step(reader->monitor, ICA_STAGE_CLUSTERING, index, categories->n)) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    if (terms->n_terms == 1 || !is_list_of_nouns(terms)) {
        return add_readings(reader, categories, index, categories->items[index].name, err);
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 0; i < terms->n_terms && !status; i++) {
        char noun[ICA_MAX_THEME];
        (void)snprintf(noun, sizeof noun, "%.*s", (int)terms->terms[i].typed_size,
                       terms->terms[i].typed);
        status = add_readings(reader, categories, index, noun, err);
    }
    return status;
}

/* Without the encoder, the vocabulary must know every word. */
static enum ica_status check_words(const struct reader *reader, const char *name,
                                   const struct ica_parsed_query *terms, struct ica_error *err)
{
    if (!ica_query_terms(terms, false)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The name \"%s\" does not say what its images show.", name);
    }
    for (size_t i = 0; i < terms->n_terms; i++) {
        if (!is_known(&terms->terms[i])) {
            return reject_word(reader, &terms->terms[i], terms->language, err);
        }
    }
    return ICA_OK;
}

/* The user's own words sort better than the vocabulary's prompts for them. So with an encoder, the
 * vocabulary only adds which kinds a noun has. */
static enum ica_status resolve_name(const struct reader *reader, struct ica_categories *categories,
                                    size_t index, const struct ica_parsed_query *terms,
                                    const bool is_taken[], struct ica_error *err)
{
    enum ica_status status =
        reader->encoder ? ICA_OK : check_words(reader, categories->items[index].name, terms, err);
    if (status || reader->only_checks) {
        return status;
    }
    if (!reader->encoder) {
        ica_category_set_terms(categories, index, terms, is_taken);
        return ICA_OK;
    }
    if (is_list_of_nouns(terms) && !reader->subject) {
        ica_category_set_kinds(categories, index, terms, is_taken);
    }
    return encode(reader, categories, index, terms, err);
}

static enum ica_status resolve_names(const struct reader *reader, struct ica_categories *categories,
                                     struct ica_error *err)
{
    struct ica_parsed_query *parsed =
        ica_scratch_array(&categories->memory, categories->n, sizeof *parsed);
    bool *is_taken =
        ica_scratch_array(&categories->memory, reader->tree->n_names, sizeof *is_taken);
    if (categories->memory.failed) {
        return ica_error_nomem(err, "the categories");
    }
    for (size_t i = 1; i < categories->n; i++) {
        const struct ica_query_term *term = parsed[i].terms;
        ica_query_parse(&parsed[i], &reader->tables->terms, categories->items[i].name,
                        reader->options->language);
        if (parsed[i].n_terms == 1 && term->entry < reader->tree->vocabulary->n_names) {
            is_taken[term->entry] = true;
        }
    }
    if (ica_categories_adopt_colours(categories, parsed)) {
        return ICA_OK;
    }
    enum ica_status status = ICA_OK;
    for (size_t i = 1; i < categories->n && !status; i++) {
        status = resolve_name(reader, categories, i, &parsed[i], is_taken, err);
    }
    return status;
}

/* A repeated name counts once, and "Other photos" is there already. */
static enum ica_status add_name(struct ica_categories *categories, const char *typed, size_t length,
                                struct ica_error *err)
{
    struct ica_category category = {0};
    if (length >= sizeof category.name || categories->n > ICA_MAX_CATEGORIES) {
        return ica_error_set(
            err, ICA_EINVALID,
            "The option \"into\" takes up to %d names of up to %d bytes; \"%.*s\" is beyond that.",
            ICA_MAX_CATEGORIES, ICA_MAX_THEME - 1,
            (int)ica_text_cut(typed, length < 40 ? length : 40), typed);
    }
    for (size_t i = 0; i < length; i++) {
        category.name[i] = (char)((unsigned char)typed[i] < ' ' ? ' ' : typed[i]);
    }
    bool is_new = !ica_theme_is_other(category.name);
    for (size_t i = 0; i < categories->n; i++) {
        is_new &= strcasecmp(categories->items[i].name, category.name) != 0;
    }
    if (is_new) {
        categories->items[categories->n++] = category;
    }
    return ICA_OK;
}

/* An entry stays whole if its name is also that of another: "Men > Shoes", "Women > Shoes". */
static enum ica_status add_entry(struct ica_categories *categories, const char *list,
                                 struct ica_class_style style, const char *entry, size_t length,
                                 struct ica_error *err)
{
    const char *name = entry;
    size_t size = ica_class_name(style, &name, length, ICA_MAX_THEME - 1);
    for (size_t at = 0, n; size > 0 && size < length && (n = ica_option_list_next(list, &at));
         at += n) {
        const char *other = list + at;
        bool is_repeat = n == length && strncasecmp(other, entry, n) == 0;
        if (!is_repeat && ica_class_name(style, &other, n, ICA_MAX_THEME - 1) == size &&
            strncasecmp(other, name, size) == 0) {
            return add_name(categories, entry, length, err);
        }
    }
    return size > 0 ? add_name(categories, name, size, err) : ICA_OK;
}

static enum ica_status read_names(const struct reader *reader, struct ica_categories *categories,
                                  struct ica_error *err)
{
    struct ica_buffer lines = {.max_bytes = ICA_MAX_CLASS_LINES};
    enum ica_status status = ica_class_option_read(reader->options->into, &lines, err);
    const char *list = ica_buffer_text(&lines);
    const struct ica_class_style style = ica_class_style_of(list);
    for (size_t at = 0, n; !status && (n = ica_option_list_next(list, &at)); at += n) {
        status = add_entry(categories, list, style, list + at, n, err);
    }
    ica_buffer_clear(&lines);
    if (!status && categories->n == 1) {
        status = ica_error_set(err, ICA_EINVALID, "The option \"into\" needs at least one name.");
    }
    return status ? status : resolve_names(reader, categories, err);
}

/* `*out` lives in the memory of the categories. */
static enum ica_status embed_prompt(const struct reader *reader, struct ica_categories *categories,
                                    size_t index, const char *text, const float **out,
                                    struct ica_error *err)
{
    if (!ica_monitor_step(reader->monitor, ICA_STAGE_CLUSTERING, index, categories->n)) {
        return ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    float *embedding =
        ica_scratch_array(&categories->memory, reader->encoder->model.dim, sizeof *embedding);
    *out = embedding;
    return embedding ? embed_text(reader, text, embedding, err)
                     : ica_error_nomem(err, "the categories");
}

/* The other aspects have prompts for "Other photos". People get no colour, so that skin is not
 * judged. */
static const char *prompt_for_other(const struct ica_categories *categories)
{
    if (categories->aspect == ICA_ASPECT_COLOUR) {
        return "a photo of a person";
    }
    return categories->aspect == ICA_ASPECT_SUBJECT && categories->n > 1 ? "a photo" : NULL;
}

/* The embeddings that come with the program are SigLIP's, as are its rules for "Other photos". */
static enum ica_status fit_to_other_model(const struct reader *reader,
                                          struct ica_categories *categories, struct ica_error *err)
{
    size_t n_texts = 0;
    for (size_t i = 0; i < reader->tree->n_values; i++) {
        n_texts += reader->tree->values[i].n_prompts;
    }
    const char **texts = ica_scratch_array(&categories->memory, n_texts, sizeof *texts);
    if (!texts) {
        return ica_error_nomem(err, "the categories");
    }
    enum ica_status status = reader->source->ops->read_aspect_prompts(
        reader->source, &categories->memory, texts, n_texts, err);
    categories->is_of_other_model = true;
    const char *other = prompt_for_other(categories);
    if (!status && other) {
        const float *embedding = NULL;
        status = embed_prompt(reader, categories, ICA_OTHER_CATEGORY, other, &embedding, err);
        if (!status) {
            ica_categories_describe_other(categories, embedding);
        }
    }
    for (size_t c = 0; c < categories->n; c++) {
        const struct ica_category *category = &categories->items[c];
        for (size_t i = 0; category->value && i < category->n_prompts && !status; i++) {
            status = embed_prompt(reader, categories, c, texts[category->value->first_prompt + i],
                                  &category->prompts[i], err);
        }
    }
    return status;
}

/* The user's own names take the place of the subject. */
static enum ica_status add_level(const struct reader *reader, enum ica_aspect aspect,
                                 struct ica_category_levels *levels, struct ica_error *err)
{
    if (levels->n == ICA_MAX_CATEGORY_LEVELS ||
        (levels->n > 0 && levels->items[0].aspect == aspect)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The option \"by\" takes at most two different aspects, and \"into\" "
                             "counts as the subject.");
    }
    struct ica_categories *categories = &levels->items[levels->n++];
    ica_categories_init(categories, reader->tree, aspect, reader->options->language);
    bool has_names = aspect == ICA_ASPECT_SUBJECT && *reader->options->into;
    enum ica_status status =
        has_names && !categories->memory.failed ? read_names(reader, categories, err) : ICA_OK;
    if (!status && !categories->memory.failed && reader->is_other_model && !reader->only_checks) {
        status = fit_to_other_model(reader, categories, err);
    }
    return categories->memory.failed ? ica_error_nomem(err, "the categories") : status;
}

static enum ica_status open_tables(struct reader *reader, const struct ica_engine *engine,
                                   struct ica_error *err)
{
    const struct ica_model *model = &engine->embedder->model;
    enum ica_status status =
        engine->vocabulary ? ica_vocabulary_get_name_tree(engine->vocabulary, &reader->tree, err)
                           : ICA_OK;
    if (status) {
        return status;
    }
    bool is_siglip = reader->tree && ica_vocabulary_fits(reader->tree->vocabulary, model);
    bool is_default =
        reader->tree && ica_weight_rows_fit(&reader->tree->vocabulary->projection, model);
    reader->source = engine->vocabulary;
    reader->is_other_model = !is_siglip && !is_default;
    if (engine->models && (!is_default || ica_engine_has_siglip(engine))) {
        reader->cache = engine->name_cache;
        reader->encoder = ica_model_set_text(
            engine->models, is_default ? ica_second_embedder_model(engine->siglip) : model);
    }
    if (!reader->tree || (reader->is_other_model && !reader->encoder)) {
        return ica_error_set(err, ICA_EINVALID,
                             "The options \"by\" and \"into\" need the default model or one with a "
                             "text encoder, such as %s, not %s.",
                             ICA_SIGLIP_MODEL, model->name);
    }
    return reader->options && *reader->options->into
               ? ica_vocabulary_get_search_tables(engine->vocabulary, &reader->tables, err)
               : ICA_OK;
}

static enum ica_status read_levels(struct reader *reader, const struct ica_engine *engine,
                                   struct ica_category_levels *out, struct ica_error *err)
{
    const struct ica_grouping_options *options = reader->options;
    const struct ica_clustering_options *clustering = &options->clustering;
    if (strstr(options->by, ICA_BY_PERSON)) {
        return ica_error_set(err, ICA_EINVALID,
                             "To group by person, run `image-cluster-ai cluster --by person`, or "
                             "turn on faces for a collection: with `--faces on`, set_faces(True) "
                             "in Python, or PATCH /v1/collections/{id}/people.");
    }
    if (clustering->strategy != ICA_STRATEGY_AUTO || clustering->n_clusters > 0 ||
        clustering->granularity != 0) {
        return ica_error_set(err, ICA_EINVALID,
                             "The options \"by\" and \"into\" choose the groups, so they cannot be "
                             "used with \"strategy\", \"clusters\" or \"granularity\".");
    }
    enum ica_status status = open_tables(reader, engine, err);
    if (!status && *options->into && !strstr(options->by, "subject")) {
        status = add_level(reader, ICA_ASPECT_SUBJECT, out, err);
    }
    for (size_t at = 0, n; !status && (n = ica_option_list_next(options->by, &at)); at += n) {
        char name[ICA_MAX_OPTION_NAME];
        int aspect = ICA_ASPECT_SUBJECT;
        (void)snprintf(name, sizeof name, "%.*s", (int)n, options->by + at);
        (void)ica_choice_find(ica_aspects, name, &aspect);
        status = add_level(reader, (enum ica_aspect)aspect, out, err);
    }
    return status || out->n > 0 ? status : add_level(reader, ICA_ASPECT_SUBJECT, out, err);
}

enum ica_status ica_category_levels_read(struct ica_category_levels *out,
                                         const struct ica_engine *engine,
                                         const struct ica_grouping_options *options,
                                         const struct ica_monitor *monitor, struct ica_error *err)
{
    struct reader reader = {.options = options, .monitor = monitor};
    return read_levels(&reader, engine, out, err);
}

enum ica_status ica_categories_read_kinds(struct ica_categories *out,
                                          const struct ica_engine *engine,
                                          const struct ica_grouping_options *options,
                                          const char *subject, const struct ica_monitor *monitor,
                                          struct ica_error *err)
{
    struct reader reader = {.options = options, .monitor = monitor, .subject = subject};
    struct ica_category_levels levels = {0};
    enum ica_status status = open_tables(&reader, engine, err);
    if (!status && reader.encoder) {
        status = add_level(&reader, ICA_ASPECT_SUBJECT, &levels, err);
    }
    *out = levels.items[0];
    return status;
}

struct colouring {
    struct reader reader;
    const struct ica_categories *colours;
    uint16_t noun;
    float *rows;
    atomic_bool has_failed;
};

/* The first category is that of the other images, so it has no phrase. */
static void embed_with_colour(void *context, size_t i)
{
    struct colouring *job = context;
    const struct ica_name_tree *tree = job->reader.tree;
    size_t colour = i + 1;
    char text[ICA_MAX_DESCRIPTION];
    (void)snprintf(text, sizeof text, "a photo of %s %s", job->colours->items[colour].english,
                   tree->names[job->noun].nouns[ICA_LANGUAGE_EN].plural);
    if (!atomic_load(&job->has_failed) &&
        embed_text(&job->reader, text, job->rows + colour * tree->vocabulary->dim, NULL)) {
        atomic_store(&job->has_failed, true);
    }
}

enum ica_status ica_coloured_noun_embed(const struct ica_categories *colours,
                                        const struct ica_engine *engine, uint16_t noun,
                                        const struct ica_monitor *monitor,
                                        struct ica_scratch *memory, float **out,
                                        struct ica_error *err)
{
    struct colouring job = {.colours = colours, .noun = noun};
    size_t dim = colours->tree->vocabulary->dim;
    job.rows = ica_scratch_array(memory, colours->n, dim * sizeof *job.rows);
    enum ica_status status =
        job.rows ? open_tables(&job.reader, engine, err) : ica_error_nomem(err, "the colours");
    if (!status && !ica_monitor_step(monitor, ICA_STAGE_CLUSTERING, 0, colours->n)) {
        status = ica_error_set(err, ICA_ECANCELLED, "The operation was cancelled.");
    }
    bool can_embed = !status && job.reader.encoder;
    if (can_embed) {
        ica_parallel_run(&engine->executor->parallel, colours->n - 1, embed_with_colour, &job);
    }
    *out = can_embed && !atomic_load(&job.has_failed) ? job.rows : NULL;
    return status == ICA_ECANCELLED || status == ICA_ENOMEM ? status : ICA_OK;
}

void ica_category_levels_clear(struct ica_category_levels *levels)
{
    while (levels->n > 0) {
        ica_scratch_clear(&levels->items[--levels->n].memory);
    }
}

enum ica_status ica_category_names_read(struct ica_category_levels *out,
                                        const struct ica_engine *engine,
                                        const struct ica_grouping_options *options,
                                        struct ica_error *err)
{
    struct reader reader = {.options = options, .only_checks = true};
    if (ica_grouping_has_own_words(options)) {
        return ica_own_words_check(engine, options, err);
    }
    return ica_grouping_has_categories(options) ? read_levels(&reader, engine, out, err) : ICA_OK;
}

enum ica_status ica_categories_check(const struct ica_engine *engine,
                                     const struct ica_grouping_options *options,
                                     struct ica_error *err)
{
    struct ica_category_levels levels = {0};
    enum ica_status status = ica_category_names_read(&levels, engine, options, err);
    ica_category_levels_clear(&levels);
    return status;
}
