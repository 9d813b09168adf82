/* SPDX-License-Identifier: Apache-2.0 */
/* Which images pass the dates, places and media of a search. */
#ifndef ICA_DOMAIN_SEARCH_FILTER_RULES_H
#define ICA_DOMAIN_SEARCH_FILTER_RULES_H

#include "base/error.h"
#include "domain/events/photo_dates.h"
#include "domain/image/image.h"
#include "domain/image/photo_date.h"
#include "domain/places/gazetteer.h"
#include "domain/search/date_span.h"
#include "domain/search/search_filters.h"

/* ---- When and where the images of a search were taken ---- */

#define ICA_UNDATED INT64_MAX

struct ica_searched_photo {
    int64_t id; /* chosen by the caller */
    double latitude;
    double longitude;
    bool has_position;
    bool is_video;
    bool has_capture_time;       /* not a date from a file name, a folder or a scan */
    char counter[sizeof "2019"]; /* the number in a name such as IMG_2019.jpg, or "" */
    /* Set by ica_searched_photos_prepare(): */
    int64_t time_s;   /* by the camera's clock; or ICA_UNDATED */
    int64_t last_day; /* later than the day of `time_s` if the date is partial */
    size_t file_order;
    enum ica_hemisphere hemisphere;
    uint32_t places[ICA_MAX_PLACES_AT]; /* like the ids of an ica_location */
};

/* Starts all zero. */
struct ica_searched_photos {
    struct ica_searched_photo *items; /* owned */
    size_t n;
    size_t capacity;
    struct ica_photo_dates dates; /* until they are prepared */
    size_t n_dated;               /* once they are prepared */
    size_t n_positioned;
    bool is_prepared;
};

/* ICA_ENOMEM. */
enum ica_status ica_searched_photos_add(struct ica_searched_photos *photos, int64_t id,
                                        const char *path, const struct ica_image_info *info,
                                        struct ica_error *err) ICA_MUST_CHECK;

/* After the last photo was added: infer missing dates, sort them by date, undated
 * ones last, and look up their places. Later calls do nothing. ICA_ENOMEM.
 *
 * A photo without a position, as from a second camera, gets the place of one taken within an hour,
 * or the place that the photos before and after it share, if both are within twelve hours. Its
 * hemisphere is otherwise that of most photos. */
enum ica_status ica_searched_photos_prepare(struct ica_searched_photos *photos,
                                            struct ica_error *err) ICA_MUST_CHECK;

void ica_searched_photos_clear(struct ica_searched_photos *photos);

/* ---- Rules ---- */

#define ICA_MAX_FILTER_PLACES    64 /* places that share one name */
#define ICA_MAX_FILTER_SPELLINGS (1 + ICA_LANGUAGE_COUNT)
#define ICA_FILTER_SPELLING_SIZE 128

/* An image passes by its date or place, or by a label that spells the filter, such as a folder. */
struct ica_filter_rule {
    enum ica_filter_kind kind;
    enum ica_media media;
    struct ica_date_span span;
    uint32_t places[ICA_MAX_FILTER_PLACES]; /* ids of the gazetteer; any will do */
    size_t n_places;
    char spellings[ICA_MAX_FILTER_SPELLINGS][ICA_FILTER_SPELLING_SIZE]; /* folded */
    size_t n_spellings;
    bool is_excluded;       /* "not in Lisbon" */
    bool contains_previous; /* "Lisbon, Portugal": a label that spells Lisbon passes both */
    bool is_alternative;    /* ORed with the previous rule: "Lisbon or Porto" */
    bool may_be_content;    /* a name without a preposition: "Canada flag" */
};

struct ica_filter_rules {
    struct ica_filter_rule items[ICA_MAX_SEARCH_FILTERS];
    size_t n;
};

/* Whether some photo has the date or place of both rules. Labels and exclusion do not count. */
bool ica_filter_rules_overlap(const struct ica_filter_rule *a, const struct ica_filter_rule *b,
                              const struct ica_searched_photos *photos);

/* Bit i is set if the folded label spells rule i, in whole words. "1920x1080" spells no year. */
uint32_t ica_filter_rules_match_label(const struct ica_filter_rules *rules, const char *folded);

enum ica_filter_verdict {
    ICA_FILTER_FAILS,
    ICA_FILTER_UNDECIDED, /* it lacks the date or position, or the filter's words may be content */
    ICA_FILTER_PASSES,
};

/* Judge a prepared photo, whose labels spell the rules `labels`, and add it to the `counts`. */
enum ica_filter_verdict ica_filter_rules_judge(const struct ica_filter_rules *rules,
                                               const struct ica_searched_photo *photo,
                                               uint32_t labels, struct ica_search_filters *counts);

#endif
