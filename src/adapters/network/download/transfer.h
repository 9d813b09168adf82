/* SPDX-License-Identifier: Apache-2.0 */
/* The requests of the downloader. */
#ifndef ICA_ADAPTERS_NETWORK_DOWNLOAD_TRANSFER_H
#define ICA_ADAPTERS_NETWORK_DOWNLOAD_TRANSFER_H

#include "adapters/network/download/curl_downloader.h"
#include "adapters/network/download/part_file.h"
#include "support/curl/client.h"

/* ---- One transfer (transfer.c) ---- */

/* A transfer requests the rest of a partial download and appends the response to it. */

struct ica_transfer {
    struct ica_curl_downloader_config *config;
    const struct ica_download *download; /* NULL for a HEAD request, and so is `part` */
    const struct ica_model_file *file;
    struct ica_part_file *part;
    char url[ICA_HUB_MAX_URL];
    const struct ica_monitor *monitor;
    struct ica_call call;
    struct ica_retries after_status; /* such as 429 or 503, since the last progress */
    struct ica_retries after_break;  /* of the connection, since the last progress */
    struct ica_retries at_once;      /* for a request that differs from the last */
    uint64_t most_bytes;             /* the furthest that any attempt has come */
    uint64_t resumed_at;             /* first byte that was asked for */
    uint64_t whole_bytes;            /* the file's size as the server gives it; 0: unknown */
    bool began;                      /* the first bytes of the answer are here */
};

/* Accept only https URLs, or http on this machine, without a user or password. Fails with
 * ICA_EINVALID or ICA_ENOMEM. */
enum ica_status ica_transfer_check_url(const char *url, struct ica_error *err) ICA_MUST_CHECK;

/* Set up the request and the retries that all transfers share, for `transfer->url`. The request's
 * context is the transfer. The caller clears the call. */
void ica_transfer_prepare(struct ica_transfer *transfer);

/* The retries for a response that failed for a reason that may pass; NULL for any other. */
struct ica_retries *ica_transfer_choose_retries(struct ica_transfer *transfer);

/* Download the rest of the part, with retries. Fails like the downloader port. */
enum ica_status ica_transfer_run(struct ica_transfer *transfer,
                                 struct ica_error *err) ICA_MUST_CHECK;

/* ---- What went wrong (transfer_errors.c) ---- */

/* ICA_OK if the last response came whole and with a status below 400. Fails like the downloader
 * port. */
enum ica_status ica_transfer_check_response(const struct ica_transfer *transfer,
                                            struct ica_error *err) ICA_MUST_CHECK;

/* ---- A file's size, hash and commit on the Hugging Face hub (hub_metadata.c) ----------------- */

/* The port's `describe`, with its statuses. `transfer->url` follows redirects within
 * the hub; `parts` are those of `file->url`. */
enum ica_status ica_hub_ask_metadata(struct ica_transfer *transfer,
                                     const struct ica_hub_file *parts, struct ica_model_file *file,
                                     struct ica_error *err) ICA_MUST_CHECK;

#endif
