/* SPDX-License-Identifier: Apache-2.0 */
/* Reads the text of an image with a sandboxed Tesseract process. It gets decoded pixels, so it
 * never parses a user's file. */
#include "adapters/analysers/tesseract/tesseract_analyser.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/helper.h"
#include "base/memory.h"
#include "base/text.h"
#include "domain/search/folded_text.h"

#define SIDE            10240 /* for long screenshots; most images get ICA_MAX_THUMBNAIL_SIDE */
#define SECONDS         120
#define MAX_LANGUAGES   6 /* each one adds to the time */
#define MAX_TABLE_BYTES ((size_t)16 << 20)
#define MAX_TEXT_BYTES  ((size_t)64 << 10)
#define DARK_LEVEL      96 /* an 8-bit level; paper in poor light is brighter */
#define MIN_CONFIDENCE  60 /* per cent */

/* A turned page is read as scraps, of which hardly any is a long, sure word. So is a photo without
 * text, but there fewer scraps reach MIN_CONFIDENCE. Shares are of all the bytes that were read. */
#define SURE_CONFIDENCE 80
#define SURE_WORD_BYTES 3
#define UPRIGHT_SHARE   0.25  /* upright receipts have 0.7, turned ones 0.1 at most */
#define PAGE_SHARE      0.075 /* turned receipts have 0.09 to 0.26, most photos under 0.06 */
#define MIN_PAGE_BYTES  10
#define CHANCE_BYTES    5 /* even a few turned words may yield a sure one */

/* Paper fills this much of a page with a narrow range of levels. One photo in six has as much. */
#define PAPER_SHARE  0.6
#define PAPER_LEVELS 48
/* A short note has too few scraps to judge by, but more paper than all but one photo in 75. */
#define NOTE_PAPER_SHARE 0.85

struct tesseract {
    struct ica_analyser base;
    pthread_mutex_t mutex; /* guards `languages` until they are known */
    char languages[256];   /* "eng+por" */
};

/* ---- Which images to read ---- */

/* The tags say what an image shows. They miss screenshots that show mostly pictures, but these are
 * rarely JPEGs, or else are named so. */
static bool is_promising(const struct ica_collection_image *image)
{
    static const char *const tags[] = {"document", "screenshot", "page",  "receipt", "handwriting",
                                       "menu",     "sign",       "chart", "book",    "envelope"};
    static const char *const names[] = {"screen", "captura", "scan"};
    const char *slash = strrchr(image->path, '/');
    bool is_found = image->info.format && strcmp(image->info.format, "png") == 0;
    for (size_t i = 0; i < ICA_ARRAY_LEN(tags); i++) {
        is_found |= strstr(image->tags, tags[i]) != NULL;
    }
    for (size_t i = 0; i < ICA_ARRAY_LEN(names); i++) {
        is_found |= strcasestr(slash ? slash : image->path, names[i]) != NULL;
    }
    return is_found;
}

/* ---- Languages ---- */

static enum ica_status run(const char *const arguments[], const struct ica_buffer *input,
                           struct ica_buffer *output, struct ica_error *err)
{
    const struct ica_tool_call call = {.arguments = arguments,
                                       .bytes = (const uint8_t *)ica_buffer_text(input),
                                       .size = input->size,
                                       .seconds = SECONDS};
    return ica_tool_run(&call, output, err);
}

/* `list` has a heading, then a name per line. The program's own languages come first. The entries
 * for orientation, equations and whole scripts are no languages. */
static void choose_languages(const char *list, char *out, size_t size)
{
    size_t n = 0;
    for (int wants_own = 1; wants_own >= 0; wants_own--) {
        for (const char *at = strchr(list, '\n'); at; at = strchr(at + 1, '\n')) {
            char name[24];
            size_t length = strspn(at + 1, "abcdefghijklmnopqrstuvwxyz_");
            (void)snprintf(name, sizeof name, "%.*s", (int)length, at + 1);
            bool is_language = length >= 3 && at[1 + length] == '\n' && !strstr("osd equ", name);
            if (is_language && n < MAX_LANGUAGES && !!strstr("eng por spa", name) == wants_own) {
                size_t used = strlen(out);
                (void)snprintf(out + used, size - used, "%s%s", n++ ? "+" : "", name);
            }
        }
    }
}

static enum ica_status prepare(struct ica_analyser *base, bool downloads,
                               const struct ica_monitor *monitor, struct ica_error *err)
{
    struct tesseract *self = (struct tesseract *)base;
    char path[PATH_MAX];
    struct ica_buffer list = {.max_bytes = MAX_TEXT_BYTES};
    (void)downloads;
    (void)monitor;
    enum ica_status status = ICA_OK;
    (void)pthread_mutex_lock(&self->mutex);
    if (!*self->languages && ica_tool_find("tesseract", path)) {
        status = run((const char *const[]){"tesseract", "--list-langs", NULL},
                     &(struct ica_buffer){0}, &list, err);
        choose_languages(status ? "" : ica_buffer_text(&list), self->languages,
                         sizeof self->languages);
        if (!status && !*self->languages) {
            status = ica_error_set(
                err, ICA_EUNAVAILABLE,
                "It finds no language: install tesseract-ocr-eng, or set TESSDATA_PREFIX.");
        }
    }
    bool is_ready = *self->languages;
    (void)pthread_mutex_unlock(&self->mutex);
    ica_buffer_clear(&list);
    if (status) {
        return ica_error_prefix(err, ICA_EUNAVAILABLE, "Tesseract does not work. ");
    }
    return is_ready ? ICA_OK : ica_error_set(err, ICA_EUNAVAILABLE, ICA_INSTALL_TESSERACT);
}

/* ---- Reading ---- */

/* The numbers count the bytes of letters and digits. */
struct reading {
    char *text; /* owned */
    size_t n_words;
    size_t n_bytes;
    size_t n_likely; /* the bytes of words that reach MIN_CONFIDENCE */
    size_t n_sure;
};

/* True if the word is likely to be right. */
static bool count_word(struct reading *reading, const char *text, long confidence)
{
    size_t n = 0;
    for (struct ica_text_word word; ica_text_next_word(&text, &word);) {
        n += word.typed_size;
    }
    bool is_likely = confidence >= MIN_CONFIDENCE && n > 1;
    reading->n_words++;
    reading->n_bytes += n;
    reading->n_likely += is_likely ? n : 0;
    reading->n_sure += confidence >= SURE_CONFIDENCE && n >= SURE_WORD_BYTES ? n : 0;
    return is_likely;
}

/* Tesseract's table has a row for each page, block, paragraph, line and word. Its columns are the
 * level, which is 5 for a word, nine numbers, the confidence and the word. Icons and textures are
 * read as text too, so a line is kept only if one of its words is likely. The reading's text has
 * room for all of `table`. */
static void collect_lines(char *table, struct reading *out)
{
    char *line = out->text;
    char *end = out->text;
    bool is_kept = false;
    for (bool has_rows = true; has_rows;) {
        char *row = strsep(&table, "\n");
        char *word = row && *row == '5' ? strrchr(row, '\t') : NULL;
        has_rows = row != NULL;
        if (word) {
            *word++ = '\0';
            const char *confidence = strrchr(row, '\t');
            is_kept |= count_word(out, word, confidence ? strtol(confidence, NULL, 10) : 0);
            end = stpcpy(stpcpy(end, word), " ");
        } else if (is_kept) {
            end[-1] = '\n';
            line = end;
            is_kept = false;
        } else {
            end = line;
        }
    }
    *end = '\0';
}

/* The adaptive threshold expects dark text on a light ground, and garbles apps in dark mode. */
static void invert_if_dark(uint8_t *samples, size_t n)
{
    size_t n_dark = 0;
    for (size_t i = 0; i < n; i++) {
        n_dark += samples[i] < DARK_LEVEL;
    }
    for (size_t i = 0; i < n && n_dark > n / 2; i++) {
        samples[i] = (uint8_t)(UINT8_MAX - samples[i]);
    }
}

/* Mode 6 takes the image for one block, so that an item of a receipt stays beside its price. Method
 * 2 is the adaptive threshold of Sauvola, for shadows on paper and for the coloured bars of apps.
 */
static enum ica_status read_turn(const struct tesseract *self, const struct ica_pixels *given,
                                 unsigned n_turns, struct reading *out, struct ica_error *err)
{
    const char *const arguments[] = {"tesseract",
                                     "stdin",
                                     "stdout",
                                     "-l",
                                     self->languages,
                                     "--psm",
                                     "6",
                                     "-c",
                                     "thresholding_method=2",
                                     "-c",
                                     "tessedit_create_tsv=1",
                                     NULL};
    struct ica_pixels turned = {0};
    const struct ica_pixels *pixels = n_turns ? &turned : given;
    struct ica_buffer picture = {.max_bytes = SIZE_MAX};
    struct ica_buffer output = {.max_bytes = MAX_TABLE_BYTES};
    enum ica_status status = n_turns ? ica_pixels_turn(given, n_turns, &turned, err) : ICA_OK;
    status =
        status ? status
               : ica_buffer_printf(&picture, err, "P6 %u %u 255\n", pixels->width, pixels->height);
    status = status ? status
                    : ica_buffer_append(&picture, pixels->samples,
                                        pixels->height * ica_pixels_row_bytes(pixels), err);
    if (!status) {
        size_t n_samples = pixels->height * ica_pixels_row_bytes(pixels);
        invert_if_dark(picture.data + picture.size - n_samples, n_samples);
    }
    status = status ? status : run(arguments, &picture, &output, err);
    char *table = ica_text_copy_exact(ica_buffer_text(&output), output.size);
    out->text = table ? malloc(strlen(table) + 1) : NULL;
    if (!status && out->text) {
        collect_lines(table, out);
        out->text[ica_text_cut(out->text, MAX_TEXT_BYTES)] = '\0';
    } else if (!status) {
        status = ica_error_nomem(err, "the text of an image");
    }
    free(table);
    ica_buffer_clear(&output);
    ica_buffer_clear(&picture);
    ica_pixels_clear(&turned);
    return status;
}

static bool is_upright(const struct reading *reading)
{
    return (double)reading->n_sure >= UPRIGHT_SHARE * (double)reading->n_bytes + CHANCE_BYTES;
}

static bool has_paper(const struct ica_pixels *pixels, double share)
{
    size_t counts[UINT8_MAX + 1] = {0};
    size_t n = pixels->height * ica_pixels_row_bytes(pixels);
    for (size_t i = 0; i < n; i++) {
        counts[pixels->samples[i]]++;
    }
    size_t in_range = 0;
    for (size_t level = 0; level <= UINT8_MAX; level++) {
        in_range += counts[level];
        in_range -= level >= PAPER_LEVELS ? counts[level - PAPER_LEVELS] : 0;
        if ((double)in_range >= share * (double)n) {
            return true;
        }
    }
    return false;
}

/* Upside down, words keep their length; sideways, they fall apart. That gives the order of turns.
 */
static enum ica_status analyse(struct ica_analyser *base, const struct ica_analyser_input *input,
                               ica_visit_annotation *visit, void *context, struct ica_error *err)
{
    static const unsigned orders[2][3] = {{1, 3, 2}, {2, 1, 3}};
    const struct tesseract *self = (const struct tesseract *)base;
    struct reading best = {0};
    enum ica_status status = read_turn(self, input->pixels, 0, &best, err);
    const unsigned *turns = orders[best.n_bytes >= SURE_WORD_BYTES * best.n_words];
    bool has_scraps = best.n_likely >= MIN_PAGE_BYTES &&
                      (double)best.n_likely >= PAGE_SHARE * (double)best.n_bytes;
    bool is_page =
        best.n_words > 0 && has_paper(input->pixels, has_scraps ? PAPER_SHARE : NOTE_PAPER_SHARE);
    for (size_t i = 0; i < 3 && !status && is_page && !is_upright(&best); i++) {
        struct reading next = {0};
        status = read_turn(self, input->pixels, turns[i], &next, err);
        bool is_better =
            (is_upright(&next) || next.n_sure > 2 * best.n_sure) && next.n_likely > best.n_likely;
        free(is_better ? best.text : next.text);
        best = is_better ? next : best;
    }
    status = status ? status
                    : visit(context, &(struct ica_annotation){.text = best.text, .score = 1}, err);
    free(best.text);
    return status;
}

static void destroy(struct ica_analyser *base)
{
    (void)pthread_mutex_destroy(&((struct tesseract *)base)->mutex);
    free(base);
}

enum ica_status ica_tesseract_analyser_open(struct ica_analyser **out,
                                            const struct ica_analysis_plan *plan,
                                            struct ica_error *err)
{
    struct tesseract *self = malloc(sizeof *self);
    if (!self) {
        return ica_error_nomem(err, "the text analyser");
    }
    *self = (struct tesseract){.base = {.name = ICA_TEXT_ANALYSER,
                                        .version = "1",
                                        .side = SIDE,
                                        .skips_videos = true,
                                        .plan = plan,
                                        .is_promising = is_promising,
                                        .prepare = prepare,
                                        .analyse = analyse,
                                        .destroy = destroy}};
    (void)pthread_mutex_init(&self->mutex, NULL);
    *out = &self->base;
    return ICA_OK;
}
