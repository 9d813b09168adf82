/* SPDX-License-Identifier: Apache-2.0 */
/* Reads one JPEG through libjpeg-turbo. The picture is scaled inside the inverse DCT: only as many
 * frequencies are computed as the wanted size can show, which saves most of the time of a large
 * photo. At small scales, entropy decoding is nearly all that is left, and small_scale.h and
 * filter_scans() avoid most of that.
 *
 * The library reports errors by calling back; the callbacks jump out of it to `read_guarded`, the
 * only place that sets the jump's target. Everything that must be released lives in
 * `struct session`, which is cleared after the jump, so that nothing leaks. */
#include "adapters/codecs/jpeg/jpeg_reader.h"

#include <jerror.h>
#include <jpeglib.h>
#include <setjmp.h>
#include <stdlib.h>
#include <string.h>

#include "adapters/codecs/jpeg/small_scale.h"
#include "base/buffer.h"
#include "base/log.h"
#include "domain/image/exif.h"

/* ---- Scan filter ---- */

/* Most of a progressive JPEG has no effect at 1/8 scale and can be dropped: the AC scans of every
 * component whose blocks become single pixels. */

struct jpeg_decompress_struct;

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

/* `jpeg` has read its header from memory. Append the rest of its input to `out`, without those
 * scans. False if the file is truncated or has more than `max_scans` scans, or `out` is full. */
static bool filter_scans(const struct jpeg_decompress_struct *jpeg, unsigned max_scans,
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

/* ---- Reading ---- */

#define EXIF_MARKER       (JPEG_APP0 + 1)
#define ICC_MARKER        (JPEG_APP0 + 2)
#define MAX_MARKER_BYTES  0xffff
#define MAX_SCANS         200 /* a progressive file of a few bytes per scan would cost minutes */
#define CMYK_COMPONENTS   4
#define COEFFICIENT_BYTES 2
#define STRIP_ROWS        64 /* rows per component that libjpeg buffers for a baseline file */

struct session {
    struct jpeg_decompress_struct jpeg;
    struct jpeg_error_mgr errors;
    struct jpeg_progress_mgr progress;
    jmp_buf escape;
    const uint8_t *bytes;
    size_t size;
    struct ica_image_info *info;  /* to be filled, when only the header is read */
    struct ica_raster_sink *sink; /* to be filled, when the pixels are read */
    struct ica_jpeg_extent extent;
    struct ica_buffer scans; /* what is left of a progressive file after filtering */
    struct ica_error *err;
    enum ica_status status;
    bool reached_end;  /* the file ended without an end marker */
    bool missing_data; /* entropy-coded data ended before its scan did */
};

static const char ends_early[] = "The JPEG file is truncated.";

/* Leave the library with `status`; the message is already in the session's error. */
static _Noreturn void escape(struct session *session, enum ica_status status)
{
    session->status = status;
    longjmp(session->escape, 1);
}

static struct session *session_of(j_common_ptr jpeg)
{
    return jpeg->client_data;
}

static void log_message(j_common_ptr jpeg)
{
    char text[JMSG_LENGTH_MAX];
    jpeg->err->format_message(jpeg, text);
    ica_log(ICA_LOG_DEBUG, "jpeg", "%s", text);
}

static void on_error(j_common_ptr jpeg)
{
    struct session *session = session_of(jpeg);
    log_message(jpeg);
    switch (jpeg->err->msg_code) {
    case JERR_OUT_OF_MEMORY:
        escape(session, ica_error_nomem(session->err, "a JPEG"));
    case JERR_BAD_PRECISION:
    case JERR_SOF_UNSUPPORTED:
    case JERR_ARITH_NOTIMPL:
    case JERR_CONVERSION_NOTIMPL:
        escape(session, ica_error_set(session->err, ICA_EUNAVAILABLE,
                                      "Unsupported JPEG variant, such as lossless or 12-bit."));
    default:
        escape(session,
               ica_error_set(session->err, ICA_ECORRUPT, "%s",
                             session->reached_end ? ends_early : "The JPEG data is damaged."));
    }
}

/* Level -1 is a warning, after which libjpeg continues. */
static void on_message(j_common_ptr jpeg, int level)
{
    if (level >= 0) {
        return;
    }
    struct session *session = session_of(jpeg);
    session->reached_end |= jpeg->err->msg_code == JWRN_JPEG_EOF;
    session->missing_data |= jpeg->err->msg_code == JWRN_HIT_MARKER;
    log_message(jpeg);
}

static void on_progress(j_common_ptr jpeg)
{
    struct session *session = session_of(jpeg);
    if (session->jpeg.input_scan_number > MAX_SCANS) {
        escape(session, ica_error_set(session->err, ICA_ECORRUPT,
                                      "The JPEG has more than %d scans.", MAX_SCANS));
    }
}

/* What the library allocates besides our rows. A progressive file's coefficients stand in memory
 * at full size, whatever the scale. */
static uint64_t estimate_bytes(struct jpeg_decompress_struct *jpeg)
{
    uint64_t total = (uint64_t)jpeg->image_width * STRIP_ROWS * (uint64_t)jpeg->num_components;
    if (jpeg_has_multiple_scans(jpeg)) {
        for (int i = 0; i < jpeg->num_components; i++) {
            const jpeg_component_info *component = &jpeg->comp_info[i];
            total += (uint64_t)component->width_in_blocks * component->height_in_blocks * DCTSIZE2 *
                     COEFFICIENT_BYTES;
        }
    }
    return total;
}

static void read_info(struct session *session)
{
    struct jpeg_decompress_struct *jpeg = &session->jpeg;
    *session->info = (struct ica_image_info){.format = ICA_JPEG_NAME,
                                             .width = jpeg->image_width,
                                             .height = jpeg->image_height,
                                             .orientation = ICA_ORIENTATION_UPRIGHT,
                                             .decode_bytes = estimate_bytes(jpeg)};
    for (jpeg_saved_marker_ptr marker = jpeg->marker_list; marker; marker = marker->next) {
        if (marker->marker == EXIF_MARKER && marker->data_length > 6 &&
            memcmp(marker->data, "Exif\0", 6) == 0) {
            ica_exif_read(marker->data, marker->data_length, session->info);
            return;
        }
    }
}

/* The smallest of the scales 1/8, 1/4, 1/2 and 1 that keeps the wanted short side. The library has
 * others, but no SIMD code for them: they are slower than the next larger power of two. */
static unsigned choose_scale(const struct jpeg_decompress_struct *jpeg, uint32_t wanted_short_side)
{
    uint64_t shorter =
        jpeg->image_width < jpeg->image_height ? jpeg->image_width : jpeg->image_height;
    unsigned scale = 1;
    while (scale < DCTSIZE && shorter * scale < (uint64_t)wanted_short_side * DCTSIZE) {
        scale *= 2;
    }
    return scale;
}

/* Adobe's programs store CMYK inverted. */
static void invert(uint8_t *samples, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        samples[i] = (uint8_t)(255 - samples[i]);
    }
}

static void read_profile(struct session *session)
{
    JOCTET *icc;
    unsigned icc_bytes;
    if (jpeg_read_icc_profile(&session->jpeg, &icc, &icc_bytes)) {
        ica_raster_sink_profile(session->sink, icc, icc_bytes);
        free(icc);
    }
}

/* Whether the file ended before its picture did. A missing end mark alone does no harm. */
static bool is_truncated(const struct session *session)
{
    const struct jpeg_decompress_struct *jpeg = &session->jpeg;
    if (!session->reached_end || session->missing_data) {
        return session->reached_end;
    }
    /* In a complete progressive file, every coefficient has full precision (coef_bits is 0). */
    for (int component = 0; jpeg->coef_bits && component < jpeg->num_components; component++) {
        for (int i = 0; i < DCTSIZE2; i++) {
            if (jpeg->coef_bits[component][i] != 0) {
                return true;
            }
        }
    }
    return false;
}

/* Each scan covers the whole picture or one component, so all rows exist after the first scan,
 * though with less detail. */
static bool has_all_rows(struct session *session)
{
    return jpeg_has_multiple_scans(&session->jpeg) && session->jpeg.input_scan_number > 1;
}

/* Keep the rows that came before the file ended. */
static void end_early(struct session *session)
{
    if (!ica_raster_sink_end_early(session->sink)) {
        escape(session, ica_error_set(session->err, ICA_ECORRUPT, "%s", ends_early));
    }
}

/* If filtering fails, the library reads the file as it is. */
static void drop_needless_scans(struct session *session)
{
    struct jpeg_decompress_struct *jpeg = &session->jpeg;
    if (filter_scans(jpeg, MAX_SCANS, &session->scans)) {
        jpeg->src->next_input_byte = session->scans.data;
        jpeg->src->bytes_in_buffer = session->scans.size;
        jpeg->do_block_smoothing = FALSE; /* it would make up for the missing scans */
    }
}

static void read_pixels(struct session *session)
{
    struct jpeg_decompress_struct *jpeg = &session->jpeg;
    struct ica_raster_sink *sink = session->sink;
    bool cmyk = jpeg->num_components == CMYK_COMPONENTS;
    jpeg->out_color_space = cmyk ? JCS_CMYK : JCS_RGB;
    jpeg->scale_num = choose_scale(jpeg, session->extent.short_side);
    jpeg->scale_denom = DCTSIZE;
    bool is_eighth = jpeg->scale_num == 1;
    bool is_small = is_eighth || (jpeg->scale_num == 2 && session->extent.is_preview);
    bool is_decoded = is_small && ica_jpeg_decode_small(jpeg, jpeg->scale_num, sink);
    read_profile(session);
    if (is_decoded) {
        session->status = ica_raster_sink_end(sink, session->err);
        return;
    }
    if (is_eighth && jpeg->progressive_mode) {
        drop_needless_scans(session);
    }
    (void)jpeg_start_decompress(jpeg);
    enum ica_status status =
        ica_raster_sink_begin(sink, jpeg->output_width, jpeg->output_height,
                              cmyk ? ICA_PIXELS_CMYK : ICA_PIXELS_RGB, session->err);
    if (status) {
        escape(session, status);
    }
    size_t row_samples = (size_t)jpeg->output_width * (size_t)jpeg->output_components;
    while (jpeg->output_scanline < jpeg->output_height) {
        uint8_t *row = ica_raster_sink_next(sink);
        (void)jpeg_read_scanlines(jpeg, &row, 1);
        if (is_truncated(session)) {
            if (!has_all_rows(session)) {
                end_early(session);
                return;
            }
            sink->incomplete = true;
        }
        if (cmyk && jpeg->saw_Adobe_marker) {
            invert(row, row_samples);
        }
        ica_raster_sink_row(sink, row);
    }
    session->status = ica_raster_sink_end(sink, session->err);
}

/* Read the header into `info`, or the pixels into `sink`. A function of its own because of
 * setjmp: it has no local variables that a jump could spoil. */
static void read_guarded(struct session *session)
{
    if (setjmp(session->escape)) {
        return;
    }
    struct jpeg_decompress_struct *jpeg = &session->jpeg;
    jpeg_create_decompress(jpeg);
    jpeg->client_data = session;
    jpeg_mem_src(jpeg, session->bytes, session->size);
    jpeg_save_markers(jpeg, session->info ? EXIF_MARKER : ICC_MARKER, MAX_MARKER_BYTES);
    (void)jpeg_read_header(jpeg, TRUE);
    if (session->info) {
        read_info(session);
    } else {
        jpeg->progress = &session->progress;
        read_pixels(session);
    }
}

static enum ica_status read_jpeg(struct session *session)
{
    session->jpeg.err = jpeg_std_error(&session->errors);
    session->jpeg.client_data = session;
    session->errors.error_exit = on_error;
    session->errors.emit_message = on_message;
    session->progress.progress_monitor = on_progress;
    ica_buffer_init(&session->scans, session->size);
    read_guarded(session);
    ica_buffer_clear(&session->scans);
    jpeg_destroy_decompress(&session->jpeg);
    return session->status;
}

enum ica_status ica_jpeg_read_header(const uint8_t *bytes, size_t size, struct ica_image_info *info,
                                     struct ica_error *err)
{
    struct session session = {.bytes = bytes, .size = size, .info = info, .err = err};
    return read_jpeg(&session);
}

enum ica_status ica_jpeg_read_pixels(const uint8_t *bytes, size_t size,
                                     struct ica_jpeg_extent extent, struct ica_raster_sink *sink,
                                     struct ica_error *err)
{
    struct session session = {
        .bytes = bytes, .size = size, .sink = sink, .extent = extent, .err = err};
    return read_jpeg(&session);
}
