/* SPDX-License-Identifier: Apache-2.0 */
/* Sentences about servers that do not describe. */
#include "adapters/describers/openai/failure.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "support/curl/retry.h"

#define STATUS_OK          200
#define STATUS_UNAVAILABLE 503
#define MAX_SENTENCE       512
#define MAX_TIMES          32
#define MAX_TYPE           48
#define KEY_PIECE          8
#define BYTES_PER_MIB      ((size_t)1 << 20)

/* That of the answer or, as gateways tell what befell a model that had begun, of the error in it.
 */
static long status_of(const struct ica_call *call, const struct ica_chat_answer *answer)
{
    return call->response.status == STATUS_OK && answer->error_status ? answer->error_status
                                                                      : call->response.status;
}

/* llama.cpp says "Loading model". */
static bool is_loading(long status, const struct ica_chat_answer *answer)
{
    return status == STATUS_UNAVAILABLE && strcasestr(answer->told, "loading");
}

static enum ica_caption_trouble trouble_of_connection(const struct ica_call *call)
{
    switch (call->response.code) {
    case CURLE_COULDNT_CONNECT:
        return ICA_CAPTION_REFUSED;
    case CURLE_OPERATION_TIMEDOUT:
        return call->response.was_sent ? ICA_CAPTION_TIMED_OUT : ICA_CAPTION_UNREACHABLE;
    case CURLE_FILESIZE_EXCEEDED:
        return ICA_CAPTION_TOO_LARGE;
    default:
        return ica_call_broke_off(call) ? ICA_CAPTION_BROKEN : ICA_CAPTION_UNREACHABLE;
    }
}

static enum ica_caption_trouble trouble_of(const struct ica_call *call,
                                           const struct ica_chat_answer *answer)
{
    if (call->response.code) {
        return trouble_of_connection(call);
    }
    long status = status_of(call, answer);
    if (status != STATUS_OK) {
        return call->response.retry_after_s > ICA_MAX_RETRY_AFTER_S ? ICA_CAPTION_WAIT
               : is_loading(status, answer)                         ? ICA_CAPTION_LOADING
                                                                    : ICA_CAPTION_STATUS;
    }
    if (answer->has_names && !answer->is_refusal && !answer->is_error) {
        return ICA_CAPTION_FINE;
    }
    return !answer->is_json     ? ICA_CAPTION_NOT_JSON
           : answer->is_refusal ? ICA_CAPTION_DECLINED
           : answer->is_cut_off ? ICA_CAPTION_THOUGHT
                                : ICA_CAPTION_NO_TEXT;
}

struct ica_caption_failure ica_caption_failure_of(const struct ica_call *call,
                                                  const struct ica_chat_answer *answer)
{
    struct ica_caption_failure failure = {.trouble = trouble_of(call, answer)};
    switch (failure.trouble) {
    case ICA_CAPTION_STATUS:
        failure.status = status_of(call, answer);
        failure.may_heal = ica_retry_status(failure.status) && !answer->is_unpaid;
        failure.lasts = answer->is_unpaid;
        break;
    case ICA_CAPTION_WAIT:
        failure.status = status_of(call, answer);
        failure.lasts = true;
        break;
    case ICA_CAPTION_LOADING:
    case ICA_CAPTION_REFUSED:
    case ICA_CAPTION_TIMED_OUT:
    case ICA_CAPTION_BROKEN:
    case ICA_CAPTION_UNREACHABLE:
        failure.may_heal = true;
        break;
    default:
        break;
    }
    return failure;
}

bool ica_caption_failure_is_general(const struct ica_caption_failure *failure)
{
    return failure->trouble >= ICA_CAPTION_STATUS && failure->trouble <= ICA_CAPTION_WAIT;
}

/* Servers answer a full context with 400, 413, 422 or 500. */
bool ica_caption_failure_may_be_size(const struct ica_caption_failure *failure)
{
    long status = failure->trouble == ICA_CAPTION_STATUS ? failure->status : 0;
    return !ica_caption_failure_is_general(failure) || failure->trouble == ICA_CAPTION_TIMED_OUT ||
           status == 400 || status == 413 || status == 422 || status == 500;
}

/* " three times"; "" for once. */
static void say_times(size_t n, char out[MAX_TIMES])
{
    static const char *const words[] = {"",    "",      "twice", "three", "four", "five",
                                        "six", "seven", "eight", "nine",  "ten"};
    if (n < 2) {
        out[0] = 0;
    } else if (n == 2) {
        (void)snprintf(out, MAX_TIMES, " %s", words[n]);
    } else if (n < sizeof words / sizeof *words) {
        (void)snprintf(out, MAX_TIMES, " %s times", words[n]);
    } else {
        (void)snprintf(out, MAX_TIMES, " %zu times", n);
    }
}

static const char *name_of(long status)
{
    static const struct {
        long status;
        const char *name;
    } names[] = {
        {400, "bad request"},         {401, "unauthorized"},      {402, "payment required"},
        {403, "forbidden"},           {404, "not found"},         {405, "method not allowed"},
        {408, "request time-out"},    {413, "too large"},         {415, "unsupported media type"},
        {422, "cannot be processed"}, {429, "too many requests"}, {500, "internal error"},
        {501, "not implemented"},     {502, "bad gateway"},       {503, "unavailable"},
        {504, "gateway time-out"},    {529, "overloaded"},
    };
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (names[i].status == status) {
            return names[i].name;
        }
    }
    return status >= 300 && status < 400 ? "redirect" : "";
}

/* Whether a text holds the key or a piece of it, as it does where it was cut. */
static bool holds_key(const char *text, const char *key)
{
    char piece[KEY_PIECE + 1];
    size_t length = strlen(key);
    size_t size = length < KEY_PIECE ? length : KEY_PIECE;
    bool held = false;
    for (size_t i = 0; size > 0 && i + size <= length && !held; i++) {
        memcpy(piece, key + i, size);
        piece[size] = 0;
        held = strstr(text, piece) != NULL;
    }
    return held;
}

/* Servers quote a wrong key, in whole or in part. */
static bool may_be_told(long status, const struct ica_chat_answer *answer, const char *key)
{
    return answer->told[0] && status != 401 && status != 403 && !holds_key(answer->told, key);
}

static void say_status(long status, const struct ica_caption_circumstances *circumstances,
                       const char *times, const char *told, char text[MAX_SENTENCE])
{
    const char *name = name_of(status);
    (void)snprintf(text, MAX_SENTENCE, "The captioning server at %s returned %ld%s%s%s%s%s%s.",
                   circumstances->host, status, *name ? " (" : "", name, *name ? ")" : "", times,
                   *told ? ": " : "", told);
}

/* The type alone, without parameters or whatever else the server has put there. */
static void read_type(const struct ica_call *call, char type[MAX_TYPE])
{
    const char *from = ica_call_header(call, "Content-Type");
    int length = 0;
    while (from[length] > ' ' && from[length] < 0x7F && from[length] != ';') {
        length++;
    }
    (void)snprintf(type, MAX_TYPE, "%.*s", length, from);
}

/* Write the sentence about `host`. */
#define SAY(...) (void)snprintf(text, sizeof text, "The captioning server at %s " __VA_ARGS__)

void ica_caption_failure_say(const struct ica_caption_failure *failure,
                             const struct ica_caption_circumstances *circumstances,
                             const struct ica_call *call, const struct ica_chat_answer *answer,
                             char note[ICA_MAX_NOTE])
{
    const char *host = circumstances->host;
    unsigned timeout_s = circumstances->timeout_s;
    const char *told = may_be_told(failure->status, answer, circumstances->key) ? answer->told : "";
    char type[MAX_TYPE];
    read_type(call, type);
    bool typed = type[0] && !strstr(type, "json");
    char text[MAX_SENTENCE] = "";
    char times[MAX_TIMES];
    say_times(circumstances->n_attempts, times);
    switch (failure->trouble) {
    case ICA_CAPTION_FINE:
        break;
    case ICA_CAPTION_STATUS:
        say_status(failure->status, circumstances, times, told, text);
        break;
    case ICA_CAPTION_LOADING:
        SAY("was still loading its model after %u second%s.", host, timeout_s,
            ica_plural(timeout_s));
        break;
    case ICA_CAPTION_REFUSED:
        SAY("did not accept the connection%s.", host, times);
        break;
    case ICA_CAPTION_TIMED_OUT:
        SAY("did not respond within %u second%s%s.", host, timeout_s, ica_plural(timeout_s), times);
        break;
    case ICA_CAPTION_BROKEN:
        SAY("closed the connection before the response was complete%s.", host, times);
        break;
    case ICA_CAPTION_UNREACHABLE:
        SAY("could not be reached%s (%s).", host, times, curl_easy_strerror(call->response.code));
        break;
    case ICA_CAPTION_WAIT:
        SAY("returned %ld with a Retry-After of %.0f seconds, which is too long.", host,
            failure->status, call->response.retry_after_s);
        break;
    case ICA_CAPTION_TOO_LARGE:
        SAY("sent a response larger than the limit of %zu MiB.", host,
            call->request.max_answer_bytes / BYTES_PER_MIB);
        break;
    case ICA_CAPTION_NOT_JSON:
        SAY("returned %s that is not valid JSON.", host, typed ? type : "text");
        break;
    case ICA_CAPTION_NO_TEXT:
        SAY("did not return the names as JSON%s%s.", host, *told ? ": " : "", told);
        break;
    case ICA_CAPTION_THOUGHT:
        SAY("reached the token limit before it had named the groups: try a model with less "
            "reasoning.",
            host);
        break;
    case ICA_CAPTION_DECLINED:
        SAY("declined to describe the images.", host);
        break;
    }
    ica_text_store(note, ICA_MAX_NOTE, text);
}
