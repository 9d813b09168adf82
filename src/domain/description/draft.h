/* SPDX-License-Identifier: Apache-2.0 */
/* A draft description: the terms chosen for one cluster, and their rendering as text. */
#ifndef ICA_DOMAIN_DESCRIPTION_DRAFT_H
#define ICA_DOMAIN_DESCRIPTION_DRAFT_H

#include <stdbool.h>
#include <stddef.h>

#include "domain/description/colours/colour_words.h"
#include "domain/description/description.h"
#include "domain/description/words/wording.h"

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
    const char *own; /* a name that the user gave, borrowed; or NULL */
    bool is_single;  /* one image: singular */
    bool is_blank;   /* all members are blank, so there is no subject to name */
    bool is_subject; /* specific enough for the title of an event */
};

void ica_draft_write(const struct ica_draft *draft, const struct ica_wording *wording,
                     char text[ICA_MAX_DESCRIPTION]);

#endif
