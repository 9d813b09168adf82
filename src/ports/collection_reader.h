/* SPDX-License-Identifier: Apache-2.0 */
/* Port: one collection as users see it, with their decisions applied. Implemented by stores, and by
 * the client of another server. A reader belongs to one thread at a time.
 *
 * What a visitor gets is borrowed for the call. A result other than ICA_OK ends the visit and is
 * returned. */
#ifndef ICA_PORTS_COLLECTION_READER_H
#define ICA_PORTS_COLLECTION_READER_H

#include "base/error.h"
#include "domain/collection/collection.h"
#include "domain/collection/decision.h"

struct ica_group {
    int64_t id;
    size_t n_images;         /* > 0 */
    size_t n_flagged;        /* images with a quality flag; they come last */
    int64_t cover;           /* the number of an image */
    const char *name;        /* given by the user, or NULL */
    const char *description; /* given by the user, or NULL */
    const char *text;        /* generated name, or NULL */
    double score;            /* score of the generated name */
    bool is_broad;           /* the generated name is only a broad one */
    const char *theme;       /* after decisions; NULL if the grouping has no themes */
    /* Formatted by ica_image_date(); "" = unknown. For an event, its period (events/period.h). */
    char first_taken_at[ICA_TAKEN_AT_SIZE];
    char last_taken_at[ICA_TAKEN_AT_SIZE];
    bool is_hidden;
    bool is_pinned;
};

typedef enum ica_status ica_visit_collection(void *context, const struct ica_collection *collection,
                                             struct ica_error *err);
typedef enum ica_status ica_visit_image(void *context, const struct ica_collection_image *image,
                                        struct ica_error *err);
typedef enum ica_status ica_visit_grouping(void *context, const struct ica_grouping *grouping,
                                           struct ica_error *err);
typedef enum ica_status ica_visit_group(void *context, const struct ica_group *group,
                                        struct ica_error *err);
typedef enum ica_status ica_visit_assignment(void *context, const struct ica_assignment *assignment,
                                             struct ica_error *err);
typedef enum ica_status ica_visit_decision(void *context, const struct ica_decision *decision,
                                           struct ica_error *err);

struct ica_collection_reader;

struct ica_collection_reader_ops {
    /* Ordered by number, without missing files and files that are not images. */
    enum ica_status (*images)(struct ica_collection_reader *self, ica_visit_image *visit,
                              void *context, struct ica_error *err);

    /* Ordered by id. Only a store knows the assignments and texts that the strategy found. */
    enum ica_status (*groupings)(struct ica_collection_reader *self, ica_visit_grouping *visit,
                                 void *context, struct ica_error *err);

    /* Pinned groups first, then larger ones (for events: older ones), then by id. */
    enum ica_status (*groups)(struct ica_collection_reader *self, int64_t grouping,
                              ica_visit_group *visit, void *context, struct ica_error *err);

    /* The effective assignments, by image. Those in no group have ICA_NO_CLUSTER. */
    enum ica_status (*assignments)(struct ica_collection_reader *self, int64_t grouping,
                                   ica_visit_assignment *visit, void *context,
                                   struct ica_error *err);

    /* Ordered by number. */
    enum ica_status (*decisions)(struct ica_collection_reader *self, ica_visit_decision *visit,
                                 void *context, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*close)(struct ica_collection_reader *self);
};

struct ica_collection_reader {
    const struct ica_collection_reader_ops *ops;
    struct ica_collection collection;
};

#endif
