/* SPDX-License-Identifier: Apache-2.0 */
#include "adapters/describers/captioning/captioning_model.h"

#include <stdlib.h>

#include "base/file_io.h"
#include "base/memory.h"
#include "domain/model.h"
#include "domain/stages.h"

enum ica_status ica_captioning_open_network(const struct ica_captioner_config *config,
                                            const char *name, struct ica_network_config how,
                                            struct ica_network **out, struct ica_error *err)
{
    const char *int8_name = ica_captioner_int8_graph(config, name);
    char *path = ica_file_path(config->folder, name);
    char *int8_path = int8_name ? ica_file_path(config->folder, int8_name) : NULL;
    how.graph_path = path;
    how.int8_graph_path = int8_path;
    how.package = config->package;
    how.folder = config->folder;
    how.cache_dir = config->cache_dir;
    how.device = config->device;
    how.precision = config->precision;
    how.n_threads = config->n_threads;
    enum ica_status status = path && (int8_path || !int8_name)
                                 ? ica_inference_open(config->engine, &how, out, err)
                                 : ica_error_nomem(err, "the captioning model");
    free(int8_path);
    free(path);
    return status;
}

enum ica_status ica_captioning_open_tokenizer(const struct ica_captioner_config *config,
                                              struct ica_tokenizer **out, struct ica_error *err)
{
    char *path = ica_file_path(config->folder, config->package->tokenizer);
    enum ica_status status = path ? config->open_tokenizer(out, path, &config->model->text, err)
                                  : ica_error_nomem(err, "the tokenizer");
    free(path);
    return status;
}

enum ica_status ica_captioning_encode_picture(const struct ica_captioner_config *config,
                                              struct ica_network *vision,
                                              const struct ica_pixels *picture,
                                              const struct ica_tensor *output,
                                              struct ica_error *err)
{
    const struct ica_model_input *input = &config->model->input;
    size_t side = picture->width;
    float *values = ica_array_new(side * side * ICA_PIXELS_RGB, sizeof *values);
    if (!values) {
        return ica_error_nomem(err, "an image");
    }
    struct ica_tensor pixels = {
        input->name, ICA_ELEMENT_F32, 4, {1, side, side, ICA_PIXELS_RGB}, values};
    if (input->layout == ICA_LAYOUT_NCHW) {
        pixels.shape[1] = ICA_PIXELS_RGB;
        pixels.shape[3] = side;
    }
    ica_model_pixels_write(input, picture, values);
    enum ica_status status = ica_network_run(vision, 1, &pixels, 1, output, err);
    free(values);
    return status;
}

static bool is_special(const struct ica_caption_decoder *shape, uint32_t token)
{
    size_t i = 0;
    while (i < shape->n_special && shape->special[i] != token) {
        i++;
    }
    return i < shape->n_special || token == shape->end;
}

enum ica_status ica_captioning_decode(const struct ica_captioner_config *config,
                                      struct ica_tokenizer *tokenizer,
                                      const struct ica_token_row *tokens,
                                      char text[ICA_MAX_CAPTION], struct ica_error *err)
{
    struct ica_token_row words = {0};
    for (size_t i = 1; i < tokens->n; i++) {
        if (!is_special(&config->model->caption, tokens->ids[i])) {
            words.ids[words.n++] = tokens->ids[i];
        }
    }
    return ica_tokenizer_decode(tokenizer, words.ids, words.n, text, ICA_MAX_CAPTION, err);
}

enum ica_status ica_captioning_report(const struct ica_monitor *monitor, size_t n_done, size_t n,
                                      struct ica_error *err)
{
    return ica_monitor_step(monitor, ICA_STAGE_DESCRIBING, n_done, n)
               ? ICA_OK
               : ica_error_set(err, ICA_ECANCELLED, "Captioning was cancelled.");
}
