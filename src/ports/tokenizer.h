/* SPDX-License-Identifier: Apache-2.0 */
/* Port: tokenizer. Turns text into the token ids that a model's text tower was trained with.
 * Thread-safe. */
#ifndef ICA_PORTS_TOKENIZER_H
#define ICA_PORTS_TOKENIZER_H

#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "domain/model.h"

#define ICA_MAX_CONTEXT    512   /* tokens that a text tower reads */
#define ICA_MAX_TOKEN_TEXT 65536 /* bytes of one text */

struct ica_tokenizer;

struct ica_tokenizer_ops {
    /* Tokenize `text` into `ids`, including the model's start and end tokens, and set `*n_ids`.
     * `size` is at most ICA_MAX_TOKEN_TEXT; invalid UTF-8 is read as U+FFFD. Truncates to `max_ids`
     * (2 to ICA_MAX_CONTEXT), keeping the end token. Fails with ICA_ETOOLARGE, ICA_ENOMEM. */
    enum ica_status (*encode)(struct ica_tokenizer *self, const char *text, size_t size,
                              size_t max_ids, int64_t ids[], size_t *n_ids, struct ica_error *err);

    /* Convert ids to text, truncated to `size` > 0 bytes. Ids that stand for no text are skipped.
     * Fails with ICA_EUNAVAILABLE (not a byte-level tokenizer), ICA_ENOMEM. */
    enum ica_status (*decode)(struct ica_tokenizer *self, const uint32_t ids[], size_t n_ids,
                              char text[], size_t size, struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_tokenizer *self);
};

/* Opens the tokenizer at `path`, with the additional settings of `tower`. Fails with ICA_ENOTFOUND,
 * ICA_EINVALID, ICA_EUNAVAILABLE (a kind that is not known), ICA_ETOOLARGE, ICA_ENOMEM. */
typedef enum ica_status ica_open_tokenizer(struct ica_tokenizer **out, const char *path,
                                           const struct ica_text_tower *tower,
                                           struct ica_error *err);

struct ica_tokenizer {
    const struct ica_tokenizer_ops *ops;
    int64_t padding_id; /* fills the context after the text; constant after open */
};

static inline enum ica_status ica_tokenizer_encode(struct ica_tokenizer *self, const char *text,
                                                   size_t size, size_t max_ids, int64_t ids[],
                                                   size_t *n_ids, struct ica_error *err)
{
    return self->ops->encode(self, text, size, max_ids, ids, n_ids, err);
}

static inline enum ica_status ica_tokenizer_decode(struct ica_tokenizer *self, const uint32_t ids[],
                                                   size_t n_ids, char text[], size_t size,
                                                   struct ica_error *err)
{
    return self->ops->decode(self, ids, n_ids, text, size, err);
}

static inline void ica_tokenizer_destroy(struct ica_tokenizer *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
