/* SPDX-License-Identifier: Apache-2.0 */
/* What the answer to a search reports about the filters in its text, and about its hits. */
#ifndef ICA_DOMAIN_SEARCH_SEARCH_FILTERS_H
#define ICA_DOMAIN_SEARCH_SEARCH_FILTERS_H

#include <stddef.h>

#include "base/choice.h"

#define ICA_MAX_SEARCH_FILTERS 8 /* further dates and places stay ordinary words */
#define ICA_MAX_SEARCH_OFFSET  1000000

enum ica_filter_kind { ICA_FILTER_DATE, ICA_FILTER_PLACE, ICA_FILTER_MEDIA };

/* "date", "place", "media" */
extern const struct ica_choice ica_filter_kinds[];

enum ica_media { ICA_MEDIA_ANY, ICA_MEDIA_PHOTO, ICA_MEDIA_VIDEO };

/* "any", "photo", "video": the values of the filter `media`. */
extern const struct ica_choice ica_media_names[];

/* The strings are owned, and valid UTF-8. */
struct ica_search_filter {
    enum ica_filter_kind kind;
    char *text;         /* as typed: "in dec 2025" */
    char *label;        /* as understood, in the search's language: "December 2025" */
    char *text_without; /* the whole search text without this filter */
    size_t n_images;    /* images that pass this filter, regardless of the others */
};

/* Starts all zero. */
struct ica_search_filters {
    struct ica_search_filter items[ICA_MAX_SEARCH_FILTERS];
    size_t n;
    /* If there are filters: */
    char *content;    /* owned; the other words; "" if the images are only listed by date */
    size_t n_passing; /* images that pass all filters */
};

/* Hits are listed in this order. */
enum ica_match {
    ICA_MATCH_CONFIDENT,
    ICA_MATCH_UNFILTERED, /* it matches the words, but not a date or place: ICA_FILTER_UNDECIDED */
    ICA_MATCH_WEAK,
    ICA_N_MATCHES,
};

/* "confident", "unfiltered", "weak" */
extern const char *const ica_match_names[ICA_N_MATCHES];

/* Which hits a caller wants. */
enum ica_search_reach {
    ICA_REACH_CONFIDENT,
    ICA_REACH_ALL,
    ICA_REACH_AUTO, /* unfiltered ones too, and weak ones if there are no others */
    ICA_REACH_FILL, /* likewise, but weak ones also if the others are few */
};

/* "false", "true", "auto", "fill": the values of the parameter `weaker`. */
extern const struct ica_choice ica_search_reaches[];

void ica_search_filters_clear(struct ica_search_filters *filters);

#endif
