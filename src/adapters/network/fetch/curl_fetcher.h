/* SPDX-License-Identifier: Apache-2.0 */
/* The fetcher port on libcurl. No proxy is used: it would resolve names and connect by itself,
 * bypassing the address checks. */
#ifndef ICA_ADAPTERS_NETWORK_FETCH_CURL_FETCHER_H
#define ICA_ADAPTERS_NETWORK_FETCH_CURL_FETCHER_H

#include <stdint.h>

#include "ports/fetcher.h"

struct ica_curl_fetcher_config {
    const char *agent;  /* "image-cluster-ai/1.2"; borrowed */
    const char *hosts;  /* allowed hosts, in the syntax of ica_host_list_read() */
    uint32_t timeout_s; /* for one image, with its redirects; > 0 */
};

/* Fails with ICA_EINVALID (malformed `hosts`) or ICA_ENOMEM. */
enum ica_status ica_curl_fetcher_open(struct ica_fetcher **out,
                                      const struct ica_curl_fetcher_config *config,
                                      struct ica_error *err) ICA_MUST_CHECK;

#endif
