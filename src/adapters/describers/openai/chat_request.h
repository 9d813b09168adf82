/* SPDX-License-Identifier: Apache-2.0 */
/* The JSON of POST /v1/chat/completions: what is asked, and what comes back. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_CHAT_REQUEST_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_CHAT_REQUEST_H

#include <stdbool.h>
#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"
#include "domain/description/description.h"
#include "domain/description/words/language.h"

#define ICA_CHAT_MAX_TOLD 120

/* How a request is put. A server is asked in the first way; the others are for models that think
 * before they answer, and are tried in this order. */
enum ica_chat_dialect {
    ICA_CHAT_PLAIN,       /* room for a short answer */
    ICA_CHAT_NO_THOUGHTS, /* asks the model not to think */
    ICA_CHAT_THOUGHTS,    /* room for long thoughts */
    ICA_CHAT_HOSTED,      /* some refuse `max_tokens` and a temperature */
    ICA_CHAT_HOSTED_THOUGHTS,
};

struct ica_chat_request {
    const char *model;  /* "": leave it to the server */
    const char *prompt; /* what to ask, as ica_chat_prompt() makes it */
    enum ica_chat_dialect dialect;
    const struct ica_buffer *pictures; /* JPEG files */
    size_t n_pictures;
};

/* What an answer says. */
struct ica_chat_answer {
    bool is_json;
    bool is_refusal;                /* the model does not want to */
    bool is_thought;                /* the model had no room for words, or only thought */
    bool is_error;                  /* also where it came with status 200 */
    bool is_unpaid;                 /* an error that lasts until somebody pays */
    long error_status;              /* HTTP status that the error names; 0 if it names none */
    char text[ICA_MAX_DESCRIPTION]; /* cleaned; "" if there is none */
    char told[ICA_CHAT_MAX_TOLD];   /* an error's message, as one clean line; "" if there is none */
};

/* The question where no other template is given. */
extern const char ica_chat_default_prompt[];

/* Append the template with {language} and {images} replaced. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_chat_prompt(const char *template, enum ica_language language, size_t n_images,
                                struct ica_buffer *out, struct ica_error *err) ICA_MUST_CHECK;

/* Append the body of the request to `out`. ICA_ETOOLARGE, ICA_ENOMEM. */
enum ica_status ica_chat_request_write(const struct ica_chat_request *request,
                                       struct ica_buffer *out,
                                       struct ica_error *err) ICA_MUST_CHECK;

/* Read the body of an answer, whatever it is. */
void ica_chat_answer_read(const struct ica_buffer *body, struct ica_chat_answer *answer);

/* The way to ask once more after this answer, which came with `status` to a request in `dialect`;
 * the same one if no other would do better. */
enum ica_chat_dialect ica_chat_next_dialect(enum ica_chat_dialect dialect, long status,
                                            const struct ica_chat_answer *answer);

#endif
