/* SPDX-License-Identifier: Apache-2.0 */
/* Finds the owner's own words for a group. Folders and file names are read like the names of
 * albums, so that dates, "DCIM" and "IMG" count for nothing. */
#include "domain/description/shared_words.h"

#include <stdio.h>
#include <string.h>

#include "base/memory.h"
#include "domain/image/photo_notes.h"

#define MAX_PHRASES 12 /* per image */
#define MAX_FOLDERS 2
#define MAX_SAMPLE  20
#define MIN_SHARE   0.75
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

static size_t count(const struct phrases images[], size_t n, const char *phrase)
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

void ica_shared_words_find(const struct ica_result_image images[],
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
            if ((double)count(members, n, phrase) >= MIN_SHARE * (double)n &&
                2 * count(others, n_others, phrase) < n_others) {
                memcpy(out, phrase, strlen(phrase) + 1);
            }
        }
    }
}
