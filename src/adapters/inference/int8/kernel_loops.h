/* SPDX-License-Identifier: Apache-2.0 */
/* The kernels, written once for any vector width. The file of an instruction set defines the
 * following, and then includes this one:
 *
 *   floats, ints   a vector: the LANES channels of one group
 *   V(name)        the intrinsic of that name for such vectors
 *   TILE           pixels that are computed together
 *   TILE_GROUPS    channel groups of a pointwise tile, as many as the registers hold
 *   TAPS           neighbouring levels that one lane of a depthwise kernel multiplies at once
 *   add_quads(), add_taps(), shift_in(), load_levels(), store_levels() and sum_lanes()
 *
 * A level is a quantized value, and a quad is four of them. The loops over a tile have constant
 * bounds and are unrolled, so that its sums stay in registers. Lanes never mix before the
 * classifier, so every instruction set gives the same embedding. */
#include <string.h>

#define KERNEL   static __attribute__((TARGET, noinline))
#define UNROLLED _Pragma("GCC unroll 9")

#define STEM_GROUPS 2
#define PACKED      4 /* pixels whose levels fill a vector */
#define RGB         3

INLINE floats relu6(floats values)
{
    return V(min_ps)(V(max_ps)(values, V(setzero_ps)()), V(set1_ps)(ICA_RELU6_MAX));
}

INLINE floats rescale(const struct ica_int8_step *step, size_t group, floats sums)
{
    return V(fmadd_ps)(sums, V(load_ps)(step->scales + group * LANES),
                       V(load_ps)(step->biases + group * LANES));
}

/* ---- Rows of the input ----
 * The stem and the depthwise kernels prepare each input row once, with its padding, in a ring of
 * `kernel` rows of the scratch memory. One more row stays zero: it pads the top and the bottom. */

INLINE ints *ring_row(const struct ica_int8_step *step, ints *ring, size_t y, size_t kernel)
{
    return ring + (y < step->in_side ? y % kernel : kernel) * ica_int8_row_pixels(step);
}

/* The rows under output row `y`; returns how many input rows must have been prepared for them. */
INLINE size_t find_rows(const struct ica_int8_step *step, ints *ring, size_t y, size_t kernel,
                        const ints *rows[])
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

INLINE void prepare_rgb(const struct ica_int8_step *step, const uint8_t *samples, float *row)
{
    size_t n = step->in_side * RGB;
    size_t i = 0;
    row += step->padding * RGB;
    for (; i + LANES <= n; i += LANES) {
        floats wide = V(cvtepi32_ps)(load_levels(samples + i));
        V(storeu_ps)(row + i, wide - step->mean);
    }
    for (; i < n; i++) {
        row[i] = (float)samples[i] - step->mean;
    }
}

/* `out` is the first pixel of the output row in plane 0. */
INLINE void stem_tile(const struct ica_int8_step *step, const ints *const rows[3], size_t x,
                      size_t group, floats *out)
{
    const size_t taps = 3 * 3 * RGB;
    const size_t pitch = step->stride * RGB;
    const floats *weights = (const floats *)step->weights + group * taps;
    floats sums[TILE][STEM_GROUPS];
    UNROLLED
    for (size_t p = 0; p < TILE; p++) {
        sums[p][0] = sums[p][1] = V(setzero_ps)();
    }
    for (size_t y = 0; y < 3; y++) {
        const float *samples = (const float *)rows[y] + x * pitch;
        for (size_t i = 0; i < 3 * RGB; i++, weights++) {
            UNROLLED
            for (size_t p = 0; p < TILE; p++) {
                floats sample = V(set1_ps)(samples[p * pitch + i]);
                sums[p][0] = V(fmadd_ps)(sample, weights[0], sums[p][0]);
                sums[p][1] = V(fmadd_ps)(sample, weights[taps], sums[p][1]);
            }
        }
    }
    size_t plane = ica_int8_plane_pixels(step->side);
    size_t n = step->side - x;
    UNROLLED
    for (size_t p = 0; p < TILE; p++) {
        if (p < n) {
            out[group * plane + x + p] = relu6(rescale(step, group, sums[p][0]));
            out[(group + 1) * plane + x + p] = relu6(rescale(step, group + 1, sums[p][1]));
        }
    }
}

KERNEL void stem(const struct ica_int8_step *step, const uint8_t *picture, floats *out, ints *ring)
{
    size_t n_prepared = 0;
    for (size_t y = 0; y < step->side; y++) {
        const ints *rows[3];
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

KERNEL void float_depthwise(const struct ica_int8_step *step, size_t group, const floats *plane,
                            uint8_t *out, ints *ring)
{
    const floats *weights = (const floats *)step->weights + group * 3 * 3;
    const size_t stride = step->stride;
    size_t n_prepared = 0;
    for (size_t y = 0; y < step->side; y++, out += step->side * LANES) {
        const ints *rows[3];
        for (size_t n = find_rows(step, ring, y, 3, rows); n_prepared < n; n_prepared++) {
            memcpy(ring_row(step, ring, n_prepared, 3) + step->padding,
                   plane + n_prepared * step->in_side, step->in_side * sizeof *plane);
        }
        for (size_t x = 0; x < step->side; x += PACKED) {
            floats values[PACKED];
            UNROLLED
            for (size_t p = 0; p < PACKED; p++) {
                floats sum = V(setzero_ps)();
                UNROLLED
                for (size_t i = 0; i < 3 * 3; i++) {
                    floats pixel = (floats)rows[i / 3][(x + p) * stride + i % 3];
                    sum = V(fmadd_ps)(pixel, weights[i], sum);
                }
                values[p] = rescale(step, group, sum);
            }
            store_levels(out + x * LANES, values);
        }
    }
}

/* Products are added within a lane, so each lane of a prepared pixel holds its channel's level at
 * that pixel and at the TAPS - 1 to its left. */
INLINE void prepare_taps(const struct ica_int8_step *step, const uint8_t *levels, ints *row,
                         size_t kernel)
{
    const size_t n = step->in_side;
    ints taps = {0};
    row += step->padding;
    for (size_t x = 0; x < n; x++) {
        row[x] = taps = shift_in(taps, levels + x * LANES);
    }
    UNROLLED
    for (size_t x = 0; x < kernel - 1; x++) {
        row[n + x] = taps = V(srli_epi32)(taps, 32 / TAPS);
    }
}

/* A row of the kernel has parts of TAPS weights; only the first may have fewer. */
INLINE void add_kernel_row(ints sums[PACKED], const ints *taps, const ints *weights, size_t kernel,
                           size_t stride)
{
    UNROLLED
    for (size_t end = (kernel - 1) % TAPS; end < kernel; end += TAPS, weights++) {
        UNROLLED
        for (size_t p = 0; p < PACKED; p++) {
            sums[p] = add_taps(sums[p], taps[p * stride + end], *weights);
        }
    }
}

INLINE void depthwise_plane(const struct ica_int8_step *shared, size_t group, const uint8_t *plane,
                            uint8_t *out, ints *ring, size_t kernel, size_t stride)
{
    const struct ica_int8_step copy = *shared; /* the stores below cannot alias a local copy */
    const struct ica_int8_step *step = &copy;
    const size_t n_parts = (kernel + TAPS - 1) / TAPS;
    const ints *weights = (const ints *)step->weights + group * kernel * n_parts;
    size_t n_prepared = 0;
    for (size_t y = 0; y < step->side; y++, out += step->side * LANES) {
        const ints *rows[ICA_INT8_MAX_KERNEL];
        for (size_t n = find_rows(step, ring, y, kernel, rows); n_prepared < n; n_prepared++) {
            prepare_taps(step, plane + n_prepared * step->in_side * LANES,
                         ring_row(step, ring, n_prepared, kernel), kernel);
        }
        for (size_t x = 0; x < step->side; x += PACKED) {
            ints sums[PACKED] = {0};
            floats values[PACKED];
            UNROLLED
            for (size_t i = 0; i < kernel; i++) {
                add_kernel_row(sums, rows[i] + x * stride, weights + i * n_parts, kernel, stride);
            }
            UNROLLED
            for (size_t p = 0; p < PACKED; p++) {
                values[p] = rescale(step, group, V(cvtepi32_ps)(sums[p]));
            }
            store_levels(out + x * LANES, values);
        }
    }
}

KERNEL void depthwise(const struct ica_int8_step *step, size_t group, const uint8_t *plane,
                      uint8_t *out, ints *ring)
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
INLINE void finish_pixels(const struct ica_int8_step *step, size_t group, const ints *sums,
                          const uint8_t *residual, void *out, size_t at)
{
    floats values[PACKED];
    UNROLLED
    for (size_t p = 0; p < PACKED; p++) {
        values[p] = rescale(step, group, V(cvtepi32_ps)(sums[p]));
    }
    if (step->skip) {
        UNROLLED
        for (size_t p = 0; p < PACKED; p++) {
            floats levels = V(cvtepi32_ps)(load_levels(residual + (at + p) * LANES));
            values[p] = V(fmadd_ps)(levels, V(set1_ps)(step->residual_scale), values[p]);
        }
    }
    if (step->kind == ICA_INT8_HEAD) {
        UNROLLED
        for (size_t p = 0; p < PACKED; p++) {
            ((floats *)out)[at + p] = relu6(values[p]);
        }
    } else {
        store_levels((uint8_t *)out + at * LANES, values);
    }
}

/* Add the products of four input channels to a tile. */
INLINE void add_to_tile(ints sums[TILE_GROUPS][TILE], const uint8_t *levels, const ints *weights,
                        size_t n_quads, size_t n_groups)
{
    ints columns[TILE_GROUPS];
    UNROLLED
    for (size_t g = 0; g < n_groups; g++) {
        columns[g] = weights[g * n_quads];
    }
    UNROLLED
    for (size_t p = 0; p < TILE; p++) {
        int32_t quad;
        memcpy(&quad, levels + p * LANES, sizeof quad);
        ints everywhere = V(set1_epi32)(quad);
        UNROLLED
        for (size_t g = 0; g < n_groups; g++) {
            sums[g][p] = add_quads(sums[g][p], everywhere, columns[g]);
        }
    }
}

INLINE void pointwise_groups(const struct ica_int8_step *shared, size_t group, size_t n_groups,
                             const uint8_t *in, const uint8_t *residual, void *out)
{
    const struct ica_int8_step copy = *shared; /* the stores below cannot alias a local copy */
    const struct ica_int8_step *step = &copy;
    const size_t plane = ica_int8_plane_pixels(step->side);
    const size_t n_quads = step->in_channels / ICA_INT8_QUAD;
    const ints *weights = (const ints *)step->weights + group * n_quads;
    for (size_t pixel = 0; pixel < plane; pixel += TILE) {
        ints sums[TILE_GROUPS][TILE];
        UNROLLED
        for (size_t g = 0; g < n_groups; g++) {
            UNROLLED
            for (size_t p = 0; p < TILE; p++) {
                sums[g][p] = (ints){0};
            }
        }
        for (size_t c = 0; c < step->in_channels; c += ICA_INT8_MIN_LANES) {
            const uint8_t *levels = in + (c / LANES * plane + pixel) * LANES + c % LANES;
            add_to_tile(sums, levels, weights + c / ICA_INT8_QUAD, n_quads, n_groups);
            add_to_tile(sums, levels + ICA_INT8_QUAD, weights + c / ICA_INT8_QUAD + 1, n_quads,
                        n_groups);
        }
        UNROLLED
        for (size_t g = 0; g < n_groups; g++) {
            UNROLLED
            for (size_t p = 0; p < TILE; p += PACKED) {
                finish_pixels(step, group + g, sums[g] + p, residual, out,
                              (group + g) * plane + pixel + p);
            }
        }
    }
}

KERNEL void pointwise(const struct ica_int8_step *step, const uint8_t *in, const uint8_t *residual,
                      void *out)
{
    size_t n_groups = ica_int8_groups(step->channels, LANES);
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

static void run_step(const struct ica_int8_step *step, const void *input, const void *residual,
                     void *output, void *scratch)
{
    if (step->kernel == 1) {
        pointwise(step, input, residual, output);
        return;
    }
    memset(scratch, 0, ica_int8_scratch_vectors(step) * sizeof(ints));
    if (step->kind == ICA_INT8_STEM) {
        stem(step, input, output, scratch);
        return;
    }
    for (size_t group = 0; group < ica_int8_groups(step->channels, LANES); group++) {
        size_t first = group * ica_int8_plane_pixels(step->in_side);
        uint8_t *out = (uint8_t *)output + group * ica_int8_plane_pixels(step->side) * LANES;
        if (step->kind == ICA_INT8_DEPTHWISE) {
            depthwise(step, group, (const uint8_t *)input + first * LANES, out, scratch);
        } else {
            float_depthwise(step, group, (const floats *)input + first, out, scratch);
        }
    }
}

KERNEL void pool(const struct ica_int8_step *head, const float *input, float *embedding)
{
    size_t n = head->side * head->side;
    for (size_t group = 0; group < head->channels / LANES; group++) {
        const floats *plane = (const floats *)input + group * ica_int8_plane_pixels(head->side);
        floats sum = V(setzero_ps)();
        for (size_t i = 0; i < n; i++) {
            sum = V(add_ps)(sum, plane[i]);
        }
        V(storeu_ps)(embedding + group * LANES, V(div_ps)(sum, V(set1_ps)((float)n)));
    }
}

KERNEL void classify(const struct ica_int8_plan *plan, const float *embedding, float *logits)
{
    size_t dim = plan->steps[plan->n_steps - 1].channels;
    for (size_t c = 0; c < plan->n_classes; c++) {
        const float *weights = plan->class_weights + c * dim;
        floats sum = V(setzero_ps)();
        for (size_t i = 0; i < dim; i += LANES) {
            sum = V(fmadd_ps)(V(loadu_ps)(weights + i), V(loadu_ps)(embedding + i), sum);
        }
        logits[c] = sum_lanes(sum) + plan->class_biases[c];
    }
}

static const struct ica_int8_kernels kernels = {{LANES, TAPS}, run_step, pool, classify};
