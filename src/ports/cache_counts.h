/* SPDX-License-Identifier: Apache-2.0 */
#ifndef ICA_PORTS_CACHE_COUNTS_H
#define ICA_PORTS_CACHE_COUNTS_H

#include <stdatomic.h>

/* Hit and miss counters of a cache. */
struct ica_cache_counts {
    atomic_ullong n_hits;
    atomic_ullong n_misses;
};

/* Count a hit or a miss. Returns `found`. */
static inline bool ica_cache_count(struct ica_cache_counts *counts, bool found)
{
    atomic_fetch_add(found ? &counts->n_hits : &counts->n_misses, 1);
    return found;
}

#endif
