/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the words, town and dates that explain a group: its files share them, and few others do. */
#include "domain/description/group_facts.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/memory.h"
#include "base/text.h"
#include "domain/description/thresholds.h"
#include "domain/events/albums.h"
#include "domain/events/calendar.h"
#include "domain/events/period.h"
#include "domain/image/photo_notes.h"
#include "domain/places/gazetteer.h"
#include "domain/result.h"

#define MAX_PERIOD_DAYS 14 /* an occasion or a trip */

/* Fill `rows` with an even sample of the images outside cluster `c`, and return their number. */
static size_t sample_others(const struct ica_clustering *clustering, size_t c,
                            size_t rows[ICA_SAMPLE_SIZE])
{
    size_t n_others = clustering->n_clusters - 1;
    for (size_t i = 0; i < ICA_SAMPLE_SIZE && n_others > 0; i++) {
        size_t k = i * n_others / ICA_SAMPLE_SIZE;
        const struct ica_cluster *other = &clustering->clusters[k + (k >= c)];
        rows[i] =
            other->members[i * n_others % ICA_SAMPLE_SIZE * other->n_members / ICA_SAMPLE_SIZE];
    }
    return n_others > 0 ? ICA_SAMPLE_SIZE : 0;
}

static bool are_few(size_t part, size_t n)
{
    return n > 0 && (double)(n - part) >= ICA_NEARLY_ALL * (double)n;
}

static void append(char text[ICA_MAX_DESCRIPTION], const char *fact)
{
    size_t used = strlen(text);
    bool is_new = true;
    char words[ICA_MAX_DESCRIPTION]; /* folder names have lost their hyphens */
    for (size_t i = 0; i <= used; i++) {
        words[i] = (char)(text[i] == '-' ? ' ' : text[i]);
    }
    for (size_t i = 0; i < used && is_new; i++) {
        is_new = strncasecmp(text + i, fact, strlen(fact)) != 0 &&
                 strncasecmp(words + i, fact, strlen(fact)) != 0;
    }
    if (is_new && used + strlen(", ") + strlen(fact) < ICA_MAX_DESCRIPTION) {
        (void)snprintf(text + used, ICA_MAX_DESCRIPTION - used, ", %s", fact);
    }
}

/* ---- Shared words ----
 * The owner's own words for a group, from keywords, folders and file names. The last two are read
 * like the names of albums, so that dates, "DCIM" and "IMG" count for nothing. */

#define MAX_PHRASES 12 /* per image */
#define MAX_FOLDERS 2
#define MIN_STEM    5 /* shorter file names are mostly a camera's: "DSCF", "PXL" */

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
    const char *file = ica_path_name(image->id);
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
    struct phrases members[ICA_SAMPLE_SIZE];
    struct phrases others[ICA_SAMPLE_SIZE];
    size_t n = ica_size_min(cluster->n_members, ICA_SAMPLE_SIZE);
    size_t rows[ICA_SAMPLE_SIZE];
    size_t n_others = sample_others(clustering, c, rows);
    for (size_t i = 0; i < n; i++) {
        read_phrases(&images[cluster->members[i * cluster->n_members / n]], &members[i]);
    }
    for (size_t i = 0; i < n_others; i++) {
        read_phrases(&images[rows[i]], &others[i]);
    }
    *out = '\0';
    for (size_t i = 0; i < n && !*out; i++) {
        for (size_t k = 0; k < members[i].n && !*out; k++) {
            const char *phrase = members[i].items[k];
            if ((double)count_with_phrase(members, n, phrase) >= ICA_NEARLY_ALL * (double)n &&
                are_few(count_with_phrase(others, n_others, phrase), n_others)) {
                memcpy(out, phrase, strlen(phrase) + 1);
            }
        }
    }
}

/* ---- Town and dates ---- */

static void append_town(const struct ica_naming_input *input, size_t c,
                        char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_cluster *cluster = &input->clustering->clusters[c];
    size_t n = ica_size_min(cluster->n_members, ICA_SAMPLE_SIZE);
    struct ica_place town = {0};
    size_t n_in_town = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *capture =
            &input->scored.captures[cluster->members[i * cluster->n_members / n]];
        struct ica_location location;
        if (capture->has_position &&
            ica_gazetteer_locate(capture->position.latitude, capture->position.longitude,
                                 input->language, &location)) {
            town = town.id ? town : location.town;
            n_in_town += town.id && location.town.id == town.id;
        }
    }
    if (town.id && (double)n_in_town >= ICA_NEARLY_ALL * (double)n) {
        append(text, town.name);
    }
}

static bool is_own_period(const struct ica_naming_input *input, size_t c,
                          const struct ica_period *period)
{
    size_t rows[ICA_SAMPLE_SIZE];
    size_t n = sample_others(input->clustering, c, rows);
    size_t n_within = 0;
    for (size_t i = 0; i < n; i++) {
        const struct ica_capture *other = &input->scored.captures[rows[i]];
        int64_t day = ica_day_of_time(other->clock_s);
        n_within += other->has_date && day >= period->first_day && day <= period->last_day;
    }
    return are_few(n_within, n);
}

/* Without a camera, a date may only tell when a file was exported. */
static void append_dates(const struct ica_naming_input *input, size_t c,
                         char text[ICA_MAX_DESCRIPTION])
{
    const struct ica_cluster *cluster = &input->clustering->clusters[c];
    struct ica_period period;
    size_t n_dated = 0;
    for (size_t m = 0; m < cluster->n_members; m++) {
        const struct ica_capture *capture = &input->scored.captures[cluster->members[m]];
        n_dated += ica_capture_is_dated(capture) && capture->camera != 0;
    }
    if ((double)n_dated >= ICA_NEARLY_ALL * (double)cluster->n_members &&
        ica_period_find(input->scored.captures, cluster->members, cluster->n_members, &period) &&
        ica_period_days(&period) <= MAX_PERIOD_DAYS && is_own_period(input, c, &period)) {
        char dates[ICA_PERIOD_TEXT_SIZE];
        ica_period_write(&period, input->language, dates);
        append(text, dates);
    }
}

void ica_fact_append(const struct ica_naming_input *input, size_t c, enum ica_fact fact,
                     char text[ICA_MAX_DESCRIPTION])
{
    if (fact == ICA_FACT_WORDS && input->scored.images &&
        input->clustering->clusters[c].n_members > 1) {
        char words[ICA_MAX_ALBUM_TITLE];
        find_shared_words(input->scored.images, input->clustering, c, words);
        append(text, words);
    } else if (fact == ICA_FACT_TOWN && input->scored.captures) {
        append_town(input, c, text);
    } else if (fact == ICA_FACT_DATES && input->scored.captures) {
        append_dates(input, c, text);
    }
}
