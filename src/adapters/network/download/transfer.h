/* SPDX-License-Identifier: Apache-2.0 */
/* The requests of the downloader. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_TRANSFER_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_TRANSFER_H

#include <curl/curl.h>
#include <stdbool.h>

#include "adapters/network/download/curl_downloader.h"
#include "adapters/network/download/part_file.h"

/* ---- One transfer (transfer.c) ---- */

/* A transfer requests the rest of a partial download and appends the response to it. */

struct ica_transfer {
    struct ica_curl_downloader_config *config;
    const struct ica_download *download; /* NULL for a HEAD request, and so is `part` */
    const struct ica_model_file *file;
    struct ica_part_file *part;
    char url[ICA_HUB_MAX_URL];
    CURL *curl;
    struct curl_slist *headers;
    long http_status;         /* status of a failed request; 0 if there was no response */
    double retry_after_s;     /* its Retry-After; 0 if absent */
    uint32_t n_retries;       /* retries after status 429 or 503, since the last progress */
    uint32_t n_fruitless;     /* attempts that broke off, since the last progress */
    uint64_t most_bytes;      /* the furthest that any attempt has come */
    bool broke;               /* the last request lost its connection */
    char etag[ICA_MAX_ETAG];  /* the response's ETag */
    uint64_t resumed_at;      /* first byte that was asked for */
    bool began;               /* the first bytes of the answer are here */
    bool was_insecure;        /* a redirection led to a server without TLS */
    struct ica_error failure; /* why we aborted the transfer; status 0 if we did not */
};

/* Accept only https URLs, or http on this machine, without a user or password. Fails with
 * ICA_EINVALID or ICA_ENOMEM. */
enum ica_status ica_transfer_check_url(const char *url, struct ica_error *err) ICA_MUST_CHECK;

/* Create `transfer->curl` with what all requests share: URL, limits, and the token for the hub. To
 * be closed whatever is returned. */
CURLcode ica_transfer_open(struct ica_transfer *transfer);

void ica_transfer_close(struct ica_transfer *transfer);

/* The error for an open transfer that failed with `code`. Notes what ica_backoff_wait() needs. */
enum ica_status ica_transfer_explain(struct ica_transfer *transfer, CURLcode code,
                                     struct ica_error *err) ICA_MUST_CHECK;

/* Make one attempt. Fails like the downloader port. */
enum ica_status ica_transfer_run(struct ica_transfer *transfer,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- Waiting before a retry (backoff.c) ------------------------------------------------------ */

/* If the last request of `transfer` should be repeated, wait and return true. Returns false at once
 * for any other outcome, when the retries are used up, or when the server asks for more than
 * five minutes. If `monitor` cancels the wait, `*status` becomes ICA_ECANCELLED. */
bool ica_backoff_wait(struct ica_transfer *transfer, const struct ica_monitor *monitor,
                      enum ica_status *status, struct ica_error *err);

/* ---- A file's size, hash and commit on the Hugging Face hub (hub_metadata.c) ----------------- */

/* One attempt of the port's `describe`, with its statuses. `transfer->url` follows redirects within
 * the hub; `parts` are those of `file->url`. */
enum ica_status ica_hub_ask_metadata(struct ica_transfer *transfer,
                                     const struct ica_hub_file *parts, struct ica_model_file *file,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
