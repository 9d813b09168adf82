/* SPDX-License-Identifier: Apache-2.0 */
/* The AVX2 kernel that quantizes blocks of rows (packs) to 7 bits and bounds their dot products.
 *
 * AVX2 multiplies unsigned bytes with signed ones and adds two neighbouring products in 16 bits. So
 * one side is offset by 64, which is subtracted at the end. A product is at most 127 * 63, so a sum
 * of four still fits. */
#include <immintrin.h>
#include <math.h>
#include <stdbool.h>
#include <string.h>

#include "domain/vectors/byte_packs.h"

#define MAX_NUMBER   63
#define OFFSET       64
#define OFFSET_BITS  6
#define GROUP        ICA_BYTE_GROUP
#define GROUP_BYTES  ((size_t)GROUP * ICA_PACK_ROWS)
#define STEP         ICA_BYTE_STEP
#define TILE_ROWS    4
#define TILE_VECTORS 2
#define LANES        8
/* Relative and absolute allowance for float rounding in an error norm. */
#define ROUNDING_SHARE 1.01F
#define ROUNDING       1e-5F
/* Range of a row's largest element in which squares and reciprocals are safe in float. */
#define MIN_MAGNITUDE 1e-15F
#define MAX_MAGNITUDE 1e15F

#define INLINE static inline __attribute__((always_inline))
/* No other thread writes to the rows and packs, so ThreadSanitizer need not check each access. */
#define PLAIN_READS __attribute__((no_sanitize("thread")))

/* A row being quantized; `step` is the value of one integer unit. */
struct row {
    const float *elements;
    size_t dim;
    float largest;
    float step;
    float squared_error;
    int32_t sum;
    int8_t *numbers; /* its first group */
};

/* ---- Quantizing ------------------------------------------------------------------------------ */

static void measure_rest(struct row *row, size_t begin)
{
    for (size_t k = begin; k < row->dim; k++) {
        row->largest = fmaxf(row->largest, fabsf(row->elements[k]));
    }
}

static void round_rest(struct row *row, size_t begin)
{
    for (size_t k = begin; k < row->dim; k++) {
        float number = rintf(row->elements[k] / row->step);
        float error = row->elements[k] - number * row->step;
        row->squared_error += error * error;
        row->sum += (int32_t)number;
        row->numbers[k / GROUP * GROUP_BYTES + k % GROUP] = (int8_t)number;
    }
}

PLAIN_READS static void measure(struct row *row)
{
    const __m256 sign = _mm256_set1_ps(-0.0F);
    __m256 most = _mm256_setzero_ps();
    size_t k = 0;
    for (; k + STEP <= row->dim; k += STEP) {
        __m256 x = _mm256_loadu_ps(row->elements + k);
        most = _mm256_max_ps(most, _mm256_andnot_ps(sign, x));
    }
    float lanes[STEP];
    _mm256_storeu_ps(lanes, most);
    for (size_t l = 0; l < STEP; l++) {
        row->largest = fmaxf(row->largest, lanes[l]);
    }
    measure_rest(row, k);
}

PLAIN_READS static void quantise(struct row *row)
{
    const __m256 step = _mm256_set1_ps(row->step);
    const __m256 per_step = _mm256_set1_ps(1 / row->step);
    __m256 squares = _mm256_setzero_ps();
    __m256i sums = _mm256_setzero_si256();
    size_t k = 0;
    for (; k + STEP <= row->dim; k += STEP) {
        __m256 x = _mm256_loadu_ps(row->elements + k);
        __m256i number = _mm256_cvtps_epi32(_mm256_mul_ps(x, per_step));
        __m256 error = _mm256_sub_ps(x, _mm256_mul_ps(_mm256_cvtepi32_ps(number), step));
        squares = _mm256_add_ps(squares, _mm256_mul_ps(error, error));
        sums = _mm256_add_epi32(sums, number);
        __m256i words = _mm256_packs_epi32(number, number);
        __m256i bytes = _mm256_packs_epi16(words, words); /* four numbers in each half */
        int32_t low = _mm256_extract_epi32(bytes, 0);
        int32_t high = _mm256_extract_epi32(bytes, 4);
        memcpy(row->numbers + k / GROUP * GROUP_BYTES, &low, sizeof low);
        memcpy(row->numbers + (k / GROUP + 1) * GROUP_BYTES, &high, sizeof high);
    }
    float square_lanes[STEP];
    int32_t sum_lanes[STEP];
    _mm256_storeu_ps(square_lanes, squares);
    _mm256_storeu_si256((__m256i *)(void *)sum_lanes, sums);
    for (size_t l = 0; l < STEP; l++) {
        row->squared_error += square_lanes[l];
        row->sum += sum_lanes[l];
    }
    round_rest(row, k);
}

/* A row that cannot be quantized. A zero row sets the extra last element (row_packs.h); one with
 * extreme values is stored as pure error. */
static void fill_degenerate_row(struct ica_byte_pack *pack, size_t r, const struct row *row,
                                bool has_length)
{
    for (size_t k = 0; k < row->dim; k++) {
        row->numbers[k / GROUP * GROUP_BYTES + k % GROUP] = 0;
    }
    int last = has_length ? 0 : MAX_NUMBER;
    row->numbers[row->dim / GROUP * GROUP_BYTES + row->dim % GROUP] = (int8_t)last;
    pack->scales[r] = 1.0F / MAX_NUMBER;
    pack->errors[r] = (has_length ? 1 : 0) + ROUNDING;
    pack->sums[r] = last;
}

static void fill_row(struct ica_byte_pack *pack, size_t r, const float *elements, size_t dim,
                     double squared_norm)
{
    struct row row = {.elements = elements, .dim = dim, .numbers = pack->numbers + r * GROUP};
    measure(&row);
    if (row.largest < MIN_MAGNITUDE || row.largest > MAX_MAGNITUDE) {
        fill_degenerate_row(pack, r, &row, squared_norm > 0);
        return;
    }
    float scale = (float)(1 / sqrt(squared_norm));
    row.step = row.largest / MAX_NUMBER;
    quantise(&row);
    pack->scales[r] = row.step * scale;
    pack->errors[r] = sqrtf(row.squared_error) * scale * ROUNDING_SHARE + ROUNDING;
    pack->sums[r] = row.sum;
}

/* ---- Bounds ---------------------------------------------------------------------------------- */

/* Broadcast one group of a row to all lanes, and add OFFSET. */
INLINE __m256i load_row(const int8_t *numbers)
{
    int32_t group;
    memcpy(&group, numbers, sizeof group);
    return _mm256_add_epi8(_mm256_set1_epi32(group), _mm256_set1_epi8(OFFSET));
}

/* The integer dot products of TILE_ROWS rows at `a` with TILE_VECTORS * LANES rows at `b`. */
INLINE void sum_tile(const int8_t *a, const int8_t *b, size_t depth,
                     __m256i sums[TILE_ROWS][TILE_VECTORS])
{
    const __m256i ones = _mm256_set1_epi16(1);
#pragma GCC unroll 4
    for (size_t r = 0; r < TILE_ROWS; r++) {
#pragma GCC unroll 2
        for (size_t v = 0; v < TILE_VECTORS; v++) {
            sums[r][v] = _mm256_setzero_si256();
        }
    }
    for (size_t k = 0; k < depth; k += STEP, a += 2 * GROUP_BYTES, b += 2 * GROUP_BYTES) {
        __m256i columns[2][TILE_VECTORS];
#pragma GCC unroll 2
        for (size_t v = 0; v < TILE_VECTORS; v++) {
            const int8_t *at = b + v * LANES * GROUP;
            columns[0][v] = _mm256_loadu_si256((const __m256i *)(const void *)at);
            columns[1][v] = _mm256_loadu_si256((const __m256i *)(const void *)(at + GROUP_BYTES));
        }
#pragma GCC unroll 4
        for (size_t r = 0; r < TILE_ROWS; r++) {
            __m256i low = load_row(a + r * GROUP);
            __m256i high = load_row(a + r * GROUP + GROUP_BYTES);
#pragma GCC unroll 2
            for (size_t v = 0; v < TILE_VECTORS; v++) {
                __m256i pairs = _mm256_add_epi16(_mm256_maddubs_epi16(low, columns[0][v]),
                                                 _mm256_maddubs_epi16(high, columns[1][v]));
                sums[r][v] = _mm256_add_epi32(sums[r][v], _mm256_madd_epi16(pairs, ones));
            }
        }
    }
}

PLAIN_READS static void bound(const struct ica_byte_pack *a, const struct ica_byte_pack *b,
                              size_t depth, float *out)
{
    for (size_t column = 0; column < ICA_PACK_ROWS; column += TILE_VECTORS * LANES) {
        for (size_t row = 0; row < ICA_PACK_ROWS; row += TILE_ROWS) {
            __m256i sums[TILE_ROWS][TILE_VECTORS];
            sum_tile(a->numbers + row * GROUP, b->numbers + column * GROUP, depth, sums);
            for (size_t i = 0; i < TILE_ROWS * TILE_VECTORS; i++) {
                size_t r = row + i / TILE_VECTORS;
                size_t c = column + i % TILE_VECTORS * LANES;
                __m256i more = _mm256_loadu_si256((const __m256i *)(const void *)(b->sums + c));
                more = _mm256_slli_epi32(more, OFFSET_BITS);
                __m256i sum = _mm256_sub_epi32(sums[i / TILE_VECTORS][i % TILE_VECTORS], more);
                __m256 scale =
                    _mm256_mul_ps(_mm256_set1_ps(a->scales[r]), _mm256_loadu_ps(b->scales + c));
                __m256 error =
                    _mm256_mul_ps(_mm256_set1_ps(1 + a->errors[r]), _mm256_loadu_ps(b->errors + c));
                error = _mm256_add_ps(error, _mm256_set1_ps(a->errors[r]));
                __m256 product = _mm256_mul_ps(_mm256_cvtepi32_ps(sum), scale);
                _mm256_storeu_ps(out + r * ICA_PACK_ROWS + c, _mm256_add_ps(product, error));
            }
        }
    }
}

const struct ica_byte_kernel ica_byte_avx2 = {.fill_row = fill_row, .bound = bound};
