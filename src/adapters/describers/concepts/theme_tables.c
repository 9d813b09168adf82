/* SPDX-License-Identifier: Apache-2.0 */
/* Reads themes.tsv, conditions.tsv, scenes.tsv, aspects.tsv and the colours of attributes.tsv, each
 * of which documents its columns. A theme is a broad category of names; a scene is a subject with a
 * phrase, such as "children in a pool". */
#include "adapters/describers/concepts/vocabulary_parts.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "adapters/describers/concepts/table.h"
#include "base/memory.h"
#include "base/scratch.h"
#include "base/text.h"
#include "domain/vectors/dot.h"

#define DEFAULT_THEME      "objects"
#define MAX_ASPECT_PROMPTS 1024
/* A third of a typical name's bias: a scene is likelier true than a rare word of equal score. */
#define SCENE_BIAS 0.005F

enum { THEME_BROADER = ICA_LANGUAGE_COUNT, THEME_MEMBERS, THEME_SUBJECT };
enum { SCENE_SUBJECTS = ICA_LANGUAGE_COUNT, SCENE_IMPLIES, SCENE_USE };
enum { VALUE_ASPECT = ICA_LANGUAGE_COUNT, VALUE_PROMPTS, VALUE_LEAD, VALUE_FLOOR };

struct reader {
    struct ica_name_tree *tree;
    struct ica_vector_cache *embeddings;
    struct ica_scratch *scratch;
    struct ica_table table;
    uint16_t *member_of;                 /* per name, the theme that lists it, or ICA_NO_THEME */
    const char *implied[ICA_MAX_SCENES]; /* per scene; borrowed from the table */
    const char *prompts[MAX_ASPECT_PROMPTS]; /* borrowed from the table */
    size_t n_prompts;
};

typedef enum ica_status read_row_fn(struct reader *reader, struct ica_error *err);

/* The table stays open until the next one is read. */
static enum ica_status read_rows(struct reader *reader, const char *data_dir, const char *file,
                                 read_row_fn *read_row, struct ica_error *err)
{
    ica_table_clear(&reader->table);
    enum ica_status status = ica_table_open(&reader->table, data_dir, file, err);
    while (ica_table_next(&reader->table, &status, err)) {
        status = read_row(reader, err);
    }
    return status;
}

/* The first columns of the row, one per language. */
static enum ica_status read_words(const struct ica_table *table, char words[][ICA_MAX_PHRASE],
                                  struct ica_error *err)
{
    for (size_t language = 0; language < ICA_LANGUAGE_COUNT; language++) {
        int length = snprintf(words[language], ICA_MAX_PHRASE, "%s", table->fields[language]);
        if (length == 0 || length >= ICA_MAX_PHRASE) {
            return ica_table_wrong(table, "a word is missing or too long", err);
        }
    }
    return ICA_OK;
}

static enum ica_status read_theme(struct reader *reader, struct ica_error *err)
{
    struct ica_name_tree *tree = reader->tree;
    char *const *fields = reader->table.fields;
    struct ica_theme theme = {.broader = ica_theme_find(tree, fields[THEME_BROADER]),
                              .synonym = ICA_NO_NAME};
    if (tree->n_themes == ICA_MAX_THEMES || !*fields[THEME_MEMBERS] ||
        (*fields[THEME_BROADER] && theme.broader == ICA_NO_THEME)) {
        return ica_table_wrong(&reader->table, "too many themes, no member, or no broader theme",
                               err);
    }
    const struct ica_theme *broader =
        theme.broader == ICA_NO_THEME ? NULL : &tree->themes[theme.broader];
    theme.is_people = broader ? broader->is_people : strcmp(fields[THEME_SUBJECT], "people") == 0;
    theme.is_things = broader ? broader->is_things : strcmp(fields[THEME_SUBJECT], "things") == 0;
    char member[ICA_MAX_PHRASE];
    bool is_first = true;
    for (const char *list = fields[THEME_MEMBERS];
         ica_table_next_item(&list, member, sizeof member); is_first = false) {
        uint16_t name = ica_name_find(tree, member, "");
        theme.synonym = is_first ? name : theme.synonym;
        if (name != ICA_NO_NAME) {
            reader->member_of[name] = (uint16_t)tree->n_themes;
        } else if (strcmp(member, "-") != 0) {
            return ica_table_wrong(&reader->table, "unknown member", err);
        }
    }
    tree->themes[tree->n_themes] = theme;
    return read_words(&reader->table, tree->themes[tree->n_themes++].names, err);
}

static enum ica_status assign_themes(const struct reader *reader, struct ica_error *err)
{
    struct ica_name_tree *tree = reader->tree;
    uint16_t fallback = ica_theme_find(tree, DEFAULT_THEME);
    for (size_t i = 0; i < tree->n_names; i++) {
        struct ica_name *name = &tree->names[i];
        size_t size = SIZE_MAX;
        name->theme = fallback;
        for (size_t k = 0; k < name->n_broader; k++) {
            uint16_t broader = name->broader[k];
            if (reader->member_of[broader] != ICA_NO_THEME && tree->names[broader].size < size) {
                name->theme = reader->member_of[broader];
                size = tree->names[broader].size;
            }
        }
    }
    return fallback == ICA_NO_THEME
               ? ica_table_wrong(&reader->table, "the theme \"" DEFAULT_THEME "\" is missing", err)
               : ICA_OK;
}

bool ica_place_condition_parse(char *const fields[], struct ica_condition *out)
{
    out->kind = ICA_CONDITION_PLACE;
    return ica_text_parse_double(fields[0], -90, 90, &out->position.latitude) &&
           ica_text_parse_double(fields[1], -180, 180, &out->position.longitude) &&
           ica_text_parse_double(fields[2], 0, 20000, &out->radius_km);
}

static bool parse_condition(char *const fields[], struct ica_condition *out)
{
    uint64_t first = 0;
    uint64_t last = 0;
    if (strcmp(fields[0], "season") == 0 && ica_text_parse_uint(fields[2], 101, 1231, &first) &&
        ica_text_parse_uint(fields[3], 101, 1231, &last)) {
        *out = (struct ica_condition){
            .kind = ICA_CONDITION_SEASON, .first_day = (int)first, .last_day = (int)last};
        return true;
    }
    if (strcmp(fields[0], "place") == 0) {
        return ica_place_condition_parse(fields + 2, out);
    }
    out->kind = ICA_CONDITION_RARE;
    return strcmp(fields[0], "rare") == 0;
}

static enum ica_status read_condition(struct reader *reader, struct ica_error *err)
{
    struct ica_name_tree *tree = reader->tree;
    struct ica_condition condition = {0};
    bool is_never = strcmp(reader->table.fields[0], "never") == 0;
    if (!is_never && !parse_condition(reader->table.fields, &condition)) {
        return ica_table_wrong(&reader->table, "invalid condition", err);
    }
    char singular[ICA_MAX_PHRASE];
    for (const char *list = reader->table.fields[1];
         ica_table_next_item(&list, singular, sizeof singular);) {
        uint16_t name = ica_name_find(tree, singular, "");
        if (name == ICA_NO_NAME) {
            return ica_table_wrong(&reader->table, "unknown name", err);
        }
        tree->names[name].condition = condition;
        for (size_t i = 0; is_never && i < tree->n_names; i++) {
            tree->names[i].is_sayable &= !ica_name_implies(&tree->names[i], name);
        }
    }
    return ICA_OK;
}

static enum ica_status read_scenes(struct reader *reader, struct ica_error *err)
{
    struct ica_name_tree *tree = reader->tree;
    enum ica_status status = ICA_OK;
    char item[ICA_MAX_PHRASE];
    for (const char *list = reader->table.fields[SCENE_SUBJECTS];
         !status && ica_table_next_item(&list, item, sizeof item);) {
        char *theme = item;
        uint16_t subject = ica_name_find(tree, strsep(&theme, ":"), "");
        size_t index = tree->n_names - tree->vocabulary->n_names;
        if (subject == ICA_NO_NAME || index == ICA_MAX_SCENES ||
            (theme && ica_theme_find(tree, theme) == ICA_NO_THEME)) {
            return ica_table_wrong(&reader->table, "unknown subject or theme, or too many", err);
        }
        struct ica_name *scene = &tree->names[tree->n_names++];
        *scene = tree->names[subject];
        scene->bias = SCENE_BIAS;
        scene->size = 0;
        scene->level = ICA_CONCEPT_BASIC;
        scene->theme = theme ? ica_theme_find(tree, theme) : scene->theme;
        scene->has_colour = scene->has_material = false;
        scene->subject = subject;
        scene->is_obvious = strcmp(reader->table.fields[SCENE_USE], "obvious") == 0;
        scene->is_plural = strcmp(reader->table.fields[SCENE_USE], "plural") == 0;
        scene->is_sayable &= strcmp(reader->table.fields[SCENE_USE], "hidden") != 0;
        reader->implied[index] = reader->table.fields[SCENE_IMPLIES];
        status = read_words(&reader->table, scene->phrases, err);
    }
    return status;
}

static bool add_broader(struct ica_name *name, uint16_t broader)
{
    if (!ica_name_implies(name, broader) && name->n_broader < ICA_MAX_BROADER_NAMES) {
        name->broader[name->n_broader++] = broader;
    }
    return ica_name_implies(name, broader);
}

/* "Children in a pool" implies "people in the water": a broader subject, and the same or an implied
 * phrase. False if the scene has too many broader names. */
static bool link_scene(const struct reader *reader, size_t index)
{
    struct ica_name_tree *tree = reader->tree;
    size_t first = tree->vocabulary->n_names;
    struct ica_name *scene = &tree->names[first + index];
    const char *list = reader->implied[index];
    char phrase[ICA_MAX_PHRASE];
    bool fits = true;
    memcpy(phrase, scene->phrases[ICA_LANGUAGE_EN], sizeof phrase);
    do {
        for (size_t other = 0; first + other < tree->n_names; other++) {
            const struct ica_name *broader = &tree->names[first + other];
            if (strcmp(broader->phrases[ICA_LANGUAGE_EN], phrase) == 0 &&
                ica_name_implies(&tree->names[scene->subject], broader->subject)) {
                fits &= add_broader(scene, (uint16_t)(first + other));
            }
        }
    } while (ica_table_next_item(&list, phrase, sizeof phrase));
    for (list = reader->implied[index]; ica_table_next_item(&list, phrase, sizeof phrase);) {
        uint16_t name = ica_name_find(tree, phrase, "");
        fits &= name == ICA_NO_NAME || add_broader(scene, name);
    }
    /* Text search has names of its own for a few scenes, which would take their evidence. */
    char text[ICA_MAX_NAME_PROMPT];
    (void)snprintf(text, sizeof text, "%s %s", scene->nouns[ICA_LANGUAGE_EN].singular,
                   scene->phrases[ICA_LANGUAGE_EN]);
    uint16_t twin = ica_name_find(tree, text, "");
    fits &= twin == ICA_NO_NAME || add_broader(&tree->names[twin], (uint16_t)(first + index));
    for (size_t k = 0; k < scene->n_broader; k++) {
        tree->names[scene->broader[k]].size++;
    }
    return fits;
}

/* A scene is the mean of its prompts in the singular and the plural; tools/training/vocabulary.py
 * builds the same ones. */
static void write_prompts(const struct ica_name *scene, char prompts[2][ICA_MAX_NAME_PROMPT])
{
    const struct ica_noun *noun = &scene->nouns[ICA_LANGUAGE_EN];
    const char *phrase = scene->phrases[ICA_LANGUAGE_EN];
    (void)snprintf(prompts[0], ICA_MAX_NAME_PROMPT, "a photo of %s %s %s",
                   strspn(noun->singular, "aeiou") ? "an" : "a", noun->singular, phrase);
    (void)snprintf(prompts[1], ICA_MAX_NAME_PROMPT, "a photo of %s %s", noun->plural, phrase);
}

static enum ica_status embed_scenes(const struct reader *reader, struct ica_error *err)
{
    struct ica_name_tree *tree = reader->tree;
    struct ica_scratch *scratch = reader->scratch;
    const struct ica_vocabulary *vocabulary = tree->vocabulary;
    struct ica_name *scenes = tree->names + vocabulary->n_names;
    size_t n = tree->n_names - vocabulary->n_names;
    size_t dim = vocabulary->dim;
    char (*prompts)[ICA_MAX_NAME_PROMPT] = ica_scratch_array(scratch, 2 * n, sizeof *prompts);
    const char **texts = ica_scratch_array(scratch, 2 * n, sizeof *texts);
    float *rows = tree->scene_embeddings = ica_array_new(2 * n, dim * sizeof *rows);
    if (scratch->failed || !rows) {
        return ica_error_nomem(err, "the scenes");
    }
    for (size_t i = 0; i < n; i++) {
        write_prompts(&scenes[i], &prompts[2 * i]);
        texts[2 * i] = prompts[2 * i];
        texts[2 * i + 1] = prompts[2 * i + 1];
    }
    enum ica_status status =
        ica_prompts_look_up(vocabulary, reader->embeddings, texts, 2 * n, rows, err);
    for (size_t i = 0; i < n && !status; i++) {
        float *row = rows + 2 * i * dim;
        for (size_t k = 0; k < dim; k++) {
            row[k] += row[dim + k];
        }
        (void)ica_unit_length(row, dim, row);
        scenes[i].embedding = row;
    }
    return status;
}

static bool parse_logit(const char *text, double *out)
{
    return !*text || ica_text_parse_double(text, -100, 100, out);
}

static enum ica_status read_aspect_value(struct reader *reader, struct ica_error *err)
{
    struct ica_name_tree *tree = reader->tree;
    char **fields = reader->table.fields;
    struct ica_aspect_value value = {.floor = -HUGE_VAL};
    int aspect = 0;
    while (fields[VALUE_PROMPTS] && reader->n_prompts < MAX_ASPECT_PROMPTS) {
        const char *prompt = strsep(&fields[VALUE_PROMPTS], ",");
        reader->prompts[reader->n_prompts++] = prompt + strspn(prompt, " ");
        value.n_prompts++;
    }
    if (tree->n_values == ICA_MAX_ASPECT_VALUES || fields[VALUE_PROMPTS] ||
        !ica_choice_find(ica_aspects, fields[VALUE_ASPECT], &aspect) ||
        !parse_logit(fields[VALUE_LEAD], &value.lead) ||
        !parse_logit(fields[VALUE_FLOOR], &value.floor)) {
        return ica_table_wrong(&reader->table, "invalid aspect or number, or too many rows", err);
    }
    value.aspect = (enum ica_aspect)aspect;
    value.first_prompt = reader->n_prompts - value.n_prompts;
    tree->values[tree->n_values] = value;
    return read_words(&reader->table, tree->values[tree->n_values++].names, err);
}

static enum ica_status read_colour(struct reader *reader, struct ica_error *err)
{
    if (strcmp(reader->table.fields[VALUE_ASPECT], "colour") != 0) {
        return ICA_OK;
    }
    reader->prompts[reader->n_prompts++] = reader->table.fields[VALUE_PROMPTS];
    return ++reader->tree->n_colours <= ICA_MAX_COLOURS
               ? ICA_OK
               : ica_table_wrong(&reader->table, "too many colours", err);
}

/* Use up the prompts of the current table. */
static enum ica_status embed_prompts(struct reader *reader, float **out, struct ica_error *err)
{
    const struct ica_vocabulary *vocabulary = reader->tree->vocabulary;
    size_t n = reader->n_prompts;
    reader->n_prompts = 0;
    *out = ica_array_new(n, vocabulary->dim * sizeof **out);
    return ica_prompts_look_up(vocabulary, reader->embeddings, reader->prompts, n, *out, err);
}

static enum ica_status read_colours(struct reader *reader, const char *data_dir,
                                    struct ica_error *err)
{
    enum ica_status status = read_rows(reader, data_dir, "attributes.tsv", read_colour, err);
    return status ? status : embed_prompts(reader, &reader->tree->colour_embeddings, err);
}

enum ica_status ica_theme_tables_read(struct ica_name_tree *tree, const char *data_dir,
                                      struct ica_vector_cache *embeddings, struct ica_error *err)
{
    struct ica_scratch scratch = {0};
    struct reader reader = {.tree = tree,
                            .embeddings = embeddings,
                            .scratch = &scratch,
                            .member_of =
                                ica_scratch_array(&scratch, tree->n_names, sizeof(uint16_t))};
    if (!reader.member_of) {
        ica_scratch_clear(&scratch);
        return ica_error_nomem(err, "the themes");
    }
    memset(reader.member_of, 0xff, tree->n_names * sizeof *reader.member_of); /* ICA_NO_THEME */
    enum ica_status status = read_rows(&reader, data_dir, "themes.tsv", read_theme, err);
    status = status ? status : assign_themes(&reader, err);
    status = status ? status : read_rows(&reader, data_dir, "conditions.tsv", read_condition, err);
    status = status ? status : read_rows(&reader, data_dir, "scenes.tsv", read_scenes, err);
    for (size_t i = 0; !status && tree->vocabulary->n_names + i < tree->n_names; i++) {
        if (!link_scene(&reader, i)) {
            status = ica_table_wrong(&reader.table, "a scene implies too many names", err);
        }
    }
    status = status ? status : embed_scenes(&reader, err);
    status = status ? status : read_rows(&reader, data_dir, "aspects.tsv", read_aspect_value, err);
    status = status ? status : embed_prompts(&reader, &tree->value_embeddings, err);
    status = status ? status : read_colours(&reader, data_dir, err);
    ica_table_clear(&reader.table);
    ica_scratch_clear(&scratch);
    return status;
}

enum ica_status ica_aspect_prompts_read(const char *data_dir, struct ica_scratch *memory,
                                        const char *prompts[], size_t n, struct ica_error *err)
{
    struct ica_name_tree *tree = ica_scratch_array(memory, 1, sizeof *tree);
    struct reader reader = {.tree = tree};
    enum ica_status status =
        tree ? read_rows(&reader, data_dir, "aspects.tsv", read_aspect_value, err)
             : ica_error_nomem(err, "the aspects");
    if (!status && reader.n_prompts != n) {
        status = ica_table_wrong(&reader.table, "the table has changed while the program ran", err);
    }
    for (size_t i = 0; i < n && !status; i++) {
        size_t size = strlen(reader.prompts[i]) + 1;
        char *copy = ica_scratch_array(memory, size, 1);
        prompts[i] = copy ? memcpy(copy, reader.prompts[i], size) : NULL;
        status = copy ? ICA_OK : ica_error_nomem(err, "the aspects");
    }
    ica_table_clear(&reader.table);
    return status;
}
