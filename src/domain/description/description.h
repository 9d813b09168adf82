/* SPDX-License-Identifier: Apache-2.0 */
/* The short description of a cluster, and the evidence for it. */
#ifndef ICA_DOMAIN_DESCRIPTION_DESCRIPTION_H
#define ICA_DOMAIN_DESCRIPTION_DESCRIPTION_H

#include <stddef.h>
#include <stdint.h>

#include "domain/events/occasions.h"

#define ICA_MAX_DESCRIPTION 320 /* bytes with the final 0 */
#define ICA_MAX_NAME        64  /* the same for one name or phrase, such as a user gives */
#define ICA_MAX_EVIDENCE    5
#define ICA_MAX_NOTE        200
#define ICA_MAX_THEME       128 /* bytes with the final 0 */

#define ICA_MAX_LABEL_KEY 144

#define ICA_MAX_SUGGESTIONS 4
#define ICA_MAX_SUGGESTION  96 /* bytes with the final 0 */

struct ica_evidence {
    char concept[ICA_MAX_NAME]; /* in the singular: "running shoe" */
    double weight;              /* support in the cluster, [0, 1] */
};

/* What a describer (ports/describer.h) proposes for one cluster. */
struct ica_group_caption {
    char text[ICA_MAX_DESCRIPTION]; /* "" if it has nothing to say */
    char note[ICA_MAX_NOTE];        /* then the reason, as a full sentence */
    double score;                   /* support of the text in the cluster, [0, 1]; 0 if unknown */
    bool is_guess; /* from a small model, so it is English and must beat the vocabulary's names */
};

#define ICA_MAX_CRITERIA 3

/* Ways to sort a set, each a value for the option `by`: "kind of damage". */
struct ica_criteria {
    char items[ICA_MAX_CRITERIA][ICA_MAX_NAME];
    size_t n;
};

struct ica_description {
    char text[ICA_MAX_DESCRIPTION]; /* "black shoes", "other photos"; "" when not described */
    double score;                   /* support of the text in the cluster, [0, 1] */
    bool is_broad; /* the vocabulary has no specific name that sets the cluster apart */
    char label[ICA_MAX_LABEL_KEY]; /* the language-independent key of a sorted group, or "" */
    /* The heading that the cluster is listed under: "Dogs". In one result either all clusters have
     * a theme, or none has and this is "". */
    char theme[ICA_MAX_THEME];
    bool has_noun; /* the text is built on one name of the vocabulary, which is `noun` */
    uint16_t noun;
    struct ica_evidence evidence[ICA_MAX_EVIDENCE]; /* strongest first */
    size_t n_evidence;
    char suggestions[ICA_MAX_SUGGESTIONS][ICA_MAX_SUGGESTION]; /* the next best names, then "" */
    /* For the title of an event; only filled where the features have captures. The subject is empty
     * unless it is specific: "dogs in the snow", not "people". */
    char subject[ICA_MAX_NAME];
    struct ica_occasion_guess occasion;
    /* Why the requested describer did not write this text, as a full sentence; "" if it did. */
    char note[ICA_MAX_NOTE];
};

enum ica_attribute {
    ICA_ATTRIBUTE_KIND,
    ICA_ATTRIBUTE_COLOUR,
    ICA_ATTRIBUTE_MATERIAL,
    ICA_ATTRIBUTE_PATTERN,
    ICA_N_ATTRIBUTES,
};

/* As reports spell it. */
static inline const char *ica_attribute_name(enum ica_attribute attribute)
{
    static const char *const names[ICA_N_ATTRIBUTES] = {"kind", "colour", "material", "pattern"};
    return names[attribute];
}

#define ICA_MAX_IMAGE_DESCRIPTION 160 /* bytes with the final 0 */

/* What one image shows. */
struct ica_image_description {
    char text[ICA_MAX_IMAGE_DESCRIPTION];            /* "red knitted turtleneck"; "" if unknown */
    char attributes[ICA_N_ATTRIBUTES][ICA_MAX_NAME]; /* English words; "" where in doubt */
    bool is_delicate; /* people or a medical image: a caption might guess at age or a diagnosis */
};

#endif
