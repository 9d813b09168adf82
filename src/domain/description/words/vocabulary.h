/* SPDX-License-Identifier: Apache-2.0 */
/* The words that images can be compared with, as text embeddings of SigLIP, and the projection that
 * estimates an image's SigLIP embedding from the default model's. Immutable once read. */
#ifndef ICA_DOMAIN_DESCRIPTION_WORDS_VOCABULARY_H
#define ICA_DOMAIN_DESCRIPTION_WORDS_VOCABULARY_H

#include <stddef.h>
#include <stdint.h>

#include "domain/description/words/wording.h"
#include "domain/model.h"
#include "domain/weight_rows.h"

enum ica_entry_kind {
    ICA_ENTRY_NAME, /* a row of everyday-names.tsv; the others are rows of modifiers.tsv */
    ICA_ENTRY_COLOUR,
    ICA_ENTRY_MATERIAL,
    ICA_ENTRY_PATTERN,
    ICA_ENTRY_SETTING, /* "on the beach" */
    ICA_ENTRY_TIME,    /* "at night" */
    ICA_ENTRY_ACTION,
    ICA_ENTRY_QUALITY,
};

struct ica_vocabulary_entry {
    char english[ICA_MAX_CONCEPT_NAME]; /* for a name, the singular */
    enum ica_entry_kind kind;
    /* Unit length; points into the vocabulary's `embeddings`. NULL for a name such as "lake or
     * river", which competes with no other: its row is only for the user who asks for it. */
    const float *embedding;
    /* How well the entry matches photos in general. Subtract it from a cosine before comparing
     * entries, or generic phrases win everywhere. A modifier's bias is the 90th percentile of its
     * cosines with photos. */
    float bias;
    bool describes; /* descriptions use it, not only text search */
};

/* Starts all zero. */
struct ica_vocabulary {
    char weights_sha256[ICA_SHA256_HEX_SIZE]; /* hash of ICA_SIGLIP_MODEL's weights */
    size_t dim;
    size_t n;
    size_t n_names;                       /* names come first, in the order of their table */
    struct ica_vocabulary_entry *entries; /* owned */
    float *embeddings;                    /* owned; a row of `dim` for every entry */
    /* `dim` rows. The result's product with a text embedding estimates SigLIP's cosine; do not
     * normalise it. */
    struct ica_weight_rows projection;
    /* One row: from a SigLIP embedding, the log-odds that the image is of people. */
    struct ica_weight_rows people;
};

/* Whether the model's own embeddings can be compared with the vocabulary's. */
bool ica_vocabulary_fits(const struct ica_vocabulary *vocabulary, const struct ica_model *model);

/* Free everything and return to all zero. */
void ica_vocabulary_clear(struct ica_vocabulary *vocabulary);

#endif
