/* SPDX-License-Identifier: Apache-2.0 */
/* What a search knows of images besides their embeddings: labels, dates and positions. Labels are
 * folders, file names, titles, captions, keywords and people; each is folded and held once. Images
 * are rows, numbered in the order in which they are added. */
#ifndef ICA_APPLICATION_SEARCH_SEARCH_CATALOGUE_H
#define ICA_APPLICATION_SEARCH_SEARCH_CATALOGUE_H

#include <pthread.h>

#include "base/buffer.h"
#include "domain/search/filter_rules.h"

#define ICA_MAX_FOLDED_LABEL 2048

struct ica_search_catalogue {
    size_t n_rows;
    struct ica_buffer texts; /* the labels, each ended by 0 */
    size_t *starts;          /* where each label begins in `texts` */
    size_t n_labels;
    size_t labels_capacity;
    struct ica_label_use {
        uint32_t row;
        uint32_t label;
    } *uses;
    size_t n_uses;
    size_t uses_capacity;
    uint32_t *slots;       /* a hash table with linear probing: a label's index plus one; 0: free */
    size_t n_slots;        /* a power of two */
    pthread_mutex_t mutex; /* for preparing the photos */
    struct ica_searched_photos photos; /* their ids are the rows */
};

/* What labels are compared with: `match` gives a bit for each term or filter that one spells. */
struct ica_label_query {
    uint32_t (*match)(const void *context, const char *folded);
    const void *context;
    bool is_for_filters;
};

/* Bits of the terms that match labels from users (given), generated labels (inferred) and the text
 * in an image (written). */
struct ica_label_match {
    uint32_t given;
    uint32_t inferred;
    uint32_t written;
    uint32_t begun; /* those of `written` that only begin a longer word */
};

void ica_search_catalogue_init(struct ica_search_catalogue *self);

/* `notes` may be NULL. ICA_ENOMEM. */
enum ica_status ica_search_catalogue_add(struct ica_search_catalogue *self, const char *path,
                                         const char *notes, const struct ica_image_info *info,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The next two are thread-safe once all images are added. */

/* The photos by date, with their places, which the first call looks up. ICA_ENOMEM. */
enum ica_status ica_search_catalogue_photos(struct ica_search_catalogue *self,
                                            const struct ica_searched_photos **out,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* Add to the `given` bits of each row. ICA_ENOMEM. */
enum ica_status ica_search_catalogue_match(const struct ica_search_catalogue *self,
                                           const struct ica_label_query *query,
                                           struct ica_label_match matches[],
                                           struct ica_error *err) ICA_MUST_CHECK;

void ica_search_catalogue_clear(struct ica_search_catalogue *self);

#endif
