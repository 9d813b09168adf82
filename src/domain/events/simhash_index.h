/* SPDX-License-Identifier: Apache-2.0 */
/* Finding the images that look most like a given one without comparing all embeddings: each gets a
 * short signature (SimHash), and only the closest signatures are compared exactly. */
#ifndef ICA_DOMAIN_EVENTS_SIMHASH_INDEX_H
#define ICA_DOMAIN_EVENTS_SIMHASH_INDEX_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/scratch.h"
#include "domain/vectors/cosine_distance.h"

#define ICA_MAX_SIMHASH_MATCHES 16

struct ica_signature;

/* Starts all zero except for `rows`, which is borrowed. */
struct ica_simhash_index {
    const struct ica_cosine_distance *rows;
    struct ica_signature *signatures; /* per row; NULL until prepared */
    uint32_t *tables; /* the rows, sorted by one part of the signature after another */
    uint32_t *places; /* per table and row: the row's index in that table */
    struct ica_scratch memory;
};

struct ica_simhash_match {
    size_t row;
    double distance;
};

/* Call before a search; a second call does nothing. O(n). ICA_ENOMEM. */
enum ica_status ica_simhash_prepare(struct ica_simhash_index *index,
                                    struct ica_error *err) ICA_MUST_CHECK;

/* Of the rows with is_wanted[row], put the closest ones to `row` into `out`, the closest first, and
 * return how many. About `effort` signatures are compared; with n or more, all are. */
size_t ica_simhash_find(const struct ica_simhash_index *index, size_t row, const bool is_wanted[],
                        size_t effort, struct ica_simhash_match out[ICA_MAX_SIMHASH_MATCHES]);

void ica_simhash_clear(struct ica_simhash_index *index);

#endif
