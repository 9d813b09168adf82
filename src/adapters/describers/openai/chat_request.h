/* SPDX-License-Identifier: Apache-2.0 */
/* The JSON request and response of POST /v1/chat/completions. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_CHAT_REQUEST_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_CHAT_REQUEST_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"
#include "ports/vision_model.h"

#define ICA_CHAT_MAX_TOLD 120

/* Variants of a request. The first is the default; the others are for reasoning models, and are
 * tried in this order. */
enum ica_chat_dialect {
    ICA_CHAT_PLAIN,       /* token limit for a short answer */
    ICA_CHAT_NO_THOUGHTS, /* turns reasoning off */
    ICA_CHAT_THOUGHTS,    /* token limit for long reasoning */
    ICA_CHAT_HOSTED,      /* for servers that reject `max_tokens` and a temperature */
    ICA_CHAT_HOSTED_THOUGHTS,
};

struct ica_chat_request {
    const char *model; /* "": leave it to the server */
    const char *prompt;
    const struct ica_buffer *jpeg;
    size_t n_names; /* that the prompt asks for */
    enum ica_chat_dialect dialect;
    bool has_schema; /* the server is to enforce the form of the answer */
};

/* A parsed response. */
struct ica_chat_answer {
    bool is_json;
    bool is_refusal;      /* the model declined to answer */
    bool is_cut_off;      /* the model ran out of tokens, mostly for its reasoning */
    bool is_error;        /* the body is an error, even if the status was 200 */
    bool is_unpaid;       /* a billing error, which retries cannot fix */
    long error_status;    /* HTTP status that the error names; 0 if it names none */
    double retry_after_s; /* the wait that the error asks for, or 0 */
    bool has_names;       /* the model wrote a whole JSON object with numbered keys */
    char names[ICA_MAX_VISION_NAMES][ICA_MAX_DESCRIPTION]; /* its texts, cleaned, or "" */
    char told[ICA_CHAT_MAX_TOLD]; /* an error's message, as one clean line; "" if there is none */
};

/* Append the body of the request to `out`. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_chat_request_write(const struct ica_chat_request *request,
                                       struct ica_buffer *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Parse a response body; accepts any bytes. */
void ica_chat_answer_read(const struct ica_buffer *body, struct ica_chat_answer *answer);

/* The dialect for a retry, after a request in `dialect` got `status` and `answer`. Returns
 * `dialect` if no other would help. */
enum ica_chat_dialect ica_chat_next_dialect(enum ica_chat_dialect dialect, long status,
                                            const struct ica_chat_answer *answer);

/* Whether the server refused a request because of its JSON schema. */
bool ica_chat_refuses_schema(long status, const struct ica_chat_answer *answer);

#endif
