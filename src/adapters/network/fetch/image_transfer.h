/* SPDX-License-Identifier: Apache-2.0 */
/* One image on its way from its address, over redirects. Each address is checked before it is
 * asked: its host by the list, and where that lies at the moment of connecting, so that what a name
 * means cannot change in between. */
#ifndef ICA_ADAPTERS_NETWORK_FETCH_IMAGE_TRANSFER_H
#define ICA_ADAPTERS_NETWORK_FETCH_IMAGE_TRANSFER_H

#include <curl/curl.h>
#include <stdbool.h>

#include "adapters/network/fetch/host_list.h"
#include "base/buffer.h"

struct ica_image_transfer {
    const struct ica_host_list *hosts;
    CURL *curl;     /* to be run by the caller; NULL: there is nothing to run */
    CURLU *address; /* that is being asked */
    struct ica_buffer content;
    struct ica_error failure; /* why there is no image; ICA_OK = there is, or will be */
    unsigned n_redirects;
    bool was_refused; /* an address that the host has */
};

/* Get ready to ask `url`. `failure` is set where that may not be done. `hosts` and `agent` are
 * borrowed until the end. ICA_ENOMEM. */
enum ica_status ica_image_transfer_begin(struct ica_image_transfer *transfer,
                                         const struct ica_host_list *hosts, const char *agent,
                                         const char *url, size_t max_bytes,
                                         struct ica_error *err) ICA_MUST_CHECK;

/* `curl` has run, with this outcome. True if the server sends on to another address: it is to run
 * again. Else the content is there, or the failure. */
bool ica_image_transfer_is_sent_on(struct ica_image_transfer *transfer, CURLcode outcome);

/* Release everything. */
void ica_image_transfer_end(struct ica_image_transfer *transfer);

#endif
