/* SPDX-License-Identifier: Apache-2.0 */
/* Port: queries about one collection, opened by the collection store. All of them see the same
 * revision, and none waits for a writer. Visitors may run further queries.
 *
 * Close them soon: each holds a connection. They fail like the store. */
#ifndef ICA_PORTS_COLLECTION_QUERIES_H
#define ICA_PORTS_COLLECTION_QUERIES_H

#include "base/buffer.h"
#include "domain/collection/facets.h"
#include "domain/search/search_filters.h"
#include "ports/annotation_store.h"
#include "ports/collection_reader.h"

/* All conditions must hold; all zero matches every image. */
struct ica_image_filter {
    const int64_t *numbers; /* in any order; NULL: any image */
    size_t n_numbers;
    const int64_t *except; /* ascending: images that do not match */
    size_t n_except;
    const int64_t *group; /* an id or ICA_NO_CLUSTER */
    const char *theme;    /* theme of the image's group */
    const char *tag;
    const char *colour;
    const char *camera;
    const char *name;   /* a part of the path, ignoring case and accents */
    const char *folder; /* includes subfolders */
    const char *sha256;
    const char *taken_from; /* "2024" or "2024-05-01T10:20:30", or anything between */
    const char *taken_to;   /* inclusive */
    const double *near;     /* latitude and longitude: within ICA_NEAR_KM */
    const char *place;      /* a name or an id; see ica_place_filter_init() */
    enum ica_media media;
    uint64_t min_size_bytes;
    const uint64_t *max_size_bytes;
    unsigned flags;     /* any of these: ica_quality_flags() */
    bool is_unmeasured; /* readable, but of unknown quality */
    bool has_problem;
    bool is_embedded;
    bool is_visible;    /* not hidden */
    const char *awaits; /* the name of an analyser that has yet to analyse it */
};

struct ica_image_query {
    int64_t grouping; /* an id */
    struct ica_image_filter filter;
    int64_t after; /* the number of the last image of the previous page; 0: none */
    size_t limit;
};

struct ica_annotation_query {
    const char *analyser;
    int64_t image; /* 0: all */
    bool with_vectors;
};

struct ica_group_query {
    int64_t grouping;     /* an id */
    const int64_t *group; /* only this one; NULL: all */
    size_t offset;
    size_t n_members; /* a hint: the visitor will ask for this many members of each group */
};

struct ica_grouping_summary {
    struct ica_grouping grouping; /* without assignments and texts */
    size_t n_groups;
};

struct ica_group_count {
    int64_t grouping;
    int64_t group;
    size_t n_images;
};

/* Image and decision numbers; 0 if there is none. */
struct ica_collection_history {
    int64_t last_image;
    int64_t last_decision;
    int64_t last_membership_edit; /* the last merge, split or move that is not undone */
};

typedef enum ica_status ica_visit_text(void *context, int64_t image, const char *text,
                                       struct ica_error *err);
typedef enum ica_status ica_visit_assigned_image(void *context,
                                                 const struct ica_collection_image *image,
                                                 const struct ica_assignment *assignment,
                                                 struct ica_error *err);
typedef enum ica_status ica_visit_grouping_summary(void *context,
                                                   const struct ica_grouping_summary *summary,
                                                   struct ica_error *err);
typedef enum ica_status ica_visit_group_count(void *context, struct ica_group_count count,
                                              struct ica_error *err);
typedef enum ica_status ica_visit_map_place(void *context, const struct ica_map_place *place,
                                            struct ica_error *err);

struct ica_collection_queries;

struct ica_collection_queries_ops {
    /* Visit one page of images, ordered by number. */
    enum ica_status (*images)(struct ica_collection_queries *self,
                              const struct ica_image_query *query, ica_visit_assigned_image *visit,
                              void *context, struct ica_error *err);

    /* How many images match, on all pages; they are added to `facets` unless that is NULL. */
    enum ica_status (*count)(struct ica_collection_queries *self,
                             const struct ica_image_query *query, size_t *n,
                             struct ica_facets *facets, struct ica_error *err);

    /* Visit the groupings, ordered by id. */
    enum ica_status (*groupings)(struct ica_collection_queries *self,
                                 ica_visit_grouping_summary *visit, void *context,
                                 struct ica_error *err);

    /* Visit groups in the reader's order, from the offset on, until the visitor returns
     * ICA_ECANCELLED, which is not an error here. */
    enum ica_status (*groups)(struct ica_collection_queries *self,
                              const struct ica_group_query *query, ica_visit_group *visit,
                              void *context, struct ica_error *err);

    /* The groups of all groupings, by grouping and id; much faster than `groups`. */
    enum ica_status (*group_counts)(struct ica_collection_queries *self,
                                    ica_visit_group_count *visit, void *context,
                                    struct ica_error *err);

    /* Up to `limit` images of a group, the most typical first. */
    enum ica_status (*members)(struct ica_collection_queries *self, int64_t grouping, int64_t group,
                               size_t limit, ica_visit_assignment *visit, void *context,
                               struct ica_error *err);

    /* The assignments of the hidden images, ordered by image. Grouping 0 has them all, ungrouped.
     */
    enum ica_status (*hidden)(struct ica_collection_queries *self, int64_t grouping,
                              ica_visit_assignment *visit, void *context, struct ica_error *err);

    enum ica_status (*history)(struct ica_collection_queries *self,
                               struct ica_collection_history *out, struct ica_error *err);

    enum ica_status (*analysis_state)(struct ica_collection_queries *self, const char *analyser,
                                      enum ica_analysis_state *out, struct ica_error *err);

    /* Visit an analyser's annotations, ordered by id. */
    enum ica_status (*annotations)(struct ica_collection_queries *self,
                                   const struct ica_annotation_query *query,
                                   ica_visit_stored_annotation *visit, void *context,
                                   struct ica_error *err);

    /* Visit the texts, of hidden images too, that ica_text_match() may find `phrase` in: whole or,
     * with `may_be_start`, at all. The phrase is a result of ica_text_fold(), and not empty. */
    enum ica_status (*find_phrase)(struct ica_collection_queries *self, const char *phrase,
                                   bool may_be_start, ica_visit_text *visit, void *context,
                                   struct ica_error *err);

    /* Append the JPEG to `out`, and nothing if there is none. */
    enum ica_status (*preview)(struct ica_collection_queries *self, int64_t image,
                               struct ica_buffer *out, struct ica_error *err);
};

struct ica_collection_queries {
    struct ica_collection_reader reader; /* has the collection, and closes the queries */
    const struct ica_collection_queries_ops *ops;
};

/* Accepts NULL. */
static inline void ica_collection_queries_close(struct ica_collection_queries *self)
{
    if (self) {
        self->reader.ops->close(&self->reader);
    }
}

#endif
