/* SPDX-License-Identifier: Apache-2.0 */
/* The range of an image's samples of more than 8 bits. Scanners and scientific cameras write a
 * narrow band of values into 16 bits, whose upper 8 show next to nothing. Such a band is stretched
 * from black to white. */
#ifndef ICA_DOMAIN_IMAGE_SAMPLE_RANGE_H
#define ICA_DOMAIN_IMAGE_SAMPLE_RANGE_H

#include <stdint.h>

struct ica_sample_range {
    uint32_t white; /* the highest value that a sample can have */
    uint32_t low;
    uint32_t high;
};

static inline struct ica_sample_range ica_sample_range_empty(uint32_t white)
{
    return (struct ica_sample_range){.white = white, .low = white};
}

static inline void ica_sample_range_add(struct ica_sample_range *range, uint32_t sample)
{
    range->low = sample < range->low ? sample : range->low;
    range->high = sample > range->high ? sample : range->high;
}

/* The span of the widest range that is narrow. A quarter admits 14 bits in 16. */
static inline uint32_t ica_sample_range_most(const struct ica_sample_range *range)
{
    return range->white / 4;
}

/* Whether further samples need not be looked at. */
static inline bool ica_sample_range_is_wide(const struct ica_sample_range *range)
{
    return range->white <= UINT8_MAX ||
           (range->high > range->low && range->high - range->low > ica_sample_range_most(range));
}

static inline bool ica_sample_range_is_narrow(const struct ica_sample_range *range)
{
    return range->high > range->low && !ica_sample_range_is_wide(range);
}

/* For a narrow range. */
static inline uint8_t ica_sample_stretch(const struct ica_sample_range *range, uint32_t sample)
{
    uint64_t span = range->high - range->low;
    uint64_t above = sample < range->low ? 0 : sample > range->high ? span : sample - range->low;
    return (uint8_t)((above * UINT8_MAX + span / 2) / span);
}

#endif
