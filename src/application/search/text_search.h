/* SPDX-License-Identifier: Apache-2.0 */
/* Use case: text search, over any source of images: indexed folders or a collection.
 * The dates and places of the text select images, and its other words rank them. */
#ifndef ICA_APPLICATION_SEARCH_TEXT_SEARCH_H
#define ICA_APPLICATION_SEARCH_TEXT_SEARCH_H

#include "application/search/search_catalogue.h"
#include "application/search/text_query.h"
#include "domain/search/filtered_text.h"
#include "ports/report.h"

#define ICA_REFINE_BATCH 10
#define ICA_MAX_PENDING  500

/* Which embeddings are meant. */
enum ica_search_pass {
    ICA_FIRST_PASS, /* those of the engine's model */
    ICA_REFINED,    /* those of the re-ranking model (the refiner), which some images lack */
    ICA_N_SEARCH_PASSES,
};

/* Arrays have an item per row of the catalogue. The functions fail like the store behind them. */
struct ica_search_source {
    struct ica_search_catalogue *catalogue;
    const bool *admitted; /* the rows to search; NULL: all */

    /* For each wanted row that has an embedding, write its approximate cosine with the unit
     * `direction`, or 0 if that is NULL. */
    enum ica_status (*scan)(struct ica_search_source *self, enum ica_search_pass pass,
                            const float *direction, const bool is_wanted[], float cosines[],
                            struct ica_error *err);

    /* `*out` is a row's embedding until the next call for that pass, or NULL. */
    enum ica_status (*embedding)(struct ica_search_source *self, enum ica_search_pass pass,
                                 size_t row, const float **out, struct ica_error *err);

    /* Embed up to ICA_REFINE_BATCH rows with the refiner, and store that; `done` of `total` is for
     * progress. An unreadable image is no error. NULL: the caller does not wait for this. */
    enum ica_status (*refine)(struct ica_search_source *self, const size_t rows[], size_t n,
                              size_t done, size_t total, struct ica_error *err);

    /* Add the matches of labels that are not in the catalogue. May be NULL. */
    enum ica_status (*match_groups)(struct ica_search_source *self,
                                    const struct ica_label_query *query,
                                    struct ica_label_match matches[], struct ica_error *err);

    /* Add the terms whose phrases are in the text in each image. NULL if no text is known. */
    enum ica_status (*match_text)(struct ica_search_source *self,
                                  const struct ica_parsed_query *query,
                                  struct ica_label_match matches[], struct ica_error *err);
};

/* All borrowed. */
struct ica_text_search {
    struct ica_search_source *source;
    const struct ica_engine *engine;
    const char *text;           /* NULL: list the admitted rows by date */
    enum ica_language language; /* used if the text's language is ambiguous */
    enum ica_search_reach reach;
    size_t limit;
    double threshold; /* above -1, it replaces the cut-off of confident matches */
};

struct ica_text_hit {
    size_t row;
    double score;
    enum ica_match match;
    bool is_written; /* the text in the image adds to its score */
    bool is_named;   /* names that a user gave have all the words */
};

/* Starts all zero; all is owned. */
struct ica_text_results {
    struct ica_search_filters filters;
    struct ica_text_query query; /* all zero if the text has only dates and places */
    struct ica_text_hit *hits;   /* by match, then by score or date, then by row */
    size_t n_hits;
    bool has_more;                   /* a higher limit would give more hits */
    bool has_weaker;                 /* there may be hits beyond the reach */
    size_t pending[ICA_MAX_PENDING]; /* rows that the refiner should embed, most urgent first */
    size_t n_pending;
};

/* Report early the errors that do not depend on the images. `out` is then passed to the search. */
enum ica_status ica_text_search_check(const struct ica_text_search *search,
                                      struct ica_text_results *out,
                                      struct ica_error *err) ICA_MUST_CHECK;

/* The caller clears `out` whatever is returned. Fails like ica_text_query_init() and the source. */
enum ica_status ica_text_search_run(const struct ica_text_search *search,
                                    struct ica_text_results *out,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* For a search by image: list all images that pass the text, by date. ICA_EINVALID if it has other
 * words than dates and places. */
enum ica_status ica_text_search_filter(const struct ica_text_search *search,
                                       struct ica_text_results *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Put into `answer` how the text was understood; it borrows from `results`, which may be all zero.
 */
void ica_text_results_report(const struct ica_text_results *results,
                             struct ica_search_answer *answer);

void ica_text_results_clear(struct ica_text_results *results);

#endif
