/* SPDX-License-Identifier: Apache-2.0 */
/* What the server is and how it is. */
#include <jansson.h>
#include <string.h>

#include "domain/image/format.h"
#include "http/replies/json_reply.h"
#include "http/routes/api_document.h"
#include "http/routes/handlers.h"
#include "http/server/store_monitor.h"
#include "http/uploads/option_fields.h"
#include "support/json/domain_json.h"

/* What the field of that name may be. */
static json_t *choices(const char *field)
{
    json_t *list = json_array();
    for (const struct ica_choice *choice =
             ica_http_field_find((struct ica_slice){field, strlen(field)})->choices;
         choice->name; choice++) {
        ica_json_add(&list, json_string(choice->name));
    }
    return list;
}

static json_t *describers(const struct ica_engine *engine)
{
    json_t *list = json_array();
    struct ica_describer_choice choices[ICA_MAX_DESCRIBER_CHOICES];
    size_t n = ica_engine_list_describers(engine, choices);
    for (size_t i = 0; i < n; i++) {
        ica_json_add(&list, json_string(choices[i].name));
    }
    return list;
}

/* As the API's description has them, but with the describers that are here. */
static json_t *options(const struct ica_http_service *service)
{
    json_t *all = ica_http_options_schema(&service->config.grouping);
    json_t *here = describers(&service->engine);
    ica_json_add(&here, json_string(ICA_AUTO_DESCRIBER));
    if (json_object_set_new(json_object_get(all, "describer"), "enum", here)) {
        json_decref(all);
        return NULL;
    }
    return all;
}

static json_t *formats(void)
{
    json_t *list = json_array();
    for (const struct ica_format *format = ica_formats; format->name; format++) {
        if (format->use == ICA_FORMAT_READ) {
            ica_json_add(&list, json_string(format->name));
        }
    }
    return list;
}

static json_t *suffixes(const char *word)
{
    json_t *list = json_array();
    for (size_t length; *word; word += length + strspn(word + length, " ")) {
        length = strcspn(word, " ");
        ica_json_add(&list, json_stringn(word, length));
    }
    return list;
}

/* All formats, for clients that choose what to send. */
static json_t *file_types(void)
{
    json_t *list = json_array();
    for (const struct ica_format *format = ica_formats; format->name; format++) {
        ica_json_add(&list,
                     json_pack("{s:s, s:s, s:o, s:b, s:b}", "format", format->name, "title",
                               format->title, "suffixes", suffixes(format->suffixes), "read",
                               format->use == ICA_FORMAT_READ, "foreign", (int)format->foreign));
    }
    return list;
}

static json_t *limits(const struct ica_http_service *service)
{
    const struct ica_http_limits *limits = &service->shared->limits;
    return json_pack("{s:I, s:I, s:I, s:I, s:I}",                                              //
                     "max_images", (json_int_t)atomic_load(&limits->max_images),               //
                     "max_file_bytes", (json_int_t)service->config.max_file_bytes,             //
                     "max_request_bytes", (json_int_t)atomic_load(&limits->max_request_bytes), //
                     "max_pixels", (json_int_t)service->config.max_pixels,                     //
                     "max_requests", (json_int_t)atomic_load(&limits->max_requests));
}

/* What a request gets that says nothing else. */
static json_t *defaults(const struct ica_engine *engine,
                        const struct ica_grouping_options *grouping)
{
    struct ica_describer_choice describer = {0};
    if (ica_engine_find_describer(engine, &engine->embedder->model, grouping->describer, &describer,
                                  NULL)) {
        return NULL; /* its name was checked when the server was opened */
    }
    return json_pack("{s:s, s:s, s:s}", "strategy",
                     ica_strategy_name(grouping->clustering.strategy), "describer", describer.name,
                     "language", ica_language_code(grouping->language));
}

enum MHD_Result ica_http_info_reply(struct ica_http_request *request)
{
    const struct ica_http_service *service = request->service;
    return ica_http_reply_value(
        request,
        json_pack("{s:s, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", //
                  "name", "Image Cluster AI",                                     //
                  "version", service->config.version,                             //
                  "model",
                  ica_json_model(&service->engine.embedder->model),                  //
                  "limits", limits(service),                                         //
                  "strategies", choices("strategy"),                                 //
                  "noise", choices("noise"),                                         //
                  "describers", describers(&service->engine),                        //
                  "languages", choices("language"),                                  //
                  "defaults", defaults(&service->engine, &service->config.grouping), //
                  "options", options(service),                                       //
                  "formats", formats(), "file_types", file_types()));
}

enum MHD_Result ica_http_health_reply(struct ica_http_request *request)
{
    if (atomic_load(&request->service->model_fails)) {
        return ica_http_reply_refusal(request, MHD_HTTP_SERVICE_UNAVAILABLE,
                                      "The model failed on the last request.");
    }
    return ica_http_reply_value(request, json_pack("{s:s}", "status", "ok"));
}

enum MHD_Result ica_http_live_reply(struct ica_http_request *request)
{
    return ica_http_reply_value(request, json_pack("{s:s}", "status", "ok"));
}

enum MHD_Result ica_http_ready_reply(struct ica_http_request *request)
{
    if (atomic_load(&request->service->shared->is_leaving)) {
        return ica_http_reply_refusal(request, MHD_HTTP_SERVICE_UNAVAILABLE,
                                      "The server is shutting down.");
    }
    const struct ica_http_store_state store = ica_http_store_state(request->service);
    if (store.is_down) {
        return ica_http_reply_refusal(request, MHD_HTTP_SERVICE_UNAVAILABLE,
                                      "The database is unavailable.");
    }
    /* All servers share the bucket, so failing here would also end the reads that still work. */
    if (store.are_blobs_down && !atomic_load(&request->service->model_fails)) {
        return ica_http_reply_value(request,
                                    json_pack("{s:s, s:[s]}", "status", "ok", "degraded", "blobs"));
    }
    return ica_http_health_reply(request);
}
