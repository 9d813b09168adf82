/* SPDX-License-Identifier: Apache-2.0 */
/* The fields of a form that say how to group: the options of grouping, whose names have underscores
 * here, and those that only requests have. */
#ifndef ICA_HTTP_UPLOADS_OPTION_FIELDS_H
#define ICA_HTTP_UPLOADS_OPTION_FIELDS_H

#include <stddef.h>

#include "application/runs/cluster_images.h"
#include "base/error.h"
#include "base/option.h"
#include "http/uploads/group_sizes.h"
#include "http/uploads/header_value.h"

#define ICA_MAX_HTTP_OPTION_BYTES ICA_MAX_OPTION_LIST

/* What the fields may set. */
struct ica_http_options {
    struct ica_grouping_options grouping; /* first: see there */
    struct ica_embedder *embedder;        /* of the engine's models; NULL: the engine's own */
    struct ica_group_sizes groups;
    bool wants_preview;
    enum ica_thumbnails thumbnails;
    unsigned given; /* bit i: field i was there */
};

/* What counts without any field: no thumbnails, and the server's own settings. Borrows the
 * describer's name. */
void ica_http_options_init(struct ica_http_options *options,
                           const struct ica_grouping_options *defaults);

/* The fields, one after the other; offsets are in struct ica_http_options. NULL after the last. */
const struct ica_option *ica_http_field_at(size_t i);

/* The field of that name, or NULL. */
const struct ica_option *ica_http_field_find(struct ica_slice name);

/* ICA_EINVALID: there is no field `name`, valid UTF-8; the message names those that there are. */
enum ica_status ica_http_field_unknown(const char *name, struct ica_error *err);

/* Set a field from its text, valid UTF-8. What describers and which model there are, `engine`
 * knows. ICA_EINVALID with a message that names the field and what is allowed. */
enum ica_status ica_http_field_set(const struct ica_option *field, const char *value,
                                   const struct ica_engine *engine,
                                   struct ica_http_options *options,
                                   struct ica_error *err) ICA_MUST_CHECK;

#endif
