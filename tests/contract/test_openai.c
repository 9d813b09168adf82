/* SPDX-License-Identifier: Apache-2.0 */
/* The vision model of OpenAI's protocol against a strict stand-in for a captioning server: what it
 * asks, and what becomes of every kind of answer. */
#include "support/cmocka_all.h"

#include <jansson.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "adapters/codecs/jpeg/jpeg_codec.h"
#include "adapters/describers/openai/openai_model.h"
#include "adapters/system/system_clock/system_clock.h"
#include "base/text.h"
#include "domain/stages.h"
#include "support/curl/retry.h"
#include "support/test_http_server.h"
#include "support/test_threads.h"

#define KEY "sk-very-secret-0123456789"
#define FILLER                                                                                     \
    "After so many words of all kinds that the line has to be cut right in the middle of it comes"
#define MODEL        "tiny-vision"
#define MAX_CLUSTERS 12
#define PROMPT       "Say \"a\\b\"."
#define MAX_PROBLEM  400
#define JSON_TYPE    "application/json"
#ifdef ICA_TEST_SANITIZED
#define PROMPT_S 1.0 /* what counts as at once */
#else
#define PROMPT_S 0.1
#endif

/* How the stand-in answers. */
enum mode {
    MODE_WIDTH,     /* with the width of the first picture */
    MODE_BODY,      /* with `status`, `headers`, `type` and `body` */
    MODE_LIMITED,   /* the first request with `status` and `headers`, all others as MODE_WIDTH */
    MODE_CUT,       /* with half of what it announces */
    MODE_ENDLESS,   /* without an end */
    MODE_SILENT,    /* not at all */
    MODE_DIALECT,   /* as hosted models that think first */
    MODE_NO_SCHEMA, /* with 400 to a request that has a schema, else as MODE_WIDTH */
    MODE_THINKER,   /* as local models that think first: see `thinker` */
    MODE_LOADING,   /* with 503 for `delay_ms` after the first request, then as MODE_WIDTH */
};

/* What a server makes of the wish that its model does not think. */
enum thinker {
    THINKER_OBEYS,
    THINKER_IGNORES,
    THINKER_REFUSES, /* parameters that it does not know */
};

struct fixture {
    struct ica_openai_config config;
    char url[64];
    struct ica_vision_model *model;
    struct test_http_server *server;
    struct ica_pixels pictures[MAX_CLUSTERS];
    struct ica_vision_question questions[MAX_CLUSTERS];
    struct ica_vision_answer out[MAX_CLUSTERS];
    struct ica_error err;

    /* The stand-in's; the first ones are set before requests come */
    enum mode mode;
    enum thinker thinker;
    int delay_ms; /* before each answer */
    int status;
    const char *headers;
    const char *type;
    const char *body;
    char made_body[400];
    pthread_mutex_t mutex;
    size_t n_now;
    size_t n_most;  /* requests at once */
    double first_s; /* when the first request came */
    double last_s;
    char problem[MAX_PROBLEM];
};

static double now_s(void)
{
    return ica_clock_now_s(&ica_system_clock);
}

/* ---- The stand-in ------------------------------------------------------------------------------
 */

static void complain(struct fixture *fixture, const char *what)
{
    pthread_mutex_lock(&fixture->mutex);
    if (!fixture->problem[0]) {
        snprintf(fixture->problem, sizeof fixture->problem, "%s", what);
    }
    pthread_mutex_unlock(&fixture->mutex);
}

static int digit_of(char c)
{
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    const char *at = c ? strchr(digits, c) : NULL;
    return at ? (int)(at - digits) : -1;
}

/* Decode padded base64 in place of nothing: the bytes belong to the caller; NULL if it is none. */
static uint8_t *decode_base64(const char *text, size_t *size)
{
    size_t length = strlen(text);
    uint8_t *bytes = malloc(length + 3);
    *size = 0;
    bool good = bytes && length > 0 && length % 4 == 0;
    for (size_t i = 0; good && i < length; i += 4) {
        size_t pad = text[i + 3] != '=' ? 0 : text[i + 2] != '=' ? 1 : 2;
        uint32_t group = 0;
        for (size_t k = 0; k < 4; k++) {
            int digit = k < 4 - pad ? digit_of(text[i + k]) : 0;
            good = good && digit >= 0 && (pad == 0 || i + 4 == length);
            group = group << 6 | (uint32_t)(digit & 63);
        }
        for (size_t k = 0; k < 3 - pad; k++) {
            bytes[(*size)++] = (uint8_t)(group >> (16 - 8 * k));
        }
    }
    if (!good) {
        free(bytes);
        return NULL;
    }
    return bytes;
}

/* The width of the picture in one part of the request; 0 if it is not as it has to be. */
static uint32_t check_picture(struct fixture *fixture, const json_t *part)
{
    static const char prefix[] = "data:image/jpeg;base64,";
    struct ica_image_info info = {0};
    const char *type = json_string_value(json_object_get(part, "type"));
    const json_t *image = json_object_get(part, "image_url");
    const char *url = json_string_value(json_object_get(image, "url"));
    if (!type || strcmp(type, "image_url") != 0 || json_object_size(part) != 2 ||
        json_object_size(image) != 1 || !url || strncmp(url, prefix, strlen(prefix)) != 0) {
        complain(fixture, "a part is no picture");
        return 0;
    }
    size_t size;
    uint8_t *bytes = decode_base64(url + strlen(prefix), &size);
    bool good = bytes && ica_jpeg_codec.sniff(bytes, size) &&
                ica_jpeg_codec.read_header(bytes, size, &info, NULL) == ICA_OK &&
                bytes[size - 2] == 0xFF && bytes[size - 1] == 0xD9;
    free(bytes);
    if (!good) {
        complain(fixture, "a picture is no JPEG");
        return 0;
    }
    return info.width;
}

/* The width of the first picture. */
static uint32_t check_content(struct fixture *fixture, const json_t *content)
{
    const json_t *question = json_array_get(content, 0);
    const char *type = json_string_value(json_object_get(question, "type"));
    const char *text = json_string_value(json_object_get(question, "text"));
    if (!type || strcmp(type, "text") != 0 || !text || json_object_size(question) != 2 ||
        strcmp(text, PROMPT) != 0) {
        complain(fixture, text ? text : "there is no question");
    }
    if (json_array_size(content) != 2) {
        complain(fixture, "there is not one picture");
    }
    return check_picture(fixture, json_array_get(content, 1));
}

static bool has_number(const json_t *body, const char *name, json_int_t least, json_int_t most)
{
    const json_t *value = json_object_get(body, name);
    return json_is_integer(value) && json_integer_value(value) >= least &&
           json_integer_value(value) <= most;
}

/* What a request says about the length of the answer and the thoughts before it. */
struct terms {
    json_int_t max_tokens;
    bool is_hosted;
    bool forbids_thoughts;
    bool has_schema;
};

static struct terms read_terms(struct fixture *fixture, const json_t *body, bool with_model)
{
    struct terms terms = {.is_hosted = json_object_get(body, "max_completion_tokens") != NULL};
    const char *effort = json_string_value(json_object_get(body, "reasoning_effort"));
    const json_t *options = json_object_get(body, "chat_template_kwargs");
    terms.forbids_thoughts = effort && strcmp(effort, "none") == 0 &&
                             json_is_false(json_object_get(options, "enable_thinking"));
    terms.max_tokens = json_integer_value(
        json_object_get(body, terms.is_hosted ? "max_completion_tokens" : "max_tokens"));
    bool is_steady = has_number(body, "temperature", 0, 0);
    terms.has_schema = json_object_get(body, "response_format") != NULL;
    size_t n = 3u + terms.has_schema + with_model + is_steady + 2u * terms.forbids_thoughts;
    if (!json_is_false(json_object_get(body, "stream")) || terms.max_tokens < 16 ||
        terms.max_tokens > 9000 || json_object_size(body) != n ||
        (is_steady && (terms.is_hosted || terms.max_tokens > 3000))) {
        complain(fixture, "the parameters are other ones");
    }
    return terms;
}

/* The width of the first picture. */
static uint32_t check_body(struct fixture *fixture, const json_t *body, struct terms *terms)
{
    const char *model = json_string_value(json_object_get(body, "model"));
    const json_t *messages = json_object_get(body, "messages");
    const json_t *message = json_array_get(messages, 0);
    const char *role = json_string_value(json_object_get(message, "role"));
    bool with_model = *fixture->config.model != '\0';
    if (with_model ? !model || strcmp(model, fixture->config.model) != 0 : model != NULL) {
        complain(fixture, "the model is another one");
    }
    *terms = read_terms(fixture, body, with_model);
    if (json_array_size(messages) != 1 || json_object_size(message) != 2 || !role ||
        strcmp(role, "user") != 0) {
        complain(fixture, "there is not one message of the user");
    }
    return check_content(fixture, json_object_get(message, "content"));
}

static void check_head(struct fixture *fixture, const struct test_http_request *request)
{
    char value[200];
    if (strncmp(request->head, "POST /v1/chat/completions HTTP/1.1\r\n", 36) != 0) {
        complain(fixture, request->head);
    }
    if (!test_http_header(request, "Content-Type", value, sizeof value) ||
        strcmp(value, JSON_TYPE) != 0) {
        complain(fixture, "Content-Type");
    }
    if (!test_http_header(request, "Accept", value, sizeof value) ||
        strcmp(value, JSON_TYPE) != 0) {
        complain(fixture, "Accept");
    }
    if (!test_http_header(request, "Host", value, sizeof value) ||
        strncmp(value, "127.0.0.1:", 10) != 0) {
        complain(fixture, "Host");
    }
    bool with_key = test_http_header(request, "Authorization", value, sizeof value);
    if (with_key != (*fixture->config.key != '\0') ||
        (with_key && strcmp(value, "Bearer " KEY) != 0)) {
        complain(fixture, "Authorization");
    }
    if (test_http_header(request, "Expect", value, sizeof value)) {
        complain(fixture, "Expect");
    }
}

static void answer_width(int fd, uint32_t width)
{
    char body[200];
    snprintf(body, sizeof body,
             "{\"choices\":[{\"index\":0,\"message\":{\"role\":\"assistant\",\"content\":"
             "\"{\\\"1\\\":\\\"**Things of %u**.\\\"}\"},\"finish_reason\":\"stop\"}]}",
             width);
    test_http_answer(fd, 200, "", JSON_TYPE, body);
}

static void answer_endlessly(int fd)
{
    static const char head[] = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n{\"a\":\"";
    static char block[65536];
    memset(block, 'x', sizeof block);
    bool there = test_http_send(fd, head, strlen(head));
    for (size_t sent = 0; there && sent < (size_t)1 << 30; sent += sizeof block) {
        there = test_http_send(fd, block, sizeof block);
    }
}

/* A model that needs 600 tokens for its thoughts. */
static void answer_thinker(const struct fixture *fixture, uint32_t width, const struct terms *terms,
                           int fd)
{
    if (terms->forbids_thoughts && fixture->thinker == THINKER_REFUSES) {
        test_http_answer(fd, 422, "", JSON_TYPE,
                         "{\"detail\":[{\"type\":\"extra_forbidden\",\"msg\":\"Extra inputs are "
                         "not permitted\"}]}");
    } else if ((terms->forbids_thoughts && fixture->thinker == THINKER_OBEYS) ||
               terms->max_tokens >= 600) {
        answer_width(fd, width);
    } else {
        test_http_answer(fd, 200, "", JSON_TYPE,
                         "{\"choices\":[{\"finish_reason\":\"length\",\"message\":{\"content\":"
                         "\"\",\"reasoning_content\":\"The user shows\"}}]}");
    }
}

static void answer_loading(struct fixture *fixture, uint32_t width, int fd)
{
    pthread_mutex_lock(&fixture->mutex);
    double first_s = fixture->first_s;
    pthread_mutex_unlock(&fixture->mutex);
    if (now_s() - first_s < fixture->delay_ms / 1e3) {
        test_http_answer(fd, 503, "", JSON_TYPE,
                         "{\"error\":{\"code\":503,\"message\":\"Loading model\",\"type\":"
                         "\"unavailable_error\"}}");
    } else {
        answer_width(fd, width);
    }
}

static void answer(struct fixture *fixture, const struct test_http_request *request, uint32_t width,
                   const struct terms *terms, int fd)
{
    static const char half[] = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n"
                               "Content-Length: 1000\r\n\r\n{\"choices\":[{\"message\":";
    switch (fixture->mode) {
    case MODE_LIMITED:
        if (request->number == 0) {
            test_http_answer(fd, fixture->status, fixture->headers, JSON_TYPE, "{}");
            break;
        }
        answer_width(fd, width);
        break;
    case MODE_WIDTH:
        answer_width(fd, width);
        break;
    case MODE_BODY:
        test_http_answer(fd, fixture->status, fixture->headers, fixture->type, fixture->body);
        break;
    case MODE_CUT:
        (void)test_http_send(fd, half, strlen(half));
        break;
    case MODE_ENDLESS:
        answer_endlessly(fd);
        break;
    case MODE_SILENT:
        test_http_linger(fd, 20000);
        break;
    case MODE_DIALECT:
        if (terms->is_hosted) {
            answer_width(fd, width);
        } else {
            test_http_answer(fd, 400, "", JSON_TYPE,
                             "{\"error\":{\"message\":\"Unsupported parameter: 'max_tokens' is not "
                             "supported with this model. Use 'max_completion_tokens' instead.\"}}");
        }
        break;
    case MODE_NO_SCHEMA:
        if (terms->has_schema) {
            test_http_answer(fd, 400, "", JSON_TYPE, "{\"error\":\"Unknown response_format\"}");
        } else {
            answer_width(fd, width);
        }
        break;
    case MODE_THINKER:
        answer_thinker(fixture, width, terms, fd);
        break;
    case MODE_LOADING:
        answer_loading(fixture, width, fd);
        break;
    }
}

static void handle(void *context, const struct test_http_request *request, int fd)
{
    struct fixture *fixture = context;
    pthread_mutex_lock(&fixture->mutex);
    fixture->n_now++;
    fixture->n_most = fixture->n_now > fixture->n_most ? fixture->n_now : fixture->n_most;
    fixture->last_s = now_s();
    fixture->first_s = fixture->first_s > 0 ? fixture->first_s : fixture->last_s;
    pthread_mutex_unlock(&fixture->mutex);
    json_t *body = json_loadb(request->body, request->body_size, JSON_REJECT_DUPLICATES, NULL);
    check_head(fixture, request);
    struct terms terms;
    uint32_t width = check_body(fixture, body, &terms);
    json_decref(body);
    if (fixture->delay_ms > 0 && fixture->mode != MODE_LOADING) {
        test_http_linger(fd, fixture->delay_ms);
    }
    /* Before the answer, which may bring the next request. */
    pthread_mutex_lock(&fixture->mutex);
    fixture->n_now--;
    pthread_mutex_unlock(&fixture->mutex);
    answer(fixture, request, width, &terms, fd);
}

/* ---- The fixture -------------------------------------------------------------------------------
 */

/* Each question's picture has a width of its own. */
static uint32_t width_of(size_t question)
{
    return 100 + 4 * (uint32_t)question;
}

static int set_up(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    *state = fixture;
    fixture->status = 200;
    fixture->headers = "";
    fixture->type = JSON_TYPE;
    fixture->body = "";
    pthread_mutex_init(&fixture->mutex, NULL);
    for (size_t c = 0; c < MAX_CLUSTERS; c++) {
        struct ica_pixels *picture = &fixture->pictures[c];
        assert_int_equal(ica_pixels_init(picture, width_of(c), 50, ICA_PIXELS_RGB, NULL), ICA_OK);
        memset(picture->samples, 120, ica_pixels_row_bytes(picture) * picture->height);
        fixture->questions[c] = (struct ica_vision_question){PROMPT, picture, 1};
    }
    fixture->server = test_http_server_open(handle, fixture);
    snprintf(fixture->url, sizeof fixture->url, "http://127.0.0.1:%u/v1/",
             test_http_server_port(fixture->server));
    fixture->config = (struct ica_openai_config){
        .url = fixture->url,
        .model = MODEL,
        .key = KEY,
        .encoder = &ica_jpeg_encoder,
        .clock = &ica_system_clock,
        .n_parallel = 4,
        .timeout_ms = 20000,
        .n_retries = 3,
        .first_wait_ms = 10,
        .budget = 500,
    };
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;
    if (fixture->model) {
        fixture->model->destroy(fixture->model);
    }
    for (size_t c = 0; c < MAX_CLUSTERS; c++) {
        ica_pixels_clear(&fixture->pictures[c]);
    }
    test_http_server_close(fixture->server);
    pthread_mutex_destroy(&fixture->mutex);
    free(fixture);
    return 0;
}

static enum ica_status chat_once(struct fixture *fixture, size_t first, size_t n,
                                 const struct ica_monitor *monitor)
{
    struct ica_vision_chat *chat = NULL;
    enum ica_status status = fixture->model->open_chat(fixture->model, &(size_t){0}, &chat, NULL);
    if (!status) {
        status =
            chat->ask(chat, fixture->questions + first, n, monitor, fixture->out + first, NULL);
        chat->close(chat);
    }
    return status;
}

static void open_model(struct fixture *fixture)
{
    if (!fixture->model) {
        assert_int_equal(ica_openai_model_open(&fixture->model, &fixture->config, &fixture->err),
                         ICA_OK);
    }
}

static enum ica_status describe_watched(struct fixture *fixture, size_t n_clusters,
                                        const struct ica_monitor *monitor)
{
    open_model(fixture);
    memset(fixture->out, 0, sizeof fixture->out);
    enum ica_status status = chat_once(fixture, 0, n_clusters, monitor);
    pthread_mutex_lock(&fixture->mutex);
    assert_string_equal(fixture->problem, "");
    pthread_mutex_unlock(&fixture->mutex);
    for (size_t c = 0; c < n_clusters && !status; c++) {
        const struct ica_vision_answer *d = &fixture->out[c];
        assert_true((d->names[0][0] != '\0') != (d->note[0] != '\0'));
        assert_null(strstr(d->note, KEY));
        assert_true(ica_text_is_utf8(d->note, strlen(d->note)));
    }
    return status;
}

static void describe(struct fixture *fixture, size_t n_clusters)
{
    assert_int_equal(describe_watched(fixture, n_clusters, NULL), ICA_OK);
}

static size_t count(struct fixture *fixture)
{
    return test_http_server_count(fixture->server);
}

static void assert_described(const struct fixture *fixture, size_t cluster)
{
    char text[64];
    snprintf(text, sizeof text, "Things of %u", width_of(cluster));
    assert_string_equal(fixture->out[cluster].names[0], text);
}

/* The note is a sentence that names the server and holds these words. */
static void assert_note(const struct fixture *fixture, size_t cluster, const char *words)
{
    const char *note = fixture->out[cluster].note;
    char host[32];
    snprintf(host, sizeof host, " 127.0.0.1:%u ", test_http_server_port(fixture->server));
    if (!strstr(note, words) || !strstr(note, host) || note[strlen(note) - 1] != '.') {
        fail_msg("\"%s\" is not about \"%s\"", note, words);
    }
}

/* ---- What is asked, and texts ------------------------------------------------------------------
 */

static void test_each_cluster_has_its_text(void **state)
{
    struct fixture *fixture = *state;
    describe(fixture, MAX_CLUSTERS);
    for (size_t c = 0; c < MAX_CLUSTERS; c++) {
        assert_described(fixture, c);
    }
    assert_int_equal(count(fixture), MAX_CLUSTERS);
    describe(fixture, 0);
    describe(fixture, 2); /* once more with the same describer */
    assert_described(fixture, 1);
}

static void test_several_at_once(void **state)
{
    struct fixture *fixture = *state;
    fixture->delay_ms = 300;
    describe(fixture, 8);
    assert_described(fixture, 7);
    assert_int_equal(fixture->n_most, 4);
}

/* One of several runs at once, as a server has them. */
static void describe_one(void *context, size_t i)
{
    (void)chat_once(context, i, 1, NULL);
}

static void test_many_threads_share_it(void **state)
{
    struct fixture *fixture = *state;
    struct ica_parallel threads = test_threads(TEST_THREADS_MAX);
    open_model(fixture);
    ica_parallel_run(&threads, MAX_CLUSTERS, describe_one, fixture);
    for (size_t c = 0; c < MAX_CLUSTERS; c++) {
        assert_described(fixture, c);
    }
    assert_int_equal(count(fixture), MAX_CLUSTERS);
}

static void test_one_after_another(void **state)
{
    struct fixture *fixture = *state;
    fixture->config.n_parallel = 1;
    describe(fixture, 3);
    assert_described(fixture, 2);
    assert_int_equal(fixture->n_most, 1);
}

static void test_without_key_and_model(void **state)
{
    struct fixture *fixture = *state;
    fixture->config.key = "";
    fixture->config.model = "";
    describe(fixture, 1);
    assert_described(fixture, 0);
}

/* `message` is JSON with ' for its quotation marks, and ` for those inside its texts. */
static void answer_with(struct fixture *fixture, const char *message)
{
    char *end = fixture->made_body;
    for (const char *part = "{'choices':[{%}]}"; *part; part++) {
        for (const char *c = *part == '%' ? message : (char[]){*part, 0}; *c; c++) {
            end = stpcpy(end, *c == '\'' ? "\"" : *c == '`' ? "\\\"" : (char[]){*c, 0});
        }
    }
    fixture->mode = MODE_BODY;
    fixture->body = fixture->made_body;
    describe(fixture, 1);
}

static void test_other_shapes_of_answers(void **state)
{
    struct fixture *fixture = *state;
    static const char *const messages[] = {
        ("'message':{'content':[{'type':'reasoning','text':'{`1`:`cups`}'},"
         "{'type':'text','text':'{`1`:`mu'},{'type':'text','text':'gs.`}'}]}"),
        "'message':{'content':'{`1`:`\\\\u0001mugs\\\\u202e`}','refusal':null}",
        "'message':{'content':'{`1`:`mugs`}','refusal':''}",
        "'message':{'content':'<think>{`1`:`cups`}? No.</think>{`1`:`mugs`}'}",
        "'message':{'content':'<|channel>thought\\nCups.<channel|>{`1`:`mugs`}<|im_end|>'}",
        "'message':{'content':'<|begin_of_box|>{`1`:`<answer>mugs</answer>`}<|end_of_box|>'}",
        "'message':{'content':'Sure! Here it is.\\n\\u0060\\u0060\\u0060json\\n{`1`: `mugs`}\\n'}",
        "'message':{'content':'{`names`:{`1`:`mugs`}} {so}'}",
        "'finish_reason':'stop','message':{'content':'','reasoning':'{`1`:`mugs`}'}",
    };
    for (size_t i = 0; i < sizeof messages / sizeof *messages; i++) {
        answer_with(fixture, messages[i]);
        assert_string_equal(fixture->out[0].names[0], "mugs");
    }
}

static void test_a_server_without_schemas(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_NO_SCHEMA;
    fixture->config.n_parallel = 1;
    describe(fixture, 3);
    assert_described(fixture, 2);
    assert_int_equal(count(fixture), 4); /* it is learnt once */
}

static void test_models_that_think(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_DIALECT;
    fixture->config.n_parallel = 2;
    describe(fixture, 6);
    for (size_t c = 0; c < 6; c++) {
        assert_described(fixture, c);
    }
    assert_true(count(fixture) <= 6 + 2); /* it is learnt once */
}

/* Whatever the server makes of the wish, each cluster has its words in the end. */
static void test_local_models_that_think(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_THINKER;
    fixture->config.n_parallel = 2;
    for (enum thinker thinker = THINKER_OBEYS; thinker <= THINKER_REFUSES; thinker++) {
        size_t before = count(fixture);
        fixture->thinker = thinker;
        describe(fixture, 6);
        for (size_t c = 0; c < 6; c++) {
            assert_described(fixture, c);
        }
        assert_true(count(fixture) - before <= 6 + 2 * 2); /* it is learnt once */
    }
}

/* A draft in a thought that was cut off is no answer. */
static void test_nothing_but_thoughts(void **state)
{
    struct fixture *fixture = *state;
    answer_with(fixture, "'finish_reason':'length','message':{'content':'Maybe {`1`:`cups`}, or'}");
    assert_note(fixture, 0, "reached the token limit");
    assert_int_equal(count(fixture), 3);
}

/* A server that loads its model is asked until it has it, and that costs no attempt. */
static void test_a_model_that_is_loading(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_LOADING;
    fixture->delay_ms = 1000;
    fixture->config.n_retries = 1;
    fixture->config.budget = 6;
    describe(fixture, 6);
    for (size_t c = 0; c < 6; c++) {
        assert_described(fixture, c);
    }
    assert_true(count(fixture) > 6);
}

static void test_a_model_that_loads_for_ever(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_LOADING;
    fixture->delay_ms = 1000000;
    fixture->config.timeout_ms = 500;
    fixture->config.n_retries = 1;
    describe(fixture, MAX_CLUSTERS);
    assert_note(fixture, 0, "was still loading its model after 1 second.");
    assert_note(fixture, MAX_CLUSTERS - 1, "was still loading its model after 1 second.");
}

/* Servers that load their model on the first request begin anew when whoever asked has gone. */
static void test_a_first_answer_that_takes_long(void **state)
{
    struct fixture *fixture = *state;
    fixture->delay_ms = 1500;
    fixture->config.timeout_ms = 1000;
    describe(fixture, 2);
    assert_described(fixture, 0);
    assert_described(fixture, 1);
    assert_int_equal(count(fixture), 2);
}

/* ---- Faults ------------------------------------------------------------------------------------
 */

static void test_answers_without_use(void **state)
{
    struct fixture *fixture = *state;
    static const char *const cases[][3] = {
        {JSON_TYPE, "{\"choices\":[{\"message\":", "text that is not valid JSON"},
        {JSON_TYPE, "", "not valid JSON"},
        {JSON_TYPE, "\xFF\xFE", "not valid JSON"},
        {"text/html; charset=utf-8", "<html>Login</html>",
         "returned text/html that is not valid JSON"},
        {JSON_TYPE, "[]", "names as JSON"},
        {JSON_TYPE, "{}", "names as JSON"},
        {JSON_TYPE, "{\"choices\":{}}", "names as JSON"},
        {JSON_TYPE, "{\"choices\":[]}", "names as JSON"},
        {JSON_TYPE, "{\"choices\":[{\"message\":{\"content\":null}}]}", "names as JSON"},
        {JSON_TYPE, "{\"choices\":[{\"message\":{\"content\":7}}]}", "names as JSON"},
        {JSON_TYPE, "{\"choices\":[{\"message\":{\"content\":\" \\n\"}}]}", "names as JSON"},
        {JSON_TYPE, "{\"choices\":[{\"message\":{\"content\":[\"a\",{}]}}]}", "names as JSON"},
        {JSON_TYPE, "{\"error\":\"no such image\"}", "names as JSON: no such image."},
        {JSON_TYPE, "{\"choices\":[{\"message\":{\"content\":null,\"refusal\":\"No.\"}}]}",
         "declined"},
    };
    fixture->mode = MODE_BODY;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        fixture->type = cases[i][0];
        fixture->body = cases[i][1];
        describe(fixture, 1);
        assert_note(fixture, 0, cases[i][2]);
        assert_int_equal(count(fixture), i + 1); /* asking again would not help */
    }
}

/* Gateways answer 200 before the model behind them fails; the error is in the body, or in the
 * choice, beside the words that came before it. */
static void test_errors_with_status_200(void **state)
{
    struct fixture *fixture = *state;
    static const struct {
        const char *body;
        size_t n_requests;
        const char *words;
    } cases[] = {
        {"{\"error\":{\"code\":502,\"message\":\"Provider returned error\"}}", 4,
         "returned 502 (bad gateway) four times: Provider returned error."},
        {"{\"choices\":[{\"finish_reason\":\"error\",\"error\":{\"code\":429,\"message\":"
         "\"Slower\"},"
         "\"message\":{\"content\":\"A red\"}}]}",
         4, "returned 429 (too many requests) four times: Slower."},
        {"{\"error\":{\"code\":403,\"message\":\"Flagged\"}}", 1, "returned 403 (forbidden)."},
        {"{\"error\":{\"code\":\"x\",\"message\":\"It broke\"},\"choices\":[]}", 1,
         "names as JSON: It broke."},
    };
    fixture->mode = MODE_BODY;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        size_t before = count(fixture);
        fixture->body = cases[i].body;
        describe(fixture, 1);
        assert_note(fixture, 0, cases[i].words);
        assert_int_equal(count(fixture) - before, cases[i].n_requests);
    }
}

/* 429 is also what OpenAI says when there is no money left: nobody has to wait for that. */
static void test_a_used_up_quota_ends_the_asking(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_BODY;
    fixture->status = 429;
    fixture->body = "{\"error\":{\"message\":\"You exceeded your current quota.\",\"type\":"
                    "\"insufficient_quota\",\"param\":null,\"code\":\"credit_balance_exhausted\"}}";
    fixture->config.n_parallel = 1;
    describe(fixture, MAX_CLUSTERS);
    assert_note(fixture, 0, "returned 429 (too many requests): You exceeded your current quota.");
    assert_note(fixture, MAX_CLUSTERS - 1, "You exceeded your current quota.");
    assert_int_equal(count(fixture), 1);
}

/* A proxy's "this machine" is another one, and the key would pass it in clear. */
static void test_no_proxy_for_this_machine(void **state)
{
    struct fixture *fixture = *state;
    struct test_http_server *proxy = test_http_server_open(handle, fixture);
    char address[64];
    snprintf(address, sizeof address, "http://127.0.0.1:%u", test_http_server_port(proxy));
    unsetenv("no_proxy");
    setenv("http_proxy", address, 1);
    describe(fixture, 1);
    unsetenv("http_proxy");
    setenv("no_proxy", "127.0.0.1", 1);
    assert_described(fixture, 0);
    assert_int_equal(test_http_server_count(proxy), 0);
    test_http_server_close(proxy);
}

static void test_retry_after(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_LIMITED;
    fixture->status = 429;
    fixture->headers = "Retry-After: 1\r\n";
    fixture->config.n_parallel = 1;
    double before_s = now_s();
    describe(fixture, 2);
    assert_true(now_s() - before_s >= 1);
    assert_described(fixture, 0);
    assert_described(fixture, 1);
    assert_int_equal(count(fixture), 3);
}

static void test_retry_after_a_date(void **state)
{
    struct fixture *fixture = *state;
    char header[80];
    time_t then = time(NULL) + 2;
    struct tm parts;
    strftime(header, sizeof header, "Retry-After: %a, %d %b %Y %H:%M:%S GMT\r\n",
             gmtime_r(&then, &parts));
    fixture->mode = MODE_LIMITED;
    fixture->status = 503;
    fixture->headers = header;
    describe(fixture, 1);
    assert_true(time(NULL) >= then - 1);
    assert_described(fixture, 0);
    assert_int_equal(count(fixture), 2);
}

static void test_a_wait_without_measure(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_BODY;
    fixture->status = 429;
    fixture->headers = "Retry-After: 3600\r\n";
    double before_s = now_s();
    describe(fixture, MAX_CLUSTERS);
    assert_true(now_s() - before_s < 10);
    assert_note(fixture, 0, "Retry-After of 3600 seconds");
    assert_note(fixture, MAX_CLUSTERS - 1, "Retry-After of 3600 seconds");
    assert_true(count(fixture) <= 4);
}

/* As Gemini answers. */
static void test_a_wait_in_the_error(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_BODY;
    fixture->status = 429;
    fixture->body =
        "[{\"error\":{\"message\":\"Slower\",\"details\":[{},{\"retryDelay\":\"3600s\"}]}}]";
    describe(fixture, 1);
    assert_note(fixture, 0, "3600 seconds");
    assert_true(fixture->out[0].is_hopeless);
}

static void test_statuses(void **state)
{
    struct fixture *fixture = *state;
    static const struct {
        int status;
        size_t n_requests; /* for one cluster */
        const char *words;
    } cases[] = {
        {500, 4, "returned 500 (internal error) four times: out of luck."},
        {429, 4, "returned 429 (too many requests) four times: out of luck."},
        {502, 4, "502"},
        {408, 4, "408"},
        {400, 1, "returned 400 (bad request): out of luck."},
        {404, 1, "returned 404 (not found): out of luck."},
        {422, 1, "422"},
        {418, 1, "returned 418: out of luck."},
        {201, 1, "returned 201"},
    };
    fixture->mode = MODE_BODY;
    fixture->body = "{\"error\":{\"message\":\"out of luck.\",\"type\":\"x\"}}";
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        size_t before = count(fixture);
        fixture->status = cases[i].status;
        describe(fixture, 1);
        assert_note(fixture, 0, cases[i].words);
        assert_int_equal(count(fixture) - before, cases[i].n_requests);
    }
}

/* Each way in which servers say what went wrong; a long one is cut. */
static void test_what_servers_tell(void **state)
{
    struct fixture *fixture = *state;
    static const char *const cases[][2] = {
        {"{\"error\":\"no model 'x'\"}", "(not found): no model 'x'."},
        {"{\"message\":\"no route\"}", "(not found): no route."},
        {"{\"detail\":\"Not Found\"}", "(not found): Not Found."},
        {"{\"detail\":[{\"msg\":\"x\"}]}", "returned 404 (not found)."},
        {"<html>", "returned 404 (not found)."},
        {"{\"error\":\"the key " KEY " is wrong\"}", "returned 404 (not found)."},
        {"{\"error\":\"" FILLER " the key " KEY "\"}", "returned 404 (not found)."},
    };
    fixture->mode = MODE_BODY;
    fixture->status = 404;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        fixture->body = cases[i][0];
        describe(fixture, 1);
        assert_note(fixture, 0, cases[i][1]);
    }
}

static void check_refusal(struct fixture *fixture, int status, const char *words)
{
    fixture->mode = MODE_BODY;
    fixture->status = status;
    fixture->body = "{\"error\":{\"message\":\"Incorrect API key provided: sk-ve*****6789.\"}}";
    describe(fixture, MAX_CLUSTERS);
    for (size_t c = 0; c < MAX_CLUSTERS; c++) {
        assert_note(fixture, c, words);
        assert_null(strstr(fixture->out[c].note, "sk-"));
    }
    assert_true(count(fixture) <= 3 + 4); /* in a row, and under way meanwhile */
}

static void test_a_wrong_key_ends_the_asking(void **state)
{
    check_refusal(*state, 401, "returned 401 (unauthorized).");
}

static void test_a_forbidden_model_ends_the_asking(void **state)
{
    check_refusal(*state, 403, "returned 403 (forbidden).");
}

static void test_closing_in_the_middle(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_CUT;
    describe(fixture, 1);
    assert_note(fixture, 0, "before the response was complete four times");
    assert_int_equal(count(fixture), 4);
}

static void test_an_endless_answer(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_ENDLESS;
    describe(fixture, 1);
    assert_note(fixture, 0, "larger than the limit of 1 MiB");
    assert_int_equal(count(fixture), 1);
}

static void test_a_slow_server(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_SILENT;
    fixture->config.timeout_ms = 400;
    fixture->config.n_retries = 1;
    describe(fixture, 1);
    assert_note(fixture, 0, "did not respond within 1 second.");
    assert_int_equal(count(fixture), 1); /* it had the time of both attempts */
}

static void test_nobody_there(void **state)
{
    struct fixture *fixture = *state;
    struct test_http_server *gone = test_http_server_open(handle, fixture);
    unsigned port = test_http_server_port(gone);
    char words[80];
    test_http_server_close(gone);
    snprintf(fixture->url, sizeof fixture->url, "http://127.0.0.1:%u", port);
    describe(fixture, MAX_CLUSTERS);
    snprintf(words, sizeof words, "at 127.0.0.1:%u did not accept the connection four times.",
             port);
    assert_non_null(strstr(fixture->out[0].note, words));
    assert_non_null(strstr(fixture->out[MAX_CLUSTERS - 1].note, words));
}

static void test_redirects_are_not_followed(void **state)
{
    struct fixture *fixture = *state;
    struct test_http_server *other = test_http_server_open(handle, fixture);
    char location[100];
    snprintf(location, sizeof location, "Location: http://127.0.0.1:%u/v1/chat/completions\r\n",
             test_http_server_port(other));
    fixture->mode = MODE_BODY;
    fixture->status = 307;
    fixture->headers = location;
    describe(fixture, 1);
    assert_note(fixture, 0, "returned 307 (redirect)");
    assert_int_equal(count(fixture), 1);
    assert_int_equal(test_http_server_count(other), 0);
    test_http_server_close(other);
}

static void test_budget(void **state)
{
    struct fixture *fixture = *state;
    fixture->config.budget = 3;
    fixture->config.n_parallel = 2;
    describe(fixture, 5);
    for (size_t c = 0; c < 3; c++) {
        assert_described(fixture, c);
    }
    for (size_t c = 3; c < 5; c++) {
        assert_string_equal(fixture->out[c].note,
                            "The limit of 3 requests to the captioning server was reached.");
    }
    assert_int_equal(count(fixture), 3);
}

static void test_budget_counts_retries(void **state)
{
    struct fixture *fixture = *state;
    fixture->mode = MODE_BODY;
    fixture->status = 500;
    fixture->config.budget = 2;
    fixture->config.n_parallel = 1;
    describe(fixture, 2);
    assert_non_null(strstr(fixture->out[0].note, "limit of 2 requests"));
    assert_non_null(strstr(fixture->out[1].note, "limit of 2 requests"));
    assert_int_equal(count(fixture), 2);
}

/* A monitor that cancels after a while. */
struct impatience {
    double until_s;
    size_t most_done;
};

static bool wait_some(void *context, const char *stage, size_t done, size_t total)
{
    struct impatience *impatience = context;
    assert_string_equal(stage, ICA_STAGE_DESCRIBING);
    assert_int_equal(total, 6);
    assert_true(done >= impatience->most_done && done <= total);
    impatience->most_done = done;
    return now_s() < impatience->until_s;
}

/* On a machine that is busy otherwise, one of a few tries is in time. */
static void test_cancellation(void **state)
{
    struct fixture *fixture = *state;
    bool in_time = false;
    fixture->mode = MODE_SILENT;
    for (size_t i = 0; i < 4 && !in_time; i++) {
        struct impatience impatience = {.until_s = now_s() + 0.4};
        const struct ica_monitor monitor = {.step = wait_some, .context = &impatience};
        assert_int_equal(describe_watched(fixture, 6, &monitor), ICA_ECANCELLED);
        double end_s = now_s();
        in_time = end_s - impatience.until_s < PROMPT_S;
    }
    assert_true(in_time);
}

static void test_progress(void **state)
{
    struct fixture *fixture = *state;
    struct impatience impatience = {.until_s = now_s() + 1000};
    const struct ica_monitor monitor = {.step = wait_some, .context = &impatience};
    assert_int_equal(describe_watched(fixture, 6, &monitor), ICA_OK);
    assert_int_equal(impatience.most_done, 6);
}

/* ---- Addresses ---------------------------------------------------------------------------------
 */

static void test_addresses(void **state)
{
    struct fixture *fixture = *state;
    static const char *const bad[] = {"",
                                      "localhost",
                                      "localhost:8080/v1",
                                      "ftp://localhost/v1",
                                      "file:///etc/passwd",
                                      "http://",
                                      "http:///v1",
                                      "http://user:secret@localhost/v1",
                                      "http://localhost/v1?key=secret",
                                      "http://localhost/v1#secret",
                                      "http://localhost:99999/v1",
                                      "http://local host/v1"};
    static const char *const good[] = {"http://localhost", "https://[::1]:8443/v1/",
                                       "HTTPS://api.example.com/openai/v1"};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct ica_vision_model *model;
        fixture->config.url = bad[i];
        assert_int_equal(ica_openai_model_open(&model, &fixture->config, &fixture->err),
                         ICA_EINVALID);
        assert_null(model);
        assert_null(strstr(fixture->err.text, "secret"));
    }
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        struct ica_vision_model *model;
        fixture->config.url = good[i];
        assert_int_equal(ica_openai_model_open(&model, &fixture->config, &fixture->err), ICA_OK);
        model->destroy(model);
    }
}

/* The method's path is put where it is missing. */
static void test_ways_to_give_the_address(void **state)
{
    struct fixture *fixture = *state;
    static const char *const paths[] = {"", "/", "/v1", "/v1//", "/v1/chat/completions"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        snprintf(fixture->url, sizeof fixture->url, "http://127.0.0.1:%u%s",
                 test_http_server_port(fixture->server), paths[i]);
        describe(fixture, 1);
        assert_described(fixture, 0);
        fixture->model->destroy(fixture->model);
        fixture->model = NULL;
    }
}

/* ---- Waiting -----------------------------------------------------------------------------------
 */

static void test_which_statuses_are_tried_again(void **state)
{
    (void)state;
    static const long again[] = {408, 429, 500, 502, 503, 504, 529};
    size_t n = 0;
    for (long status = 0; status < 700; status++) {
        n += ica_retry_status(status);
    }
    assert_int_equal(n, sizeof again / sizeof *again);
    for (size_t i = 0; i < n; i++) {
        assert_true(ica_retry_status(again[i]));
    }
}

static void test_waits_grow_and_differ(void **state)
{
    (void)state;
    double sum = 0;
    for (size_t who = 0; who < 1000; who++) {
        for (size_t attempt = 1; attempt < 100; attempt++) {
            double middle_s = attempt < 7 ? 0.5 * (double)(1u << (attempt - 1)) : ICA_MAX_BACKOFF_S;
            middle_s = middle_s < ICA_MAX_BACKOFF_S ? middle_s : ICA_MAX_BACKOFF_S;
            double wait_s = ica_retry_delay_s(0.5, attempt, who, 0);
            assert_true(wait_s >= 0.75 * middle_s && wait_s < 1.25 * middle_s);
            assert_true(wait_s == ica_retry_delay_s(0.5, attempt, who, 0));
        }
        sum += ica_retry_delay_s(1, 1, who, 0);
    }
    assert_true(sum > 980 && sum < 1020);
    assert_true(ica_retry_delay_s(0.5, 1, 0, 0) != ica_retry_delay_s(0.5, 1, 1, 0));
    assert_true(ica_retry_delay_s(0.5, 1, 0, 30) == 30);
    assert_true(ica_retry_delay_s(0.5, 9, 0, 1) > 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(test_each_cluster_has_its_text),
        TEST(test_several_at_once),
        TEST(test_many_threads_share_it),
        TEST(test_one_after_another),
        TEST(test_a_server_without_schemas),
        TEST(test_a_wait_in_the_error),
        TEST(test_without_key_and_model),
        TEST(test_other_shapes_of_answers),
        TEST(test_models_that_think),
        TEST(test_local_models_that_think),
        TEST(test_nothing_but_thoughts),
        TEST(test_a_model_that_is_loading),
        TEST(test_a_model_that_loads_for_ever),
        TEST(test_a_first_answer_that_takes_long),
        TEST(test_answers_without_use),
        TEST(test_errors_with_status_200),
        TEST(test_a_used_up_quota_ends_the_asking),
        TEST(test_no_proxy_for_this_machine),
        TEST(test_retry_after),
        TEST(test_retry_after_a_date),
        TEST(test_a_wait_without_measure),
        TEST(test_statuses),
        TEST(test_what_servers_tell),
        TEST(test_a_wrong_key_ends_the_asking),
        TEST(test_a_forbidden_model_ends_the_asking),
        TEST(test_closing_in_the_middle),
        TEST(test_an_endless_answer),
        TEST(test_a_slow_server),
        TEST(test_nobody_there),
        TEST(test_redirects_are_not_followed),
        TEST(test_budget),
        TEST(test_budget_counts_retries),
        TEST(test_cancellation),
        TEST(test_progress),
        TEST(test_addresses),
        TEST(test_ways_to_give_the_address),
        cmocka_unit_test(test_which_statuses_are_tried_again),
        cmocka_unit_test(test_waits_grow_and_differ),
    };
    (void)setenv("no_proxy", "127.0.0.1", 1);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
