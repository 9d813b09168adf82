/* SPDX-License-Identifier: Apache-2.0 */
/* A mask has the path of its photo, but for the suffix and for words such as "images" and "masks".
 * Without such photos, "mask" is a class like any other, as it is beside "no_mask". */
#include "domain/dataset/masks.h"

#include <stdlib.h>
#include <string.h>

#include "base/memory.h"
#include "base/order.h"
#include "base/text.h"
#include "base/word_list.h"

#define SEPARATORS  "/_- ."
#define PHOTO_WORDS "image images img imgs JPEGImages rgb"
#define MASK_WORDS                                                                                 \
    "mask masks label labels annotation annotations seg segmentation segmentations "               \
    "SegmentationClass SegmentationObject trimaps gt ground truth groundtruth"

struct entry {
    char *key; /* owned: the other words of its path */
    size_t image;
    bool may_be_mask;
};

/* "face_mask/1.jpg" beside "face/1.jpg" is a photo: masks are JPEGs only in a folder of their own
 * name. False when out of memory. */
static bool read_words(struct entry *out, const char *path)
{
    const char *end = path + ica_path_stem_length(path);
    bool is_lossy = ica_word_is_listed(end, ".jpg .jpeg");
    char *to = out->key = calloc(strlen(path) + 2, 1);
    for (const char *word = path; to && word < end;) {
        size_t length = strcspn(word, SEPARATORS);
        if (ica_word_list_has(MASK_WORDS, word, length)) {
            bool is_folder = (word == path || word[-1] == '/') && word[length] == '/';
            out->may_be_mask |= is_folder || !is_lossy;
        } else if (length > 0 && !ica_word_list_has(PHOTO_WORDS, word, length)) {
            memcpy(to, word, length);
            to += length;
            *to++ = '/';
        }
        word += length + 1;
    }
    return to != NULL;
}

/* Of one key, the photos come first. */
static int by_key(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;
    int order = strcmp(x->key, y->key);
    order = order ? order : ICA_ORDER(x->may_be_mask, y->may_be_mask);
    return order ? order : ICA_ORDER(x->image, y->image);
}

/* Files without a photo count as masks if most files that are named so have one. */
static void pair(const struct entry sorted[], size_t n, size_t photos[])
{
    size_t n_paired = 0;
    size_t n_alone = 0;
    for (const struct entry *one = sorted, *first = one; one < sorted + n; one++) {
        first = strcmp(first->key, one->key) == 0 ? first : one;
        bool has_photo = one->may_be_mask && !first->may_be_mask;
        photos[one->image] = has_photo ? first->image : ICA_NO_MASK;
        n_paired += has_photo;
        n_alone += one->may_be_mask && !has_photo;
    }
    for (size_t i = 0; i < n && n_paired > n_alone; i++) {
        size_t image = sorted[i].image;
        photos[image] =
            sorted[i].may_be_mask && photos[image] == ICA_NO_MASK ? image : photos[image];
    }
}

size_t *ica_masks_find(const struct ica_collection_image images[], size_t n)
{
    struct entry *entries = ica_array_new(n, sizeof *entries);
    size_t *photos = ica_array_new(n, sizeof *photos);
    bool ok = entries && photos;
    bool has_candidate = false;
    for (size_t i = 0; i < n && ok; i++) {
        entries[i].image = i;
        ok = read_words(&entries[i], images[i].path);
        has_candidate |= entries[i].may_be_mask;
        photos[i] = ICA_NO_MASK;
    }
    if (ok && has_candidate) {
        qsort(entries, n, sizeof *entries, by_key);
        pair(entries, n, photos);
    }
    for (size_t i = 0; i < n && entries; i++) {
        free(entries[i].key);
    }
    free(entries);
    if (!ok) {
        free(photos);
    }
    return ok ? photos : NULL;
}
