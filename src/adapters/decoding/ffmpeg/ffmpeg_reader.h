/* SPDX-License-Identifier: Apache-2.0 */
/* The video reader port on the system's ffprobe and ffmpeg, each run in the sandbox. */
#ifndef ICA_ADAPTERS_DECODING_FFMPEG_FFMPEG_READER_H
#define ICA_ADAPTERS_DECODING_FFMPEG_FFMPEG_READER_H

#include "ports/video_reader.h"

extern const struct ica_video_reader ica_ffmpeg_reader;

#endif
