/* SPDX-License-Identifier: Apache-2.0 */
/* Prints what the face analyser finds, one line per face: the file's index, the score, the box and
 * the vector. The program itself never shows face vectors.
 *
 *     find_faces cluster [OPTION...] FILE...
 *
 * While the analyser cannot be prepared, it prints why and reads a line before it tries again, with
 * downloads if the line is "download". */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file_io.h"
#include "program/program.h"

#define MAX_FILE_BYTES ((size_t)1 << 28)

static struct ica_settings settings;
static struct ica_engine engine;

static enum ica_status print(void *index, const struct ica_annotation *face, struct ica_error *err)
{
    (void)err;
    flockfile(stdout);
    (void)printf("%zu %f %f %f %f %f", *(size_t *)index, (double)face->score, (double)face->box.x,
                 (double)face->box.y, (double)face->box.width, (double)face->box.height);
    for (size_t i = 0; i < face->dim; i++) {
        (void)printf(" %f", (double)face->vector[i]);
    }
    (void)putchar('\n');
    funlockfile(stdout);
    return ICA_OK;
}

static void analyse_file(void *context, size_t i)
{
    struct ica_analyser *analyser = context;
    struct ica_error err = {0};
    struct ica_decoded decoded = {0};
    struct ica_buffer file;
    ica_buffer_init(&file, MAX_FILE_BYTES);
    enum ica_status status = ica_file_read(settings.paths[i], &file, &err);
    const struct ica_decode_request request = {.bytes = file.data,
                                               .size_bytes = file.size,
                                               .crop = engine.embedder->model.crop,
                                               .thumbnail_side = analyser->side};
    if (status || ica_decoder_decode(engine.decoder, &request, &decoded, &err) ||
        analyser->analyse(analyser, &(struct ica_analyser_input){.pixels = &decoded.thumbnail},
                          print, &i, &err)) {
        (void)fprintf(stderr, "%s: %s\n", settings.paths[i], err.text);
    }
    ica_decoded_clear(&decoded);
    ica_buffer_clear(&file);
}

static bool prepare(struct ica_analyser *analyser)
{
    struct ica_error err = {0};
    char line[16] = "";
    while (analyser->prepare(analyser, strcmp(line, "download\n") == 0, NULL, &err)) {
        (void)fprintf(stderr, "%s\n", err.text);
        if (!fgets(line, sizeof line, stdin)) {
            return false;
        }
    }
    return true;
}

int main(int argc, char **argv)
{
    static struct program program;
    struct ica_error err = {0};
    if (ica_settings_read(&settings, argc, argv, &err) ||
        ica_program_open_engine(&program.base, &settings, &engine, &err)) {
        (void)fprintf(stderr, "%s\n", err.text);
        return EXIT_FAILURE;
    }
    struct ica_analyser *analyser = ica_engine_analyser(&engine, ICA_FACES);
    bool is_ready = prepare(analyser);
    if (is_ready) {
        ica_parallel_run(&engine.executor->parallel, settings.n_paths, analyse_file, analyser);
    }
    ica_program_close_engine(&program);
    ica_settings_clear(&settings);
    return is_ready ? EXIT_SUCCESS : EXIT_FAILURE;
}
