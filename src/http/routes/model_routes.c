/* SPDX-License-Identifier: Apache-2.0 */
/* In the form that clients of OpenAI's API know: an object "list" with "data", or one "model". */
#include "http/replies/json_reply.h"
#include "http/routes/handlers.h"
#include "support/json/domain_json.h"

static json_t *describe(const struct ica_engine *engine, struct ica_embedder *embedder)
{
    const struct ica_model *model = &embedder->model;
    bool is_loaded = engine->models && ica_model_set_is_loaded(engine->models, embedder);
    json_t *json = ica_json_model(model);
    json_t *more =
        json_pack("{s:s, s:s, s:i, s:I, s:I, s:b, s:b, s:b}", "object", "model", //
                  "licence", model->licence,                                     //
                  "input_size", (int)model->crop.size,                           //
                  "dimension", (json_int_t)model->dim,                           //
                  "classes", (json_int_t)(model->n_classes - model->n_everyday), //
                  "reads_words", (int)(*model->text.input != 0),                 //
                  "loaded", (int)is_loaded, "default", (int)(embedder == engine->embedder));
    ica_json_merge_into(&json, more);
    return json;
}

static json_t *describe_captioner(const struct ica_model *model)
{
    json_t *json = ica_json_model(model);
    json_t *more =
        json_pack("{s:s, s:s, s:i, s:s}", "object", "model", "licence", model->licence,
                  "input_size", (int)model->crop.size, "architecture", model->caption.architecture);
    ica_json_merge_into(&json, more);
    return json;
}

/* The one that runs come first to, then the others by name. */
static json_t *list(const struct ica_engine *engine)
{
    struct ica_embedder *other = NULL;
    json_t *models = json_pack("[o]", describe(engine, engine->embedder));
    for (size_t i = 0; engine->models && (other = ica_model_set_at(engine->models, i)); i++) {
        if (other != engine->embedder) {
            ica_json_add(&models, describe(engine, other));
        }
    }
    return models;
}

static json_t *list_captioners(const struct ica_engine *engine)
{
    const struct ica_model *model = NULL;
    json_t *models = json_array();
    for (size_t i = 0; engine->models && (model = ica_model_set_captioner_at(engine->models, i));
         i++) {
        ica_json_add(&models, describe_captioner(model));
    }
    return models;
}

enum MHD_Result ica_http_models_reply(struct ica_http_request *request)
{
    const struct ica_engine *engine = &request->service->engine;
    json_t *models = json_pack("{s:s, s:o, s:o}", "object", "list", "data", list(engine),
                               "captioners", list_captioners(engine));
    if (models && !ica_http_add_offers(request, models)) {
        json_decref(models);
        models = NULL;
    }
    return ica_http_reply_known_value(request, models);
}

static const struct ica_model *find_captioner(const struct ica_engine *engine, const char *name)
{
    const struct ica_model *model = NULL;
    size_t i = 0;
    do {
        model = engine->models ? ica_model_set_captioner_at(engine->models, i++) : NULL;
    } while (model && !ica_model_is_called(model, name));
    return model;
}

enum MHD_Result ica_http_model_reply(struct ica_http_request *request)
{
    const struct ica_engine *engine = &request->service->engine;
    const char *name = ica_http_path_part(&request->parts, "name");
    struct ica_embedder *embedder =
        engine->models ? ica_model_set_embedder(engine->models, name) : NULL;
    const struct ica_model *captioner = embedder ? NULL : find_captioner(engine, name);
    if (!embedder && !captioner) {
        return ica_http_reply_refusal(
            request, MHD_HTTP_NOT_FOUND,
            "Model not installed. GET /v1/models lists the installed models.");
    }
    return ica_http_reply_value(request, embedder ? describe(engine, embedder)
                                                  : describe_captioner(captioner));
}
