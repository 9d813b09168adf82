/* SPDX-License-Identifier: Apache-2.0 */
/* Checks FFmpeg and Tesseract on the samples of data/doctor. Both are optional, so a missing one is
 * fine, but one that is installed must work. */
#include <string.h>

#include "adapters/analysers/tesseract/tesseract_analyser.h"
#include "adapters/decoding/ffmpeg/ffmpeg_reader.h"
#include "application/media/media_file.h"
#include "base/file_io.h"
#include "base/helper.h"
#include "program/doctor/checks.h"

#define FRAME_SIDE  64
#define WORD_WIDTH  176
#define WORD_HEIGHT 48
#define WORD_PIXELS ((size_t)WORD_WIDTH * WORD_HEIGHT)
#define WORD        "2468" /* languages of other scripts read digits too */

static enum ica_status decode_clip(const char *path, struct ica_error *err)
{
    const struct ica_engine engine = {.videos = &ica_ffmpeg_reader};
    struct ica_media_file video = {0};
    struct ica_storyboard board = {0};
    enum ica_status status = ica_media_read(path, &video, err);
    status = status ? ica_error_prefix(err, status, "%s: ", path)
                    : ica_media_frames(&engine, &video, FRAME_SIDE, &board, err);
    ica_storyboard_clear(&board);
    ica_media_clear(&video);
    return status;
}

/* A PGM file ends with its grey pixels. */
static enum ica_status load_word(const char *path, struct ica_pixels *out, struct ica_error *err)
{
    struct ica_buffer file = {.max_bytes = 2 * WORD_PIXELS};
    bool is_read = !ica_file_read(path, &file, NULL) && file.size >= WORD_PIXELS;
    enum ica_status status =
        is_read ? ica_pixels_init(out, WORD_WIDTH, WORD_HEIGHT, ICA_PIXELS_RGB, err)
                : ica_error_set(err, ICA_EIO, "%s cannot be read.", path);
    for (size_t i = 0; i < WORD_PIXELS * ICA_PIXELS_RGB && !status; i++) {
        out->samples[i] = file.data[file.size - WORD_PIXELS + i / ICA_PIXELS_RGB];
    }
    ica_buffer_clear(&file);
    return status;
}

static enum ica_status expect_word(void *context, const struct ica_annotation *annotation,
                                   struct ica_error *err)
{
    (void)context;
    return strstr(annotation->text, WORD)
               ? ICA_OK
               : ica_error_set(err, ICA_EUNAVAILABLE, "Check its language files.");
}

static enum ica_status read_word(const char *path, struct ica_error *err)
{
    struct ica_analyser *analyser = NULL;
    struct ica_pixels pixels = {0};
    enum ica_status status = load_word(path, &pixels, err);
    status = status ? status : ica_tesseract_analyser_open(&analyser, NULL, err);
    if (!status) {
        status = analyser->prepare(analyser, false, NULL, err);
        status = status
                     ? status
                     : analyser->analyse(analyser, &(struct ica_analyser_input){.pixels = &pixels},
                                         expect_word, NULL, err);
        analyser->destroy(analyser);
    }
    ica_pixels_clear(&pixels);
    return status;
}

struct tool {
    const char *part;
    const char *program;
    const char *if_missing;
    const char *task;
    const char *sample;
    enum ica_status (*try_on)(const char *path, struct ica_error *err);
};

static void check_tool(const struct tool *tool, struct ica_checkup *checkup)
{
    char program[PATH_MAX];
    char folder[ICA_MAX_PATH];
    char sample[ICA_MAX_PATH];
    struct ica_error err = {0};
    if (!ica_tool_find(tool->program, program)) {
        ica_checkup_add(checkup, tool->part, ICA_CHECK_OK, "Optional. %s", tool->if_missing);
    } else if (ica_path_data_dir(folder, "", &err) ||
               ica_path_join(sample, folder, tool->sample, &err) || tool->try_on(sample, &err)) {
        ica_checkup_add(checkup, tool->part, ICA_CHECK_PROBLEM, "%s cannot %s. %s", program,
                        tool->task, err.text);
    } else {
        ica_checkup_add(checkup, tool->part, ICA_CHECK_OK, "%s can %s", program, tool->task);
    }
}

void ica_check_tools(struct ica_checkup *checkup)
{
    check_tool(&(struct tool){"videos", "ffmpeg", ICA_INSTALL_FFMPEG, "decode a test clip",
                              "doctor/clip.mp4", decode_clip},
               checkup);
    check_tool(&(struct tool){"text", "tesseract", ICA_INSTALL_TESSERACT, "read a test word",
                              "doctor/word.pgm", read_word},
               checkup);
}
