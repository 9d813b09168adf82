/* SPDX-License-Identifier: Apache-2.0 */
/* For parity tests: prints a line of JSON with the token ids and the embedding of each text.
 *
 *     embed_texts STORE MODEL f32|int8 TEXT... */
#include <jansson.h>

#include "adapters/inference/openvino/openvino_inference.h"
#include "adapters/model_formats/manifest/manifest_catalogue.h"
#include "adapters/model_formats/tokenizer_json/tokenizer_json.h"
#include "adapters/system/system_clock/system_clock.h"
#include "application/models/model_set.h"

static struct ica_error error;

static void check(enum ica_status status)
{
    if (status) {
        (void)fprintf(stderr, "%s\n", error.text);
        _Exit(1);
    }
}

static void print_text(struct ica_tokenizer *tokenizer, struct ica_text_embedder *embedder,
                       const char *text)
{
    static float vector[ICA_MAX_DIM];
    int64_t ids[ICA_MAX_CONTEXT];
    size_t n = 0;
    check(ica_tokenizer_encode(tokenizer, text, strlen(text), embedder->model.text.context, ids, &n,
                               &error));
    check(ica_text_embedder_embed(embedder, 1, &text, vector, &error));
    json_t *line = json_pack("{s:[], s:[]}", "ids", "embedding");
    for (size_t i = 0; i < n; i++) {
        (void)json_array_append_new(json_object_get(line, "ids"), json_integer(ids[i]));
    }
    for (size_t i = 0; i < embedder->model.dim; i++) {
        (void)json_array_append_new(json_object_get(line, "embedding"), json_real(vector[i]));
    }
    (void)json_dumpf(line, stdout, JSON_COMPACT);
    (void)putchar('\n');
    json_decref(line);
}

int main(int argc, char **argv)
{
    struct ica_model_catalogue *catalogue = NULL;
    struct ica_tokenizer *tokenizer = NULL;
    struct ica_model_set *models = NULL;
    if (argc < 4) {
        return 2;
    }
    check(ica_manifest_catalogue_open(&catalogue, ICA_MODELS_DIR, argv[1], argv[1], &error));
    const struct ica_catalogue_entry *entry = ica_catalogue_find(catalogue, argv[2]);
    struct ica_model_set_config config = {
        .catalogue = catalogue,
        .open_tokenizer = ica_tokenizer_json_open,
        .clock = &ica_system_clock,
        .device = "cpu",
        .precision = strcmp(argv[3], "int8") == 0 ? ICA_PRECISION_INT8 : ICA_PRECISION_F32,
        .n_streams = 1,
    };
    check(ica_openvino_inference_open(&config.engine, &error));
    check(ica_model_set_open(&models, &config, &error));
    check(ica_tokenizer_json_open(&tokenizer, entry->tokenizer_path, &entry->model.text, &error));
    for (int i = 4; i < argc; i++) {
        print_text(tokenizer, ica_model_set_text(models, &entry->model), argv[i]);
    }
    ica_tokenizer_destroy(tokenizer);
    ica_model_set_close(models);
    ica_inference_destroy(config.engine);
    ica_manifest_catalogue_close(catalogue);
    return 0;
}
