/* SPDX-License-Identifier: Apache-2.0 */
/* Helpers for common queries about a collection. All return the store's errors. */
#ifndef ICA_APPLICATION_COLLECTIONS_LOOKUPS_H
#define ICA_APPLICATION_COLLECTIONS_LOOKUPS_H

#include "domain/collection/theme_list.h"
#include "domain/collection/user_albums.h"
#include "ports/collection_queries.h"

/* Starts all zero; `items` is the caller's to free. */
struct ica_number_list {
    int64_t *items;
    size_t n;
    size_t capacity;
};

enum ica_status ica_number_list_add(struct ica_number_list *list, int64_t number,
                                    struct ica_error *err) ICA_MUST_CHECK;

struct ica_found_grouping {
    int64_t id; /* 0: there is no such grouping */
    size_t n_groups;
    int64_t scope; /* ica_grouping_scope() */
    bool is_by_category;
    size_t n_groupings; /* groupings in the collection */
    int64_t last_id;    /* highest grouping id */
};

/* Find the grouping with that id, or the first one for 0. */
enum ica_status ica_lookup_grouping(struct ica_collection_queries *queries, int64_t id,
                                    struct ica_found_grouping *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Append the ids of all groupings. */
enum ica_status ica_lookup_grouping_ids(struct ica_collection_queries *queries,
                                        struct ica_number_list *out,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Append the numbers of up to `limit` images of a group, the most typical first. */
enum ica_status ica_lookup_members(struct ica_collection_queries *queries, int64_t grouping,
                                   int64_t group, size_t limit, struct ica_number_list *out,
                                   struct ica_error *err) ICA_MUST_CHECK;

/* Append the whole log of decisions. */
enum ica_status ica_lookup_decisions(struct ica_collection_reader *reader,
                                     struct ica_decisions *out,
                                     struct ica_error *err) ICA_MUST_CHECK;

enum ica_marked { ICA_MARKED_ASIDE, ICA_MARKED_FINE, ICA_MARKED_FAVOURITE };

/* Append the images that have this mark (struct ica_cull_mark); ascending. */
enum ica_status ica_lookup_marked(struct ica_collection_queries *queries, enum ica_marked wanted,
                                  struct ica_number_list *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Fill the all-zero `out`, which is to be cleared whatever is returned. */
enum ica_status ica_lookup_albums(struct ica_collection_queries *queries,
                                  struct ica_user_albums *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Take the hidden, missing and unreadable images out of `album`. */
enum ica_status ica_lookup_shown_part(struct ica_collection_queries *queries,
                                      struct ica_user_album *album,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Fill the empty `out` with the shown images of an album, in its order. Fails with ICA_ENOTFOUND.
 */
enum ica_status ica_lookup_album(struct ica_collection_queries *queries, int64_t id,
                                 struct ica_number_list *out, struct ica_error *err) ICA_MUST_CHECK;

/* Append the numbers of a page of images. */
enum ica_status ica_lookup_images(struct ica_collection_queries *queries,
                                  const struct ica_image_query *query, struct ica_number_list *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* Append the text in an image, if it has any: lines, each ended by a line feed. */
enum ica_status ica_lookup_text(struct ica_collection_queries *queries, int64_t image,
                                struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

/* Append the numbers of the images whose text has `phrase` to `whole`, in any order. Those where it
 * ends within a word go to `begun`, unless that is NULL. */
enum ica_status ica_lookup_phrase(struct ica_collection_queries *queries, const char *phrase,
                                  struct ica_number_list *whole, struct ica_number_list *begun,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* The hidden images, with their places in one grouping. Starts all zero. */
struct ica_hidden_images {
    struct ica_collection_queries *queries;
    int64_t grouping;
    struct ica_assignment *items; /* owned; ascending by image */
    size_t n;
    size_t capacity;
};

enum ica_status ica_lookup_hidden(struct ica_collection_queries *queries, int64_t grouping,
                                  struct ica_hidden_images *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

bool ica_is_hidden_image(const struct ica_hidden_images *hidden, int64_t image);

/* Take the hidden images out of the counts and the cover of `group`, which may be left empty.
 * `members`, if not NULL, starts empty and gets up to `limit` of the others. */
enum ica_status ica_lookup_visible_part(const struct ica_hidden_images *hidden,
                                        struct ica_group *group, size_t limit,
                                        struct ica_number_list *members,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* Add the themes of the visible groups to `out`, which is to be cleared whatever is returned. */
enum ica_status ica_lookup_themes(struct ica_collection_queries *queries, int64_t grouping,
                                  struct ica_theme_list *out, struct ica_error *err) ICA_MUST_CHECK;

#endif
