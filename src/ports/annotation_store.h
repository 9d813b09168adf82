/* SPDX-License-Identifier: Apache-2.0 */
/* Port: annotation store. Keeps what analysers have found in the images of collections. While an
 * analyser is on for a collection, its images wait for it in the embedding queue, and an image's
 * annotations go when its content changes. Grouped faces stay as former ones instead, because
 * decisions refer to them. Annotations are read through the collection's queries. Thread-safe. */
#ifndef ICA_PORTS_ANNOTATION_STORE_H
#define ICA_PORTS_ANNOTATION_STORE_H

#include <stdio.h>

#include "domain/collection/collection.h"
#include "domain/model.h"
#include "ports/analyser.h"

/* The stores know an analyser as a model without an embedding. */
static inline struct ica_model ica_analyser_model(const struct ica_analyser *analyser)
{
    struct ica_model model = {0};
    (void)snprintf(model.name, sizeof model.name, "%s", analyser->name);
    (void)snprintf(model.version, sizeof model.version, "%s", analyser->version);
    return model;
}

enum ica_analysis_state {
    ICA_ANALYSIS_OFF,
    ICA_ANALYSIS_PRIVATE, /* on, and only the collection's owner sees the results */
    ICA_ANALYSIS_SHARED,
    ICA_ANALYSIS_SELECTIVE, /* shared, and only promising images are analysed */
};

struct ica_analysed_image {
    int64_t number;
    const char *sha256; /* the content that was analysed */
    struct ica_annotations annotations;
};

struct ica_stored_annotation {
    int64_t id;      /* ica_annotation_id() */
    int64_t cluster; /* 0: not grouped yet */
    int64_t same_as; /* for `assign`: the id of a former face, or 0 */
    struct ica_annotation annotation;
    const char *taken_at;
    bool is_hidden; /* its image is hidden or gone */
    bool is_former; /* it was found in an earlier content of its image */
};

typedef enum ica_status ica_visit_stored_annotation(void *context,
                                                    const struct ica_stored_annotation *stored,
                                                    struct ica_error *err);

/* One analyser's work on one collection. */
struct ica_analysis {
    const char *collection; /* its id */
    const struct ica_analyser *analyser;
};

struct ica_annotation_store;

/* All fail like the collection store. */
struct ica_annotation_store_ops {
    /* Turning an analyser off erases its annotations, and the decisions about them. When it
     * stops being selective, the images without annotations wait for it again. */
    enum ica_status (*set_state)(struct ica_annotation_store *self, struct ica_analysis analysis,
                                 enum ica_analysis_state state, struct ica_error *err);

    /* Store the results for `n` images, and take those out of the queue. An image that has changed
     * or no longer waits is skipped. The ids of former faces are not given out again. */
    enum ica_status (*put)(struct ica_annotation_store *self, struct ica_analysis analysis,
                           const struct ica_analysed_image images[], size_t n,
                           struct ica_error *err);

    /* Write the cluster and the text of `n` annotations. One with `same_as` is deleted instead, and
     * that face is current again, with its box, time and score. ICA_ECONFLICT unless the collection
     * is at `revision`. */
    enum ica_status (*assign)(struct ica_annotation_store *self, struct ica_analysis analysis,
                              int64_t revision, const struct ica_stored_annotation changed[],
                              size_t n, struct ica_error *err);

    /* The id of a collection with annotations that are not grouped yet, or "". */
    enum ica_status (*find_ungrouped)(struct ica_annotation_store *self,
                                      const struct ica_analyser *analyser,
                                      char id[ICA_COLLECTION_ID_SIZE], struct ica_error *err);
};

/* Owned by its collection store. */
struct ica_annotation_store {
    const struct ica_annotation_store_ops *ops;
};

#endif
