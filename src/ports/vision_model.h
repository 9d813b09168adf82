/* SPDX-License-Identifier: Apache-2.0 */
/* Port: vision model. A vision-language model that names the numbered parts of a picture. The
 * pictures may leave this machine. The model is thread-safe, and a chat is not. */
#ifndef ICA_PORTS_VISION_MODEL_H
#define ICA_PORTS_VISION_MODEL_H

#include "base/parallel.h"
#include "domain/description/description.h"
#include "domain/image/pixels.h"

#define ICA_MAX_VISION_NAMES 48

/* Borrowed for the call. */
struct ica_vision_question {
    const char *prompt; /* must ask for a JSON object with the keys "1" to `n_names` */
    const struct ica_pixels *picture;
    size_t n_names; /* 1 to ICA_MAX_VISION_NAMES */
};

struct ica_vision_answer {
    /* Each is one clean line, or "" if the model gave none. Nothing else is known of them. */
    char names[ICA_MAX_VISION_NAMES][ICA_MAX_DESCRIPTION];
    char note[ICA_MAX_NOTE]; /* why there is no answer, as a full sentence; else "" */
    bool is_hopeless;        /* a smaller question would fail too */
};

/* Questions that share what was learnt about the server. */
struct ica_vision_chat {
    /* Fill the all-zero `answers`. `monitor` hears how many are done. Fails only with
     * ICA_ECANCELLED or ICA_ENOMEM. */
    enum ica_status (*ask)(struct ica_vision_chat *self,
                           const struct ica_vision_question questions[], size_t n,
                           const struct ica_monitor *monitor, struct ica_vision_answer answers[],
                           struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*close)(struct ica_vision_chat *self);
};

struct ica_vision_model {
    /* Nothing is sent yet. The borrowed `*n_requests` counts what is sent, so chats with the same
     * counter share one budget. ICA_ENOMEM. */
    enum ica_status (*open_chat)(const struct ica_vision_model *self, size_t *n_requests,
                                 struct ica_vision_chat **out, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_vision_model *self);

    size_t n_parallel; /* so many questions are answered at once */
};

#endif
