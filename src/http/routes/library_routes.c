/* SPDX-License-Identifier: Apache-2.0 */
/* The four routes of the server's library. */
#include <stdlib.h>
#include <string.h>

#include "application/collections/library.h"
#include "base/base64.h"
#include "base/memory.h"
#include "base/text.h"
#include "http/replies/failure.h"
#include "http/replies/json_reply.h"
#include "http/request/body_members.h"
#include "http/request/parameters.h"
#include "http/routes/handlers.h"
#include "http/server/server_paths.h"
#include "support/json/domain_json.h"

#define MAX_ANSWER_BYTES ((size_t)256 << 20)

static const char no_library[] = "This server has no library. Start it with --library DIR.";

/* A library whose collection is gone is refused like none at all. */
static enum MHD_Result reply_failure(struct ica_http_request *request,
                                     const struct ica_error *error)
{
    return error->status == ICA_ECONFLICT
               ? ica_http_reply_refusal(request, MHD_HTTP_CONFLICT, error->text)
               : ica_http_reply_failure(request, error);
}

/* ---- GET /v1/library --------------------------------------------------------------------------
 */

static json_t *model_or_null(const struct ica_model *model)
{
    return model ? ica_json_model(model) : json_null();
}

static json_t *text_or_null(const char *text)
{
    char *clean = ica_text_copy_utf8(text, strlen(text));
    json_t *json = !clean ? NULL : *clean ? json_string(clean) : json_null();
    free(clean);
    return json;
}

static enum MHD_Result reply_status(struct ica_http_request *request,
                                    const struct ica_library_status *status, const char *state)
{
    char error[ICA_MAX_ERROR_TEXT];
    (void)ica_http_hide_paths_from(request, status->error, error);
    return ica_http_reply_value(
        request, json_pack("{s:o, s:s, s:o, s:I, s:I, s:I, s:I, s:I, s:o, s:o, s:I, s:o}", //
                           "folder", text_or_null(status->folder),                         //
                           "state", state,                                                 //
                           "model", model_or_null(status->model),                          //
                           "images", (json_int_t)status->n_images,                         //
                           "failed", (json_int_t)status->n_failed,                         //
                           "missing", (json_int_t)status->n_missing,                       //
                           "done", (json_int_t)status->done,                               //
                           "total", (json_int_t)status->total,                             //
                           "next_model", model_or_null(status->next),                      //
                           "refiner", model_or_null(status->refiner),                      //
                           "refined", (json_int_t)status->n_refined,                       //
                           "error", text_or_null(error)));
}

enum MHD_Result ica_http_library_reply(struct ica_http_request *request)
{
    struct ica_library *library = request->service->config.library;
    struct ica_library_status status = {.folder = ""};
    struct ica_error error = {0};
    if (!library) {
        return reply_status(request, &status, "off");
    }
    enum ica_status result = ica_library_status(library, &status, &error);
    if (result == ICA_ECONFLICT) {
        memcpy(status.error, error.text, sizeof status.error);
        return reply_status(request, &status, "off");
    }
    return result ? ica_http_reply_failure(request, &error)
                  : reply_status(request, &status, status.is_updating ? "updating" : "idle");
}

/* ---- POST /v1/library/update ------------------------------------------------------------------
 */

enum MHD_Result ica_http_library_update_reply(struct ica_http_request *request)
{
    bool forgets = false;
    struct ica_error error = {0};
    struct ica_http_members members = ica_http_members_of(request);
    (void)ica_http_member_flag(&members, "forget_missing", &forgets);
    if (!ica_http_members_end(&members) || !ica_http_parameters_read(request, NULL, 0, NULL)) {
        return ica_http_reply_problem(request);
    }
    if (!request->service->config.library) {
        return ica_http_reply_refusal(request, MHD_HTTP_CONFLICT, no_library);
    }
    enum ica_status status =
        ica_library_request_update(request->service->config.library,
                                   forgets ? ICA_UPDATE_FORGETTING : ICA_UPDATE_USUAL, &error);
    return status ? reply_failure(request, &error) : ica_http_library_reply(request);
}

/* ---- GET /v1/search, GET /v1/similar ----------------------------------------------------------
 */

struct search_parameters {
    const char *text;
    const char *image_id; /* a path, which may have any bytes */
    uint64_t limit;
    uint64_t offset;
    enum ica_search_reach reach;
    double threshold;
    int language; /* enum ica_language */
};

#define INTO(member) .offset = offsetof(struct search_parameters, member)

/* clang-format off */
#define LIMIT_AND_THRESHOLD                                                                        \
    {.name = "limit", .type = ICA_OPTION_NUMBER, INTO(limit),                                      \
     .fallback = "20", .min = 1, .max = ICA_MAX_SEARCH_HITS},                                      \
    {.name = "threshold", .type = ICA_OPTION_REAL, INTO(threshold),                                \
     .fallback = "-1", .min = -1, .max = 1}

static const struct ica_option for_words[] = {
    {.name = "text", .type = ICA_OPTION_TEXT, INTO(text)},
    {.name = "language", .type = ICA_OPTION_CHOICE, INTO(language),
     .fallback = "en", .choices = ica_languages},
    {.name = "weaker", .type = ICA_OPTION_CHOICE, INTO(reach),
     .fallback = "false", .choices = ica_search_reaches},
    {.name = "offset", .type = ICA_OPTION_NUMBER, INTO(offset), .max = ICA_MAX_SEARCH_OFFSET},
    LIMIT_AND_THRESHOLD,
};

static const struct ica_option for_an_image[] = {
    {.name = "image_id", .type = ICA_OPTION_TEXT, INTO(image_id)},
    LIMIT_AND_THRESHOLD,
};
/* clang-format on */

static void add_text_members(const struct ica_collection_hits *hits,
                             struct ica_search_answer *answer)
{
    answer->english = hits->english ? hits->english : "";
    answer->filters = &hits->filters;
    answer->unknown_words = hits->unknown_words;
    answer->n_unknown_words = hits->n_unknown_words;
    answer->refiner = hits->refiner;
    answer->n_pending = hits->n_pending;
    answer->has_more = hits->has_more;
    answer->has_weaker = hits->has_weaker;
}

static enum MHD_Result reply_hits(struct ica_http_request *request,
                                  const struct search_parameters *parameters,
                                  const struct ica_library_answer *result)
{
    const char *image_id = parameters->image_id;
    size_t offset = (size_t)parameters->offset;
    const struct ica_search_hits *hits = &result->hits;
    size_t n = 0;
    struct ica_error error = {0};
    char **ids = ica_array_new(hits->n_items, sizeof *ids);
    struct ica_search_result *results = ica_array_new(hits->n_items, sizeof *results);
    struct ica_buffer body = {.max_bytes = MAX_ANSWER_BYTES};
    char **bytes = ica_array_new(hits->n_items, sizeof *bytes);
    char *like = image_id ? ica_text_copy_exact(image_id, strlen(image_id)) : NULL;
    enum ica_status status = ids && bytes && results && (like || !image_id)
                                 ? ICA_OK
                                 : ica_error_nomem(&error, "the answer");
    for (; offset + n < hits->n_items && !status; n++) {
        const struct ica_search_hit *hit = &hits->items[offset + n];
        size_t size = strlen(hit->path);
        ids[n] = ica_text_copy_exact(hit->path, size);
        status = ids[n] ? ica_path_bytes(ids[n], hit->path, size, &bytes[n], &error)
                        : ica_error_nomem(&error, "the answer");
        results[n] = (struct ica_search_result){
            .image_id = ids[n],
            .path_bytes = bytes[n],
            .score = hit->score,
            .match = hit->match,
        };
    }
    if (!status) {
        struct ica_search_answer answer = {
            .model = result->found.model,
            .words = parameters->text,
            .image = like,
            .n_searched = hits->n_searched,
            .n_results = n,
            .results = results,
        };
        if (parameters->text) {
            add_text_members(&result->found, &answer);
        }
        status = request->service->config.search_json->write(&answer, &body, &error);
    }
    ica_texts_free(ids, n);
    ica_texts_free(bytes, n);
    free(like);
    free(results);
    return status ? ica_http_reply_failure(request, &error) : ica_http_reply_json(request, &body);
}

static enum MHD_Result search(struct ica_http_request *request,
                              const struct search_parameters *parameters)
{
    const struct ica_collection_query query = {
        .words = parameters->text,
        .language = (enum ica_language)parameters->language,
        .reach = parameters->reach,
        .limit = (size_t)(parameters->offset + parameters->limit),
        .threshold = parameters->threshold,
    };
    struct ica_library_answer answer = {0};
    struct ica_error error = {0};
    if (!request->service->config.library) {
        return ica_http_reply_refusal(request, MHD_HTTP_CONFLICT, no_library);
    }
    enum ica_status status = ica_library_search(request->service->config.library, query,
                                                parameters->image_id, &answer, &error);
    enum MHD_Result result =
        status ? reply_failure(request, &error) : reply_hits(request, parameters, &answer);
    ica_library_answer_clear(&answer);
    return result;
}

static const char nothing_to_look_for[] = "The search query is required.";

enum MHD_Result ica_http_search_reply(struct ica_http_request *request)
{
    struct search_parameters parameters = {0};
    if (!ica_http_parameters_read(request, for_words, ICA_ARRAY_LEN(for_words), &parameters)) {
        return ica_http_reply_problem(request);
    }
    if (!parameters.text) {
        return ica_http_reply_bad_field(request, "text", nothing_to_look_for);
    }
    if (!ica_text_is_utf8(parameters.text, strlen(parameters.text))) {
        return ica_http_reply_bad_field(request, "text", "The value must be valid UTF-8.");
    }
    return search(request, &parameters);
}

enum MHD_Result ica_http_similar_reply(struct ica_http_request *request)
{
    struct search_parameters parameters = {0};
    if (!ica_http_parameters_read(request, for_an_image, ICA_ARRAY_LEN(for_an_image),
                                  &parameters)) {
        return ica_http_reply_problem(request);
    }
    return parameters.image_id ? search(request, &parameters)
                               : ica_http_reply_bad_field(request, "image_id", nothing_to_look_for);
}
