/* SPDX-License-Identifier: Apache-2.0 */
/* Chat completions with images. Servers differ in what they answer: text as one string or in parts,
 * errors as an object, a string or a member of another name. All of it is taken. */
#include "adapters/describers/openai/chat_request.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/text.h"
#include "base/writer.h"
#include "domain/caption/caption_text.h"
#include "support/json/json_building.h"

#define MAX_URL_BYTES   (9u << 20)        /* the limit for a picture's data URL */
#define MAX_SAID_BYTES  ((size_t)1 << 16) /* the limit for a reply's joined text parts */
#define MAX_OBJECTS     16                /* how many JSON objects in a reply are tried */
#define MAX_KEY         24
#define TOKENS_PER_NAME 32
#define BAD_REQUEST     400
#define UNPROCESSABLE   422

/* Parameters of each dialect. Models that think repeat themselves at temperature 0. */
static const struct {
    const char *limit; /* of the answer, thoughts included ... */
    int max_tokens;    /* ... is this, beside the names */
    bool is_steady;
    bool forbids_thoughts;
} dialects[] = {
    [ICA_CHAT_PLAIN] = {"max_tokens", 256, .is_steady = true},
    [ICA_CHAT_NO_THOUGHTS] = {"max_tokens", 2048, .is_steady = true, .forbids_thoughts = true},
    [ICA_CHAT_THOUGHTS] = {"max_tokens", 8192, .is_steady = false},
    [ICA_CHAT_HOSTED] = {"max_completion_tokens", 2048, .is_steady = false},
    [ICA_CHAT_HOSTED_THOUGHTS] = {"max_completion_tokens", 8192, .is_steady = false},
};

/* ---- The request -------------------------------------------------------------------------------
 */

/* NULL when memory is short or the picture is far too large. */
static json_t *picture_part(const struct ica_buffer *jpeg)
{
    struct ica_buffer url = {.max_bytes = MAX_URL_BYTES};
    json_t *part = NULL;
    if (!ica_base64_append_url(&url, "image/jpeg", jpeg->data, jpeg->size, NULL)) {
        part = json_pack("{s:s, s:{s:s}}", "type", "image_url", "image_url", "url",
                         ica_buffer_text(&url));
    }
    ica_buffer_clear(&url);
    return part;
}

/* The keys are numbers, so that a name cannot slip to another row. OpenAI's strict mode wants every
 * key required, and no others allowed. */
static json_t *response_format(size_t n_names)
{
    json_t *properties = json_object();
    json_t *required = json_array();
    for (size_t i = 1; i <= n_names; i++) {
        char key[MAX_KEY];
        (void)snprintf(key, sizeof key, "%zu", i);
        ica_json_set(&properties, key, json_pack("{s:s}", "type", "string"));
        ica_json_add(&required, json_string(key));
    }
    return json_pack("{s:s, s:{s:s, s:b, s:{s:s, s:o, s:o, s:b}}}", "type", "json_schema",
                     "json_schema", "name", "names", "strict", 1, "schema", "type", "object",
                     "properties", properties, "required", required, "additionalProperties", 0);
}

static json_t *make_body(const struct ica_chat_request *request)
{
    enum ica_chat_dialect dialect = request->dialect;
    int max_tokens = dialects[dialect].max_tokens + TOKENS_PER_NAME * (int)request->n_names;
    json_t *content = json_pack("[{s:s, s:s}]", "type", "text", "text", request->prompt);
    ica_json_add(&content, picture_part(request->jpeg));
    json_t *body = json_pack("{s:s*, s:[{s:s, s:o}], s:i, s:b}", "model",
                             *request->model ? request->model : NULL, "messages", "role", "user",
                             "content", content, dialects[dialect].limit, max_tokens, "stream", 0);
    if (request->has_schema) {
        ica_json_set(&body, "response_format", response_format(request->n_names));
    }
    if (dialects[dialect].is_steady) {
        ica_json_set(&body, "temperature", json_integer(0));
    }
    /* Ollama and OpenAI know the one parameter, vLLM and older versions of llama.cpp the other. */
    if (dialects[dialect].forbids_thoughts) {
        ica_json_set(&body, "reasoning_effort", json_string("none"));
        ica_json_set(&body, "chat_template_kwargs", json_pack("{s:b}", "enable_thinking", 0));
    }
    return body;
}

static int write_bytes(const char *bytes, size_t size, void *context)
{
    struct ica_writer *writer = context;
    ica_write_bytes(writer, bytes, size);
    return writer->status ? -1 : 0;
}

enum ica_status ica_chat_request_write(const struct ica_chat_request *request,
                                       struct ica_buffer *out, struct ica_error *err)
{
    struct ica_writer writer = {.buffer = out, .err = err};
    json_t *body = make_body(request);
    if (!body) {
        return ica_error_nomem(err, "a request");
    }
    if (json_dump_callback(body, write_bytes, &writer, JSON_COMPACT) && !writer.status) {
        writer.status = ica_error_nomem(err, "a request");
    }
    json_decref(body);
    return writer.status;
}

/* ---- The answer --------------------------------------------------------------------------------
 */

static bool is_text(const json_t *value, const char *text)
{
    return json_is_string(value) && strcmp(json_string_value(value), text) == 0;
}

static void clean(const json_t *string, char out[ICA_MAX_DESCRIPTION])
{
    const char *text = json_string_value(string);
    ica_caption_text_clean(text ? text : "", json_string_length(string), out);
}

/* The last JSON object in `said` that has the key "1": thoughts, fences and polite words may stand
 * around it, and a thought may hold a draft. */
static void read_names(const char *said, size_t size, struct ica_chat_answer *answer)
{
    for (size_t n_tries = 0; n_tries < MAX_OBJECTS && size > 0 && !answer->has_names; n_tries++) {
        const char *start = memrchr(said, '{', size);
        if (!start) {
            return;
        }
        size = (size_t)(start - said);
        json_t *object = json_loads(start, JSON_DISABLE_EOF_CHECK, NULL);
        answer->has_names = json_object_get(object, "1") != NULL;
        for (size_t i = 0; i < ICA_MAX_VISION_NAMES && answer->has_names; i++) {
            char key[MAX_KEY];
            (void)snprintf(key, sizeof key, "%zu", i + 1);
            const json_t *value = json_object_get(object, key);
            if (json_is_integer(value)) {
                (void)snprintf(answer->names[i], ICA_MAX_DESCRIPTION, "%" JSON_INTEGER_FORMAT,
                               json_integer_value(value));
            } else {
                clean(value, answer->names[i]);
            }
        }
        json_decref(object);
    }
}

static void read_text(const json_t *string, struct ica_chat_answer *answer)
{
    read_names(json_string_value(string), json_string_length(string), answer);
}

/* The texts of all parts, one after another. */
static void read_parts(const json_t *parts, struct ica_chat_answer *answer)
{
    struct ica_buffer said = {.max_bytes = MAX_SAID_BYTES};
    bool fits = true;
    for (size_t i = 0; i < json_array_size(parts) && fits; i++) {
        const json_t *part = json_array_get(parts, i);
        const json_t *text = json_object_get(part, "text");
        fits = !is_text(json_object_get(part, "type"), "text") || !json_is_string(text) ||
               !ica_buffer_append(&said, json_string_value(text), json_string_length(text), NULL);
    }
    read_names(ica_buffer_text(&said), said.size, answer);
    ica_buffer_clear(&said);
}

/* Put a line of an error into its place, as far as it fits. */
static void keep_line(const json_t *message, char told[ICA_CHAT_MAX_TOLD])
{
    char line[ICA_MAX_DESCRIPTION];
    clean(message, line);
    ica_text_store(told, ICA_CHAT_MAX_TOLD, line);
}

/* {"error": {"message": ...}}, {"error": ...}, {"message": ...} or {"detail": ...}; gateways put
 * the error of a model that had begun into its choice, and answer 200. Gemini puts all that
 * into a list, and names the wait in the error's details: "34s". */
static void read_error(const json_t *root, const json_t *choice, struct ica_chat_answer *answer)
{
    const json_t *error = json_object_get(root, "error");
    error = error && !json_is_null(error) ? error : json_object_get(choice, "error");
    const json_t *type = json_object_get(error, "type");
    const json_t *code = json_object_get(error, "code");
    const json_t *candidates[] = {json_object_get(error, "message"), error,
                                  json_object_get(root, "message"),
                                  json_object_get(root, "detail")};
    for (size_t i = 0; i < sizeof candidates / sizeof *candidates && !answer->told[0]; i++) {
        if (json_is_string(candidates[i])) {
            keep_line(candidates[i], answer->told);
        }
    }
    answer->is_unpaid = is_text(type, "insufficient_quota") || is_text(code, "insufficient_quota");
    const json_t *details = json_object_get(error, "details");
    for (size_t i = 0; i < json_array_size(details); i++) {
        const char *delay =
            json_string_value(json_object_get(json_array_get(details, i), "retryDelay"));
        answer->retry_after_s = delay ? strtod(delay, NULL) : answer->retry_after_s;
    }
    json_int_t status = json_integer_value(code);
    answer->is_error = error && !json_is_null(error);
    answer->error_status = status >= 400 && status < 600 ? (long)status : 0;
}

/* What a model thought is told beside its words, by either name. */
static const json_t *thoughts_of(const json_t *message)
{
    const json_t *thoughts = json_object_get(message, "reasoning");
    return json_string_length(thoughts) > 0 ? thoughts
                                            : json_object_get(message, "reasoning_content");
}

void ica_chat_answer_read(const struct ica_buffer *body, struct ica_chat_answer *answer)
{
    *answer = (struct ica_chat_answer){0};
    json_t *root = json_loadb(ica_buffer_text(body), body->size, 0, NULL);
    const json_t *choice = json_array_get(json_object_get(root, "choices"), 0);
    const json_t *message = json_object_get(choice, "message");
    const json_t *content = json_object_get(message, "content");
    const json_t *finish = json_object_get(choice, "finish_reason");
    answer->is_json = root != NULL;
    answer->is_refusal = json_string_length(json_object_get(message, "refusal")) > 0 ||
                         is_text(finish, "content_filter");
    answer->is_cut_off = is_text(finish, "length");
    if (!answer->is_cut_off) {
        read_text(content, answer);
        read_parts(content, answer);
        read_text(thoughts_of(message), answer); /* where Ollama puts some models' whole answer */
    }
    read_error(json_is_array(root) ? json_array_get(root, 0) : root, choice, answer);
    json_decref(root);
}

bool ica_chat_refuses_schema(long status, const struct ica_chat_answer *answer)
{
    return (status == BAD_REQUEST || status == UNPROCESSABLE) &&
           (strcasestr(answer->told, "response_format") || strcasestr(answer->told, "json") ||
            strcasestr(answer->told, "schema"));
}

/* A server that has taken the same request without the wish not to think refuses that wish. */
static enum ica_chat_dialect after_refusal(enum ica_chat_dialect dialect,
                                           const struct ica_chat_answer *answer)
{
    bool is_about_limits = strstr(answer->told, "max_tokens") ||
                           strstr(answer->told, "max_completion_tokens") ||
                           strstr(answer->told, "temperature");
    return dialect == ICA_CHAT_NO_THOUGHTS                ? ICA_CHAT_THOUGHTS
           : dialect == ICA_CHAT_PLAIN && is_about_limits ? ICA_CHAT_HOSTED
                                                          : dialect;
}

enum ica_chat_dialect ica_chat_next_dialect(enum ica_chat_dialect dialect, long status,
                                            const struct ica_chat_answer *answer)
{
    if (status == BAD_REQUEST || status == UNPROCESSABLE) {
        return after_refusal(dialect, answer);
    }
    bool is_last = dialect == ICA_CHAT_THOUGHTS || dialect == ICA_CHAT_HOSTED_THOUGHTS;
    return answer->is_cut_off && !answer->is_refusal && !is_last ? dialect + 1 : dialect;
}
