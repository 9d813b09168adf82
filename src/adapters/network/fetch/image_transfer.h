/* SPDX-License-Identifier: Apache-2.0 */
/* Fetches one image, following redirects. Each URL's host is checked against the allow list before
 * the request, and its IP address at connection time, which defeats DNS rebinding. */
#ifndef ICA_ADAPTERS_NETWORK_FETCH_IMAGE_TRANSFER_H
#define ICA_ADAPTERS_NETWORK_FETCH_IMAGE_TRANSFER_H

#include <curl/curl.h>
#include <stdbool.h>

#include "adapters/network/fetch/host_list.h"
#include "base/buffer.h"

struct ica_image_transfer {
    const struct ica_host_list *hosts;
    CURL *curl;     /* to be run by the caller; NULL: there is nothing to run */
    CURLU *address; /* the current URL */
    struct ica_buffer content;
    struct ica_error failure; /* ICA_OK unless the fetch has failed */
    unsigned n_redirects;
    bool was_refused; /* one of the host's IP addresses was not allowed */
};

/* Prepare a request for `url`; sets `failure` if it is not allowed. `hosts` and `agent` are
 * borrowed until the transfer ends. Fails with ICA_ENOMEM. */
enum ica_status ica_image_transfer_begin(struct ica_image_transfer *transfer,
                                         const struct ica_host_list *hosts, const char *agent,
                                         const char *url, size_t max_bytes,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* Handle the outcome of running `curl`. True after a redirect: run it again. Otherwise `content` or
 * `failure` is set. */
bool ica_image_transfer_is_sent_on(struct ica_image_transfer *transfer, CURLcode outcome);

void ica_image_transfer_end(struct ica_image_transfer *transfer);

#endif
