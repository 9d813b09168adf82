/* SPDX-License-Identifier: Apache-2.0 */
/* Captions of photos, as the describer `smolvlm` makes them.
 *
 *     bench_captions MODEL_DIR THREADS FILE...
 *
 * MODEL_DIR is an installed model's folder. Prints the seconds
 * for reading the model, the seconds for the captions, decoding of the files included, and the
 * seconds that all threads together worked on these, and the peak of memory in MB; then for each
 * file the tokens of its caption. bench_captions.py compares them. ICA_CACHE_DIR names a folder for
 * compiled graphs. With ICA_EXACT set, it works as --precision f32 --pixels exact. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/codecs/png/png_codec.h"
#include "adapters/codecs/webp/webp_codec.h"
#include "adapters/decoding/lcms/lcms_colour.h"
#include "adapters/decoding/local_decoder/local_decoder.h"
#include "adapters/describers/captioning/network_captioner.h"
#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "base/buffer.h"
#include "base/memory.h"
#include "base/text.h"

#define MAX_FILE_BYTES ((size_t)64 << 20)

static const struct ica_codec *const codecs[] = {&ica_jpeg_codec, &ica_png_codec, &ica_webp_codec};

static _Noreturn void die(const char *what, const char *detail)
{
    (void)fprintf(stderr, "bench_captions: %s: %s\n", what, detail);
    exit(1);
}

static void check(enum ica_status status, const struct ica_error *err)
{
    if (status) {
        die(ica_status_text(status), err->text);
    }
}

static double now_s(clockid_t clock)
{
    struct timespec now;
    (void)clock_gettime(clock, &now);
    return (double)now.tv_sec + (double)now.tv_nsec * 1e-9;
}

/* Not by getrusage(), which counts the process that this one was forked from. */
static double peak_mb(void)
{
    char line[256];
    double kib = 0;
    FILE *file = fopen("/proc/self/status", "r");
    if (!file) {
        die("cannot read", "/proc/self/status");
    }
    while (fgets(line, sizeof line, file)) {
        kib = strncmp(line, "VmHWM:", 6) == 0 ? strtod(line + 6, NULL) : kib;
    }
    (void)fclose(file);
    return kib * 1024 / 1e6;
}

static void decode(struct ica_decoder *decoder, const char *path, struct ica_crop crop,
                   struct ica_pixels *out)
{
    struct ica_error err = {0};
    struct ica_buffer content;
    struct ica_decoded decoded = {0};
    char block[65536];
    FILE *file = fopen(path, "rb");
    if (!file) {
        die("cannot read", path);
    }
    ica_buffer_init(&content, MAX_FILE_BYTES);
    for (size_t n; (n = fread(block, 1, sizeof block, file)) > 0;) {
        check(ica_buffer_append(&content, block, n, &err), &err);
    }
    (void)fclose(file);
    const struct ica_decode_request request = {.bytes = content.data,
                                               .size_bytes = content.size,
                                               .crop = crop,
                                               .exact = getenv("ICA_EXACT") != NULL};
    check(ica_decoder_decode(decoder, &request, &decoded, &err), &err);
    *out = decoded.model;
    decoded.model = (struct ica_pixels){0};
    ica_decoded_clear(&decoded);
    ica_buffer_clear(&content);
}

struct job {
    struct ica_decoder *decoder;
    struct ica_captioner *captioner;
    char **paths;
    size_t n;
    struct ica_caption *captions;
};

/* All files, batch by batch; how long it took. */
static double caption_all(const struct job *job)
{
    struct ica_error err = {0};
    double start_s = now_s(CLOCK_MONOTONIC);
    for (size_t begin = 0, n; begin < job->n; begin += n) {
        struct ica_pixels pictures[ICA_MAX_CAPTIONER_PICTURES] = {{0}};
        n = ica_size_min(job->n - begin, job->captioner->max_pictures);
        for (size_t i = 0; i < n; i++) {
            decode(job->decoder, job->paths[begin + i], job->captioner->crop, &pictures[i]);
        }
        check(ica_captioner_caption(job->captioner, n, pictures, NULL, job->captions + begin, &err),
              &err);
        for (size_t i = 0; i < n; i++) {
            ica_pixels_clear(&pictures[i]);
        }
    }
    return now_s(CLOCK_MONOTONIC) - start_s;
}

/* A caption of the first file, which reads the model if that is not done yet. */
static double caption_first(struct job job)
{
    job.n = 1;
    return caption_all(&job);
}

static size_t number(const char *text, size_t most)
{
    uint64_t value;
    if (!ica_text_parse_uint(text, 1, most, &value)) {
        die("no number that fits", text);
    }
    return (size_t)value;
}

int main(int argc, char *argv[])
{
    struct ica_error err = {0};
    if (argc < 4) {
        die("usage", "bench_captions MODEL_DIR THREADS FILE...");
    }
    struct ica_inference *engine = NULL;
    check(ica_openvino_inference_open(&engine, &err), &err);
    struct ica_model model = {0};
    struct ica_model_package package = {0};
    check(ica_manifest_read_folder(argv[1], &model, &package, &err), &err);
    const struct ica_captioner_config config = {
        .engine = engine,
        .model = &model,
        .package = &package,
        .folder = argv[1],
        .open_tokenizer = ica_tokenizer_json_open,
        .cache_dir = getenv("ICA_CACHE_DIR"),
        .device = "cpu",
        .precision = getenv("ICA_EXACT") ? ICA_PRECISION_F32 : ICA_PRECISION_AUTO,
        .n_threads = number(argv[2], 1024),
        .max_pictures = ICA_DEFAULT_CAPTIONER_PICTURES,
    };
    const struct ica_decode_limits limits = {.max_pixels = (uint64_t)1 << 28,
                                             .max_decode_bytes = (uint64_t)1 << 30};
    struct job job = {.paths = argv + 3, .n = (size_t)argc - 3};
    struct ica_colour *colour = NULL;
    job.captions = ica_array_new(job.n, sizeof *job.captions);
    if (!job.captions) {
        die("memory", "too many files");
    }
    check(ica_lcms_colour_open(&colour, &err), &err);
    check(ica_local_decoder_open(&job.decoder, codecs, sizeof codecs / sizeof *codecs, colour,
                                 &limits, &err),
          &err);
    check(ica_network_captioner_open(&job.captioner, &config, &err), &err);
    double first_s = caption_first(job);
    double read_s = first_s - caption_first(job);
    double worked_s = now_s(CLOCK_PROCESS_CPUTIME_ID);
    double took_s = caption_all(&job);
    worked_s = now_s(CLOCK_PROCESS_CPUTIME_ID) - worked_s;
    (void)printf("%.3f %.3f %.3f %.0f\n", read_s, took_s, worked_s, peak_mb());
    for (size_t i = 0; i < job.n; i++) {
        for (size_t t = 0; t < job.captions[i].tokens.n; t++) {
            (void)printf("%s%u", t > 0 ? " " : "", job.captions[i].tokens.ids[t]);
        }
        (void)printf("\n");
    }
    ica_captioner_destroy(job.captioner);
    ica_inference_destroy(engine);
    ica_decoder_destroy(job.decoder);
    ica_colour_destroy(colour);
    free(job.captions);
    return 0;
}
