/* SPDX-License-Identifier: Apache-2.0 */
/* Indexed folders as the source of a text search. The embeddings of the refiner (the re-ranking
 * model) are a generation (snapshot) of the same index, which stays incomplete until an update
 * fills it. */
#ifndef ICA_APPLICATION_SEARCH_FOLDER_SEARCH_H
#define ICA_APPLICATION_SEARCH_FOLDER_SEARCH_H

#include "application/search/image_search.h"
#include "application/search/text_search.h"
#include "ports/image_folder.h"

/* All borrowed. */
struct ica_indexed_folders {
    struct ica_image_index *index;
    const struct ica_engine *engine;
    struct ica_image_folder *const *folders;
    size_t n;
};

/* The images of some folders, as the index has them at one moment. */
struct ica_index_view;

/* `options` say which files count. `*out` is to be freed whatever is returned. Fails like
 * ica_search_folder(). */
enum ica_status ica_index_view_read(struct ica_index_view **out,
                                    const struct ica_indexed_folders *folders,
                                    const struct ica_search_options *options,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Run `search`, which needs no source or engine, and copy its hits into the all-zero `hits`. With a
 * `monitor`, the best candidates are embedded now. Fails like the
 * search and like an update of the index. */
enum ica_status ica_index_view_search(struct ica_index_view *view, struct ica_text_search search,
                                      const struct ica_monitor *monitor,
                                      struct ica_text_results *results,
                                      struct ica_search_hits *hits,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* Accepts NULL. */
void ica_index_view_free(struct ica_index_view *view);

#endif
