/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for the text in the images of a collection. */
#include <string.h>

#include "application/collections/analysis/analysis.h"
#include "exports/file_gate.h"
#include "http/collections/collection_request.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

static const struct ica_choice modes[] = {ICA_TEXT_MODES, {0}};

/* ---- GET and PATCH /v1/collections/{id}/text ---- */

enum MHD_Result ica_http_text_reply(struct ica_http_request *request)
{
    struct ica_collection_queries *queries = ica_http_open_queries(request);
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const struct ica_collections_config *config =
        ica_collections_config(request->service->config.collections);
    struct ica_analyser *analyser = ica_engine_analyser(config->engine, ICA_TEXT_ANALYSER);
    struct ica_error error = {0};
    struct ica_queue_progress progress = {0};
    enum ica_analysis_state state = ICA_ANALYSIS_OFF;
    enum ica_status status =
        queries->ops->analysis_state(queries, ICA_TEXT_ANALYSER, &state, &error);
    ica_collection_queries_close(queries);
    if (!status && state && analyser) {
        const struct ica_model model = ica_analyser_model(analyser);
        struct ica_embedding_queue *queue = config->store->queue;
        status = queue->ops->progress(queue, &model, ica_http_path_part(&request->parts, "id"),
                                      &progress, &error);
    }
    const struct ica_choice *mode = modes;
    while (mode->name && mode->value != (int)state) {
        mode++;
    }
    bool is_available = analyser && !analyser->prepare(analyser, false, NULL, NULL);
    json_t *answer =
        json_pack("{s:s, s:b, s:I, s:I}", "mode", mode->name, "available", (int)is_available,
                  "done", (json_int_t)progress.done, "total", (json_int_t)progress.total);
    return ica_http_reply_queried(request, NULL, answer, status, &error);
}

enum MHD_Result ica_http_text_switch_reply(struct ica_http_request *request)
{
    struct ica_collection collection;
    int mode = ICA_ANALYSIS_OFF;
    if (!ica_http_find_collection(request, &collection)) {
        return ica_http_reply_problem(request);
    }
    struct ica_http_members members = ica_http_members_of(request);
    ica_http_members_require(&members, "mode");
    (void)ica_http_member_word(&members, "mode", modes, &mode);
    if (!ica_http_members_end(&members)) {
        return ica_http_reply_problem(request);
    }
    struct ica_error error = {0};
    enum ica_status status =
        ica_analysis_switch(request->service->config.collections, collection.id, ICA_TEXT_ANALYSER,
                            (enum ica_analysis_state)mode, false, NULL, &error);
    if (status == ICA_EUNAVAILABLE) {
        ica_http_refuse(request, MHD_HTTP_CONFLICT, 0, error.text);
        return ica_http_reply_problem(request);
    }
    return status ? ica_http_reply_collection_failure(request, &error)
                  : ica_http_text_reply(request);
}

/* ---- GET /v1/collections/{id}/images/{image}/text ---- */

struct admission {
    struct ica_file_gate gate;
    bool is_admitted;
};

static enum ica_status admit(void *context, const struct ica_collection_image *image,
                             const struct ica_assignment *assignment, struct ica_error *err)
{
    struct admission *admission = context;
    (void)assignment;
    enum ica_status status = ica_gate_admit(&admission->gate, image, err);
    admission->is_admitted = !status;
    return status;
}

static json_t *lines_json(const char *text)
{
    json_t *lines = json_array();
    for (size_t size = 0; *text; text += size + (text[size] == '\n')) {
        size = strcspn(text, "\n");
        lines = ica_http_json_append(lines, json_stringn(text, size));
    }
    return json_pack("{s:o}", "lines", lines);
}

enum MHD_Result ica_http_image_text_reply(struct ica_http_request *request)
{
    int with_hidden = false;
    struct ica_collection_queries *queries =
        ica_http_parameters_read(request, &ica_http_hidden_option, 1, &with_hidden)
            ? ica_http_open_queries(request)
            : NULL;
    if (!queries) {
        return ica_http_reply_problem(request);
    }
    const int64_t image = ica_http_path_number(request, "image");
    const struct ica_image_query query = {.filter = {.numbers = &image, .n_numbers = 1},
                                          .limit = 1};
    struct admission admission = {
        .gate = {request->service->config.collections, &queries->reader.collection, with_hidden}};
    struct ica_error error = {0};
    struct ica_buffer text;
    ica_buffer_init(&text, SIZE_MAX);
    enum ica_status status = queries->ops->images(queries, &query, admit, &admission, &error);
    if (!status && !admission.is_admitted) {
        status = ica_error_set(&error, ICA_ENOTFOUND, "The collection has no such image.");
    }
    status = status ? status : ica_lookup_text(queries, image, &text, &error);
    json_t *answer = lines_json(ica_buffer_text(&text));
    ica_buffer_clear(&text);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}
