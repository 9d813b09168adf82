/* SPDX-License-Identifier: Apache-2.0 */
/* Renders a draft (the nouns and adjectives chosen for a group's name) as text, and adds details to
 * names that would otherwise be equal. */
#include "domain/description/draft.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "domain/clustering/index_sort.h"
#include "domain/events/albums.h"
#include "domain/events/period.h"
#include "domain/image/photo_notes.h"
#include "domain/places/gazetteer.h"
#include "domain/result.h"

/* ---- Drafts ----
 * In English adjectives precede their noun, "black leather boots"; in Portuguese and Spanish they
 * follow and agree with it, "botas pretas de couro". */

/* Append words, with a space if needed. Names are so short (ICA_MAX_CONCEPT_NAME) that nothing is
 * cut off. */
static void put(char text[ICA_MAX_DESCRIPTION], const char *words)
{
    size_t used = strlen(text);
    if (*words) {
        const char *blank = used > 0 && *words != ',' ? " " : "";
        (void)snprintf(text + used, ICA_MAX_DESCRIPTION - used, "%s%s", blank, words);
    }
}

/* The noun that an adjective of all terms agrees with: one masculine noun among feminine ones
 * decides, "saias e vestidos pretos". */
static const struct ica_noun *deciding_noun(const struct ica_draft *draft,
                                            const struct ica_wording *wording)
{
    const struct ica_noun *noun = draft->n_said > 0 ? draft->said[0].noun : &wording->picture;
    for (size_t i = 1; i < draft->n_said; i++) {
        noun = draft->said[i].noun->gender == ICA_GENDER_MASCULINE ? draft->said[i].noun : noun;
    }
    return noun;
}

static void put_adjectives(const struct ica_draft *draft, const struct ica_wording *wording,
                           char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_noun *noun = deciding_noun(draft, wording);
    const char *blank =
        draft->is_blank ? ica_forms_text(&wording->blank, noun, draft->is_single) : "";
    put(text, wording->adjectives_before ? blank : "");
    for (size_t i = 0; i < draft->colours.n_terms; i++) {
        const char *colour =
            ica_forms_text(&wording->colours[draft->colours.terms[i]], noun, draft->is_single);
        put(text, i > 0 ? ica_wording_and(wording, colour) : "");
        put(text, colour);
    }
    put(text, draft->adjective ? ica_forms_text(draft->adjective, noun, draft->is_single) : "");
    put(text, wording->adjectives_before ? "" : blank);
}

/* "pictures", "cats and dogs", "birds, cats and dogs". */
static void put_nouns(const struct ica_draft *draft, const struct ica_wording *wording,
                      char text[ICA_MAX_DESCRIPTION])
{
    put(text, draft->n_said == 0 ? ica_noun_text(&wording->picture, draft->is_single) : "");
    for (size_t i = 0; i < draft->n_said; i++) {
        const char *noun = ica_noun_text(draft->said[i].noun, draft->is_single);
        if (i > 0) {
            put(text, i + 1 == draft->n_said ? ica_wording_and(wording, noun) : ",");
        }
        put(text, noun);
    }
}

void ica_draft_write(const struct ica_draft *draft, const struct ica_wording *wording,
                     char text[ICA_MAX_DESCRIPTION])
{
    bool is_bare = draft->n_said == 0 && draft->colours.n_terms == 0 && !draft->is_blank;
    text[0] = '\0';
    if (draft->own || (is_bare && !draft->is_single)) {
        put(text, draft->own ? draft->own : wording->other);
        return;
    }
    if (wording->adjectives_before) {
        put_adjectives(draft, wording, text);
    }
    put_nouns(draft, wording, text);
    if (!wording->adjectives_before) {
        put_adjectives(draft, wording, text);
    }
    put(text, draft->n_said == 1 ? draft->said[0].phrase : "");
}

/* ---- Shared words ----
 * The owner's own words for a group, from keywords, folders and file names. The last two are read
 * like the names of albums, so that dates, "DCIM" and "IMG" count for nothing. */

#define MAX_PHRASES      12 /* per image */
#define MAX_FOLDERS      2
#define MAX_SAMPLE       20
#define MIN_PHRASE_SHARE 0.75
#define MIN_STEM         5 /* shorter file names are mostly a camera's: "DSCF", "PXL" */

struct phrases {
    char items[MAX_PHRASES][ICA_MAX_ALBUM_TITLE];
    size_t n;
};

static void add_title(struct phrases *phrases, const char *name, size_t size)
{
    char copy[2 * ICA_MAX_ALBUM_TITLE];
    (void)snprintf(copy, sizeof copy, "%.*s", size < sizeof copy ? (int)size : 0, name);
    phrases->n += ica_folder_name_read(copy, &(struct ica_folder_date){0},
                                       phrases->items[phrases->n]) == ICA_FOLDER_TITLED;
}

/* The nearest folders, the file name up to its first digit, and the keywords. */
static void read_phrases(const struct ica_result_image *image, struct phrases *out)
{
    const char *slash = strrchr(image->id, '/');
    const char *file = slash ? slash + 1 : image->id;
    const char *start = file;
    out->n = 0;
    for (size_t i = 0; i < MAX_FOLDERS && start > image->id; i++) {
        const char *end = --start;
        while (start > image->id && start[-1] != '/') {
            start--;
        }
        add_title(out, start, (size_t)(end - start));
    }
    size_t stem = strcspn(file, "0123456789.(");
    if (stem >= MIN_STEM) {
        add_title(out, file, stem);
    }
    for (struct ica_note note = ica_notes_next(ica_notes_title(image->notes));
         note.text && out->n < MAX_PHRASES; note = ica_notes_next(note)) {
        if (note.size < ICA_MAX_ALBUM_TITLE) {
            (void)snprintf(out->items[out->n++], ICA_MAX_ALBUM_TITLE, "%.*s", (int)note.size,
                           note.text);
        }
    }
}

static size_t count_with_phrase(const struct phrases images[], size_t n, const char *phrase)
{
    size_t total = 0;
    for (size_t i = 0; i < n; i++) {
        bool has_it = false;
        for (size_t k = 0; k < images[i].n; k++) {
            has_it |= strcmp(images[i].items[k], phrase) == 0;
        }
        total += has_it;
    }
    return total;
}

/* Write words that most members of cluster `c` have and most other clusters lack, or "". `images`
 * has one entry per row. */
static void find_shared_words(const struct ica_result_image images[],
                              const struct ica_clustering *clustering, size_t c,
                              char out[ICA_MAX_ALBUM_TITLE])
{
    const struct ica_cluster *cluster = &clustering->clusters[c];
    struct phrases members[MAX_SAMPLE];
    struct phrases others[MAX_SAMPLE];
    size_t n = ica_size_min(cluster->n_members, MAX_SAMPLE);
    size_t n_others = ica_size_min(clustering->n_clusters - 1, MAX_SAMPLE);
    for (size_t i = 0; i < n; i++) {
        read_phrases(&images[cluster->members[i * cluster->n_members / n]], &members[i]);
    }
    for (size_t i = 0; i < n_others; i++) {
        read_phrases(&images[clustering->clusters[i + (i >= c)].medoid], &others[i]);
    }
    *out = '\0';
    for (size_t i = 0; i < n && !*out; i++) {
        for (size_t k = 0; k < members[i].n && !*out; k++) {
            const char *phrase = members[i].items[k];
            if ((double)count_with_phrase(members, n, phrase) >= MIN_PHRASE_SHARE * (double)n &&
                2 * count_with_phrase(others, n_others, phrase) < n_others) {
                memcpy(out, phrase, strlen(phrase) + 1);
            }
        }
    }
}

/* ---- Contrast ---- */

/* These thresholds are heuristics, not fitted to data. */
#define MIN_SHARE       0.8 /* share of the members that must have the named town or dates */
#define MAX_LOCATED     16  /* members whose town is looked up */
#define MAX_PERIOD_DAYS 366

struct contrast {
    struct ica_description *out;
    size_t n;
    struct ica_draft *drafts;
    const struct ica_wording *wording;
    const struct ica_clustering *clustering;
    const struct ica_capture *captures;
    enum ica_language language;
    char (*taken)[ICA_MAX_DESCRIPTION]; /* the texts when the step began, sorted */
};

/* Write a more specific text for a cluster whose name others share (its namesakes), or leave `text`
 * unchanged. */
typedef void propose_fn(struct contrast *contrast, size_t cluster, char text[ICA_MAX_DESCRIPTION]);

static int compare_descriptions(const void *context, size_t a, size_t b)
{
    const struct ica_description *descriptions = context;
    return strcmp(descriptions[a].text, descriptions[b].text);
}

static int compare_texts(const void *a, const void *b)
{
    return strcmp(a, b);
}

static bool is_taken(const struct contrast *contrast, const char *text)
{
    return bsearch(text, contrast->taken, contrast->n, ICA_MAX_DESCRIPTION, compare_texts) != NULL;
}

/* A proposal that all namesakes share distinguishes nothing, and is dropped. */
static void disambiguate(struct contrast *contrast, const size_t same[], size_t n,
                         propose_fn *propose)
{
    char shared[ICA_MAX_DESCRIPTION];
    bool differ = false;
    memcpy(shared, contrast->out[same[0]].text, sizeof shared);
    for (size_t k = 0; k < n; k++) {
        propose(contrast, same[k], contrast->out[same[k]].text);
        differ |= compare_descriptions(contrast->out, same[0], same[k]) != 0;
    }
    for (size_t k = 0; k < n && !differ; k++) {
        memcpy(contrast->out[same[k]].text, shared, sizeof shared);
    }
}

static enum ica_status run_step(struct contrast *contrast, propose_fn *propose,
                                struct ica_error *err)
{
    size_t *order = ica_array_new(contrast->n, sizeof *order);
    contrast->taken = ica_array_new(contrast->n, sizeof *contrast->taken);
    bool has_memory = order && contrast->taken;
    if (has_memory) {
        ica_index_fill(order, contrast->n);
        has_memory = ica_index_sort(order, contrast->n, compare_descriptions, contrast->out);
    }
    for (size_t i = 0; i < contrast->n && has_memory; i++) {
        memcpy(contrast->taken[i], contrast->out[order[i]].text, ICA_MAX_DESCRIPTION);
    }
    for (size_t start = 0, end = 0; start < contrast->n && has_memory; start = end) {
        while (end < contrast->n && strcmp(contrast->taken[start], contrast->taken[end]) == 0) {
            end++;
        }
        if (end - start > 1) {
            disambiguate(contrast, order + start, end - start, propose);
        }
    }
    free(order);
    free(contrast->taken);
    return has_memory ? ICA_OK : ica_error_nomem(err, "the descriptions");
}

static void propose_alternative(struct contrast *contrast, size_t cluster,
                                char text[ICA_MAX_DESCRIPTION])
{
    struct ica_draft draft = contrast->drafts[cluster];
    char proposal[ICA_MAX_DESCRIPTION];
    for (size_t i = 0; i < draft.n_alternatives; i++) {
        draft.said[0] = draft.alternatives[i];
        draft.colours.n_terms = draft.said[0].has_colour ? draft.colours.n_terms : 0;
        ica_draft_write(&draft, contrast->wording, proposal);
        if (!is_taken(contrast, proposal)) {
            memcpy(text, proposal, sizeof proposal);
            contrast->drafts[cluster] = draft;
            return;
        }
    }
}

static void append(char text[ICA_MAX_DESCRIPTION], const char *fact)
{
    size_t used = strlen(text);
    if (used + strlen(", ") + strlen(fact) < ICA_MAX_DESCRIPTION) {
        (void)snprintf(text + used, ICA_MAX_DESCRIPTION - used, ", %s", fact);
    }
}

static void propose_depicted(struct contrast *contrast, size_t cluster,
                             char text[ICA_MAX_DESCRIPTION])
{
    if (contrast->drafts[cluster].depicted && !contrast->drafts[cluster].is_single) {
        append(text, contrast->drafts[cluster].depicted);
    }
}

static void propose_colour(struct contrast *contrast, size_t cluster,
                           char text[ICA_MAX_DESCRIPTION])
{
    struct ica_draft draft = contrast->drafts[cluster];
    if (draft.colours.n_terms == 0 && draft.weak_colours.n_terms > 0) {
        draft.colours = draft.weak_colours;
        ica_draft_write(&draft, contrast->wording, text);
    }
}

static void mark_broad(struct contrast *contrast, size_t cluster, char text[ICA_MAX_DESCRIPTION])
{
    contrast->out[cluster].is_broad |= *text && !contrast->drafts[cluster].own;
}

enum ica_status ica_drafts_contrast(struct ica_draft drafts[], size_t n,
                                    const struct ica_wording *wording, struct ica_description out[],
                                    struct ica_error *err)
{
    struct contrast contrast = {.out = out, .n = n, .drafts = drafts, .wording = wording};
    for (size_t c = 0; c < n; c++) {
        if (!drafts[c].is_written) {
            ica_draft_write(&drafts[c], wording, out[c].text);
        }
    }
    enum ica_status status = run_step(&contrast, propose_alternative, err);
    status = status ? status : run_step(&contrast, propose_depicted, err);
    status = status ? status : run_step(&contrast, propose_colour, err);
    return status ? status : run_step(&contrast, mark_broad, err);
}

void ica_texts_add_shared_words(struct ica_description descriptions[],
                                const struct ica_draft drafts[],
                                const struct ica_clustering *clustering,
                                const struct ica_result_image *images)
{
    for (size_t c = 0; c < clustering->n_clusters; c++) {
        char words[ICA_MAX_ALBUM_TITLE] = "";
        if (descriptions[c].is_broad && !drafts[c].is_written && !drafts[c].is_single) {
            find_shared_words(images, clustering, c, words);
        }
        bool is_new = *words;
        for (const char *at = descriptions[c].text; *at && is_new; at++) {
            is_new = strncasecmp(at, words, strlen(words)) != 0;
        }
        if (is_new) {
            append(descriptions[c].text, words);
        }
    }
}

static void propose_town(struct contrast *contrast, size_t c, char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_cluster *cluster = &contrast->clustering->clusters[c];
    size_t n = ica_size_min(cluster->n_members, MAX_LOCATED);
    struct ica_place town = {0};
    size_t n_in_town = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *capture =
            &contrast->captures[cluster->members[i * cluster->n_members / n]];
        struct ica_location location;
        if (capture->has_position &&
            ica_gazetteer_locate(capture->position.latitude, capture->position.longitude,
                                 contrast->language, &location)) {
            town = town.id ? town : location.town;
            n_in_town += town.id && location.town.id == town.id;
        }
    }
    if (town.id && (double)n_in_town >= MIN_SHARE * (double)n) {
        append(text, town.name);
    }
}

static void propose_dates(struct contrast *contrast, size_t c, char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_cluster *cluster = &contrast->clustering->clusters[c];
    struct ica_period period;
    size_t n_dated = 0;
    for (size_t m = 0; m < cluster->n_members; m++) {
        n_dated += contrast->captures[cluster->members[m]].has_date;
    }
    if ((double)n_dated >= MIN_SHARE * (double)cluster->n_members &&
        ica_period_find(contrast->captures, cluster->members, cluster->n_members, &period) &&
        ica_period_days(&period) <= MAX_PERIOD_DAYS) {
        char dates[ICA_PERIOD_TEXT_SIZE];
        ica_period_write(&period, contrast->language, dates);
        append(text, dates);
    }
}

enum ica_status ica_texts_add_captures(struct ica_description descriptions[],
                                       const struct ica_clustering *clustering,
                                       const struct ica_capture captures[],
                                       enum ica_language language, struct ica_error *err)
{
    struct contrast contrast = {.out = descriptions,
                                .n = clustering->n_clusters,
                                .clustering = clustering,
                                .captures = captures,
                                .language = language};
    enum ica_status status = run_step(&contrast, propose_town, err);
    return status ? status : run_step(&contrast, propose_dates, err);
}
