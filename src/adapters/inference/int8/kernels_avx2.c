/* SPDX-License-Identifier: Apache-2.0 */
/* The kernels for AVX2. */
#include "adapters/inference/int8/kernels.h"

#if defined(__x86_64__)

#include <immintrin.h>
#include <stdint.h>

#include "adapters/inference/int8/convolution.h"

/* The thread sanitizer would take a hundred times as long as the sums, over private memory. */
#define TARGET target("avx2,fma"), no_sanitize("thread")
#define INLINE static inline __attribute__((TARGET, always_inline))

#define V(name)     _mm256_##name
#define LANES       8
#define TILE        4
#define TILE_GROUPS 2 /* 8 of 16 registers hold sums */
#define TAPS        2

typedef __m256 floats;
typedef __m256i ints;

/* As _mm256_add_epi32(), around which GCC 12 copies and spills the sums. */
INLINE ints add(ints sums, ints products)
{
    __asm__("vpaddd %1, %0, %0" : "+x"(sums) : "x"(products));
    return sums;
}

/* Pairs of products are added in 16 bits. The quantizer keeps pointwise weights small enough. */
INLINE ints add_quads(ints sums, ints levels, ints weights)
{
    ints pairs = _mm256_maddubs_epi16(levels, weights);
    return add(sums, _mm256_madd_epi16(pairs, _mm256_set1_epi16(1)));
}

/* Depthwise weights are paired otherwise than the quantizer assumes, so they get 16 bits each. */
INLINE ints add_taps(ints sums, ints levels, ints weights)
{
    return add(sums, _mm256_madd_epi16(levels, weights));
}

INLINE ints load_levels(const uint8_t *pixel)
{
    return _mm256_cvtepu8_epi32(_mm_loadl_epi64((const __m128i_u *)pixel));
}

/* Put a pixel's levels at the top of the lanes, and drop the lowest ones. */
INLINE ints shift_in(ints taps, const uint8_t *pixel)
{
    return _mm256_or_si256(_mm256_srli_epi32(taps, 16), _mm256_slli_epi32(load_levels(pixel), 16));
}

/* Round and saturate four neighbouring pixels. */
INLINE void store_levels(uint8_t *out, const floats values[4])
{
    const ints order = _mm256_setr_epi32(0, 4, 1, 5, 2, 6, 3, 7);
    ints low = _mm256_packs_epi32(_mm256_cvtps_epi32(values[0]), _mm256_cvtps_epi32(values[1]));
    ints high = _mm256_packs_epi32(_mm256_cvtps_epi32(values[2]), _mm256_cvtps_epi32(values[3]));
    _mm256_storeu_si256((__m256i_u *)out,
                        _mm256_permutevar8x32_epi32(_mm256_packus_epi16(low, high), order));
}

INLINE float sum_lanes(floats values)
{
    __m128 half = _mm256_castps256_ps128(values) + _mm256_extractf128_ps(values, 1);
    return (half[0] + half[2]) + (half[1] + half[3]);
}

#include "adapters/inference/int8/kernel_loops.h"

const struct ica_int8_kernels *ica_int8_avx2_kernels(void)
{
    bool is_supported = __builtin_cpu_supports("avx2") && __builtin_cpu_supports("fma");
    return is_supported ? &kernels : NULL;
}

#else

const struct ica_int8_kernels *ica_int8_avx2_kernels(void)
{
    return NULL;
}

#endif
