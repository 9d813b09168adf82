/* SPDX-License-Identifier: Apache-2.0 */
/* AVX-512 VNNI kernels for int8 convolutions. A level is a quantized value, and a quad is four of
 * them. A vector holds the 16 channels of one group. The loops over a tile have constant bounds and
 * are unrolled, so that its sums stay in registers. */
#include "adapters/inference/vnni/kernels.h"

#if defined(__x86_64__)

#include <immintrin.h>
#include <stdint.h>
#include <string.h>

#include "adapters/inference/vnni/convolution.h"

/* The thread sanitizer would take a hundred times as long as the sums, over private memory. */
#define TARGET   target("avx512f,avx512bw,avx512vnni"), no_sanitize("thread")
#define KERNEL   static __attribute__((TARGET, noinline))
#define INLINE   static inline __attribute__((TARGET, always_inline))
#define UNROLLED _Pragma("GCC unroll 9")

#define LANES       ICA_VNNI_LANES
#define TILE        ICA_VNNI_TILE
#define TILE_GROUPS 3 /* channel groups per pointwise tile: 24 of 32 registers hold sums */
#define STEM_GROUPS 2
#define PACKED      4 /* pixels whose levels fill a vector */
#define RGB         3

/* As _mm512_dpbusd_epi32(), around which GCC 12 copies and spills the sums. */
INLINE __m512i add_products(__m512i sums, __m512i levels, __m512i weights)
{
    __asm__("vpdpbusd %2, %1, %0" : "+v"(sums) : "v"(levels), "v"(weights));
    return sums;
}

INLINE __m512i load_levels(const uint8_t *pixel)
{
    return _mm512_cvtepu8_epi32(_mm_load_si128((const __m128i *)pixel));
}

/* Round and saturate four neighbouring pixels. */
INLINE void store_levels(uint8_t *out, const __m512 values[PACKED])
{
    const __m512i order = _mm512_setr_epi32(0, 4, 8, 12, 1, 5, 9, 13, 2, 6, 10, 14, 3, 7, 11, 15);
    __m512i low = _mm512_packs_epi32(_mm512_cvtps_epi32(values[0]), _mm512_cvtps_epi32(values[1]));
    __m512i high = _mm512_packs_epi32(_mm512_cvtps_epi32(values[2]), _mm512_cvtps_epi32(values[3]));
    _mm512_storeu_si512(out, _mm512_permutexvar_epi32(order, _mm512_packus_epi16(low, high)));
}

INLINE __m512 relu6(__m512 values)
{
    return _mm512_min_ps(_mm512_max_ps(values, _mm512_setzero_ps()), _mm512_set1_ps(ICA_RELU6_MAX));
}

INLINE __m512 rescale(const struct ica_vnni_step *step, size_t group, __m512 sums)
{
    return _mm512_fmadd_ps(sums, _mm512_load_ps(step->scales + group * LANES),
                           _mm512_load_ps(step->biases + group * LANES));
}

/* ---- Rows of the input ----
 * The stem and the depthwise kernels prepare each input row once, with its padding, in a ring of
 * `kernel` rows of the scratch memory. One more row stays zero: it pads the top and the bottom. */

INLINE __m512i *ring_row(const struct ica_vnni_step *step, __m512i *ring, size_t y, size_t kernel)
{
    return ring + (y < step->in_side ? y % kernel : kernel) * ica_vnni_row_pixels(step);
}

/* The rows under output row `y`; returns how many input rows must have been prepared for them. */
INLINE size_t find_rows(const struct ica_vnni_step *step, __m512i *ring, size_t y, size_t kernel,
                        const __m512i *rows[])
{
    size_t top = y * step->stride;
    UNROLLED
    for (size_t i = 0; i < kernel; i++) {
        size_t row = top + i >= step->padding ? top + i - step->padding : step->in_side;
        rows[i] = ring_row(step, ring, row, kernel);
    }
    size_t end = top + kernel - step->padding;
    return end < step->in_side ? end : step->in_side;
}

/* ---- Stem ---- */

INLINE void prepare_rgb(const struct ica_vnni_step *step, const uint8_t *samples, float *row)
{
    size_t n = step->in_side * RGB;
    size_t i = 0;
    row += step->padding * RGB;
    for (; i + LANES <= n; i += LANES) {
        __m512i wide = _mm512_cvtepu8_epi32(_mm_loadu_si128((const __m128i_u *)(samples + i)));
        _mm512_storeu_ps(row + i,
                         _mm512_sub_ps(_mm512_cvtepi32_ps(wide), _mm512_set1_ps(step->mean)));
    }
    for (; i < n; i++) {
        row[i] = (float)samples[i] - step->mean;
    }
}

/* `out` is the first pixel of the output row in plane 0. */
INLINE void stem_tile(const struct ica_vnni_step *step, const __m512i *const rows[3], size_t x,
                      size_t group, __m512 *out)
{
    const size_t taps = 3 * 3 * RGB;
    const size_t pitch = step->stride * RGB;
    const __m512 *weights = (const __m512 *)step->weights + group * taps;
    __m512 sums[TILE][STEM_GROUPS];
    UNROLLED
    for (size_t p = 0; p < TILE; p++) {
        sums[p][0] = sums[p][1] = _mm512_setzero_ps();
    }
    for (size_t y = 0; y < 3; y++) {
        const float *samples = (const float *)rows[y] + x * pitch;
        for (size_t i = 0; i < 3 * RGB; i++, weights++) {
            UNROLLED
            for (size_t p = 0; p < TILE; p++) {
                __m512 sample = _mm512_set1_ps(samples[p * pitch + i]);
                sums[p][0] = _mm512_fmadd_ps(sample, weights[0], sums[p][0]);
                sums[p][1] = _mm512_fmadd_ps(sample, weights[taps], sums[p][1]);
            }
        }
    }
    size_t plane = ica_vnni_plane_pixels(step->side);
    size_t n = step->side - x;
    UNROLLED
    for (size_t p = 0; p < TILE; p++) {
        if (p < n) {
            out[group * plane + x + p] = relu6(rescale(step, group, sums[p][0]));
            out[(group + 1) * plane + x + p] = relu6(rescale(step, group + 1, sums[p][1]));
        }
    }
}

KERNEL void stem(const struct ica_vnni_step *step, const uint8_t *picture, __m512 *out,
                 __m512i *ring)
{
    size_t n_prepared = 0;
    for (size_t y = 0; y < step->side; y++) {
        const __m512i *rows[3];
        for (size_t n = find_rows(step, ring, y, 3, rows); n_prepared < n; n_prepared++) {
            prepare_rgb(step, picture + n_prepared * step->in_side * RGB,
                        (float *)ring_row(step, ring, n_prepared, 3));
        }
        for (size_t group = 0; group < step->channels / LANES; group += STEM_GROUPS) {
            for (size_t x = 0; x < step->side; x += TILE) {
                stem_tile(step, rows, x, group, out + y * step->side);
            }
        }
    }
}

/* ---- Depthwise ----
 * A row's last store may spill up to three pixels into the next row or plane, which is written
 * later. */

KERNEL void float_depthwise(const struct ica_vnni_step *step, size_t group, const __m512 *plane,
                            uint8_t *out, __m512i *ring)
{
    const __m512 *weights = (const __m512 *)step->weights + group * 3 * 3;
    const size_t stride = step->stride;
    size_t n_prepared = 0;
    for (size_t y = 0; y < step->side; y++, out += step->side * LANES) {
        const __m512i *rows[3];
        for (size_t n = find_rows(step, ring, y, 3, rows); n_prepared < n; n_prepared++) {
            memcpy(ring_row(step, ring, n_prepared, 3) + step->padding,
                   plane + n_prepared * step->in_side, step->in_side * sizeof *plane);
        }
        for (size_t x = 0; x < step->side; x += PACKED) {
            __m512 values[PACKED];
            UNROLLED
            for (size_t p = 0; p < PACKED; p++) {
                __m512 sum = _mm512_setzero_ps();
                UNROLLED
                for (size_t i = 0; i < 3 * 3; i++) {
                    __m512 pixel = _mm512_castsi512_ps(rows[i / 3][(x + p) * stride + i % 3]);
                    sum = _mm512_fmadd_ps(pixel, weights[i], sum);
                }
                values[p] = rescale(step, group, sum);
            }
            store_levels(out + x * LANES, values);
        }
    }
}

/* VNNI adds four products within a lane, so each lane of a prepared pixel holds its channel's level
 * at that pixel and at the three to its left. */
INLINE void prepare_quads(const struct ica_vnni_step *step, const uint8_t *levels, __m512i *row,
                          size_t kernel)
{
    /* Moves byte i of a broadcast pixel to the top of lane i; an index of 0x80 gives zero. */
    const __m512i to_top = _mm512_or_si512(
        _mm512_slli_epi32(_mm512_setr_epi32(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15),
                          24),
        _mm512_set1_epi32(0x808080));
    const size_t n = step->in_side;
    __m512i quads = _mm512_setzero_si512();
    row += step->padding;
    for (size_t x = 0; x < n; x++) {
        __m512i pixel = _mm512_broadcast_i32x4(((const __m128i *)levels)[x]);
        quads = _mm512_or_si512(_mm512_srli_epi32(quads, 8), _mm512_shuffle_epi8(pixel, to_top));
        row[x] = quads;
    }
    UNROLLED
    for (size_t x = 0; x < kernel - 1; x++) {
        quads = _mm512_srli_epi32(quads, 8);
        row[n + x] = quads;
    }
}

INLINE void depthwise_plane(const struct ica_vnni_step *shared, size_t group, const uint8_t *plane,
                            uint8_t *out, __m512i *ring, size_t kernel, size_t stride)
{
    const struct ica_vnni_step copy = *shared; /* the stores below cannot alias a local copy */
    const struct ica_vnni_step *step = &copy;
    const size_t n_quads = (kernel + ICA_VNNI_QUAD - 1) / ICA_VNNI_QUAD;
    const size_t first = (kernel - 1) % ICA_VNNI_QUAD; /* the column where the first quad ends */
    const __m512i *weights = (const __m512i *)step->weights + group * kernel * n_quads;
    size_t n_prepared = 0;
    for (size_t y = 0; y < step->side; y++, out += step->side * LANES) {
        const __m512i *rows[ICA_VNNI_MAX_KERNEL];
        for (size_t n = find_rows(step, ring, y, kernel, rows); n_prepared < n; n_prepared++) {
            prepare_quads(step, plane + n_prepared * step->in_side * LANES,
                          ring_row(step, ring, n_prepared, kernel), kernel);
        }
        for (size_t x = 0; x < step->side; x += PACKED) {
            __m512 values[PACKED];
            UNROLLED
            for (size_t p = 0; p < PACKED; p++) {
                __m512i sum = _mm512_setzero_si512();
                UNROLLED
                for (size_t i = 0; i < kernel; i++) {
                    const __m512i *quads = rows[i] + (x + p) * stride + first;
                    sum = add_products(sum, quads[0], weights[i * n_quads]);
                    if (n_quads > 1) {
                        sum = add_products(sum, quads[ICA_VNNI_QUAD], weights[i * n_quads + 1]);
                    }
                }
                values[p] = rescale(step, group, _mm512_cvtepi32_ps(sum));
            }
            store_levels(out + x * LANES, values);
        }
    }
}

KERNEL void depthwise(const struct ica_vnni_step *step, size_t group, const uint8_t *plane,
                      uint8_t *out, __m512i *ring)
{
    if (step->kernel == 3 && step->stride == 1) {
        depthwise_plane(step, group, plane, out, ring, 3, 1);
    } else if (step->kernel == 3) {
        depthwise_plane(step, group, plane, out, ring, 3, 2);
    } else if (step->stride == 1) {
        depthwise_plane(step, group, plane, out, ring, 5, 1);
    } else {
        depthwise_plane(step, group, plane, out, ring, 5, 2);
    }
}

/* ---- Pointwise ---- */

/* Store four pixels of one group; `at` is the index of the first in the output. */
INLINE void finish_pixels(const struct ica_vnni_step *step, size_t group, const __m512i *sums,
                          const uint8_t *residual, void *out, size_t at)
{
    __m512 values[PACKED];
    UNROLLED
    for (size_t p = 0; p < PACKED; p++) {
        values[p] = rescale(step, group, _mm512_cvtepi32_ps(sums[p]));
    }
    if (step->skip) {
        UNROLLED
        for (size_t p = 0; p < PACKED; p++) {
            __m512 levels = _mm512_cvtepi32_ps(load_levels(residual + (at + p) * LANES));
            values[p] = _mm512_fmadd_ps(levels, _mm512_set1_ps(step->residual_scale), values[p]);
        }
    }
    if (step->kind == ICA_VNNI_HEAD) {
        UNROLLED
        for (size_t p = 0; p < PACKED; p++) {
            ((__m512 *)out)[at + p] = relu6(values[p]);
        }
    } else {
        store_levels((uint8_t *)out + at * LANES, values);
    }
}

/* Add the products of four input channels to a tile. */
INLINE void add_quad(__m512i sums[TILE_GROUPS][TILE], const uint8_t *levels, const __m512i *weights,
                     size_t n_quads, size_t n_groups)
{
    __m512i columns[TILE_GROUPS];
    UNROLLED
    for (size_t g = 0; g < n_groups; g++) {
        columns[g] = weights[g * n_quads];
    }
    UNROLLED
    for (size_t p = 0; p < TILE; p++) {
        int32_t quad;
        memcpy(&quad, levels + p * LANES, sizeof quad);
        __m512i everywhere = _mm512_set1_epi32(quad);
        UNROLLED
        for (size_t g = 0; g < n_groups; g++) {
            sums[g][p] = add_products(sums[g][p], everywhere, columns[g]);
        }
    }
}

INLINE void pointwise_groups(const struct ica_vnni_step *shared, size_t group, size_t n_groups,
                             const uint8_t *in, const uint8_t *residual, void *out)
{
    const struct ica_vnni_step copy = *shared; /* the stores below cannot alias a local copy */
    const struct ica_vnni_step *step = &copy;
    const size_t plane = ica_vnni_plane_pixels(step->side);
    const size_t n_quads = step->in_channels / ICA_VNNI_QUAD;
    const __m512i *weights = (const __m512i *)step->weights + group * n_quads;
    for (size_t pixel = 0; pixel < plane; pixel += TILE) {
        __m512i sums[TILE_GROUPS][TILE];
        UNROLLED
        for (size_t p = 0; p < TILE; p++) {
            sums[0][p] = sums[1][p] = sums[2][p] = _mm512_setzero_si512();
        }
        for (size_t q = 0; q < n_quads; q++) {
            const uint8_t *levels = in + (q / 4 * plane + pixel) * LANES + q % 4 * ICA_VNNI_QUAD;
            add_quad(sums, levels, weights + q, n_quads, n_groups);
        }
        UNROLLED
        for (size_t g = 0; g < n_groups; g++) {
            size_t at = (group + g) * plane + pixel;
            finish_pixels(step, group + g, sums[g], residual, out, at);
            finish_pixels(step, group + g, sums[g] + PACKED, residual, out, at + PACKED);
        }
    }
}

KERNEL void pointwise(const struct ica_vnni_step *step, const uint8_t *in, const uint8_t *residual,
                      void *out)
{
    size_t n_groups = ica_vnni_groups(step->channels);
    size_t group = 0;
    for (; group + TILE_GROUPS <= n_groups; group += TILE_GROUPS) {
        pointwise_groups(step, group, TILE_GROUPS, in, residual, out);
    }
    if (n_groups - group == 2) {
        pointwise_groups(step, group, 2, in, residual, out);
    } else if (n_groups - group == 1) {
        pointwise_groups(step, group, 1, in, residual, out);
    }
}

/* ---- The kernels' interface ---- */

static void run_step(const struct ica_vnni_step *step, const void *input, const void *residual,
                     void *output, void *scratch)
{
    if (step->kernel == 1) {
        pointwise(step, input, residual, output);
        return;
    }
    memset(scratch, 0, ica_vnni_scratch_vectors(step) * ICA_VNNI_VECTOR);
    if (step->kind == ICA_VNNI_STEM) {
        stem(step, input, output, scratch);
        return;
    }
    for (size_t group = 0; group < ica_vnni_groups(step->channels); group++) {
        size_t first = group * ica_vnni_plane_pixels(step->in_side);
        uint8_t *out = (uint8_t *)output + group * ica_vnni_plane_pixels(step->side) * LANES;
        if (step->kind == ICA_VNNI_DEPTHWISE) {
            depthwise(step, group, (const uint8_t *)input + first * LANES, out, scratch);
        } else {
            float_depthwise(step, group, (const __m512 *)input + first, out, scratch);
        }
    }
}

KERNEL void pool(const struct ica_vnni_step *head, const float *input, float *embedding)
{
    size_t n = head->side * head->side;
    for (size_t group = 0; group < head->channels / LANES; group++) {
        const __m512 *plane = (const __m512 *)input + group * ica_vnni_plane_pixels(head->side);
        __m512 sum = _mm512_setzero_ps();
        for (size_t i = 0; i < n; i++) {
            sum = _mm512_add_ps(sum, plane[i]);
        }
        _mm512_storeu_ps(embedding + group * LANES, _mm512_div_ps(sum, _mm512_set1_ps((float)n)));
    }
}

KERNEL void classify(const struct ica_vnni_plan *plan, const float *embedding, float *logits)
{
    size_t dim = plan->steps[plan->n_steps - 1].channels;
    for (size_t c = 0; c < plan->n_classes; c++) {
        const float *weights = plan->class_weights + c * dim;
        __m512 sum = _mm512_setzero_ps();
        for (size_t i = 0; i < dim; i += LANES) {
            sum =
                _mm512_fmadd_ps(_mm512_loadu_ps(weights + i), _mm512_loadu_ps(embedding + i), sum);
        }
        logits[c] = _mm512_reduce_add_ps(sum) + plan->class_biases[c];
    }
}

const struct ica_vnni_kernels *ica_vnni_kernels(void)
{
    static const struct ica_vnni_kernels kernels = {run_step, pool, classify};
    bool is_supported = __builtin_cpu_supports("avx512bw") && __builtin_cpu_supports("avx512vnni");
    return is_supported ? &kernels : NULL;
}

#else

const struct ica_vnni_kernels *ica_vnni_kernels(void)
{
    return NULL;
}

#endif
