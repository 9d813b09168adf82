/* SPDX-License-Identifier: Apache-2.0 */
/* Port: video reader. Reads the metadata and single frames of an open video file, and converts
 * it for browsers. Thread-safe. */
#ifndef ICA_PORTS_VIDEO_READER_H
#define ICA_PORTS_VIDEO_READER_H

#include "base/buffer.h"
#include "base/parallel.h"
#include "domain/image/image.h"
#include "domain/video/storyboard.h"

#define ICA_INSTALL_FFMPEG                                                                         \
    "Videos need ffmpeg and ffprobe: install them with `sudo apt install ffmpeg`."

struct ica_video_facts {
    struct ica_image_info info; /* the size as it is shown; no format */
    bool is_hdr;
};

struct ica_frame_request {
    int64_t time_ms;
    /* Decoding starts at the key frame before that time. It stops early, with an earlier frame,
     * after this many pixels. */
    uint64_t max_pixels;
    uint32_t side; /* the frame's longer side is at most this */
};

#define ICA_MAX_CLIP_MINUTES 10
#define ICA_MAX_CLIP_BYTES   ((size_t)256 << 20)

/* All fail with ICA_EUNAVAILABLE, ICA_ECORRUPT, ICA_ETOOLARGE (it takes too long), ICA_ENOMEM. No
 * failure is final: a repaired or newer reader may succeed. */
struct ica_video_reader {
    bool (*is_installed)(void);

    /* Fill the all-zero `out`. */
    enum ica_status (*probe)(int file, struct ica_video_facts *out, struct ica_error *err);

    /* Fill the all-zero `out`. Fails also if the video has no frame from that time on. */
    enum ica_status (*frame)(int file, const struct ica_video_facts *facts,
                             struct ica_frame_request request, struct ica_video_frame *out,
                             struct ica_error *err);

    /* Fill the empty `out` with an MP4 file that browsers play. Only the picture and the sound are
     * re-encoded, so it has no metadata. ICA_ETOOLARGE beyond ICA_MAX_CLIP_MINUTES. `monitor`
     * can cancel at any time, and gets no counts. */
    enum ica_status (*clip)(int file, const struct ica_video_facts *facts,
                            const struct ica_monitor *monitor, struct ica_buffer *out,
                            struct ica_error *err);
};

#endif
