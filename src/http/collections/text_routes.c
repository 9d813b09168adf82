/* SPDX-License-Identifier: Apache-2.0 */
/* Routes for the text in the images of a collection. */
#include <string.h>

#include "exports/file_gate.h"
#include "http/collections/analysis_switch.h"
#include "http/replies/json_reply.h"
#include "http/request/parameters.h"
#include "http/request/request.h"
#include "http/routes/handlers.h"

/* ---- GET and PATCH /v1/collections/{id}/text ---- */

enum MHD_Result ica_http_text_reply(struct ica_http_request *request)
{
    struct ica_http_analysis text;
    if (!ica_http_analysis_read(request, ica_http_open_queries(request), ICA_TEXT_ANALYSER,
                                &text)) {
        return ica_http_reply_problem(request);
    }
    const char *mode = ica_choice_name(text.analyser->plan->modes, (int)text.state);
    bool is_available = !text.analyser->prepare(text.analyser, false, NULL, NULL);
    json_t *answer =
        json_pack("{s:s, s:b, s:I, s:I}", "mode", mode, "available", (int)is_available, "done",
                  (json_int_t)text.progress.done, "total", (json_int_t)text.progress.total);
    return ica_http_reply_value(request, answer);
}

enum MHD_Result ica_http_text_switch_reply(struct ica_http_request *request)
{
    return ica_http_analysis_switch_reply(request, ica_http_open_queries(request),
                                          ICA_TEXT_ANALYSER, ica_http_text_reply);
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
        ica_json_add(&lines, json_stringn(text, size));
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
    struct ica_buffer text = {.max_bytes = SIZE_MAX};
    enum ica_status status = queries->ops->images(queries, &query, admit, &admission, &error);
    if (!status && !admission.is_admitted) {
        status = ica_error_set(&error, ICA_ENOTFOUND, "The collection has no such image.");
    }
    status = status ? status : ica_lookup_text(queries, image, &text, &error);
    json_t *answer = lines_json(ica_buffer_text(&text));
    ica_buffer_clear(&text);
    return ica_http_reply_queried(request, queries, answer, status, &error);
}
