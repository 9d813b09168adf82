/* SPDX-License-Identifier: Apache-2.0 */
/* The parameters that filter the images of a collection, shared by the image list and by search. */
#ifndef ICA_HTTP_COLLECTIONS_IMAGE_PARAMETERS_H
#define ICA_HTTP_COLLECTIONS_IMAGE_PARAMETERS_H

#include "domain/description/words/language.h"
#include "http/collections/collection_request.h"

/* Starts all zero. */
struct ica_http_image_parameters {
    struct ica_image_filter filter;
    uint64_t grouping;
    int has_facets;
    enum ica_language language; /* place names and search texts use this language */

    /* The request's values, and the storage that `filter` points to. */
    const char *group; /* a number, or "none" */
    int64_t group_id;
    uint64_t max_size; /* bytes */
    const char *near;  /* "41.38,2.17" */
    double place[2];   /* latitude and longitude */
    const char *flag;  /* "blurred,dark", or "any" */
    int has_problem;
    int has_copies;
    int is_favourite;
    int with_hidden;
    uint64_t person;
    uint64_t album;

    struct ica_number_list narrowed; /* owned; what ica_http_image_parameters_narrow() leaves */
};

/* Read these parameters and the `n` of the route's own `table`, whose struct must begin with
 * `wanted`. False if the request is refused. */
bool ica_http_image_parameters_read(struct ica_http_request *request,
                                    const struct ica_option table[], size_t n,
                                    struct ica_http_image_parameters *wanted);

/* Narrow the filter's ascending numbers by `album`, `copies`, `favourite` and `person`, which SQL
 * cannot test. This may write to the store, so no queries may be open. False if the request is
 * refused. */
bool ica_http_image_parameters_narrow(struct ica_http_request *request,
                                      struct ica_http_image_parameters *wanted);

#endif
