/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/codecs/jpeg/scan_filter.h"

#include <stdio.h>
#include <string.h>

#include <jpeglib.h>

#define MARKER_BYTES  2
#define LENGTH_BYTES  2
#define START_OF_SCAN 0xda
#define MAX_SHIFT     13

/* The header of a scan of one component, from its marker on. */
enum { N_COMPONENTS = 4, COMPONENT, TABLES, FIRST, LAST, SHIFTS, SCAN_HEADER_BYTES };

/* The next marker other than a restart marker; NULL if there is none. */
static const uint8_t *find_marker(const uint8_t *at, const uint8_t *end)
{
    while (end - at >= MARKER_BYTES && (at = memchr(at, 0xff, (size_t)(end - at) - 1))) {
        if (at[1] != 0 && at[1] != 0xff && (at[1] & ~7) != JPEG_RST0) {
            return at;
        }
        at++;
    }
    return NULL;
}

/* The library gives larger blocks to components that are subsampled in both directions. */
static bool has_single_pixel_blocks(const struct jpeg_decompress_struct *jpeg, int id)
{
    for (int i = 0; i < jpeg->num_components; i++) {
        const jpeg_component_info *component = &jpeg->comp_info[i];
        if (component->component_id == id) {
            return jpeg->max_h_samp_factor % (2 * component->h_samp_factor) != 0 ||
                   jpeg->max_v_samp_factor % (2 * component->v_samp_factor) != 0;
        }
    }
    return false;
}

/* An invalid header stays, so that the library reports it. */
static bool is_needless(const struct jpeg_decompress_struct *jpeg, const uint8_t *segment,
                        size_t size)
{
    if (segment[1] != START_OF_SCAN || size != SCAN_HEADER_BYTES || segment[N_COMPONENTS] != 1) {
        return false;
    }
    unsigned previous_shift = segment[SHIFTS] >> 4;
    unsigned shift = segment[SHIFTS] & 15;
    return segment[FIRST] > 0 && segment[FIRST] <= segment[LAST] && segment[LAST] < DCTSIZE2 &&
           shift <= MAX_SHIFT && (previous_shift == 0 || previous_shift == shift + 1) &&
           has_single_pixel_blocks(jpeg, segment[COMPONENT]);
}

bool ica_jpeg_filter_scans(const struct jpeg_decompress_struct *jpeg, unsigned max_scans,
                           struct ica_buffer *out)
{
    const uint8_t *kept = jpeg->src->next_input_byte; /* start of the input not yet appended */
    const uint8_t *end = kept + jpeg->src->bytes_in_buffer;
    const uint8_t *marker = find_marker(kept, end);
    unsigned n_scans = 1;
    while (marker && marker[1] != JPEG_EOI) {
        if (end - marker < MARKER_BYTES + LENGTH_BYTES) {
            return false;
        }
        size_t size = MARKER_BYTES + ((size_t)marker[2] << 8 | marker[3]);
        n_scans += marker[1] == START_OF_SCAN;
        if (size > (size_t)(end - marker) || n_scans > max_scans) {
            return false;
        }
        const uint8_t *next = find_marker(marker + size, end);
        if (is_needless(jpeg, marker, size)) {
            if (ica_buffer_append(out, kept, (size_t)(marker - kept), NULL)) {
                return false;
            }
            kept = next;
        }
        marker = next;
    }
    return marker && !ica_buffer_append(out, kept, (size_t)(marker + MARKER_BYTES - kept), NULL);
}
