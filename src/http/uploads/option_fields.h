/* SPDX-License-Identifier: Apache-2.0 */
/* The form fields that control clustering: the grouping options, spelt with underscores, and some
 * that exist only in HTTP requests. */
#ifndef ICA_HTTP_UPLOADS_OPTION_FIELDS_H
#define ICA_HTTP_UPLOADS_OPTION_FIELDS_H

#include <stddef.h>

#include "application/runs/cluster_images.h"
#include "base/error.h"
#include "base/option.h"
#include "http/uploads/header_value.h"

#define ICA_MAX_HTTP_OPTION_BYTES     ICA_MAX_OPTION_LIST
#define ICA_MAX_HTTP_CLASSIFIER_BYTES ((size_t)64 << 20) /* enough for the most classes */
#define ICA_MAX_GIVEN_GROUPS          800                /* as many as contact sheets hold */

/* The field `group_sizes`: "3,2" puts the first three files in one group, the next two in another.
 */
struct ica_group_sizes {
    size_t n;       /* 0: no groups given, so cluster the files */
    size_t n_files; /* sum of `sizes` */
    size_t sizes[ICA_MAX_GIVEN_GROUPS];
};

struct ica_http_options {
    struct ica_grouping_options grouping; /* must be first, for the option offsets */
    struct ica_embedder *embedder;        /* the requested model; NULL: the engine's default */
    struct ica_group_sizes groups;
    uint64_t n_ungrouped; /* the last files, which follow those of `groups` */
    bool wants_preview;
    bool wants_sheets;
    const char *like; /* only marks the field; the upload holds its classes */
    bool new_groups;
    bool wants_classifier;
    bool describe_images;
    enum ica_thumbnails thumbnails;
    uint64_t given; /* bit i: field i was sent */
};

/* Set the defaults: the server's settings, and no thumbnails. Borrows the describer's name. */
void ica_http_options_init(struct ica_http_options *options,
                           const struct ica_grouping_options *defaults);

/* Field `i`, or NULL past the end. Offsets refer to struct ica_http_options. */
const struct ica_option *ica_http_field_at(size_t i);

/* The field of that name, or NULL. */
const struct ica_option *ica_http_field_find(struct ica_slice name);

/* Report the unknown field `name` (valid UTF-8) and list the known ones. Returns ICA_EINVALID. */
enum ica_status ica_http_field_unknown(const char *name, struct ica_error *err);

/* Set a field from `value` (valid UTF-8). Describers and models are looked up in `engine`. Fails
 * with ICA_EINVALID and a message that names the field and its allowed values. */
enum ica_status ica_http_field_set(const struct ica_option *field, const char *value,
                                   const struct ica_engine *engine,
                                   struct ica_http_options *options,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
