/* SPDX-License-Identifier: Apache-2.0 */
/* The ports that write results in an output format. */
#ifndef ICA_PORTS_REPORT_H
#define ICA_PORTS_REPORT_H

#include <stddef.h>
#include <string.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/model.h"
#include "domain/result.h"
#include "domain/search/search_filters.h"

/* ---- Groups ----
 * Writes a result in one format. Thread-safe, without state. */

struct ica_report_options {
    bool name_is_text; /* clusters[].name is the short text instead of the number */
    bool hierarchy;    /* include the levels above and below the clusters, if the format can */
    bool thumbnails;   /* images[].thumbnail, where there is one and the format has it */
    /* For dataset formats, whose file names are relative to a folder: its local path (NULL if
     * unknown), and the length of the folder prefix in each image id. */
    const char *folder;
    size_t folder_length;
    /* The gallery lists these paths, each of which ends with a zero byte. May be NULL. */
    const struct ica_buffer *videos;
    const struct ica_buffer *sheets; /* a JPEG for the member `sheets` of JSON; may be NULL */
    const char *classifier;          /* JSON for the member `classifier` of JSON; may be NULL */
    size_t n_left_out;               /* images of the result that are in none of its clusters */
};

struct ica_shown_photo {
    const char *heading; /* adjacent photos with the same pointer form a section; "" = untitled */
    uint32_t width;      /* only the ratio of the sides matters */
    uint32_t height;
    const struct ica_buffer *jpeg; /* embedded unless there is a `file` */
    char file[32];                 /* relative to the page, or "" */
    char clip[32];                 /* likewise, the video whose cover it is */
};

/* A gallery to send. Texts are valid UTF-8. */
struct ica_photo_page {
    const char *title;
    enum ica_language language;
    const struct ica_shown_photo *items;
    size_t n;
};

struct ica_report {
    const char *name; /* as the user selects it: "json", "csv", "ndjson", "html" */

    /* Append the report to `out`. ICA_ENOMEM, ICA_ETOOLARGE. */
    enum ica_status (*write)(const struct ica_result *result,
                             const struct ica_report_options *options, struct ica_buffer *out,
                             struct ica_error *err);

    /* Likewise, but only "html" has it. */
    enum ica_status (*write_photos)(const struct ica_photo_page *page, struct ica_buffer *out,
                                    struct ica_error *err);
};

/* Find a report by name in the NULL-terminated `reports`; NULL if there is none. */
static inline const struct ica_report *ica_report_find(const struct ica_report *const reports[],
                                                       const char *name)
{
    while (*reports && strcmp((*reports)->name, name) != 0) {
        reports++;
    }
    return *reports;
}

/* ---- Search results ----
 * Writes what a search has found in one format. Thread-safe, without state. */

struct ica_search_result {
    const char *image_id;   /* valid UTF-8 */
    const char *path_bytes; /* ica_path_bytes(); NULL: the id is the path */
    double score;           /* cosine, -1 to 1, or how likely it matches a text */
    enum ica_match match;
    const struct ica_buffer *picture; /* JPEG; empty or NULL where there is none */
};

/* Borrowed for the call. */
struct ica_search_answer {
    const struct ica_model *model;
    const char *words; /* query text, valid UTF-8; NULL in a search by image */
    const char *image; /* name of the query image, valid UTF-8; NULL in a text search */
    /* Text searches only: */
    const char *english; /* the query as interpreted in English; NULL in other searches */
    const struct ica_search_filters *filters; /* may be NULL */
    char *const *unknown_words;               /* valid UTF-8 */
    size_t n_unknown_words;
    const struct ica_model *refiner; /* the re-ranking model; may be NULL */
    size_t n_pending;                /* candidates that the refiner has yet to embed */
    bool has_more;                   /* a higher limit or offset gives further results */
    bool has_weaker;                 /* asking for weaker matches may give further results */
    size_t n_searched;               /* images that were compared */
    size_t n_results;
    const struct ica_search_result *results; /* the best first */
};

struct ica_search_report {
    const char *name; /* as the user selects it: "json", "ndjson", "html" */

    /* Append the report to `out`. ICA_ENOMEM, ICA_ETOOLARGE. */
    enum ica_status (*write)(const struct ica_search_answer *answer, struct ica_buffer *out,
                             struct ica_error *err);
};

#endif
