/* SPDX-License-Identifier: Apache-2.0 */
/* Classifies the failures of a captioning server and words their messages. */
#ifndef ICA_ADAPTERS_DESCRIBERS_OPENAI_FAILURE_H
#define ICA_ADAPTERS_DESCRIBERS_OPENAI_FAILURE_H

#include <stddef.h>

#include "adapters/describers/openai/chat_request.h"
#include "support/curl/call.h"

enum ica_caption_trouble {
    ICA_CAPTION_FINE,
    /* Server failures, which affect other requests too */
    ICA_CAPTION_STATUS,  /* an HTTP status other than 200 */
    ICA_CAPTION_LOADING, /* the model is still loading */
    ICA_CAPTION_REFUSED,
    ICA_CAPTION_TIMED_OUT,
    ICA_CAPTION_BROKEN,
    ICA_CAPTION_UNREACHABLE,
    ICA_CAPTION_WAIT, /* Retry-After is too long */
    /* Failures of a single response */
    ICA_CAPTION_TOO_LARGE,
    ICA_CAPTION_NOT_JSON,
    ICA_CAPTION_NO_TEXT,
    ICA_CAPTION_THOUGHT,
    ICA_CAPTION_DECLINED,
};

struct ica_caption_failure {
    enum ica_caption_trouble trouble;
    long status;
    bool may_heal; /* a retry may help */
    bool lasts;    /* all other requests of the run will fail too */
};

/* Classify a finished call, which must not have run out of memory. `answer` is its parsed
 * body. */
struct ica_caption_failure ica_caption_failure_of(const struct ica_call *call,
                                                  const struct ica_chat_answer *answer);

/* Whether the failure concerns the server rather than a single response. */
bool ica_caption_failure_is_general(const struct ica_caption_failure *failure);

/* Whether a smaller question may get an answer. */
bool ica_caption_failure_may_be_size(const struct ica_caption_failure *failure);

struct ica_caption_circumstances {
    const char *host;
    const char *key; /* API key, which must never appear in a message; "" for none */
    size_t n_attempts;
    unsigned timeout_s; /* the timeout that applied */
};

/* Write a full sentence for the user. It quotes the server's message unless that may concern the
 * API key. */
void ica_caption_failure_say(const struct ica_caption_failure *failure,
                             const struct ica_caption_circumstances *circumstances,
                             const struct ica_call *call, const struct ica_chat_answer *answer,
                             char note[ICA_MAX_NOTE]);

#endif
