/* SPDX-License-Identifier: Apache-2.0 */
/* Drafts of descriptions, and the details that tell equal ones apart. */
#ifndef ICA_DOMAIN_DESCRIPTION_DRAFT_H
#define ICA_DOMAIN_DESCRIPTION_DRAFT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "domain/clustering/clustering.h"
#include "domain/description/colours/colour_words.h"
#include "domain/description/description.h"
#include "domain/description/words/wording.h"
#include "domain/events/capture.h"

/* ---- Drafts ----
 * A draft description: the terms chosen for one cluster, and their rendering as text. */

#define ICA_MAX_SAID_TERMS   3
#define ICA_MAX_ALTERNATIVES 4

/* A name that is true of the cluster. Its texts are borrowed. */
struct ica_term {
    const struct ica_noun *noun;
    const char *phrase; /* "in the snow", or "" */
    double support;
    bool has_colour; /* people would name its colour */
};

struct ica_draft {
    /* the chosen names: none if none fits, several for a mixed cluster */
    struct ica_term said[ICA_MAX_SAID_TERMS];
    size_t n_said;
    /* Other fitting names that are no broader, best first, to distinguish clusters of the same
     * name. */
    struct ica_term alternatives[ICA_MAX_ALTERNATIVES];
    size_t n_alternatives;
    const struct ica_forms *adjective; /* its material or pattern, or NULL */
    struct ica_colour_words colours;
    /* colours that most members show at all; none for people */
    struct ica_colour_words weak_colours;
    const char *depicted; /* what a work of art shows, borrowed; or NULL */
    const char *own;      /* a name that the user gave, borrowed; or NULL */
    bool is_written;      /* the description already has its text */
    bool is_single;       /* one image: singular */
    bool is_blank;        /* all members are blank, so there is no subject to name */
    bool is_subject;      /* specific enough for the title of an event */
};

void ica_draft_write(const struct ica_draft *draft, const struct ica_wording *wording,
                     char text[ICA_MAX_DESCRIPTION]);

/* ---- Contrast ----
 * Distinguishes namesakes (clusters with the same name) by something that a person can see or
 * check. */

/* Write the texts of the `n` drafts into `out`, with another true name or a colour where that tells
 * namesakes apart. Those that stay equal are marked as broad. ICA_ENOMEM. */
enum ica_status ica_drafts_contrast(struct ica_draft drafts[], size_t n,
                                    const struct ica_wording *wording, struct ica_description out[],
                                    struct ica_error *err) ICA_MUST_CHECK;

struct ica_result_image;

/* Append to broad texts the words that their members share: "grey textures, Scratches". */
void ica_texts_add_shared_words(struct ica_description descriptions[],
                                const struct ica_draft drafts[],
                                const struct ica_clustering *clustering,
                                const struct ica_result_image *images);

/* Append to equal texts the town, or else the dates, of their clusters where those differ: "dogs,
 * Lisbon". `captures` has one entry per row. ICA_ENOMEM. */
enum ica_status ica_texts_add_captures(struct ica_description descriptions[],
                                       const struct ica_clustering *clustering,
                                       const struct ica_capture captures[],
                                       enum ica_language language,
                                       struct ica_error *err) ICA_MUST_CHECK;

#endif
