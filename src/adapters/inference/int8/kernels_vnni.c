/* SPDX-License-Identifier: Apache-2.0 */
/* The kernels for AVX-512 VNNI. */
#include "adapters/inference/int8/kernels.h"

#if defined(__x86_64__)

#include <immintrin.h>
#include <stdint.h>

#include "adapters/inference/int8/convolution.h"

/* The thread sanitizer would take a hundred times as long as the sums, over private memory. */
#define TARGET target("avx512f,avx512bw,avx512vnni"), no_sanitize("thread")
#define INLINE static inline __attribute__((TARGET, always_inline))

#define V(name)     _mm512_##name
#define LANES       16
#define TILE        8
#define TILE_GROUPS 3 /* 24 of 32 registers hold sums */
#define TAPS        4

typedef __m512 floats;
typedef __m512i ints;

/* As _mm512_dpbusd_epi32(), around which GCC 12 copies and spills the sums. */
INLINE ints add_quads(ints sums, ints levels, ints weights)
{
    __asm__("vpdpbusd %2, %1, %0" : "+v"(sums) : "v"(levels), "v"(weights));
    return sums;
}

INLINE ints add_taps(ints sums, ints levels, ints weights)
{
    return add_quads(sums, levels, weights);
}

/* Put a pixel's levels at the top of the lanes, and drop the lowest ones. */
INLINE ints shift_in(ints taps, const uint8_t *pixel)
{
    /* Moves byte i of a broadcast pixel to the top of lane i; an index of 0x80 gives zero. */
    const ints to_top = _mm512_or_si512(
        _mm512_slli_epi32(_mm512_setr_epi32(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15),
                          24),
        _mm512_set1_epi32(0x808080));
    ints levels = _mm512_broadcast_i32x4(*(const __m128i *)pixel);
    return _mm512_or_si512(_mm512_srli_epi32(taps, 8), _mm512_shuffle_epi8(levels, to_top));
}

INLINE ints load_levels(const uint8_t *pixel)
{
    return _mm512_cvtepu8_epi32(_mm_loadu_si128((const __m128i_u *)pixel));
}

/* Round and saturate four neighbouring pixels. */
INLINE void store_levels(uint8_t *out, const floats values[4])
{
    const ints order = _mm512_setr_epi32(0, 4, 8, 12, 1, 5, 9, 13, 2, 6, 10, 14, 3, 7, 11, 15);
    ints low = _mm512_packs_epi32(_mm512_cvtps_epi32(values[0]), _mm512_cvtps_epi32(values[1]));
    ints high = _mm512_packs_epi32(_mm512_cvtps_epi32(values[2]), _mm512_cvtps_epi32(values[3]));
    _mm512_storeu_si512(out, _mm512_permutexvar_epi32(order, _mm512_packus_epi16(low, high)));
}

INLINE float sum_lanes(floats values)
{
    return _mm512_reduce_add_ps(values);
}

#include "adapters/inference/int8/kernel_loops.h"

const struct ica_int8_kernels *ica_int8_vnni_kernels(void)
{
    bool is_supported = __builtin_cpu_supports("avx512bw") && __builtin_cpu_supports("avx512vnni");
    return is_supported ? &kernels : NULL;
}

#else

const struct ica_int8_kernels *ica_int8_vnni_kernels(void)
{
    return NULL;
}

#endif
