/* SPDX-License-Identifier: Apache-2.0 */
/* Port: fetcher. Downloads images from untrusted URLs, and only from allowed hosts. Thread-safe. */
#ifndef ICA_PORTS_FETCHER_H
#define ICA_PORTS_FETCHER_H

#include <stddef.h>

#include "base/buffer.h"
#include "base/error.h"

#define ICA_MAX_URL 4096 /* bytes */

/* The URLs to fetch, and the callbacks that receive them. */
struct ica_fetch {
    char *const *urls;
    size_t n_urls;
    size_t max_bytes; /* limit per image */
    void *context;

    /* Backpressure: polled with the number of buffered bytes, and may block until memory is
     * available. False cancels. */
    bool (*may_go_on)(void *context, size_t bytes);

    /* Called for each URL, in order, with its content, which may be moved out, or with a `failure`.
     * A status other than ICA_OK aborts the fetch. */
    enum ica_status (*take)(void *context, const char *url, struct ica_buffer *content,
                            const struct ica_error *failure, struct ica_error *err);
};

struct ica_fetcher;

struct ica_fetcher_ops {
    /* Fetch several URLs concurrently. Errors of a single image go only to `take`: ICA_EINVALID
     * (URL not allowed, or not found), ICA_ETOOLARGE. Fails with ICA_ECANCELLED, ICA_ENOMEM, or the
     * status of `take`. */
    enum ica_status (*fetch)(struct ica_fetcher *self, const struct ica_fetch *fetch,
                             struct ica_error *err);

    /* Releases everything, `self` included. */
    void (*destroy)(struct ica_fetcher *self);
};

struct ica_fetcher {
    const struct ica_fetcher_ops *ops;
};

static inline void ica_fetcher_destroy(struct ica_fetcher *self)
{
    if (self) {
        self->ops->destroy(self);
    }
}

#endif
