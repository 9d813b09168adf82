/* SPDX-License-Identifier: Apache-2.0 */
/* The field `group_sizes`: "3,2" says that the first three files are one group, the next two
 * another. */
#ifndef ICA_HTTP_UPLOADS_GROUP_SIZES_H
#define ICA_HTTP_UPLOADS_GROUP_SIZES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ICA_MAX_GIVEN_GROUPS 100

struct ica_group_sizes {
    size_t n;       /* 0: no groups given, so cluster the files */
    size_t n_files; /* sum of `sizes` */
    size_t sizes[ICA_MAX_GIVEN_GROUPS];
};

/* False unless `text` is 1 to ICA_MAX_GIVEN_GROUPS positive numbers with commas between them. */
bool ica_group_sizes_parse(const char *text, struct ica_group_sizes *out);

/* The group of each file; owned. NULL when memory is short. */
int32_t *ica_group_sizes_expand(const struct ica_group_sizes *groups);

#endif
