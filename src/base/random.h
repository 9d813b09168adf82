/* SPDX-License-Identifier: Apache-2.0 */
/* Seeded random numbers that are the same on every machine: SplitMix64 (Steele, Lea, Flood 2014,
 * "Fast splittable pseudorandom number generators"). For secrets, see random_id.h. */
#ifndef ICA_BASE_RANDOM_H
#define ICA_BASE_RANDOM_H

#include <stdint.h>

struct ica_random {
    uint64_t state; /* any number is a seed */
};

/* A random number in [0, 1). */
static inline double ica_random_real(struct ica_random *random)
{
    random->state += UINT64_C(0x9E3779B97F4A7C15);
    uint64_t z = random->state;
    z = (z ^ (z >> 30)) * UINT64_C(0xBF58476D1CE4E5B9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94D049BB133111EB);
    return (double)((z ^ (z >> 31)) >> 11) * 0x1p-53;
}

#endif
