/* SPDX-License-Identifier: Apache-2.0 */
/* The processor time that faces add to a photo.
 *
 *     bench_faces cluster --threads 1 [OPTION...] FILE...
 *
 * For each file the least of 20 times in milliseconds, over all threads of this process: decoding
 * at the analyser's size, and finding and embedding the faces. */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/file_io.h"
#include "program/program.h"

#define MAX_FILE_BYTES ((size_t)1 << 28)
#define ROUNDS         20

static double now_ms(void)
{
    return 1e3 * (double)clock() / CLOCKS_PER_SEC;
}

static enum ica_status count(void *n, const struct ica_annotation *face, struct ica_error *err)
{
    (void)face;
    (void)err;
    ++*(size_t *)n;
    return ICA_OK;
}

static enum ica_status measure(const struct ica_engine *engine, const char *path,
                               struct ica_error *err)
{
    struct ica_analyser *analyser = ica_engine_analyser(engine, ICA_FACES);
    struct ica_buffer file;
    ica_buffer_init(&file, MAX_FILE_BYTES);
    enum ica_status status = analyser->prepare(analyser, false, NULL, err);
    status = status ? status : ica_file_read(path, &file, err);
    const struct ica_decode_request request = {.bytes = file.data,
                                               .size_bytes = file.size,
                                               .crop = engine->embedder->model.crop,
                                               .thumbnail_side = analyser->side};
    double decode_ms = HUGE_VAL;
    double analyse_ms = HUGE_VAL;
    size_t n_faces = 0;
    for (int round = 0; round < ROUNDS && !status; round++) {
        struct ica_decoded decoded = {0};
        double begin = now_ms();
        status = ica_decoder_decode(engine->decoder, &request, &decoded, err);
        double middle = now_ms();
        status = status
                     ? status
                     : analyser->analyse(analyser,
                                         &(struct ica_analyser_input){.pixels = &decoded.thumbnail},
                                         count, &n_faces, err);
        decode_ms = fmin(decode_ms, middle - begin);
        analyse_ms = fmin(analyse_ms, now_ms() - middle);
        ica_decoded_clear(&decoded);
    }
    if (!status) {
        (void)printf("%8.1f %8.1f %8.1f %6zu  %s\n", decode_ms, analyse_ms, decode_ms + analyse_ms,
                     n_faces / ROUNDS, path);
    }
    ica_buffer_clear(&file);
    return status;
}

int main(int argc, char **argv)
{
    static struct program program;
    struct ica_settings settings = {0};
    struct ica_engine engine;
    struct ica_error err = {0};
    enum ica_status status = ica_settings_read(&settings, argc, argv, &err);
    status = status ? status : ica_program_open_engine(&program.base, &settings, &engine, &err);
    (void)printf("  decode  analyse     both  faces\n");
    for (size_t i = 0; i < settings.n_paths && !status; i++) {
        status = measure(&engine, settings.paths[i], &err);
    }
    if (status) {
        (void)fprintf(stderr, "%s\n", err.text);
    }
    ica_program_close_engine(&program);
    ica_settings_clear(&settings);
    return status ? EXIT_FAILURE : EXIT_SUCCESS;
}
