/* SPDX-License-Identifier: Apache-2.0 */
/* The downloader port on libcurl: HTTPS only, except for servers on this machine. Proxies and
 * certificates come from the environment, as for the curl command. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_CURL_DOWNLOADER_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_CURL_DOWNLOADER_H

#include <stdint.h>

#include "adapters/network/download/hub.h"
#include "ports/download.h"

struct ica_curl_downloader_config {
    const char *agent;     /* "image-cluster-ai/1.2"; borrowed */
    uint32_t connect_s;    /* connection timeout; > 0 */
    uint32_t silence_s;    /* timeout between bytes; > 0 */
    uint32_t probe_s;      /* replaces both timeouts until a file has arrived; 0: disabled */
    uint32_t n_attempts;   /* attempts in a row that may break off without progress; > 0 */
    uint32_t n_retries;    /* retries after status 429 or 503 */
    double first_wait_s;   /* before the first retry; it doubles, and Retry-After may extend it */
    const char *cache_dir; /* where hashes of finished files are recorded, or NULL; borrowed */
    struct ica_hub hub;
};

/* Fails with ICA_ENOMEM. */
enum ica_status ica_curl_downloader_open(struct ica_downloader **out,
                                         const struct ica_curl_downloader_config *config,
                                         struct ica_error *err) ICA_MUST_CHECK;

#endif
