/* SPDX-License-Identifier: Apache-2.0 */
/* Chat completions with images. Servers differ in what they answer: text as one string or in parts,
 * errors as an object, a string or a member of another name. All of it is taken. */
#include "adapters/describers/openai/chat_request.h"

#include <jansson.h>
#include <string.h>

#include "base/base64.h"
#include "base/text.h"
#include "base/writer.h"
#include "domain/caption/caption_text.h"
#include "support/json/json_building.h"

#define MAX_URL_BYTES  (8u << 20)        /* of one picture */
#define MAX_SAID_BYTES ((size_t)1 << 16) /* of the parts of an answer together */
#define BAD_REQUEST    400
#define UNPROCESSABLE  422

/* Parameters of each dialect. Models that think repeat themselves at temperature 0. */
static const struct {
    const char *limit; /* of the answer, thoughts included ... */
    int max_tokens;    /* ... is this */
    bool is_steady;
    bool forbids_thoughts;
} dialects[] = {
    [ICA_CHAT_PLAIN] = {"max_tokens", 256, .is_steady = true},
    [ICA_CHAT_NO_THOUGHTS] = {"max_tokens", 2048, .is_steady = true, .forbids_thoughts = true},
    [ICA_CHAT_THOUGHTS] = {"max_tokens", 8192, .is_steady = false},
    [ICA_CHAT_HOSTED] = {"max_completion_tokens", 2048, .is_steady = false},
    [ICA_CHAT_HOSTED_THOUGHTS] = {"max_completion_tokens", 8192, .is_steady = false},
};

const char ica_chat_default_prompt[] =
    "These pictures ({images}) are of one group in a collection. What do all of them show? Answer "
    "in "
    "{language} with one short noun phrase of two to six plain words, like the label of a folder. "
    "Name only what all pictures share. No sentence, no list, no quotation marks, nothing but the "
    "phrase.";

enum ica_status ica_chat_prompt(const char *template, enum ica_language language, size_t n_images,
                                struct ica_buffer *out, struct ica_error *err)
{
    static const char language_mark[] = "{language}";
    static const char images_mark[] = "{images}";
    enum ica_status status = ICA_OK;
    while (*template && !status) {
        if (ica_text_starts_with(template, language_mark)) {
            status = ica_buffer_append_text(out, ica_language_name(language), err);
            template += strlen(language_mark);
        } else if (ica_text_starts_with(template, images_mark)) {
            status = ica_buffer_printf(out, err, "%zu", n_images);
            template += strlen(images_mark);
        } else {
            size_t length = 1 + strcspn(template + 1, "{");
            status = ica_buffer_append(out, template, length, err);
            template += length;
        }
    }
    return status;
}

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

static json_t *make_body(const struct ica_chat_request *request)
{
    enum ica_chat_dialect dialect = request->dialect;
    json_t *content = json_pack("[{s:s, s:s}]", "type", "text", "text", request->prompt);
    for (size_t i = 0; i < request->n_pictures; i++) {
        ica_json_add(&content, picture_part(&request->pictures[i]));
    }
    json_t *body =
        json_pack("{s:s*, s:[{s:s, s:o}], s:i, s:b}", "model",
                  *request->model ? request->model : NULL, "messages", "role", "user", "content",
                  content, dialects[dialect].limit, dialects[dialect].max_tokens, "stream", 0);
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
    ica_caption_text_clean(json_string_value(string), json_string_length(string), out);
}

/* The texts of all parts, one after another. */
static void clean_parts(const json_t *parts, char out[ICA_MAX_DESCRIPTION])
{
    struct ica_buffer said = {.max_bytes = MAX_SAID_BYTES};
    bool fits = true;
    for (size_t i = 0; i < json_array_size(parts) && fits; i++) {
        const json_t *part = json_array_get(parts, i);
        const char *type = json_string_value(json_object_get(part, "type"));
        const json_t *text = json_object_get(part, "text");
        fits = !type || strcmp(type, "text") != 0 || !json_is_string(text) ||
               !ica_buffer_append(&said, json_string_value(text), json_string_length(text), NULL);
    }
    ica_caption_text_clean(ica_buffer_text(&said), said.size, out);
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
 * the error of a model that had begun into its choice, and answer 200. */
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
    json_int_t status = json_integer_value(code);
    answer->is_error = error && !json_is_null(error);
    answer->error_status = status >= 400 && status < 600 ? (long)status : 0;
}

/* What a model thought is told beside its words, by either name. */
static bool has_thoughts(const json_t *message)
{
    return json_string_length(json_object_get(message, "reasoning")) > 0 ||
           json_string_length(json_object_get(message, "reasoning_content")) > 0;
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
    answer->is_refusal =
        json_is_string(json_object_get(message, "refusal")) || is_text(finish, "content_filter");
    if (json_is_string(content)) {
        clean(content, answer->text);
    } else {
        clean_parts(content, answer->text);
    }
    answer->is_thought = !answer->text[0] && (is_text(finish, "length") || has_thoughts(message));
    read_error(root, choice, answer);
    json_decref(root);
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
    return answer->is_thought && !answer->is_refusal && !is_last ? dialect + 1 : dialect;
}
