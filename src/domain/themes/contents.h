/* SPDX-License-Identifier: Apache-2.0 */
/* The table of contents of a result: its clusters, listed by theme. */
#ifndef ICA_DOMAIN_THEMES_CONTENTS_H
#define ICA_DOMAIN_THEMES_CONTENTS_H

#include <stddef.h>

#include "base/error.h"
#include "domain/result.h"

#define ICA_MAX_LISTED_GROUPS 30 /* a longer flat list is hard to read */

struct ica_listed_theme {
    const char *name;       /* borrowed from a description of the result */
    const size_t *clusters; /* ascending */
    size_t n_clusters;
    size_t n_images;
};

/* Starts all zero. */
struct ica_contents {
    struct ica_listed_theme *themes; /* the largest first, but "Other photos" last */
    size_t n_themes;                 /* 0 if the result has no themes */
    size_t *clusters;                /* backs the lists of the themes */
};

/* The name of the theme for photos that fit no other. */
const char *ica_other_theme(enum ica_language language);

/* Whether `name` is that theme's, in any language. */
bool ica_theme_is_other(const char *name);

/* Fails with ICA_ENOMEM; clear `*out` even then. */
enum ica_status ica_contents_list(const struct ica_result *result, struct ica_contents *out,
                                  struct ica_error *err) ICA_MUST_CHECK;

/* The same for the first `n` clusters alone: the groups, without the ungrouped images. */
enum ica_status ica_contents_list_groups(const struct ica_result *result, size_t n,
                                         struct ica_contents *out,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* The index of the theme that the ungrouped cluster `c` is shown under: a single image's own, or
 * else "Other photos". It is `n_themes` if neither is listed. */
size_t ica_contents_theme_of_ungrouped(const struct ica_contents *contents,
                                       const struct ica_result *result, size_t c);

/* Whether the last theme is "Other photos". */
bool ica_contents_end_with_other(const struct ica_contents *contents);

void ica_contents_clear(struct ica_contents *contents);

#endif
